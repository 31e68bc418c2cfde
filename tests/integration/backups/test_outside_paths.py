"""An outside path in an application's backup: the real runner's layout, mounts and restic."""

import json
import shutil
from pathlib import Path

import outside
import pytest
from engine import Failed
from layout import Layout

from fleet.applications.compose import privileges
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of
from fleet.backups import status
from fleet.backups.volume_backups import SuspectFolder
from fleet.cluster.volumes import Volume
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backups import FolderWithoutSsh, create_cheap_repository, settings_below
from tests.support.cluster import ready_machine

pytestmark = pytest.mark.root

REAL_TABLES = str(outside.TABLES)


class Folder(FolderWithoutSsh):
    def command(self, action, *arguments):
        joining = [x.replace(REAL_TABLES, str(outside.TABLES)) for x in self.joining(action)]
        return [*joining, *super().command(action, *arguments)]


def start(folder):
    """Return what the container would mount."""
    release = json.loads((folder / "release.json").read_text())
    outside.redirect(folder, release)
    Layout(folder, release).apply(lambda _: (1000, 1000))
    return Path(release["compose"]["services"]["web"]["volumes"][0]["source"])


def test_an_outside_path_is_backed_up_restored_and_moved(tmp_path, monkeypatch):
    monkeypatch.setattr(outside, "TABLES", tmp_path / "tables")
    (settings := settings_below(tmp_path)).home.mkdir()
    status.update(settings.home)
    create_cheap_repository(tmp_path / "repository")
    films, here, there = tmp_path / "disk/our films-ü", tmp_path / "a", tmp_path / "b"
    web = {"image": "a", "volumes": [{"type": "bind", "source": str(films), "target": "/films"}]}
    made = Application(
        name="tv", config={"services": {"web": web}, privileges.JOINED: [str(films)]}
    )
    here.mkdir()
    (here / "release.json").write_text(release_of(made, {"a": "a"}, {"a": ()}))
    assert (films, 1000) == (start(here), films.stat().st_uid)

    (films / "one").write_text("saved")
    volume = Volume(name="tv", machine="a", origin="a", path=str(here))
    a, b = (Folder(settings, ready_machine(x.name, "127.0.0.1", ()), str(x)) for x in (here, there))
    backup = (repository := VolumeRepository(settings)).save(volume, a)
    (films / "one").write_text("spoilt")
    repository.restore(backup, a)
    assert (films, "saved") == (start(here), (films / "one").read_text())
    assert not list(here.glob("outside/*/*")), "deleting the volume would reach the films"

    shutil.rmtree(films)
    with pytest.raises(Failed, match="is missing"):
        start(here)
    films.symlink_to(settings.site)
    with pytest.raises(SuspectFolder, match="not mounted any more"):
        repository.save(volume, a)

    repository.restore(backup, b)
    assert (moved := start(there)).is_relative_to(there)
    assert ("saved", 1000) == ((moved / "one").read_text(), moved.stat().st_uid)


def test_a_shared_folder_goes_to_its_first_writer(tmp_path):
    def owner_after(user, *, read_only=False):
        mount = {"type": "bind", "source": path, "target": "/a", "read_only": read_only}
        release = {"compose": {"services": {"a": {"volumes": [mount]}}}, "shared": [path]}
        Layout(tmp_path, release | {"files": {}, "paths": []}).apply(lambda _: (user, user))
        return Path(path).stat().st_uid

    path = str(tmp_path / "disk/films")
    assert [0, 6, 6] == [owner_after(5, read_only=True), owner_after(6), owner_after(7)]
