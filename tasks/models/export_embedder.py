"""Install the embedding model: its ONNX file and tokenizer from the model hub, with a manifest.

`embedder_store` stores the model. The agent verifies the files' hashes, and other hosts can fetch
it (`fetch_embedder`).
"""

import hashlib
import json
import shutil
from collections.abc import Callable
from pathlib import Path

from clients import model_hub
from fleet.base.checksums import sha256_of
from fleet.home.settings import Settings
from fleet.models.description import HubFile
from fleet.models.embedder_store import (
    DIMENSION,
    FOLDER,
    GRAPH,
    MANIFEST,
    MODEL,
    TOKENIZER,
    changing,
    is_intact,
    put_in_place,
)
from tasks.base.cache import writing

SOURCES = {
    # The ONNX export of Hugging Face's Transformers.js; `check` compares it with the original.
    GRAPH: HubFile(
        repo="Xenova/all-MiniLM-L6-v2",
        revision="751bff37182d3f1213fa05d7196b954e230abad9",
        file="onnx/model.onnx",
        sha256="759c3cd2b7fe7e93933ad23c4c9181b7396442a2ed746ec7c1d46192c469c46e",
    ),
    TOKENIZER: HubFile(
        repo="sentence-transformers/all-MiniLM-L6-v2",
        revision="1110a243fdf4706b3f48f1d95db1a4f5529b4d41",
        file="tokenizer.json",
        sha256="be50c3628f2bf5bb5e3a7f17b1f74611b2561a3a27eeab05e5aa30f411572037",
    ),
}


def export_embedder(
    cache_dir: Path,
    settings: Settings | None = None,
    *,
    report: Callable[[str], None] = lambda _: None,
    check: Callable[[Path], object],
) -> Path:
    """Return the model's folder below `cache_dir`; install it if it is missing or damaged.

    `settings` say where the files come from. `check` gets the staged folder, and raises if the
    model's embeddings are wrong. Raises like `model_hub.download`.
    """
    settings = settings or Settings(cache_dir=cache_dir)
    with writing(cache_dir), changing(cache_dir) as work:
        if present := installed(cache_dir):
            report("the model is there already")
            return present
        folder = work / "model"
        folder.mkdir()
        for name, source in SOURCES.items():
            report(f"fetching {source}")
            shutil.copyfile(model_hub.download(settings, source), folder / name)
        folder = _add_manifest(folder)
        report("comparing its vectors with those of sentence-transformers")
        check(folder)
        return put_in_place(folder, cache_dir)


def installed(cache_dir: Path) -> Path | None:
    """Find the folder of an intact model, including one installed by an older Muster."""
    return next(filter(is_intact, sorted((cache_dir / FOLDER).glob("[0-9a-f]*/"))), None)


def is_downloaded(settings: Settings) -> bool:
    """Whether the model can be installed without the network."""
    return all(model_hub.find(settings, source) for source in SOURCES.values())


def _add_manifest(folder: Path) -> Path:
    """Write the manifest and rename the folder to its hash."""
    manifest = {
        "format": 2,
        "model": MODEL,
        "dimension": DIMENSION,
        "max_tokens": 256,
        "source": f"{SOURCES[GRAPH].repo}@{SOURCES[GRAPH].revision}",
        "licence": "Apache-2.0",
        "files": {
            path.name: {"sha256": sha256_of(path), "bytes": path.stat().st_size}
            for path in folder.iterdir()
        },
    }
    content = json.dumps(manifest, indent=1, sort_keys=True).encode()
    (folder / MANIFEST).write_bytes(content)
    return folder.rename(folder.with_name(hashlib.sha256(content).hexdigest()))
