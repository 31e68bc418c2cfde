"""Stored rooms, their keys, and the trial of the wake-word library."""

from datetime import time
from pathlib import Path

import pytest
from pydantic import ValidationError

from clients.voice import probe
from fleet.home.keys import ROOM_TOKEN, Keyring, room_secret
from fleet.home.settings import Settings
from fleet.rooms import records as rooms
from fleet.rooms.records import Room
from standalone.base.errors import SetupFailed


@pytest.mark.parametrize(
    ("hours", "quiet"), [((22, 7), [0, 6, 22]), ((7, 22), [7, 12]), ((7, 7), [])]
)
def test_quiet_hours_may_span_midnight(hours: tuple[int, int], quiet: list[int]) -> None:
    room = Room(name="kitchen", quiet_hours=(time(hours[0]), time(hours[1])))
    assert quiet == [hour for hour in (0, 6, 7, 12, 22) if room.is_quiet(time(hour))]


def test_a_card_cannot_name_an_alsa_plugin(tmp_path: Path) -> None:
    settings, room = Settings(home=tmp_path), Room(name="kitchen")
    with pytest.raises(ValidationError), rooms.editing(settings) as stored:
        stored["kitchen"] = room.model_copy(update={"capture": "file:'|sh'"})
    assert {} == rooms.read(settings)


def test_a_rooms_key_needs_the_token_and_a_room_that_listens(tmp_path: Path) -> None:
    settings = Settings(home=tmp_path)
    with rooms.editing(settings) as stored:
        stored |= {"kitchen": Room(name="kitchen"), "hall": Room(name="hall", muted=True)}
    check = Keyring(settings).authenticate
    key = check(room_secret(ROOM_TOKEN, "kitchen"))
    assert key
    assert (False, False) == (key.outside, key.logs)
    for token, name in (ROOM_TOKEN, "hall"), (ROOM_TOKEN, "attic"), ("", "kitchen"):
        assert check(room_secret(token, name)) is None


def test_an_old_processor_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    dying = "import os, resource as r; r.setrlimit(r.RLIMIT_CORE, (0, 0)); os.kill(os.getpid(), 4)"
    monkeypatch.setattr(probe, "_TRIAL", dying)
    with pytest.raises(SetupFailed, match=r"SSE4\.1"):
        probe.require_wake_word()
