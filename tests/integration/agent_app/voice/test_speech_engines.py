"""Real Whisper and Piper: directly, through the `openai` client, and as another agent's server."""

import asyncio
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from typing import Any

import openai
import pytest

from agent_app.speech import formats
from agent_app.speech.engines import SpeechEngines
from agent_app.speech.errors import SpeechUnavailable
from agent_app.speech.process import ModelProcess
from fleet.home.settings import Settings
from tests.conftest import free_port
from tests.support.agent_web import WebStage, web_stage
from tests.support.speech import noise, silence, wav

SENTENCE = "The weather is nice today."


@pytest.fixture(scope="module")
def agent(tmp_path_factory: pytest.TempPathFactory) -> Iterator[WebStage]:
    with web_stage(tmp_path_factory.mktemp("speech")) as stage, closing(stage.services.speech):
        yield stage


@pytest.fixture
def client(agent: WebStage) -> Iterator[Any]:
    with openai.OpenAI(base_url=f"{agent.url}/v1", api_key=agent.key, max_retries=0) as client:
        yield client


def round_trip(engines: SpeechEngines, text: str) -> str:
    audio = asyncio.run(engines.synthesize(text, sample_rate=16_000))
    return asyncio.run(engines.transcribe(silence(0.3) + audio, machines=["lab-2"])).text


def test_the_agent_imports_no_speech_mcp_or_database_library_at_start() -> None:
    script = "import sys, agent_app.app; print(*sys.modules)"
    modules = subprocess.check_output([sys.executable, "-c", script], text=True).split()
    assert not {"av", "ctranslate2", "faster_whisper", "mcp", "piper", "sqlalchemy"} & set(modules)


def test_silence_and_noise_do_not_repeat_the_prompt(agent: WebStage) -> None:
    for audio in (b"", silence(2), noise(2)):
        assert "" == asyncio.run(agent.services.speech.transcribe(audio, machines=["lab-1"])).text


def test_killed_processes_are_replaced(agent: WebStage) -> None:
    engines = agent.services.speech
    asyncio.run(engines.prepare())
    for stage in ("stt", "tts"):
        os.kill(engines.pids[stage], signal.SIGKILL)
    assert "Restart lab-2." == round_trip(engines, "Restart lab two.")


def test_an_old_cpu_is_reported_without_a_restart_loop(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """home-assistant/core#162460"""
    (tmp_path / "fake_old_cpu.py").write_text(
        "import resource, signal\n"
        "resource.setrlimit(resource.RLIMIT_CORE, (0, 0))\n"
        "print('start', file=open(__file__ + '.log', 'a'), flush=True)\n"
        "signal.raise_signal(signal.SIGILL)"
    )
    monkeypatch.setenv("PYTHONPATH", str(tmp_path))
    with closing(ModelProcess("fake_old_cpu", "Recognition", "MUSTER_STT_URL")) as process:
        for _ in range(2):
            with pytest.raises(SpeechUnavailable, match=r"this CPU.*MUSTER_STT_URL"):
                asyncio.run(process.request())
    assert "start\n" == (tmp_path / "fake_old_cpu.py.log").read_text()


@pytest.mark.parametrize(
    ("values", "message"),
    [
        ({"voice": False}, "MUSTER_VOICE"),
        ({}, "forbids downloading"),
        ({"tts_voices": "john"}, "<language>=<voice>"),
        ({"tts_voices": "en=john"}, "not the name of a Piper voice"),
        ({"tts_url": f"http://127.0.0.1:{free_port()}"}, "unreachable.*MUSTER_TTS_URL"),
    ],
)
def test_failures_name_their_cause(tmp_path: Path, values: dict[str, Any], message: str) -> None:
    engines = SpeechEngines(Settings(home=tmp_path, cache_dir=tmp_path, offline=True, **values))
    with closing(engines), pytest.raises(SpeechUnavailable, match=message):
        asyncio.run(engines.synthesize("Hello"))


def test_a_server_replaces_both_models(agent: WebStage, tmp_path: Path) -> None:
    def remote(key: Any) -> SpeechEngines:
        urls: dict[str, Any] = {"stt_url": f"{agent.url}/v1", "tts_url": agent.url}
        return SpeechEngines(Settings(home=tmp_path, stt_key=key, tts_key=key, **urls))

    engines = remote(agent.key)
    assert "Restart lab-2" in round_trip(engines, "Restart lab two.")
    assert {} == engines.pids
    with pytest.raises(SpeechUnavailable, match="MUSTER_TTS_KEY"):
        round_trip(remote("wrong"), "Hello")
    # Noise is never sent, so the key does not matter.
    assert "" == asyncio.run(remote("wrong").transcribe(noise(1), machines=[])).text


@pytest.mark.parametrize("kind", ["wav", "webm", "opus", "m4a", "mp3"])
def test_openai_client_transcribes_recordings(client: Any, kind: str) -> None:
    pcm = client.audio.speech.create(model="m", voice="v", input=SENTENCE, response_format="pcm")
    file = formats.encode(pcm.content, 24_000, kind)
    heard = client.audio.transcriptions.create(model="whisper-1", file=file, language="en-US")
    assert SENTENCE == heard.text


def test_default_speech_becomes_subtitles(client: Any) -> None:
    mp3 = client.audio.speech.create(model="tts-1", voice="alloy", input=SENTENCE).content
    srt = client.audio.transcriptions.create(model="m", file=mp3, response_format="srt")
    assert srt.startswith("1\n00:00:00,")
    assert SENTENCE in srt


def test_bad_requests_are_refused_with_their_cause(client: Any) -> None:
    for message, fields in {
        "damaged": {"file": b"not audio"},
        "no audio": {"file": b""},
        "longer than 300": {"file": wav(silence(302))},
        "no language 'xx'": {"file": wav(silence(1)), "language": "xx"},
        "response_format": {"file": wav(silence(1)), "response_format": "pdf"},
    }.items():
        with pytest.raises(openai.UnprocessableEntityError, match=message):
            client.audio.transcriptions.create(model="m", **fields)
    for message, text in {"4096": "a" * 4097, "no words": "***"}.items():
        with pytest.raises(openai.UnprocessableEntityError, match=message):
            client.audio.speech.create(model="m", voice="v", input=text)
