"""Access control for HTTP and WebSockets, before all routes.

A request needs an API key whose role allows its route. Without keys access is denied, unless the
agent listens only on loopback and `agent_open_on_loopback` is set. The decisions are pure; `Access`
applies them.
"""

import ipaddress
import re
import time
from collections import OrderedDict, deque
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from urllib.parse import parse_qs, urlsplit

from starlette.types import ASGIApp, Message, Receive, Scope, Send
from starlette.websockets import WebSocketDisconnect

from agent_app.web import problems
from agent_app.web.auth.hosts import is_own_host, refusal_page
from agent_app.web.auth.roles import require_route
from agent_app.web.auth.sign_ins import SignIns, cookie_name, is_own_request, sent_cookie
from agent_app.web.auth.tickets import Holder, Tickets
from agent_app.web.problems import Closed, KeyNeeded, TooManyFailures, WrongPlace
from fleet.base.host.followed_addresses import present_url
from fleet.base.host.listening import is_loopback
from fleet.base.web.problems import Answer, respond
from fleet.cluster import standby
from fleet.home import active
from fleet.home.keys import Key, Keyring, digest_of
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest, MusterError

OPEN_PATHS = frozenset({"/", "/healthz"})
TRUST_PATHS = frozenset({"/trust", "/browser-ca.crt"})
SESSION_PATH = "/session"
_STATIC = "/static/"
_ACCESS_ENDED = "The key was revoked, or the session has ended."
KEY = "muster.key"
SESSION = "muster.session"
"""In the ASGI scope of a signed-in browser: the digest of its cookie."""
LOCAL = Key(id="local", name="local", outside=True)
FAILURES = 20
FAILURE_SECONDS = 60.0
_SOURCES = 10_000
_HOST = re.compile(r"(?P<name>\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9._-]+)(?::(?P<port>[0-9]{1,5}))?")


def key_of(scope: Scope) -> Key:
    """Return the API key that authenticated the request."""
    return scope[KEY]


def judge_host(
    hosts: Sequence[str],
    listens_on: str,
    origins: Sequence[str],
    is_own: Callable[[str], bool] = lambda _: False,
    *,
    on_lan: bool = False,
) -> MusterError | None:
    """Validate a request's Host headers and return the problem, or None. Pure.

    An outside hostname that resolves to loopback or to the LAN indicates a DNS rebinding attack.
    Where the owner chose another address to listen on, its names are unknown, and all are accepted.
    """
    if len(hosts) != 1 or not (match := _HOST.fullmatch(hosts[0])):
        return InvalidRequest("A request must name one host.", remedy="Send one Host header.")
    allowed = {origin.partition("://")[2].lower() for origin in origins}
    if not (on_lan or is_loopback(listens_on)):
        return None
    if is_loopback(match["name"]) or hosts[0].lower() in allowed or is_own(match["name"]):
        return None
    return WrongPlace(
        "Muster does not answer under that host name.",
        remedy="`./muster sign-in` prints its address. If the name is yours, add its origin, "
        "such as https://agent.example, to MUSTER_AGENT_ORIGINS.",
    )


def judge_origin(sent: Sequence[str], host: str, origins: Sequence[str]) -> MusterError | None:
    """Validate a request's Origin headers and return the problem, or None. Pure.

    Non-browser clients send no Origin. A browser's Origin must be the agent's own or one of
    `origins`.
    """
    own = {f"http://{host.lower()}", f"https://{host.lower()}"}
    allowed = own | {origin.lower().rstrip("/") for origin in origins}
    if all(origin.lower() in allowed for origin in sent):
        return None
    return WrongPlace(
        "This request came from another site's page.",
        remedy="If that page is yours, add its origin to MUSTER_AGENT_ORIGINS.",
    )


def sent_key(headers: Mapping[str, Sequence[str]]) -> str | None:
    """Extract the key from a request with exactly one `Authorization: Bearer` header. Pure."""
    values = headers.get("authorization", ())
    scheme, _, key = values[0].strip().partition(" ") if len(values) == 1 else ("", "", "")
    return key.strip() or None if scheme.lower() == "bearer" else None


def is_open(settings: Settings) -> bool:
    """Whether programs on this host need no API key. Pure."""
    return (
        not settings.agent_keys
        and settings.agent_open_on_loopback
        and is_loopback(settings.agent_host)
    )


def own_origins(settings: Settings) -> tuple[str, ...]:
    """The allowed origins besides the request's own host: the configured ones and the page's."""
    url = settings.agent_public_url
    page = urlsplit(url) if url else None
    origins = (*settings.agent_origins, *([f"{page.scheme}://{page.netloc}"] if page else ()))
    return tuple(present_url(origin, settings.lan_addresses) for origin in origins)


