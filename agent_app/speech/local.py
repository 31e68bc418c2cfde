"""Whisper and Piper on this computer, each in a process of its own."""

from typing import Any

from agent_app.speech.downloads import Download, piper_files, whisper_files
from agent_app.speech.errors import InvalidAudio
from agent_app.speech.language import speech_language
from agent_app.speech.process import ModelProcess
from agent_app.speech.results import INPUT_RATE, OnProgress, Progress, Transcript
from fleet.home.settings import Settings


class Whisper:
    def __init__(self, settings: Settings, process: ModelProcess) -> None:
        size = settings.stt_model
        files = whisper_files(size)
        self._title = f"Whisper {size}"
        self._process = process
        self._download = Download(settings, self._title, files)
        self._loaded_in = 0
        self.folder = settings.cache_dir / "speech" / f"whisper-{size}-{files[0].revision[:12]}"

    async def prepare(self, on_progress: OnProgress) -> None:
        if self._loaded_in != self._process.pid:
            await self._source(on_progress)
            if on_progress:
                on_progress(Progress(stage="loading", model=self._title))
            await self.transcribe(b"", None, "", command=False)

    async def transcribe(
        self, audio: bytes, language: str | None, prompt: str, *, command: bool
    ) -> Transcript:
        mode = "command" if command else "dictation"
        return Transcript(**await self._request(audio, language, prompt, mode))

    async def alternatives(self, audio: bytes, language: str, prompt: str) -> list[str]:
        """Return candidate transcripts of a short utterance, best first."""
        reply = await self._request(audio, language, prompt, "alternatives")
        return reply.get("alternatives", [])

    async def _request(
        self, audio: bytes, language: str | None, prompt: str, mode: str
    ) -> dict[str, Any]:
        reply, _ = await self._process.request(
            audio,
            source=await self._source(),
            model=str(self.folder.absolute()),
            language=language,
            prompt=prompt,
            mode=mode,
        )
        self._loaded_in = self._process.pid or 0
        if "unknown_language" in reply:
            raise InvalidAudio(
                f"Whisper has no language {language!r}.", remedy="Use a code such as en or de."
            )
        return reply

    async def _source(self, on_progress: OnProgress = None) -> str:
        """Download the Whisper weights and return their folder; empty if already converted."""
        if self.folder.exists():
            return ""
        return str((await self._download.weights(on_progress)).parent.absolute())


class Piper:
    def __init__(self, settings: Settings, process: ModelProcess) -> None:
        self._settings = settings
        self._process = process
        self._downloads: dict[str, Download] = {}
        self._loaded: set[tuple[int | None, str]] = set()

    async def prepare(self, language: str, voice: str | None, on_progress: OnProgress) -> None:
        if (self._process.pid, language) not in self._loaded:
            await self._download(language, voice).weights(on_progress)
            if on_progress:
                on_progress(Progress(stage="loading", model="Piper"))
            await self.synthesize("1", language, voice, INPUT_RATE, 1)
            self._loaded.add((self._process.pid, language))

    async def synthesize(
        self, text: str, language: str, voice: str | None, sample_rate: int, speed: float
    ) -> bytes:
        model = (await self._download(language, voice).weights()).absolute()
        _, audio = await self._process.request(
            model=str(model), language=language, text=text, sample_rate=sample_rate, speed=speed
        )
        return audio

    def _download(self, language: str, voice: str | None) -> Download:
        voice = voice or speech_language(language).voice
        download = Download(self._settings, f"Piper {voice}", piper_files(voice))
        return self._downloads.setdefault(voice, download)
