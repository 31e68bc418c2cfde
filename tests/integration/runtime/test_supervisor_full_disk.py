"""A full disk must not stop the control plane, which has to report it."""

import os
import tempfile
from pathlib import Path

from runtime.up import supervisor
from standalone.base.polling import wait_until


def test_programs_keep_running_when_no_log_can_be_written():
    with tempfile.TemporaryDirectory() as short:  # a socket's path has a limit
        folder = Path(short)
        for name in ("supervisord.log", "supervisord.out", "writer.log"):
            (folder / name).symlink_to("/dev/full")
        # More than a pipe holds, so the marker shows that supervisord still reads.
        script = f"head -c 300000 /dev/zero && touch {folder}/written && exec sleep 600"
        writer = supervisor.Program("writer", ("sh", "-c", script), 1)
        running = supervisor.start(
            [writer], run_dir=folder, logs_dir=folder, environment=os.environ, root=not os.geteuid()
        )
        try:
            wait_until((folder / "written").exists, what="the program's output", timeout=30)
            assert running.states()["writer"].state in {"STARTING", "RUNNING"}
        finally:
            running.shut_down(timeout=10)
