"""Talk to a child process over its standard input and output."""

import socket
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from io import BufferedRWPair
from typing import IO, Any

_EXIT_SECONDS = 5.0


@contextmanager
def dialogue(
    command: Sequence[str], timeout: float, errors: IO[bytes], **popen: Any
) -> Iterator[tuple[subprocess.Popen[Any], BufferedRWPair]]:
    """Yield the child and its stream, which raises TimeoutError after `timeout` silent seconds.

    Afterwards the stream is closed, and the child is killed unless that ends it.
    """
    ours, theirs = socket.socketpair()
    with ours, theirs:
        end = theirs.fileno()
        with subprocess.Popen(
            command, stdin=end, stdout=end, stderr=errors, text=False, **popen
        ) as child:
            theirs.close()
            ours.settimeout(timeout)
            stream = ours.makefile("rwb")
            try:
                yield child, stream
            finally:
                with suppress(OSError), stream:
                    ours.shutdown(socket.SHUT_RDWR)
                with suppress(subprocess.TimeoutExpired):
                    child.wait(_EXIT_SECONDS)
                child.kill()
