"""The page over HTTPS from another computer: under `up --phone`, and behind a control node's nginx.

Server and client are network namespaces with no way out.
"""

import asyncio
import os
import re
import shutil
import socket
import ssl
import subprocess
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import httpx
import pytest
from playwright.sync_api import Error as BrowserError
from playwright.sync_api import Page, expect
from websockets.exceptions import InvalidStatus
from websockets.sync.client import connect as open_socket

from agent_app.web.auth import links
from agent_app.web.auth.sign_ins import cookie_name
from cli import unit
from clients import lego
from fleet.applications.compose.addresses import MODEL_URL
from fleet.base.host.namespaces import connect, run_in_namespace
from fleet.base.host.network_cards import Card
from fleet.home.local_keys import ensure_local_keys, read_key
from fleet.home.own_names import record_mdns_name
from fleet.home.pki import public
from fleet.home.pki.authority import Pair, authority_of, ensure, read_facts
from fleet.home.settings import Settings
from monitor import own_files
from runtime.terminal.sign_in import sign_in_lines
from runtime.up import phone
from standalone.base import locks
from tests.support.agent_web import web_stage
from tests.support.browser import CHROMIUM, chromium, take_screenshot
from tests.support.member_proxy import member
from tests.support.pebble import DOMAIN, Pebble, pebble
from tests.support.pxe import CLIENT, SERVER, Wire, nginx, running, wait_until, wire

pytestmark = pytest.mark.root

FOREIGN = "bank.test"
PORTS = {"up": 8443, "nginx": 443}
PAGES = {"up": "https://{}:8443/", "nginx": "https://{}/agent/"}
SETTINGS: dict[str, dict[str, Any]] = {
    "up": {
        "agent_host": "0.0.0.0",
        "agent_public_url": f"http://{SERVER}:8000",
        "agent_https_only": True,
    },
    "nginx": {"agent_public_url": f"https://{SERVER}/agent", "trusted_proxies": "127.0.0.1"},
}
FLAGS = (
    f"--host-resolver-rules=MAP muster.local {SERVER}, MAP {FOREIGN} {SERVER}, "
    f"MAP * ~NOTFOUND, EXCLUDE {SERVER}",
    "--no-proxy-server",
    "--use-fake-ui-for-media-stream",
    "--use-fake-device-for-media-stream",
)
PAGE_MS = 120_000


@pytest.fixture(scope="module")
def cable(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Wire]:
    if os.geteuid() != 0 or not all(map(shutil.which, ("certutil", "lego", "nginx", "pebble"))):
        pytest.skip("needs root, and the Debian packages libnss3-tools, lego, nginx and pebble")
    with wire(tmp_path_factory.mktemp("https")) as made:
        yield made


@pytest.fixture(scope="module")
def acme(cable: Wire) -> Iterator[Pebble]:
    with pebble(cable.server, cable.folder / "pebble") as made:
        yield made


@contextmanager
def serving(cable: Wire, home: Path, front: str, **changes: Any) -> Iterator[Settings]:
    """The agent, as `up --phone` or the roles configure it."""
    values = {"agent": True, "voice": True, "agent_port": 8000, "lan_addresses": f"wire0={SERVER}"}
    values |= SETTINGS[front] | changes
    settings = Settings(home=home, **values)
    values["agent_keys"] = (ensure_local_keys(settings).chat_digest,)
    record_mdns_name(settings, "muster.local")
    with ExitStack() as stack:
        if front == "nginx":
            run_in_namespace(cable.server, lambda: unit.renew_all_certificates(settings))
            authority = authority_of(settings)
            role = {
                "pxe_server_agent": "127.0.0.1:8000",
                "pxe_server_https_listen": ["443"],
                "pxe_server_tls_certificate": authority.server_certificate,
                "pxe_server_tls_key": authority.server_key,
                "pxe_server_page_tls_dir": authority.folder,
                "pxe_server_page_domain": settings.domain or "",
                "pxe_server_domain": "lan",  # the PCs' DHCP domain, which has no certificate
            }
            stack.enter_context(nginx(cable, **role))
        run_in_namespace(cable.server, lambda: stack.enter_context(web_stage(home, **values)))
        yield settings


def printed(cable: Wire, settings: Settings) -> str:
    return "\n".join(run_in_namespace(cable.server, lambda: sign_in_lines(settings)))