def _is_opening_a_page(scope: Scope) -> bool:
    headers = headers_of(scope)
    wants_html = "text/html" in "".join(headers.get("accept", ()))
    return scope.get("method") == "GET" and wants_html and "origin" not in headers


def _is_for_everybody(scope: Scope) -> bool:
    path = scope["path"]
    is_listed = path in OPEN_PATHS or path in TRUST_PATHS
    return scope["type"] == "http" and (is_listed or path.startswith(_STATIC))


def _is_signing_in(scope: Scope) -> bool:
    return scope.get("method") == "POST" and scope["path"] == SESSION_PATH


class Failures:
    """Counts failed authentications per source over the last minute, in bounded memory."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self._clock = clock
        self._times: OrderedDict[str, deque[float]] = OrderedDict()
        self._proven: OrderedDict[tuple[str, str], None] = OrderedDict()

    def blocked_for(self, source: str, key: str) -> float:
        """How many seconds `source` must wait; a valid key is never delayed."""
        times = self._times.get(source)
        if times is None or (source, key) in self._proven:
            return 0.0
        while times and times[0] <= self._clock() - FAILURE_SECONDS:
            times.popleft()
        return times[0] + FAILURE_SECONDS - self._clock() if len(times) >= FAILURES else 0.0

    def failed(self, source: str) -> None:
        self._times.setdefault(source, deque(maxlen=FAILURES)).append(self._clock())
        self._times.move_to_end(source)
        if len(self._times) > _SOURCES:
            self._times.popitem(last=False)

    def succeeded(self, source: str, key: str) -> None:
        self._proven[source, key] = None
        self._proven.move_to_end((source, key))
        if len(self._proven) > _SOURCES:
            self._proven.popitem(last=False)


class Access:
    """ASGI middleware that rejects a request, or adds its API key to the ASGI scope."""

    def __init__(
        self,
        app: ASGIApp,
        *,
        settings: Settings,
        tickets: Tickets,
        sign_ins: SignIns | None = None,
    ) -> None:
        self._app = app
        self._settings = settings
        self._keys = Keyring(settings)
        self._tickets = tickets
        self._sign_ins = sign_ins
        self._failures = Failures()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] not in {"http", "websocket"}:
            await self._app(scope, receive, send)
            return
        try:
            if key := self._admit(scope):
                require_route(key, scope.get("method", "WEBSOCKET"), scope["path"])
                scope[KEY] = key
        except MusterError as error:
            if isinstance(error, WrongPlace) and _is_opening_a_page(scope):
                await refusal_page(self._settings, headers_of(scope))(scope, receive, send)
                return
            answer = problems.answer_to(error) or problems.UNEXPECTED
            await refuse(answer, scope, receive, send)
            return
        if key and scope["type"] == "websocket" and key is not LOCAL:
            holder = Holder(key.id, scope.get(SESSION))
            socket = _RevocableSocket(lambda: self._valid_key(holder) == key, receive, send)
            receive = socket.receive
            if key.revocable or holder.session:  # the others never lose the right to listen
                send = socket.send
        await self._app(scope, receive, send)

    def _valid_key(self, holder: Holder) -> Key | None:
        """The holder's key, unless it was revoked or the holder's browser session has ended."""
        has_ended = holder.session is not None and not (
            self._sign_ins and self._sign_ins.holder_of_digest(holder.session)
        )
        if has_ended or standby.may_have_taken_over(self._settings):
            return None
        return self._keys.get(holder.key_id)

    def _is_own_host(self, name: str) -> bool:
        # Any device can point a .local name at loopback, where an open agent asks for no key.
        return not is_open(self._settings) and is_own_host(self._settings, name)

    def _admit(self, scope: Scope) -> Key | None:
        """Return the request's key, or None for a public route. Raises if access is denied."""
        headers = headers_of(scope)
        hosts, settings = headers.get("host", []), self._settings
        origins = own_origins(settings)
        wrong = judge_host(
            hosts,
            settings.agent_host,
            origins,
            self._is_own_host,
            on_lan=bool(settings.lan_addresses),
        ) or judge_origin(headers.get("origin", []), hosts[0], origins)
        if wrong is not None:
            raise wrong
        if _is_for_everybody(scope):
            return None
        if standby.may_have_taken_over(settings):
            active.require_active(settings)
        if is_open(settings):
            return self._keys.authenticate(sent_key(headers) or "") or LOCAL
        if _is_signing_in(scope) and "authorization" not in headers:
            return None
        return self._signed_in(scope, headers) or self._holder(scope, headers)

    def _signed_in(self, scope: Scope, headers: Mapping[str, Sequence[str]]) -> Key | None:
        """Return the key behind the browser's session, or None. A key in the header takes
        precedence, and revoking a key ends its sessions.
        """
        settings = self._settings
        token = sent_cookie(headers, cookie_name(settings))
        if token is None or self._sign_ins is None or "authorization" in headers:
            return None
        method = scope.get("method")
        if not is_own_request(headers, headers["host"][0], settings.agent_page_url, method):
            return None
        key = self._keys.get(self._sign_ins.holder(token))
        if key is not None:
            scope[SESSION] = digest_of(token)
        return key

    def _holder(self, scope: Scope, headers: Mapping[str, Sequence[str]]) -> Key:
        if not self._keys.listing():
            raise Closed(
                "No key is set, so the agent rejects all API requests.",
                remedy="`./muster up` creates a key. Or run `./muster key create`, add the SHA-256 "
                "digest it prints to the environment variable PIECAT_API_KEYS, and restart the "
                "agent.",
            )
        source = source_of(scope)
        key, ticket = sent_key(headers), sent_ticket(scope)
        # A ticket cannot be guessed, so wrong keys of others must not delay it.
        redeemed = self._tickets.redeem(ticket) if key is None and ticket else None
        if redeemed and (holder := self._valid_key(redeemed)):
            scope[SESSION] = redeemed.session
            return holder
        wait = self._failures.blocked_for(source, digest_of(key or ""))
        if wait > 0:
            raise TooManyFailures(
                f"{FAILURES} wrong keys came from this address within {FAILURE_SECONDS:.0f} s.",
                remedy=f"Wait {wait:.0f} s and send the right key.",
                retry_after=max(1, round(wait)),
            )
        if key and (holder := self._keys.authenticate(key)):
            self._failures.succeeded(source, digest_of(key or ""))
            return holder
        if key is not None or ticket is not None:
            self._failures.failed(source)
        raise KeyNeeded(
            "The key is missing or unknown.",
            remedy="People sign in with the link that `./muster sign-in` prints. Programs send a "
            "key as `Authorization: Bearer <key>`; `./muster key create` makes one.",
        )


