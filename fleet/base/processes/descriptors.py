"""File descriptors for a process and for memory, from the kernel itself.

`os` lacks both calls in a Python that was built for old kernels, as conda-forge's is.
"""

import ctypes
import os

_SYS_PIDFD_OPEN = 434  # on every architecture
_MFD_CLOEXEC = 1


def pidfd_open(pid: int) -> int:
    """A descriptor that is readable once the process has exited. Raises ProcessLookupError."""
    return _checked(ctypes.CDLL(None, use_errno=True).syscall(_SYS_PIDFD_OPEN, pid, 0))


def memfd_create(name: str) -> int:
    """An empty file that is only in memory. Raises OSError."""
    return _checked(ctypes.CDLL(None, use_errno=True).memfd_create(name.encode(), _MFD_CLOEXEC))


def _checked(descriptor: int) -> int:
    if descriptor < 0:
        number = ctypes.get_errno()
        raise OSError(number, os.strerror(number))
    return descriptor
