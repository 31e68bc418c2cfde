"""The real updater and git, on a clone of a fake Muster whose data is one file."""

import os
import signal
import subprocess
import sys
import venv
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

import pip
import psutil
import pytest

from bench.disk import Disk, disk_in
from fleet.base.processes import marked
from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT
from standalone.updater import clone_site, launch, offers
from standalone.updater.git import remove_stale_locks
from standalone.updater.state import Plan, Workplace, short
from tests.conftest import free_port
from tests.support.updates import cut_power, git, publish, publish_library, publish_wheel
from tests.support.waiting import wait_for

# It migrates the data, and installs a package through a cache, unless it is recorded as installed.
# With the file `hang` it stops in the installation.
FAKE_LAUNCHER = """#!/bin/sh -e
cd "$(dirname "$0")"
if [ "$1" = up ]; then echo "migrated to $(cat version)" >>var/data; exec sh health; fi
cached=${UV_CACHE_DIR:-var}/library-$(cat version) record=.venv/site-packages/$(cat version)
[ -e "$cached" ] || install -D version "$cached"
[ -e $record ] || cp --remove-destination "$cached" .venv/site-packages/library
touch $record
if [ -e var/hang ]; then rm var/hang; echo $PPID $$ >var/pids; exec sleep 300; fi
"""
FAKE_STEPS = """import os, pathlib, shutil, sys
home, step = pathlib.Path(__file__).parents[1] / "var", sys.argv[1]
if (home / f"no-{step}").exists(): sys.exit(f"cannot {step}")
if (home / f"on-{step}").exists(): os.chdir(home.parent); os.system(f"sh var/on-{step}")
if step == "save": shutil.copy(home / "data", home / sys.argv[2])
if step == "restore": shutil.copy(home / sys.argv[2], home / "data")
if step == "restore": (home / "restored").write_text(sys.argv[3])
"""
BROKEN = {"version": "3", "health": "echo no API; exit 1", "cli/self_update.py": "(", "added": ""}
FIRST, SECOND = ("1", "1", ""), ("2", "2", "migrated to 2\n")


@dataclass
class Fake:
    source: Path
    clone: Path

    @property
    def place(self) -> Workplace:
        return Workplace(self.clone / ".update")

    @property
    def plan(self) -> Plan:
        return Plan("clone", *(str(self.clone / name) for name in ("", ".venv", "var")))

    @property
    def state(self) -> tuple[str, ...]:
        names = ("version", ".venv/site-packages/library", "var/data")
        return tuple((self.clone / name).read_text() for name in names)

    def begin(self) -> None:
        offer = offers.check(self.place, self.plan)
        launch.update(self.place, self.plan, short(offer.commit), offer)

    def update(self) -> tuple[int, str]:
        self.begin()
        return self.updater("--follow")

    def updater(self, *words: str) -> tuple[int, str]:
        command = [sys.executable, "-I", "-S", self.place.program, *words]
        done = subprocess.run(command, capture_output=True, text=True, check=False, input="no\n")
        return done.returncode, done.stderr


@pytest.fixture
def fake(tmp_path: Path) -> Fake:
    return make_fake(tmp_path)


@pytest.fixture
def disk(tmp_path: Path) -> Iterator[Disk]:
    with disk_in(tmp_path) as made:
        yield made


def make_fake(folder: Path) -> Fake:
    made = Fake(folder / "source", folder / "the clone")
    files = {"muster": FAKE_LAUNCHER, "cli/self_update.py": FAKE_STEPS, "cli/__init__.py": ""}
    files |= {"version": "1", "health": "", "playbook.yaml": "", ".gitignore": ".[uv]*\nvar\n*.pyc"}
    publish(made.source, "First", files)
    git(folder, "clone", "--quiet", str(made.source), str(made.clone))
    for name in (".venv/bin", ".venv/site-packages", "var"):
        (made.clone / name).mkdir(parents=True)
    (made.clone / ".venv/bin/python").symlink_to(launch.PYTHON)
    (made.clone / ".venv/site-packages/library").write_text("1")
    (made.clone / "var/data").touch()
    publish(made.source, "Second\x1b[2J", {"version": "2"})
    return made


