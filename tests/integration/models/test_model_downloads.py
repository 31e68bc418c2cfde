"""Model files by URL, from a server that cuts, lies, refuses, and sends a wrong byte."""

import shutil
from collections import namedtuple
from collections.abc import Iterator
from hashlib import sha256
from pathlib import Path

import pytest

from clients.model_hub import Location
from fleet.home.settings import Settings
from fleet.models.description import Model
from standalone.base.errors import InvalidRequest, SetupFailed
from tasks.base.file_download import download_file
from tasks.base.pip_download import DownloadFailed, HashMismatch
from tasks.models import add_model, own_models
from tasks.models.model_files import fetch, is_fetched, model_path
from tests.support.file_server import FileServer, serving
from tests.unit.models.test_gguf_header import USUAL, gguf

CONTENT = b"GGUF" + bytes(range(256)) * 8000
DIGEST = sha256(CONTENT).hexdigest()


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Iterator[FileServer]:
    """A server of CONTENT, faultless until a test says otherwise; no proxy stands before it."""
    monkeypatch.setenv("NO_PROXY", "127.0.0.1")
    with serving(FileServer(CONTENT)) as made:
        yield made


@pytest.fixture
def target(tmp_path: Path) -> Path:
    return tmp_path / "model.gguf"


def get(server: FileServer, target: Path, size: int | None = len(CONTENT)) -> list[int]:
    """Download, without long pauses between attempts; the percents that were reported."""
    percents: list[int] = []

    def note(what: str, percent: int | None) -> None:
        if percent is not None:
            percents.append(percent)

    download_file(
        Location(url=server.url), target, note, what="tiny", sha256=DIGEST, size=size, pause=0.001
    )
    return percents


def test_a_connection_that_is_cut_is_gone_on_with(server: FileServer, target: Path):
    """Each attempt asks for what is missing, and the percents never go back."""
    server.cuts = [700_000, 500_000]
    percents = get(server, target)
    assert CONTENT == target.read_bytes()
    assert [None, "bytes=700000-", "bytes=1200000-"] == server.asked
    assert sorted(percents) == percents
    assert not target.with_name("model.gguf.part").exists()


def test_a_later_run_goes_on_with_what_an_earlier_one_left(server: FileServer, target: Path):
    """After a restart of the host only the rest comes."""
    target.with_name("model.gguf.part").write_bytes(CONTENT[:1_000_000])
    get(server, target)
    assert ["bytes=1000000-"] == server.asked
    assert CONTENT == target.read_bytes()


def test_a_server_without_ranges_gives_the_whole_file_again(server: FileServer, target: Path):
    """What came before is overwritten, not added to."""
    server.ranges, server.cuts = False, [700_000]
    get(server, target)
    assert CONTENT == target.read_bytes()


def test_a_wrong_byte_is_refused(server: FileServer, target: Path):
    """The error names what is wrong, and nothing of the file stays."""
    server.content = CONTENT[:-1] + b"x"
    with pytest.raises(HashMismatch, match="wrong file for tiny"):
        get(server, target)
    assert [] == list(target.parent.iterdir())


@pytest.mark.parametrize("length", [len(CONTENT) - 1000, len(CONTENT) + 1000])
def test_a_length_that_is_not_the_models_is_refused(server: FileServer, target: Path, length: int):
    """Where the catalogue knows the length, a wrong one costs no download."""
    server.length = length
    with pytest.raises(DownloadFailed, match=f"has {length} bytes"):
        get(server, target)
    assert not target.exists()


def test_a_lie_about_an_unknown_length_ends_in_an_error(server: FileServer, target: Path):
    """A file that never becomes as long as promised fails; a shorter one has another hash."""
    server.length = len(CONTENT) + 1000
    with pytest.raises(DownloadFailed, match="could not be downloaded"):
        get(server, target, size=None)
    server.length = len(CONTENT) - 1000
    with pytest.raises(HashMismatch):
        get(server, target, size=None)


def test_a_server_without_a_length_cannot_fill_the_disk(server: FileServer, target: Path):
    """The file never grows beyond the size that the catalogue knows."""
    server.tells_length = False
    with pytest.raises(DownloadFailed, match="more than 1000000 bytes"):
        get(server, target, size=1_000_000)
    assert sum(each.stat().st_size for each in target.parent.iterdir()) <= 1_000_000
    get(server, target)
    assert CONTENT == target.read_bytes()


