"""Installer logs: one size-limited file per boot grant, in one folder per machine.

Only the newest KEPT_LOGS files of each machine are kept.
"""

import os
from datetime import datetime
from pathlib import Path

from fleet.home.settings import Settings
from fleet.machines.records import Grant
from standalone.base.redaction import Redactor
from standalone.base.remote_text import sanitize

LARGEST_LOG = 4 * 1024 * 1024
LONGEST_LINE = 1000
LONGEST_PART = 65_536
KEPT_LOGS = 5
_FULL = b"(the log is full; later lines are not kept)\n"
_redact = Redactor()


def log_path(settings: Settings, grant: Grant) -> Path:
    """Return the installer log's path for a boot grant; the file may not exist yet."""
    return settings.installs_dir / grant.machine_id / f"{grant.id}.log"


def readable(datagram: bytes) -> str:
    """A syslog message as one line without control characters, secrets and priority. Pure."""
    text = datagram[: 4 * LONGEST_LINE].decode("utf-8", "replace")
    if text.startswith("<"):
        number, sign, rest = text[1:].partition(">")
        text = rest if sign and number.isdigit() else text
    return _redact(sanitize(text, LONGEST_LINE))


def append(path: Path, line: str, now: datetime) -> None:
    """Append a line, unless the file would exceed LARGEST_LOG. Raises OSError.

    Creating a new log file also deletes the machine's oldest logs.
    """
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    descriptor = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT | os.O_NOFOLLOW, 0o600)
    try:
        size = os.fstat(descriptor).st_size
        content = f"{now:%F %T}Z {line}\n".encode()
        if size + len(content) + len(_FULL) <= LARGEST_LOG:
            os.write(descriptor, content)
        elif size + len(_FULL) <= LARGEST_LOG:
            # Extend the file to the limit, so that this line is written only once.
            os.write(descriptor, _FULL)
            os.ftruncate(descriptor, LARGEST_LOG)
    finally:
        os.close(descriptor)
    if size == 0:
        _forget_oldest(path)


def part(
    settings: Settings, grant: Grant, *, before: int | None = None, most: int = LONGEST_PART
) -> tuple[str, int]:
    """Read the log's last complete lines before a byte offset; also return their start offset."""
    try:
        with log_path(settings, grant).open("rb") as log:
            size = log.seek(0, os.SEEK_END)
            end = size if before is None else min(before, size)
            start = log.seek(max(0, end - most))
            content = log.read(end - start)
    except OSError:
        return "", 0
    if start:
        cut, _, content = content.partition(b"\n")
        start += len(cut) + 1
    return content.rstrip(b"\0").decode("utf-8", "replace"), start


def _forget_oldest(path: Path) -> None:
    """Delete the machine's oldest logs, but never `path`, even if the clock is wrong."""
    others = sorted(
        (each for each in path.parent.glob("*.log") if each != path),
        key=lambda each: each.stat().st_mtime,
        reverse=True,
    )
    for each in others[KEPT_LOGS - 1 :]:
        each.unlink()
