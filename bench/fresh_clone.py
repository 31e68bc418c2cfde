"""Measure the time from a new clone, with empty caches, to a machine that is ready."""

import os
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from bench.figures import Figure
from bench.plane import free_port, running_up
from standalone.base.product import PRODUCT

TIMEOUT_SECONDS = 1800
RELEASE = "d33fccc1"


@dataclass(frozen=True)
class Clone:
    """A fresh clone, with a cache of its own that starts empty."""

    folder: Path
    prefect_port: int

    @property
    def output(self) -> Path:
        return self.folder / "output"

    @contextmanager
    def running(self, *arguments: str) -> Iterator[subprocess.Popen[bytes]]:
        environment = {k: v for k, v in os.environ.items() if not k.startswith("MUSTER_")}
        environment["MUSTER_CACHE_DIR"] = str(self.folder / "cache")
        if arguments[0] == "up":
            environment |= {
                "MUSTER_LOCAL_EXPERT": "false",  # each version would download another model
                "MUSTER_PREFECT_PORT": str(self.prefect_port),
                "MUSTER_API_PORT": str(free_port()),
                "MUSTER_AGENT_PORT": str(free_port()),
            }
        command = [str(self.folder / "muster/muster"), *arguments]
        with running_up(command, environment, self.output) as process:
            yield process

    def run(self, *arguments: str) -> float:
        """Run `./muster` to its end; returns the seconds."""
        began = time.perf_counter()
        with self.running(*arguments) as process:
            if process.wait(TIMEOUT_SECONDS):
                raise RuntimeError(self.output.read_text(errors="replace")[-6000:])
        return time.perf_counter() - began


@contextmanager
def cloned(commit: str) -> Iterator[Clone]:
    with tempfile.TemporaryDirectory(prefix="muster-clone-") as folder:
        clone = Path(folder, "muster")
        subprocess.run(["git", "clone", "--quiet", PRODUCT, clone], check=True)
        subprocess.run(["git", "-C", clone, "reset", "--quiet", "--hard", commit], check=True)
        yield Clone(Path(folder), free_port())


def first_start(clone: Clone) -> float:
    return clone.run("up", "--lab", "1", "--check")


def measure(release: str = RELEASE) -> list[Figure]:
    """The last commit against an earlier one, one after the other. It needs an idle host.

    Each has a new .venv and a new machine image. The host's Debian packages are there.
    """
    seconds = []
    for commit in (release, "HEAD"):
        with cloned(commit) as clone:
            seconds.append(first_start(clone))
            print(clone.output.read_text(errors="replace"), flush=True)
    before, now = seconds
    note = f"{now:.1f} s; {release}: {before:.1f} s"
    return [Figure("fresh clone → ready, then stopped", (now / before,), "×", "≤ 0.6 ×", 2, note)]
