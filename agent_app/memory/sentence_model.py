"""Find a local sentence-transformers model and its embedding dimension.

The model is looked up by folder, or by name in the cache of `hf download`, without loading weights
or using the network.
"""

import json
import os
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from agent_app.errors import NoEmbedder

_ORGANISATION = "sentence-transformers"
_MODULES = "modules.json"


@dataclass(frozen=True)
class SentenceModel:
    """A model on disk. Its vectors are stored under `name`."""

    name: str
    folder: Path
    dimension: int


def find_sentence_model(wanted: str, environment: Mapping[str, str] | None = None) -> SentenceModel:
    """Find a model by folder or name. Raises NoEmbedder with download instructions."""
    folder = Path(wanted).expanduser()
    if not folder.is_dir():
        name = wanted if "/" in wanted else f"{_ORGANISATION}/{wanted}"
        folder = _downloaded(name, _hub(os.environ if environment is None else environment))
        if folder is None:
            raise NoEmbedder(
                f"The embedding model {wanted} is not on this host.",
                remedy=f"Fetch it with `hf download {name}`, then restart the agent.",
            )
    try:
        dimension = _dimension(folder)
    except (OSError, ValueError, KeyError, TypeError, AttributeError) as error:
        raise NoEmbedder(
            f"{folder} does not contain a sentence-transformers model: {type(error).__name__}: "
            f"{error}",
            remedy="Specify the folder that contains the model's modules.json.",
        ) from error
    return SentenceModel(name=wanted.rstrip("/"), folder=folder, dimension=dimension)


def _hub(environment: Mapping[str, str]) -> Path:
    """The cache folder of huggingface_hub."""
    if place := environment.get("HF_HUB_CACHE"):
        return Path(place)
    home = environment.get("HF_HOME") or "~/.cache/huggingface"
    return Path(home).expanduser() / "hub"


def _downloaded(name: str, hub: Path) -> Path | None:
    """The folder of a model's latest download, or None."""
    found = hub / f"models--{name.replace('/', '--')}"
    try:
        revision = (found / "refs" / "main").read_text(encoding="utf-8").strip()
    except OSError:
        return None
    folder = found / "snapshots" / revision
    return folder if (folder / _MODULES).exists() else None


def _dimension(folder: Path) -> int:
    """The output dimension of the last pooling or dense module."""
    dimension = 0
    for module in json.loads((folder / _MODULES).read_text(encoding="utf-8")):
        path = folder / module["path"] / "config.json"
        kind = str(module["type"]).rpartition(".")[2]
        if kind not in {"Pooling", "Dense"}:
            continue
        config: dict[str, Any] = json.loads(path.read_text(encoding="utf-8"))
        if kind == "Dense":
            dimension = int(config["out_features"])
        else:
            width = config.get("word_embedding_dimension") or config["embedding_dimension"]
            modes = sum(v is True for k, v in config.items() if k.startswith("pooling_mode_"))
            dimension = int(width) * max(1, modes)
    if dimension <= 0:
        raise ValueError("its modules do not define an embedding dimension")
    return dimension
