"""The manual's list of files is generated from their declaration."""

import os

from fleet.home.state.files import FILES, Kind, StoredFile
from standalone.base.product import PRODUCT

PAGE = PRODUCT / "docs/reference/stored-files.md"
WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))


def line(file: StoredFile) -> str:
    paths = ", ".join(f"`{pattern}`" for pattern in file.patterns)
    is_checked = file.format.check and file.kind is not Kind.CACHE
    notes = [file.format.name] if is_checked else []
    if file.database:
        notes.append(f"with {file.database}")
    return f"- {paths}: {file.holds}" + (f" ({'; '.join(notes)})" if notes else "") + "\n"


def test_the_reference_lists_every_declared_file() -> None:
    text = PAGE.read_text("utf-8").partition("\n### ")[0]
    for kind in Kind:
        lines = [line(each) for each in FILES if each.kind is kind]
        text += f"\n### {kind.capitalize()}\n\n{''.join(lines)}"
    if WANTS_UPDATE:
        PAGE.write_text(text, "utf-8")
    assert text == PAGE.read_text("utf-8"), "Run this test with MUSTER_TEST_UPDATE=1."
