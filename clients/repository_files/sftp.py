"""A repository's files through OpenSSH's sftp, which uses the same ssh options as restic does."""

import re
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any
from urllib.parse import unquote, urlsplit

from clients.repository_files.files import UPLOAD, path_of, read_part
from clients.restic_sftp import sftp_option
from fleet.backups.repository import Repository
from fleet.base.processes.dialogue import dialogue
from fleet.home.settings import Settings

_LISTED = re.compile(r"^-\S+ +\S+ +\S+ +\S+ +(\d+) .*\b([0-9a-f]{64})$", re.MULTILINE)
_ERRORS = "sftp-errors"
_END = "Local working directory: "


@contextmanager
def sftp_files(settings: Settings, repository: Repository) -> Iterator[SftpFiles]:
    destination, path = destination_of(repository.address)
    with tempfile.TemporaryDirectory(prefix="muster-sftp-") as private:
        if repository.sftp:
            sftp_option(settings, repository.sftp, Path(private))
            destination = ["-F", f"{private}/config", "repository"]
        command = ["sftp", "-q", "-b", "-", "-o", "ServerAliveInterval=15", *destination]
        with (
            Path(private, _ERRORS).open("ab") as errors,
            dialogue(command, settings.run_timeout, errors, cwd=private) as (_, stream),
        ):
            yield SftpFiles(stream, path, Path(private))


def destination_of(address: str) -> tuple[list[str], str]:
    """sftp's arguments and the folder, for both of restic's forms of an address. Pure."""
    if address.startswith("sftp://"):
        url = urlsplit(address)
        return [f"sftp://{url.netloc}"], unquote(url.path[1:])
    _, host, path = address.split(":", 2)
    return ["--", host], path


class SftpFiles:
    def __init__(self, stream: Any, path: str, private: Path) -> None:
        self._stream, self._private, self._fetched = stream, private, ""
        self._run("cd " + re.sub(r"""([\\"' #])""", r"\\\1", path))

    def listing(self, kind: str) -> dict[str, int]:
        output = self._run("-ls -ln " + ("data/*/*" if kind == "data" else kind))
        found = {digest: int(size) for size, digest in _LISTED.findall(output)}
        if not found and "denied" in output:
            raise OSError(output)
        return found

    def top(self) -> list[str]:
        """The names in the repository's own folder."""
        return self._run("ls -1").split()

    def read(self, name: str, start: int = 0, end: int | None = None) -> bytes | None:
        file = self._private / "fetched"
        if name != self._fetched:  # sftp gets only whole files
            self._fetched = ""
            file.unlink(missing_ok=True)
            error = self._run(f"-get {path_of(name)} {file.name}")
            if re.search("not found|read remote .*: Failure", error):
                return None
            if error:
                raise OSError(error)
            self._fetched = name
        return read_part(file, start, end)

    def add(self, name: str, content: bytes) -> None:
        path = path_of(name)
        (self._private / UPLOAD).touch(0o600)
        (self._private / UPLOAD).write_bytes(content)
        self._run(f"-mkdir {path.rpartition('/')[0]}")
        if error := self._run(f"-put -f {UPLOAD}"):
            self._run(f"-rm {UPLOAD}")
            # SFTP 3 has no code for a full disk.
            raise OSError(error + (" (is its disk full?)" if "Failure" in error else ""))
        self._run(f"rename {UPLOAD} {path}")

    def remove(self, name: str) -> None:
        self._run(f"rm {path_of(name)}")

    def _run(self, command: str) -> str:
        """Return a command's output. If it fails, sftp exits, unless it begins with a dash."""
        with suppress(ConnectionError):  # the reason follows
            self._stream.write(f"@{command}\n@lpwd\n".encode())
            self._stream.flush()
        lines = list[str]()
        with suppress(ConnectionError):
            while line := self._stream.readline().decode(errors="replace"):
                if line.startswith(_END):
                    return "\n".join([*lines, self._errors()])
                lines.append(line.strip())
        raise OSError(self._errors() or "the SFTP connection was lost")

    def _errors(self) -> str:
        text = (self._private / _ERRORS).read_text(errors="replace").strip()
        (self._private / _ERRORS).write_text("")
        return text
