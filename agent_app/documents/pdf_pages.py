"""Prints the pages of the PDF on standard input as JSON, or the reason why it has none.

It runs as a program of its own, because a small PDF can unpack to gigabytes or loop for ever.
Its arguments are the most pages, characters, bytes of memory and CPU seconds.
"""

import io
import json
import logging
import resource
import sys


def extract(data: bytes, most_pages: int, most_characters: int) -> list[str] | str:
    """Each page's text, or the end of a message's key in attachments.ftl."""
    from pypdf import PdfReader, errors  # noqa: PLC0415 - only under the limits

    pages: list[str] = []
    # pypdf only logs that it cannot decompress a page, which then looks like a scanned one.
    complaints = io.StringIO()
    logging.getLogger("pypdf.filters").addHandler(logging.StreamHandler(complaints))
    try:
        reader = PdfReader(io.BytesIO(data))
        # A PDF that only forbids printing or copying opens with the empty password.
        if reader.is_encrypted and not reader.decrypt(""):
            return "encrypted"
        if len(reader.pages) > most_pages:
            return "too-long"
        for page in reader.pages:
            pages.append(page.extract_text())
            if sum(map(len, pages)) > most_characters:
                return "too-long"
    except MemoryError, RecursionError, errors.LimitReachedError:
        return "too-complex"
    except Exception:  # pypdf raises errors of any kind for a damaged file
        return "damaged"
    is_lost = complaints.getvalue() and not "".join(pages).strip()
    return pages if pages and not is_lost else "damaged"


if __name__ == "__main__":
    pages, characters, memory, seconds = map(int, sys.argv[1:])
    resource.setrlimit(resource.RLIMIT_AS, (memory, memory))
    resource.setrlimit(resource.RLIMIT_CPU, (seconds, seconds))
    logging.getLogger().addHandler(logging.NullHandler())
    json.dump(extract(sys.stdin.buffer.read(), pages, characters), sys.stdout)
