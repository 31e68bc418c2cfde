"""nginx from the role's template: assets, the API behind it, and the cache of packages.

The upstreams are test servers on loopback, one in place of the API and one in place of a Debian
mirror: they count, and fail as a test tells them.
"""

import http.client
import json
import os
import shutil
import socket
import ssl
import subprocess
import threading
import time
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from fleet.base.host.namespaces import connect, open_listening_socket
from netboot.boot.rendering import KEEP
from tests.support.pxe import SERVER, Wire, nginx, render, variables, wait_until, wire

API_PORT, MIRROR_PORT = 8101, 8102
TOKEN = "seed-token-3f1a"
# Longer than the 5 s after which nginx lets a second client ask, unless it is told otherwise.
SLOW_SECONDS = 6.5
MODEL = "0123456789abcdef" * 4
LOCAL_BOOT = b"sanboot --no-describe --drive 0x80"


@dataclass
class Upstream:
    """A test server that counts what it is asked, keeps the last headers, and fails on demand."""

    asked: Counter[str] = field(default_factory=Counter)
    headers: dict[str, str] = field(default_factory=dict)
    status: int = 200
    hang: threading.Event = field(default_factory=threading.Event)
    lock: threading.Lock = field(default_factory=threading.Lock)

    def count(self, path: str, headers: dict[str, str]) -> None:
        with self.lock:
            self.asked[path] += 1
            self.headers = headers


class TestServer(ThreadingHTTPServer):
    """A server on a socket that is open already, in a namespace."""

    __test__ = False
    daemon_threads = True

    def __init__(self, opened: socket.socket, handler: type[BaseHTTPRequestHandler]) -> None:
        super().__init__(("", 0), handler, bind_and_activate=False)
        self.socket.close()
        self.socket = opened

    def handle_error(self, request: object, client_address: object) -> None:
        """Who hangs up in mid-answer is nginx, as it should."""


class AnswersInPieces(BaseHTTPRequestHandler):
    """What an agent does beside plain answers: sockets, and words one by one."""

    def answered_in_pieces(self, next_word: threading.Event) -> bool:
        if self.headers.get("Upgrade"):
            self.wfile.write(b"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\n")
            self.wfile.write(b"Connection: Upgrade\r\n\r\n")
            self.wfile.write(self.connection.recv(100))
        elif "words" in self.path:
            self.send_response(200)
            self.end_headers()
            self.wfile.write(b"first")
            next_word.wait(60)
        else:
            return False
        self.close_connection = True
        return True


def handler_of(upstream: Upstream) -> type[BaseHTTPRequestHandler]:
    class Handler(AnswersInPieces):
        protocol_version = "HTTP/1.1"

        def do_GET(self) -> None:
            upstream.count(self.path, dict(self.headers))
            if self.answered_in_pieces(upstream.hang):
                return
            if "hang" in self.path:
                upstream.hang.wait(60)
            if "slow" in self.path:
                time.sleep(SLOW_SECONDS)
            if self.headers.get("If-Modified-Since"):
                self.answer(304, b"")
            else:
                self.answer(upstream.status, f"from upstream: {self.path}".encode())

        def do_POST(self) -> None:
            self.do_GET()

        def answer(self, status: int, body: bytes) -> None:
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Last-Modified", "Mon, 23 Nov 2026 10:00:00 GMT")
            self.send_header("Cache-Control", "no-store")
            for name, value in KEEP.items() if "keep" in self.path else ():
                self.send_header(name, value)
            self.end_headers()
            self.wfile.write(body)

        def log_request(self, code: int | str = "-", size: int | str = "-") -> None:
            pass

    return Handler


