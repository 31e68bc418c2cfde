"""A room beside the page's voice: from the end of speech to the first sound; the cost of idling.

One Muster serves a room on a laboratory machine, and the page in Chromium. Both have a microphone
and a speaker in the same fake house, whose tape gives the times.
"""

import os
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from itertools import takewhile
from pathlib import Path

import psutil
from playwright.sync_api import sync_playwright

from bench.figures import Figure
from bench.plane import free_port
from bench.voice.latency import VOICE
from fleet.home.settings import Settings
from fleet.rooms.gate import AWAKE_SECONDS
from lab.machine import get_machine
from tests.support.browser import CHROMIUM, FLAGS
from tests.support.fake_house import FakeHouse, fake_house, fit_fake_card
from tests.support.muster_up import PLAYBOOKS, Stand
from tests.support.room_talk import Person, wait_for_state

COMMAND, ANSWER = "What reminders do I have?", "reminder is set"
TURNS = 5
IDLE_SECONDS = 15
_LONGEST_TONE_SECONDS = 0.1


def measure() -> list[Figure]:
    with (
        _muster() as stand,
        fake_house(stand.settings, {"kitchen": ["kitchen"], "page": []}) as house,
    ):
        fit_fake_card(stand.settings, "lab-1", "kitchen")
        stand.muster("room", "add", "kitchen", "--on", "lab-1", "--yes")
        with _page(stand, house):
            wait_for_state(stand.settings, "listening", "kitchen")
            # The first pair warms up and is not counted.
            pairs = [(_turn(house, "kitchen"), _turn(house, "page")) for _ in range(TURNS + 1)][1:]
        idle = _idle(stand)
    room, page = (
        Figure(f"{who}: end of speech → first sound", times, "s", "")
        for who, times in zip(("room", "page"), zip(*pairs, strict=True), strict=True)
    )
    return [room, page, Figure("room / page", (room.median / page.median,), "×", "≤ 1.2"), *idle]


@contextmanager
def _muster() -> Iterator[Stand]:
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as home:
        settings = Settings(
            home=Path(home),
            api_port=free_port(),
            prefect_port=free_port(),
            agent_port=free_port(),
            local_expert=False,
            playbook=PLAYBOOKS / "ticking.yaml",
        )
        with closing(Stand(settings, 1)) as stand:
            stand.start()
            stand.wait_until_up()
            yield stand


@contextmanager
def _page(stand: Stand, house: FakeHouse) -> Iterator[None]:
    """The page, listening hands-free."""
    link = next(word for word in stand.muster("sign-in").split() if "#sign-in=" in word)
    devices = {"PULSE_SOURCE": "page_microphone", "PULSE_SINK": "page_speaker"}
    with sync_playwright() as playwright:
        page = playwright.chromium.launch(
            executable_path=CHROMIUM,
            args=[*FLAGS, "--use-fake-ui-for-media-stream"],
            ignore_default_args=["--mute-audio"],
            env={**os.environ, **house.environment, **devices},
        ).new_page()
        page.goto(link)
        page.get_by_role("button", name="Microphone").click()
        page.wait_for_selector('#voice[data-state="listening"]', timeout=120_000)
        yield


def _turn(house: FakeHouse, where: str) -> float:
    person = Person(house, where, {where: 1.0}, VOICE)
    if where != "page":
        person.wakes()
    ended = person.says(COMMAND)
    person.hears(ANSWER, ended)
    # The tone that fills a wait is no answer.
    sounds = house.sounds(where, ended, gap=0.1)
    return next(start for start, end in sounds if end - start > _LONGEST_TONE_SECONDS) - ended


def _idle(stand: Stand) -> list[Figure]:
    """The agent's share is the difference to a muted room."""
    time.sleep(AWAKE_SECONDS)
    (agent,), (service,) = stand.find("agent_app.app"), stand.find("agent_app.rooms.service")
    pc = psutil.Process(get_machine(stand.settings, "lab-1").leader_pid).children(recursive=True)
    tools = [each for each in pc if each.name() in {"arecord", "aplay"}]
    groups = {
        "service": [service, *service.children(recursive=True)],
        "agent": [agent],
        # From each of ALSA's tools up to the listening sshd.
        "pc": [x for tool in tools for x in (tool, *takewhile(_is_of_login, tool.parents()))],
    }
    listening = _percent_of_a_core(groups)
    megabytes = {
        name: sum(x.memory_full_info().pss for x in each) / 1e6 for name, each in groups.items()
    }
    stand.muster("room", "mute", "kitchen")
    wait_for_state(stand.settings, "muted", "kitchen")
    added = listening["agent"] - _percent_of_a_core({"agent": [agent]})["agent"]
    parts = f"service and ssh {listening['service']:.1f}, added to the agent {added:.1f}"
    return [
        Figure("idle room: CPU", (listening["service"] + added,), "% of a core", "≤ 4 %", 1, parts),
        Figure("… on its PC", (listening["pc"],), "% of a core", "", 1, "with the fake card"),
        Figure(
            "idle room: memory", (megabytes["service"],), "MB", "", 0, "PSS, without speech models"
        ),
        Figure("… on its PC", (megabytes["pc"],), "MB", "", 0, "PSS"),
    ]


def _is_of_login(process: psutil.Process) -> bool:
    return process.name() != "sshd"


def _percent_of_a_core(groups: Mapping[str, Sequence[psutil.Process]]) -> dict[str, float]:
    def used() -> dict[str, float]:
        return {name: sum(sum(x.cpu_times()[:2]) for x in each) for name, each in groups.items()}

    before = used()
    time.sleep(IDLE_SECONDS)
    return {name: 100 * (now - before[name]) / IDLE_SECONDS for name, now in used().items()}
