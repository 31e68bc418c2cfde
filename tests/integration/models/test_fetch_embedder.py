"""An embedding model taken from another host, over a real HTTP server on loopback."""

import hashlib
import json
import ssl
import threading
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest
from typer.testing import CliRunner

from cli.main import app
from fleet.home.pki.authority import Authority, ensure
from fleet.models.embedder_store import is_intact
from standalone.base.errors import DeadlineExceeded, InvalidRequest, MusterError, SetupFailed
from tasks.models import fetch_embedder as fetching
from tasks.models.fetch_embedder import fetch_embedder
from tests.conftest import free_port

GRAPH = b"weights" * 100_000
FILES = {"model.onnx": GRAPH, "tokenizer.json": b"{}"}


def accept(_: Path) -> None:
    """The tests of the embedder compare vectors; these files are none."""


def serve_model(root: Path, **changes: object) -> str:
    """Lay a model below `root` as a control node has it; returns its path on the server."""
    named = {
        name: {"sha256": hashlib.sha256(content).hexdigest(), "bytes": len(content)}
        for name, content in FILES.items()
    }
    shape = {"model": "all-MiniLM-L6-v2", "dimension": 384, "max_tokens": 256}
    manifest = {"format": 1, **shape, "files": named, "source": "x"} | changes
    text = json.dumps(manifest).encode()
    folder = root / "embeddings" / hashlib.sha256(text).hexdigest()
    folder.mkdir(parents=True)
    for name, content in {**FILES, "manifest.json": text}.items():
        (folder / name).write_bytes(content)
    return f"embeddings/{folder.name}"


@dataclass
class Site:
    """A served folder; `cut` breaks the model off after so many bytes."""

    root: Path
    port: int = 0
    cut: int | None = None
    asked: int = 0

    def url(self, path: str, scheme: str = "http") -> str:
        return f"{scheme}://127.0.0.1:{self.port}/{path}"


class Server(ThreadingHTTPServer):
    """A server that is silent about clients that hang up, as they should."""

    def handle_error(self, request: object, client_address: object) -> None:
        pass


def served(site: Site, tls: ssl.SSLContext | None = None) -> ThreadingHTTPServer:
    """Serve `site` in a thread until the server is shut down."""

    class Handler(SimpleHTTPRequestHandler):
        def do_GET(self) -> None:
            site.asked += 1
            if site.cut is None or not self.path.endswith(".onnx"):
                super().do_GET()
                return
            self.send_response(200)
            self.send_header("Content-Length", str(len(GRAPH)))
            self.end_headers()
            self.wfile.write(GRAPH[: site.cut])

        def log_message(self, format: str, *args: object) -> None:  # noqa: A002 - its name
            pass

    server = Server(("127.0.0.1", 0), lambda *given: Handler(*given, directory=str(site.root)))
    if tls is not None:
        server.socket = tls.wrap_socket(server.socket, server_side=True)
    site.port = server.server_port
    threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
    return server


@pytest.fixture
def site(tmp_path: Path) -> Iterator[Site]:
    made = Site(tmp_path / "served")
    server = served(made)
    yield made
    server.shutdown()
    server.server_close()


def left_in(cache: Path) -> list[str]:
    """What is in the folder of the models, beside its lock."""
    return [path.name for path in (cache / "embeddings").glob("*") if path.name != ".lock"]


def test_a_model_is_taken_once(site: Site, tmp_path: Path) -> None:
    """The folder comes whole and readable by all; a second time nothing is asked."""
    url = site.url(serve_model(site.root))
    folder = fetch_embedder(url, tmp_path, check=accept)
    assert is_intact(folder)
    assert [folder.name] == left_in(tmp_path)
    assert 0o755 == folder.stat().st_mode & 0o777
    asked = site.asked
    assert folder == fetch_embedder(f"{url}/", tmp_path, check=accept)
    assert asked == site.asked


def test_a_harmed_copy_is_mended(site: Site, tmp_path: Path) -> None:
    """A model whose file was damaged on this host is taken again."""
    url = site.url(serve_model(site.root))
    folder = fetch_embedder(url, tmp_path, check=accept)
    (folder / "model.onnx").write_bytes(b"cut")
    fetch_embedder(url, tmp_path, check=accept)
    assert is_intact(folder)


