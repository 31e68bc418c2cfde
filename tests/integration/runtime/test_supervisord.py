"""Programs that supervisord runs without exec behave like new interpreters."""

import json
import os
import sys
import tempfile
from pathlib import Path

import psutil

from runtime.up import supervisor
from runtime.up.supervisord import SHARED
from standalone.base.polling import wait_until

PROGRAM = """
import atexit, json, logging, os, signal, sys, time
print(json.dumps({
    "modules": [*sys.modules],
    "argv": sys.argv[1:],
    "handlers": sum(len(logging.getLogger(name).handlers) for name in ("", "uvicorn")),
    "signals": [each for each in signal.valid_signals() if callable(signal.getsignal(each))],
}), flush=True)
atexit.register(print, "cleaned up")
signal.signal(signal.SIGTERM, lambda *_: sys.exit(7))
print(os.getpid(), flush=True)
while True:
    time.sleep(0.1)
"""


def test_a_program_shares_the_imports_is_restarted_and_ends_in_order():
    with tempfile.TemporaryDirectory() as short:  # a socket's path has a limit
        folder, command = Path(short), (sys.executable, "-m", "program", "two words")
        (folder / "program.py").write_text(PROGRAM)
        running = supervisor.start(
            [
                supervisor.Program("prefect", ("true",), 1, autostart=False),
                supervisor.Program("api", command, 1, start_seconds=0),
            ],
            run_dir=folder,
            logs_dir=folder,
            environment=os.environ
            | {"PYTHONPATH": short, "PREFECT_HOME": short, "DO_NOT_TRACK": "1"},
            root=not os.geteuid(),
        )
        log = folder / "api.log"

        def started(times: int) -> psutil.Process:
            wait_until(
                lambda: log.exists() and log.read_text().count("\n") == 2 * times,
                what="the program",
                timeout=240,
            )
            return psutil.Process(int(log.read_text().split()[-1]))

        try:
            started(1).kill()
            second = started(2)
            assert command == tuple(filter(None, second.cmdline()))
            assert (3, short) == (second.num_fds(), second.environ()["PREFECT_HOME"])
            memory = second.memory_full_info()
            shared_mebibytes = (memory.rss - memory.shared - memory.uss) / 2**20  # without files
            running.stop("api", timeout=60)
        finally:
            running.shut_down(timeout=30)
        *_, report, _, last = log.read_text().splitlines()
        state = json.loads(report)
        modules = set(state.pop("modules"))
        assert set(SHARED) <= modules
        assert shared_mebibytes > 50, "the imports have become small: delete the patch"
        # Each is large, and at most one program needs it.
        assert not modules & {"alembic", "ansible", "apprise", "docket", "numpy", "openai"}
        assert {"argv": ["two words"], "handlers": 0, "signals": [2]} == state
        assert "cleaned up" == last
        assert "exit status 7" in (folder / "supervisord.log").read_text()