def test_a_broken_update_goes_back_and_the_good_one_can_still_be_undone(fake: Fake) -> None:
    publish(fake.clone, "The owner's", {"own": ""})
    (fake.clone / "playbook.yaml").write_text("edited")
    assert (["Second [2J"], FIRST) == (offers.check(fake.place, fake.plan).news, fake.state)
    assert (0, SECOND) == (fake.update()[0], fake.state)
    assert 0 == offers.check(fake.place, fake.plan).count

    publish(fake.source, "Third", BROKEN)
    code, said = fake.update()
    assert (1, True, SECOND) == (code, "failed: no API" in said, fake.state), said
    assert "failed" == (fake.clone / "var/restored").read_text()

    assert (1, SECOND) == (fake.updater("self", "rollback")[0], fake.state)
    assert (0, FIRST) == (fake.updater("self", "rollback", "--yes")[0], fake.state)
    assert "served" == (fake.clone / "var/restored").read_text()
    assert "M playbook.yaml" == git(fake.clone, "status", "--short")
    assert "The owner's" == git(fake.clone, "log", "-1", "--format=%s")
    assert "no update to roll back" in fake.updater("self", "rollback", "--yes")[1]


def test_a_rollback_to_a_version_without_a_site_brings_the_edits_back(fake: Fake) -> None:
    (fake.clone / "playbook.yaml").write_text("edited")
    assert 0 == fake.update()[0]
    for program in fake.place.folder.rglob(fake.place.program.name):
        program.write_text("0.7.0's")
    launch.take_over_rollback(fake.place)
    assert ["playbook.yaml"] == clone_site.move_in(fake.clone)
    assert (0, FIRST) == (fake.updater("self", "rollback", "--yes")[0], fake.state)
    assert "M playbook.yaml" == git(fake.clone, "status", "--short")


@pytest.mark.parametrize(("verb", "expected"), [("update", SECOND), ("rollback", FIRST)])
def test_a_killed_update_is_finished_or_undone(fake: Fake, verb: str, expected) -> None:
    (fake.clone / "var/hang").touch()
    (pids := fake.clone / "var/pids").touch()
    fake.begin()
    wait_for("the installation", pids.read_text)
    for pid in pids.read_text().split():
        assert "still working" in fake.updater("self", "rollback")[1]
        os.kill(int(pid), signal.SIGKILL)
    wait_for("the updater's end", lambda: not fake.place.is_locked)
    code, said = fake.updater("up")
    assert (1, True) == (code, "interrupted while installing" in said)
    for name in ("index", "HEAD", git(fake.clone, "symbolic-ref", "HEAD")):
        (fake.clone / f".git/{name}.lock").touch()
    (fake.clone / "version").write_text("mine")
    assert (0, expected) == (fake.updater("self", verb)[0], fake.state)
    assert ["mine"] == [each.read_text() for each in fake.clone.glob("*.orig")]
    assert not fake.place.is_unfinished


def sync(disk: Disk) -> None:
    subprocess.run(["sync", "--file-system", disk.path], check=True)


def power_cycle(disk: Disk, pids: str = "") -> None:
    cut_power(disk)
    marked.end([psutil.Process(int(pid)) for pid in pids.split()], grace=10, at_once=True)
    disk.repair()


@pytest.mark.long
@pytest.mark.root
@pytest.mark.parametrize(("verb", "expected"), [("update", SECOND), ("rollback", FIRST)])
def test_a_clone_survives_power_cuts(disk: Disk, verb: str, expected) -> None:
    """One after the fetch, and one while packages are installed."""
    fake = make_fake(disk.path)
    publish(fake.source, "Third", {"muster": f"{FAKE_LAUNCHER}\n"})
    (fake.clone / "var/hang").touch()
    (pids := fake.clone / "var/pids").touch()
    sync(disk)
    offers.check(fake.place, fake.plan)
    power_cycle(disk)
    fake.begin()
    power_cycle(disk, wait_for("the installation", pids.read_text))
    assert (fake.clone / "muster").read_text().startswith(FAKE_LAUNCHER)
    assert (0, expected) == (fake.updater("self", verb)[0], fake.state)
    assert "" == git(fake.clone, "status", "--short")


def publish_fake_wheel(folder: Path, number: int) -> Path:
    """It has the real launcher, and needs that version of the library. Its first check hangs."""
    main = """import muster_test_library, os, pathlib, signal, sys
def main():
    if "up" in sys.argv and not (pids := pathlib.Path(os.environ["PIDS"])).read_text():
        pids.write_text(f"{os.getppid()} {os.getpid()}")
        signal.pause()
"""
    code = {"__init__": (PRODUCT / "muster_product/__init__.py").read_text(), "cli/main": main}
    code |= {"cli/encoding": "def tolerate_locale(): pass", "cli/self_update": ""}
    files = {f"muster_product/{name}.py": text for name, text in code.items()}
    files["/entry_points.txt"] = "[console_scripts]\nmuster = muster_product:main"
    version = f"1+{number}.ga{number}"
    return publish_wheel(folder, "muster", version, files, f"muster_test_library=={number}")


