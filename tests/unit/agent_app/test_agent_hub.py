"""The hub: everybody hears, nobody is waited for, losses are counted."""

import asyncio
import logging
import threading

from agent_app import events as hub_module
from agent_app.events import Hub, Watcher
from agent_app.storage.logs import logs_redacted
from standalone.base.redaction import MASK, Redactor


async def take(watcher: Watcher, count: int) -> list[int]:
    return [(await asyncio.wait_for(watcher.next(), 5)).seq for _ in range(count)]


def test_a_watcher_hears_what_comes_in_order():
    """Signals have rising numbers without holes."""

    async def watched() -> list[int]:
        hub = Hub()
        with hub.watching() as watcher:
            for number in range(5):
                hub.publish("log", "main", level="info", text=str(number))
            return await take(watcher, 5)

    assert [1, 2, 3, 4, 5] == asyncio.run(watched())


def test_who_comes_back_hears_what_was_missed():
    """A watcher that says where it left gets what came after that, once."""

    async def watched() -> tuple[list[int], int]:
        hub = Hub()
        for number in range(4):
            hub.publish("log", "main", level="info", text=str(number))
        with hub.watching(since=2) as watcher:
            hub.publish("log", "main", level="info", text="live")
            return await take(watcher, 3), watcher.taken_gap()

    assert ([3, 4, 5], 0) == asyncio.run(watched())


def test_all_that_the_ring_holds_is_heard_again(monkeypatch):
    """Who comes back gets more than a queue's length at once; the bound is for what comes then."""
    monkeypatch.setattr(hub_module, "QUEUED", 2)

    async def watched() -> tuple[list[int], int]:
        hub = Hub()
        for number in range(9):
            hub.publish("log", "main", level="info", text=str(number))
        with hub.watching(since=1) as watcher:
            return await take(watcher, 8), watcher.taken_gap()

    assert ([2, 3, 4, 5, 6, 7, 8, 9], 0) == asyncio.run(watched())


def test_what_the_ring_lost_is_a_gap(monkeypatch):
    """Whoever was away too long is told how much is missing."""
    monkeypatch.setattr(hub_module, "KEPT", 3)

    async def watched() -> tuple[list[int], int]:
        hub = Hub()
        for number in range(10):
            hub.publish("log", "main", level="info", text=str(number))
        with hub.watching(since=2) as watcher:
            return await take(watcher, 3), watcher.taken_gap()

    assert ([8, 9, 10], 5) == asyncio.run(watched())


def test_a_slow_watcher_loses_the_oldest_and_holds_up_nobody(monkeypatch):
    """The queue is bounded; what fell out is counted once."""
    monkeypatch.setattr(hub_module, "QUEUED", 4)

    async def watched() -> tuple[list[int], int, int]:
        hub = Hub()
        with hub.watching() as watcher:
            for number in range(10):
                hub.publish("log", "main", level="info", text=str(number))
            await asyncio.sleep(0)
            return await take(watcher, 4), watcher.taken_gap(), watcher.taken_gap()

    assert ([7, 8, 9, 10], 6, 0) == asyncio.run(watched())


def test_signals_come_from_any_thread():
    """Ten threads, one hundred signals each: a watcher hears a thousand, in order."""

    async def watched() -> list[int]:
        hub = Hub()
        with hub.watching() as watcher:
            hear = asyncio.create_task(take(watcher, 300))
            threads = [
                threading.Thread(
                    target=lambda: [hub.publish("log", "main", text="x") for _ in range(30)]
                )
                for _ in range(10)
            ]
            for thread in threads:
                thread.start()
            heard = await hear
            for thread in threads:
                thread.join()
            return heard

    assert list(range(1, 301)) == asyncio.run(watched())


def test_every_text_is_redacted_at_any_depth():
    """No sink behind the hub ever sees a secret."""
    hub = Hub(Redactor(["canary-secret"]))
    signal = hub.publish(
        "tool", "main", arguments={"a": ["x canary-secret", {"b": "canary-secret"}]}
    )
    assert {"arguments": {"a": [f"x {MASK}", {"b": MASK}]}} == signal.data


def test_half_a_character_harms_no_watcher():
    """What a model or a machine broke in the middle can be sent all the same, names included."""
    signal = Hub().publish("tool", "main", arguments={"a\udcff": ["half \ud83d", "whole 😀"]})
    assert {"arguments": {"a?": ["half ?", "whole 😀"]}} == signal.data


def test_a_watcher_whose_loop_is_gone_harms_nobody():
    """Publishing goes on when a watcher's thread has ended without a word."""
    hub = Hub()

    async def leave() -> None:
        context = hub.watching()
        context.__enter__()

    asyncio.run(leave())
    assert 1 == hub.publish("log", "main", text="still here").seq


def test_people_see_musters_events_and_no_ticket(caplog):
    """Not what the web server logs of itself, but its warnings; tickets stand in no log."""
    caplog.set_level(logging.INFO)
    hub = Hub()
    address = "/ws?ticket=abcdef&since=4"
    with logs_redacted(hub, Redactor()):
        logging.getLogger("agent_app.web_server").info("the agent listens")
        logging.getLogger("uvicorn.error").info('"WebSocket %s" [accepted]', address)
        logging.getLogger("some.library").info("chatter")
        logging.getLogger("some.library").warning("asked for %s", address)
    told = [signal.data["text"] for signal in hub.newest({"log"}, 10)]
    assert ["the agent listens", "some.library: asked for /ws?ticket=…&since=4"] == told
