"""Copy the speech models of `models_folder` to where the agent's Nomad job can read them.

The job sees only its host volumes. `models_folder` cannot be one: it may be on a USB stick, and
Nomad does not start while a host volume is missing.
"""

import shutil
from pathlib import Path

from fleet.home.settings import Settings
from tasks.base.cache import writing

_PATTERNS = (
    "openai/whisper-*/*.json",
    "openai/whisper-*/model.safetensors",
    "rhasspy/piper-voices/**/*.onnx",
    "rhasspy/piper-voices/**/*.onnx.json",
)


def copy_to_cache(settings: Settings) -> Path | None:
    """Copy new and changed files; return the folder of the copies, or None without the setting.

    Raises SetupFailed if the cache cannot be written.
    """
    source, target = settings.models_folder, settings.cache_dir / "models-folder"
    if source is None:
        return None
    with writing(settings.cache_dir):
        for file in (found for pattern in _PATTERNS for found in source.glob(pattern)):
            copy = target / file.relative_to(source)
            if not copy.exists() or _version(copy) != _version(file):
                copy.parent.mkdir(parents=True, exist_ok=True)
                Path(shutil.copy2(file, copy.with_name(".new"))).replace(copy)
    return target


def _version(file: Path) -> tuple[int, int]:
    found = file.stat()
    return found.st_size, int(found.st_mtime)
