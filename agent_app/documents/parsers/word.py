"""Reads a Word file with python-docx, also its tables, text boxes, headers and footers."""

import io
import re
from typing import Any

import docx
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml.ns import qn

from agent_app.documents.parsers.pages import Page, Unreadable

_MARKS = {"tab": "\t", "br": "\n", "cr": "\n", "noBreakHyphen": "-", "lastRenderedPageBreak": "\f"}
# Deleted text, and the second copy of a text box that Word keeps for old programs.
_UNSEEN = {"del", "moveFrom", "Fallback", "tabs"}


def word_pages(data: bytes) -> list[Page]:
    """The pages, as far as the file records their breaks. Raises Unreadable for other archives."""
    try:
        document = docx.Document(io.BytesIO(data))
    except KeyError, ValueError:
        raise Unreadable("office") from None

    def margins(kind: str) -> str:
        parts = (each.target_part for each in document.part.rels.values() if each.reltype == kind)
        return "".join(dict.fromkeys(_text(getattr(each, "element", None)) for each in parts))

    # Word records a manual break a second time, as the place where it last broke the page.
    pages = re.split(r"\f\s*", _text(document.element).strip())
    pages[0] = f"{margins(RELATIONSHIP_TYPE.HEADER)}{pages[0]}\n{margins(RELATIONSHIP_TYPE.FOOTER)}"
    return [Page(text) for text in pages]


def _text(element: Any) -> str:
    """An XML element's visible text."""
    if element is None or (name := str(element.tag).rpartition("}")[2]) in _UNSEEN:
        return ""
    if name == "t":
        return element.text or ""
    if name == "br" and element.get(qn("w:type")) == "page":
        return "\f"
    if name == "pageBreakBefore":
        return "" if element.get(qn("w:val")) in {"0", "false"} else "\f"
    if name == "tr":
        cells = [_text(each) for each in element if each.tag in {qn("w:tc"), qn("w:sdt")}]
        row = " | ".join(" ".join(each.split()) for each in cells)
        return f"\f{row}\n" if "\f" in "".join(cells) else f"{row}\n"
    inner = "".join(map(_text, element))
    return f"{inner}\n" if name == "p" else _MARKS.get(name, inner)
