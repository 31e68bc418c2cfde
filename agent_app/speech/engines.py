"""The agent's speech recogniser and synthesiser. Nothing heavy is imported before the first use."""

# ruff: noqa: PLC0415

import asyncio
from collections.abc import Callable, Sequence
from functools import cached_property, partial
from typing import TYPE_CHECKING

from agent_app.intents.matcher import Matcher
from agent_app.llm.location import is_outside
from agent_app.speech.errors import SpeechUnavailable
from agent_app.speech.language import languages, speech_language
from agent_app.speech.process import ModelProcess
from agent_app.speech.results import OUTPUT_RATE, OnProgress, Transcript
from agent_app.speech.vocabulary import correct_names, prefer_command, recognition_prompt
from fleet.home.settings import Settings
from standalone.base.redaction import Redactor

if TYPE_CHECKING:
    from agent_app.speech.local import Piper, Whisper
    from agent_app.speech.remote import SpeechServer


# A short sentence below this confidence that is no command is worth a second, slower pass.
_CONFIDENT = 0.92
_MAX_COMMAND_WORDS = 10


class SpeechEngines:
    """Speech engines for all conversations and loops. Failures raise SpeechUnavailable."""

    def __init__(
        self,
        settings: Settings,
        matcher: Matcher | None = None,
        redact: Callable[[str], str] | None = None,
    ) -> None:
        self._redact = redact or Redactor()
        self._matcher = matcher
        self._settings = settings
        self._processes = {
            "stt": ModelProcess(
                "agent_app.speech.whisper_worker", "Speech recognition", "MUSTER_STT_URL"
            ),
            "tts": ModelProcess(
                "agent_app.speech.piper_worker", "Speech synthesis", "MUSTER_TTS_URL"
            ),
        }

    @property
    def pids(self) -> dict[str, int]:
        """The process ids of the running speech models, by stage."""
        return {stage: pid for stage, process in self._processes.items() if (pid := process.pid)}

    async def prepare(self, language: str = "en", on_progress: OnProgress = None) -> None:
        """Download and load both models, unless they are ready."""
        language = speech_language(language).code
        stt, tts = await asyncio.to_thread(lambda: (self.recognizer, self.synthesizer))
        await stt.prepare(on_progress)
        await tts.prepare(language, self._voice(language), on_progress)

    async def transcribe(
        self,
        audio: bytes,
        language: str | None = "en",
        *,
        machines: Sequence[str] | None = None,
        names: Sequence[str] = (),
        prompt: str = "",
    ) -> Transcript:
        """Recognise 16 kHz audio; without a `language`, detect it.

        With `machines`, expect a command and correct misheard machine names and other `names`.
        """
        if machines is None:
            return await self.recognizer.transcribe(audio, language, prompt, command=False)
        if language in languages():
            prompt = recognition_prompt(speech_language(language), machines, names)
        heard = await self.recognizer.transcribe(audio, language, prompt, command=True)
        spoken = speech_language(heard.language)
        correct = partial(correct_names, language=spoken, names=[*machines, *names])
        text = correct(heard.text)
        doubtful = heard.confidence < _CONFIDENT and 1 < len(text.split()) <= _MAX_COMMAND_WORDS
        if self._matcher and doubtful:
            match = partial(self._matcher.match, machines=machines, first=spoken.code)
            if match(text) is None:
                readings = await self.recognizer.alternatives(audio, heard.language, prompt)
                text = prefer_command(text, map(correct, readings), match, spoken)
        return heard.model_copy(update={"text": text})

    async def synthesize(
        self,
        text: str,
        language: str = "en",
        sample_rate: int = OUTPUT_RATE,
        *,
        voice: str | None = None,
        speed: float = 1,
    ) -> bytes:
        """Synthesise plain text, by default with the language's configured voice."""
        language = speech_language(language).code
        voice = voice or self._voice(language)
        if (url := self._settings.tts_url) and is_outside(url):
            text = self._redact(text)
        return await self.synthesizer.synthesize(text, language, voice, sample_rate, speed)

    def close(self) -> None:
        for process in self._processes.values():
            process.close()

    @cached_property
    def recognizer(self) -> Whisper | SpeechServer:
        settings = self._enabled_settings()
        if url := settings.stt_url:
            from agent_app.speech.remote import SpeechServer

            return SpeechServer(url, settings.stt_key, settings.stt_model, "MUSTER_STT")
        from agent_app.speech.local import Whisper

        return Whisper(settings, self._processes["stt"])

    @cached_property
    def synthesizer(self) -> Piper | SpeechServer:
        settings = self._enabled_settings()
        if url := settings.tts_url:
            from agent_app.speech.remote import SpeechServer

            return SpeechServer(url, settings.tts_key, settings.tts_model, "MUSTER_TTS")
        from agent_app.speech.local import Piper

        return Piper(settings, self._processes["tts"])

    def _enabled_settings(self) -> Settings:
        if not self._settings.voice:
            raise SpeechUnavailable(
                "Voice is turned off.", remedy="Set MUSTER_VOICE=true and restart the agent."
            )
        return self._settings

    def _voice(self, language: str) -> str | None:
        voices = {}
        for entry in self._settings.tts_voices:
            code, _, voice = entry.partition("=")
            if not voice or code.lower() not in languages():
                raise SpeechUnavailable(
                    f"MUSTER_TTS_VOICES has the invalid entry {entry!r}.",
                    remedy=f"Write <language>=<voice>, with {' or '.join(sorted(languages()))}.",
                )
            voices[code.lower()] = voice
        return voices.get(language)
