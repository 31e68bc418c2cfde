"""Applications' names with real lego, pebble, nginx, DNS and Chromium.

The member and the phone are network namespaces with no way out. The application listens on the
member's loopback, as with host networking.
"""

import ctypes
import json
import os
import shlex
import shutil
import socket
import ssl
import subprocess
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from ipaddress import ip_address, ip_network
from threading import Thread
from types import SimpleNamespace

import httpx
import pytest
from playwright.sync_api import Error as BrowserError
from websockets.sync import client as ws_client
from websockets.sync import server as ws_server

from cli import unit
from fleet.applications.compose import addresses
from fleet.base.host.namespaces import connect, run_in_namespace
from fleet.home.pki import public
from fleet.home.pki.authority import authority_of
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tasks.applications import names
from tests.support import pxe
from tests.support.browser import CHROMIUM, chromium
from tests.support.member_proxy import member, relocated
from tests.support.pebble import DOMAIN, pebble
from tests.support.pxe import CLIENT, SERVER
from tests.support.waiting import wait_for

pytestmark = pytest.mark.root

# The longest that an application may have; with the domain, it exceeds nginx's table of names.
NAME = "photos".ljust(40, "s")
HOST = addresses.host(NAME, DOMAIN)
CLONE_NEWNS = 0x20000


@pytest.fixture
def wire(tmp_path):
    if os.geteuid() != 0 or not all(map(shutil.which, ("certutil", "lego", "nginx", "pebble"))):
        pytest.skip("needs root, and the Debian packages libnss3-tools, lego, nginx and pebble")
    with pxe.wire(tmp_path) as made:
        yield made


@pytest.fixture
def pc(wire, request):
    config, settings = "", Settings(home=wire.folder / "home", domain=DOMAIN)
    if getattr(request, "param", "") == "control node":
        unit.renew_certificate(settings)
        ca = authority_of(settings)
        role = {"agent": "127.0.0.1:8000", "https_listen": ["443"], "page_domain": DOMAIN}
        role |= {"tls_certificate": ca.server_certificate, "tls_key": ca.server_key}
        role |= {"page_tls_dir": ca.folder, "nginx_pid": wire.folder / "pc/nginx.pid"}
        changes = {f"pxe_server_{key}": value for key, value in role.items()}
        config = pxe.render("nginx.conf.j2", pxe.variables(wire, **changes))
    with member(wire.server, SERVER, wire.folder / "pc", config) as made:
        yield made


@contextmanager
def application(wire, trusted="0.0.0.0/0", port=8123):
    """Like Home Assistant, it refuses a proxy that it does not trust."""

    class Page(BaseHTTPRequestHandler):
        def do_GET(self):
            status = 302 if self.path == "/old" else 200
            is_trusted = ip_address(self.client_address[0]) in ip_network(trusted)
            self.send_response_only(status if is_trusted else 400)
            self.send_header("Location", f"http://{self.headers['Host']}/login")
            self.end_headers()
            self.wfile.write(f"{self.headers['Host']}{self.path}".encode())

        def do_HEAD(self):
            with suppress(OSError):
                self.do_GET()

    with run_in_namespace(wire.server, lambda: ThreadingHTTPServer(("", port), Page)) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield
        finally:
            server.shutdown()


@contextmanager
def router(wire, *records):
    command = ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--no-hosts"]
    command += ["--local=/test/", *(f"--host-record={each}" for each in records)]
    with pxe.running(wire.client, command, log := wire.folder / "router.log"):
        wait_for("the router", lambda: "started" in log.read_text())
        yield


def at_home(wire, netns, action):
    """Run in a thread whose name server is the router."""

    def act():
        (file := wire.folder / "resolv.conf").write_text(f"nameserver {CLIENT}\n")
        if ctypes.CDLL(None).unshare(CLONE_NEWNS):
            pytest.fail("cannot make a mount namespace")
        subprocess.run(["mount", "--make-rprivate", "/"], check=True)
        subprocess.run(["mount", "--bind", file, "/etc/resolv.conf"], check=True)
        return action()

    return run_in_namespace(netns, act)


def get(wire, url, **headers):
    """The status and the Location header; None if nothing listens."""
    url = httpx.URL(url)
    named = {"headers": {"Host": url.host, **headers}, "extensions": {"sni_hostname": url.host}}
    with suppress(httpx.TransportError), httpx.Client(verify=False, trust_env=False) as client:
        found = run_in_namespace(
            wire.client, lambda: client.get(url.copy_with(host=SERVER), **named)
        )
        return found.status_code, found.headers.get("location")
    return None


def expect(wire, url, status, location=None):
    wait_for(f"{status} from {url}", lambda: (status, location) == get(wire, url), 60)


