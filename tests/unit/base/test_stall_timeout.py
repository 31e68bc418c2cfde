"""How long something is awaited: as long as it makes progress."""

import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

from fleet.base.processes.stall_timeout import activity_of
from standalone.base.polling import Activity, StallTimeout


class Work:
    """A process whose signs are set by the test, and its clock."""

    def __init__(self) -> None:
        self.now = 0.0
        self.signs = Activity()
        self.patience = StallTimeout(lambda: self.signs, timeout=120, clock=lambda: self.now)

    def passes(self, seconds: float) -> bool:
        """Let time pass, looking every ten seconds; whether the wait ended."""
        end = self.now + seconds
        while self.now < end:
            self.now += 10
            if self.patience.is_over():
                return True
        return False


@pytest.mark.parametrize(
    "moved",
    [
        pytest.param(lambda s: Activity(s.cpu + 1, s.written), id="a slow processor"),
        pytest.param(lambda s: Activity(s.cpu, s.written + 1), id="a slow disk"),
    ],
)
def test_what_makes_progress_is_awaited(moved: Callable[[Activity], Activity]):
    """Also for many times the timeout; once it stands still, the timeout counts."""
    work = Work()
    for _ in range(20):
        assert not work.passes(100)
        work.signs = moved(work.signs)
    assert not work.passes(120)
    assert work.passes(20)


def test_an_idle_server_makes_no_progress():
    """Its timers use a little CPU time without end."""
    work = Work()
    for _ in range(12):
        assert not work.passes(10)
        work.signs = Activity(work.signs.cpu + 0.02)
    assert work.passes(20)


def test_nothing_is_awaited_for_ever():
    """A server that hangs in a busy loop is given up as well."""
    work = Work()
    for _ in range(30):
        assert not work.passes(120)
        work.signs = Activity(work.signs.cpu + 100)
    assert work.passes(20)


def test_signs_are_cpu_time_and_output(tmp_path: Path):
    """Of the process, of the children it had, and of files that may not exist yet."""
    log = tmp_path / "log"
    busy = "import time\nwhile time.process_time() < 0.25: pass\nprint(flush=True); input()"
    outer = f"import subprocess, sys; subprocess.run([sys.executable, '-c', {busy!r}])"
    before = activity_of(None, [log])
    with subprocess.Popen(
        [sys.executable, "-c", outer], stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as process:
        assert process.stdout is not None
        log.write_bytes(process.stdout.readline())
        now = activity_of(process.pid, [log])
        process.communicate(b"\n")
    assert Activity() == before
    assert now.cpu >= 0.2  # the kernel rounds user and system time down
    assert 1 == now.written