@dataclass
class Site:
    """nginx on the wire with the two upstreams behind it."""

    wire: Wire
    api: Upstream
    mirror: Upstream

    def ask(
        self, path: str, *, method: str = "GET", headers: dict[str, str] | None = None
    ) -> tuple[int, bytes]:
        """One request by the PC; status and body."""
        connection = http.client.HTTPConnection(SERVER)
        connection.sock = connect(self.wire.client, SERVER, 80, timeout=60)
        try:
            connection.request(method, path, headers=headers or {})
            answer = connection.getresponse()
            return answer.status, answer.read()
        finally:
            connection.close()

    def tls(self) -> ssl.SSLSocket:
        """A connection of the PC's by TLS, which trusts this server's certificate alone."""
        context = ssl.create_default_context(cafile=self.wire.folder / "certificate")
        return context.wrap_socket(
            connect(self.wire.client, SERVER, 443, timeout=20), server_hostname=SERVER
        )

    def logged(self, agent: str) -> dict[str, object]:
        """The line of the request by this user agent, which nginx writes after it answered."""
        log = self.wire.folder / "nginx-access.log"
        found: list[dict[str, object]] = []

        def is_there() -> bool:
            lines = [json.loads(line) for line in log.read_text().splitlines()]
            found[:] = [line for line in lines if line["agent"] == agent]
            return bool(found)

        wait_until(is_there, what="the line in the log")
        return found[-1]


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    if os.geteuid() != 0:
        pytest.skip("network namespaces need root")
    if not shutil.which("nginx"):
        pytest.skip("nginx is not installed (Debian package nginx-light)")
    mirror = f"http://127.0.0.1:{MIRROR_PORT}"
    archives = {"debian": f"{mirror}/debian", "debian-security": f"{mirror}/security"}
    with wire(tmp_path_factory.mktemp("http")) as cable:
        made = Site(cable, Upstream(), Upstream())
        with (
            served(cable, made.api, API_PORT),
            served(cable, made.mirror, MIRROR_PORT),
            nginx(
                cable,
                pxe_server_api=f"127.0.0.1:{API_PORT}",
                pxe_server_boot_timeout="2s",
                pxe_server_archives=archives,
                pxe_server_embeddings_dir=str(make_models(cable.folder / "embeddings")),
                pxe_server_agent=f"127.0.0.1:{API_PORT}",
                **https(cable.folder),
            ),
        ):
            yield made


def https(folder: Path) -> dict[str, object]:
    """The role's variables for HTTPS, with a certificate that is there."""
    key, certificate = folder / "key", folder / "certificate"
    make = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=x"
    command = [*make.split(), "-addext", f"subjectAltName=IP:{SERVER}"]
    command += ["-keyout", str(key), "-out", str(certificate)]
    subprocess.run(command, check=True, capture_output=True, timeout=30)
    return {
        "pxe_server_https_listen": ["443", "[::]:443"],
        "pxe_server_tls_certificate": str(certificate),
        "pxe_server_tls_key": str(key),
    }


def make_models(folder: Path) -> Path:
    """A model's folder with its three files, and what else may lie there."""
    for name in ("manifest.json", "model.onnx", "tokenizer.json", "notes"):
        for model in (MODEL, ".making-x", "a" * 63):
            (folder / model).mkdir(parents=True, exist_ok=True)
            served = model == MODEL and name != "notes"
            (folder / model / name).write_text(name if served else "not to be served")
    return folder


@pytest.fixture(autouse=True)
def _well_again(site: Site) -> Iterator[None]:
    yield
    site.api.status = site.mirror.status = 200


class served:  # noqa: N801 - a context manager
    """An upstream that listens in the server's namespace while this is open."""

    def __init__(self, cable: Wire, upstream: Upstream, port: int) -> None:
        opened = open_listening_socket(cable.server, "127.0.0.1", port)
        self._upstream = upstream
        self._server = TestServer(opened, handler_of(upstream))
        self._thread = threading.Thread(target=self._server.serve_forever, daemon=True)

    def __enter__(self) -> None:
        self._thread.start()

    def __exit__(self, *_: object) -> None:
        self._upstream.hang.set()
        self._server.shutdown()
        self._server.server_close()


@pytest.mark.parametrize("secure", [False, True])
def test_nginx_takes_the_configuration(secure: bool, tmp_path: Path) -> None:
    """nginx itself finds no fault, with and without HTTPS, archives and agent."""
    listen: dict[str, object] = {}
    if secure:
        listen = {
            **https(tmp_path),
            "pxe_server_agent": "127.0.0.1:8000",
            "pxe_server_archives": {"debian": "https://mirror.invalid/debian"},
            "pxe_server_resolvers": ["127.0.0.1"],
            "pxe_server_moved_https_listen": ["443", "8143"],
        }
    config = tmp_path / "nginx.conf"
    config.write_text(render("nginx.conf.j2", variables(Wire("s", "c", tmp_path), **listen)))
    command = ["nginx", "-t", "-c", str(config)]
    done = subprocess.run(command, capture_output=True, text=True, check=False, timeout=30)
    assert done.returncode == 0, done.stderr
    assert secure == ("listen 8143 ssl default_server;" in config.read_text())


