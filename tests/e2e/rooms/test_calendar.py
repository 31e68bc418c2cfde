"""A real Radicale, and a kitchen with ALSA's tools, the wake-word model, Whisper and Piper.

The sound card is a fake, the voices are synthetic, and the family is invented. The last test ends
Radicale.
"""

import statistics
import time
from collections.abc import Iterator
from dataclasses import dataclass
from functools import partial
from unittest.mock import patch

import pytest
from anyio.from_thread import BlockingPortal, start_blocking_portal

from clients.calendars import copies
from clients.calendars.copies import Calendars
from tests.support.agent import Stage, agent_settings, staged
from tests.support.local_room import local_room
from tests.support.radicale_server import (
    PASSWORD,
    USER,
    Radicale,
    after_the_change,
    at,
    event,
    radicale,
    swimming,
)
from tests.support.room_talk import Person
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]
COMMANDS = ("what time is it", "what is on the shopping list", "what's on tomorrow")


@dataclass(frozen=True)
class Home:
    loop: BlockingPortal
    stage: Stage
    server: Radicale
    cook: Person

    def asks(self, text: str, expected: str) -> str:
        """Aloud. Returns the answer's text, once Whisper has heard `expected` from the speaker."""
        heard = self.cook.asks(text, f"(?i){expected}")
        self.cook.lets_the_conversation_end()
        answer = self.loop.call(self.stage.messages, "room-kitchen")[-1].text
        print(f"> {text}\n{answer}\nheard: {heard}")  # noqa: T201
        return answer

    def measure(self, state: str) -> None:
        def timed(text: str) -> float:
            began = time.perf_counter()
            assert self.loop.call(self.stage.says, text)[0]
            return 1000 * (time.perf_counter() - began)

        median = statistics.median(map(timed, COMMANDS * 7))
        print(f"typed commands, server {state}: {median:.0f} ms")  # noqa: T201


def on(days: int) -> str:
    return f"on {after_the_change(days):%B %-d}"


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    folder = tmp_path_factory.mktemp("calendar")
    settings = agent_settings(folder, time_zone="Europe/Berlin")
    with (
        radicale(folder / "radicale") as server,
        start_blocking_portal() as loop,
        loop.wrap_async_context_manager(staged(settings)) as stage,
    ):
        for name in ("Family", "Work"):
            server.create(name)
        server.put("Family", "swimming", *swimming())
        server.put("Work", "1", event("1", "Interview", at("DTSTART", after_the_change(2), "1000")))
        add = partial(Calendars(settings).add, address=server.url, user=USER, password=PASSWORD)
        loop.call(partial(add, "Family", shared=True))
        loop.call(add, "Work")
        with local_room(stage.services, folder) as cook:
            yield Home(loop, stage, server, cook)


def test_the_plan_follows_a_series_across_the_change_of_the_clocks(home: Home) -> None:
    """One lesson is moved, and one is skipped. The room hears nothing that is private."""

    def plan(days: int, expected: str) -> list[str]:
        return home.asks(f"What is on my calendar {on(days)}?", expected).splitlines()[1:]

    home.loop.call(home.stage.says, f"Remind me {on(2)} at 4 pm to pack the towels")
    assert ["- 16:00 to 17:00: Swimming"] == plan(-6, "swimming")
    assert [] == plan(1, "nothing")
    assert ["- 17:30 to 18:30: Swimming"] == plan(2, "swimming")
    assert [] == plan(8, "nothing")
    assert ["- 16:00 to 17:00: Swimming"] == plan(15, "swimming")


def test_no_answer_waits_for_the_calendar_server(home: Home) -> None:
    calendars = Calendars(home.stage.services.settings)
    home.measure("warming up")
    home.measure("running")
    with home.server.hanging():
        with patch.object(copies.Copy, "is_due", return_value=True):
            worker = wait_for("the agent's refresh", home.server.waiting_client)
        home.measure("hanging")
        assert worker.is_running()
        assert "Swimming" in home.asks("When is swimming?", "swimming")
        home.server.stop()
    wait_for("the failure", lambda: calendars.states()[0].problem)
    home.measure("off")
    assert "I last read" in home.asks(f"What is on my calendar {on(15)}?", "may have changed")
