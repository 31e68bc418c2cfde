"""restic, which stores, encrypts and verifies backups. Works with 0.14 (Debian 12) and later.

Secrets reach restic in its environment or in private files, never as arguments.
"""

import json
import os
import subprocess
import tempfile
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import Any

from pydantic import ValidationError

from clients.restic_errors import (
    NO_SPACE,
    TIMED_OUT,
    RepositoryFull,
    RepositoryLocked,
    RepositoryNotReached,
    failure,
    full,
    is_permanent,
    retired,
)
from clients.restic_program import ensure_restic
from clients.restic_sftp import ERRORS, sftp_option
from fleet.backups import interruption, local
from fleet.backups.choice import Dated, is_future
from fleet.backups.contents import MANIFEST, Manifest
from fleet.backups.overview import StoredBackup
from fleet.backups.repository import Repository
from fleet.backups.schedule import retention
from fleet.base.frozen import Frozen
from fleet.base.processes.stall_timeout import killed_when_stalled
from fleet.home import active
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed
from standalone.base.remote_text import sanitize

# Muster reads and deletes only snapshots with this tag, so a repository can hold other data too.
_TAG = "muster-home"
_HOME_TAG = "home:"
VOLUME_TAG, VOLUME_ID_TAG = "muster-volume", "volume:"
FREQUENT_TAG = "frequent"
# These would win over our password and address.
_RIVALS = (
    "RESTIC_PASSWORD",
    "RESTIC_PASSWORD_FILE",
    "RESTIC_PASSWORD_COMMAND",
    "RESTIC_REPOSITORY_FILE",
)
# restic itself would retry a server that is off for 15 minutes.
ANSWER_SECONDS = 20.0
_WATCH_SECONDS = 0.5
# These can take hours, and killing them does no harm.
_INTERRUPTIBLE = {"backup", "check", "copy", "prune", "rebuild-index", "restore"}
_GROWING = {"backup", "copy"}
# These end when their Muster stops acting, because its successor may remove their lock.
_LOCKING = {"backup", "check", "copy", "forget", "prune", "rebuild-index"}
# restic has one sftp.command for both repositories of a copy. Without it, it runs `ssh HOST …`.
_SSH_BY_HOST = """\
#!/bin/sh
PATH=${PATH#*:} own=${0%/*}/hosts/$1
[ -d "$own" ] && exec ssh -F "$own/config" repository -s sftp
exec ssh "$@"
"""


class Snapshot(Dated):
    """One backup in the repository."""

    host: str
    home_id: str


class Stored(Frozen):
    """A new backup. `added` is the part of its `size`, in bytes, that was not stored already."""

    id: str
    size: int
    added: int


