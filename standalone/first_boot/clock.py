"""Set an old PC's clock before apt, pip and new certificates rely on it. Standard library only."""

import http.client
import re
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterable
from email.utils import parsedate_to_datetime

_TOLERANCE = 300
_SECONDS = 15


def archives(printed: str) -> list[str]:
    """The HTTP addresses in `apt-get update --print-uris`; HTTPS needs a right clock. Pure."""
    return re.findall(r"^'(http://\S+/InRelease)'", printed, re.MULTILINE)


def time_at(url: str) -> float | None:
    """The time that a web server gives, also with an error; None if it gives none."""
    request = urllib.request.Request(url, method="HEAD")  # noqa: S310
    try:
        try:
            answer = urllib.request.urlopen(request, timeout=_SECONDS)  # noqa: S310
        except urllib.error.HTTPError as refusal:
            answer = refusal
        with answer:
            # A cache repeats the date of its copy.
            age = int(answer.headers.get("Age", 0))
            return parsedate_to_datetime(answer.headers.get("Date", "")).timestamp() + age
    except (OSError, ValueError, OverflowError, http.client.HTTPException):
        return None


def follow(urls: Iterable[str], set_clock: Callable[[float], None]) -> bool:
    """Correct the clock by the first server that answers; returns whether one did.

    For networks that block NTP. Its time is no more authenticated than NTP's.
    """
    told = next((found for url in urls if (found := time_at(url)) is not None), None)
    if told is not None and abs(told - time.time()) > _TOLERANCE:
        set_clock(told)
    return told is not None
