"""Measure whether WebSocket clients that stop reading delay one that reads.

The peer is `websockets.broadcast`, which never waits for a client but buffers without limit.
"""

import asyncio
import json
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from anyio.from_thread import start_blocking_portal
from websockets.asyncio.client import connect
from websockets.asyncio.server import Server, broadcast, serve

from bench.figures import Figure, markdown, percentile
from tests.support.agent_web import web_stage

STALLED = 10
EVENTS = 500
# 8 MB per client, more than the kernel buffers, so that the server's writes do block.
_FILL_EVENTS, _FILL_TEXT = 500, "0 " * 8_000
_WATCH = json.dumps({"type": "watch", "paths": ["/api/models", "/api/todo"]})


def measure() -> list[Figure]:
    """Time events from publication to a reading client, without and with stalled clients."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as home, web_stage(Path(home)) as web:
        figures = _figures(
            "Muster",
            web.settings.agent_port,
            web.key,
            lambda text: web.hub.publish("delta", "bench", text=text),
        )
    with start_blocking_portal() as portal:
        server = portal.call(_peer)

        def publish(text: str) -> None:
            message = json.dumps({"kind": "delta", "data": {"text": text}})
            server.get_loop().call_soon_threadsafe(lambda: broadcast(server.connections, message))

        port = next(iter(server.sockets)).getsockname()[1]
        figures += _figures("websockets.broadcast", port, "none", publish)
        portal.call(server.close)
        portal.call(server.wait_closed)
    return figures


async def _peer() -> Server:
    return await serve(lambda client: client.wait_closed(), "127.0.0.1", 0, ping_interval=None)


def _figures(name: str, port: int, key: str, publish: Callable[[str], object]) -> list[Figure]:
    figures = []
    for stalled in (0, STALLED):
        samples = asyncio.run(_latencies(port, key, publish, stalled))
        what = f"{name}: event to a client, {stalled} others stalled"
        note = f"95 % ≤ {percentile(samples, 0.95):.2f} ms"
        figures.append(Figure(what, samples, "ms", "", note=note))
    return figures


async def _latencies(
    port: int, key: str, publish: Callable[[str], object], stalled: int
) -> tuple[float, ...]:
    clients, samples = [], []
    try:
        for _ in range(stalled + 1):
            client = await connect(
                f"ws://127.0.0.1:{port}/ws",
                additional_headers={"Authorization": f"Bearer {key}"},
                compression=None,
                ping_interval=None,
                proxy=None,
            )
            clients.append(client)
            await client.send(_WATCH)
            await (await client.ping())
        reader, *others = clients
        for client in others:
            client.transport.pause_reading()
        for text in [_FILL_TEXT] * _FILL_EVENTS + ["a few words"] * EVENTS:
            started = time.perf_counter()
            publish(text)
            async with asyncio.timeout(60):
                while json.loads(await reader.recv())["kind"] != "delta":
                    pass
            samples.append((time.perf_counter() - started) * 1000)
    finally:
        for client in clients:
            client.transport.abort()
    return tuple(samples[_FILL_EVENTS:])


if __name__ == "__main__":
    print(markdown(measure()))
