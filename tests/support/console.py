"""A console on a pseudo-terminal, and what a person reads on it."""

import os
import re
import select
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from standalone.first_boot.terminal import COLUMNS, ROWS, Terminal
from tests.support.waiting import wait_for


def last_page(written: bytes) -> list[str]:
    """The lines of the last page that was drawn completely. It must fit the console."""
    pages = re.findall(r"\x1b\[H(\x1b\[K(?:(?!\x1b\[H).)*?)\x1b\[J", _text(written), re.DOTALL)
    lines = re.sub(r"\x1b\[[\d;]*[Km]|\r", "", pages[-1]).split("\n") if pages else []
    assert len(lines) <= ROWS
    assert all(len(line) <= COLUMNS for line in lines), lines
    return lines


def link_on(page: list[str]) -> str:
    """The sign-in link, which may take two lines."""
    (link,) = re.findall(r"^http\S+#sign-in=\n?\S+$", "\n".join(page), re.MULTILINE)
    return link.replace("\n", "")


def fingerprint_on(page: list[str]) -> str:
    return ":".join(re.findall(r"(?:[0-9A-F]{2}:){7}[0-9A-F]{2}", "\n".join(page)))


def _text(written: bytes) -> str:
    return written[-20_000:].decode(errors="replace")


@dataclass
class Console:
    """The person's `side` of `terminal`. Another process gets `tty` instead."""

    terminal: Terminal
    side: int
    tty: int
    written: bytes = b""

    def press(self, keys: bytes = b"\r") -> None:
        os.write(self.side, keys)

    def shows(self, text: str) -> list[str]:
        """Wait for a page with this text."""

        def is_shown() -> bool:
            while select.select([self.side], [], [], 0)[0]:
                self.written += os.read(self.side, 65536)
            return text in "\n".join(last_page(self.written))

        wait_for(f"the console to show {text!r}", is_shown, 60)
        return last_page(self.written)


@contextmanager
def pseudo_console() -> Iterator[Console]:
    side, other = os.openpty()
    try:
        yield Console(Terminal(other, other), side, other)
    finally:
        os.close(side)
        os.close(other)
