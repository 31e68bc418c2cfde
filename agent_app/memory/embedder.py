"""Sentence embeddings with all-MiniLM-L6-v2, through ONNX Runtime or sentence-transformers.

Both backends give the same vectors, so memories embedded by one are found by the other. The setting
`embedder_model` names another sentence-transformers model, whose vectors are stored separately.
"""

import asyncio
import importlib
import importlib.metadata
import importlib.util
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from pathlib import Path
from typing import Any, Literal, Protocol

import numpy as np
from numpy.typing import NDArray

from agent_app.errors import NoEmbedder
from agent_app.memory.probe import Package, Probe
from agent_app.memory.sentence_model import SentenceModel, find_sentence_model
from agent_app.memory.vectors import Vectors
from fleet.base.processes.heap import release_free_memory
from fleet.home.settings import Settings
from fleet.models.embedder_store import (
    DIMENSION,
    GRAPH,
    MODEL,
    TOKENIZER,
    ModelFiles,
    find_model,
    is_being_installed,
)

SWITCH_ON = "./muster memory embeddings"
_INSTALL = "Install it beside Muster: .venv/bin/pip install sentence-transformers"

Choice = Literal["auto", "onnx", "sentence-transformers", "off"]

_BATCH = 32
# Seconds until a failed load is retried: the file may be repaired, or the host less busy.
_RETRY_SECONDS = 300.0
IDLE_SECONDS = 60.0
"""The ONNX model is unloaded after such a pause. Loading it again takes a fraction of a second."""
# The files that passed `verify`. Hashing them again would take longer than loading them.
_intact = set[object]()

ONNXRUNTIME = Package(
    distribution="onnxruntime",
    code=(
        "import sys, numpy, onnxruntime\n"
        "model = onnxruntime.InferenceSession(sys.argv[1], providers=['CPUExecutionProvider'])\n"
        "ones = numpy.ones((1, 4), 'int64')\n"
        "model.run(None, {each.name: ones for each in model.get_inputs()})"
    ),
)
_TORCH = Package(distribution="torch", code="import torch; torch.ones(8, 8) @ torch.ones(8, 8)")


class Backend(Protocol):
    """A loaded model; blocking, used in one thread."""

    why: str

    def encode(self, texts: Sequence[str]) -> Vectors: ...


class Embedder(Protocol):
    """Embeds sentences as unit vectors without blocking the event loop."""

    name: str
    dimension: int

    @property
    def is_ready(self) -> bool:
        """Whether the model works, even if it is unloaded for a pause."""
        ...

    async def embed(self, texts: Sequence[str]) -> Vectors:
        """Return a float32 array of shape (texts, dim). Raises NoEmbedder if no model works."""
        ...

    def status(self) -> dict[str, Any]:
        """Return `state` (off, waiting, ready, unavailable), `model`, `why` and any `remedy`."""
        ...


def verify(files: ModelFiles) -> None:
    """Check the model's files against the manifest. Raises NoEmbedder on a mismatch."""
    try:
        stats = ((files.folder / name).stat() for name in files.manifest.files)
        state = (files.folder, *((each.st_ctime_ns, each.st_size) for each in stats))
        path = None if state in _intact else files.damaged()
    except OSError as error:
        raise NoEmbedder(f"{error.filename} cannot be read: {error.strerror}") from error
    if path:
        remedy = f"Delete {files.folder} and run `{SWITCH_ON}`."
        raise NoEmbedder(f"{path} is damaged.", remedy=remedy)
    _intact.add(state)


