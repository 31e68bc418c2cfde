"""Fills the caches that first answers would wait for: embeddings and trained classifiers.

The agent starts this as a child process, once for each version of Muster and each embedding model.
So the work has the lowest priority, and its memory is returned. It continues where it was stopped.
"""

import asyncio
import logging
import os
import sys
import threading
from asyncio.subprocess import PIPE
from contextlib import closing, suppress
from pathlib import Path

from agent_app.conversation.meaning_model import MeaningModel
from agent_app.household.scores import Scores
from agent_app.intents.matcher import Matcher
from agent_app.memory.embedder import Embedder, choose_embedder
from agent_app.tools.manual.meaning import ManualSearch
from fleet.home.settings import Settings, load_settings
from fleet.models.embedder_store import find_model
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import MusterError
from standalone.base.product import PRODUCT, version

log = logging.getLogger(__name__)

_STAMP = "prepared"
_POLL_SECONDS, _RETRY_SECONDS, _LOCK_SECONDS = 5.0, 3600.0, 3600.0


async def run_if_needed(settings: Settings, embedder: Embedder) -> None:
    """Wait for an embedding model, and run the child until the caches are prepared for it."""
    if settings.embedder == "off":
        return
    # The model is installed by another process.
    while not (embedder.is_ready or find_model(settings.cache_dir)):
        await asyncio.sleep(_POLL_SECONDS)
    while not await asyncio.to_thread(is_prepared, settings, embedder):
        if not (status := await _run_child(settings)):
            return
        log.warning("preparing the first answers ended with status %s", status)
        await asyncio.sleep(_RETRY_SECONDS)


async def _run_child(settings: Settings) -> int:
    child = await asyncio.create_subprocess_exec(
        *(sys.executable, "-m", "agent_app.conversation.preparation"),
        stdin=PIPE,
        cwd=PRODUCT,
        env=os.environ | settings.to_environment(),
        process_group=0,  # Ctrl-C goes to the agent, which then stops the child
    )
    assert child.stdin  # noqa: S101 - a pipe
    try:
        return await child.wait()
    finally:
        child.stdin.close()
        with suppress(ProcessLookupError):
            child.terminate()
        await child.wait()


def is_prepared(settings: Settings, embedder: Embedder) -> bool:
    with suppress(OSError):
        return (settings.cache_dir / _STAMP).read_bytes() == _stamp(embedder)
    return False


def _stamp(embedder: Embedder) -> bytes:
    return f"{version()} {embedder.name}".encode()


async def _prepare(settings: Settings, embedder: Embedder) -> None:
    """Fill the caches, starting with the intent classifier, which every turn needs.

    Raises NoEmbedder.
    """
    cache = settings.cache_dir
    await embedder.embed([])  # fails early without a model
    learned = settings.agent_dir / "examples.json"
    meaning = MeaningModel(Matcher.load(), embedder, cache / "intents", learned)
    await meaning.prepare()
    await meaning.prepare_acts()
    await Scores(embedder, cache / "household").prepare()
    await ManualSearch(embedder, cache / "manual").prepare()


def _give_way() -> None:
    """Lower this process's CPU priority, and make it the OOM killer's first choice."""
    with suppress(OSError):  # a control node's unit forbids it
        os.nice(19)
    with suppress(OSError):
        Path("/proc/self/oom_score_adj").write_text("1000", "ascii")


def _end_with_agent() -> None:
    """Exit when standard input closes, which happens when the agent ends or is killed."""
    os.read(sys.stdin.fileno(), 1)
    os._exit(1)


def main() -> None:
    _give_way()
    threading.Thread(target=_end_with_agent, daemon=True).start()
    settings = load_settings()
    lock = settings.cache_dir / f"{_STAMP}.lock"
    try:
        with (
            locks.exclusively(lock, what="the agent's caches", timeout=_LOCK_SECONDS),
            closing(choose_embedder(settings)) as embedder,
        ):
            if not is_prepared(settings, embedder):
                asyncio.run(_prepare(settings, embedder))
                atomic_write(settings.cache_dir / _STAMP, _stamp(embedder))
    except (MusterError, OSError) as error:
        sys.exit(f"The first answers were not prepared: {error}")


if __name__ == "__main__":
    main()
