"""Store exported embedding models: `<cache>/embeddings/<SHA-256 of the manifest>/`.

Folders are content-addressed, and are renamed into place only when complete.
"""

import hashlib
import json
import shutil
import tempfile
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from fleet.host import locks
from fleet.host.atomic_files import sync_paths
from tasks.cache import sha256_of

MANIFEST = "manifest.json"
GRAPH = "model.onnx"
TOKENIZER = "tokenizer.json"
FOLDER = "embeddings"

_MAKING = ".making-"
_LOCK_SECONDS = 900.0

Report = Callable[[str], None]


@contextmanager
def changing(cache_dir: Path) -> Iterator[Path]:
    """Lock the folder of the models for changes and yield it. Raises DeadlineExceeded."""
    parent = cache_dir / FOLDER
    parent.mkdir(parents=True, exist_ok=True)
    with locks.hold(parent / ".lock", what="the embedding model", timeout=_LOCK_SECONDS):
        for left in parent.glob(f"{_MAKING}*"):  # leftovers of killed processes
            shutil.rmtree(left, ignore_errors=True)
        yield parent


@contextmanager
def scratch(parent: Path) -> Iterator[Path]:
    """Provide a temporary folder on the same file system for staging a model."""
    with tempfile.TemporaryDirectory(prefix=_MAKING, dir=parent) as made:
        yield Path(made)


def is_intact(folder: Path) -> bool:
    """Whether all files in the folder match the hash in its name."""
    try:
        content = (folder / MANIFEST).read_bytes()
        if hashlib.sha256(content).hexdigest() != folder.name:
            return False
        files = json.loads(content)["files"]
        return all(described(folder / name) == wanted for name, wanted in files.items())
    except OSError:
        return False


def put_in_place(folder: Path, parent: Path) -> Path:
    """Move a finished folder below `parent`, readable by every user of this host."""
    target = parent / folder.name
    if target.exists():  # damaged, otherwise it would have been used
        shutil.rmtree(target)
    for path in folder.iterdir():
        path.chmod(0o644)
    folder.chmod(0o755)
    folder.rename(target)
    sync_paths(target, parent)
    return target


def described(path: Path) -> dict[str, str | int]:
    """A file's entry in the manifest: `sha256` and `bytes`."""
    return {"sha256": sha256_of(path), "bytes": path.stat().st_size}
