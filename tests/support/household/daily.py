"""Daily use of applications, on a control node with the member KEEPER. Each step can be repeated.

`publish_images` comes first. Muster is only given the commands of its manual.
"""

import os
import re
import secrets
import shutil
import signal
import ssl
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from functools import partial
from pathlib import Path

import httpx
from playwright.sync_api import Page, expect

from fleet.base.host.namespaces import run_in_namespace
from fleet.home.pki.authority import authority_of
from fleet.machines import data_disk
from lab.machine import console_command
from tests.support.browser import browser_page, take_screenshot
from tests.support.compose_images import push
from tests.support.control_node import NAME
from tests.support.household import daily_images
from tests.support.household.house import KEEPER, House
from tests.support.laptop import SECONDS
from tests.support.mdns import ask_mdns
from tests.support.mission_control import approve, press, row, visit
from tests.support.waiting import wait_for

# A device takes the place of `privileged`, since the laboratory's kernel is the host's.
HOME = {
    "compose.yaml": """\
services:
  homeassistant:
    container_name: homeassistant
    image: homeassistant/home-assistant:stable
    volumes:
      - /PATH_TO_YOUR_CONFIG:/config
      - /run/dbus:/run/dbus:ro
    devices: [/dev/zero:/dev/ttyUSB0]
    restart: unless-stopped
    network_mode: host
    environment: [TZ=Europe/Berlin, MUSTER_PROXY_RANGE]
    labels: [muster.web_port=8123]
""",
    # Without `default_config`, which searches the network for devices.
    "config/configuration.yaml": """\
http:
  use_x_forwarded_for: true
  trusted_proxies: !env_var MUSTER_PROXY_RANGE
""",
}
# Shaped like Pi-hole's.
FILTER = {
    "compose.yaml": """\
services:
  filter:
    container_name: filter
    image: dnsmasq:latest
    ports: ["53:53/tcp", "53:53/udp", "80:80/tcp", "443:443/tcp"]
    environment: {TZ: Europe/Berlin, UPSTREAM: "${UPSTREAM}"}
    volumes: ["./etc-dnsmasq.d:/etc/dnsmasq.d"]
    cap_add: [NET_ADMIN, SYS_NICE]
    restart: unless-stopped
""",
    "etc-dnsmasq.d/blocked.conf": "address=/ads.example/0.0.0.0\n",
}
# Shaped like Jellyfin's.
FILMS = {
    "compose.yaml": """\
services:
  server:
    image: nginx
    container_name: server
    user: uid:gid
    ports: ["${PORT:-8096}:8096/tcp"]
    volumes:
      - /path/to/config:/config
      - /path/to/cache:/cache
      - type: bind
        source: /path/to/media
        target: /media
        read_only: true
    restart: unless-stopped
""",
    "config/nginx.conf": """\
pid /cache/pid;
error_log stderr;
events {}
http {
    client_body_temp_path /cache; proxy_temp_path /cache; fastcgi_temp_path /cache;
    uwsgi_temp_path /cache; scgi_temp_path /cache;
    server { listen 8096; root /media; autoindex on; sendfile on; access_log off; }
}
""",
}
_FIELDS = ("--set=UID_GID=1000:1000", "--set=CONFIG_PATH=./config", "--set=CACHE_PATH=./cache")
_SHARED = f"{data_disk.MOUNT}/scans"
SCANNER = {
    "compose.yaml": f"""\
services:
  scanner:
    image: busybox
    command: sleep 77d
    volumes: [{_SHARED}:/scans]
"""
}
_FILM = "film.mkv"


def publish_images(house: House) -> None:
    registry, netns = house.address(KEEPER), house.laptop.stand.netns
    for image, make in {
        "homeassistant/home-assistant:stable": daily_images.home_assistant,
        "library/dnsmasq:latest": daily_images.dnsmasq,
        "library/nginx:latest": daily_images.nginx,
    }.items():
        run_in_namespace(netns, partial(push, registry, image, *make()))


def remove(house: House, *names: str) -> None:
    """Those that exist, with their data."""
    for name in sorted(_volumes(house).keys() & set(names)):
        house.muster("job", "remove", name, "--delete-data", "--yes", "--force")


