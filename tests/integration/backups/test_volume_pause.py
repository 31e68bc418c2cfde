"""The pause, with the kernel's freezer and real restic, on a process in a cgroup like a task's."""

import mmap
import os
import shutil
import signal
import subprocess
import sys
import tempfile
import uuid
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from unittest.mock import Mock

import pytest

from clients.repository_files.files import FolderFiles
from fleet.applications import pauses
from fleet.backups import status, volume_status
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed
from standalone.member.volume_backup.files import Tree
from standalone.member.volume_backup.freezer import frozen
from tasks.backups import save_volumes, work
from tasks.backups.volumes.repository import OnlyInconsistent, VolumeRepository
from tasks.backups.volumes.transfer import Pause, Saving
from tests.support.backups import FolderWithoutSsh, create_cheap_repository, settings_below
from tests.support.cluster import ready_machine
from tests.support.waiting import wait_for

pytestmark = pytest.mark.root

# Counts in two files through mmap, which leaves their times as they are.
WRITER = """import itertools, mmap, os, time
maps = [mmap.mmap(os.open(name, os.O_RDWR), 8) for name in "az"]
for count in itertools.count():
    for each in maps:
        each[:] = count.to_bytes(8)
    time.sleep(0.005)
"""
PAUSE = Pause(seconds=200, jobs=("counter",))


def count(file: Path) -> int:
    return int.from_bytes(file.read_bytes())


@dataclass(frozen=True)
class Task:
    settings: Settings
    data: Path
    cgroup: Path

    def folder(self, path: Path) -> FolderWithoutSsh:
        return FolderWithoutSsh(self.settings, ready_machine("a", "192.0.2.1", ()), str(path))

    @property
    def volume(self) -> Volume:
        return Volume(name="data", machine="a", origin="a", path=str(self.data))

    def save(self, pause: Pause | None = PAUSE):
        return VolumeRepository(self.settings).save(
            self.volume, self.folder(self.data), pause=pause
        )

    def is_frozen(self) -> bool:
        files = (self.cgroup / name for name in ("freezer.state", "cgroup.freeze"))
        return any(each.read_text() in {"FROZEN\n", "1\n"} for each in files if each.exists())

    def await_counting(self) -> None:
        before = count(self.data / "z")
        wait_for("the task to count", lambda: count(self.data / "z") > before)

    @property
    def last(self) -> volume_status.Latest:
        return volume_status.read(self.settings)["a/data"]


@pytest.fixture(scope="module")
def task(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Task]:
    folder, root = tmp_path_factory.mktemp("pause"), Path("/sys/fs/cgroup")
    root = root / "freezer" if (root / "freezer").exists() else root
    made = Task(settings_below(folder), folder / "data", root / f"nomad-{uuid.uuid4()}")
    for each in made.settings.home, made.data, made.cgroup:
        each.mkdir()
    status.update(made.settings.home)
    create_cheap_repository(folder / "repository")
    for name in "az":
        (made.data / name).write_bytes(bytes(8))
    for name in "mn":  # restic reads these between the two counters
        (made.data / name).write_bytes(os.urandom(8 << 20))
    with subprocess.Popen([sys.executable, "-c", WRITER], cwd=made.data) as writer:
        (made.cgroup / "cgroup.procs").write_text(str(writer.pid))
        made.await_counting()
        yield made
        (root / "cgroup.procs").write_text(str(writer.pid))
        writer.kill()
    made.cgroup.rmdir()


def test_writes_through_mmap_are_saved_at_one_instant(task: Task, tmp_path: Path) -> None:
    for _ in ("with a pass before the pause", "without"):
        task.await_counting()
        before = count(task.data / "a")
        VolumeRepository(task.settings).restore(task.save(), task.folder(tmp_path / "new"))
        first, second = (count(tmp_path / "new" / name) for name in "az")
        assert before <= second <= first <= second + 1
        assert (True, None) == (bool(task.last.pause_seconds), task.last.changed_meanwhile)
    assert {"counter"} == pauses.paused_jobs(task.settings)


@pytest.fixture
def large(task: Task, tmp_path: Path) -> Iterator[Task]:
    """The task's volume with so many files that a pause only copies some."""
    (many := task.data / "many").mkdir()
    for number in range(5000):
        (many / str(number)).touch()
    made = Task(settings_below(tmp_path), task.data, task.cgroup)
    made.settings.home.mkdir()
    status.update(made.settings.home)
    create_cheap_repository(tmp_path / "repository")
    yield made
    shutil.rmtree(many)


