"""Voice from end to end: Chromium, Whisper, Piper, Prefect and a laboratory machine."""

from pathlib import Path

import pytest

from clients.voice.wav import read_wav
from tests.e2e.conftest import StartStand
from tests.support import speech
from tests.support.muster_up import PLAYBOOKS, Stand
from tests.support.voice_page import voice_page

pytestmark = [pytest.mark.root, pytest.mark.timeout(1500)]


@pytest.fixture(scope="module")
def stand(start_stand: StartStand) -> Stand:
    """With a short playbook: test_journey.py runs the real roles."""
    playbook = PLAYBOOKS / "ticking.yaml"
    stand = start_stand(1, agent=True, local_expert=False, embedder="off", playbook=playbook)
    stand.start()
    stand.wait_until_up()
    return stand


def test_a_machine_is_provisioned_by_voice(stand: Stand, tmp_path: Path) -> None:
    link = next(word for word in stand.muster("sign-in").split() if "#sign-in=" in word)
    with voice_page(link, tmp_path) as voice:
        voice.toggle_microphone()
        voice.wait_for("listening")
        voice.say("Provision lab one.")
        voice.expect_text("#caption-bot", "what you want")
        voice.expect_speech("is that what you want")
        voice.say("Yes.")
        voice.expect_text("#messages", "lab-1 is ready")
        voice.wait_for("speaking")
        voice.expect_speech("is ready")


def test_talk_answers_a_file(stand: Stand, tmp_path: Path) -> None:
    said, saved = tmp_path / "in.wav", tmp_path / "out.wav"
    said.write_bytes(speech.wav(speech.synthesize("Which machines are there?")))
    assert "Muster:" in stand.muster("talk", "--input", str(said), "--output", str(saved))
    assert "is ready" in speech.transcribe(read_wav(saved)).lower()