@pytest.mark.parametrize("name", ["manifest.json", "model.onnx", "tokenizer.json"])
@pytest.mark.parametrize("harm", ["changed", "longer", "shorter", "away"])
def test_what_is_not_the_hashes_file_is_refused(
    site: Site, tmp_path: Path, name: str, harm: str
) -> None:
    """Another byte, more, fewer or none: it is told which file, and nothing of it stays."""
    path = serve_model(site.root)
    file = site.root / path / name
    content = file.read_bytes()
    harmed = {"changed": b"#" + content[1:], "longer": content + b"#", "shorter": content[:-1]}
    file.unlink() if harm == "away" else file.write_bytes(harmed[harm])
    with pytest.raises(SetupFailed, match=f"{name} (does not match|is not)") as told:
        fetch_embedder(site.url(path), tmp_path, check=accept)
    assert "muster memory embeddings" in told.value.remedy
    assert [] == left_in(tmp_path)


@pytest.mark.parametrize(
    "changes",
    [
        {"model": "another"},
        {"format": 3},
        {"files": {}},
        {"files": {"../../x": {"sha256": "0" * 64, "bytes": 1}}},
        {"files": {name: {"sha256": "0" * 64, "bytes": 1 << 40} for name in FILES}},
        {"files": {name: {"sha256": "../x", "bytes": 1} for name in FILES}},
    ],
)
def test_a_foreign_manifest_is_inert(
    site: Site, tmp_path: Path, changes: dict[str, object]
) -> None:
    """Other models, other names, paths and huge files are refused before anything is fetched."""
    url = site.url(serve_model(site.root, **changes))
    with pytest.raises(SetupFailed, match="is not a model"):
        fetch_embedder(url, tmp_path / "cache", check=accept)
    assert 1 == site.asked
    assert [] == left_in(tmp_path / "cache")
    assert {"cache", "served"} == {path.name for path in tmp_path.iterdir()}


def test_a_download_that_breaks_off_leaves_nothing(site: Site, tmp_path: Path) -> None:
    """The connection ends in the middle; the next try brings the whole model."""
    url = site.url(serve_model(site.root))
    site.cut = 1000
    with pytest.raises(SetupFailed, match=r"model\.onnx could not be fetched"):
        fetch_embedder(url, tmp_path, check=accept)
    assert [] == left_in(tmp_path)
    site.cut = None
    assert is_intact(fetch_embedder(url, tmp_path, check=accept))


def test_a_download_has_a_deadline(
    site: Site, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """One that goes on for too long is given up."""
    monkeypatch.setattr(fetching, "DEADLINE_SECONDS", -1.0)
    with pytest.raises(DeadlineExceeded):
        fetch_embedder(site.url(serve_model(site.root)), tmp_path, check=accept)
    assert [] == left_in(tmp_path)


def test_a_model_with_other_vectors_is_not_taken(site: Site, tmp_path: Path) -> None:
    """What does not work on this host is not put in place."""

    def refuse(_: Path) -> None:
        raise SetupFailed("other vectors")

    with pytest.raises(SetupFailed, match="other vectors"):
        fetch_embedder(site.url(serve_model(site.root)), tmp_path, check=refuse)
    assert [] == left_in(tmp_path)


def test_https_wants_the_control_nodes_authority(tmp_path: Path) -> None:
    """With the authority's certificate the model comes; without it that is what is asked for."""
    authority = Authority(tmp_path / "ca")
    ensure(authority, ["127.0.0.1"], datetime.now(UTC))
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(authority.server_certificate, authority.server_key)
    site = Site(tmp_path / "served")
    server = served(site, tls)
    try:
        url = site.url(serve_model(site.root), "https")
        with pytest.raises(SetupFailed, match="--ca"):
            fetch_embedder(url, tmp_path, check=accept)
        taken = fetch_embedder(url, tmp_path, authority=authority.certificate, check=accept)
        assert is_intact(taken)
        with pytest.raises(InvalidRequest, match="is not a certificate"):
            fetch_embedder(url, tmp_path / "b", authority=authority.key, check=accept)
    finally:
        server.shutdown()
        server.server_close()


@pytest.mark.parametrize("url", ["control-1", "http://control-1/embeddings", "ftp://x/" + "a" * 64])
def test_an_address_ends_with_a_hash(tmp_path: Path, url: str) -> None:
    """An address that does not say what it serves is refused before anything is asked."""
    with pytest.raises(InvalidRequest, match="does not end with a hash"):
        fetch_embedder(url, tmp_path, check=accept)


def test_the_command_says_that_nobody_answers(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """`muster memory embeddings --from` fails with words where no control node is."""
    monkeypatch.setenv("MUSTER_CACHE_DIR", str(tmp_path))
    url = f"http://127.0.0.1:{free_port()}/embeddings/{'a' * 64}"
    done = CliRunner().invoke(app, ["memory", "embeddings", "--from", url])
    assert isinstance(done.exception, MusterError)
    assert "Check that the control node is running" in done.exception.remedy