@pytest.mark.parametrize(
    ("path", "content"),
    [
        ("/assets/v1/boot/linux", b"linux "),
        ("/assets/live/boot/snponly.efi", b"snponly.efi "),
        ("/assets/v1/debian/pool/hello.deb", b"hello"),
        ("/debian/pool/hello.deb", b"hello"),
        (f"/embeddings/{MODEL}/manifest.json", b"manifest.json"),
        (f"/embeddings/{MODEL}/model.onnx", b"model.onnx"),
        (f"/embeddings/{MODEL}/tokenizer.json", b"tokenizer.json"),
    ],
)
def test_assets_are_served(site: Site, path: str, content: bytes) -> None:
    """Files of any version, of the live one, the frozen mirror, and the embedding model."""
    status, body = site.ask(path)
    assert status == 200
    assert body.startswith(content)


@pytest.mark.parametrize(
    "path",
    [
        "/assets/../secret",
        "/assets/%2e%2e/secret",
        "/assets/v1/../../secret",
        "/assets/live/..%2f..%2fsecret",
        "/debian/../../../secret",
        "/assets../secret",
        "/debian../secret",
        "/secret",
        "/metrics",
        "/docs",
        "/assets/",
        "/assets/v1/boot/",
        "/embeddings/",
        f"/embeddings/{MODEL}/",
        f"/embeddings/{MODEL}/notes",
        f"/embeddings/{MODEL}/model.onnx%0a",
        f"/embeddings/{MODEL}/../.making-x/model.onnx",
        f"/embeddings/{'a' * 63}/model.onnx",
        "/embeddings/.making-x/model.onnx",
        "/embeddings/../assets/secret",
    ],
)
def test_nothing_else_is_served(site: Site, path: str) -> None:
    """No path leads out of the assets, lists a folder, or reaches what the API has for its host."""
    status, body = site.ask(path)
    assert status in {400, 403, 404}
    assert b"not to be served" not in body


@pytest.mark.parametrize(
    "path",
    [
        "/assets/v1/boot/linux",
        "/debian/x",
        "/packages/debian/pool/x",
        f"/embeddings/{MODEL}/model.onnx",
    ],
)
@pytest.mark.parametrize("method", ["PUT", "POST", "DELETE"])
def test_files_can_only_be_read(site: Site, path: str, method: str) -> None:
    """Whatever is no GET or HEAD is refused where there are files."""
    assert site.ask(path, method=method)[0] in {403, 405}


def test_a_new_live_version_is_served_at_once(site: Site) -> None:
    """After the link is switched the next request sees the new version."""
    assets = site.wire.assets
    shutil.copytree(assets / "versions" / "v1", assets / "versions" / "v2")
    (assets / "versions" / "v2" / "boot" / "linux").write_bytes(b"newer")
    (assets / "next").symlink_to("versions/v2")
    os.replace(assets / "next", assets / "live")
    assert site.ask("/assets/live/boot/linux") == (200, b"newer")


@pytest.mark.parametrize("path", ["/boot/ipxe?mac=a", "/api/v1/jobs", "/first-boot/install.sh"])
def test_the_api_is_behind(site: Site, path: str) -> None:
    """What machines ask of the API reaches it, query and all."""
    assert site.ask(path) == (200, f"from upstream: {path}".encode())


def test_the_address_told_to_the_api_is_the_sockets(site: Site) -> None:
    """A client cannot say that it is somebody else."""
    site.ask("/api/v1/call-home", headers={"X-Forwarded-For": "127.0.0.1"})
    assert site.api.headers["X-Forwarded-For"] == "10.214.2.9"


@pytest.mark.parametrize("path", ["/boot/start.ipxe", "/boot/ipxe?mac=52:54:00:00:00:01"])
@pytest.mark.parametrize("status", [404, 429, 500, 503])
def test_a_failing_api_means_the_local_disk(site: Site, path: str, status: int) -> None:
    """Whatever the API's error, a PC is given a whole script that boots its own disk."""
    site.api.status = status
    answered, body = site.ask(path)
    assert answered == 200
    assert body.startswith(b"#!ipxe\n")
    assert LOCAL_BOOT in body
    assert b"iseq ${platform} efi && exit 1 ||" in body


