"""`python -m lab.control_node_page`: serve the page of the laboratory's control node on loopback.

Browsers cannot reach the control node's network namespace. This proxy forwards connections from the
address where `up`'s agent would listen to the control node's HTTPS. The proxy verifies the
certificate itself, so the browser shows no warning.
"""

import asyncio
import socket
import ssl
from contextlib import suppress
from pathlib import Path

from fleet.base.host.listening import listen
from fleet.base.host.namespaces import connect
from fleet.home.settings import Settings, load_settings
from lab.addresses import lab_names
from lab.control_node import NAME
from lab.machine import get_machine
from standalone.base.errors import MusterError, SetupFailed

_AUTHORITY = "var/lib/muster/ca/ca.crt"
_HTTPS_PORT = 443
_CONNECT_SECONDS = 10.0
_CHUNK = 65_536


def reach(settings: Settings) -> tuple[socket.socket, ssl.SSLContext, str]:
    """Connect to the control node. Returns the socket, its TLS settings, and the node's address.

    Raises MusterError or OSError while the control node is not running or not set up.
    """
    node = get_machine(settings, NAME)
    if node.leader_pid is None:
        raise SetupFailed(f"{NAME} is not running.", remedy="`./muster up` starts it.")
    trusted = ssl.create_default_context(cafile=Path(f"/proc/{node.leader_pid}/root", _AUTHORITY))
    netns = lab_names(settings.home).netns
    return (
        connect(netns, node.address, _HTTPS_PORT, timeout=_CONNECT_SECONDS),
        trusted,
        node.address,
    )


async def serve(settings: Settings) -> None:
    """Forward connections until this process ends."""
    listener = listen(
        settings.agent_host,
        settings.agent_port,
        server="control node's page",
        setting="MUSTER_AGENT",
    )

    async def pass_on(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            opened, trusted, address = await asyncio.to_thread(reach, settings)
            opened.setblocking(False)
            far_reader, far_writer = await asyncio.open_connection(
                sock=opened, ssl=trusted, server_hostname=address
            )
        except (OSError, MusterError) as error:
            print(f"{NAME} cannot be reached: {error}", flush=True)  # noqa: T201
            writer.close()
            return
        both = [_copy(reader, far_writer), _copy(far_reader, writer)]
        await asyncio.gather(*both)

    server = await asyncio.start_server(pass_on, sock=listener)
    async with server:
        await server.serve_forever()


async def _copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    """Copy until either side closes, then close the other side."""
    with suppress(OSError):
        while data := await reader.read(_CHUNK):
            writer.write(data)
            await writer.drain()
    writer.close()


if __name__ == "__main__":
    asyncio.run(serve(load_settings()))
