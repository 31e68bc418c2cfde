"""Fetching models with real pip from an index of one's own, whole, tampered and interrupted."""

import signal
import subprocess
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from hashlib import sha256
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from fleet.home.settings import CHECKOUT, Settings
from standalone.base.errors import SetupFailed
from tasks.base.cache import Progress
from tasks.base.pip_download import Distribution, DownloadFailed, HashMismatch
from tasks.models.model_files import Model, Part, fetch, is_fetched, model_path
from tests.support.package_index import PackageIndex

FIRST, SECOND = b"GGUF" + bytes(range(256)) * 2000, b"the rest" * 500
FETCH = """
import sys
from fleet.home.settings import Settings
from tasks.base.cache import Progress
from tasks.models.model_files import Model, fetch
settings = Settings(cache_dir=sys.argv[1])
print(fetch(settings, Model.model_validate_json(sys.argv[2]), lambda *_: None))
"""


def quiet(what: str, percent: int | None) -> None:
    """No progress is shown."""


def part(distribution: Distribution, file: str) -> Part:
    return Part(**distribution.model_dump(), file=file)


def make_model(content: bytes, *parts: Part) -> Model:
    return Model(
        name="tiny",
        title="Tiny",
        licence="MIT",
        quant="Q4_0",
        sha256=sha256(content).hexdigest(),
        size=len(content),
        context=512,
        memory=1 << 20,
        domains=("general",),
        tools=False,
        note="",
        parts=parts,
    )