@pytest.mark.parametrize("path", ["/boot/start.ipxe?keep", "/boot/ipxe?keep", "/boot/disk/keep"])
def test_what_finds_the_installed_disk_outlasts_the_api(site: Site, path: str) -> None:
    """The API is asked every time, and its last answer is repeated only when it fails."""
    answer = (200, f"from upstream: {path}".encode())
    assert [answer, answer] == [site.ask(path), site.ask(path)]
    assert 2 == site.api.asked[path]
    site.api.status = 503
    assert answer == site.ask(path)


def test_no_other_script_is_repeated(site: Site) -> None:
    """An installer's script is served once, even if the API fails afterwards."""
    assert b"from upstream" in site.ask("/boot/ipxe?granted")[1]
    site.api.status = 503
    assert LOCAL_BOOT in site.ask("/boot/ipxe?granted")[1]


def test_a_silent_api_means_the_local_disk(site: Site) -> None:
    """An API that does not answer is given up in time for the firmware."""
    answered, body = site.ask("/boot/ipxe?hang")
    assert answered == 200
    assert LOCAL_BOOT in body


def test_an_absent_api_means_the_local_disk(site: Site) -> None:
    """So is one that is not there; what is no boot script fails plainly."""
    folder = site.wire.folder / "absent"
    folder.mkdir()
    with wire(folder) as cable, nginx(cable, pxe_server_api="127.0.0.1:9"):
        alone = Site(cable, Upstream(), Upstream())
        assert LOCAL_BOOT in alone.ask("/boot/ipxe?mac=a")[1]
        assert (200, b"set answered=y\n") == alone.ask("/boot/grub?mac=a")
        assert alone.ask(f"/boot/seed/{TOKEN}")[0] == 502
        assert alone.ask("/api/v1/jobs")[0] == 502
        assert TOKEN not in (folder / "nginx-error.log").read_text()


def test_during_an_update_muster_answers_503_and_pcs_boot_their_disks(site: Site) -> None:
    paths = ("/api/v1/jobs", "/readyz", f"/boot/seed/{TOKEN}")
    (flag := site.wire.folder / "nginx.pid.maintenance").touch()
    try:
        assert {503} == {site.ask(path)[0] for path in paths}
        assert LOCAL_BOOT in site.ask("/boot/ipxe?mac=a")[1]
        assert (200, b"set answered=y\n") == site.ask("/boot/grub?mac=a")
    finally:
        flag.unlink()
    assert {200} == {site.ask(path)[0] for path in paths}


@pytest.mark.parametrize("path", [f"/boot/seed/{TOKEN}", f"/boot//se%65d/{TOKEN}"])
def test_no_log_holds_a_seeds_token(site: Site, path: str) -> None:
    """The log tells that a seed was fetched, and not by which token."""
    agent = f"agent of {path.index(TOKEN)}"
    site.ask(path, headers={"User-Agent": agent})
    assert site.logged(agent)["uri"] == "/boot/seed/***"
    for name in ("nginx-access.log", "nginx-error.log"):
        assert TOKEN not in (site.wire.folder / name).read_text()


def test_a_request_is_one_line_of_json(site: Site) -> None:
    """Nothing that a client sends breaks the log's form."""
    agent = 'x" \\ \x1b[2J {"status": 1}'
    site.ask("/boot/ipxe?mac=%0a%22", headers={"User-Agent": agent})
    last = site.logged(agent)
    assert last["peer"] == "10.214.2.9"
    assert last["status"] == 200


def test_huge_headers_are_refused(site: Site) -> None:
    """A megabyte of headers is no request, and nobody else notices."""
    with connect(site.wire.client, SERVER, 80, timeout=20) as opened:
        answer = b""
        try:
            opened.sendall(b"GET /boot/ipxe HTTP/1.1\r\nHost: x\r\nX: " + b"a" * 1_000_000)
            answer = opened.recv(100)
        except OSError:
            pass  # closed while we were still sending
        assert answer == b"" or b" 400 " in answer or b" 414 " in answer
    assert site.ask("/boot/ipxe")[0] == 200


def test_simultaneous_misses_fetch_once(site: Site) -> None:
    """Twenty machines want the same package of a slow mirror, and it is asked once."""
    path = "/packages/debian/pool/main/s/slow/slow_1.0+deb13~1_amd64.deb"
    with ThreadPoolExecutor(20) as machines:
        answers = list(machines.map(lambda _: site.ask(path), range(20)))
    upstream = path.removeprefix("/packages")
    assert {(200, f"from upstream: {upstream}".encode())} == set(answers)
    assert site.mirror.asked[upstream] == 1
    assert site.ask(path)[0] == 200
    assert site.mirror.asked[upstream] == 1


