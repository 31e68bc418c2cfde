"""Turns an attached text or PDF file into plain text."""

import asyncio
import json
import sys
import unicodedata
from dataclasses import dataclass
from pathlib import Path

from agent_app.documents.pictures import SUFFIXES
from agent_app.errors import ToolRefused
from agent_app.sandbox.workspaces import Workspace
from fleet.base.messages import localized
from fleet.base.plain_text import plain
from fleet.base.processes.children import run_child

MOST_PAGES, MOST_CHARACTERS = 300, 1_000_000
PDF_SECONDS, PDF_MEMORY = 60, 512 << 20
_PDF_PROGRAM = Path(__file__).with_name("pdf_pages.py")
# JSON writes a character as at most two \uXXXX.
_JSON_BYTES = 13 * MOST_CHARACTERS
_OFFICE = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0", b"{\\rtf")

Pages = tuple[str, ...]
Cause = str
"""Why a file has no text: the end of a message's key in attachments.ftl."""

# By path and time of writing. Failures count too: each question would parse the PDF again.
_extracted: dict[tuple[Path, float | None], Pages | Cause] = {}
_KEPT = 4


@dataclass(frozen=True)
class Document:
    """A file's text. A text file has one page."""

    name: str
    pages: Pages


def is_document(name: str) -> bool:
    return not name.lower().endswith(SUFFIXES)


async def read_document(workspace: Workspace, name: str) -> Document:
    """Read a file as its content demands, whatever its extension. Raises ToolRefused."""
    key = (workspace.folder / name, (await asyncio.to_thread(workspace.written)).get(name))
    if (found := _extracted.get(key)) is None:
        data = await asyncio.to_thread(workspace.read, name)
        is_pdf = data.lstrip().startswith(b"%PDF-") or name.lower().endswith(".pdf")
        found = await (_from_pdf(data) if is_pdf else asyncio.to_thread(_from_text, name, data))
        _extracted[key] = found
        for old in [*_extracted][:-_KEPT]:
            del _extracted[old]
    if isinstance(found, str):
        limits = {"pages": MOST_PAGES, "characters": MOST_CHARACTERS, "seconds": PDF_SECONDS}
        values = {"name": name, "mebibytes": PDF_MEMORY >> 20, **limits}
        raise localized(ToolRefused, f"attachment-{found}", **values)
    return Document(name, found)


def _from_text(name: str, data: bytes) -> Pages | Cause:
    import chardet  # noqa: PLC0415 - seldom needed

    if data.startswith(_OFFICE):
        return "office"
    data = data[: 4 * MOST_CHARACTERS + 8]
    # Without the code pages of DOS and old Macs, which a short Western text is mistaken for.
    era = chardet.EncodingEra.MODERN_WEB
    found = chardet.detect(data, encoding_era=era, prefer_superset=True, max_bytes=len(data) + 1)
    if found["encoding"] is None:
        return "binary" if is_document(name) else "picture"
    text = data.decode(found["encoding"], "replace")
    if len(text) > MOST_CHARACTERS:
        return "too-long"
    return (text,) if (text := _tidy(text)) else "empty"


async def _from_pdf(data: bytes) -> Pages | Cause:
    limits = map(str, (MOST_PAGES, MOST_CHARACTERS, PDF_MEMORY, PDF_SECONDS))
    command = [sys.executable, "-P", str(_PDF_PROGRAM), *limits]
    ended = await run_child(
        command, timeout=PDF_SECONDS, limit=_JSON_BYTES, stdin=data, environment={}
    )
    if ended.exit_code:
        return "too-complex"
    if isinstance(found := json.loads(ended.stdout), str):
        return found
    pages = await asyncio.to_thread(lambda: tuple(map(_tidy, found)))
    return pages if any(pages) else "scanned"


def _tidy(text: str) -> str:
    lines = unicodedata.normalize("NFC", plain(text.replace("\f", "\n"))).split("\n")
    return "\n".join(line.rstrip() for line in lines).strip("\n")
