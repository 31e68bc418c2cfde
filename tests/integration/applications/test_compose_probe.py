"""Whether a port speaks HTTP, with real sockets on loopback."""

import socket
from socketserver import BaseRequestHandler, ThreadingTCPServer
from threading import Thread

import front
import pytest


@pytest.mark.parametrize(
    ("reply", "expected"),
    [(b"HTTP/1.1 401 No\r\n\r\n", True), (b"SSH-2.0-x\r\n", False), (b"", False)],
)
def test_any_status_is_http_but_no_other_reply(reply, expected):
    class Handler(BaseRequestHandler):
        def handle(self):
            self.request.recv(4096)
            self.request.sendall(reply)

    with ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever, args=[0.01], daemon=True).start()
        found = front.speaks_http("shop", "127.0.0.1", server.server_address[1], 30)
        server.shutdown()
    assert expected is found


def test_a_closed_or_mute_port_may_still_be_starting():
    with socket.socket() as port:
        port.bind(("127.0.0.1", 0))
        assert front.speaks_http("shop", "127.0.0.1", port.getsockname()[1], 0.1) is None
        port.listen()
        assert front.speaks_http("shop", "127.0.0.1", port.getsockname()[1], 0.1) is None
