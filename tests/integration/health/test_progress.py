"""A program that is busy is excused; one that is frozen, gone or in a crash loop is not."""

import os
import signal
import subprocess
import time

from fleet.base.processes.marked import HOME_MARK
from monitor.progress import Progress


def test_only_a_busy_program_is_excused(settings):
    progress = Progress(settings, "busy-program")
    assert progress.is_excused(), "it has yet to start"
    progress.answered()
    assert not progress.is_excused()

    def becomes_excused(seconds):
        deadline = time.monotonic() + seconds
        while not (is_excused := progress.is_excused()) and time.monotonic() < deadline:
            time.sleep(0.1)
        return is_excused

    for expected, seconds in ((True, 30), (True, 30), (False, 0.5)):
        command = ["sh", "-c", "while :; do :; done", "busy-program"]
        with subprocess.Popen(command, env=os.environ | {HOME_MARK: str(settings.home)}) as child:
            try:
                assert expected == becomes_excused(seconds)
                child.send_signal(signal.SIGSTOP)
                os.waitpid(child.pid, os.WUNTRACED)
                assert not progress.is_excused()
            finally:
                child.kill()
