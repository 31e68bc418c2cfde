"""Installs Home Assistant, Open WebUI and Ollama, and runs Muster's agent without a network."""

import asyncio
import hashlib
import shutil
import subprocess
import uuid
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

from anyio.from_thread import start_blocking_portal
from uv import find_uv_bin

from agent_app.web_server import WebServer
from bench.conversation.player import player
from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings, load_settings
from tests.runner.programs import install_environment
from tests.support import speech
from tests.support.empty_network import empty_network
from tests.support.meaning import embedding_cache

# Home Assistant would install its integrations' requirements when it starts.
_HOME_ASSISTANT = """
    homeassistant==2026.12.3 openai==3.26.0 gazetteer-matcher==1.1.0 hassil==3.13.1
    home-assistant-intents==2026.12.1 pymicro-vad==1.0.1 pyspeex-noise==1.0.2 mutagen==1.48.1
    ha-ffmpeg==3.2.2 aiohasupervisor==0.11.0 ifaddr==0.2.0"""
_OLLAMA = "0.24.0"
# They bring PyTorch, for local models that Muster's replace.
_NOT_FOR_OPEN_WEBUI = ("accelerate", "sentence-transformers", "transformers", "faster-whisper")


def home_assistant_python(*also: str) -> Path:
    return _installed("3.14", [*_HOME_ASSISTANT.split(), *also]) / "python"


def open_webui_program() -> Path:
    return _installed("3.11", ["open-webui==0.12.4"], _NOT_FOR_OPEN_WEBUI) / "open-webui"


def ollama_program() -> Path:
    """conda-forge's build for CPUs."""
    prefix = load_settings().cache_dir / "test-clients" / f"ollama-{_OLLAMA}"
    if not (done := prefix / "installed").exists():
        shutil.rmtree(prefix, ignore_errors=True)
        install_environment([f"ollama =={_OLLAMA} cpu*"], prefix)
        done.touch()
    return prefix / "bin/ollama"


@contextmanager
def served_agent(*experts: str) -> Iterator[Settings]:
    """The whole agent with the benchmark's simulated fleet. Use it within `only_loopback`."""
    with start_blocking_portal() as loop, loop.wrap_async_context_manager(player(*experts)) as own:
        server = WebServer(own.stage.services)
        server.start()
        try:
            yield own.stage.services.settings
        finally:
            server.stop()


def new_key(settings: Settings, role: KeyRole) -> str:
    return Keyring(settings).create(f"app-{uuid.uuid4().hex[:8]}", role, by="test").key


@contextmanager
def only_loopback() -> Iterator[None]:
    """Fetch the agent's models, then move this thread and all it starts to an empty network."""
    embedding_cache()
    asyncio.run(speech.shared_engines().synthesize("Hello", "en"))
    speech.transcribe(speech.synthesize("Hello"))
    with empty_network():
        yield


def _installed(python: str, packages: Sequence[str], without: Sequence[str] = ()) -> Path:
    """The `bin` of a cached environment, with Python from conda-forge."""
    digest = hashlib.sha256(repr((python, packages, without)).encode()).hexdigest()[:12]
    prefix = load_settings().cache_dir / "test-clients" / digest
    if not (done := prefix / "installed").exists():
        shutil.rmtree(prefix, ignore_errors=True)
        with_the_gil = f"python_abi * *_cp{python.replace('.', '')}"
        install_environment([f"python {python}.*", with_the_gil], prefix)
        (excluded := prefix / "excluded.txt").write_text("\n".join(without), encoding="utf-8")
        install = [find_uv_bin(), "pip", "install", "--quiet", "--python", prefix / "bin/python"]
        subprocess.run([*install, "--excludes", excluded, *packages], cwd=prefix, check=True)
        done.touch()
    return prefix / "bin"
