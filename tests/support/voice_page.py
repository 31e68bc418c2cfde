"""The page in Chromium, with a WAV file as its microphone."""

from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

import numpy as np
from playwright.sync_api import Page, expect

from tests.support import speech
from tests.support.browser import CHROMIUM, browser_page
from tests.support.waiting import wait_for

WAIT_MS = 300_000
# Chromium plays the file once each time the device is opened. To speak several times in one call,
# the page gets a stream that `speak` feeds from the reopened device. Played audio is recorded.
_INSTRUMENT = """
const openDevice = navigator.mediaDevices.getUserMedia.bind(navigator.mediaDevices);
let context, line, device;
navigator.mediaDevices.getUserMedia = async () => {
    context = new AudioContext();
    line = context.createMediaStreamDestination();
    window.track = line.stream.getTracks()[0];
    return line.stream;
};
window.speak = async () => {
    device?.getTracks()[0].stop();
    device = await openDevice({ audio: { echoCancellation: false } });
    context.createMediaStreamSource(device).connect(line);
};
window.played = [];
const start = AudioBufferSourceNode.prototype.start;
AudioBufferSourceNode.prototype.start = function (when) {
    played.push(...Int16Array.from(this.buffer.getChannelData(0), sample => sample * 32768));
    start.call(this, when);
};
window.WebSocket = class extends WebSocket {
    constructor(url) { super(url); if (`${url}`.includes("ws/voice")) window.voiceSocket = this; }
};
"""


class VoicePage:
    def __init__(self, page: Page, microphone: Path) -> None:
        self.page = page
        self._microphone = microphone

    def toggle_microphone(self) -> None:
        self.page.get_by_role("button", name="Microphone").click()

    def wait_for(self, state: str) -> None:
        self.page.wait_for_selector(f'#voice[data-state="{state}"]')

    def expect_text(self, selector: str, text: str) -> None:
        expect(self.page.locator(selector)).to_contain_text(text, ignore_case=True, timeout=WAIT_MS)

    def say(self, text: str) -> None:
        pause = speech.silence(0.5)
        self._microphone.write_bytes(speech.wav(pause + speech.synthesize(text) + pause))
        self.page.evaluate("speak()")

    def hear(self) -> str:
        """A transcript of what the page has played since the last call, once it is silent."""
        self.wait_for("listening")
        samples = np.fromstring(self.page.evaluate("played.splice(0).join()"), np.int16, sep=",")
        return speech.transcribe(samples.tobytes(), 24_000).lower()

    def expect_speech(self, words: str) -> None:
        """Listen until these words were played: a slow host is silent between two sentences."""
        heard = self.hear()
        while words not in heard:
            wait_for(f"{words!r} after {heard!r}", lambda: self.page.evaluate("played.length"))
            heard += f" {self.hear()}"


@contextmanager
def voice_page(link: str, folder: Path) -> Iterator[VoicePage]:
    microphone = folder / "microphone.wav"
    flags = (
        "--use-fake-ui-for-media-stream",
        "--use-fake-device-for-media-stream",
        f"--use-file-for-fake-audio-capture={microphone}%noloop",
    )
    with browser_page(flags=flags, program=CHROMIUM) as page:
        page.set_default_timeout(WAIT_MS)
        page.add_init_script(_INSTRUMENT)
        page.goto(link)
        yield VoicePage(page, microphone)
