"""What the agent's Nomad job needs to hear and speak."""

from pathlib import Path

import pytest

from agent_app.speech.downloads import piper_files, whisper_files
from clients import model_hub
from fleet.home.settings import Settings
from flows.bootstrap_agent import agent_memory
from tasks.models.speech_files import copy_to_cache


def test_the_job_gets_the_speech_models_of_the_models_folder(tmp_path: Path) -> None:
    """All files that the agent asks for, no others, and also after the stick is pulled."""
    stick = tmp_path / "stick"
    settings = Settings(models_folder=stick, cache_dir=tmp_path / "cache")
    wanted = [*whisper_files("base"), *piper_files("en_US-john-medium")]
    for content in ("old", "newer"):
        for name in (*map(str, wanted), "large.gguf"):
            (stick / name).parent.mkdir(parents=True, exist_ok=True)
            (stick / name).write_text(content)
        copy_to_cache(settings)
    stick.rename(tmp_path / "pulled")
    folder = copy_to_cache(settings)
    assert folder is not None
    in_job = settings.model_copy(update={"models_folder": folder})
    found = [model_hub.find(in_job, file) for file in wanted]
    assert ["newer"] * len(wanted) == [path and path.read_text() for path in found]
    assert not (folder / "large.gguf").exists()


@pytest.mark.parametrize(
    ("voice", "gigabytes", "limit"),
    [(False, 8, 768), (True, 8, 1536), (True, 2, 1024), (True, 1, 768)],
)
def test_voice_gets_memory_where_there_is_some(voice: bool, gigabytes: int, limit: int) -> None:
    assert limit == agent_memory(voice=voice, total=gigabytes << 30)
