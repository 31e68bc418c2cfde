"""Reads a PDF's pages with pypdf: their text, their form fields, and their scans."""

import io
import logging
from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import partial
from typing import Any

from pypdf import PageObject, PdfReader, errors, mult

from agent_app.documents.parsers.ocr import LONGEST_SIDE, recognise, run
from agent_app.documents.parsers.pages import MOST_CHARACTERS, MOST_PAGES, Page, Unreadable
from agent_app.documents.parsers.rows import has_lone_values, with_rows

# A scanning app stamps its name on a page that is otherwise a picture.
_STAMP_CHARACTERS = 80
_DEEPEST_FIELD = 20

Printed = tuple[float, float, str]
"""A piece of a page's text, after the x and y of its start."""


def pdf_pages(data: bytes) -> list[Page]:
    """Each page, with a line for each form field after its text. Raises Unreadable."""
    # pypdf only logs that it cannot decompress a page, which then looks like a scanned one.
    complaints = io.StringIO()
    logging.getLogger("pypdf.filters").addHandler(logging.StreamHandler(complaints))
    pages: list[Page] = []
    try:
        reader = PdfReader(io.BytesIO(data))
        # A PDF that only forbids printing or copying opens with the empty password.
        if reader.is_encrypted and not reader.decrypt(""):
            raise Unreadable("encrypted")
        if len(reader.pages) > MOST_PAGES:
            raise Unreadable("too-long")
        for number, page in enumerate(reader.pages, 1):
            text, is_scan = _read(page)
            pages.append(Page(text, partial(_scan, data, number) if is_scan else None))
            if sum(len(each.text) for each in pages) > MOST_CHARACTERS:
                raise Unreadable("too-long")
    except errors.LimitReachedError:
        raise Unreadable("too-complex") from None
    if not pages or (complaints.getvalue() and not any(each.text.strip() for each in pages)):
        raise Unreadable("damaged")
    return pages


def _read(page: PageObject) -> tuple[str, bool]:
    """A page's text with its fields, and whether it needs OCR."""
    printed: list[Printed] = []

    def note(text: str, user: list[float], place: list[float], *_: object) -> None:
        x, y = mult(place, user)[4:]
        printed.append((x, y, text.strip()))

    text = page.extract_text(visitor_text=note).strip()
    if text:
        is_scan = len(text) < _STAMP_CHARACTERS and len(page.images) > 0
    else:
        is_scan = bool((drawn := page.get_contents()) is not None and drawn.get_data().strip())
    if has_lone_values(text):
        # The layout mode fails on some fonts, and the text is complete without it.
        with suppress(Exception):
            text = with_rows(text, page.extract_text(extraction_mode="layout"))
    return "\n".join([text, *_fields(page, printed)]), is_scan


def _scan(data: bytes, number: int) -> str:
    only = ["-f", str(number), "-l", str(number)]
    return recognise(run(["pdftoppm", *only, "-gray", "-scale-to", str(LONGEST_SIDE), "-"], data))


def _fields(page: PageObject, printed: Sequence[Printed]) -> Iterator[str]:
    """A line for each filled field, each box, and each text that was typed onto the page."""
    for note in (each.get_object() for each in page.annotations or ()):
        if not isinstance(note, dict):
            continue
        is_button = _inherited(note, "/FT") == "/Btn"
        beside = _beside(note, printed, is_button=is_button)
        label = (beside or str(_inherited(note, "/TU") or _inherited(note, "/T"))).rstrip(":_. ")
        value = _inherited(note, "/V")
        if note.get("/Subtype") == "/FreeText" and (typed := _inherited(note, "/Contents")):
            yield f"{beside} {typed}".strip()
        elif is_button and (state := _inherited(note, "/AS") or value):
            # Radio buttons share a name, so the state says which of them is chosen.
            choice = (
                f" ({state[1:]})" if state not in {"/Off", "/Yes", "/On"} and not beside else ""
            )
            yield f"[{' ' if state == '/Off' else 'x'}] {label}{choice}"
        elif value and isinstance(value, str | list):
            shown = {
                each[0]: each[1] for each in _inherited(note, "/Opt") if isinstance(each, list)
            }
            chosen = [value] if isinstance(value, str) else value
            yield f"{label}: {', '.join(str(shown.get(each, each)) for each in chosen)}"


def _inherited(field: Any, key: str) -> Any:
    """A field's entry, or that of its nearest parent; empty if none has it."""
    for _ in range(_DEEPEST_FIELD):
        if key in field:
            return field[key] or ""
        if "/Parent" not in field:
            break
        field = field["/Parent"]
    return ""


def _beside(field: Any, printed: Sequence[Printed], *, is_button: bool) -> str:
    """The printed label on a field's line, because its own name is often only "Text1"."""
    if "/Rect" not in field:
        return ""
    box = [float(each.get_object()) for each in field["/Rect"]]
    left, (bottom, top) = min(box[0::2]), sorted(box[1::2])
    line = sorted(
        (x, text) for x, y, text in printed if text.strip("_. ") and bottom - 2 <= y < top
    )
    before, after = [t for x, t in line if x < left], [t for x, t in line if x >= left]
    return next(iter(after if is_button and after else reversed(before)), "")
