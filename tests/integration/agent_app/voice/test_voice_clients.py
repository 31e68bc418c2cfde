"""The page's microphone in Chromium. A fake voice socket produces the faults."""

import json
from collections.abc import Iterator
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import WebSocketRoute, expect

from tests.support import speech
from tests.support.agent_web import WebStage, web_stage
from tests.support.browser import CHROMIUM, browser_page, take_screenshot
from tests.support.muster_up import wait_until
from tests.support.voice_page import WAIT_MS, VoicePage, voice_page

Frame = import_module("pipecat.frames.protobufs.frames_pb2").Frame
pytestmark = pytest.mark.timeout(600)


class FakeVoiceSocket:
    """Records what the page sends, decoded with pipecat's schema."""

    def __init__(self, voice: VoicePage) -> None:
        self.voice = voice
        self.audio = b""
        self.commands: list[str] = []
        voice.expect_text("#state", "connected")
        voice.page.route_web_socket("**/ws/voice*", self._open)
        voice.page.reload()

    def send(self, type_: str, **data: Any) -> None:
        message = {"data": json.dumps({"type": type_, "data": data})}
        self.socket.send(Frame(message=message).SerializeToString())

    def wait_for(self, condition: Any) -> None:
        # Playwright delivers messages only during its own calls.
        wait_until(lambda: self.voice.page.title() and condition(), "the page's frames", 60, str)

    def _open(self, socket: WebSocketRoute) -> None:
        self.socket = socket
        socket.on_message(self._receive)

    def _receive(self, raw: bytes | str) -> None:
        frame = Frame.FromString(raw)
        self.audio += frame.audio.audio
        if "client-ready" in frame.message.data:
            self.send("bot-ready")
            self.send("server-message", kind="voice-state", state="listening")
        elif frame.message.data:
            self.commands.append(json.loads(frame.message.data)["data"]["t"])


@pytest.fixture(scope="module")
def stage(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebStage]:
    with web_stage(tmp_path_factory.mktemp("agent")) as running:
        yield running


@pytest.fixture
def fake(stage: WebStage, tmp_path: Path) -> Iterator[FakeVoiceSocket]:
    with voice_page(stage.sign_in_link(), tmp_path) as voice:
        fake = FakeVoiceSocket(voice)
        voice.toggle_microphone()
        voice.wait_for("listening")
        yield fake


def test_a_refused_microphone_is_explained_and_text_still_works(stage: WebStage) -> None:
    flags = ("--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream=deny")
    with browser_page(flags=flags, program=CHROMIUM) as page:
        page.goto(stage.sign_in_link())
        page.get_by_role("button", name="Microphone").click()
        expect(page.get_by_role("log")).to_contain_text("blocked the microphone", timeout=WAIT_MS)
        page.fill("#text", "still here")
        page.press("#text", "Enter")
        expect(page.locator(".m.user")).to_contain_text("still here", timeout=WAIT_MS)


def test_speech_passes_both_ways_after_the_socket_is_cut(fake: FakeVoiceSocket) -> None:
    """rhasspy/wyoming-satellite#26"""
    fake.voice.say("Hello.")
    fake.wait_for(lambda: any(fake.audio))
    fake.socket.close(code=1001, reason="cut")
    fake.voice.wait_for("reconnecting")
    fake.voice.wait_for("listening")
    fake.voice.say("Which machines are there?")
    fake.audio = b""
    fake.wait_for(lambda: len(fake.audio) > len(speech.silence(3)))
    assert "machines" in speech.transcribe(fake.audio).lower()
    answer = {
        "audio": speech.synthesize("Good morning.", sample_rate=24_000),
        "sample_rate": 24_000,
    }
    fake.socket.send(Frame(audio=answer).SerializeToString())
    fake.send("user-transcription", text="Which machines are there?")
    fake.send("bot-output", text="Good morning.")
    fake.voice.expect_text("#caption-bot", "Good morning.")
    take_screenshot(fake.voice.page, "voice")
    assert "good morning" in fake.voice.hear()


def test_sliding_off_the_button_cancels_and_stopping_releases(fake: FakeVoiceSocket) -> None:
    """home-assistant/core#147975, open-webui/open-webui#2241"""
    page = fake.voice.page
    page.get_by_label("Push to talk").check()
    fake.voice.wait_for("ready")
    page.click("#hold")
    page.mouse.down()
    page.mouse.move(0, 0)
    page.mouse.up()
    fake.wait_for(lambda: len(fake.commands) >= 4)
    assert ["talk-start", "talk-end", "talk-start", "talk-cancel"] == fake.commands
    fake.voice.toggle_microphone()
    assert "ended" == page.evaluate("track.readyState")


def test_a_fatal_error_is_shown_and_releases_the_microphone(fake: FakeVoiceSocket) -> None:
    fake.send("error", error="The model hub is unreachable.", fatal=True)
    fake.voice.expect_text("#messages", "The model hub is unreachable.")
    assert "ended" == fake.voice.page.evaluate("track.readyState")
