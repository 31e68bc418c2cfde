"""The real updater and git, on a clone of a fake Muster whose data is one file."""

import os
import signal
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

import pytest

from fleet.errors import MusterError
from fleet.updater import launch, offers
from fleet.updater.git import remove_stale_locks
from fleet.updater.state import Plan, Workplace, short
from tests.support.updates import git, publish
from tests.support.waiting import wait_for

# It installs a package, and migrates the data. With the file `hang` it stops in the installation.
FAKE_LAUNCHER = """#!/bin/sh -e
cd "$(dirname "$0")"
if [ "$1" = up ]; then echo "migrated to $(cat version)" >>var/data; exec sh health; fi
cp --remove-destination version .venv/site-packages/library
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
    made = Fake(tmp_path / "source", tmp_path / "the clone")
    files = {"muster": FAKE_LAUNCHER, "cli/self_update.py": FAKE_STEPS, "cli/__init__.py": ""}
    files |= {"version": "1", "health": "", "playbook.yaml": "", ".gitignore": ".[uv]*\nvar\n*.pyc"}
    publish(made.source, "First", files)
    git(tmp_path, "clone", "--quiet", str(made.source), str(made.clone))
    for folder in (".venv/bin", ".venv/site-packages", "var"):
        (made.clone / folder).mkdir(parents=True)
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
