"""restic, which stores, encrypts and verifies backups. Works with 0.14 (Debian 12) and later.

Secrets reach restic in its environment or in private files, never as arguments.
"""

import json
import os
import shlex
import shutil
import subprocess
import tempfile
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from typing import Any

from pydantic import ValidationError

from fleet.backup.contents import MANIFEST, Manifest
from fleet.backup.overview import StoredBackup
from fleet.backup.repository import Repository, SftpLogin
from fleet.backup.schedule import retention
from fleet.errors import BackupFailed, SetupFailed
from fleet.host.atomic_files import atomic_write
from fleet.host.ssh_options import proxy_command
from fleet.models import Frozen
from fleet.redaction import Redactor
from fleet.remote_text import sanitize
from fleet.settings import Settings

# Muster reads and deletes only snapshots with this tag, so a repository can hold other data too.
_TAG = "muster-home"
_HOME_TAG = "home:"
VOLUME_TAG, VOLUME_ID_TAG = "muster-volume", "volume:"
# These would win over our password and address.
_RIVALS = ("RESTIC_PASSWORD_FILE", "RESTIC_PASSWORD_COMMAND", "RESTIC_REPOSITORY_FILE")
_ERRORS = "errors"
_MAX_ERROR = 400


class NoRepository(BackupFailed):
    """restic finds no repository at the address."""


class RepositoryLocked(BackupFailed):
    """Another restic works on the repository, or was killed while it did."""


class Snapshot(Frozen):
    """One backup in the repository."""

    id: str
    time: datetime
    host: str
    home_id: str


class Stored(Frozen):
    """A new backup. `added` is the part of its `size`, in bytes, that was not stored already."""

    id: str
    size: int
    added: int


class Restic:
    """One repository. Every method raises BackupFailed. `seconds` replaces `run_timeout`."""

    def __init__(
        self, settings: Settings, repository: Repository, seconds: float | None = None
    ) -> None:
        if shutil.which("restic") is None:
            raise SetupFailed("restic is missing.", remedy="Run as root: apt-get install restic")
        self._settings, self._seconds = settings, seconds
        self.repository = repository

    def create(self) -> None:
        """Create the repository."""
        self._run("init")

    def snapshots(self) -> list[Snapshot]:
        """All backups of Muster homes, oldest first."""
        listed = json.loads(self._run("snapshots", "--no-lock", "--json", f"--tag={_TAG}"))
        found = [
            Snapshot(id=each["short_id"], time=each["time"], host=each["hostname"], home_id=home_id)
            for each in listed or ()
            for tag in each["tags"]
            if (home_id := tag.removeprefix(_HOME_TAG)) != tag
        ]
        return sorted(found, key=lambda each: each.time)

    def of_home(self, home_id: str) -> list[StoredBackup]:
        """The backups of one home and of its volumes, newest first."""
        tags = [f"--tag={kind},{_HOME_TAG}{home_id}" for kind in (_TAG, VOLUME_TAG)]
        found = list[StoredBackup]()
        for each in json.loads(self._run("snapshots", "--no-lock", "--json", *tags)) or ():
            named = [tag for tag in each["tags"] if tag.startswith(VOLUME_ID_TAG)]
            volume = named[0].removeprefix(VOLUME_ID_TAG) if named else None
            machine = sanitize(each["hostname"])
            found.append(
                StoredBackup(id=each["short_id"], time=each["time"], machine=machine, volume=volume)
            )
        return sorted(found, key=lambda each: each.time, reverse=True)

    def manifest(self, backup: str) -> Manifest:
        """The description that a backup of a home has of itself."""
        try:
            return Manifest.model_validate_json(
                self._run("dump", "--no-lock", backup, f"/{MANIFEST}")
            )
        except ValidationError:
            raise BackupFailed(f"Backup {backup} is incomplete, or from a newer Muster.") from None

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
        self._run_locking("forget", "--prune", tags, "--group-by=", *retention(self._settings))

    def check(self) -> None:
        """Check the repository's structure, and that none of its files is missing."""
        self._run_locking("check")

    def extract(self, snapshot: Snapshot, folder: Path) -> None:
        """Unpack and verify a backup. Works on a full or read-only repository."""
        self._run("restore", "--no-lock", "--verify", f"--target={folder}", snapshot.id)

    def _run_locking(self, *arguments: str, **options: Any) -> str:
        try:
            return self._run(*arguments, **options)
        except RepositoryLocked:
            self._run("unlock")  # removes only the locks of dead processes
            return self._run(*arguments, **options)

    def _run(
        self, *arguments: str, on_line: Callable[[str], None] | None = None, **popen: Any
    ) -> str:
        """Return restic's output. `popen` may set `cwd`, `stdin` and `stdout`."""
        inherited = {name: value for name, value in os.environ.items() if name not in _RIVALS}
        environment = inherited | {
            "RESTIC_REPOSITORY": self.repository.address,
            "RESTIC_PASSWORD": self.repository.password,
            "RESTIC_PROGRESS_FPS": "1",
        }
        lines, timeout = [], self._seconds or self._settings.run_timeout
        with (
            tempfile.TemporaryDirectory(prefix="muster-restic-") as private,
            Path(private, _ERRORS).open("a+", errors="replace") as errors,
        ):
            login = self.repository.sftp
            options = [sftp_option(self._settings, login, Path(private))] if login else []
            command = ["restic", "--no-cache", *options, *arguments]
            with _started(command, timeout, env=environment, stderr=errors, **popen) as process:
                for line in process.stdout or ():
                    lines.append(line)
                    if on_line:
                        on_line(line)
            errors.seek(0)
            if process.returncode:
                killed = f"it was killed, or ran for over {timeout:.0f} s"
                killed += "" if self._seconds else " (MUSTER_RUN_TIMEOUT)"
                output = errors.read() + (killed if process.returncode < 0 else "")
                raise failure(arguments[0], self.repository, output)
        return "".join(lines)


