"""Find the installed embedding model and verify it against its manifest. Blocking.

The model's files are in `<cache>/embeddings/<SHA-256 of the manifest>/`, so the folder's name is a
checksum of its content.
"""

import hashlib
from dataclasses import dataclass
from pathlib import Path

from pydantic import ValidationError

from agent_app.errors import NoEmbedder
from fleet.host import locks
from fleet.models import Frozen

MODEL = "all-MiniLM-L6-v2"
DIMENSION = 384
FOLDER = "embeddings"
MANIFEST = "manifest.json"
GRAPH = "model.onnx"
TOKENIZER = "tokenizer.json"
# The graph of format 1 returns a vector per sentence, that of format 2 a vector per token.
_FORMATS = (1, 2)
_LONGEST_MANIFEST = 65_536


class File(Frozen):
    sha256: str
    bytes: int


class Manifest(Frozen):
    """The model's name, dimension, maximum input length and files."""

    format: int
    model: str
    dimension: int
    max_tokens: int
    source: str
    files: dict[str, File]


@dataclass(frozen=True)
class ModelFiles:
    """An exported model on disk, not yet verified."""

    folder: Path
    manifest: Manifest

    @property
    def graph(self) -> Path:
        return self.folder / GRAPH

    @property
    def tokenizer(self) -> Path:
        return self.folder / TOKENIZER


def find_model(cache_dir: Path) -> ModelFiles | None:
    """Return the newest model in the cache, or None."""
    folders = [path for path in (cache_dir / FOLDER).glob("*/") if (path / MANIFEST).is_file()]
    newest = sorted(folders, key=lambda path: path.stat().st_mtime, reverse=True)
    return next((found for found in map(read_model, newest) if found is not None), None)


def is_being_installed(cache_dir: Path) -> bool:
    """Whether a process is downloading or checking the model now."""
    try:
        return locks.is_held(cache_dir / FOLDER / ".lock")
    except OSError:
        return False


def read_model(folder: Path) -> ModelFiles | None:
    """Return the model in a folder if the folder's name matches the manifest's hash."""
    try:
        with (folder / MANIFEST).open("rb") as file:
            content = file.read(_LONGEST_MANIFEST)
        manifest = Manifest.model_validate_json(content)
    except (OSError, ValidationError):
        return None
    is_ours = manifest.format in _FORMATS and (manifest.model, manifest.dimension) == (
        MODEL,
        DIMENSION,
    )
    if hashlib.sha256(content).hexdigest() != folder.name or not is_ours:
        return None
    if not {GRAPH, TOKENIZER} <= manifest.files.keys():
        return None
    return ModelFiles(folder, manifest)


def verify(files: ModelFiles) -> None:
    """Check the model's files against the manifest. Raises NoEmbedder on a mismatch."""
    for name in (GRAPH, TOKENIZER):
        path = files.folder / name
        try:
            with path.open("rb") as file:
                found = hashlib.file_digest(file, "sha256").hexdigest()
        except OSError as error:
            raise NoEmbedder(f"{path} cannot be read: {error.strerror}") from error
        if found != files.manifest.files[name].sha256:
            raise NoEmbedder(
                f"{path} is damaged.",
                remedy=f"Delete {files.folder} and run `./muster memory embeddings`.",
            )
