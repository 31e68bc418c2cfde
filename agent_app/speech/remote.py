"""Recognition and synthesis on an OpenAI-compatible server."""

import asyncio
from functools import cache
from http import HTTPStatus
from typing import Any

import httpx
from pipecat.audio.vad.silero import SileroVADAnalyzer
from pydantic import SecretStr

from agent_app.speech import formats
from agent_app.speech.errors import InvalidAudio, SpeechUnavailable
from agent_app.speech.results import INPUT_RATE, SAMPLE_BYTES, Transcript

_TIMEOUT = httpx.Timeout(120, connect=5)
_DEFAULT_VOICE = "alloy"
_MAX_SECONDS = 1800
_SPEECH_PROBABILITY = 0.5
_SPEECH_WINDOWS = 3
_ssl_context = cache(httpx.create_ssl_context)


class SpeechServer:
    """A speech server client. `prefix` is the prefix of its setting names, used in errors."""

    def __init__(self, url: str, key: SecretStr | None, model: str, prefix: str) -> None:
        self._url = httpx.URL(url)
        if self._url.path == "/":
            self._url = self._url.join("/v1")
        self._headers = {"Authorization": f"Bearer {key.get_secret_value()}"} if key else {}
        self._model = model
        self._prefix = prefix

    async def prepare(self, *_: object) -> None:
        """Do nothing: the server loads its own models."""

    async def transcribe(
        self, audio: bytes, language: str | None, prompt: str, *, command: bool
    ) -> Transcript:
        # A server without a voice-activity filter answers silence with a command from the prompt.
        if command and not await asyncio.to_thread(_contains_speech, audio):
            return Transcript(text="", language=language or "en", confidence=0)
        fields = {"model": self._model, "language": language, "prompt": prompt}
        response = await self._post(
            "audio/transcriptions",
            data={name: value for name, value in fields.items() if value},
            files={"file": ("speech.wav", formats.encode(audio, INPUT_RATE, "wav"), "audio/wav")},
        )
        try:
            return Transcript(text=str.strip(response.json()["text"]), language=language or "en")
        except ValueError, KeyError, TypeError:
            raise self._failure("sent no transcript", "URL") from None

    async def alternatives(self, *_: object) -> list[str]:
        """Return no alternatives: OpenAI's API provides only one transcript."""
        return []

    async def synthesize(
        self, text: str, _language: str, voice: str | None, sample_rate: int, speed: float
    ) -> bytes:
        request = {
            "model": self._model,
            "input": text,
            "voice": voice or _DEFAULT_VOICE,
            "speed": speed,
            "response_format": "wav",
        }
        wav = (await self._post("audio/speech", json=request)).content
        try:
            return await asyncio.to_thread(formats.decode, wav, sample_rate, _MAX_SECONDS)
        except InvalidAudio:
            raise self._failure("sent no audio", "URL") from None

    async def _post(self, path: str, **content: Any) -> httpx.Response:
        # A client per request: callers run on different event loops.
        client = httpx.AsyncClient(base_url=self._url, timeout=_TIMEOUT, verify=_ssl_context())
        try:
            async with client:
                response = await client.post(path, headers=self._headers, **content)
        except httpx.HTTPError as error:
            raise self._failure(f"is unreachable ({type(error).__name__})", "URL") from None
        # An error's body is left out: some servers quote the key in it.
        if response.status_code in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}:
            raise self._failure("refused the API key", "KEY")
        if not response.is_success:
            raise self._failure(f"answered HTTP {response.status_code}", "URL", "MODEL")
        return response

    def _failure(self, what: str, *settings: str) -> SpeechUnavailable:
        names = " and ".join(f"{self._prefix}_{name}" for name in settings)
        return SpeechUnavailable(
            f"The speech server at {self._url.netloc.decode()} {what}.",
            remedy=f"Check {names}, and the server's log.",
        )


def _contains_speech(audio: bytes) -> bool:
    """Detect speech with pipecat's Silero VAD; faster-whisper's VAD imports ctranslate2."""
    vad = SileroVADAnalyzer()
    vad.set_sample_rate(INPUT_RATE)
    size = vad.num_frames_required() * SAMPLE_BYTES
    windows = (audio[end - size : end] for end in range(size, len(audio), size))
    voiced = [window for window in windows if vad.voice_confidence(window) > _SPEECH_PROBABILITY]
    return len(voiced) >= _SPEECH_WINDOWS
