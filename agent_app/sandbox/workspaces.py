"""A flat folder per conversation for uploads and the sandbox's input and output files."""

import contextlib
import hashlib
import os
import secrets
import stat
from pathlib import Path

from agent_app.errors import ToolFailed, ToolRefused
from fleet.base.given_names import given_name
from fleet.base.plain_text import one_line
from fleet.home.settings import Settings

FILE_LIMIT = 32 * 1024 * 1024
TOTAL_LIMIT = 128 * 1024 * 1024
COUNT_LIMIT = 100
LONGEST_NAME = 200


def check_name(name: str) -> str:
    """The name under which a file is kept. Pure. Raises ToolRefused."""
    return given_name(name, "file", LONGEST_NAME, error=ToolRefused)


class Workspace:
    """One conversation's files, under `settings.agent_dir/workspaces`. All methods block, so call
    them in a thread.

    Symbolic links are never followed, for reading or for writing.
    """

    def __init__(self, settings: Settings, conversation: str) -> None:
        digest = hashlib.sha256(conversation.encode()).hexdigest()[:32]
        self.folder: Path = settings.agent_dir / "workspaces" / digest
        self.sandbox_socket = settings.sandbox_socket

    def names(self) -> list[str]:
        """The names of all files, sorted."""
        try:
            with os.scandir(self.folder) as entries:
                return sorted(
                    entry.name
                    for entry in entries
                    if not entry.name.startswith(".") and entry.is_file(follow_symlinks=False)
                )
        except FileNotFoundError:
            return []

    def written(self) -> dict[str, float]:
        """When each file was written, in seconds since 1970, newest first."""
        times: dict[str, float] = {}
        for name in self.names():
            with contextlib.suppress(FileNotFoundError):
                times[name] = (self.folder / name).lstat().st_mtime
        return dict(sorted(times.items(), key=lambda each: -each[1]))

    def newest(self, suffixes: tuple[str, ...]) -> str | None:
        """The name of the newest file with one of these lower-case suffixes."""
        return next((name for name in self.written() if name.lower().endswith(suffixes)), None)

    def read(self, name: str) -> bytes:
        """Read a file. Raises ToolRefused for an invalid or unknown name."""
        path = self.folder / check_name(name)
        try:
            descriptor = os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK | os.O_CLOEXEC)
        except OSError:
            raise self._unknown(name) from None
        if not stat.S_ISREG(os.fstat(descriptor).st_mode):
            os.close(descriptor)
            raise self._unknown(name)
        with os.fdopen(descriptor, "rb") as file:
            data = file.read(FILE_LIMIT + 1)
        if len(data) > FILE_LIMIT:
            raise ToolFailed(f"The file {name} has more than {FILE_LIMIT} bytes.")
        return data

    def write(self, name: str, data: bytes) -> None:
        """Write a file atomically, replacing one of the same name.

        Raises ToolRefused for an invalid name, and ToolFailed if the quota would be exceeded.
        """
        name = check_name(name)
        self.folder.mkdir(parents=True, exist_ok=True, mode=0o700)
        self._see_that_it_fits(name, len(data))
        temporary = self.folder / f".{secrets.token_hex(8)}"
        try:
            with os.fdopen(
                os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL | os.O_NOFOLLOW, 0o600),
                "wb",
            ) as file:
                file.write(data)
            temporary.replace(self.folder / name)
        finally:
            temporary.unlink(missing_ok=True)

    def _see_that_it_fits(self, name: str, size: int) -> None:
        others = [other for other in self.names() if other != name]
        total = size
        for other in others:
            with contextlib.suppress(FileNotFoundError):
                total += (self.folder / other).lstat().st_size
        if size > FILE_LIMIT or total > TOTAL_LIMIT or len(others) >= COUNT_LIMIT:
            raise ToolFailed(
                f"{name} ({size} bytes) does not fit into this conversation's files.",
                remedy=f"The limits are {FILE_LIMIT >> 20} MiB per file, and {TOTAL_LIMIT >> 20} "
                f"MiB and {COUNT_LIMIT} files per conversation. Remove some files.",
            )

    def _unknown(self, name: str) -> ToolRefused:
        there = ", ".join(self.names()[:20]) or "none"
        return ToolRefused(f"There is no file {one_line(name, 100)}.", remedy=f"Files: {there}.")
