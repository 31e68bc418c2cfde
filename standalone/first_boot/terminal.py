"""A console of at least 80×25 that shows whole pages. Needs only the standard library."""

import os
import re
import select
import termios
import textwrap
from collections.abc import Iterable, Sequence

COLUMNS, ROWS = 80, 25
LOGIN_HINT = "Alt+F2: login prompt"
_ESCAPES = re.compile(r"\x1b\[[0-?]*[ -/]*[@-~]")
# Without a cursor, and without blanking: a key that wakes the screen would also be an answer.
_PREPARE = "\x1b[?25l\x1b[9;0]\x1b[2J"


def plain(text: str) -> str:
    """Another program's line, without what would steer the terminal. Pure."""
    # Debian's console fonts have no tick.
    shown = _ESCAPES.sub("", text).rstrip("\r").rpartition("\r")[2].expandtabs(4).replace("✓", "+")
    return "".join(each for each in shown if each.isprintable())


def wrapped(lines: Iterable[str], width: int = COLUMNS - 1) -> list[str]:
    """The lines, broken to fit. Pure."""
    return [part for line in lines for part in textwrap.wrap(line, width) or [""]]


class Terminal:
    """The console behind two file descriptors. Ctrl-C, Ctrl-S and Ctrl-Z are ordinary keys."""

    def __init__(self, keyboard: int = 0, screen: int = 1) -> None:
        self._keyboard, self._screen = keyboard, screen
        modes = termios.tcgetattr(keyboard)
        modes[0] &= ~termios.IXON
        modes[3] &= ~(termios.ECHO | termios.ICANON | termios.ISIG)
        termios.tcsetattr(keyboard, termios.TCSAFLUSH, modes)
        self._write(_PREPARE)

    def show(self, lines: Sequence[str]) -> None:
        """Replace all that is on the screen, such as the kernel's messages, without flicker."""
        # Erased first: after a full line, the cursor stands on its last character.
        self._write("\x1b[H" + "\n".join(f"\x1b[K{line}" for line in lines[:ROWS]) + "\x1b[J")

    def keys(self, seconds: float) -> bytes:
        """What is typed within this time; it returns at the first key. Raises EOFError."""
        if not select.select([self._keyboard], [], [], seconds)[0]:
            return b""
        if not (typed := os.read(self._keyboard, 4096)):
            raise EOFError("the console was hung up")
        return typed

    def forget_keys(self) -> None:
        """What was typed so far is no answer to what is shown next."""
        termios.tcflush(self._keyboard, termios.TCIFLUSH)

    def _write(self, text: str) -> None:
        with open(self._screen, "w", encoding="utf-8", closefd=False) as screen:
            screen.write(text)
