"""How many synthetic spoken commands are understood as if they had been typed."""

import asyncio
from contextlib import closing
from pathlib import Path

import numpy as np
import psutil
import yaml

from agent_app.intents.results import Match
from agent_app.speech.engines import SpeechEngines
from agent_app.speech.errors import SpeechUnavailable
from agent_app.speech.language import speech_language
from agent_app.speech.results import INPUT_RATE
from agent_app.voice.spoken_text import for_speech
from bench.figures import Figure
from bench.understanding import RecordingAgent, recording_agent
from fleet.home.settings import Settings
from tests.support.agent_matcher import MATCHER
from tests.support.meaning import ready_machine

COMMANDS = yaml.safe_load(Path(__file__).with_name("commands.yaml").read_bytes())
VOICES = ("en_US-john-medium", "en_US-ljspeech-medium", "en_GB-cori-high")
SNR_DB = 20


def measure(model: str) -> list[Figure]:
    async def score(engines: SpeechEngines, agent: RecordingAgent) -> list[Figure]:
        await engines.prepare()
        english = await _score(engines, agent, model, "en", VOICES)
        try:
            await engines.prepare("de")
        except SpeechUnavailable as error:
            print(f"  German is not measured: {error}")
            return english
        return english + await _score(engines, agent, model, "de", (speech_language("de").voice,))

    async def run(engines: SpeechEngines) -> list[Figure]:
        async with recording_agent(fleet=[*map(ready_machine, COMMANDS["machines"])]) as agent:
            return await score(engines, agent)

    with closing(SpeechEngines(Settings.model_construct(stt_model=model), MATCHER)) as engines:
        return asyncio.run(run(engines))


def with_noise(pcm: bytes, seed: int) -> bytes:
    """The speech, half a second before and after it, and pink noise `SNR_DB` below it."""
    speech = np.frombuffer(pcm, np.int16) / 2
    padded = np.pad(speech, INPUT_RATE // 2)
    spectrum = np.fft.rfft(np.random.default_rng(seed).normal(size=len(padded)))
    hertz = np.fft.rfftfreq(len(padded), 1 / INPUT_RATE)
    noise = np.fft.irfft(spectrum / np.sqrt(np.maximum(hertz, 100)), len(padded))
    noise *= speech.std() / noise.std() / 10 ** (SNR_DB / 20)
    return (padded + noise).astype(np.int16).tobytes()


async def meaning(agent: RecordingAgent, text: str, language: str) -> object:
    """A sentence's tool call or, for small talk and approvals, its intent; None for neither."""
    found = MATCHER.match(text, machines=COMMANDS["machines"], first=language)
    if isinstance(found, Match) and found.tool in {None, "recall"}:
        return found.intent, found.arguments
    return (await agent.say(text))[0] if text.strip() else None


async def _score(
    engines: SpeechEngines,
    agent: RecordingAgent,
    model: str,
    language: str,
    voices: tuple[str, ...],
) -> list[Figure]:
    whisper = psutil.Process(engines.pids["stt"])
    cases = [(voice, command) for voice in voices for command in COMMANDS[language]]
    right = wrong = 0
    cpu = []
    for seed, (voice, command) in enumerate(cases):
        text = for_speech(command, language)
        audio = with_noise(await engines.synthesize(text, language, INPUT_RATE, voice=voice), seed)
        before = sum(whisper.cpu_times()[:2])
        heard = await engines.transcribe(
            audio, language, machines=COMMANDS["machines"], names=COMMANDS["names"]
        )
        cpu.append(sum(whisper.cpu_times()[:2]) - before)
        understood = await meaning(agent, heard.text, language)
        if understood and understood == await meaning(agent, command, language):
            right += 1
        else:
            wrong += understood is not None
            print(f"  {voice}: {command!r} heard as {heard.text!r}: {understood or 'no command'}")
    what = f"Whisper {model}, {language}"
    note = (
        f"{right} of {len(cases)}, {wrong} taken for another command; synthetic speech "
        f"({', '.join(voices)}), pink noise at {SNR_DB} dB"
    )
    goal = "≥ 90 %" if language == "en" else ""
    memory = f"{whisper.memory_info().rss / 1e6:.0f} MB resident"
    return [
        Figure(f"{what}: commands understood", (100 * right / len(cases),), "%", goal, 0, note),
        Figure(f"{what}: CPU time per command", tuple(cpu), "s", "", note=memory),
    ]
