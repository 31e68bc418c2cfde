"""The tunnels to the cluster's experts."""

import socket

import pytest

from agent_app.routing.cluster_experts import _is_open


def test_a_tunnel_is_checked_without_a_connection() -> None:
    """distributed-llama exits on a connection that has no request."""
    with socket.create_server(("127.0.0.1", 0)) as ssh:
        port = ssh.getsockname()[1]
        assert _is_open(port)
        ssh.setblocking(False)
        with pytest.raises(BlockingIOError):
            ssh.accept()
        with socket.create_connection(("127.0.0.1", port)):
            ssh.setblocking(True)
            ssh.accept()[0].close()  # leaves the port in TIME_WAIT
    assert not _is_open(port)
