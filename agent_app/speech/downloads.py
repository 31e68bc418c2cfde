"""Lists and downloads the speech model files from the Hugging Face Hub."""

import asyncio
import re
import threading
from collections.abc import Sequence
from concurrent.futures import Future
from pathlib import Path

from agent_app.speech.errors import SpeechUnavailable
from agent_app.speech.results import OnProgress, Progress
from clients import model_hub
from fleet.home.settings import Settings
from fleet.models.description import HubFile
from standalone.base.errors import MusterError

# The commit, and the SHA-256 of the weights.
_WHISPER = {
    "tiny": (
        "169d4a4341b33bc18d8881c4b69c2e104e1cc0af",
        "7ebd0e69e78190ffe1438491fa05cc1f5c1aa3a4c4db3bc1723adbb551ea2395",
    ),
    "base": (
        "e37978b90ca9030d5170a5c07aadb050351a65bb",
        "07cadb9f25677c8d50df603e66a98fbd842cce45047139baeb16e6219a1e807b",
    ),
    "small": (
        "973afd24965f72e36ca33b3055d56a652f456b4d",
        "1d7734884874f1a1513ed9aa760a4f8e97aaa02fd6d93a3a85d27b2ae9ca596b",
    ),
}
_WHISPER_CONFIGS = ("config.json", "generation_config.json", "tokenizer.json")
_PIPER_REVISION = "c10ece1aade47bb51c153c893d14e5bf8e5b7117"
# The SHA-256 of the default voices' configuration and weights.
_PIPER = {
    "en_US-ljspeech-medium": (
        "141d612cc0a95ed7efc1ca936b845c2364967f2e9217c5dbfcf69fc4d6c65860",
        "6f52a751e2349abe7a76735eb09dc1875298c77ea2342ffd2fef79ff81b87f22",
    ),
    "de_DE-thorsten-medium": (
        "974adee790533adb273a1ac88f49027d2a1b8f0f2cf4905954a4791e79264e85",
        "7e64762d8e5118bb578f2eea6207e1a35a8e0c30595010b666f983fc87bb7819",
    ),
}
_PIPER_VOICE = re.compile(r"([a-z]{2,3})_([A-Z]{2})-(\w+)-(x_low|low|medium|high)")
_POLL_SECONDS = 0.2


def whisper_files(size: str) -> list[HubFile]:
    """The files of a Whisper model, weights last."""
    if size not in _WHISPER:
        raise SpeechUnavailable(
            f"There is no Whisper model {size!r}.",
            remedy=f"Set MUSTER_STT_MODEL to one of {', '.join(_WHISPER)}.",
        )
    revision, sha256 = _WHISPER[size]
    return [
        HubFile(repo=f"openai/whisper-{size}", revision=revision, file=file, sha256=digest)
        for file, digest in {**dict.fromkeys(_WHISPER_CONFIGS), "model.safetensors": sha256}.items()
    ]


def piper_files(voice: str) -> list[HubFile]:
    """The files of a Piper voice, weights last."""
    if not (parts := _PIPER_VOICE.fullmatch(voice)):
        raise SpeechUnavailable(
            f"{voice!r} is not the name of a Piper voice.",
            remedy="Set MUSTER_TTS_VOICES to a value like en=en_US-john-medium.",
        )
    weights = parts.expand(r"\1/\1_\2/\3/\4/\g<0>.onnx")
    digests = _PIPER.get(voice, (None, None))
    return [
        HubFile(repo="rhasspy/piper-voices", revision=_PIPER_REVISION, file=file, sha256=digest)
        for file, digest in zip((f"{weights}.json", weights), digests, strict=True)
    ]


class Download:
    """A model download shared across event loops. After a failure, the next caller retries."""

    def __init__(self, settings: Settings, title: str, files: Sequence[HubFile]) -> None:
        self._settings = settings
        self._title = title
        self._files = files
        self._lock = threading.Lock()
        self._result: Future[Path] | None = None
        self._progress: Progress | None = None

    async def weights(self, on_progress: OnProgress = None) -> Path:
        """Await the download and return the weights' path. Cancelling does not stop it."""
        result = self._start()
        reported = None
        while not result.done():
            await asyncio.sleep(_POLL_SECONDS)
            if on_progress and (progress := self._progress) and progress != reported:
                on_progress(reported := progress)
        try:
            return result.result()
        except MusterError as error:
            raise SpeechUnavailable(error.detail, remedy=error.remedy) from error

    def _start(self) -> Future[Path]:
        with self._lock:
            if self._result is None or (self._result.done() and self._result.exception()):
                self._result = Future()
                # A daemon, so that a slow download does not hold up shutdown.
                threading.Thread(target=self._run, args=[self._result], daemon=True).start()
            return self._result

    def _run(self, result: Future[Path]) -> None:
        *configs, weights = self._files
        try:
            for config in configs:
                model_hub.download(self._settings, config, lambda what, _: self._report(what, 0))
            result.set_result(model_hub.download(self._settings, weights, self._report))
        except Exception as error:
            result.set_exception(error)

    def _report(self, _: str, percent: int | None) -> None:
        self._progress = Progress(stage="downloading", model=self._title, percent=percent)
