"""Browser sessions: a one-time link is exchanged for a session cookie.

The SHA-256 digests of links and cookies are stored in the agent's database and survive a restart.
This process is the only writer, so lookups are served from memory.
"""

import secrets
import sqlite3
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from urllib.parse import urlsplit

from agent_app.approvals.rows import moment
from agent_app.storage.store import Store
from fleet.home.keys import digest_of
from fleet.home.settings import Settings

LINK_SECONDS = 600
# People type a link from a control node's screen, so it has no characters that look alike.
_TYPED = "abcdefghijkmnpqrstuvwxyz23456789"
_SAFE_METHODS = frozenset({"GET", "HEAD", "OPTIONS"})


@dataclass(frozen=True)
class SignedIn:
    """A browser session. `token` is the cookie value, which only the browser stores."""

    token: str
    requester: str
    expires_at: datetime


class SignIns:
    """Manages sign-in links and browser sessions; used on the web server's event loop.

    `life` is the session lifetime in seconds; `clock` returns the time in UTC.
    """

    def __init__(
        self,
        store: Store,
        life: float,
        clock: Callable[[], datetime] = lambda: datetime.now(UTC),
    ) -> None:
        self._store = store
        self._life = timedelta(seconds=life)
        self._clock = clock
        self._known: dict[str, tuple[str, str]] = {}

    @property
    def is_empty(self) -> bool:
        """Whether there is no session, not even an expired one."""
        return not self._known

    async def load(self) -> None:
        """Load the stored sessions at startup."""
        rows = await self._store.execute("SELECT digest, requester, expires_at FROM sign_ins")
        self._known = {row["digest"]: (row["requester"], row["expires_at"]) for row in rows}

    async def make_link(self, requester: str) -> str:
        """Create a single-use sign-in token for `requester`, valid for LINK_SECONDS."""
        token, now = _link_token(), self._clock()
        row = (digest_of(token), requester, moment(now + timedelta(seconds=LINK_SECONDS)))

        def work(connection: sqlite3.Connection) -> None:
            connection.execute("DELETE FROM sign_in_links WHERE expires_at <= ?", (moment(now),))
            connection.execute("INSERT INTO sign_in_links VALUES (?, ?, ?)", row)

        await self._store.run(work)
        return token

    async def link_holder(self, link_token: str) -> str | None:
        """The requester that a link would sign in. This does not use it up."""
        query = "SELECT requester FROM sign_in_links WHERE digest = ? AND expires_at > ?"
        rows = await self._store.execute(query, (digest_of(link_token), moment(self._clock())))
        return rows[0]["requester"] if rows else None

    async def exchange(self, link_token: str) -> SignedIn | None:
        """Redeem a one-time link; None if it is unknown, used or expired."""
        now, digest = moment(self._clock()), digest_of(link_token)

        query = "DELETE FROM sign_in_links WHERE digest = ? RETURNING requester, expires_at"
        valid = [
            row for row in await self._store.execute(query, (digest,)) if row["expires_at"] > now
        ]
        return await self.sign_in(valid[0]["requester"]) if valid else None

    async def sign_in(self, requester: str) -> SignedIn:
        """Sign a browser in; committed when this returns."""
        now = self._clock()
        made = SignedIn(secrets.token_urlsafe(32), requester, now + self._life)
        row = (digest_of(made.token), requester, moment(made.expires_at))

        def work(connection: sqlite3.Connection) -> None:
            connection.execute("DELETE FROM sign_ins WHERE expires_at <= ?", (moment(now),))
            connection.execute("INSERT INTO sign_ins VALUES (?, ?, ?)", row)

        await self._store.run(work)
        self._known = {d: each for d, each in self._known.items() if each[1] > moment(now)}
        self._known[row[0]] = row[1:]
        return made

    async def sign_out(self, token: str) -> None:
        """End a browser's session and invalidate its cookie."""
        digest = digest_of(token)
        self._known.pop(digest, None)
        await self._store.execute("DELETE FROM sign_ins WHERE digest = ?", (digest,))

    def holder(self, token: str) -> str | None:
        """The requester that this cookie belongs to; None if it is unknown or expired."""
        return self.holder_of_digest(digest_of(token))

    def holder_of_digest(self, digest: str) -> str | None:
        """Like `holder`, for the digest of a cookie."""
        requester, expires_at = self._known.get(digest, ("", ""))
        return requester if expires_at > moment(self._clock()) else None


def _link_token() -> str:
    """100 random bits, in groups of four characters."""
    return "-".join("".join(secrets.choice(_TYPED) for _ in range(4)) for _ in range(5))


def cookie_name(settings: Settings) -> str:
    """The cookie's name. It includes the port, because browsers share cookies between the ports
    of a host and two agents would overwrite each other's. Pure.
    """
    return f"muster_{settings.agent_port}"


def sent_cookie(headers: Mapping[str, Sequence[str]], name: str) -> str | None:
    """Return a request's cookie value, or None if it is missing or duplicated. Pure."""
    pairs = [
        pair.strip().partition("=")
        for line in headers.get("cookie", ())
        for pair in line.split(";")
    ]
    values = [value for found, _, value in pairs if found == name]
    return values[0] or None if len(values) == 1 else None


def is_own_request(
    headers: Mapping[str, Sequence[str]], host: str, page_url: str, method: str | None
) -> bool:
    """CSRF check: whether the request came from our own page, so that its cookie counts. Pure.

    `method` is None for a WebSocket. SameSite is not enough: it ignores the port.
    """
    page = urlsplit(page_url)
    own = {f"http://{host.lower()}", f"https://{host.lower()}", f"{page.scheme}://{page.netloc}"}
    origins = headers.get("origin", ())
    if not origins and method not in _SAFE_METHODS:
        return False
    sites = headers.get("sec-fetch-site", ())
    return all(origin.lower() in own for origin in origins) and all(
        site in {"same-origin", "none"} for site in sites
    )
