"""docs/reference/settings.md and fleet/home/settings.py hold each other to the truth."""

import re

import pytest

from fleet.home.settings import Settings
from standalone.base.product import PRODUCT

ROW = re.compile(
    r"^\| `(?P<name>\w+)` \| (?P<default>.+?) \| (?P<meaning>.+) \| (?P<example>.+) \|$"
)
DOCUMENT = (PRODUCT / "docs/reference/settings.md").read_text(encoding="utf-8")
ROWS = {row["name"]: row for row in map(ROW.match, DOCUMENT.splitlines()) if row}


def test_every_setting_is_documented_and_no_other():
    """The document has a row for each setting, and none for what is no setting."""
    assert set(Settings.model_fields) == set(ROWS)


def test_rows_stand_in_the_order_of_the_class():
    """Each once, so that the document can be read beside the class."""
    names = [row["name"] for row in map(ROW.match, DOCUMENT.splitlines()) if row]
    assert list(Settings.model_fields) == names


@pytest.mark.parametrize("name", ROWS)
def test_the_documented_default_is_the_true_one(name: str):
    """A default that is a plain value stands in its row as it is."""
    default = Settings.model_fields[name].default
    if isinstance(default, bool):
        assert ROWS[name]["default"].startswith(f"`{str(default).lower()}`")
    elif isinstance(default, str | int | float):
        shown = default if isinstance(default, str) else f"{default:.10g}"
        assert ROWS[name]["default"].startswith(f"`{shown}`")
    elif default == ():
        assert "none" == ROWS[name]["default"]


@pytest.mark.parametrize("name", ROWS)
def test_every_row_has_meaning_and_example(name: str):
    """No cell of a row is left empty."""
    assert all(cell.strip() for cell in ROWS[name].groups())
