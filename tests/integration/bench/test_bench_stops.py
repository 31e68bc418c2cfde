"""A measurement that is interrupted stops what it started; one that fails spoils no other."""

import os
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from bench import __main__ as bench_main
from bench.figures import Figure
from fleet.base.processes.marked import HOME_MARK, end, marked
from standalone.base.product import PRODUCT
from tests.support.waiting import wait_for

START_SECONDS = 120
STOP_SECONDS = 60


@pytest.fixture
def folder() -> Iterator[Path]:
    """Where the homes of benchmarks are made: a short path, for sockets lie below it."""
    path = Path(tempfile.mkdtemp(prefix="mb-"))
    yield path
    for home in path.iterdir():
        end(marked(HOME_MARK, str(home)), grace=10)
    shutil.rmtree(path, ignore_errors=True)


def begin(folder: Path) -> tuple[subprocess.Popen[bytes], str]:
    """`muster bench memory`, once its control plane has begun, and that one's home."""
    kept = {k: v for k, v in os.environ.items() if not k.startswith(("MUSTER_", "PREFECT_"))}
    bench = subprocess.Popen(
        [sys.executable, "-P", "-m", "cli", "bench", "memory"],
        cwd=PRODUCT,
        env=kept | {"TMPDIR": str(folder)},
        stdout=subprocess.DEVNULL,
        stdin=subprocess.DEVNULL,
    )

    def begun() -> str | None:
        homes = [str(path) for path in folder.glob("muster-bench-*")]
        return homes[0] if homes and len(marked(HOME_MARK, homes[0])) > 1 else None

    return bench, wait_for("the control plane's processes", begun, START_SECONDS)


def test_a_terminated_benchmark_stops_its_control_plane(folder: Path) -> None:
    """SIGTERM stops it in order: nothing of it lives, and its home is gone."""
    bench, home = begin(folder)
    bench.send_signal(signal.SIGTERM)
    assert 128 + signal.SIGTERM == bench.wait(STOP_SECONDS)
    assert [] == marked(HOME_MARK, home)
    assert not Path(home).exists()


def test_a_killed_benchmark_stops_its_control_plane(folder: Path) -> None:
    """Even SIGKILL leaves no process behind."""
    bench, home = begin(folder)
    bench.kill()
    bench.wait()
    wait_for("the end of all", lambda: not marked(HOME_MARK, home), STOP_SECONDS)


def test_what_cannot_be_measured_costs_no_other_figure(monkeypatch: pytest.MonkeyPatch) -> None:
    """The rest is measured and printed, and what is missing is named."""
    figure = Figure("x", (1.0,), "s", "")

    def fail() -> list[Figure]:
        raise RuntimeError("no such laboratory")

    monkeypatch.setattr(bench_main, "BENCHMARKS", {"bad": fail, "good": lambda: [figure]})
    assert ([figure], ["bad"]) == bench_main.measure(["bad", "good"])
