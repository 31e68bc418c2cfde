"""Reference vectors from sentence-transformers, which the ONNX model must reproduce."""

import base64
import json
import tempfile
from pathlib import Path

import numpy as np

from agent_app.memory.embedder import OnnxBackend
from agent_app.memory.probe import Probe
from agent_app.memory.vectors import Vectors
from fleet.models.embedder_store import DIMENSION, read_model
from standalone.base.errors import SetupFailed

_FILE = Path(__file__).with_name("reference.json")
# The order of float32 additions changes results by a few 1e-7.
TOLERANCE = 2e-6


def reference() -> tuple[list[str], Vectors]:
    """Return sample sentences and their vectors from sentence-transformers on torch."""
    content = json.loads(_FILE.read_text(encoding="utf-8"))
    joined = b"".join(base64.b64decode(vector) for vector in content["vectors"])
    return content["texts"], np.frombuffer(joined, dtype="<f4").reshape(-1, DIMENSION)


def compare(folder: Path) -> float:
    """Return the maximum deviation of an exported model's vectors from the reference.

    Blocking. Raises SetupFailed if too large, NoEmbedder if the model cannot run here.
    """
    files = read_model(folder)
    if files is None:
        raise SetupFailed(f"{folder} does not contain a complete model.")
    texts, expected = reference()
    with tempfile.TemporaryDirectory() as probes:
        found = OnnxBackend(files, Probe(Path(probes))).encode(texts)
    difference = float(np.abs(found - expected).max())
    if not difference <= TOLERANCE:
        raise SetupFailed(
            f"The ONNX model's vectors differ from the original's by {difference:.1e}.",
            remedy="Report this with the version of onnxruntime.",
        )
    return difference