class OnnxBackend:
    """Runs the ONNX model. Raises NoEmbedder if it is corrupt or cannot run on this host."""

    def __init__(self, files: ModelFiles, probe: Probe) -> None:
        verify(files)
        verdict = probe.try_package(ONNXRUNTIME, [str(files.folder / GRAPH)])
        if not verdict.ok:
            raise NoEmbedder(verdict.why)
        runtime: Any = importlib.import_module("onnxruntime")
        tokenizers: Any = importlib.import_module("tokenizers")
        options = runtime.SessionOptions()
        # Spinning worker threads burn CPU after every sentence.
        options.add_session_config_entry("session.intra_op.allow_spinning", "0")
        self._model = runtime.InferenceSession(
            str(files.folder / GRAPH), options, providers=["CPUExecutionProvider"]
        )
        self._tokenizer = tokenizers.Tokenizer.from_file(str(files.folder / TOKENIZER))
        self._tokenizer.enable_truncation(files.manifest.max_tokens)
        self._tokenizer.enable_padding()
        self._is_pooled = files.manifest.format == 1
        self.why = f"{verdict.why} with {MODEL}"

    def encode(self, texts: Sequence[str]) -> Vectors:
        # Batch texts of similar length to minimise padding.
        order = sorted(range(len(texts)), key=lambda at: len(texts[at]))
        vectors = np.empty((len(texts), DIMENSION), dtype=np.float32)
        for start in range(0, len(order), _BATCH):
            part = order[start : start + _BATCH]
            encoded = self._tokenizer.encode_batch([texts[at] for at in part])
            ids = np.array([one.ids for one in encoded], np.int64)
            mask = np.array([one.attention_mask for one in encoded], np.int64)
            known = {"input_ids": ids, "attention_mask": mask, "token_type_ids": np.zeros_like(ids)}
            inputs = {each.name: known[each.name] for each in self._model.get_inputs()}
            output = self._model.run(None, inputs)[0]
            vectors[part] = output if self._is_pooled else _mean_pool(output, mask)
        return vectors


def _mean_pool(tokens: Vectors, mask: NDArray[np.int64]) -> Vectors:
    """Average each text's token vectors, without the padding, and normalise to length 1."""
    total = (tokens * mask[:, :, None].astype(np.float32)).sum(axis=1)
    return total / np.linalg.norm(total, axis=1, keepdims=True)


class TorchBackend:
    """Runs sentence-transformers on local weights, without network access.

    `own` is the model to load; the default is MiniLM.
    """

    def __init__(self, probe: Probe, own: SentenceModel | None = None) -> None:
        if importlib.util.find_spec("sentence_transformers") is None:
            raise NoEmbedder("sentence-transformers is not installed", remedy=_INSTALL)
        folder = (own or find_sentence_model(MODEL)).folder
        verdict = probe.try_package(_TORCH)
        if not verdict.ok:
            raise NoEmbedder(verdict.why)
        library: Any = importlib.import_module("sentence_transformers")
        self._model = library.SentenceTransformer(str(folder), device="cpu", local_files_only=True)
        self.why = f"sentence-transformers {importlib.metadata.version('sentence-transformers')}"

    def encode(self, texts: Sequence[str]) -> Vectors:
        made = self._model.encode(
            list(texts), normalize_embeddings=True, show_progress_bar=False, batch_size=_BATCH
        )
        return np.asarray(made, dtype=np.float32)


