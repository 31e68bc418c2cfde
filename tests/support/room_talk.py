"""A person in a fake house, who talks to a Muster that runs under `up`."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from fleet.rooms.gate import AWAKE_SECONDS
from tests.support import speech
from tests.support.fake_house import FakeHouse, espeak
from tests.support.waiting import wait_for

WAKE_WORD = "okay nabu"
# The sounds for a wake word and for a wait are shorter.
SHORTEST_SPEECH_SECONDS = 0.3
_WAIT_SECONDS = 300


def wait_for_state(settings: Settings, state: rooms.State, *names: str) -> None:
    def are_there() -> bool:
        return all(rooms.statuses(settings)[name].state == state for name in names)

    try:
        wait_for(f"{names} to be {state}", are_there, _WAIT_SECONDS)
    except AssertionError as error:
        error.add_note(str(rooms.statuses(settings)))
        raise


@dataclass(frozen=True)
class Person:
    """Stands in `room`. `loudness` is how well each room hears what is said there."""

    house: FakeHouse
    room: str
    loudness: Mapping[str, float]
    voice: str = speech.USER_VOICE

    def wakes(self) -> None:
        """Say the wake word, and wait for the sound that confirms it."""
        began = self.house.now
        self.house.say(espeak(WAKE_WORD), **self.loudness)
        wait_for("the wake word's sound", lambda: self.house.sounds(self.room, began), 30)

    def says(self, text: str) -> float:
        """The time at which the sentence ended."""
        return self.house.say(speech.synthesize(text, self.voice), **self.loudness)

    def asks(self, text: str, expected: str) -> str:
        """After the wake word. Returns what Whisper makes of the speaker's answer."""
        speech.synthesize(text, self.voice)
        self.wakes()
        return self.hears(expected, self.says(text))

    def hears(self, expected: str, since: float) -> str:
        """Listen until the speaker has said something that matches, and is silent again."""
        heard, deadline = "", since + _WAIT_SECONDS
        while not re.search(expected, heard):
            assert since < deadline, f"heard {heard!r}, but not {expected!r}"
            try:
                start, since = self.house.next_sound(self.room, since + 0.01, gap=1.0)
            except AssertionError as error:
                error.add_note(f"heard {heard!r}, but not {expected!r}")
                raise
            if since - start > SHORTEST_SPEECH_SECONDS:
                heard += f" {self.house.transcript(self.room, start, since)}"
        return heard.strip()

    def lets_the_conversation_end(self) -> None:
        """Stay silent until a follow-up needs the wake word again."""
        self.house.wait_until(self.house.now + AWAKE_SECONDS + 1)
