"""Measure boot scripts: 200 PCs ask at the same moment, as if a classroom were switched on."""

import asyncio
import random
import time
from datetime import UTC, datetime, timedelta
from urllib.parse import urlencode
from uuid import UUID

from bench.callers import REQUEST_SECONDS, Answer
from bench.figures import Figure, percentile
from bench.plane import Plane
from fleet.machines.registry import discovery

PCS = 200
RUNS = 5
FIRST_MAC = 0x525400000000


def measure(plane: Plane) -> list[Figure]:
    """Each run asks twice: first as unknown PCs, then as the same PCs, now known."""
    new: list[float] = []
    known: list[float] = []
    refused = 0
    for run in range(RUNS):
        queries = [_query(run * PCS + number) for number in range(PCS)]
        for slowest in (new, known):
            answers = asyncio.run(_switch_on(queries, plane.settings.api_port))
            refused += sum(answer.status != 200 for answer in answers)
            slowest.append(1000 * percentile([answer.seconds for answer in answers], 0.99))
        _forget(plane)
    load = f"{PCS} PCs at once, one address"
    goal = "p99 ≤ 200 ms"
    return [
        Figure("boot script, PCs that are new", tuple(new), "ms", goal, 0, load),
        Figure("boot script, PCs that are known", tuple(known), "ms", goal, 0, load),
        Figure("boot scripts refused", (float(refused),), "", "0", 0, "any answer but 200"),
    ]


def _forget(plane: Plane) -> None:
    """Forget the PCs, so that the next run has unknown ones again."""
    with plane.registry.write() as session:
        discovery.forget_unseen(session, before=datetime.now(UTC) + timedelta(hours=1))


def _query(number: int) -> str:
    mac = f"{FIRST_MAC + number:012x}"
    said = {
        "mac": ":".join(mac[at : at + 2] for at in range(0, 12, 2)),
        "uuid": str(UUID(int=random.Random(number).getrandbits(128))),
        "platform": "pcbios",
        "buildarch": "i386",
        "cpu64": "1",
        "manufacturer": "Dell Inc.",
        "product": "OptiPlex 760",
        "serial": f"4XK{number:05}",
    }
    return urlencode(said)


async def _switch_on(queries: list[str], port: int) -> list[Answer]:
    return list(await asyncio.gather(*(_ask(query, port) for query in queries)))


async def _ask(query: str, port: int) -> Answer:
    """Send one request over a new connection, like iPXE; the time includes connecting."""
    began = time.perf_counter()
    reader, writer = await asyncio.open_connection("127.0.0.1", port)
    try:
        head = f"GET /boot/ipxe?{query} HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n"
        writer.write(head.encode())
        answer = await asyncio.wait_for(reader.read(), REQUEST_SECONDS)
    finally:
        writer.close()
    return Answer(int(answer[9:12] or 0), time.perf_counter() - began)
