"""Reading a store from a server on loopback, from a zip file and from a folder."""

import io
import shutil
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest
from PIL import Image

from clients import app_store
from fleet.applications.store import listing
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest, SetupFailed
from tests.support.app_store import ALBUM, picture, plain_application, write_store, zipped
from tests.support.file_server import FileServer, serving

DEEP = "build/sysroot/store/Apps"


@pytest.fixture
def server() -> Iterator[FileServer]:
    with serving(FileServer(zipped({f"{DEEP}/Album/docker-compose.yml": ALBUM}))) as started:
        yield started


@pytest.fixture
def settings(tmp_path: Path, server: FileServer) -> Settings:
    return Settings(home=tmp_path / "home", app_store=server.url)


def names(settings: Settings, *, refresh: bool = False) -> list[str]:
    return [each.name for each in app_store.current(settings, refresh=refresh).entries]


def test_it_is_off_by_default(tmp_path: Path) -> None:
    with pytest.raises(InvalidRequest, match="store is off"):
        app_store.current(Settings(home=tmp_path))


def test_a_download_lasts_a_day_and_through_an_outage(
    settings: Settings, server: FileServer
) -> None:
    assert (["album"], ["album"], 1) == (names(settings), names(settings), len(server.asked))
    first = app_store.current(settings)
    old = first.model_copy(update={"tried_at": first.tried_at - timedelta(hours=25)})
    listing.write(settings.home, old)
    server.refusals = [503]
    assert (["album"], ["album"], 2) == (names(settings), names(settings), len(server.asked))
    assert (problem := app_store.current(settings).problem)
    assert "503 Service Unavailable. This is its copy of" in problem.to("en")
    server.content = zipped({"Apps/Wiki/docker-compose.yaml": plain_application("wiki")})
    assert ["wiki"] == names(settings, refresh=True)
    assert app_store.current(settings).problem is None


def test_offline_asks_nobody(settings: Settings, server: FileServer) -> None:
    with pytest.raises(SetupFailed, match="`offline` forbids"):
        names(Settings(home=settings.home, app_store=server.url, offline=True))
    assert [] == server.asked


@pytest.mark.parametrize(
    ("fault", "cause"),
    [
        ({"content": b"<html>"}, "not a zip file"),
        ({"content": zipped({"README": ""})}, "no usable Apps/NAME"),
        ({"length": 1 << 40}, "larger than 300 MiB"),
        ({"cuts": [100]}, "closed connection"),
        (
            {"content": zipped({f"Apps/{n}/docker-compose.yml": "" for n in range(2001)})},
            "more than 2000 applications",
        ),
    ],
)
def test_what_is_no_store_is_explained(
    settings: Settings, server: FileServer, fault: dict[str, object], cause: str
) -> None:
    vars(server).update(fault)
    with pytest.raises(SetupFailed, match=cause):
        names(settings)


def test_no_name_in_a_zip_file_becomes_a_path(tmp_path: Path) -> None:
    files = {
        "../../Apps/../docker-compose.yml": ALBUM.replace("name: album", "name: ../../up"),
        "../../Apps/../icon.png": picture(),
        "Apps/Large/docker-compose.yml": "#" * (20 << 20),
        "Apps/Second/docker-compose.yml": plain_application("up"),
    }
    (path := tmp_path / "store.zip").write_bytes(zipped(files))
    found = app_store.current(Settings(home=tmp_path / "a/b/home", app_store=str(path)))
    assert ["Large", "Second"] == [x for x in ("Large", "Second") if x in " ".join(found.skipped)]
    written = sorted(each.name for each in tmp_path.rglob("*") if each.is_file())
    assert [".lock", "listing.json", "store.zip", "up.png"] == written


def test_a_folder_is_read_again_when_it_changes_but_not_through_links(tmp_path: Path) -> None:
    folder = write_store(tmp_path / "store", {"Album": ALBUM})
    (tmp_path / "private.png").write_bytes(picture())
    (folder / "Apps/Album/icon.png").symlink_to(tmp_path / "private.png")
    settings = Settings(home=tmp_path / "home", app_store=str(folder))
    assert (["album"], b"") == (names(settings), app_store.icon(settings, "album"))
    write_store(folder, {"Wiki": plain_application("wiki")})
    assert ["album", "wiki"] == names(settings)


@pytest.mark.parametrize("source", ["store", "store.zip"])
def test_only_the_changed_file_is_read_again(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, source: str
) -> None:
    """The result equals that of reading everything."""
    settings = Settings(home=tmp_path / "home", app_store=str(tmp_path / source))
    parse, draw = Mock(wraps=app_store.entry_of), Mock(wraps=app_store._redrawn)
    monkeypatch.setattr(app_store, "entry_of", parse)
    monkeypatch.setattr(app_store, "_redrawn", draw)

    def read_after(changes: dict[str, str | bytes]) -> tuple[list[str], int]:
        for name, content in changes.items():
            (path := tmp_path / "store/Apps" / name).parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content.encode() if isinstance(content, str) else content)
        shutil.make_archive(str(tmp_path / "store"), "zip", tmp_path / "store")
        parse.reset_mock()
        draw.reset_mock()
        found = app_store.current(settings)
        work = sorted(call.args[0] for call in parse.mock_calls), draw.call_count
        anew = Settings(home=tmp_path / "other", app_store=settings.app_store)
        whole, parts = app_store.current(anew, refresh=True), {"entries", "skipped", "broken"}
        assert whole.model_dump(include=parts) == found.model_dump(include=parts)
        for each in found.entries:
            assert app_store.icon(anew, each.name) == app_store.icon(settings, each.name)
        return work

    a, b, c = (f"{folder}/docker-compose.yml" for folder in "ABC")
    texts = {a: ALBUM, b: plain_application("wiki"), c: "services: ["}
    icons = {"A/icon.png": picture(), "B/icon.png": picture("red")}
    assert (["A", "B", "C"], 2) == read_after({**texts, **icons})
    assert (["B"], 0) == read_after({b: plain_application("wiki", "new")})
    assert ([], 1) == read_after({"A/icon.png": picture("blue")})
    assert (["C"], 0) == read_after({c: plain_application("notes")})
    read_after({a: plain_application("wiki", "takes the name")})
    read_after({a: ALBUM})
    monkeypatch.setattr(app_store, "version", lambda: "next")
    assert (["A", "B", "C"], 2) == read_after({c: plain_application("notes", "new")})


def test_icons_come_only_from_the_stores_server_and_are_redrawn(
    settings: Settings, server: FileServer
) -> None:
    with serving(FileServer(picture())) as other:
        own = server.url.rpartition("/")[0]
        urls = {"near": f"{own}/icon.svg", "page": f"{own}/page", "far": other.url}
        urls["disguised"] = f"{own}@{other.url.removeprefix('http://')}"
        server.content = zipped(
            {f"Apps/{n}/docker-compose.yml": plain_application(n, icon=x) for n, x in urls.items()}
        )
        names(settings)
        server.content = b"<svg><script/></svg>"
        assert not any(app_store.icon(settings, x) for x in ("far", "disguised", "page", "../a"))
        assert [] == other.asked
    server.content = picture() + b"<script>"
    first, again = (app_store.icon(settings, "near") for _ in range(2))
    assert (first, 3, (96, 96)) == (again, len(server.asked), Image.open(io.BytesIO(first)).size)
    assert b"script" not in first