class Restic:
    """One repository. Every method raises BackupFailed.

    A command may take `seconds`; by default any time, unless it stalls for `run_timeout`.
    A backup's id is that of its first snapshot, so it is the same in both repositories.
    """

    def __init__(
        self, settings: Settings, repository: Repository, seconds: float | None = None
    ) -> None:
        self._program = str(ensure_restic(settings))
        self._settings, self._seconds = settings, seconds
        self.repository = repository
        self._has_answered = False
        self._snapshot_ids = dict[str, str]()

    def create(self) -> None:
        """Create the repository."""
        self._run("init")

    def probe(self) -> None:
        """Raise within ANSWER_SECONDS unless there is a repository that admits us.

        Without a password, restic stops once it has found the repository. That takes no CPU time.
        """
        seconds = min(ANSWER_SECONDS, self._seconds or ANSWER_SECONDS)
        _, _, errors = self._execute(("cat", "--no-lock", "config"), seconds, {})
        if errors and "empty password" not in errors:
            error = failure("open", self.repository, errors)
            if isinstance(error, RepositoryNotReached) and self._is_retired():
                raise retired(self.repository)
            raise error
        self._has_answered = True

    def require_room(self, size: int = 0) -> None:
        """Raise RepositoryFull if this is the local repository, and it must not grow that much."""
        if not local.has_room(self.repository, size):
            error = full(self.repository.name)
            error.remedy = (
                "Give the backups a disk of their own with `muster backup setup`, or leave a large "
                "folder out with `muster job deploy … --skip-backup PATH`."
            )
            raise error

    def create_like(self, source: Repository) -> None:
        """Create the repository so that it splits files as `source` does, and copies stay small."""
        self._run_from(source, "init", "--copy-chunker-params")

    def copy_from(self, source: Repository, home_id: str, snapshots: Sequence[str] = ()) -> None:
        """Copy these snapshots, else all of a home's, unless they are here already."""
        self.probe()
        chosen = snapshots or [f"--tag={_HOME_TAG}{home_id}"]
        self._run_from(source, "copy", "--no-lock", *chosen)  # a full source cannot be locked

    def copyable(self, home_id: str) -> set[Dated]:
        """The backups that a copy from here would offer."""
        return {
            Dated(
                id=each["backup"],
                time=each["time"],
                is_inconsistent="inconsistent" in each["tags"],
                is_frequent=FREQUENT_TAG in each["tags"],
            )
            for each in self.listed(f"{_HOME_TAG}{home_id}")
        }

    def free_space(self) -> None:
        """Delete the data that no backup uses, also on a disk that has no room to repack any."""
        try:
            self._run_locking("prune")
        except RepositoryFull:
            self._run_locking("prune", "--max-repack-size=0")

    def listed(self, *tags: str) -> list[dict[str, Any]]:
        """restic's snapshots that have one of these lists of tags, each with its `backup` id."""
        options = (f"--tag={each}" for each in tags)
        found = json.loads(self._run("snapshots", "--no-lock", "--json", *options)) or []
        ids = dict[str, str]()
        for each in sorted(found, key=lambda each: datetime.fromisoformat(each["time"])):
            # A member writes its own snapshots, and must not take an earlier backup's id.
            original = each.get("original", each["id"])[:8]
            each["backup"] = each["short_id"] if original in ids else original
            ids[each["backup"]] = each["short_id"]
        self._snapshot_ids |= ids
        return found

    def snapshot_of(self, backup: str) -> str:
        """The id under which restic knows a backup in this repository."""
        if backup not in self._snapshot_ids:
            self.listed()
        return self._snapshot_ids.get(backup, backup)

    def backup_of(self, snapshot: str) -> str:
        """The id of the listed backup that restic calls `snapshot`. Any other id stays."""
        found = (backup for backup, own in self._snapshot_ids.items() if own == snapshot[:8])
        return next(found, snapshot)

    def snapshots(self) -> list[Snapshot]:
        """All backups of Muster homes, oldest first."""
        found = [
            Snapshot(id=each["backup"], time=each["time"], host=each["hostname"], home_id=home_id)
            for each in self.listed(_TAG)
            for tag in each["tags"]
            if (home_id := tag.removeprefix(_HOME_TAG)) != tag
        ]
        return sorted(found, key=lambda each: each.time)

    def of_home(self, home_id: str) -> list[StoredBackup]:
        """The backups of one home and of its volumes, newest first."""
        found = list[StoredBackup]()
        for each in self.listed(*(f"{kind},{_HOME_TAG}{home_id}" for kind in (_TAG, VOLUME_TAG))):
            named = [tag for tag in each["tags"] if tag.startswith(VOLUME_ID_TAG)]
            volume = named[0].removeprefix(VOLUME_ID_TAG) if named else None
            machine = sanitize(each["hostname"])
            found.append(
                StoredBackup(id=each["backup"], time=each["time"], machine=machine, volume=volume)
            )
        return sorted(found, key=lambda each: each.time, reverse=True)

    def manifest(self, backup: str) -> Manifest:
        """The description that a backup of a home has of itself."""
        try:
            return Manifest.model_validate_json(self.text_of(backup, MANIFEST))
        except ValidationError:
            raise BackupFailed(f"Backup {backup} is incomplete, or from a newer Muster.") from None

    def text_of(self, backup: str, name: str) -> str:
        """One text file of a backup."""
        return self._run("dump", "--no-lock", self.snapshot_of(backup), f"/{name}")

    def store(self, folder: Path, home_id: str, progress: Callable[[str], None]) -> Stored:
        """Store the contents of a folder as a new backup."""

        def show(line: str) -> None:
            if '"percent_done"' in line:
                progress(f"{json.loads(line)['percent_done']:.0%}")

        tags = f"--tag={_TAG},{_HOME_TAG}{home_id}"
        output = self._run_locking("backup", "--json", tags, ".", cwd=folder, on_line=show)
        summary = next(json.loads(line) for line in output.splitlines() if '"snapshot_id"' in line)
        return Stored(
            id=summary["snapshot_id"][:8],
            size=summary["total_bytes_processed"],
            added=summary["data_added"],
        )

    def prune(self, home_id: str) -> None:
        """Delete one home's backups that are past their retention."""
        tags = f"--tag={_TAG},{_HOME_TAG}{home_id}"
        times = (each.time for each in self.snapshots() if each.home_id == home_id)
        future = [each for each in times if is_future(each, datetime.now(UTC))]
        self._run_locking("forget", tags, "--group-by=", *retention(self._settings, future))
        self.free_space()

    def check(self) -> None:
        """Check the repository's structure, and that none of its files is missing."""
        self._run_locking("check")

    def extract(self, snapshot: Snapshot, folder: Path, only: Sequence[str] = ()) -> None:
        """Unpack and verify a backup, or `only` the paths that match these patterns.

        Works on a full or read-only repository.
        """
        stored, included = self.snapshot_of(snapshot.id), (f"--include={each}" for each in only)
        self._run("restore", "--no-lock", "--verify", f"--target={folder}", *included, stored)

    def unlock(self) -> None:
        """Remove the locks of dead processes, including those of a dead control node."""
        from clients.restic_locks import remove_left_locks  # noqa: PLC0415 - SQLAlchemy is slow

        self._run("unlock")
        remove_left_locks(self._settings, self.repository, self._run, may_wait=not self._seconds)

    def _is_retired(self) -> bool:
        from fleet.backups.keeper_address import is_retired  # noqa: PLC0415 - SQLAlchemy is slow

        return bool(self.repository.sftp and is_retired(self._settings, self.repository.sftp))

    def _run_from(self, source: Repository, *arguments: str) -> None:
        variables = source.environment | {
            "RESTIC_FROM_REPOSITORY": source.address,
            "RESTIC_FROM_PASSWORD": source.password,
        }
        Restic(self._settings, source)._run("unlock")
        # In the home, because /tmp may forbid programs.
        with tempfile.TemporaryDirectory(dir=self._settings.locks_dir) as private:
            atomic_write(Path(private, "ssh"), _SSH_BY_HOST, 0o700)
            for each in (source, self.repository):
                if each.sftp:
                    folder = Path(private, "hosts", each.address.split(":")[1])
                    folder.mkdir(parents=True, exist_ok=True)
                    sftp_option(self._settings, each.sftp, folder)
            variables["PATH"] = f"{private}:{os.environ.get('PATH', os.defpath)}"
            pair = self.repository.model_copy(update={"sftp": None, "second": source})
            copier = Restic(self._settings, pair, self._seconds)
            copier._has_answered = True
            self._past_dead_locks(partial(copier._run, *arguments, variables=variables))

    def _run_locking(self, *arguments: str, **options: Any) -> str:
        return self._past_dead_locks(partial(self._run, *arguments, **options))

    def _past_dead_locks(self, run: Callable[[], str]) -> str:
        try:
            return run()
        except RepositoryLocked:
            self.unlock()
            return run()

    def _run(
        self, *arguments: str, variables: Mapping[str, str] | None = None, **options: Any
    ) -> str:
        """Return the output. `options` may set `on_line`, `keeps`, `cwd`, `stdin` and `stdout`."""
        if not self._has_answered and arguments[0] != "init":
            self.probe()
        if arguments[0] in _GROWING:
            self.require_room()
        variables = {**(variables or {}), "RESTIC_PASSWORD": self.repository.password}
        code, output, errors = self._execute(arguments, self._seconds, variables, **options)
        if code:
            raise failure(arguments[0], self.repository, errors or _killed(self._settings, code))
        return output

    def _execute(
        self,
        arguments: Sequence[str],
        seconds: float | None,
        variables: Mapping[str, str],
        on_line: Callable[[str], None] = lambda _: None,
        keeps: Callable[[str], bool] = lambda _: True,
        **popen: Any,
    ) -> tuple[int, str, str]:
        """Return the exit code, the lines of output that it `keeps`, and the errors."""
        inherited = {name: value for name, value in os.environ.items() if name not in _RIVALS}
        own = {"RESTIC_REPOSITORY": self.repository.address, "RESTIC_PROGRESS_FPS": "1"}
        environment = {**inherited, **self.repository.environment, **own, **variables}
        with tempfile.TemporaryDirectory(prefix="muster-restic-") as private:
            login, errors, lines = self.repository.sftp, Path(private, ERRORS), list[str]()
            options = [sftp_option(self._settings, login, Path(private))] if login else []
            command = [self._program, "--no-cache", *options, *arguments]
            objection = self._objection_to(arguments[0])
            with (
                _started(command, errors, seconds, objection, env=environment, **popen) as process,
                killed_when_stalled(process, self._settings.run_timeout),
                interruption.kills(process) if arguments[0] in _INTERRUPTIBLE else nullcontext(),
            ):
                for line in process.stdout or ():
                    if keeps(line):
                        lines.append(line)
                    on_line(line)
                process.wait()
            return process.returncode, "".join(lines), errors.read_text(errors="replace")

    def _objection_to(self, command: str) -> Callable[[], str]:
        """A function that returns why the running command must end now; "" while it may go on."""
        needs_active = command in _LOCKING and active.is_active(self._settings)

        def objection() -> str:
            if command in _GROWING and not local.has_room(self.repository):
                return NO_SPACE
            if needs_active and not active.is_active(self._settings):
                return "this is no longer the active Muster"
            return ""

        return objection


