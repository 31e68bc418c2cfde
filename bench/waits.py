"""Measure the CPU time that an owner waits for: short commands, first answers, a store."""

import asyncio
import os
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from functools import partial
from pathlib import Path

import psutil

from agent_app.memory.embedder import LazyEmbedder
from agent_app.tools.manual.meaning import ManualSearch
from bench.figures import Figure
from bench.plane import free_port, settings_in, wait_for
from clients import app_store
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.support.app_store import ALBUM, picture, write_store
from tests.support.meaning import embedding_cache
from tests.support.mission_control import api_and_agent

RUNS = 5
COMMANDS = ("status", "machine list", "job status", "chat what time is it")
FIRST_TURNS = {
    "first chat turn": "could you tell me which of the PCs is running hot",
    "first question to the manual": "how do I get a deleted file back from a backup",
}
_SETTLE_SECONDS = 1800


def measure() -> list[Figure]:
    with new_home() as settings:
        running = [*first_turns(settings), *commands(settings)]
    return [*running, unprepared_manual(), changed_store(200), changed_store(2000)]


@contextmanager
def new_home() -> Iterator[Settings]:
    """Start an API and an agent in a new home with the usual cache, and wait until they idle."""
    embedding_cache()
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as home:
        changes = {"agent": True, "agent_port": free_port(), "local_expert": False}
        settings = settings_in(Path(home)).model_copy(update=changes)
        with api_and_agent(settings):
            wait_for("the agent's rest", _is_at_rest, _SETTLE_SECONDS)
            yield settings


def first_turns(settings: Settings) -> list[Figure]:
    """Measure the agent's CPU time for its first turns. Valid only once per `new_home`."""
    figures = []
    for what, text in FIRST_TURNS.items():
        seconds = _spent(partial(_muster, settings, "chat", text), _agent_seconds)
        figures.append(Figure(f"a new home's {what}", (seconds,), "s of CPU", ""))
    return figures


def commands(settings: Settings) -> list[Figure]:
    """Each command's own CPU time, with one machine and without a cluster."""
    _muster(settings, "machine", "add", "pc-1")
    figures = []
    for command in COMMANDS:
        run = partial(_muster, settings, *command.split())
        run()  # writes the bytecode
        seconds = tuple(_spent(run, _child_seconds) for _ in range(RUNS))
        figures.append(Figure(f"`muster {command}`", seconds, "s of CPU", ""))
    return figures


def unprepared_manual() -> Figure:
    """A question before any section is embedded, including the loading of the model."""
    question = FIRST_TURNS["first question to the manual"]
    with (
        tempfile.TemporaryDirectory(prefix="muster-bench-") as folder,
        closing(LazyEmbedder("auto", embedding_cache(), Path(folder))) as embedder,
    ):
        search = ManualSearch(embedder, Path(folder))
        seconds = _spent(lambda: asyncio.run(search.search(question)))
    return Figure("the manual's first answer, with an empty cache", (seconds,), "s of CPU", "")


def changed_store(applications: int) -> Figure:
    """Reading a store in a folder again, after one of its files has changed."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as folder:
        texts = {f"A{n}": ALBUM.replace("name: album", f"name: a{n}") for n in range(applications)}
        store, icon = write_store(Path(folder, "store"), texts), picture()
        for name in texts:
            (store / "Apps" / name / "icon.png").write_bytes(icon)
        read = partial(app_store.current, Settings(home=Path(folder, "home"), app_store=str(store)))
        whole = _spent(read)
        write_store(store, {"A0": f"{texts['A0']}\n"})
        seconds = _spent(read)
    what = f"a store of {applications:,} with one changed file"
    return Figure(what, (seconds,), "s of CPU", "", note=f"its first reading: {whole:.1f} s")


def _muster(settings: Settings, *arguments: str) -> None:
    """Run a command. "There is no cluster" is no failure: `job status` has loaded all by then."""
    done = subprocess.run(
        [sys.executable, "-m", "cli", *arguments],
        cwd=PRODUCT,
        env=os.environ | settings.to_environment(),
        capture_output=True,
        text=True,
        check=False,
    )
    if done.returncode == 1 and "There is no cluster" not in done.stderr:
        raise RuntimeError(done.stdout + done.stderr)


def _spent(work: Callable[[], object], clock: Callable[[], float] = time.process_time) -> float:
    before = clock()
    work()
    return clock() - before


def _child_seconds() -> float:
    return sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])


def _agent() -> psutil.Process:
    return next(each for each in psutil.Process().children() if "agent_app.app" in each.cmdline())


def _agent_seconds() -> float:
    return sum(_agent().cpu_times()[:2])


def _is_at_rest() -> bool:
    """Whether the agent has no child, and uses under 1 % of a core for five seconds."""
    return _spent(partial(time.sleep, 5), _agent_seconds) < 0.05 and not _agent().children()
