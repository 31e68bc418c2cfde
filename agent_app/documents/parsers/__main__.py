"""Prints a file's pages as JSON, or the reason why it has none.

It runs as a program of its own, because a small file can unpack to gigabytes or loop for ever.
Its arguments are the format, the path (`-` for standard input), bytes of memory and CPU seconds.
"""

# ruff: noqa: PLC0415 - a library loads only under the limits, and only for its own format

import json
import logging
import resource
import sys
from pathlib import Path

from agent_app.documents.parsers.formats import format_of
from agent_app.documents.parsers.pages import (
    MOST_CHARACTERS,
    MOST_PAGES,
    MOST_SCANS,
    Page,
    Unreadable,
)


def extract(kind: str, data: bytes) -> list[tuple[str, bool]]:
    """Each page's text, and whether OCR read it. Raises Unreadable."""
    pages = _parse(kind, data)
    if len(pages) > MOST_PAGES or sum(len(page.text) for page in pages) > MOST_CHARACTERS:
        raise Unreadable("too-long")
    # A file that is mostly text stays readable; its scans then count as blank pages.
    scans = sum(page.scan is not None for page in pages)
    is_mostly_text = 2 * scans <= len(pages)
    if scans > MOST_SCANS and not is_mostly_text:
        raise Unreadable("too-many-scans")
    read = []
    for page in pages:
        try:
            seen = page.scan() if page.scan and scans <= MOST_SCANS else ""
        except Unreadable:
            if not is_mostly_text:
                raise
            seen = ""
        read.append((f"{seen}\n{page.text}", bool(seen)))
    if not any(text.strip() for text, _ in read):
        raise Unreadable("illegible" if scans else "empty")
    return read


def _parse(kind: str | None, data: bytes) -> list[Page]:
    try:
        match kind:
            case "pdf":
                from agent_app.documents.parsers.pdf import pdf_pages

                return pdf_pages(data)
            case "word":
                from agent_app.documents.parsers.word import word_pages

                return word_pages(data)
            case "picture":
                from agent_app.documents.parsers.ocr import picture_pages

                return picture_pages(data)
            case "mail":
                from agent_app.documents.parsers.mail import mail_pages

                return mail_pages(data, lambda attached: _parse(format_of(attached), attached))
            case _:
                raise Unreadable("binary")
    except Unreadable:
        raise
    except MemoryError, RecursionError:
        raise Unreadable("too-complex") from None
    except Exception:  # the libraries raise errors of any kind for a damaged file
        raise Unreadable("damaged") from None


if __name__ == "__main__":
    wanted, path, memory, seconds = sys.argv[1:]
    resource.setrlimit(resource.RLIMIT_AS, (int(memory),) * 2)
    resource.setrlimit(resource.RLIMIT_CPU, (int(seconds),) * 2)
    logging.getLogger().addHandler(logging.NullHandler())
    content = sys.stdin.buffer.read() if path == "-" else Path(path).read_bytes()
    try:
        json.dump(extract(wanted, content), sys.stdout)
    except Unreadable as cause:
        json.dump(str(cause), sys.stdout)
    except OSError:  # a picture is decoded only when it is read
        json.dump("damaged", sys.stdout)
