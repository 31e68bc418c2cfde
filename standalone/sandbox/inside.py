"""The wrapper inside the sandbox: runs the program, then sends its output files to the agent.

The wrapper writes to one descriptor: `ready`, then after the program exits a JSON line per
requested file, `{"name", "size"}` followed by that many bytes, or `{"name", "why"}`. The program
could forge this output, so the agent validates it. Runs on the host's Python, with the standard
library only.
"""

import contextlib
import json
import os
import signal
import stat
import subprocess
import sys

_CHUNK = 65_536


def main(wish: dict) -> int:
    """Run `wish["command"]`, send the files in `wish["outputs"]`, and return the exit code."""
    out = wish["descriptor"]
    os.set_inheritable(out, False)
    _write(out, b"ready\n")
    with (
        contextlib.suppress(OSError),
        open("/proc/self/oom_score_adj", "w", encoding="ascii") as file,
    ):
        file.write("1000")
    code = subprocess.Popen(wish["command"], stdin=subprocess.DEVNULL).wait()
    with contextlib.suppress(ProcessLookupError):
        # Everything else in here, so that nothing writes to a file that is being read.
        os.kill(-1, signal.SIGKILL)
    left = wish["total_limit"]
    for name in wish["outputs"]:
        left -= _hand_out(out, name, left)
    return 128 - code if code < 0 else code


def _hand_out(out: int, name: str, limit: int) -> int:
    """Send a file to descriptor `out` unless it exceeds `limit`; return the bytes sent."""
    try:
        file = os.open(name, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK)
    except OSError as error:
        _line(out, name=name, why=error.strerror)
        return 0
    found = os.fstat(file)
    written = 0
    if not stat.S_ISREG(found.st_mode):
        _line(out, name=name, why="it is no ordinary file")
    elif found.st_size > limit:
        _line(out, name=name, why=f"it has {found.st_size} bytes, and {limit} may still come out")
    else:
        _line(out, name=name, size=found.st_size)
        while written < found.st_size and (piece := os.read(file, _CHUNK)):
            _write(out, piece)
            written += len(piece)
    os.close(file)
    return written


def _line(out: int, **values: object) -> None:
    _write(out, json.dumps(values).encode() + b"\n")


def _write(out: int, data: bytes) -> None:
    while data:
        data = data[os.write(out, data) :]


if __name__ == "__main__":
    sys.exit(main(json.loads(sys.argv[1])))
