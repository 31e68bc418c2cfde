"""The parts of the data disk's script that need no disk. tests/e2e/kernel has the others."""

import itertools
import runpy
import shutil
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from fleet.machines import data_disk
from standalone.base.product import PRODUCT

SCRIPT = runpy.run_path(str(PRODUCT / "roles/common/files/muster_data_disk.py"))
move, with_entry = SCRIPT["move"], SCRIPT["with_entry"]
LINES = [b"UUID=1 / ext4 rw 0 1", b"#UUID=2 /srv/muster-disk", b"x\t/srv/muster-disk2", b"# \xfc\r"]


@pytest.fixture
def folder(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Backups on the system disk. `sync` is left out: on a busy host it takes long."""
    (tmp_path / "system").mkdir()
    (tmp_path / "system" / "pack").write_text("data")
    monkeypatch.setitem(
        move.__globals__, "run", lambda *a, **k: "" if a[0] == "sync" else SCRIPT["run"](*a, **k)
    )
    return tmp_path / "system"


@settings(derandomize=True, deadline=None, max_examples=50)
@given(st.lists(st.sampled_from(LINES) | st.binary(max_size=8)).map(b"\n".join))
def test_only_its_own_line_of_fstab_changes(fstab: bytes) -> None:
    written = with_entry(with_entry(fstab, "old"), "new")
    assert written.splitlines()[-1].startswith(f"UUID=new {data_disk.MOUNT} auto nofail".encode())
    assert written == with_entry(written, "new")
    assert with_entry(written, "") in {fstab, fstab + b"\n"}


@pytest.mark.parametrize("step", range(5))
def test_an_interrupted_move_is_finished_by_the_next(folder: Path, step: int) -> None:
    target, steps = folder.with_name("disk"), itertools.count()

    def crashing(real: Callable[..., Any]) -> Callable[..., Any]:
        return lambda *a, **k: 1 / 0 if next(steps) == step else real(*a, **k)

    with pytest.MonkeyPatch.context() as patch:
        for owner, name in ((Path, "rename"), (Path, "symlink_to"), (shutil, "rmtree")):
            patch.setattr(owner, name, crashing(getattr(owner, name)))
        with pytest.raises(ZeroDivisionError):
            move(folder, target)
    assert (True, False) == (move(folder, target), move(folder, target))
    assert (target, "data") == (folder.readlink(), (folder / "pack").read_text())
    assert {folder, target} == set(folder.parent.iterdir())


def test_backups_that_change_during_the_move_stay(
    folder: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def rename(path: Path, to: Path) -> None:
        (path / "late").touch()
        path.replace(to)

    monkeypatch.setattr(Path, "rename", rename)
    with pytest.raises(SystemExit, match="A backup is using"):
        move(folder, folder.with_name("disk"))
    assert {folder, folder / "pack", folder / "late"} == set(folder.parent.rglob("*"))


def test_backups_on_the_disk_are_not_overwritten(folder: Path) -> None:
    with pytest.raises(SystemExit, match="Both"):
        move(folder, shutil.copytree(folder, folder.with_name("disk")))
