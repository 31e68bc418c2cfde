"""Handle Ctrl-C and SIGTERM: shut down gracefully at the first, kill at the second."""

import signal
from collections.abc import Iterator
from contextlib import contextmanager
from types import FrameType


class Interrupted(BaseException):
    """The user or the system asked `up` to stop."""


class ForcedShutdown(BaseException):
    """A second stop signal arrived during shutdown: kill the remaining processes."""


_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


class Interrupts:
    """Signal handler: raises Interrupted at the first request to stop, ForcedShutdown at the
    second.
    """

    def __init__(self) -> None:
        self._stopping = False
        self._hurrying = False

    def stopping(self) -> None:
        """Make any further signal force shutdown. Raises ForcedShutdown if already forced."""
        self._stopping = True
        if self._hurrying:
            raise ForcedShutdown

    def ignore(self) -> None:
        """Ignore all signals from now on: the remaining clean-up is short and must finish."""
        for number in _SIGNALS:
            signal.signal(number, signal.SIG_IGN)

    def handle(self, number: int, _frame: FrameType | None) -> None:
        if not self._stopping:
            self._stopping = True
            raise Interrupted
        if number == signal.SIGHUP:
            return  # a closing terminal sends it twice: from its shell and from the kernel
        self._hurrying = True
        self.ignore()
        raise ForcedShutdown


@contextmanager
def interrupts() -> Iterator[Interrupts]:
    """Install the handler, and restore the old ones at the end. Under `nohup`, ignore hang-ups."""
    state = Interrupts()
    deaf = signal.getsignal(signal.SIGHUP) is signal.SIG_IGN
    heard = [number for number in _SIGNALS if not (deaf and number is signal.SIGHUP)]
    before = {number: signal.signal(number, state.handle) for number in heard}
    try:
        yield state
    finally:
        for number, handler in before.items():
            signal.signal(number, handler)