def answers(settings: Settings, repository: Repository) -> bool:
    try:
        Restic(settings, repository).probe()
    except BackupFailed:
        return False
    return True


def answering(settings: Settings, repository: Repository) -> Repository:
    """The repository to use: the second one, if only that answers. Raises BackupFailed."""
    if repository.second:
        try:
            Restic(settings, repository).probe()
        except BackupFailed:
            if answers(settings, repository.second):
                return repository.swapped()
            raise
    return repository


def _killed(settings: Settings, code: int) -> str:
    stalled = f"it was killed, or stalled for {settings.run_timeout:.0f} s (MUSTER_RUN_TIMEOUT)"
    return stalled if code < 0 else f"exit code {code}"


@contextmanager
def _started(
    command: Sequence[str],
    errors: Path,
    seconds: float | None,
    objection: Callable[[], str],
    **popen: Any,
) -> Iterator[subprocess.Popen[str]]:
    """Run restic until the block ends, `seconds` have passed, or it retries a permanent error.

    It also ends once there is an `objection`.
    """
    popen = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, **popen}
    done, began = threading.Event(), time.monotonic()

    def watch() -> None:
        while not done.wait(_WATCH_SECONDS):
            if seconds and time.monotonic() - began > seconds:
                stream.write(f"{TIMED_OUT} after {seconds:.0f} s\n")
                break
            if reason := objection():
                stream.write(f"{reason}\n")
                break
            if is_permanent(errors.read_text(errors="replace")):
                break
        process.kill()

    with (
        errors.open("a") as stream,
        subprocess.Popen(command, stderr=stream, text=True, errors="replace", **popen) as process,
    ):
        watcher = threading.Thread(target=watch, name="restic-watch", daemon=True)
        watcher.start()
        try:
            yield process
        finally:
            done.set()
            watcher.join()