def set_up_home_assistant(house: House) -> None:
    """One step, because it drops its proxy's settings unless they are confirmed in five minutes."""
    stand = house.laptop.stand
    routes = subprocess.check_output(["ip", "-n", stand.netns, "route"], text=True)
    assert "via" not in routes, "the router must have no way out"
    remove(house, "home")
    deploy = (*_deployment(house, "home", HOME, NAME), "--set=CONFIG_PATH=./config")
    refused = house.attempt(*deploy)
    assert refused.returncode
    assert "--force" in refused.stderr, refused.stderr
    assert "take Muster's keys" in " ".join(house.muster(*deploy, "--force").split())
    _publish(house, "home")
    run_in_namespace(stand.netns, partial(onboard, _resolve(house, "home", NAME)))
    house.muster("job", "exec", "home", "--", "test", "-c", "/dev/ttyUSB0")


def onboard(address: str) -> None:
    """Chromium does no mDNS here, and has no CA: `_get` checks the certificates of names."""
    names = f"--host-resolver-rules=MAP home.local {address}, MAP * ~NOTFOUND"
    with browser_page(flags=[names, "--ignore-certificate-errors"]) as page:
        page.set_default_timeout(240_000)
        page.emulate_media(reduced_motion="reduce")
        page.goto("http://home.local")
        press(page, "Create my smart home")
        for field in ("name", "username", "password", "password_confirm"):
            page.locator(f"input[name={field}]").fill("ada-lovelace")
        press(page, "Create account")
        press(location := page.locator("onboarding-location"), "Next")
        location.wait_for(state="detached")
        press(page.locator("onboarding-core-config"), "Next")
        press(page.locator("onboarding-analytics"), "Next")
        press(page, "Finish")
        press(page, "Confirm")
        page.get_by_role("button", name="Confirm", exact=True).wait_for(state="hidden")
        page.get_by_role("heading", name="Welcome ada-lovelace").wait_for()
        assert page.url.startswith("https://home.local/")
        _screenshots(page, "home-assistant")


def deploy_filter(house: House, machine: str = NAME) -> None:
    remove(house, "filter")
    upstream = f"--set=UPSTREAM={house.laptop.stand.subnet.gateway}#5335"
    house.muster(*_deployment(house, "filter", FILTER, machine), upstream)
    _publish(house, "filter")


def ask_filter(house: House, machine: str = NAME) -> None:
    """From the laptop. The router knows every name, also the blocked one."""
    stand, address = house.laptop.stand, _resolve(house, "filter", machine)
    enter = ("ip", "netns", "exec", stand.netns)

    def ask(name: str) -> str:
        command = [*enter, "busybox", "nslookup", "-type=a", name, address]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout

    router = ["dnsmasq", "--no-daemon", "--conf-file=/dev/null", "--no-resolv", "--port=5335"]
    with subprocess.Popen([*enter, *router, "--address=/example/192.0.2.7"]) as upstream:
        try:
            wait_for("a forwarded answer", lambda: "Address: 192.0.2.7" in ask("news.example"))
            assert "Address: 0.0.0.0" in (answer := ask("ads.example")), answer
        finally:
            upstream.terminate()
    assert b"ads.example" in _read(house, "filter", machine, "blocked.conf")


def deploy_films(house: House, machine: str = KEEPER) -> None:
    remove(house, "films")
    house.muster(*_deployment(house, "films", FILMS, machine), *_FIELDS, "--set=MEDIA_PATH=./media")
    _publish(house, "films")


def bring_film(house: House, size: int = 1_000_000_000) -> None:
    """Ctrl-C ends the first copy halfway, and the second sends only the rest."""
    house.on(house.control, f"umask 077; head -c {size} /dev/urandom >{_FILM}")
    copy, media = ("job", "cp", _FILM, "films:/media"), _media(house)
    (media / _FILM).unlink(missing_ok=True)
    command = _typed(house, *copy)
    with subprocess.Popen(command, stderr=subprocess.PIPE, text=True, process_group=0) as first:

        def is_halfway() -> bool:
            assert first.poll() is None, first.communicate()[1]
            return any(each.stat().st_size > size / 2 for each in media.glob(f".{_FILM}.*"))

        try:
            wait_for("half of the film", is_halfway, SECONDS)
        finally:
            if first.poll() is None:
                os.killpg(first.pid, signal.SIGINT)
        assert "resumes" in (said := first.communicate(timeout=SECONDS)[1]), said
    wait_for("the unfinished file", (media / ".rsync-partial" / _FILM).exists)
    assert not (media / _FILM).exists()
    second = house.attempt(*copy)
    assert 0 == second.returncode, second.stderr
    ((number, unit),) = re.findall(r"sent ([\d.]+)([KMG]) bytes", second.stderr)
    assert float(number) * 1000 ** " KMG".index(unit) < 0.55 * size, second.stderr
    assert 1000 == (media / _FILM).stat().st_uid


