"""Decides which microphone audio reaches the agent, and which of several rooms answers."""

import math
import re
import time
from collections import deque
from collections.abc import Callable
from typing import Literal
from weakref import WeakKeyDictionary

import numpy as np

AWAKE_SECONDS = 8.0
# The speaker and the room lag behind the agent's state.
ECHO_SECONDS = 0.3
# So that a television cannot keep a conversation going. The agent's own speech is not counted.
CHUNK_SECONDS = 0.02
FOLLOW_UPS = 3
CONVERSATION_SECONDS = 120.0
WAIT_SECONDS = 2.0
"""The interval of the sound that fills a wait."""
CONTEST_SECONDS = 0.3
"""How long a room that has heard the wake word waits for a louder one."""
_ROOM_ECHO_SECONDS = 0.5  # the network and ALSA add their buffers
_SAME_WAKE_SECONDS = 1.5
_WAKE_WORD_CHUNKS = round(1.2 / CHUNK_SECONDS)
_WAKING_SECONDS = 0.4
# The built-in wake words, however they are spelt.
_WAKE_WORDS = re.compile(r"(?i)\b(nah?[ -]?b[ou]|jarv|m[yi]croft|alex)")


class House:
    """What the gates of rooms that may hear each other share."""

    def __init__(self, clock: Callable[[], float] = time.monotonic) -> None:
        self.clock = clock
        self.audible_until: WeakKeyDictionary[Gate, float] = WeakKeyDictionary()
        self.no_wake_until = -math.inf
        self._bids: dict[Gate, float] = {}
        self._opened_at = -math.inf
        self._winner: Gate | None = None

    def bid(self, gate: Gate, loudness: float) -> None:
        """Note a wake word. One that comes just after the decision is the same, and has lost."""
        if self.clock() - self._opened_at > _SAME_WAKE_SECONDS or gate is self._winner:
            self._bids, self._opened_at, self._winner = {}, self.clock(), None
        self._bids[gate] = loudness

    def winner(self) -> Gate | None:
        """The room that heard the wake word loudest; None while others may still bid."""
        is_complete = len(self._bids) >= len(self.audible_until)
        if not self._winner and (is_complete or self.clock() - self._opened_at >= CONTEST_SECONDS):
            self._winner = max(self._bids, key=self._bids.__getitem__)
        return self._winner

    def speaks_besides(self, gate: Gate) -> bool:
        now = self.clock()
        return any(until > now for each, until in self.audible_until.items() if each is not gate)


