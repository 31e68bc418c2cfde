"""WebSocket tickets. Browsers cannot send a key in the handshake, so they get a ticket first.

A ticket is single-use and expires within seconds. Only its digest is stored.
"""

import secrets
import time
from collections import OrderedDict
from collections.abc import Callable
from typing import NamedTuple

from fleet.home.keys import digest_of

TICKET_SECONDS = 30
_MOST_TICKETS = 1_000


class Holder(NamedTuple):
    """Who asked for a ticket. `session` is the digest of a browser's cookie."""

    key_id: str
    session: str | None = None


class Tickets:
    """Issues and redeems tickets; used only on the web server's event loop."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._open: OrderedDict[str, tuple[float, Holder]] = OrderedDict()

    def issue(self, holder: Holder) -> str:
        """Issue a single-use ticket for `holder`, valid for TICKET_SECONDS."""
        self._drop_old()
        ticket = secrets.token_urlsafe(32)
        self._open[digest_of(ticket)] = (self._clock() + TICKET_SECONDS, holder)
        return ticket

    def redeem(self, ticket: str) -> Holder | None:
        """Consume a ticket and return its holder; None if it is unknown, used or expired."""
        found = self._open.pop(digest_of(ticket), None)
        if found is None or found[0] < self._clock():
            return None
        return found[1]

    def _drop_old(self) -> None:
        now = self._clock()
        while self._open:
            oldest = next(iter(self._open))
            if len(self._open) < _MOST_TICKETS and self._open[oldest][0] >= now:
                return
            del self._open[oldest]
