"""What a parser returns or raises, and its limits."""

from collections.abc import Callable
from dataclasses import dataclass

MOST_PAGES, MOST_CHARACTERS, MOST_SCANS = 300, 1_000_000, 20


class Unreadable(Exception):
    """A file has no readable text. The argument ends the key of a message in attachments.ftl."""


@dataclass(frozen=True)
class Page:
    """A page's text. `scan` recognises the rest of it, and is called only within the limits."""

    text: str = ""
    scan: Callable[[], str] | None = None
