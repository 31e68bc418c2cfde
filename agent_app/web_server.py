"""The agent's web server: uvicorn in a thread of its own, with its own event loop.

A busy pipeline cannot block the web UI, and a slow client cannot block the pipeline. Work on the
agent's loop is awaited through `Services.on_main`.
"""

import logging
import socket
import threading
from typing import Any

import uvicorn

from agent_app.web.app import create_app
from agent_app.web.context import Services
from agent_app.web.socket import LARGEST_MESSAGE
from fleet.base.host.listening import listen
from fleet.base.web.server import Server
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

log = logging.getLogger(__name__)

START_SECONDS = 30.0
STOP_SECONDS = 8.0
_GRACE_SECONDS = 3
_SOCKET_PING_SECONDS = 20.0


class WebServer:
    """Serves the web UI, the API, `/ws`, `/mcp` and the gateway for third-party clients."""

    def __init__(self, services: Services) -> None:
        self.app = create_app(services)
        self._settings = services.settings
        self._server: _Server | None = None
        self._thread: threading.Thread | None = None
        self._listener: socket.socket | None = None

    def start(self) -> None:
        """Start the server and return once it listens.

        Raises SetupFailed if the address cannot be bound or the application does not start.
        """
        settings = self._settings
        listener = listen(
            settings.agent_host, settings.agent_port, server="agent", setting="MUSTER_AGENT"
        )
        server = _Server(_config(self.app, settings), self.app.state.web.closing)
        self._listener, self._server = listener, server
        self._thread = threading.Thread(
            target=server.serve_forever, args=(listener,), name="web", daemon=True
        )
        self._thread.start()
        server.settled.wait(START_SECONDS)
        if not server.started:
            self.stop()
            raise SetupFailed(
                f"The agent's web server did not start: {server.failure or 'it took too long'}.",
                remedy="See the agent's log for details.",
            )
        log.info("the agent listens on %s", settings.agent_url)

    def stop(self, seconds: float = STOP_SECONDS) -> None:
        """Close streams and sockets, finish open requests and stop; blocks for about `seconds`
        at most. From the agent's loop, use `asyncio.to_thread`: open requests may need that
        loop."""
        thread, server = self._thread, self._server
        if server is not None and thread is not None:
            server.should_exit = True
            thread.join(seconds)
            if thread.is_alive():
                server.force_exit = True
                thread.join(2.0)
        if self._listener is not None:
            self._listener.close()


class _Server(Server):
    """A uvicorn server that signals when it has started and when it shuts down."""

    def __init__(self, config: uvicorn.Config, closing: Any) -> None:
        super().__init__(config)
        self.settled = threading.Event()
        self.failure: str = ""
        self._closing = closing

    def serve_forever(self, listener: socket.socket) -> None:
        try:
            self.run(sockets=[listener])
        except SystemExit:
            self.failure = "its application failed"
        except Exception as error:
            log.exception("the web server failed")
            self.failure = type(error).__name__
        finally:
            self.settled.set()

    async def startup(self, sockets: list[socket.socket] | None = None) -> None:
        await super().startup(sockets)
        self.settled.set()

    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        self._closing.set()
        await super().shutdown(sockets)


def _config(app: Any, settings: Settings) -> uvicorn.Config:
    return uvicorn.Config(
        app,
        access_log=False,
        log_config=None,
        # Forwarded client addresses are accepted from trusted proxies only.
        proxy_headers=bool(settings.trusted_proxies),
        forwarded_allow_ips=list(settings.trusted_proxies),
        server_header=False,
        ws_max_size=LARGEST_MESSAGE,
        ws_ping_interval=_SOCKET_PING_SECONDS,
        ws_ping_timeout=_SOCKET_PING_SECONDS,
        timeout_graceful_shutdown=_GRACE_SECONDS,
    )