def served(wire, ca):
    context = ssl.create_default_context(cadata=ca)
    with (
        suppress(OSError),
        connect(wire.client, SERVER, 443, timeout=60) as plain,
        context.wrap_socket(plain, server_hostname=HOST) as secured,
    ):
        return secured.getpeercert(binary_form=True)
    return None


@pytest.mark.parametrize("pc", ["member", "control node"], indirect=True)
def test_a_running_application_gets_a_public_name_that_needs_no_ca(wire, pc, monkeypatch):
    def check(*records, **changes):
        with router(wire, *records):
            settings = Settings(home=home, **changes)
            return " ".join(at_home(wire, wire.server, lambda: pc.certify(settings, NAME)))

    def browse():
        flags = ["--no-proxy-server", f"--host-resolver-rules=MAP *.local {SERVER}"]
        with chromium(flags, CHROMIUM) as browser:
            page = browser.new_page()
            answer = page.goto(f"http://{HOST}/old", timeout=120_000)
            assert (f"https://{HOST}/login", f"{HOST}/login") == (page.url, page.inner_text("body"))
            assert "Pebble" in answer.security_details()["issuer"]
            with pytest.raises(BrowserError, match="ERR_CERT_AUTHORITY_INVALID"):
                page.goto(f"http://{NAME}.local")

    home, record = wire.folder / "home", f"{HOST},{SERVER}"
    released = ["git", "show", "cce39396:roles/compose/files/muster-compose/front.py"]
    text = subprocess.check_output(released, cwd=PRODUCT, text=True)
    (pc.root / "runner/released.py").write_text(relocated(text, pc.root))
    with application(wire), pebble(wire.server, wire.folder / "pebble") as acme:
        assert "" == check()
        pc.serve(NAME, 8123, "released")  # its task knows nothing of the rest

        problems = check(**acme.settings("a-wrong-one"))
        assert "access denied" in problems
        assert "a-wrong-one" not in problems
        assert f"Add the DNS record `{HOST} A {SERVER}`" in problems
        expect(wire, f"http://{NAME}.local/a?b", 308, f"https://{NAME}.local/a?b")
        assert check(f"{HOST},{CLIENT}", **acme.settings()).startswith(
            f"{HOST} resolves to {CLIENT}"
        )
        first = wait_for("the certificate", lambda: served(wire, acme.root))
        reloads = (pc.root / "systemctl.log").read_text()
        assert "" == check(record, **acme.settings())
        assert reloads == (pc.root / "systemctl.log").read_text()

        (store := wire.folder / ".pki/nssdb").mkdir(parents=True)
        trust = ["certutil", "-d", f"sql:{store}", "-A", "-a", "-t", "C,,", "-n", "pebble"]
        subprocess.run(trust, input=acme.root, text=True, check=True, timeout=60)
        monkeypatch.setenv("HOME", str(wire.folder))
        monkeypatch.delenv("XDG_DATA_HOME", raising=False)
        with router(wire, record):
            at_home(wire, wire.client, browse)

        own = public.for_host(Settings(home=home, **acme.settings()), HOST)
        due = public.current(own, datetime.now(UTC)).renew_at
        monkeypatch.setattr(names, "datetime", SimpleNamespace(now=lambda _: due))
        assert "access denied" in check(record, **acme.settings("a-wrong-one"))
        assert first == served(wire, acme.root)
        assert "" == check(record, **acme.settings())
        wait_for("the renewal", lambda: served(wire, acme.root) not in {first, None})

        pc.run(f"front.withdraw('{NAME}')")
        wait_for("the name's end", lambda: not served(wire, acme.root))
        pc.serve(NAME, 8123)  # without Muster, as after a boot
        expect(wire, f"https://{HOST}/old", 302, f"https://{HOST}/login")
        assert "" == check()
        wait_for("the domain's end", lambda: not served(wire, acme.root))


@pytest.mark.parametrize("trusted", [addresses.PROXY_RANGE, "127.0.0.1"])
def test_with_host_networking_the_range_works_and_so_does_loopback(wire, pc, trusted):
    pc.certify(Settings(home=wire.folder / "home"), "home")
    with application(wire, trusted):
        pc.serve("home", 8123)
        expect(wire, "https://home.local/old", 302, "https://home.local/login")
        expect(wire, "https://other.local/", 421)
        expect(wire, "http://other.local/", 404)


