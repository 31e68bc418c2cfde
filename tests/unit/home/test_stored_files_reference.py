"""The manual's table of files is generated from their declaration."""

import os

from fleet.home.state.files import FILES, Kind
from standalone.base.product import PRODUCT

PAGE = PRODUCT / "docs/reference/stored-files.md"
WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))


def test_the_reference_lists_every_declared_file() -> None:
    text = PAGE.read_text("utf-8").partition("| path |")[0]
    text += "| path | holds | class | type | checked |\n|---|---|---|---|---|\n"
    for each in FILES:
        paths = ", ".join(f"`{pattern}`" for pattern in each.patterns)
        checked = "yes" if each.format.check and each.kind is not Kind.CACHE else "no"
        kind = f"{each.kind}, with {each.database}" if each.database else each.kind
        text += f"| {paths} | {each.holds} | {kind} | {each.format.name} | {checked} |\n"
    if WANTS_UPDATE:
        PAGE.write_text(text, "utf-8")
    assert text == PAGE.read_text("utf-8"), "Run this test with MUSTER_TEST_UPDATE=1."
