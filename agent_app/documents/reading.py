"""Turns a text, PDF, Word file, mail or picture into pages of plain text."""

import asyncio
import json
import unicodedata
from dataclasses import dataclass
from pathlib import Path

from agent_app.documents.isolation import run_parser
from agent_app.documents.parsers.formats import format_of
from agent_app.documents.parsers.pages import MOST_CHARACTERS, MOST_PAGES, MOST_SCANS
from agent_app.documents.pictures import SUFFIXES
from agent_app.errors import ToolRefused
from agent_app.sandbox.sandbox import Limits
from agent_app.sandbox.workspaces import Workspace
from fleet.base.messages import localized
from fleet.base.plain_text import plain

# systemd ends the sandbox's service after 150 s.
PARSER_SECONDS, PARSER_MEMORY = 120, 768 << 20
# JSON writes a character as at most two \uXXXX.
_JSON_BYTES = 13 * MOST_CHARACTERS
_OFFICE = (b"\xd0\xcf\x11\xe0", b"{\\rtf")
_BY_SUFFIX = {".pdf": "pdf", ".eml": "mail"}
# A search for "office" must find the word when it is printed with one glyph for "ffi".
_LIGATURES = {code: unicodedata.normalize("NFKC", chr(code)) for code in range(0xFB00, 0xFB07)}

Cause = str
"""Why a file has no text: the end of a message's key in attachments.ftl."""


@dataclass(frozen=True)
class Document:
    """A file's text. A text file has one page. `recognised` numbers the pages that OCR read."""

    name: str
    pages: tuple[str, ...]
    recognised: frozenset[int] = frozenset()


# By path and time of writing. Failures count too: each question would parse the file again.
_extracted: dict[tuple[Path, float | None], Document | Cause] = {}
_KEPT = 4


def is_document(name: str) -> bool:
    return not name.lower().endswith(SUFFIXES)


async def read_document(workspace: Workspace, name: str) -> Document:
    """Read a conversation's file as `read_file` does, and remember the result."""
    key = (workspace.folder / name, (await asyncio.to_thread(workspace.written)).get(name))
    if (found := _extracted.get(key)) is None:
        data = await asyncio.to_thread(workspace.read, name)
        found = await _extract(name, data, workspace.sandbox_socket)
        if found != "no-ocr":
            _extracted[key] = found
        for old in [*_extracted][:-_KEPT]:
            del _extracted[old]
    return _or_refuse(name, found)


async def read_file(name: str, data: bytes, socket: Path | None) -> Document:
    """Read a file as its content demands. `socket` is that of the sandbox's service, if any.

    Raises ToolRefused for an unreadable file, and SetupFailed or ToolFailed if the service fails.
    """
    return _or_refuse(name, await _extract(name, data, socket))


def _or_refuse(name: str, found: Document | Cause) -> Document:
    if isinstance(found, Document):
        return found
    limits = {"pages": MOST_PAGES, "characters": MOST_CHARACTERS, "scans": MOST_SCANS}
    costs = {"seconds": PARSER_SECONDS, "mebibytes": PARSER_MEMORY >> 20}
    raise localized(ToolRefused, f"attachment-{found}", name=name, **limits, **costs)


async def _extract(name: str, data: bytes, socket: Path | None) -> Document | Cause:
    if not (kind := format_of(data) or _BY_SUFFIX.get(Path(name).suffix.lower())):
        return await asyncio.to_thread(_from_text, name, data)
    limits = Limits(seconds=PARSER_SECONDS, memory=PARSER_MEMORY, output=_JSON_BYTES)
    ended = await run_parser(kind, data, limits, socket)
    if ended.exit_code or ended.stopped:
        return "too-complex"
    if isinstance(found := json.loads(ended.stdout), str):
        return found
    pages = await asyncio.to_thread(lambda: tuple(_tidy(text) for text, _ in found))
    recognised = frozenset(number for number, (_, by_ocr) in enumerate(found, 1) if by_ocr)
    return Document(name, pages, recognised) if any(pages) else "empty"


def _from_text(name: str, data: bytes) -> Document | Cause:
    from agent_app.documents.parsers.text import decoded  # noqa: PLC0415 - seldom needed

    if data.startswith(_OFFICE):
        return "office"
    if (text := decoded(data[: 4 * MOST_CHARACTERS + 8])) is None:
        return "binary"
    if len(text) > MOST_CHARACTERS:
        return "too-long"
    return Document(name, (text,)) if (text := _tidy(text)) else "empty"


def _tidy(text: str) -> str:
    text = plain(text.replace("\f", "\n")).translate(_LIGATURES)
    lines = unicodedata.normalize("NFC", text).split("\n")
    return "\n".join(line.rstrip() for line in lines).strip("\n")