class _RevocableSocket:
    """A WebSocket that closes at its next message, in either direction, once its key is revoked
    or changed, or its browser session has ended.
    """

    def __init__(self, is_valid: Callable[[], bool], receive: Receive, send: Send) -> None:
        self._is_valid = is_valid
        self._receive = receive
        self._send = send

    async def receive(self) -> Message:
        message = await self._receive()
        if message["type"] == "websocket.receive" and await self._close_if_revoked():
            return {"type": "websocket.disconnect", "code": 1008}
        return message

    async def send(self, message: Message) -> None:
        if message["type"] == "websocket.send" and await self._close_if_revoked():
            raise WebSocketDisconnect(1008)
        await self._send(message)

    async def _close_if_revoked(self) -> bool:
        if self._is_valid():
            return False
        with suppress(RuntimeError, OSError):  # already closed
            await self._send({"type": "websocket.close", "code": 1008, "reason": _ACCESS_ENDED})
        return True


async def refuse(answer: Answer, scope: Scope, receive: Receive, send: Send) -> None:
    """Reject an HTTP request or WebSocket handshake with a problem document."""
    denial = "websocket.http.response" in scope.get("extensions", {})
    if scope["type"] == "websocket" and not denial:
        await send({"type": "websocket.close", "code": 1008, "reason": answer.title})
        return
    await respond(answer, scope)(scope, receive, send)


def headers_of(scope: Scope) -> dict[str, list[str]]:
    """The headers of a request, by lower-case name, each with all its values. Pure."""
    headers: dict[str, list[str]] = {}
    for name, value in scope["headers"]:
        headers.setdefault(name.decode("latin-1").lower(), []).append(value.decode("latin-1"))
    return headers


def sent_ticket(scope: Scope) -> str | None:
    """Extract the ticket from a WebSocket URL. Pure."""
    if scope["type"] != "websocket":
        return None
    query = parse_qs(scope.get("query_string", b"").decode("latin-1"), max_num_fields=20)
    return query.get("ticket", [None])[0]


def source_of(scope: Scope) -> str:
    """Return the client's rate-limit bucket: its IPv4 address or IPv6 /64 network. Pure."""
    try:
        address = ipaddress.ip_address((scope.get("client") or ("",))[0].partition("%")[0])
    except ValueError:
        return "unknown"
    if isinstance(address, ipaddress.IPv6Address):
        if address.ipv4_mapped:
            return str(address.ipv4_mapped)
        return str(ipaddress.ip_network((address, 64), strict=False))
    return str(address)
