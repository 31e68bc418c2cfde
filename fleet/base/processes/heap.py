"""Heap tuning for long-running processes."""

import ctypes
from contextlib import suppress


def release_free_memory() -> None:
    """Return freed heap pages to the kernel. By itself, glibc only shrinks the top of the heap."""
    with suppress(AttributeError):  # another C library
        ctypes.CDLL(None).malloc_trim(0)
