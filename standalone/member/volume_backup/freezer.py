"""Pause cgroups with the kernel's freezer, version 1 or 2. Their processes get no signal."""

import subprocess
import time
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from .link import Failed

_FREEZING_SECONDS = 30.0
# The watchdog thaws when its input closes, so also if this program is killed, or else in time.
_WATCHDOG = """trap '' HUP INT TERM PIPE; seconds=$1 thawed=$2; shift 2; echo
timeout --foreground --signal=KILL "$seconds" cat
for file; do echo "$thawed" >"$file"; done"""


@contextmanager
def frozen(cgroups: Collection[Path], seconds: float) -> Iterator[None]:
    """Freeze the cgroups for the block, but for at most `seconds`."""
    if not cgroups:
        yield
        return
    is_v1 = any((each / "freezer.state").exists() for each in cgroups)
    name, freeze, thaw = (
        ("freezer.state", "FROZEN", "THAWED") if is_v1 else ("cgroup.freeze", "1", "0")
    )
    # One that somebody else has paused stays so.
    files = [each / name for each in cgroups if not _is_still(each, is_v1)]
    with subprocess.Popen(
        ["sh", "-c", _WATCHDOG, "muster-thaw", str(seconds), thaw, *files],
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        start_new_session=True,
    ) as watchdog:
        try:
            if not (watchdog.stdout and watchdog.stdout.readline()):
                raise Failed("the watchdog of the pause did not start")
            deadline = time.monotonic() + min(_FREEZING_SECONDS, seconds)
            while running := [each for each in files if not _is_still(each.parent, is_v1)]:
                if time.monotonic() > deadline:
                    raise Failed(f"{running[0].parent.name} could not be paused", "pause")
                _write(running, freeze)
                time.sleep(0.01)
            yield
        finally:
            _write(files, thaw)


def _write(files: Collection[Path], state: str) -> None:
    for file in files:
        with suppress(OSError):  # its task has ended; any other failure shows in its state
            file.write_text(state)


def _is_still(cgroup: Path, is_v1: bool) -> bool:
    name, state = ("freezer.state", "FROZEN") if is_v1 else ("cgroup.events", "frozen 1")
    try:
        return state in (cgroup / name).read_text()
    except OSError:
        return not cgroup.exists()
