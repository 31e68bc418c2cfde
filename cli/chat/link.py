"""The terminal's connection to the agent: signals over WebSocket, approval decisions over HTTP.

Signals are queued in order for one reader. After a disconnect, the link reconnects and resumes
after the last signal. If the agent restarted meanwhile, a `restarted` signal comes first, then all
signals of the new agent.
"""

import contextlib
import json
import queue
import threading
from collections.abc import Mapping
from functools import cached_property
from pathlib import Path
from types import TracebackType
from typing import TYPE_CHECKING, Any, Self
from urllib.parse import urlencode

from websockets.exceptions import ConnectionClosed, InvalidHandshake, InvalidStatus, InvalidURI

from cli.chat.websocket import WebSocket
from clients.agent_tls import tls_context, untrusted
from standalone.base.errors import MusterError, SetupFailed

if TYPE_CHECKING:
    import httpx

_OPEN_SECONDS = 10.0
_LARGEST = 8 * 1024 * 1024
_RECONNECT_SECONDS = 1.0
_MOST_TRIES = 30
_UNAUTHORIZED, _FORBIDDEN = 401, 403

Signal = dict[str, Any]


class AgentRefused(MusterError):
    """The agent refused a request; the detail is the agent's explanation."""

    slug = "agent-refused"
    title = "The agent refused"


class Link:
    """A connection to the agent at `url`. Raises SetupFailed if the agent does not answer."""

    def __init__(self, url: str, key: str, conversation: str, ca_file: Path | None = None) -> None:
        self.conversation = conversation
        self.signals: queue.SimpleQueue[Signal | None] = queue.SimpleQueue()
        self._url = url
        self._headers = {"Authorization": f"Bearer {key}"}
        self._tls = tls_context(ca_file) if url.startswith("https:") else None
        self._seq: int | None = None
        self._epoch: str | None = None
        self._closing = threading.Event()
        self._socket: WebSocket | None = None
        self._reader = threading.Thread(target=self._read_all, name="agent", daemon=True)

    def __enter__(self) -> Self:
        try:
            self._socket = self._go_on()
        except SetupFailed, ValueError:
            # This waits longer for a busy agent, and tells a bad URL from a bad certificate.
            self.get("/api/status")
            self._socket = self._go_on()
        self._reader.start()
        return self

    def __exit__(
        self,
        kind: type[BaseException] | None,
        error: BaseException | None,
        trace: TracebackType | None,
    ) -> None:
        self._closing.set()
        if self._socket is not None:
            self._socket.close()
        if "_http" in vars(self):
            self._http.close()

    @cached_property
    def status(self) -> Any:
        """The agent's status. Raises like `get`."""
        return self.get("/api/status")

    @cached_property
    def _http(self) -> httpx.Client:
        import httpx  # slow, and most messages need only the WebSocket

        return httpx.Client(
            base_url=self._url,
            headers=self._headers,
            verify=self._tls or True,
            trust_env=False,
            timeout=30.0,
        )

    def say(self, text: str, message_id: str) -> None:
        """Send a chat message; its `reply` signal identifies the turn. Raises SetupFailed."""
        said = {"type": "chat", "id": message_id, "text": text, "conversation": self.conversation}
        try:
            assert self._socket is not None  # noqa: S101 - opened on entering
            self._socket.send(json.dumps(said))
        except ConnectionClosed as error:
            raise SetupFailed(
                "The connection to the agent broke.", remedy="Send your message again in a moment."
            ) from error

    def draft(self, text: str) -> None:
        """Let the model read a message that is being typed. It does no harm if this fails."""
        typed = {"type": "draft", "text": text, "conversation": self.conversation}
        with contextlib.suppress(ConnectionClosed):
            if self._socket is not None:
                self._socket.send(json.dumps(typed))

    def get(self, path: str, **params: Any) -> Any:
        """Send a GET request and decode the response. Raises AgentRefused and SetupFailed."""
        return self.ask("GET", path, params=params)

    def post(self, path: str, body: Mapping[str, Any] | None = None) -> Any:
        """Send a POST request and decode the response. Raises AgentRefused and SetupFailed."""
        return self.ask("POST", path, json=dict(body) if body is not None else None)

    def ask(self, method: str, path: str, **parts: Any) -> Any:
        """Send a request with httpx's `parts`, and decode the response. Raises like `get`."""
        import httpx

        try:
            answer = self._http.request(method, path, **parts)
        except (httpx.TransportError, httpx.InvalidURL) as error:
            raise untrusted(self._url, error) or self._away(type(error).__name__) from error
        try:
            said = answer.json() if answer.content else None
        except ValueError:
            said = None
        if answer.is_success:
            return said
        problem = said if isinstance(said, dict) else {}
        detail = str(problem.get("detail") or f"HTTP status {answer.status_code}.")
        if answer.status_code in {_UNAUTHORIZED, _FORBIDDEN} and path == "/api/status":
            raise _key_refused(detail)
        raise AgentRefused(detail, remedy=str(problem.get("remedy") or ""))

    def _go_on(self) -> WebSocket:
        """Reconnect and resume after the last signal received. Raises SetupFailed."""
        socket = self._connect()
        try:
            epoch = json.loads(socket.recv(_OPEN_SECONDS))["epoch"]
        except (ConnectionClosed, TimeoutError) as error:
            raise self._away(type(error).__name__) from error
        known, self._epoch = self._epoch, epoch
        if known in {None, epoch}:
            return socket
        # The agent was restarted, so its signals are numbered from the beginning.
        socket.close()
        self._seq = 0
        self.signals.put({"kind": "restarted"})
        return self._go_on()

    def _connect(self) -> WebSocket:
        since = {} if self._seq is None else {"since": self._seq}
        query = urlencode({"conversation": self.conversation, **since})
        address = f"ws{self._url.removeprefix('http')}/ws?{query}"
        try:
            return WebSocket(
                address,
                additional_headers=self._headers,
                open_timeout=_OPEN_SECONDS,
                max_size=_LARGEST,
                ssl=self._tls,
            )
        except InvalidStatus as error:
            if error.response.status_code in {_UNAUTHORIZED, _FORBIDDEN}:
                raise _key_refused("The agent does not know this key.") from error
            raise self._away(f"HTTP status {error.response.status_code}") from error
        except (OSError, InvalidHandshake, InvalidURI) as error:
            raise self._away(type(error).__name__) from error

    def _away(self, why: str) -> SetupFailed:
        return SetupFailed(
            f"The agent at {self._url} is unreachable ({why}).",
            remedy="Start it with `./muster up`, or pass another agent's address with --url.",
        )

    def _read_all(self) -> None:
        """Queue every incoming signal; queue None if the connection is permanently lost."""
        while not self._closing.is_set():
            with contextlib.suppress(ConnectionClosed):
                assert self._socket is not None  # noqa: S101 - opened on entering
                while True:
                    signal = json.loads(self._socket.recv())
                    if "at" in signal:
                        self._seq = signal["seq"]
                    self.signals.put(signal)
            if self._closing.is_set() or not self._reconnect():
                break
        self.signals.put(None)

    def _reconnect(self) -> bool:
        self.signals.put({"kind": "lost"})
        for _ in range(_MOST_TRIES):
            if self._closing.wait(_RECONNECT_SECONDS):
                return False
            try:
                self._socket = self._go_on()
            except SetupFailed:
                continue
            self.signals.put({"kind": "found"})
            return True
        return False


def _key_refused(detail: str) -> SetupFailed:
    return SetupFailed(
        f"The agent refused the key: {detail}",
        remedy="`./muster up` creates a key for this host. To use another key file, pass "
        "--key-file.",
    )
