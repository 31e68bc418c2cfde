"""Whether this home is the fleet's one active Muster: `term.json` in the home.

A restore or a takeover begins a term, whose number is a fencing token. The active Muster writes its
term to the machines (`clients/ssh/fencing.py`) and the backups (`clients/restic_fencing.py`). One
that finds a later term there steps down. A home that was never restored has no file.
"""

import hashlib
import socket
import time
from contextlib import AbstractContextManager, suppress
from pathlib import Path

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.home.settings import Settings
from fleet.home.state.reading import DamagedFile, read_json
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import MusterError

FILE = "term.json"
_LOCK_SECONDS = 30.0


class NotActive(MusterError):
    slug = "not-active"
    title = "This is not the active Muster"


class Term(Frozen):
    """`holder` identifies a home on a computer. `url` is its page, if others can open that."""

    number: int = 0
    holder: str = ""
    host: str = ""
    url: str = ""

    @property
    def rank(self) -> tuple[int, str]:
        return self.number, self.holder


class Standing(Frozen):
    """A home's own term, and the one that has replaced it.

    `is_cut_off`: it reaches nobody, so its standby may have replaced it.
    """

    term: Term = Term()
    successor: Term | None = None
    is_trial: bool = False
    is_cut_off: bool = False
    is_damaged: bool = Field(default=False, exclude=True)

    @property
    def is_active(self) -> bool:
        return self.successor is None and not (self.is_trial or self.is_damaged or self.is_cut_off)

    def after(self, seen: Term, holder: str) -> Standing:
        """The standing of the home `holder` once it has seen a term. Pure."""
        if self.is_trial or self.is_damaged or seen.rank <= (self.successor or self.term).rank:
            return self
        # A later term of its own means that the home's files were rolled back.
        return self.model_copy(update={"term" if seen.holder == holder else "successor": seen})

    def reason(self) -> tuple[str, dict[str, str]]:
        """Why the home is not active: the kind of its condition, and the messages' values."""
        if successor := self.successor:
            return "stepped_down", {"host": successor.host, "url": successor.url or "none"}
        if self.is_cut_off:
            return "cut_off", {}
        return "term_damaged" if self.is_damaged else "trial_copy", {}


def read(settings: Settings) -> Standing:
    """A home whose file is damaged is not active: it may be a trial, or have been replaced."""
    try:
        return read_json(settings.home, settings.home / FILE, Standing) or Standing()
    except DamagedFile:
        return Standing(is_damaged=True)


def is_active(settings: Settings) -> bool:
    """Whether this home may change anything, as far as it knows."""
    return read(settings).is_active


def require_active(settings: Settings, *, or_trial: bool = False) -> None:
    """Raise NotActive, which says where to go, unless this home is active as far as it knows."""
    standing = read(settings)
    if standing.is_active or (or_trial and standing.is_trial):
        return
    kind, values = standing.reason()
    raise localized(NotActive, f"condition-{kind.replace('_', '-')}", **values)


def step_down(settings: Settings, host: str, url: str) -> None:
    """Record, in this home only, that Muster now runs on another host."""
    with _locked(settings):
        own = read(settings).term
        successor = Term(number=own.number + 1, host=host, url=url)
        write(settings.home, Standing(term=own, successor=successor))


def take_over(settings: Settings) -> None:
    """Make this home active, in a new term. The fleet learns of it once Muster runs."""
    with _locked(settings):
        write(settings.home, Standing(term=next_term(settings)))


def set_cut_off(settings: Settings, *, is_cut_off: bool) -> None:
    with _locked(settings):
        if not (standing := read(settings)).is_damaged:
            write(settings.home, standing.model_copy(update={"is_cut_off": is_cut_off}))


def may_speak(settings: Settings) -> bool:
    """Whether rooms may listen and reminders ring: not while another Muster may do the same."""
    standing = read(settings)
    return standing.is_active or standing.is_damaged


def observe(settings: Settings, seen: Term) -> Standing:
    """Take note of an authentic term, and step down if it is a later one of another home."""
    if seen.rank > read(settings).term.rank:
        with _locked(settings):
            before = read(settings)
            if (standing := before.after(seen, _holder(settings))) != before:
                write(settings.home, standing)
    return read(settings)


def next_term(settings: Settings, after: int = 0) -> Term:
    """A term of this home, later than the number `after` and than all that it knows.

    The number is at least the present time, since an old backup knows nothing of later terms.
    """
    standing = read(settings)
    known = max(after, standing.term.number, (standing.successor or standing.term).number)
    return Term(
        number=max(known + 1, time.time_ns() // 1_000_000),
        holder=_holder(settings),
        host=socket.gethostname(),
        url=f"{settings.agent_page_url}/" if settings.agent_public_url else "",
    )


def write(home: Path, standing: Standing) -> None:
    atomic_write(home / FILE, standing.model_dump_json(indent=2) + "\n")


def _holder(settings: Settings) -> str:
    """The name alone is not enough: a control node's replacement has the same."""
    parts = [socket.gethostname(), str(settings.home.resolve())]
    with suppress(OSError):
        parts.append(Path("/etc/machine-id").read_text(encoding="utf-8"))
    return hashlib.sha256(ascii(parts).encode()).hexdigest()[:16]


def _locked(settings: Settings) -> AbstractContextManager[object]:
    return locks.exclusively(settings.locks_dir / "term.lock", what=FILE, timeout=_LOCK_SECONDS)