def watch_restic(task: Task, monkeypatch: pytest.MonkeyPatch, act: Callable[[], object] = int):
    """Whether the task was frozen at each run of restic, which lists the index before any file."""
    states, answer = list[bool](), Saving.__call__

    def watching(saving: Saving, request: dict, body: bytes):
        if (request["what"], request.get("kind")) == ("list", "index"):
            states.append(task.is_frozen())
            act()
        return answer(saving, request, body)

    monkeypatch.setattr(Saving, "__call__", watching)
    return states


def restored_counts(task: Task, backup, folder: Path) -> tuple[int, int]:
    VolumeRepository(task.settings).restore(backup, task.folder(folder))
    return count(folder / "a"), count(folder / "z")


def test_among_many_files_restic_runs_outside_the_pause(large, tmp_path, monkeypatch) -> None:
    os.setxattr(large.data / "z", "user.kept", b"yes")
    os.chown(large.data / "z", 1234, 4321)
    states = watch_restic(large, monkeypatch)
    for number in "12":
        large.await_counting()
        before = count(large.data / "a")
        first, second = restored_counts(large, large.save(), new := tmp_path / number)
        assert before <= second <= first <= second + 1
    assert ({False}, True) == (set(states), bool(large.last.pause_seconds))
    assert (b"yes", 1234) == (os.getxattr(new / "z", "user.kept"), (new / "z").stat().st_uid)
    assert 5000 == len(os.listdir(new / "many"))


def test_a_change_outside_the_copies_leads_to_a_full_pause(large, tmp_path, monkeypatch) -> None:
    def add_file() -> None:
        if not large.is_frozen():
            (large.data / "many" / f"after-{count(large.data / 'z')}").touch()

    large.save()
    states = watch_restic(large, monkeypatch, add_file)
    first, second = restored_counts(large, large.save(), tmp_path / "new")
    added = [int(each.name[6:]) for each in (tmp_path / "new/many").glob("after-*")]
    assert (False, True) == (states[0], states[-1])
    assert max(added) <= second <= first <= second + 1
    VolumeRepository(large.settings).own("a/data").check_share(0)


def test_a_small_folder_whose_files_come_and_go_is_copied_whole(large, tmp_path, monkeypatch):
    (journal := large.data / "many" / "db").mkdir()
    large.save()
    (journal / "before").touch()
    states = watch_restic(large, monkeypatch, partial(tempfile.mkdtemp, dir=journal))
    restored_counts(large, large.save(), tmp_path / "new")
    assert ([False], ["before"]) == (states, os.listdir(tmp_path / "new/many/db"))


def test_a_large_volume_that_rests_is_known_as_unchanged(large: Task) -> None:
    with frozen([large.cgroup], 600):
        large.save()
        assert large.last.pause_seconds
        assert large.last.fingerprint == large.folder(large.data).fingerprint(())
    large.await_counting()
    assert large.last.fingerprint != large.folder(large.data).fingerprint(())


def test_a_frequent_backup_whose_pause_fails_stores_nothing(task: Task) -> None:
    repository, good = VolumeRepository(task.settings), task.save()
    with pytest.raises(BackupFailed, match=r"were resumed|could not be paused"):
        repository.save(
            task.volume, task.folder(task.data), pause=Pause(seconds=0.001), is_frequent=True
        )
    assert good == repository.backups(task.volume)[-1]
    assert (good.time, None, 1) == (task.last.saved_at, task.last.failure, task.last.interval_hours)


def test_only_a_change_of_a_mapped_file_causes_a_pause(task: Task, tmp_path: Path) -> None:
    (data := tmp_path / "data").mkdir()
    (file := data / "db").write_bytes(b"0")
    task = Task(settings_below(tmp_path), data, task.cgroup)
    task.settings.home.mkdir()
    status.update(task.settings.home)
    create_cheap_repository(tmp_path / "repository")
    volume = task.volume
    repository, pause = (
        VolumeRepository(task.settings),
        Pause(seconds=200, allocations=(task.cgroup.name,)),
    )

    def saved() -> tuple[bool, bytes]:
        made = repository.save(volume, task.folder(data), pause=pause)
        last = volume_status.read(task.settings)[volume.id]
        assert made.time == last.saved_at, "the losses count from this"
        repository.restore(made, task.folder(tmp_path / made.id))
        return last.pause_seconds is not None, (tmp_path / made.id / "db").read_bytes()

    def write(content: bytes) -> None:
        memory[:] = content
        if file.stat().st_mtime:  # the page had been written back
            os.utime(file, (0, 0))

    with file.open("r+b") as stream, mmap.mmap(stream.fileno(), 1) as memory:
        write(b"1")
        assert [(True, b"1"), (False, b"1"), (False, b"1")] == [saved() for _ in range(3)]
        write(b"2")
        assert [(True, b"2"), (False, b"2")] == [saved(), saved()]
        write(b"3")
    assert b"3" == saved()[1]