class LazyEmbedder:
    """Loads the first working backend on first use, in a dedicated thread.

    If no backend works, loading is retried once the model is installed, and every five minutes.
    """

    def __init__(
        self,
        choice: Choice,
        cache_dir: Path,
        directory: Path,
        *,
        own: SentenceModel | None = None,
        missing: NoEmbedder | None = None,
    ) -> None:
        """`own` is a custom model that replaces MiniLM; `missing` is its lookup error, if any."""
        self.name = own.name if own else MODEL
        self.dimension = own.dimension if own else DIMENSION
        self._own, self._missing = own, missing
        self._choice = choice
        self._cache_dir = cache_dir
        self._probe = Probe(directory)
        self._thread = ThreadPoolExecutor(max_workers=1, thread_name_prefix="embedder")
        self._backend: Backend | None = None
        self._works: str | None = None
        self._unloading: asyncio.TimerHandle | None = None
        self._problem: str | None = None
        self._remedy = ""
        # The files that failed to load, and the earliest time to retry them.
        self._tried: str | None = None
        self._again = 0.0

    @property
    def is_ready(self) -> bool:
        return self._works is not None

    async def embed(self, texts: Sequence[str]) -> Vectors:
        if self._choice == "off":
            raise NoEmbedder("Embeddings are switched off.", remedy="MUSTER_EMBEDDER=auto")
        loop = asyncio.get_running_loop()
        try:
            return await loop.run_in_executor(self._thread, self._encode, texts)
        finally:
            if self._unloading:
                self._unloading.cancel()
            self._unloading = loop.call_later(IDLE_SECONDS, self._unload_soon)

    def status(self) -> dict[str, Any]:
        found: dict[str, Any] = {"model": self.name, "choice": self._choice}
        if self._choice == "off":
            return found | {"state": "off", "why": "switched off: MUSTER_EMBEDDER=off"}
        if self._works is not None:
            return found | {"state": "ready", "why": self._works}
        if self._remedy == SWITCH_ON and is_being_installed(self._cache_dir):
            return found | {"state": "waiting", "why": "being downloaded"}
        has_arrived = self._remedy == SWITCH_ON and find_model(self._cache_dir)
        if self._problem is not None and not has_arrived:
            remedy = {"remedy": self._remedy} if self._remedy else {}
            return found | {"state": "unavailable", "why": self._problem} | remedy
        return found | {"state": "waiting", "why": "loaded when it is first needed"}

    def close(self) -> None:
        """Stop the thread after its pending work."""
        self._thread.shutdown()

    def _unload_soon(self) -> None:
        with suppress(RuntimeError):  # closed
            self._thread.submit(self._unload)

    def _unload(self) -> None:
        if not isinstance(self._backend, TorchBackend):  # which takes seconds to load
            self._backend = None
            release_free_memory()

    def _encode(self, texts: Sequence[str]) -> Vectors:
        backend = self._backend or self._load()
        if not texts:
            return np.empty((0, self.dimension), dtype=np.float32)
        try:
            return backend.encode(texts)
        except Exception as error:  # of a foreign package, such as no memory left
            raise NoEmbedder(f"The model failed: {type(error).__name__}: {error}"[:300]) from error

    def _load(self) -> Backend:
        files = find_model(self._cache_dir) if self._choice in {"auto", "onnx"} else None
        there, now = str(files), time.monotonic()
        if self._problem is not None and there == self._tried and now < self._again:
            raise NoEmbedder(self._problem, remedy=self._remedy)
        problems: list[NoEmbedder] = []
        for make in self._candidates(files):
            try:
                self._backend = make()
            except NoEmbedder as error:
                problems.append(error)
            except Exception as error:  # of a foreign package: text search stands in
                problems.append(NoEmbedder(f"{type(error).__name__}: {error}"[:300]))
            else:
                self._works, self._problem = self._backend.why, None
                release_free_memory()  # loading leaves about 20 MB behind
                return self._backend
        self._works, self._tried, self._again = None, there, now + _RETRY_SECONDS
        self._problem = "; ".join(problem.detail for problem in problems)
        self._remedy = next((problem.remedy for problem in problems if problem.remedy), "")
        raise NoEmbedder(self._problem, remedy=self._remedy)

    def _candidates(self, files: ModelFiles | None) -> list[Callable[[], Backend]]:
        """The backends that the setting allows, in order of preference."""

        def onnx() -> Backend:
            if files is None:
                raise NoEmbedder("the embedding model has not been downloaded", remedy=SWITCH_ON)
            return OnnxBackend(files, self._probe)

        def torch() -> Backend:
            if self._missing is not None:
                raise self._missing
            return TorchBackend(self._probe, self._own)

        if self._own is not None or self._missing is not None:
            return [torch]
        extra = [torch] if importlib.util.find_spec("sentence_transformers") else []
        allowed = {"auto": [onnx, *extra], "onnx": [onnx], "sentence-transformers": [torch]}
        return allowed.get(self._choice, [])


def choose_embedder(settings: Settings) -> LazyEmbedder:
    """Create the configured embedder without loading its model."""
    place = settings.agent_dir / "memory"
    own, missing = None, None
    if settings.embedder_model and settings.embedder in {"auto", "sentence-transformers"}:
        try:
            own = find_sentence_model(settings.embedder_model)
        except NoEmbedder as error:
            missing = error
    return LazyEmbedder(settings.embedder, settings.cache_dir, place, own=own, missing=missing)
