"""The embedding model on disk: `<cache>/embeddings/<SHA-256 of the manifest>/`. Blocking.

The manifest lists the files' hashes, so a folder's name is a checksum of its content. A folder is
renamed into place only when it is complete.
"""

import hashlib
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Literal

from pydantic import Field, ValidationError

from fleet.base.checksums import Sha256, sha256_of
from fleet.base.frozen import Frozen
from standalone.base import locks
from standalone.base.atomic_files import sync_paths

MODEL = "all-MiniLM-L6-v2"
DIMENSION = 384
FOLDER = "embeddings"
MANIFEST = "manifest.json"
GRAPH = "model.onnx"
TOKENIZER = "tokenizer.json"
LARGEST_MANIFEST = 65_536

_LARGEST_FILE = 512 << 20
_MAKING = ".making-"
_LOCK_SECONDS = 900.0


class File(Frozen):
    sha256: Sha256
    bytes: int = Field(gt=0, le=_LARGEST_FILE)


class Manifest(Frozen):
    """The model's name, dimension, maximum input length and files; other files are refused."""

    format: Literal[1, 2]
    """The graph of format 1 returns a vector per sentence, that of format 2 a vector per token."""
    model: Literal["all-MiniLM-L6-v2"]
    dimension: Literal[384]
    max_tokens: int
    files: dict[Literal["model.onnx", "tokenizer.json"], File] = Field(min_length=2)


@dataclass(frozen=True)
class ModelFiles:
    """An exported model on disk, not yet verified."""

    folder: Path
    manifest: Manifest

    def damaged(self) -> Path | None:
        """The first file that does not match the manifest. Raises OSError."""
        wanted = {self.folder / name: file.sha256 for name, file in self.manifest.files.items()}
        return next((path for path in wanted if sha256_of(path) != wanted[path]), None)


def find_model(cache_dir: Path) -> ModelFiles | None:
    """Return the newest model in the cache, or None."""
    folders = [path for path in (cache_dir / FOLDER).glob("*/") if (path / MANIFEST).is_file()]
    newest = sorted(folders, key=lambda path: path.stat().st_mtime, reverse=True)
    return next(filter(None, map(read_model, newest)), None)


def read_model(folder: Path) -> ModelFiles | None:
    """Return the model in a folder if it is supported, and the folder is named after its hash."""
    try:
        with (folder / MANIFEST).open("rb") as file:
            content = file.read(LARGEST_MANIFEST)
        found = ModelFiles(folder, Manifest.model_validate_json(content))
    except OSError, ValidationError:
        return None
    return found if hashlib.sha256(content).hexdigest() == folder.name else None


def is_intact(folder: Path) -> bool:
    """Whether all files in the folder match the hash in its name."""
    try:
        return (found := read_model(folder)) is not None and found.damaged() is None
    except OSError:
        return False


def is_being_installed(cache_dir: Path) -> bool:
    """Whether a process is downloading or checking the model now."""
    try:
        return locks.is_held(cache_dir / FOLDER / ".lock")
    except OSError:
        return False


@contextmanager
def changing(cache_dir: Path) -> Iterator[Path]:
    """Lock the models for changes, and yield an empty staging folder. Raises DeadlineExceeded."""
    parent = cache_dir / FOLDER
    parent.mkdir(parents=True, exist_ok=True)
    with locks.exclusively(parent / ".lock", what="the embedding model", timeout=_LOCK_SECONDS):
        for left in parent.glob(f"{_MAKING}*"):  # leftovers of killed processes
            shutil.rmtree(left, ignore_errors=True)
        with tempfile.TemporaryDirectory(prefix=_MAKING, dir=parent) as made:
            yield Path(made)


def put_in_place(folder: Path, cache_dir: Path) -> Path:
    """Move a finished folder into the cache, readable by every user of this host."""
    target = cache_dir / FOLDER / folder.name
    if target.exists():  # damaged, otherwise it would have been used
        shutil.rmtree(target)
    for path in folder.iterdir():
        path.chmod(0o644)
        sync_paths(path)
    folder.chmod(0o755)
    folder.rename(target)
    sync_paths(target, target.parent)
    return target
