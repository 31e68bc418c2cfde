"""A folder that has joined the backup by default goes back, unless another application mounts it.

The parts and the fakes are those of test_shared_folder.py.
"""

import shutil

import pytest

from clients.ssh import volume_paths
from fleet.applications import records
from fleet.applications.compose import privileges
from fleet.applications.compose.backup_choices import with_defaults
from tests.integration.applications.test_shared_folder import BOTH, house, prepared  # noqa: F401
from tests.support.shared_folders import application

pytestmark = pytest.mark.root


@pytest.fixture
def home(house, request):  # noqa: F811
    """Scanner has the photos in its backup without its owner's request."""
    mounts = {"scanner": with_defaults(application("scanner", "/mnt/photos"), ["/mnt/photos"])}
    if request.param != "shared":
        mounts["gallery"] = application("gallery")
    for name, made in mounts.items():
        kept = records.read(house.settings.home, name)
        file = kept.present.file.model_copy(update={"application": made})
        present = kept.present.model_copy(update={"file": file})
        records.write(house.settings.home, kept.model_copy(update={"present": present}))
    return house


@pytest.mark.parametrize("home", ["its own"], indirect=True)
def test_a_rollback_brings_the_folder_back_and_sets_its_files_aside(home):
    home.scanner.go_back()
    assert "old" == (home.top / "a/scanner/state").read_text()
    assert ["old.jpg"] == home.sees("scanner") == [x.name for x in home.top.glob("a/photos/*")]
    assert BOTH == sorted(each.name for each in home.top.glob("a/photos.muster-restore/*/*"))


@pytest.mark.parametrize("home", ["shared"], indirect=True)
def test_the_folder_is_restored_only_when_its_path_is_named(home, monkeypatch):
    monkeypatch.setattr(volume_paths, "is_missing", lambda *_: False)  # it needs SSH
    home.place("restore", "scanner")
    assert (["scanner"], BOTH) == (home.stopped, home.sees("scanner"))
    only = privileges.place_of("/mnt/photos")
    home.place("restore", "scanner", only=only, accept=["data:a/shared/gallery/mnt/photos"])
    assert ["old.jpg"] == home.sees("scanner")


@pytest.mark.parametrize("home", ["its own"], indirect=True)
def test_the_folder_is_restored_on_another_machine(home):
    shutil.rmtree(home.top / "a")
    home.place("restore", "scanner", to="b")
    assert ["old.jpg"] == home.sees("scanner")