def watch_film(house: House, machine: str = KEEPER) -> None:
    with (
        (house.node.root / "root" / _FILM).open("rb") as original,
        _get(house, _resolve(house, "films", machine), f"https://films.local/{_FILM}") as answer,
    ):
        assert 200 == answer.status_code, answer
        assert all(part == original.read(len(part)) for part in answer.iter_raw())
        assert not original.read(1)


def move_films(house: House, machine: str = NAME) -> None:
    house.muster("volume", "move", "films", "--to", machine, "--yes")
    watch_film(house, machine)


def restore_film(house: House, machine: str = NAME) -> None:
    """After it has been deleted on `machine`, which has the application."""
    if (film := _media(house) / _FILM).exists():
        house.muster("volume", "backup", "films", "--yes")
        film.unlink()
    house.muster("volume", "restore", "films", "--yes", "--force")
    watch_film(house, machine)


def run_commands(house: House) -> None:
    """Standard input, the exit code and a terminal reach a container and a machine."""
    mark, data = secrets.token_hex(4), os.urandom(300_000)
    for place in ("job", "exec", "wiki", "--", "sh", "-c"), ("machine", "ssh", KEEPER, "--"):
        command = _typed(house, *place, f"cat; : {mark}; exit 7")
        done = subprocess.run(command, input=data, capture_output=True, check=False, timeout=300)
        assert (7, True) == (done.returncode, data == done.stdout), done.stderr
        in_terminal = f"script -qec 'muster {' '.join(place)} tty' /dev/null </dev/null"
        assert "/dev/pts/" in (said := house.on(house.control, in_terminal)), said
    logged = {each["action"] for each in house.muster("audit", "--json") if mark in str(each)}
    assert {"job_exec", "machine_ssh"} == logged, logged


def use_page(house: House) -> None:
    """Upload a file to wiki, download it, and measure it in the container."""
    name, content = f"Amélie {secrets.token_hex(2)}.jpg", os.urandom(3_000_000)

    def work(page: Page) -> None:
        page.locator("#navigation").get_by_role("link", name="Applications").click()
        for fact in ("Running", house.applications["wiki"].machine):
            expect(page.locator("main section").filter(has_text="wiki.local")).to_contain_text(fact)
        _screenshots(page, "applications")
        visit(page, "cluster/wiki/files")
        press(page, "/seeded/")
        with page.expect_file_chooser() as chooser:
            press(page, "Upload files")
        chooser.value.set_files({"name": name, "mimeType": "image/jpeg", "buffer": content})
        with page.expect_download() as download:
            press(row(page, name), name)
        assert content == download.value.path().read_bytes()
        _screenshots(page, "files")
        visit(page, "cluster/wiki/command")
        page.get_by_label("Command, without a shell").fill(f"stat -c %U:%s '/seeded/{name}'")
        press(page.locator("main"), "Run")
        approve(page)
        expect(page.locator(".transcript")).to_contain_text(f"www-data:{len(content)}")
        _screenshots(page, "command")

    house.node.on_page(work)


def type_plain_names(house: House) -> None:
    """http:// leads to the same application, and an unknown name to none."""
    for name, each in house.living.items():
        address = _resolve(house, name, each.machine)
        with _get(house, address, f"http://{name}.local/a?b") as answer:
            assert f"https://{name}.local/a?b" == answer.headers.get("Location"), (name, answer)
        with _get(house, address, "http://unknown.local/password") as answer:
            assert answer.is_client_error, (name, answer)


def reach_each_other(house: House) -> None:
    """Across machines, and on one."""
    for asking, asked in ("notes", "wiki"), ("wiki", "notes"), ("shop", "wiki"):
        known = house.applications[asked]
        url = f"http://{asked}.service.consul:{known.port}/password"
        got = house.muster("job", "exec", asking, "--", "wget", "-Y", "off", "-T30", "-qO-", url)
        assert known.client.get("password") == got.strip(), (asking, asked)


def deploy_with_data(house: House) -> None:
    """The folder is too large to travel with the file."""
    remove(house, "album")
    photo = secrets.token_hex(2_000_000)
    deploy = _deployment(house, "album", FILMS | {"media/2026/photo": photo}, KEEPER)
    house.muster(*deploy, *_FIELDS, "--set=MEDIA_PATH=./media", "--set=PORT=8097")
    _publish(house, "album")
    assert photo.encode() == _read(house, "album", KEEPER, "2026/photo")
    remove(house, "album")


