"""`muster talk`: which audio is sent, and which files are accepted."""

import wave
from pathlib import Path

import pytest

from clients.voice.wav import read_wav
from fleet.rooms.gate import AWAKE_SECONDS, CHUNK_SECONDS, Gate
from standalone.base.errors import InvalidRequest


def seconds_sent(gate: Gate, state: str, seconds: int) -> int:
    gate.state = state
    decisions = [gate.decide(b"") for _ in range(round(seconds / CHUNK_SECONDS))]
    return round(decisions.count("send") * CHUNK_SECONDS)


def test_the_wake_word_works_again_after_silence() -> None:
    """home-assistant/addons#4785"""
    gate = Gate(bool)
    assert 0 == seconds_sent(gate, "listening", 60)
    for _ in range(2):
        assert "wake" == gate.decide(b"wake word")
        assert AWAKE_SECONDS == seconds_sent(gate, "listening", 60)


def test_an_answer_keeps_the_gate_open_but_an_announcement_does_not_open_it() -> None:
    gate = Gate(bool)
    gate.decide(b"wake word")
    seconds_sent(gate, "listening", 5)
    for expected in (AWAKE_SECONDS, 0):
        seconds_sent(gate, "speaking", 20)
        assert expected == seconds_sent(gate, "listening", 60)


def test_the_speaker_is_not_sent_back() -> None:
    """pipecat-ai/pipecat#1626"""
    assert 0 == seconds_sent(Gate(None), "speaking", 5)
    assert 5 == seconds_sent(Gate(None, headset=True), "speaking", 5)


def stereo_wav(folder: Path, width: int, seconds: int) -> Path:
    path = folder / "input.wav"
    with wave.open(str(path), "wb") as file:
        file.setparams((2, width, 44_100, 0, "NONE", ""))
        file.writeframes(bytes(2 * width * 44_100 * seconds))
    return path


def test_a_stereo_recording_is_converted(tmp_path: Path) -> None:
    assert bytes(32_000) == read_wav(stereo_wav(tmp_path, 2, 1))


@pytest.mark.parametrize(
    ("width", "seconds", "cause"), [(3, 1, "24-bit"), (2, 31, "too long"), (2, 0, "is empty")]
)
def test_an_unusable_file_names_the_cause(tmp_path: Path, width: int, seconds: int, cause: str):
    with pytest.raises(InvalidRequest, match=cause):
        read_wav(stereo_wav(tmp_path, width, seconds))
