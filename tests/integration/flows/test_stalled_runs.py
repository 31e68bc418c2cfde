"""Steps without progress time out, and those with progress do not."""

import logging
import signal
import subprocess
import sys

import pytest

from fleet.base.processes.stall_timeout import killed_when_stalled
from flows.runtime.watchdog import watched
from standalone.base import progress
from standalone.base.product import PRODUCT
from tests.support.waiting import wait_for

RUN = """
import asyncio, logging, signal, subprocess, sys, time
from standalone.base import progress
from fleet.base.processes.children import run_child
from fleet.home.settings import Settings
from flows.runtime.watchdog import watched

def shell(script):
    asyncio.run(run_child(["sh", "-c", script], timeout=60, limit=1000))

with watched(Settings(home=sys.argv[1], step_timeout=2), "id", "flow", logging.getLogger()):
    with progress.tracked("copy"):
        exec(sys.argv[2])
"""
COPIES = "for i in $(seq 20); do head -c 99999 /dev/zero >/dev/null; sleep 0.2; done"
HANGS = "echo muster-progress: password=hunter22 waits >&2; echo private >&2; sleep 60"
STEPS = {
    "a command hangs": (f"shell({HANGS!r})", 1, "Its last output: password=[redacted] waits."),
    "our code hangs, and hides the cause": (
        "try: time.sleep(60)\nexcept Exception: raise OSError from None",
        1,
        "“copy” made no progress for 2 s.",
    ),
    "cannot be interrupted": (
        "signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGUSR2]); time.sleep(60)",
        -signal.SIGKILL,
        "",
    ),
    "moves data silently": (f"shell({COPIES!r})", 0, ""),
    "logs": (
        "for _ in range(20): logging.getLogger('prefect.task_runs').warning('x'); time.sleep(0.2)",
        0,
        "",
    ),
}


@pytest.mark.parametrize(("step", "code", "error"), STEPS.values(), ids=STEPS)
def test_only_a_step_without_progress_times_out(tmp_path, step, code, error):
    command = [sys.executable, "-c", RUN, tmp_path, step]
    done = subprocess.run(command, cwd=PRODUCT, capture_output=True, text=True, check=False)
    assert (code, True) == (done.returncode, error in done.stderr), done.stderr


def test_progress_outside_a_step_is_logged_without_the_flows_name(settings, caplog):
    caplog.set_level(logging.INFO, "run")
    with watched(settings, "id", "flow", logging.getLogger("run")):
        progress.report("3 of 5 files")
        wait_for("the line", lambda: "3 of 5 files" in caplog.messages)


@pytest.mark.parametrize(("script", "code"), [(COPIES, 0), ("exec sleep 60", -signal.SIGKILL)])
def test_only_a_process_without_progress_is_killed(script, code):
    with subprocess.Popen(["sh", "-c", script]) as process, killed_when_stalled(process, 2):
        assert code == process.wait()