def failure(command: str, repository: Repository, output: str) -> BackupFailed:  # noqa: PLR0911 - one for each cause
    """The error for what a failed restic command printed. Pure."""
    name, lower = repository.name, output.lower()
    lines = Redactor([repository.password])(output.replace(repository.address, name)).splitlines()
    cause = sanitize(" ".join(dict.fromkeys(map(_message, lines)))[-_MAX_ERROR:])
    if "wrong password" in lower:
        return BackupFailed(
            f"The password does not open the backup repository {name}.",
            remedy="Use the backup_password, or the recovery kit, that it was created with.",
        )
    if "no space left" in lower or "quota exceeded" in lower:
        is_fetch = command == "restore"
        return BackupFailed(
            "The disk has no room to unpack the backup."
            if is_fetch
            else f"The backup repository {name} is full.",
            remedy="Make room on that disk, then try again. Earlier backups are intact.",
        )
    if "is there a repository" in lower and "permission denied" not in lower:
        return NoRepository(
            f"There is no backup repository at {name}.",
            remedy="Check the address, and that its disk is mounted. To create a new repository "
            "there: muster backup setup",
        )
    if "host key verification failed" in lower:
        return BackupFailed(
            f"The machine of the backup repository {name} has unknown SSH host keys.",
            remedy="If it was reinstalled, its backups are gone. Start anew: muster backup setup",
        )
    if "already locked" in lower:
        return RepositoryLocked(
            f"Another restic is using the backup repository {name}.",
            remedy="Try again when it has ended.",
        )
    if command in {"check", "restore"}:
        return BackupFailed(
            f"The backup repository {name} is damaged or cannot be read: {cause}",
            remedy="`muster backup list` shows older backups, which may be intact. "
            "See docs/backup.md, 'A damaged repository'.",
        )
    return BackupFailed(
        f"restic {command} failed for {name}: {cause}",
        remedy="Check that the repository is reachable and writable, then try again.",
    )


def _message(line: str) -> str:
    """From 0.18 on, restic prints its last error as JSON if it was asked for JSON."""
    try:
        return str(json.loads(line)["message"])
    except (ValueError, KeyError, TypeError):
        return line


@contextmanager
def _started(
    command: Sequence[str], limit: float, **popen: Any
) -> Iterator["subprocess.Popen[str]"]:
    """Run a process that is killed after `limit` seconds, or if the caller raises."""
    popen = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE} | popen
    with subprocess.Popen(command, text=True, errors="replace", **popen) as process:
        timer = threading.Timer(limit, process.kill)
        timer.start()
        try:
            yield process
            process.wait()
        finally:
            timer.cancel()
            process.kill()


def sftp_option(settings: Settings, login: SftpLogin, folder: Path) -> str:
    """Write the kit's key and host keys to a private folder; return the option that uses them."""
    options = {
        "HostName": login.host,
        "Port": login.port,
        "User": login.user,
        "IdentityFile": f'"{folder / "key"}"',
        "IdentitiesOnly": "yes",
        "IdentityAgent": "none",
        "HostKeyAlias": "repository",
        "UserKnownHostsFile": f'"{folder / "known_hosts"}"',
        "GlobalKnownHostsFile": os.devnull,
        "StrictHostKeyChecking": "yes",
        "BatchMode": "yes",
        "ConnectTimeout": settings.connect_timeout,
        "ServerAliveInterval": 15,
        "ProxyCommand": proxy_command(settings.ssh_proxies, login.host) or "none",
    }
    atomic_write(folder / "key", login.private_key, 0o600)
    (folder / "known_hosts").write_text("".join(f"repository {k}\n" for k in login.host_keys))
    (folder / "config").write_text("".join(f"{k} {v}\n" for k, v in options.items()))
    # ssh writes its errors itself, because restic may exit before it has passed them on.
    files = ["-F", str(folder / "config"), "-E", str(folder / _ERRORS)]
    return f"--option=sftp.command={shlex.join(['ssh', *files, 'repository', '-s', 'sftp'])}"
