"""Which room answers, and for how long it listens."""

import numpy as np
import pytest

from fleet.rooms.gate import (
    AWAKE_SECONDS,
    CHUNK_SECONDS,
    CONVERSATION_SECONDS,
    FOLLOW_UPS,
    Gate,
    House,
)

QUIET = bytes(4)
LOUD, FAINT = (np.array([n, -n], np.int16).tobytes() for n in (9000, 300))


class Rooms:
    """Two rooms on a clock that the chunks advance. Any sound is the wake word."""

    def __init__(self) -> None:
        self.now = 0.0
        house = House(lambda: self.now)
        self.near, self.far = (Gate(any, house=house) for _ in range(2))

    def hear(
        self, seconds: float, near: bytes = QUIET, far: bytes = QUIET
    ) -> tuple[list[str], list[str]]:
        """Each room's decisions on its chunk, and on the silence after it."""
        nears, fars = list[str](), list[str]()
        for _ in range(round(seconds / CHUNK_SECONDS)):
            self.now += CHUNK_SECONDS
            fars.append(self.far.decide(far))
            nears.append(self.near.decide(near))
            near = far = QUIET
        return nears, fars

    def sent(self, state: str, seconds: float) -> int:
        self.near.state = state
        return round(self.hear(seconds)[0].count("send") * CHUNK_SECONDS)


@pytest.mark.parametrize("delay", [0, 0.2])
def test_only_the_louder_room_wakes(delay: float) -> None:
    rooms = Rooms()
    rooms.hear(delay, far=FAINT)
    near, far = rooms.hear(3, near=LOUD, far=QUIET if delay else FAINT)
    assert (1, "send") == (near.count("wake"), near[-1])
    assert {"wake", "send"}.isdisjoint(far)


def test_a_late_room_loses_and_no_word_is_lost_in_the_contest() -> None:
    rooms = Rooms()
    near, _ = rooms.hear(0.6, near=FAINT)
    assert near.index("wake") == len(rooms.near.held) > 0
    assert {"bid", "drop"} == {*rooms.hear(2, far=LOUD)[1]}


def test_a_room_that_loses_ends_its_conversation() -> None:
    rooms = Rooms()
    rooms.hear(2, near=LOUD)
    near, far = rooms.hear(2, near=FAINT, far=LOUD)
    assert ("drop", "send") == (near[-1], far[-1])


def test_musters_own_wake_word_wakes_no_room_but_the_owners_interrupts() -> None:
    rooms = Rooms()
    rooms.near.state = "speaking"
    rooms.near.will_say("Say “Okay Nabu” to wake me.")
    rooms.hear(0.1)
    assert ({"drop"}, {"drop"}) == tuple(map(set, rooms.hear(3, near=LOUD, far=LOUD)))
    rooms.sent("listening", 3)
    rooms.near.state = "speaking"
    rooms.near.will_say("It is noon.")
    assert "wake" in rooms.hear(1, near=LOUD)[0]


def test_musters_voice_next_door_is_no_follow_up() -> None:
    rooms = Rooms()
    rooms.hear(1, near=LOUD)
    assert 1 == rooms.sent("thinking", 1)
    rooms.far.state = "speaking"
    assert 0 == rooms.sent("thinking", 3)


def test_a_television_cannot_keep_a_room_awake() -> None:
    rooms = Rooms()
    rooms.hear(1, near=LOUD)
    heard = [rooms.sent("speaking", 2) + rooms.sent("listening", 2.5) for _ in range(6)]
    assert [2] * FOLLOW_UPS + [0] * (6 - FOLLOW_UPS) == heard
    rooms.hear(0.4, near=LOUD)
    assert CONVERSATION_SECONDS == rooms.sent("hearing", 200)


def test_a_ring_listens_once_but_not_to_itself() -> None:
    rooms = Rooms()
    rooms.near.will_play(1.5, is_ring=True)
    assert 0 == rooms.sent("thinking", 0.2) + rooms.sent("speaking", 2)
    assert 0 == rooms.sent("listening", 2)
    assert AWAKE_SECONDS - 2 == rooms.sent("listening", 30)


def test_endless_speech_after_a_ring_is_cut_off() -> None:
    rooms = Rooms()
    rooms.near.will_play(0, is_ring=True)
    rooms.sent("listening", 1)
    assert 2 * AWAKE_SECONDS - 1 == rooms.sent("hearing", 60)
    assert 0 == rooms.sent("speaking", 2) + rooms.sent("listening", 10)


def test_only_a_long_wait_for_an_answer_is_filled() -> None:
    rooms = Rooms()
    rooms.sent("thinking", 5)
    assert not rooms.near.is_wait_due()
    rooms.near.state = "listening"
    rooms.hear(1, near=LOUD)
    due = [rooms.sent("thinking", 1.1) and rooms.near.is_wait_due() for _ in range(4)]
    assert [False, True, False, True] == due
