"""An attached file gives its text, or an error that names the cause."""

import asyncio
from pathlib import Path

import psutil
import pytest

from agent_app.documents import reading as documents
from agent_app.documents.reading import MOST_CHARACTERS, MOST_PAGES, Document, read_document
from agent_app.errors import ToolRefused
from agent_app.sandbox.workspaces import Workspace
from fleet.home.settings import Settings
from tests.support.documents import LETTER, pdf, shown

RUSSIAN = "Уважаемый клиент, вода будет отключена двенадцатого января. Просим оплатить счёт."


def endless() -> bytes:
    return pdf(b"BT /F 10 Tf " + b"1 0 Td " * 10_000_000)


def with_a_broken_page() -> bytes:
    head, mark, rest = pdf(shown(LETTER)).partition(b"stream\n")
    return head + mark + b"\xff" * 30 + rest[30:]


def workspace_with(home: Path, name: str, data: bytes) -> Workspace:
    workspace = Workspace(Settings(home=home), "main")
    workspace.write(name, data)
    return workspace


def read(home: Path, name: str, data: bytes) -> Document:
    return asyncio.run(read_document(workspace_with(home, name, data), name))


def parsers() -> list[psutil.Process]:
    children = {each.pid for each in psutil.Process().children(recursive=True)}
    running = (each for each in psutil.process_iter(["cmdline"]) if each.pid in children)
    return [each for each in running if "documents.parsers" in " ".join(each.info["cmdline"] or ())]


@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize(
    "encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "latin-1"]
)
def test_every_encoding_gives_the_same_text(tmp_path: Path, encoding: str, line_end: str) -> None:
    data = LETTER.replace("\n", line_end).encode(encoding)
    assert (LETTER,) == read(tmp_path, "LETTER.TXT", data).pages


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        ("5 € für Öl", "cp1252"),
        ("Name;Straße;Betrag" + "\nJörg;Hauptstraße 5;12,50 €" * 20, "cp1252"),
        ("Zażółć gęślą jaźń, proszę zapłacić rachunek do końca miesiąca.", "cp1250"),
        (RUSSIAN, "cp1251"),
    ],
)
def test_code_pages_of_windows(tmp_path: Path, text: str, encoding: str) -> None:
    assert (text,) == read(tmp_path, "note", text.encode(encoding)).pages


@pytest.mark.parametrize(("name", "password"), [("Bill.PDF", None), ("download", "")])
def test_a_pdf_is_read_by_its_pages(tmp_path: Path, name: str, password: str | None) -> None:
    """Also without its extension, and if it is encrypted only against changes."""
    data = pdf(shown("Grünau\n184.50 €"), b"", shown("Regards"), password=password)
    assert ("Grünau\n184.50 €", "", "Regards") == read(tmp_path, name, data).pages


@pytest.mark.parametrize(
    ("name", "make", "cause"),
    [
        ("a.pdf", lambda: pdf(shown("secret"), password="key"), "encrypted with a password"),
        ("a.pdf", lambda: pdf(b"0 0 9 9 re f"), "no legible text"),
        ("a.pdf", lambda: pdf(shown(LETTER))[:300], "damaged"),
        ("a.pdf", with_a_broken_page, "damaged"),
        ("a.pdf", lambda: b"<html>Please log in</html>", "not what its name says"),
        ("a.pdf", lambda: pdf(*[b""] * (MOST_PAGES + 1)), "at most 300 pages"),
        ("a.pdf", lambda: pdf(b" " * (100 << 20)), "cannot be read within"),
        ("a.txt", lambda: b"a" * (MOST_CHARACTERS + 1), "1000000 characters"),
        ("a.txt", lambda: b" \r\n", "is empty"),
        ("a.docx", lambda: b"PK\x03\x04" + bytes(50), "damaged"),
        ("a.doc", lambda: b"\xd0\xcf\x11\xe0" + bytes(50), "office document"),
        ("a.pdf", lambda: pdf(*[b"0 0 9 9 re f"] * 21), "at most 20 scanned pages"),
        ("a.txt", lambda: bytes(range(256)) * 9, "not a kind of file that I read"),
    ],
)
def test_an_unreadable_file_names_the_cause(tmp_path: Path, name, make, cause: str) -> None:
    with pytest.raises(ToolRefused, match=cause):
        read(tmp_path, name, make())


@pytest.mark.parametrize(("limit", "value"), [("PARSER_SECONDS", 1), ("PARSER_MEMORY", 100 << 20)])
def test_a_costly_pdf_ends_at_the_limits(tmp_path: Path, monkeypatch, limit, value) -> None:
    monkeypatch.setattr(documents, limit, value)
    with pytest.raises(ToolRefused, match="cannot be read within"):
        read(tmp_path, "a.pdf", endless())
    assert not parsers()


def test_cancelling_ends_the_parser(tmp_path: Path) -> None:
    workspace = workspace_with(tmp_path, "a.pdf", endless())

    async def scene() -> None:
        reading = asyncio.create_task(read_document(workspace, "a.pdf"))
        async with asyncio.timeout(30):
            while not parsers():
                await asyncio.sleep(0.01)
        reading.cancel()
        await asyncio.wait([reading])

    asyncio.run(scene())
    assert not parsers()