class Gate:
    """Gates microphone audio, timed by counting chunks. `state` is the agent's voice state."""

    def __init__(
        self,
        detect: Callable[[bytes], bool] | None,
        *,
        headset: bool = False,
        house: House | None = None,
    ) -> None:
        self.state = "listening"
        self.held: list[bytes] = []
        """At a wake, what was said while the rooms' contest was open."""
        self._detect = detect
        self._echo = 0.0 if headset else _ROOM_ECHO_SECONDS if house else ECHO_SECONDS
        self._house = house or House()
        self._house.audible_until[self] = -math.inf
        self._recent: deque[bytes] = deque(maxlen=_WAKE_WORD_CHUNKS)
        self._awake_for = self._open_for = self._muted_for = self._lag = self._waited = 0.0
        self._since_wake = math.inf
        self._renewals = 0
        self._is_bidding = self._is_addressed = self._has_spoken = self._says_wake_word = False

    @property
    def is_waking(self) -> bool:
        """Whether the wake word was just heard, so that an answer's audio is out of date."""
        return self._since_wake < _WAKING_SECONDS

    def decide(self, chunk: bytes) -> Literal["wake", "bid", "send", "drop"]:
        """At "bid", the wake word was heard, but another room may be nearer."""
        self._follow_agent()
        self._recent.append(chunk)
        house = self._house
        is_heard = self._detect and self._detect(chunk) and house.clock() > house.no_wake_until
        if is_heard:
            self.sleep()
            self._is_bidding = True
            house.bid(self, _loudness(b"".join(self._recent)))
        elif self._is_bidding:
            self.held.append(chunk)
        if self._is_bidding and (winner := house.winner()):
            if winner is self:
                self._open(FOLLOW_UPS, CONVERSATION_SECONDS)
                self._since_wake, self._is_addressed, self._is_bidding = 0.0, True, False
                return "wake"
            self.sleep()
        if is_heard:
            return "bid"
        # Muster's voice from next door is no follow-up, but it must not cut a sentence either.
        is_echo = house.speaks_besides(self) and not (self._is_addressed or self.state == "hearing")
        is_asleep = self._detect is not None and not self._is_awake
        return "drop" if is_asleep or is_echo or self._muted_for > 0 else "send"

    def sleep(self) -> None:
        """Send nothing until the next wake word."""
        self._awake_for, self._is_bidding, self._is_addressed, self.held = 0.0, False, False, []

    def will_say(self, text: str) -> None:
        """Note the agent's next sentence. If it has a wake word, no room wakes until it is over."""
        self._says_wake_word |= bool(self._echo and _WAKE_WORDS.search(text))

    def will_play(self, seconds: float, *, is_ring: bool) -> None:
        """Note a sound that delays the speech after it. A ring then listens once, for "stop"."""
        self._lag = seconds
        if self._echo:
            self._muted_for = seconds + self._echo
        if is_ring:
            self._open(1, 2 * AWAKE_SECONDS)

    def is_wait_due(self) -> bool:
        """True once for each WAIT_SECONDS that an answer takes."""
        if self._waited < WAIT_SECONDS:
            return False
        self._waited = 0.0
        return True

    @property
    def _is_awake(self) -> bool:
        return self._awake_for > 0 and self._open_for > 0

    def _open(self, renewals: int, seconds: float) -> None:
        self._awake_for, self._renewals, self._open_for = AWAKE_SECONDS, renewals, seconds

    def _follow_agent(self) -> None:
        """Advance by one chunk."""
        house, now = self._house, self._house.clock()
        self._muted_for -= CHUNK_SECONDS
        self._since_wake += CHUNK_SECONDS
        is_waiting = self.state == "thinking" and self._awake_for > 0 and self._muted_for <= 0
        self._waited = self._waited + CHUNK_SECONDS if is_waiting else 0.0
        self._is_addressed &= self.is_waking or self.state in {"listening", "hearing"}
        if self._says_wake_word:
            house.no_wake_until = now + self._lag + _SAME_WAKE_SECONDS
        if self.state == "speaking":
            self._muted_for = self._echo and self._echo + self._lag
            self._has_spoken = not self.is_waking
            house.audible_until[self] = now + self._muted_for
            return
        self._open_for -= CHUNK_SECONDS
        if self.state != "listening":
            return
        if self._has_spoken and self._is_awake:  # a reply needs no second wake word
            self._awake_for = AWAKE_SECONDS if self._renewals else 0.0
            self._renewals -= 1
        if self._has_spoken:
            self._lag = 0.0
        self._has_spoken = self._says_wake_word = False
        self._awake_for -= CHUNK_SECONDS


def _loudness(pcm: bytes) -> float:
    """The samples' standard deviation, which leaves out a cheap card's constant offset."""
    return float(np.frombuffer(pcm, np.int16, len(pcm) // 2).std()) if pcm[1:] else 0.0


def wake_word_detector(word: str) -> Callable[[bytes], bool]:
    """A function that takes consecutive chunks and returns true once per spoken wake word."""
    from pymicro_wakeword import MicroWakeWord, MicroWakeWordFeatures, Model  # noqa: PLC0415

    model, features = MicroWakeWord.from_builtin(Model(word)), MicroWakeWordFeatures()

    def detect(chunk: bytes) -> bool:
        results = [model.process_streaming(each) for each in features.process_streaming(chunk)]
        if any(results):
            model.reset()
        return any(results)

    return detect