def test_no_data_is_sent_during_the_pause(task: Task, monkeypatch: pytest.MonkeyPatch) -> None:
    states, add = set[bool](), FolderFiles.add
    monkeypatch.setattr(FolderFiles, "add", lambda *a: states.add(task.is_frozen()) or add(*a))
    task.save()
    assert (True, {False}) == (bool(task.last.pause_seconds), states)


def test_a_renamed_folder_counts_as_unsaved_and_so_is_read_before_the_pause(tmp_path) -> None:
    (tmp_path / "old").mkdir()
    (tmp_path / "old" / "file").write_text("12345")
    tree = Tree(str(tmp_path), ())
    saved = set(tree.scan((), ()).versions.values())
    assert 0 == tree.scan((), saved).unsaved_bytes
    (tmp_path / "old").rename(tmp_path / "new")
    assert 5 == tree.scan((), saved).unsaved_bytes


def test_a_job_can_opt_out(task: Task) -> None:
    for pause in None, Pause(seconds=200, spared=(task.cgroup.name[-36:],)):
        task.save(pause)
        assert task.last.pause_seconds is None


@pytest.mark.parametrize(("sent", "limit"), [(signal.SIGKILL, 200), (signal.SIGSTOP, 5)])
def test_the_task_resumes_if_the_program_dies_or_hangs(task, monkeypatch, sent, limit) -> None:
    read, pids = FolderFiles.read, list[int]()

    def signalling(*arguments):
        if task.is_frozen() and not pids:
            (file,) = Path(task.folder(task.data).cache).glob("*/pid")
            os.kill(pid := int(file.read_text()), sent)
            pids.append(pid)
        return read(*arguments)

    monkeypatch.setattr(FolderFiles, "read", signalling)
    stored = VolumeRepository(task.settings).backups("a/data")
    with ThreadPoolExecutor(1) as pool:
        saving = pool.submit(task.save, Pause(seconds=limit))
        wait_for("the pause", lambda: pids or saving.done())
        task.await_counting()
        if pids and sent == signal.SIGSTOP:
            os.kill(pids[0], signal.SIGCONT)
    assert isinstance(saving.exception(), BackupFailed)
    added = VolumeRepository(task.settings).backups("a/data")[len(stored) :]
    assert [True] * (sent == signal.SIGSTOP) == [each.is_inconsistent for each in added]


def test_too_short_a_pause_leaves_a_backup_that_is_marked_inconsistent(task, tmp_path) -> None:
    repository, good = VolumeRepository(task.settings), task.save()
    (record,) = Path(task.folder(task.data).cache).glob("*/last.json")
    record.unlink()  # so a pass comes before the pause
    (task.data / "photo").write_text("new")
    for cause in ("were resumed|could not be paused", "were not paused.*need a pause of about"):
        with pytest.raises(OnlyInconsistent, match=cause) as raised:
            task.save(Pause(seconds=0.001))
        task.await_counting()
    torn = repository.choose(task.volume, raised.value.backup.id)
    assert (True, good) == (torn.is_inconsistent, repository.choose(task.volume))
    assert (good.time, torn.id) == (task.last.saved_at, task.last.inconsistent_backup)
    assert 24 == task.last.interval_hours
    repository.restore(torn, task.folder(tmp_path / "new"))
    assert "new" == (tmp_path / "new" / "photo").read_text()
    assert task.save() == repository.choose(task.volume)
    assert (None, None) == (task.last.failure, task.last.inconsistent_backup)
    repository.own("a/data").check_share(0)


def test_an_inconsistent_backup_is_no_rollback_point(task, monkeypatch) -> None:
    """An application's update takes `Outcome.backup`. Nomad's jobs are a fake."""
    monkeypatch.setattr(save_volumes, "save_with_jobs", lambda *_: task.save(Pause(seconds=0.001)))
    jobs = Mock(settings=task.settings, volume=task.volume, fleet=[task.folder(task.data).machine])
    outcome = save_volumes._attempt(VolumeRepository(task.settings), jobs, work.quietly)
    assert outcome.backup is None
    assert f"Backup {outcome.inconsistent_backup} is inconsistent" in outcome.sentence()
