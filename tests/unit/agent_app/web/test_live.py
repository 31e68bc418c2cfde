"""Shared polling of watched paths."""

import asyncio
import json
from typing import Any

import pytest

from agent_app.web.live import Answer, Feeds, Subscription


async def message(client: Subscription) -> dict[str, Any]:
    sent = json.loads(await asyncio.wait_for(client.next(), 60))
    assert sent.pop("age") >= 0
    return {key: sent[key] for key in sent.keys() - {"kind", "path"}}


def test_clients_share_each_read_and_a_stalled_one_gets_only_the_newest() -> None:
    async def scene() -> None:
        responses = asyncio.Queue[Answer]()
        feeds = Feeds(lambda _: responses.get(), seconds=0)
        *readers, stalled = clients = [Subscription(feeds) for _ in range(3)]
        for client in clients:
            client.watch(["/api/fleet"])
        for ok, body, expected in (
            (True, "1", {"data": 1}),
            (True, "1", {}),
            (False, "503", {"problem": 503}),
            (False, "503", {"problem": 503}),
            (True, "1", {"data": 1}),
            (True, "2", {"data": 2}),
        ):
            responses.put_nowait(Answer(ok, body))
            assert [expected] * 2 == [await message(reader) for reader in readers]
        assert {"data": 2} == await message(stalled)
        stalled.watch([])
        stalled.watch(["/api/fleet"])
        assert {"data": 2} == await message(stalled)
        pollers = asyncio.all_tasks() - {asyncio.current_task()}
        for client in clients:
            client.watch([])
        await asyncio.wait(pollers, timeout=60)
        assert [True] == [poller.cancelled() for poller in pollers]

    asyncio.run(scene())


def test_a_hanging_source_delays_no_other_and_refresh_reads_early() -> None:
    async def scene() -> None:
        counter = iter(range(10))

        async def read(path: str) -> Answer:
            if path == "/api/runs":
                await asyncio.Event().wait()
            return Answer(True, str(next(counter)))

        feeds = Feeds(read, seconds=3600)
        client = Subscription(feeds)
        client.watch(["/api/runs", "/api/fleet"])
        assert {"data": 0} == await message(client)
        feeds.refresh_for(seq=1)
        assert {"data": 1} == await message(client)
        feeds.refresh_for(seq=1)
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(client.next(), 0.7)

    asyncio.run(scene())


def test_a_prefetched_path_is_read_without_a_client_and_then_dropped() -> None:
    async def scene() -> None:
        asked = list[str]()

        async def read(path: str) -> Answer:
            asked.append(path)
            return Answer(True, "1")

        feeds = Feeds(read, seconds=0.05)
        feeds.prefetch("/api/fleet")
        await asyncio.wait(asyncio.all_tasks() - {asyncio.current_task()}, timeout=60)
        assert ({"/api/fleet"}, set()) == (set(asked), feeds.paths)

    asyncio.run(scene())