def test_kept_packages_outlive_their_mirror(site: Site) -> None:
    """A package that was fetched once is there while the mirror fails; another is not."""
    kept = "/packages/debian-security/pool/kept.deb"
    assert site.ask(kept)[0] == 200
    site.mirror.status = 503
    assert site.ask(kept)[0] == 200
    assert site.ask("/packages/debian/pool/other.deb")[0] == 503


def test_credentials_go_to_no_mirror(site: Site) -> None:
    """What a client sends for us is not passed on, nor is a query."""
    site.ask("/packages/debian/pool/p.deb?token=1", headers={"Authorization": "x", "Cookie": "y"})
    assert not {"Authorization", "Cookie"} & set(site.mirror.headers)
    assert site.mirror.asked["/debian/pool/p.deb"] == 1


@pytest.mark.parametrize(
    "path",
    [
        "/packages/other/pool/p.deb",
        "/packages/debian/pool/%0d%0aX-Evil:%20yes.deb",
        "/packages/debian/../../secret",
        "/packages/debian/pool/a%20b.deb",
        "/packages/debian/pool/p.deb%0a",
    ],
)
def test_the_cache_asks_for_plain_names_alone(site: Site, path: str) -> None:
    """A name with white space or an archive that is none goes to no upstream."""
    before = site.mirror.asked.total()
    assert site.ask(path)[0] in {400, 403, 404}
    assert before == site.mirror.asked.total()


def test_the_agent_is_behind_https(site: Site) -> None:
    """Its page knows nothing of the path that it is served under; by plain HTTP nobody reaches it,
    so that no key crosses the wire in plain text.
    """
    with site.tls() as opened:
        opened.sendall(b"GET /agent/api/status HTTP/1.0\r\n\r\n")
        answer = b"".join(iter(lambda: opened.recv(4096), b""))
    assert answer.endswith(b"from upstream: /api/status")
    assert "https" == site.api.headers["X-Forwarded-Proto"]
    before = site.api.asked.total()
    assert 308 == site.ask("/agent/api/status")[0]
    assert before == site.api.asked.total()


def test_a_socket_to_the_agent_stays_open(site: Site) -> None:
    """A WebSocket's handshake and its bytes pass, and no log has its ticket."""
    ask = f"GET /agent/ws?ticket={TOKEN} HTTP/1.1\r\nHost: {SERVER}\r\nUser-Agent: socket\r\n"
    with site.tls() as opened:
        opened.sendall(f"{ask}Connection: Upgrade\r\nUpgrade: websocket\r\n\r\n".encode())
        assert b" 101 " in opened.recv(4096)
        opened.sendall(b"ping")
        assert b"ping" == opened.recv(100)
    assert "/agent/ws" == site.logged("socket")["uri"]
    assert 1 == site.api.asked[f"/ws?ticket={TOKEN}"]


def test_the_agents_words_come_one_by_one(site: Site) -> None:
    """The first reaches the reader while the agent still looks for the next."""
    with site.tls() as opened:
        opened.sendall(b"GET /agent/words HTTP/1.0\r\n\r\n")
        heard = b""
        while b"first" not in heard:
            heard += opened.recv(4096)


def test_a_restores_progress_is_served_only_by_its_name(tmp_path: Path) -> None:
    (folder := tmp_path / "restore").mkdir(mode=0o751)
    (folder / TOKEN).write_text("{}")
    values = {"pxe_server_agent": "127.0.0.1:9", "pxe_server_restore_dir": str(folder)}
    with wire(tmp_path) as cable, nginx(cable, **values):
        site = Site(cable, Upstream(), Upstream())
        assert (200, b"{}") == site.ask(f"/agent/restore/{TOKEN}")
        assert [403, 404] == [site.ask(f"/agent/restore/{name}")[0] for name in ("", "other")]


def test_an_agent_that_is_away_is_told_in_words(tmp_path: Path) -> None:
    """People read what to do, not that a gateway is bad."""
    away = {"pxe_server_api": "127.0.0.1:9", "pxe_server_agent": "127.0.0.1:9"}
    with wire(tmp_path) as cable, nginx(cable, **away):
        status, body = Site(cable, Upstream(), Upstream()).ask("/agent/")
    assert 503 == status
    assert b"systemctl status muster-agent" in body