@pytest.fixture
def index(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> PackageIndex:
    """An empty index that pip uses alone."""
    made = PackageIndex(tmp_path / "index")
    made.use(monkeypatch)
    return made


@pytest.fixture
def settings(tmp_path: Path) -> Settings:
    """Settings with an empty cache."""
    return Settings(home=tmp_path / "home", cache_dir=tmp_path / "cache")


@pytest.fixture
def model(index: PackageIndex) -> Model:
    """A model in two wheels."""
    return make_model(
        FIRST + SECOND,
        part(index.add_wheel("tiny-part1", {"tiny/a.part0": FIRST}), "tiny/a.part0"),
        part(index.add_wheel("tiny-part2", {"tiny/a.part1": SECOND}), "tiny/a.part1"),
    )


def files_below(settings: Settings) -> list[str]:
    """What the cache holds, locks and empty folders aside."""
    files = (p for p in settings.cache_dir.rglob("*") if p.is_file() and p.suffix != ".lock")
    return [path.name for path in files]


def test_parts_are_joined_verified_and_kept(settings: Settings, model: Model):
    """The file is that of all parts in order, under its own hash, and nothing else is left."""
    path = fetch(settings, model, quiet)
    assert FIRST + SECOND == path.read_bytes()
    assert [f"{model.sha256}.gguf"] == files_below(settings)


def test_a_second_fetch_needs_no_index(settings: Settings, model: Model, index: PackageIndex):
    """What the cache has is not downloaded again."""
    path = fetch(settings, model, quiet)
    for file in index.folder.iterdir():
        file.unlink()
    assert path == fetch(settings, model, quiet)


def test_a_damaged_file_is_fetched_again(settings: Settings, model: Model):
    """A file whose content changed in the cache is never given out."""
    path = fetch(settings, model, quiet)
    path.write_bytes(bytes(path.stat().st_size))
    assert is_fetched(settings, model)
    assert FIRST + SECOND == fetch(settings, model, quiet).read_bytes()


def test_a_tampered_wheel_is_refused(settings: Settings, model: Model, index: PackageIndex):
    """Another wheel of the same name and version is refused, and nothing of it is kept."""
    index.add_wheel("tiny-part2", {"tiny/a.part1": b"tampered"})
    with pytest.raises(HashMismatch, match="tiny-part2"):
        fetch(settings, model, quiet)
    assert [] == files_below(settings)


def test_a_joined_file_of_another_hash_is_refused(settings: Settings, model: Model):
    """Right wheels that do not make the pinned file are refused."""
    other = model.model_copy(update={"sha256": "0" * 64})
    with pytest.raises(HashMismatch, match="SHA-256"):
        fetch(settings, other, quiet)
    assert [] == files_below(settings)


def test_a_wheel_without_the_file_is_refused(settings: Settings, index: PackageIndex):
    """A part that names a file that is not in its wheel says so."""
    wheel = index.add_wheel("tiny-part1", {"tiny/other": FIRST})
    with pytest.raises(HashMismatch, match=r"has no tiny/a\.part0"):
        fetch(settings, make_model(FIRST, part(wheel, "tiny/a.part0")), quiet)


def test_without_network_the_operator_is_told(
    settings: Settings, model: Model, monkeypatch: pytest.MonkeyPatch
):
    """Where no index answers, the error names the package and what to look at."""
    monkeypatch.delenv("PIP_NO_INDEX")
    monkeypatch.delenv("PIP_FIND_LINKS")
    monkeypatch.setenv("PIP_INDEX_URL", "http://user:canary-pass@127.0.0.1:18129/simple")
    monkeypatch.setenv("PIP_RETRIES", "0")
    with pytest.raises(DownloadFailed, match=r"tiny-part1 1\.0") as caught:
        fetch(settings, model, quiet)
    assert "pip download" in caught.value.remedy
    assert "canary-pass" not in str(caught.value)


def test_a_cache_that_cannot_be_written_is_told(settings: Settings, model: Model):
    """Where the cache's place is no folder, the error names it and the setting that helps."""
    settings.cache_dir.write_text("a file")
    with pytest.raises(SetupFailed, match=str(settings.cache_dir)) as caught:
        fetch(settings, model, quiet)
    assert "MUSTER_CACHE_DIR" in caught.value.remedy


def test_concurrent_callers_fetch_once(settings: Settings, model: Model):
    """Of four callers at once one downloads; all get the same whole file."""
    downloaders: set[tuple[str, Progress]] = set()

    def noting() -> Progress:
        def note(what: str, percent: int | None) -> None:
            if what.startswith("downloading"):
                downloaders.add((what, note))

        return note

    with ThreadPoolExecutor(4) as pool:
        paths = list(pool.map(lambda _: fetch(settings, model, noting()), range(4)))
    assert {model_path(settings, model)} == set(paths)
    wanted = [f"downloading {part}" for part in model.parts]
    assert wanted == sorted(what for what, _ in downloaders)


class SlowIndex:
    """A package index over HTTP that stops in the middle of a file until it is let go on."""

    def __init__(self, wheel: Path) -> None:
        self.half_sent, self.go_on = threading.Event(), threading.Event()
        content, index = wheel.read_bytes(), self

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                if self.path.endswith(".whl"):
                    self._headers(len(content), "application/octet-stream")
                    self.wfile.write(content[: len(content) // 2])
                    self.wfile.flush()
                    index.half_sent.set()
                    assert index.go_on.wait(60)
                    self.wfile.write(content[len(content) // 2 :])
                else:
                    page = f'<a href="/{wheel.name}">{wheel.name}</a>'.encode()
                    self._headers(len(page), "text/html")
                    self.wfile.write(page)

            def _headers(self, length: int, kind: str) -> None:
                self.send_response(200)
                self.send_header("Content-Length", str(length))
                self.send_header("Content-Type", kind)
                self.end_headers()

            def handle(self) -> None:
                try:
                    super().handle()
                except ConnectionError:
                    return  # its client was killed: that is the test

            def log_message(self, format: str, *args: object) -> None:  # noqa: A002
                return

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server.server_port}/simple"
        self._thread = threading.Thread(target=self.server.serve_forever, daemon=True)
        self._thread.start()

    def close(self) -> None:
        self.go_on.set()
        self.server.shutdown()
        self.server.server_close()
        self._thread.join(10)


@pytest.fixture
def slow(index: PackageIndex, monkeypatch: pytest.MonkeyPatch) -> Iterator[tuple[SlowIndex, Model]]:
    """A slow index, and a model whose one wheel it has."""
    wheel = index.add_wheel("tiny", {"tiny/model.gguf": FIRST})
    made = SlowIndex(next(index.folder.glob("*.whl")))
    monkeypatch.delenv("PIP_NO_INDEX")
    monkeypatch.delenv("PIP_FIND_LINKS")
    monkeypatch.setenv("PIP_INDEX_URL", made.url)
    yield made, make_model(FIRST, part(wheel, "tiny/model.gguf"))
    made.close()


@pytest.mark.parametrize("number", [signal.SIGKILL, signal.SIGTERM])
def test_a_fetch_killed_midway_is_done_again(
    settings: Settings, slow: tuple[SlowIndex, Model], number: signal.Signals
):
    """Killed in the middle of a download, it left no file; the next fetch gives the whole one."""
    index, model = slow
    command = [sys.executable, "-c", FETCH, str(settings.cache_dir), model.model_dump_json()]
    child = subprocess.Popen(command, cwd=CHECKOUT)
    assert index.half_sent.wait(30), "the download did not begin"
    child.send_signal(number)
    assert -number == child.wait(60)
    assert not model_path(settings, model).exists()
    index.go_on.set()
    assert FIRST == fetch(settings, model, quiet).read_bytes()
    assert [f"{model.sha256}.gguf"] == files_below(settings)
