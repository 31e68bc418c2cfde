"""Validate hosts, URLs and origins in the settings.

Invalid values make machines and browsers fail later, with errors that do not name the setting.
"""

from collections.abc import Iterable


def host(value: str) -> str:
    """Normalise a host for binding a socket: strip the brackets from an IPv6 address."""
    return value.strip().removeprefix("[").removesuffix("]")


def url(value: str | None) -> str | None:
    """Validate a URL and strip its trailing slash. Raises ValueError."""
    if not value:
        return value
    text = value.strip().rstrip("/")
    if "://" not in text:
        shown = text.rpartition("@")[2][:60]  # without a password
        raise ValueError(f"must be a URL, and {shown!r} is not one; did you mean http://{shown}?")
    return text


def origins(values: Iterable[str]) -> tuple[str, ...]:
    """Normalise origins to the form browsers send, without a path. Raises ValueError."""
    urls = [url(value.lower()) or "" for value in values]
    return tuple("/".join(each.split("/")[:3]) for each in urls)
