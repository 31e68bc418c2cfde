"""Reading a store from a server on loopback, from a zip file and from a folder."""

import io
from collections.abc import Iterator
from datetime import timedelta
from pathlib import Path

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