@pytest.mark.long
@pytest.mark.root
def test_a_wheels_command_survives_a_power_cut(disk: Disk, tmp_path: Path, monkeypatch) -> None:
    def muster(*words: str) -> str:
        done = subprocess.run([tool / "bin/muster", *words], capture_output=True, check=False)
        return (done.stdout + done.stderr).decode()

    publish_library(wheels := tmp_path / "wheels")
    (pids := tmp_path / "pids").touch()
    for name, value in {"PIP_NO_INDEX": 1, "PIP_FIND_LINKS": wheels, "PIDS": pids}.items():
        monkeypatch.setenv(name, str(value))
    monkeypatch.delenv("PYTHONPATH", raising=False)
    venv.create(tool := disk.path / "the tool", symlinks=True)
    (packages,) = tool.glob("lib/*/site-packages")
    (packages / "pip").symlink_to(*pip.__path__)
    first, _ = (publish_fake_wheel(wheels, number) for number in (1, 2))
    subprocess.run([tool / "bin/python", "-m", "pip", "install", first], check=True)
    sync(disk)
    place = Workplace(tool / ".update")
    plan = Plan("package", str(packages / "muster_product"), str(tool), str(disk.path))
    launch.update(place, plan, "a2", offers.check(place, plan))
    power_cycle(disk, wait_for("the check", pids.read_text))
    assert "To finish it" in muster("up")
    assert "updated from a1 to a2" in muster("self", "update")
    assert "2\n" == muster()


@pytest.mark.parametrize("scheme", ["http", "git"])
def test_an_unencrypted_source_is_refused_with_advice(fake: Fake, scheme: str) -> None:
    git(fake.clone, "remote", "set-url", "origin", f"{scheme}://127.0.0.1:{free_port()}/muster")
    with pytest.raises(MusterError, match="HTTPS or SSH"):
        fake.begin()


def test_nothing_is_installed_without_a_backup(fake: Fake) -> None:
    (fake.clone / "var/no-save").touch()
    assert (1, FIRST, False) == (fake.update()[0], fake.state, fake.place.is_unfinished)


def test_a_rollback_that_fails_can_be_repeated(fake: Fake) -> None:
    publish(fake.source, "Third", BROKEN)
    (fake.clone / "var/no-restore").touch()
    assert "cannot go back" in fake.update()[1]
    (fake.clone / "var/no-restore").unlink()
    assert (0, FIRST) == (fake.updater("self", "rollback")[0], fake.state)


def test_machines_that_fail_undo_nothing_and_are_tried_again(fake: Fake) -> None:
    (fake.clone / "var/no-finish").touch()
    assert (3, SECOND) == (fake.update()[0], fake.state)
    (fake.clone / "var/no-finish").unlink()
    assert (0, SECOND) == (fake.update()[0], fake.state)


def test_the_owners_edits_are_never_overwritten(fake: Fake) -> None:
    (fake.clone / "version").write_text("mine")
    with pytest.raises(MusterError, match=r"version.*git stash"):
        fake.begin()
    publish(fake.clone, "Mine")
    with pytest.raises(MusterError, match=r"version.*git pull"):
        fake.begin()


def test_an_edit_during_the_wait_stops_the_update(fake: Fake) -> None:
    (fake.clone / "var/on-wait").write_text("printf mine >version")
    code, said = fake.update()
    assert (1, True, ("mine", "1", "")) == (code, "git stash" in said, fake.state), said
    assert not fake.place.is_unfinished


def test_a_commit_during_the_wait_is_merged(fake: Fake) -> None:
    commit = "git -c user.name=a -c user.email=a@localhost commit -am Mine"
    (fake.clone / "var/on-wait").write_text(f"echo mine >playbook.yaml; {commit}")
    assert (0, SECOND) == (fake.update()[0], fake.state)
    assert "mine" == git(fake.clone, "show", "HEAD:playbook.yaml")


def test_the_lock_of_a_running_git_stays(fake: Fake) -> None:
    (fake.clone / "playbook.yaml").write_text("mine")
    command = ["git", "-c", "user.name=a", "-c", "user.email=a@localhost", "commit", "-a"]
    editor = os.environ | {"GIT_EDITOR": "touch var/editing; cat >"}
    with subprocess.Popen(command, cwd=fake.clone, env=editor, stdin=subprocess.PIPE):
        wait_for("the editor", (fake.clone / "var/editing").exists)
        remove_stale_locks(fake.clone)
        assert (fake.clone / ".git/index.lock").exists()