def share_folder(house: House) -> None:
    """One application writes, and another serves it and has it in its backup. Neither is root."""
    remove(house, "scanner", "archive")
    disk = data_disk.MOUNT
    for pc in (KEEPER, house.control):
        house.on(pc, f"mkdir -p {disk}; mountpoint -q {disk} || mount --bind {disk} {disk}")
    house.muster(*_deployment(house, "scanner", SCANNER, KEEPER))
    scan = partial(house.muster, "job", "exec", "scanner", "--", "sh", "-c")
    scan("printf paid >/scans/bill")
    shared = (f"--set=MEDIA_PATH={_SHARED}", f"--back-up={_SHARED}", "--set=PORT=8098")
    house.muster(*_deployment(house, "archive", FILMS, KEEPER), *_FIELDS, *shared)
    _publish(house, "archive")
    house.muster("volume", "backup", "archive", "--yes")
    scan("printf spoilt >/scans/bill")
    assert b"spoilt" == _read(house, "archive", KEEPER, "bill")
    house.muster("volume", "restore", "archive", "--yes", "--force")
    assert b"paid" == _read(house, "archive", KEEPER, "bill")
    assert "paid" == scan("cat /scans/bill")
    house.muster("volume", "move", "archive", "--to", NAME, "--yes", "--force")
    house.on(house.control, "printf due >reminder; muster job cp reminder archive:/media/")
    assert [b"paid", b"due"] == [_read(house, "archive", NAME, x) for x in ("bill", "reminder")]
    assert (NAME, "due") == (_volumes(house)["scanner"]["machine"], scan("cat /scans/reminder"))
    remove(house, "scanner", "archive")
    for pc in (KEEPER, house.control):
        house.on(pc, f"rm -r {_SHARED} {_SHARED}.muster-restore; umount {disk}")


def _deployment(house: House, name: str, files: Mapping[str, str], machine: str) -> list[str]:
    """Save the files on the control node, and return the command that deploys them."""
    shutil.rmtree(folder := house.node.root / "root" / name, ignore_errors=True)
    for path, text in files.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(text)
    return ["job", "deploy", f"{name}/compose.yaml", f"--on={machine}", "--yes"]


def _publish(house: House, name: str) -> None:
    house.muster("job", "publish", name, "--yes")


def _typed(house: House, *arguments: str) -> list[str]:
    """A test that runs in the background ignores Ctrl-C, and so would its commands."""
    command = ["env", "--default-signal=INT", "muster", *arguments]
    return console_command(house.lab, house.control, command)


def _volumes(house: House) -> dict[str, dict[str, str]]:
    return {each["name"]: each for each in house.muster("volume", "list", "--json")}


def _media(house: House) -> Path:
    volume = _volumes(house)["films"]
    return house.root(house.pc_of(volume["machine"])) / volume["path"][1:] / "files/media"


def _resolve(house: House, name: str, machine: str) -> str:
    stand, address = house.laptop.stand, house.address(house.pc_of(machine))
    ask = partial(ask_mdns, stand.netns, str(stand.subnet.gateway), f"{name}.local", seconds=2)
    wait_for(f"{name}.local to lead to {machine} alone", lambda: {address} == ask())
    return address


@contextmanager
def _get(house: House, address: str, url: str) -> Iterator[httpx.Response]:
    """From the laptop, which trusts only Muster's CA."""
    ca, named = authority_of(house.laptop.settings).browser_certificate, httpx.URL(url)
    trust = ssl.create_default_context(cafile=ca)
    with httpx.Client(verify=trust, trust_env=False, timeout=120) as client:
        request = client.build_request("GET", named, extensions={"sni_hostname": named.host})
        request.url = named.copy_with(host=address)
        yield run_in_namespace(house.laptop.stand.netns, lambda: client.send(request, stream=True))


def _read(house: House, name: str, machine: str, path: str) -> bytes:
    with _get(house, _resolve(house, name, machine), f"https://{name}.local/{path}") as answer:
        return answer.raise_for_status().read()


def _screenshots(page: Page, name: str) -> None:
    for width in 390, 1440:
        page.set_viewport_size({"width": width, "height": 900})
        page.evaluate("""async () => {
            for (const _ of [1, 2, 3]) await new Promise(requestAnimationFrame);
        }""")
        take_screenshot(page, f"daily/{name}-{width}")