def served(cable: Wire, port: int, name: str, ca: str) -> bytes | None:
    """The certificate for `name`, if a strict client that trusts only `ca` accepts it."""
    context = ssl.create_default_context(cadata=ca)
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    with (
        suppress(ssl.SSLCertVerificationError, ConnectionRefusedError),
        connect(cable.client, SERVER, port, timeout=60) as opened,
        context.wrap_socket(opened, server_hostname=name) as secured,
    ):
        return secured.getpeercert(binary_form=True)
    return None


def on_phone(cable: Wire, work: Callable[[Page], object]) -> None:
    def browse() -> None:
        with chromium(FLAGS, CHROMIUM) as browser:
            page = browser.new_page(viewport={"width": 360, "height": 740}, user_agent="Android")
            page.set_default_timeout(PAGE_MS)
            work(page)

    run_in_namespace(cable.client, browse)


@pytest.fixture
def user_home(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The home folder of a user whose Chromium has no CA installed."""
    monkeypatch.setenv("HOME", str(tmp_path))
    monkeypatch.delenv("XDG_DATA_HOME", raising=False)
    return tmp_path


def install(certificate: Path, home: Path) -> None:
    """Trust a CA for websites in the NSS database of this user's Chromium."""
    database = home / ".pki/nssdb"
    database.mkdir(parents=True, exist_ok=True)
    add = ["certutil", "-d", f"sql:{database}", "-A", "-t", "C,,", "-n", "ca", "-i", certificate]
    subprocess.run(add, check=True, timeout=60, stdin=subprocess.DEVNULL)


@contextmanager
def other_site(cable: Wire, settings: Settings, name: str, port: int) -> Iterator[str]:
    """A web server with the whole chain, as anybody with Muster's keys could set it up."""
    authority = authority_of(settings)
    pair = Pair(settings.home / f"{name}.crt", settings.home / f"{name}.key")
    ensure(authority, [name], datetime.now(UTC), pair)
    command = f"openssl s_server -www -accept {port} -cert {pair.certificate} -key {pair.key} "
    command += f"-cert_chain {authority.cross_certificate}"
    with running(cable.server, command.split(), settings.home / f"{name}.log"):
        ca = authority.certificate.read_text()
        wait_until(lambda: bool(served(cable, port, name, ca)), what=name, seconds=60)
        yield f"https://{name}:{port}/"


@pytest.mark.parametrize("front", PORTS)
def test_the_browser_ca_opens_page_and_microphone_but_no_foreign_name(
    cable: Wire, tmp_path: Path, user_home: Path, front: str
) -> None:
    downloaded, start = tmp_path / "downloaded.crt", PAGES[front].format("muster.local")

    def download(page: Page) -> None:
        page.goto(trust)
        with page.expect_download() as saved:
            page.get_by_role("link", name="Download the certificate").click()
        saved.value.save_as(downloaded)
        expect(page.get_by_role("status")).to_contain_text("No encrypted", timeout=PAGE_MS)
        take_screenshot(page, "views/trust-steps")
        with pytest.raises(BrowserError, match="ERR_CERT_AUTHORITY_INVALID"):
            page.goto(link)

    def sign_in(page: Page) -> None:
        page.goto(trust)
        page.get_by_text("This device trusts Muster.").wait_for()
        take_screenshot(page, "views/trust-done")
        # The page opens this socket only once it records. This agent has no speech models.
        page.route_web_socket(
            re.compile("/ws/voice"), lambda call: call.on_message(lambda _: call.close())
        )
        page.goto(link)
        page.wait_for_selector("#state.good", state="attached")
        assert [True] == [each.get("secure") for each in page.context.cookies()]
        page.get_by_role("button", name="Chat", exact=True).click()
        page.click("#microphone")
        page.wait_for_selector("#voice[data-state=reconnecting]")
        page.goto(re.sub("(agent/)?trust", "#/", trust), wait_until="commit")
        page.wait_for_url(re.compile("^https:"))
        page.goto(PAGES[front].format(SERVER) + "healthz")
        page.goto(permitted)
        with pytest.raises(BrowserError, match=r"ERR_CERT_(INVALID|NAME_CONSTRAINT)"):
            page.goto(foreign)

    with (
        serving(cable, tmp_path / "home", front) as settings,
        other_site(cable, settings, "muster.local", 9001) as permitted,
        other_site(cable, settings, FOREIGN, 9002) as foreign,
    ):
        lines = printed(cable, settings)
        trust, link, by_address = re.findall(r"https?://(?!127\.)\S+", lines)
        assert "#" not in trust
        assert link.startswith(f"{start}#sign-in=")
        assert link.replace("muster.local", SERVER) == by_address
        on_phone(cable, download)
        assert read_facts(downloaded).fingerprint in "".join(lines.split())
        install(downloaded, user_home)
        on_phone(cable, sign_in)


@pytest.mark.parametrize("front", PORTS)
def test_clients_of_the_machines_ca_keep_working_and_plain_http_signs_nobody_in(
    cable: Wire, tmp_path: Path, user_home: Path, front: str
) -> None:
    def as_client() -> None:
        page = PAGES[front].format(SERVER)
        # Debian's installer and the stick use wget, whose TLS library is GnuTLS.
        wget = ["wget", "--no-proxy", "-qO-", f"--ca-certificate={ca}", f"{page}healthz"]
        subprocess.run(wget, check=True, timeout=60)
        plain, refused = settings.agent_page_url.replace("https", "http"), {403, 308}
        key = {"Authorization": f"Bearer {read_key(settings.chat_key_file)}"}
        trust = ssl.create_default_context(cafile=ca)
        with httpx.Client(verify=trust, trust_env=False, timeout=60) as client:
            assert client.post(f"{plain}/session", json=token).status_code in refused
            assert client.post(f"{plain}/session", headers=key).status_code in refused
            cookie = client.post(f"{page}session", json=token).headers["set-cookie"]
            session = {"Cookie": cookie.partition(";")[0]}
            assert 200 == client.get(f"{page}api/me", headers=session).status_code
            assert client.get(f"{plain}/api/me", headers=session).status_code in refused
            assert client.get(f"{plain}/api/me", headers=key).status_code in refused

    with serving(cable, tmp_path / "home", front) as settings:
        ca = authority_of(settings).certificate
        for name in (SERVER, "muster.local", "muster-2.local", socket.gethostname()):
            assert served(cable, PORTS[front], name, ca.read_text()), name
        token = {"token": re.findall(r"#sign-in=(\S+)", printed(cable, settings))[-1]}
        run_in_namespace(cable.client, as_client)
        install(ca, user_home)
        urls = [f"{PAGES[front].format(host)}healthz" for host in (SERVER, "muster.local")]
        on_phone(cable, lambda page: [page.goto(url) for url in urls])


def as_with_phone(home: Path, monkeypatch: pytest.MonkeyPatch, **own: Any) -> dict[str, Any]:
    """What `up --phone` makes of the owner's settings."""
    monkeypatch.setattr(phone, "lan_address", lambda: SERVER)
    opened = phone.open_to_phones(Settings(home=home, agent_port=8000, **own))
    return {name: getattr(opened, name, None) for name in SETTINGS["up"]}


def test_up_phone_takes_keys_over_plain_http_only_from_its_own_computer(
    cable: Wire, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    routes = ["GET /api/status", "GET /v1/models", "POST /mcp", "POST /api/sign-in-links"]

    def from_elsewhere() -> None:
        trust = ssl.create_default_context(cafile=authority_of(settings).certificate)
        with httpx.Client(headers=key, verify=trust, trust_env=False, timeout=60) as client:
            for method, path in map(str.split, routes):
                answer = client.request(method, f"http://{SERVER}:8000{path}")
                assert (403, True) == (answer.status_code, "port 8443" in answer.text), path
            assert client.get(f"http://{SERVER}:8000/browser-ca.crt").is_success
            advised = client.get(f"https://{SERVER}:8443/api/app-address").json()
            assert advised["needs_ca"]
            assert client.get(f"{advised['url']}/models").is_success
        for path in ("/ws", "/ws/voice"):
            with pytest.raises(InvalidStatus, match="403"):
                open_socket(f"ws://{SERVER}:8000{path}", additional_headers=key, proxy=None)

    def from_here() -> None:
        url = "http://127.0.0.1:8000/api/me"
        assert httpx.get(url, headers=key, trust_env=False, timeout=60).is_success

    with serving(cable, tmp_path, "up", **as_with_phone(tmp_path, monkeypatch)) as settings:
        key = {"Authorization": f"Bearer {read_key(settings.chat_key_file)}"}
        run_in_namespace(cable.client, from_elsewhere)
        run_in_namespace(cable.server, from_here)


def test_an_owner_who_opens_the_port_can_send_keys_but_no_session_there(
    cable: Wire, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def from_elsewhere() -> None:
        key = {"Authorization": f"Bearer {read_key(settings.chat_key_file)}"}
        with httpx.Client(base_url=settings.agent_page_url, trust_env=False, timeout=60) as client:
            assert client.get("/api/me", headers=key).is_success
            assert 403 == client.post("/session", headers=key).status_code
            cookie = {"Cookie": f"{cookie_name(settings)}={'a' * 43}"}
            assert 403 == client.get("/api/me", headers=cookie).status_code

    opened = as_with_phone(tmp_path, monkeypatch, agent_host="0.0.0.0")
    with serving(cable, tmp_path, "up", **opened) as settings:
        run_in_namespace(cable.client, from_elsewhere)


@pytest.mark.parametrize("front", PORTS)
def test_an_application_reaches_only_the_models_and_only_with_a_key(
    cable: Wire, tmp_path: Path, front: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    # Only threads enter the namespaces, and the cards are read for the process.
    monkeypatch.setattr("fleet.home.own_names.recent_cards", lambda: [Card("wire0", SERVER)])

    def status(path: str, headers: dict[str, str]) -> int | None:
        with suppress(httpx.TransportError), httpx.Client(trust_env=False, timeout=60) as client:
            url = f"{MODEL_URL}/{path}"
            return run_in_namespace(pc.netns, lambda: client.get(url, headers=headers).status_code)
        return None

    with (
        serving(cable, tmp_path / "home", front) as settings,
        member(cable.client, CLIENT, tmp_path / "pc") as pc,
    ):
        key = {"Authorization": f"Bearer {read_key(settings.chat_key_file)}"}
        assert [] == run_in_namespace(cable.server, lambda: pc.certify(settings, "chat"))
        wait_until(lambda: status("models", key) == 200, what="the models", seconds=60)
        assert (401, 404) == (status("models", {}), status("%2e%2e/api/me", key))
        other = settings.model_copy(update={"home": tmp_path / "other"})
        run_in_namespace(cable.server, lambda: pc.certify(other, "chat"))
        wait_until(lambda: status("models", key) == 502, what="another CA's refusal", seconds=60)


def test_up_gets_a_public_certificate_and_serves_its_renewal_without_a_restart(
    cable: Wire, acme: Pebble, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def renew(now: datetime) -> bool:
        return run_in_namespace(cable.server, lambda: asyncio.run(lego.renew(settings, now)))

    def present() -> bytes | None:
        return served(cable, PORTS["up"], DOMAIN, acme.root)

    fake_dns = {DOMAIN: {"192.0.2.1"}}
    monkeypatch.setattr(links, "_addresses_of", fake_dns.get)
    with serving(cable, tmp_path, "up", **acme.settings()) as settings:
        wait_until(lambda: bool(present()), what="the public certificate", seconds=120)
        assert f"must resolve to {SERVER}" in printed(cable, settings)
        fake_dns[DOMAIN] = {SERVER}
        assert f"another computer: https://{DOMAIN}:8443/#sign-in=" in printed(cable, settings)
        first, found = present(), public.current(settings, datetime.now(UTC))
        assert found
        lock = public.folder_of(settings) / ".lock"
        wait_until(lambda: not locks.is_held(lock), what="lego to end", seconds=60)
        assert not renew(found.renew_at - timedelta(minutes=1))
        assert renew(found.renew_at)
        wait_until(lambda: present() not in {first, None}, what="the renewed one", seconds=60)
        assert public.current(settings, read_facts(found.file).ends) is None


def test_a_control_node_reports_a_wrong_token_and_then_serves_the_public_certificate(
    cable: Wire, acme: Pebble, tmp_path: Path
) -> None:
    with serving(cable, tmp_path, "nginx", **acme.settings("a-wrong-one")) as settings:
        failure = own_files.look(settings, []).public_certificate_failure
        assert "access denied" in failure
        assert "a-wrong-one" not in failure
        machines = authority_of(settings).certificate.read_text()
        assert served(cable, 443, DOMAIN, machines)
    with serving(cable, tmp_path, "nginx", **acme.settings()) as settings:
        assert "" == own_files.look(settings, []).public_certificate_failure
        assert served(cable, 443, DOMAIN, acme.root)
        assert served(cable, 443, SERVER, machines)


@pytest.mark.usefixtures("cable")
def test_lego_documents_each_providers_token_variable() -> None:
    for provider, variable in lego.TOKEN_VARIABLES.items():
        shown = subprocess.check_output(["lego", "dnshelp", "-c", provider], text=True, timeout=60)
        assert [variable] == re.findall(r'"(\w+)":', shown.partition("Additional")[0])