def test_a_closed_applications_names_admit_only_the_browser_with_its_key(wire, pc):
    pc.certify(Settings(home=wire.folder / "home"), "home")
    (pc.root / "home/release.json").write_text('{"closed_web": ["web", 8123]}')
    entrance = pc.run(f"import gate; print(gate.entrance('{pc.root}/home'))").strip()
    key, pem = entrance.rpartition("/")[2], f"open('{pc.root}/home/tls.pem', 'rb').read()"
    with application(wire):
        pc.run(f"front.serve('home', '127.0.0.1', 8123, {pem}, '{key}')")
        pc.run(f"proxy.publish('home', {{'home.{DOMAIN}': {pem}.decode()}})")
        for url in "https://home.local", f"https://home.{DOMAIN}":
            expect(wire, f"{url}/", 403)
            for path in entrance[:-1], f"{entrance[:-1]}/", f"/old?muster_key={key}":
                assert (403, None) == get(wire, url + path, Cookie=f"muster_key={key[:-1]}")
            assert (302, f"{url}/admin?a=b") == get(wire, f"{url}{entrance}/admin?a=b")
            assert (302, f"{url}/login") == get(wire, f"{url}/old", Cookie=f"muster_key={key}")
        readable = [x for x in pc.root.glob("run/muster-compose/*") if x.stat().st_mode & 0o004]
        assert not [x for x in readable if key in x.read_text()]
        pc.run("front.withdraw('home')")
        pc.serve("home", 8123)
        expect(wire, f"https://home.{DOMAIN}/", 200, f"https://home.{DOMAIN}/login")


def test_no_file_vanishes_while_nginx_reloads(wire, pc):
    """A reload fails silently if a file that it has listed is gone."""
    pc.certify(Settings(home=wire.folder / "home"), "home")
    with application(wire):
        pc.serve("home", 8123)
    pc.run("front.withdraw('home')")
    left = {each.name for each in (pc.root / "run/muster-compose").iterdir()}
    assert left == set((pc.root / "files-at-reload").read_text().split())


def test_a_websocket_passes_with_its_origin_and_subprotocol(wire, pc):
    def echo(link):
        for message in link:
            link.send(message)

    def listen():
        return ws_server.serve(echo, "127.0.0.1", 8123, origins=[origin], subprotocols=["chat"])

    origin = "https://home.local"
    pc.certify(settings := Settings(home=wire.folder / "home"), "home")
    tls = ssl.create_default_context(cafile=authority_of(settings).certificate)
    with run_in_namespace(wire.server, listen) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        pc.serve("home", 8123)
        expect(wire, origin, 426)
        way = {"sock": connect(wire.client, SERVER, 443, timeout=60), "ssl": tls, "origin": origin}
        with ws_client.connect("wss://home.local/live", subprotocols=["chat"], **way) as link:
            for message in "hello", os.urandom(500_000):
                link.send(message)
                assert message == link.recv(60)


def test_the_redirect_gives_way_to_an_application_and_to_another_program(wire, pc):
    pc.certify(settings := Settings(home=wire.folder / "home"), "home")
    with application(wire):
        with application(wire, port=80):
            pc.serve("home", 8123)
            expect(wire, "https://home.local/old", 302, "https://home.local/login")
        pc.serve("home", 8123)  # that program may only be restarting
        assert not (pc.root / "run/muster-compose/muster-names.conf").exists()
        pc.certify(settings, "home")
        expect(wire, "http://home.local/", 308, "https://home.local/")
        pc.run("proxy.claim('caddy', {ports.HTTP})")
        run_in_namespace(wire.server, lambda: socket.create_server(("", 80)).close())
        pc.run("proxy.claim('caddy', set())")
        expect(wire, "http://home.local/", 308, "https://home.local/")


def test_port_53_is_published_beside_the_resolver_and_the_boot_server_gives_it_up(wire, pc):
    compose = {"services": {"dns": {"ports": [{"published": "53", "target": 53}]}}}
    start = f"import json, project; print(json.dumps(project.Project('a')._make_room({compose})))"
    assert compose == json.loads(pc.run(start))
    with run_in_namespace(wire.server, lambda: socket.create_server(("127.0.0.53", 53))):
        (port,) = json.loads(pc.run(start))["services"]["dns"]["ports"]
    assert SERVER == port["host_ip"]

    (config := pc.root / "run/muster-dnsmasq/dnsmasq.conf").parent.mkdir()
    (drop_in,) = pc.root.glob("run/systemd/system/*/*")
    for mode in ("dhcp", "proxy"):
        config.write_text(pxe.render("dnsmasq.conf.j2", pxe.variables(wire, pxe_server_mode=mode)))
        subprocess.run(shlex.split(drop_in.read_text().partition("=")[2]), check=True)
        subprocess.run(["dnsmasq", "--test", f"--conf-file={config}"], check=True)
        assert "port=0" in config.read_text().split()
    pc.run("proxy.claim('a', set())")
    assert not drop_in.exists()
    assert 2 == (pc.root / "systemctl.log").read_text().count("restart muster-dnsmasq")
