"""List, change and copy an application's files. `standalone/member/` has the other end."""

import json
import re
import shlex
import tempfile
import zlib
from base64 import b64encode
from collections.abc import Iterable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from io import BufferedRWPair
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal

from clients.ssh.client import CLOSED, error_output
from fleet.applications import activity, bundle
from fleet.base.file_names import escaped, readable
from fleet.base.frozen import Frozen
from fleet.base.messages import has_message, localized
from fleet.base.processes.dialogue import dialogue
from fleet.cluster import volumes
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login
from fleet.machines.ssh_options import SSH_FAILED, connection_error, ssh_command
from standalone.base.errors import ConfigurationFailed, InvalidRequest, MusterError
from standalone.base.remote_text import sanitize
from standalone.member import application_files
from standalone.member.application_files import ANSWER, CHUNK, MOST_ENTRIES, REFUSAL

if TYPE_CHECKING:
    from fleet.applications.records import Version

_SILENT_SECONDS = 600  # an old disk flushes a large upload slowly
_LONGEST_ANSWER = 16 << 20


class FileEntry(Frozen):
    """`path` is as the container of `service` sees it, and `changed` is a Unix time.

    In `path`, the characters U+EF80 to U+EFFF stand for bytes that are not UTF-8.
    """

    service: str
    path: str
    kind: Literal["folder", "file", "link", "other"]
    size: int
    changed: int


class FileListing(Frozen):
    """A part of `total` entries. It is `cut` if more follow. A search that ran out of time
    `is_partial`.
    """

    entries: list[FileEntry]
    cut: bool
    total: int
    is_partial: bool


class FileFacts(Frozen):
    """A folder has the `size` and the newest change of the entries `inside` it, at any depth."""

    kind: Literal["folder", "file", "link", "other"]
    size: int
    changed: int
    inside: int


def volume_of(settings: Settings, name: str) -> volumes.Volume:
    """An application's volume. Raises InvalidRequest."""
    placement = volumes.read(settings)
    if name not in placement.applications:
        raise _unknown(settings, name)
    return placement.choose(name)


def deployed(settings: Settings, name: str) -> Version:
    """An application's present version. Raises InvalidRequest."""
    from fleet.applications import records  # noqa: PLC0415 - slow, and a copy does not need it

    if record := records.read(settings.home, name):
        return record.present
    raise _unknown(settings, name)


def _unknown(settings: Settings, name: str) -> MusterError:
    known = ", ".join(job_names.applications(settings.home)) or "-"
    return localized(InvalidRequest, "access-no-application", job=sanitize(name), known=known)


def ssh_to(settings: Settings, machine: Machine, *options: str) -> list[str]:
    """The ssh command line without the remote command. It forwards nothing."""
    *ssh, dashes, address = ssh_command(settings, machine)
    return [*ssh, *(f"-o{each}" for each in CLOSED), *options, dashes, address]


def sudo_on(settings: Settings, machine: Machine) -> list[str]:
    return [] if login(settings, machine).user == "root" else ["sudo", "--non-interactive"]


@dataclass(frozen=True)
class RemotePath:
    """A path in a container. Methods raise InvalidRequest, ConfigurationFailed or an SSH error."""

    settings: Settings
    machine: Machine
    volume: volumes.Volume
    path: str
    service: str = ""

    def __str__(self) -> str:
        return f"{self.volume.name}:{readable(self.path)}"

    def browse(self, search: str = "", offset: int = 0, limit: int = MOST_ENTRIES) -> FileListing:
        """A folder's entries, or those at any depth with `search` in their name.

        Those of the empty path are the mounts.
        """
        with self._asking("browse", search, offset, limit) as stream:
            found = _answer(stream)
            entries = [each | {"path": escaped(each["path"])} for each in found["entries"]]
            return FileListing.model_validate(found | {"entries": entries})

    def examine(self) -> FileFacts | None:
        """What is at this path. It refuses a path that cannot be deleted or renamed."""
        with self._asking("examine") as stream:
            found = _answer(stream)
            return FileFacts.model_validate(found) if found else None

    def delete(self, *, with_content: bool) -> None:
        with self.in_place(), self._asking("delete", with_content) as stream:
            _answer(stream)

    def rename(self, name: str) -> None:
        with self.in_place(), self._asking("rename", name) as stream:
            _answer(stream)

    def nested(self) -> list[str]:
        """The relative paths at which other mounts hide this folder's files."""
        with self._asking("nested") as stream:
            return list(map(str, _answer(stream)))

    @contextmanager
    def in_place(self) -> Iterator[None]:
        """No restore or move may begin in this block, and none may be under way."""
        with activity.in_place(self.settings, self.volume.name):
            if volume_of(self.settings, self.volume.name) != self.volume:
                raise localized(InvalidRequest, "access-moved", job=self.volume.name)
            yield

    @contextmanager
    def read(self) -> Iterator[tuple[int, Iterator[bytes]]]:
        """A file's size and content."""
        with self._asking("read") as stream:
            size = int(_answer(stream))
            yield size, _chunks(stream, size)

    def write(self, content: Iterable[bytes], size: int, *, replace: bool) -> None:
        """The file appears only once it is complete."""
        with self.in_place(), self._asking("write", size, replace) as stream:
            _answer(stream)
            stream.writelines(content)
            stream.flush()
            _answer(stream)

    def command(self, request: str, *arguments: object) -> list[str]:
        """The command line that calls a method of `files_member.Files`."""
        packed = b64encode(zlib.compress(Path(application_files.__file__).read_bytes())).decode()
        program = f'import base64, zlib; exec(zlib.decompress(base64.b64decode("{packed}")))'
        place = [self.volume.path, bundle.INSTALLED, self.path, self.service]
        remote = [*sudo_on(self.settings, self.machine), "python3", "-IB", "-Xutf8", "-c", program]
        remote.append(json.dumps([request, place, arguments]))
        return [*ssh_to(self.settings, self.machine), shlex.join(remote)]

    def failure(self, exit_code: int, stderr: bytes) -> MusterError:
        said = error_output(stderr)
        words = {"path": sanitize(str(self)), "machine": self.machine.name}
        found = re.search(rf"{REFUSAL}([a-z-]+)(.*)", said)
        if found and has_message(key := f"access-{found[1]}"):
            kind = ConfigurationFailed if found[1] in {"failed", "no-rsync"} else InvalidRequest
            return localized(kind, key, detail=sanitize(found[2].strip(), 2000), **words)
        if exit_code == SSH_FAILED:
            return connection_error(self.machine, re.sub(r"\nrsync.*", "", said))
        detail = sanitize(said[-600:], 600).rstrip(".") or "no answer"
        return localized(ConfigurationFailed, "access-failed", detail=detail, **words)

    @contextmanager
    def _asking(self, request: str, *arguments: object) -> Iterator[BufferedRWPair]:
        with tempfile.TemporaryFile() as errors:
            talk = dialogue(self.command(request, *arguments), _SILENT_SECONDS, errors)
            with talk as (ssh, stream), suppress(OSError, ValueError, EOFError):
                yield stream
                return
            errors.seek(0)
            raise self.failure(ssh.returncode, errors.read(CHUNK))


def _answer(stream: BufferedRWPair) -> Any:
    while line := stream.readline(_LONGEST_ANSWER):
        if line.startswith(ANSWER.encode()):  # a login script may print too
            return json.loads(line[len(ANSWER) :])
    raise EOFError


def _chunks(stream: BufferedRWPair, size: int) -> Iterator[bytes]:
    while size > 0:
        if not (data := stream.read(min(size, CHUNK))):
            raise EOFError
        size -= len(data)
        yield data
