"""Answer the program that runs restic on a volume's machine. The machine is not trusted.

It may read the volume's own repository and, for a backup, add data and one snapshot. A file's name
must be the hash of its content, so nothing can be overwritten, and no request deletes.
"""

import hashlib
import json
import re
from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import UTC, datetime

from clients.repository_files.files import Files
from fleet.backups.volume_backups import Survey
from fleet.base.frozen import Frozen
from fleet.base.sizes import size_text
from standalone.base import progress
from standalone.base.remote_text import sanitize
from standalone.member.volume_backup.link import Message

_KINDS = ("data", "index", "keys", "locks", "snapshots")
_NAME = re.compile(rf"config|({'|'.join(_KINDS)})/[0-9a-f]{{64}}")


class Pause(Frozen):
    """Freeze these `allocations`, and other users of the volume except the `spared` ones."""

    seconds: float
    allocations: tuple[str, ...] = ()
    spared: tuple[str, ...] = ()
    jobs: tuple[str, ...] = ()

    def at_most(self, seconds: float) -> Pause:
        return self.model_copy(update={"seconds": min(self.seconds, seconds)})


@dataclass
class Reading:
    """The answers for a restore. Raises ValueError for a request that is not allowed."""

    files: Files
    show: Callable[[str], None]
    moved_bytes: int = 0
    _state: str = ""

    def __call__(self, request: Message, body: bytes) -> tuple[Message, bytes]:
        answer, content = self._answer(request, body)
        self.moved_bytes += len(body) + len(content)
        text = ", ".join(filter(None, (self._state, f"{size_text(self.moved_bytes)} transferred")))
        self.show(text)
        progress.report(text)
        return answer, content

    def _answer(self, request: Message, _body: bytes, /) -> tuple[Message, bytes]:
        match request:
            case {"what": "list", "kind": kind} if kind in _KINDS:
                return {}, json.dumps(self.files.listing(kind)).encode()
            case {
                "what": "read",
                "name": str(name),
                "start": int(start),
                "end": int() | None as end,
            }:
                if _NAME.fullmatch(name) and 0 <= start <= (end or start) < 2**32:
                    content = self.files.read(name, start, end)
                    return {"exists": content is not None}, content or b""
            case {"what": "progress", "text": str(text)}:
                self._state = sanitize(text, 40)
                return {}, b""
        raise ValueError(f"the request {str(request)[:100]} is not allowed")


@dataclass(kw_only=True)
class Saving(Reading):
    """The answers for a backup. `inspect` may refuse the folder; `on_pause` gets `is_over`.

    `newest` returns the id of the repository's newest snapshot, or nothing.
    """

    machine: str
    tags: str
    inspect: Callable[[Survey], None]
    on_pause: Callable[[bool], None]
    newest: Callable[[], str]
    survey: Survey | None = None
    times: list[datetime] = field(default_factory=list)
    """That of each pass. If the pause fails, an earlier pass than the last is kept."""
    added_bytes: int = 0
    snapshot: tuple[str, bytes] | None = None
    """Its name and content. The caller examines it, and then adds it."""

    def _answer(self, request: Message, body: bytes, /) -> tuple[Message, bytes]:
        match request:
            case {"what": "add", "name": str(name)} if self.times and not self.snapshot:
                self._add(name, body)
            case {"what": "inspect"}:
                self.survey = Survey.model_validate(request)
                self.inspect(self.survey)
            case {"what": "options"} if self.survey:
                self.times.append(datetime.now(UTC))
                tags = f"--tag={self.tags},size:{self.survey.size},files:{self.survey.files}"
                time = f"--time={self.times[-1]:%F %T.%f}"
                return {"options": [tags, time, f"--host={self.machine}"]}, b""
            case {"what": "parent"}:
                return {"snapshot": self.newest()}, b""
            case {"what": "pause", "is_over": bool(is_over)}:
                self._state = "" if is_over else "its jobs are paused"
                self.on_pause(is_over)
            case _:
                return super()._answer(request, body)
        return {}, b""

    def _add(self, name: str, content: bytes) -> None:
        kind, _, digest = name.partition("/")
        is_intact = digest == hashlib.sha256(content).hexdigest()
        if kind not in {"data", "index", "snapshots"} or not is_intact:
            raise ValueError(f"adding {name[:100]!r} with this content is not allowed")
        self.added_bytes += len(content)
        if kind == "snapshots":
            self.snapshot = name, content
        else:
            self.files.add(name, content)
