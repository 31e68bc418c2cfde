"""A network namespace with no way out."""

import ctypes
import os
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

_CLONE_NEWNET = 0x40000000


@contextmanager
def empty_network() -> Iterator[None]:
    """Give this thread, and all that it starts, only a loopback interface. Needs root."""
    libc = ctypes.CDLL(None, use_errno=True)
    with Path("/proc/thread-self/ns/net").open("rb") as before:
        assert 0 == libc.unshare(_CLONE_NEWNET), os.strerror(ctypes.get_errno())
        try:
            subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
            yield
        finally:
            assert 0 == libc.setns(before.fileno(), _CLONE_NEWNET)