def test_a_part_that_is_longer_than_the_file_is_dropped(server: FileServer, target: Path):
    target.with_name("model.gguf.part").write_bytes(CONTENT + b"more")
    get(server, target)
    assert CONTENT == target.read_bytes()


def test_a_busy_server_is_asked_again_and_a_refusal_is_final(server: FileServer, target: Path):
    """503 passes; 404 does not, and says so at once."""
    server.refusals = [503, 503]
    get(server, target)
    target.unlink()
    server.refusals, server.asked = [404], []
    with pytest.raises(DownloadFailed, match="404"):
        get(server, target)
    assert 1 == len(server.asked)


def test_without_a_network_the_part_is_kept(server: FileServer, target: Path):
    """The error says where it was to come from, and what is here already."""
    part = target.with_name("model.gguf.part")
    part.write_bytes(CONTENT[:1_500_000])
    server.refusals = [503] * 9
    with pytest.raises(DownloadFailed, match=r"from 127\.0\.0\.1: it answered 503") as caught:
        get(server, target)
    assert "continues after 1 MiB" in caught.value.remedy
    assert 1_500_000 == part.stat().st_size


def test_a_full_disk_is_told_before_it_is_full(
    server: FileServer, target: Path, monkeypatch: pytest.MonkeyPatch
):
    """The error says how much is missing and where."""
    usage = namedtuple("usage", "free")
    monkeypatch.setattr(shutil, "disk_usage", lambda _: usage(1 << 20))
    with pytest.raises(SetupFailed, match=r"disk is full.* 1 MiB are free"):
        get(server, target)


def model(**source: object) -> Model:
    return Model.model_validate(
        {
            "name": "tiny",
            "title": "Tiny",
            "licence": "MIT",
            "quant": "Q4_0",
            "sha256": DIGEST,
            "context": 512,
            "memory": 1 << 20,
            "domains": ("general",),
            "tools": False,
        }
        | source
    )


def test_models_come_by_url_and_from_a_file(server: FileServer, tmp_path: Path):
    """Both are verified into the cache, and found there without their source."""
    settings = Settings(home=tmp_path / "home", cache_dir=tmp_path / "cache")
    own = tmp_path / "own.gguf"
    own.write_bytes(CONTENT)
    for wanted in (model(url=server.url), model(file=own, size=len(CONTENT))):
        path = fetch(settings, wanted, lambda *_: None)
        assert CONTENT == path.read_bytes()
        assert is_fetched(settings, wanted)
        path.unlink()
    own.write_bytes(CONTENT[:-1] + b"x")
    with pytest.raises(HashMismatch, match=r"own\.gguf"):
        fetch(settings, model(file=own, size=len(CONTENT)), lambda *_: None)


def test_a_plan_needs_only_the_beginning_of_a_model(server: FileServer, tmp_path: Path):
    """Its layers are known before anybody agrees to the download."""
    settings = Settings(home=tmp_path / "home", cache_dir=tmp_path / "cache")
    server.content = gguf(USUAL) + bytes(1 << 20)
    wanted = model(url=server.url)
    assert 4 == own_models.header_of(settings, wanted, lambda *_: None).layers
    assert not list(tmp_path.rglob("*.gguf*"))


def test_a_page_instead_of_a_model_is_refused_before_the_download(
    server: FileServer, tmp_path: Path
):
    """What it needs is known before, too."""
    settings = Settings(home=tmp_path / "home", cache_dir=tmp_path / "cache")
    settings.home.mkdir()
    server.content, told = b"<!DOCTYPE html>" * 1000, list[str]()
    with pytest.raises(InvalidRequest, match="GGUF signature"):
        add_model.add(settings, server.url, lambda *_: None, name="mine")
    assert [None] == server.asked
    server.content = gguf(USUAL) + bytes(10**6)
    made = add_model.add(settings, server.url, lambda what, _: told.append(what), name="mine")
    assert "1 MB to fetch; needs 23 MB of memory" == told[0]
    assert server.content == model_path(settings, made).read_bytes()
