"""When a control node's screen may give a sign-in link: `console.json` in the home.

Until the first sign-in, anybody at the keyboard gets one. Afterwards the screen must ask, and the
operators are notified. The link comes after a delay or with their consent, unless they refuse.
"""

from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Literal

from fleet.base.frozen import Frozen
from standalone.base.atomic_files import atomic_write

DELAY_SECONDS = 600
_READY_FOR = timedelta(minutes=10)
_REFUSED_FOR = timedelta(hours=1)
_FREE_AFTER_RESTORE = timedelta(hours=2)
_NEVER = datetime(9999, 1, 1, tzinfo=UTC)

Phase = Literal["free", "closed", "notifying", "waiting", "ready", "refused"]
"""`free`: nobody has signed in. `closed`: nothing is asked. `notifying`: the screen has asked, but
the notification is not queued yet, so the delay has not begun. `ready`: one link may be taken."""


class ConsoleLink(Frozen):
    """The phase, and when it ends by itself. `asked_at` identifies a request."""

    phase: Phase = "closed"
    until: datetime | None = None
    asked_at: datetime | None = None

    @property
    def is_asked(self) -> bool:
        return self.phase in {"notifying", "waiting", "ready"}

    def at(self, now: datetime) -> ConsoleLink:
        """The state at `now`, after any phases that have expired. Pure."""
        if self.until is None or now < self.until:
            return self
        return self.allowed(self.until).at(now) if self.phase == "waiting" else ConsoleLink()

    def notified(self, due: datetime) -> ConsoleLink:
        return ConsoleLink(phase="waiting", until=due, asked_at=self.asked_at)

    def allowed(self, now: datetime) -> ConsoleLink:
        return ConsoleLink(phase="ready", until=now + _READY_FOR, asked_at=self.asked_at)

    def refused(self, now: datetime) -> ConsoleLink:
        return ConsoleLink(phase="refused", until=now + _REFUSED_FOR, asked_at=self.asked_at)


BEFORE_FIRST_SIGN_IN = ConsoleLink(phase="free", until=_NEVER)


def after_restore(now: datetime, *, is_from_page: bool) -> ConsoleLink:
    """The state after a restore.

    A restore from the page signs out the operator who began it, so the screen gives links freely
    for a while.
    """
    if is_from_page:
        return ConsoleLink(phase="free", until=now + _FREE_AFTER_RESTORE)
    return ConsoleLink()


def read(home: Path) -> ConsoleLink | None:
    """None if nothing is stored. A damaged file counts as closed."""
    path = home / "console.json"
    return (ConsoleLink.from_file(path) or ConsoleLink()) if path.exists() else None


def write(home: Path, state: ConsoleLink) -> None:
    """Store the state. Raises OSError."""
    atomic_write(home / "console.json", state.model_dump_json())
