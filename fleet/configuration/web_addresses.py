"""Validate hosts, URLs and origins in the settings.

Machines and browsers would fail with wrong ones later, and say nothing of the setting.
"""

from collections.abc import Iterable


def host(value: str) -> str:
    """The host as it is bound: an IPv6 address without the brackets that URLs need."""
    return value.strip().removeprefix("[").removesuffix("]")


def url(value: str | None) -> str | None:
    """The URL without a slash at its end. Raises ValueError."""
    if not value:
        return value
    text = value.strip().rstrip("/")
    if "://" not in text:
        shown = text.rpartition("@")[2][:60]  # without a password
        raise ValueError(f"must be a URL, and {shown!r} is not one; did you mean http://{shown}?")
    return text


def origins(values: Iterable[str]) -> tuple[str, ...]:
    """The origins as browsers send them: without a path. Raises ValueError."""
    urls = [url(value.lower()) or "" for value in values]
    return tuple("/".join(each.split("/")[:3]) for each in urls)
