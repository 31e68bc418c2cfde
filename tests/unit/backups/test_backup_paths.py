"""Where a backup has the file that a container sees at a path."""

import json

import pytest

from clients.backup_search import paths_in


def bind(source: str, target: str) -> dict[str, str]:
    return {"type": "bind", "source": source, "target": target}


WEB = [bind("./data", "/data"), bind("./cache", "/data/cache"), bind("/srv/photos/2024", "/photos")]
WEB += [bind("/mnt/films", "/films"), {"type": "volume", "source": "nas", "target": "/nas"}]
COMPOSE = {
    "services": {
        "web": {"volumes": WEB, "tmpfs": ["/run"]},
        "db": {"volumes": [bind("./db", "/data")]},
    },
    "volumes": {"nas": {"driver_opts": {"type": "nfs"}}},
}
PATHS = paths_in(json.dumps({"compose": COMPOSE, "joined": {"/srv/photos": "outside/srv-photos"}}))


@pytest.mark.parametrize(
    ("typed", "mounted"),
    [
        ("/photos/a", ["outside/srv-photos/2024/a"]),
        ("/data/a", ["files/data/a", "files/db/a"]),
        ("/data/cache/a", ["files/cache/a", "files/db/cache/a"]),
        ("/database", []),
        ("/films/a", []),
        ("/nas/a", []),
        ("/run/a", []),
    ],
)
def test_a_containers_path_comes_before_the_volumes(typed, mounted):
    assert [mounted, [typed[1:]]] == PATHS.meanings(typed)


def test_only_a_mounted_file_has_a_path_in_a_container():
    assert "/photos/a" == PATHS.in_container("outside/srv-photos/2024/a")
    assert PATHS.in_container("files/app.ini") is None


@pytest.mark.parametrize("release", ["", "[]", '{"compose": 1}'])
def test_a_damaged_release_has_no_mounts(release):
    assert () == paths_in(release).mounts


def test_a_systems_file_in_the_backup_has_its_path_in_the_container():
    mount = {"type": "bind", "source": "/etc/app/acme.json", "target": "/acme.json"}
    place = "outside/etc-app-acme.json/acme.json"
    release = {"compose": {"services": {"web": {"volumes": [mount]}}}}
    paths = paths_in(json.dumps(release | {"joined_files": {mount["source"]: place}}))
    assert "/acme.json" == paths.in_container(place)
