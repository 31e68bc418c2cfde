"""Every mount with data reaches the backup and comes back, also if its release lists none.

The parts and the fakes are those of test_shared_folder.py. Each machine also has its own /home.
"""

import shutil
import subprocess
from dataclasses import replace
from unittest.mock import MagicMock

import outside
import pytest

from catalogue.applications.previews import shared_folders
from clients.ssh import compose
from clients.ssh.shell import Shell
from fleet.applications import bundle, records
from fleet.applications.compose.backup_choices import with_choices
from fleet.applications.compose.release import release_of
from fleet.backups import folder_users, losses
from tasks.backups import save_volumes
from tests.integration.applications import test_shared_folder as machines
from tests.integration.applications.test_shared_folder import house, prepared  # noqa: F401
from tests.support.shared_folders import application, record

pytestmark = pytest.mark.root

# A system's folder, a single file, a linked folder, one that never changes, and one left out.
DATA = ("/home/anna/db", "/mnt/shop settings.ini", "/mnt/linked", "/home/logos", "/mnt/cache")
FILES = ("home/anna/db/rows", "shop settings.ini", "target/upload", "home/logos/logo", "cache/page")
READ = """
sources = (pathlib.Path(x["source"]) for x in release["compose"]["services"]["web"]["volumes"])
files = ([x] if x.is_file() else list(x.glob("*")) for x in list(sources)[:5])
print(json.dumps(["".join(x.read_text() for x in each) for each in files]))
"""


def on(files, *command):
    script = """mkdir -p "$1/home"; mount --bind "$1/home" /home; mount --bind "$1" /mnt
        shift; exec "$@" """
    return ["unshare", "--mount", "sh", "-ec", script, "sh", str(files), *command]


@pytest.fixture
def shop(house, monkeypatch):  # noqa: F811
    """It runs on a, and no backup has looked at its mounts yet."""

    def output(shell, argv, **_):
        return subprocess.check_output(on(house.top / shell.machine.name, *argv), text=True)

    program = bundle.program().replace(str(outside.TABLES), "/mnt/tables")
    monkeypatch.setattr(bundle, "program", lambda: program)
    monkeypatch.setattr(compose, "write_known_hosts", lambda *_: None)
    monkeypatch.setattr(compose, "ssh_command", lambda _, x: on(house.top / x.name, "sh", "-c"))
    monkeypatch.setattr(Shell, "user", "root")
    monkeypatch.setattr(Shell, "output", output)
    monkeypatch.setattr(machines, "on", on)
    monkeypatch.setattr(machines, "START", machines.START.partition("mounted =")[0] + READ)
    monkeypatch.setattr(save_volumes, "RemoteFolder", machines.Folder)

    made = with_choices(application("shop", *DATA, "/dev/null", "/proc"), (), ["/mnt/cache"])
    record(house.settings, made, "a", folder="/mnt/shop")
    (house.top / "a/shop").mkdir()
    (house.top / "a/shop/release.json").write_text(release_of(made, {"a": "a"}, {"a": ()}))
    (house.top / "a/linked").symlink_to("target")
    write(house, "old", *FILES)
    house.sees("shop")
    return house


def write(house, text, *names):  # noqa: F811
    for file in (house.top / "a" / name for name in names):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)


def back_up(shop):
    """As the hourly run does."""
    jobs = MagicMock(settings=shop.settings, volume=shop.volume("shop"), fleet=machines.FLEET)
    jobs.mounts.return_value = []
    repository = save_volumes.VolumeRepository(shop.settings)
    outcome = save_volumes._attempt(repository, jobs, save_volumes.work.quietly)
    assert outcome.backup, outcome.failure
    return outcome.backup


def test_all_data_comes_back_on_another_machine(shop):
    revision = (release := shop.top / "a/shop/release.json").stat().st_mtime_ns
    back_up(shop)
    assert revision == release.stat().st_mtime_ns, "another revision would restart it"
    shutil.rmtree(shop.top / "a")
    shop.place("restore", "shop", to="b", accept=["data:a/unmounted//mnt/cache"])
    assert ["old", "old", "old", "old", ""] == shop.sees("shop")
    back_up(shop)
    assert ["old", "old", "old", "old", ""] == shop.sees("shop")


def test_a_rollback_brings_all_data_back_and_overwrites_nothing(shop):
    backup, kept = back_up(shop), records.read(shop.settings.home, "shop")
    way = kept.way_back.model_copy(update={"backup": backup, "version": kept.present})
    records.write(shop.settings.home, kept.model_copy(update={"way_back": way}))
    write(shop, "new", *(changed := [each for each in FILES if "logo" not in each]))
    lines = shared_folders.of_rollback(folder_users.read(shop.settings), way.version.application)
    preview = " ".join(each.to("en") for each in lines)

    replace(shop.scanner, name="shop").go_back()
    assert ["old", "old", "old", "old", "new"] == shop.sees("shop")
    assert {"new"} == {(shop.top / "a" / each).read_text() for each in changed}
    assert "/home/anna/db goes back too, as a copy in the volume" in preview

    write(shop, "later", *FILES)
    assert ["old", "old", "old", "later", "later"] == shop.sees("shop"), "the logos were the same"
    back_up(shop)
    unsaved = losses.read(shop.settings, [machines.A])[0].unsaved
    assert ["/mnt/cache"] == [each.source for each in unsaved]
