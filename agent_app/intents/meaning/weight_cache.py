"""Trained classifiers, cached on disk. Training one takes seconds and 200 MB. Blocking."""

import hashlib
import io
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

import numpy as np

from agent_app.intents.meaning import classifier
from agent_app.intents.meaning.classifier import Classifier, Matrix
from standalone.base.atomic_files import atomic_write

_METHOD = Path(classifier.__file__).read_bytes()
_in_memory: dict[str, Classifier] = {}


def trained(
    path: Path | None, texts: Sequence[str], labels: Sequence[str], vectors: Matrix
) -> Classifier:
    """The classifier of these examples. It is trained and saved unless `path` has its weights."""
    digest = hashlib.sha256(_METHOD + ascii([*texts, *labels]).encode())
    digest.update(vectors.tobytes())
    if (key := digest.hexdigest()) not in _in_memory:
        weights = _read(path, key) if path else None
        _in_memory[key] = Classifier(texts, labels, vectors, weights)
        if path and weights is None:
            with suppress(OSError):  # a read-only cache only costs time
                _write(path, key, _in_memory[key].weights)
    return _in_memory[key]


def _read(path: Path, key: str) -> Matrix | None:
    with suppress(OSError, ValueError, EOFError), path.open("rb") as file:
        return np.load(file) if file.read(len(key)) == key.encode() else None


def _write(path: Path, key: str, weights: Matrix) -> None:
    np.save(buffer := io.BytesIO(), weights)
    path.parent.mkdir(parents=True, exist_ok=True)
    atomic_write(path, key.encode() + buffer.getvalue(), mode=0o600)
