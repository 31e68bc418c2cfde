"""A restore that the page asks root for: its state, its rules, and the agent's side of the socket.

The requests are `look` at a kit, `start` the backup that was found, and `forget`. Root's side is
`cli/control_node/page_restore.py`. The state is one file, whose name is a random ticket: nginx
serves it to whoever knows that name, also while Muster is stopped.
"""

import base64
import json
import re
import socket
from collections.abc import Sequence
from datetime import datetime
from pathlib import Path
from typing import Literal

from fleet.backups.local import lacks_place
from fleet.backups.repository import Repository
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.cluster import credentials
from fleet.cluster.jobs import names as job_names
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from standalone.base.errors import InvalidRequest, SetupFailed

SOCKET: Path = Settings.model_fields["restore_socket"].default
KIT_BYTES = 64 * 1024
LOOK_SECONDS = 300
# Not rclone, nor SFTP with the computer's own SSH settings: both can name a program to run.
_ADDRESS = re.compile(r"(/|(rest|s3|b2|azure|swift):)[^\x00-\x1f\x7f]*")
_ON_MACHINE = re.compile(r"sftp:\w[\w.-]*:/[\w./-]+", re.ASCII)
_WORD = re.compile(r"[\w:][\w.:-]*", re.ASCII)
_HOST_KEY = re.compile(r"[\w@.-]+ [\w+/=]+( [ -~]*)?", re.ASCII)


class Found(Frozen):
    """The backup that a kit leads to. `host` made it, and `own_host` is this computer."""

    backup: str
    time: datetime
    host: str
    own_host: str
    repository: str
    muster: str
    volumes: tuple[str, ...] = ()
    is_on_disk: bool = False


class Restoration(Frozen):
    """`step` is the command's present step. A `running` restore with an `error` tries again."""

    ticket: str
    found: Found
    state: Literal["offered", "running", "failed", "done"] = "offered"
    phase: Literal["prepare", "replace", "revive"] = "prepare"
    step: str = ""
    error: str = ""
    has_stopped_jobs: bool = False


class Request(Frozen):
    """`kit` is the file in base64, and `address` the new one of the machine with the backups."""

    action: Literal["look", "start", "forget"]
    kit: str = ""
    address: str = ""
    backup: str = ""


def state_folder(socket_path: Path = SOCKET) -> Path:
    return socket_path.with_suffix("")


def read(socket_path: Path = SOCKET) -> Restoration | None:
    """The present or last restore, if there is one."""
    files = state_folder(socket_path).glob("[0-9a-f]*")
    return next(filter(None, map(Restoration.from_file, files)), None)


def obstacle(settings: Settings, ready: Sequence[str]) -> str | None:
    """The message that says why the page cannot restore here; `ready` names the machines.

    A backup's playbook runs as root. So this computer must be one of Muster's machines, on which
    an operator can run commands as root anyway.
    """
    own = socket.gethostname()
    if not settings.restore_socket.exists():
        return "kit-restore-in-terminal"
    if (
        set(ready) - {own}
        or not lacks_place(settings)
        or credentials.is_formed(settings)
        or job_names.applications(settings.home)
        or rooms.read(settings)
    ):
        return "kit-restore-in-use"
    return None if own in ready else "kit-restore-not-ready"


def parse_kit(content: bytes) -> Repository:
    """A kit in any Unicode encoding. Pure. Raises InvalidRequest, which quotes nothing."""
    check_size(content)
    try:
        kit = Repository.model_validate(json.loads(content))
    except ValueError, RecursionError:
        raise localized(InvalidRequest, "kit-restore-no-kit") from None
    if not all(map(_is_plain, kit.both)) or (kit.second and kit.second.second):
        raise localized(InvalidRequest, "kit-restore-kind")
    return kit


def check_size(content: bytes) -> None:
    if len(content) > KIT_BYTES:
        raise localized(InvalidRequest, "kit-restore-too-large", size=KIT_BYTES // 1024)


def _is_plain(repository: Repository) -> bool:
    """Whether opening it can only read. A login's values become lines of ssh's configuration."""
    if any("\0" in each for each in (repository.password, *repository.environment.values())):
        return False
    if (login := repository.sftp) is None:
        return bool(_ADDRESS.fullmatch(repository.address))
    return bool(
        _ON_MACHINE.fullmatch(repository.address)
        and ".." not in repository.address
        and all(map(_WORD.fullmatch, (login.host, login.user)))
        and all(map(_HOST_KEY.fullmatch, login.host_keys))
    )


def look(settings: Settings, kit: bytes, address: str = "") -> None:
    """Have root open the kit's backups, and offer the newest. Raises MusterError."""
    check_size(kit)
    ask(settings, Request(action="look", kit=base64.b64encode(kit).decode(), address=address))


def ask(settings: Settings, request: Request) -> None:
    """The result is in the state. Raises MusterError."""
    if not settings.restore_socket.exists():
        raise localized(InvalidRequest, "kit-restore-in-terminal")
    try:
        with socket.socket(socket.AF_UNIX) as connection, connection.makefile("rb") as reader:
            connection.settimeout(LOOK_SECONDS)
            connection.connect(str(settings.restore_socket))
            connection.sendall(request.model_dump_json().encode() + b"\n")
            problem = json.loads(reader.readline())
    except OSError, ValueError:
        raise localized(SetupFailed, "kit-restore-silent") from None
    if problem:
        error = InvalidRequest(problem["detail"], remedy=problem["remedy"])
        error.translations = {code: (x, y) for code, (x, y) in problem["translations"].items()}
        raise error
