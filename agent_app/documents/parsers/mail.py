"""Reads a saved mail with the standard library: its headers and body, then its attachments."""

import email
import email.policy
import re
from collections.abc import Callable, Iterator
from dataclasses import replace
from html.parser import HTMLParser
from typing import Any, override

from agent_app.documents.parsers.pages import Page, Unreadable

_HEADERS = ("From", "To", "Cc", "Date", "Subject")
# Smaller pictures are logos and signatures.
_LOGO_BYTES = 30_000
_BLOCKS = {"p", "div", "br", "tr", "li", "table", "hr", "blockquote", "h1", "h2", "h3", "h4", "h5"}
_UNSEEN = {"style", "script", "title"}


def mail_pages(data: bytes, attached: Callable[[bytes], list[Page]]) -> list[Page]:
    """The mail as the first page. An attachment that `attached` cannot read is a blank page."""
    # The decoder of quoted-printable loses text after a lone CR, and minds spaces after a "=".
    data = re.sub(rb"=[ \t]*(?:\r\n?|\n)", b"=\n", data)
    message = email.message_from_bytes(
        data.removeprefix(b"\xef\xbb\xbf"), policy=email.policy.default
    )
    return [*_pages(message, attached)]


def _pages(message: Any, attached: Callable[[bytes], list[Page]]) -> Iterator[Page]:
    head = "\n".join(f"{name}: {message[name]}" for name in _HEADERS if name in message)
    # The plain alternative often only says that the mail needs HTML.
    body = message.get_body(("html", "plain"))
    yield Page(f"{head}\n\n{'' if body is None else _text(body)}")
    for part in _others(message, body):
        name, kind = part.get_filename("attachment"), part.get_content_maintype()
        if part.get_content_type() == "message/rfc822":
            yield from _pages(part.get_content(), attached)
        elif kind == "text":
            yield Page(f"{part.get_filename('')}\n{_text(part)}")
        elif len(data := part.get_payload(decode=True) or b"") > _LOGO_BYTES or kind != "image":
            try:
                first, *rest = attached(data)
            except Unreadable:
                yield Page()
            else:
                yield replace(first, text=f"{name}\n{first.text}")
                yield from rest


def _others(part: Any, body: Any, *, is_alternative: bool = False) -> Iterator[Any]:
    """The parts besides the body, at any depth: Apple Mail nests them in an alternative."""
    if part.get_content_maintype() == "multipart":
        is_alternative = is_alternative or part.get_content_subtype() == "alternative"
        for each in part.iter_parts():
            yield from _others(each, body, is_alternative=is_alternative)
    elif part is not body and not part.get_content_subtype().endswith("-signature"):
        is_copy = is_alternative and part.get_content_type() == "text/plain"
        if part.get_filename() or not is_copy:
            yield part


def _text(part: Any) -> str:
    text = _decoded(part.get_payload(decode=True), part.get_content_charset(""))
    if part.get_content_subtype() != "html":
        return text
    page = _Html()
    page.feed(text)
    page.close()
    lines = (" ".join(line.split()).strip("| ") for line in "".join(page.pieces).split("\n"))
    return "\n".join(filter(None, lines))


def _decoded(data: bytes, charset: str) -> str:
    """Decode a part of a mail, tolerating a missing or wrong charset.

    Latin-1 is read as Windows-1252, which mail programs often mislabel that way.
    """
    try:
        return data.decode("cp1252" if charset == "iso-8859-1" else charset)
    except LookupError, ValueError:
        from agent_app.documents.parsers.text import decoded  # noqa: PLC0415 - slow to import

        return decoded(data) or ""


class _Html(HTMLParser):
    """Collects the visible text, with a table's row on one line."""

    def __init__(self) -> None:
        super().__init__()
        self.pieces: list[str] = []
        self.is_unseen = False

    @override
    def handle_starttag(self, tag: str, attrs: object) -> None:
        self.is_unseen = tag in _UNSEEN
        self.pieces.append("\n" if tag in _BLOCKS else " | " if tag in {"td", "th"} else "")

    @override
    def handle_endtag(self, tag: str) -> None:
        self.is_unseen = False
        self.pieces.append("\n" if tag in _BLOCKS else "")

    @override
    def handle_data(self, data: str) -> None:
        self.pieces.append("" if self.is_unseen else re.sub(r"\s+", " ", data))
