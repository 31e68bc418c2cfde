"""The first `up` after an update says what changed."""

from pathlib import Path

import pytest

from runtime.up.updates import LastVersion, update_lines
from standalone.base import product

OLD, NEW = "0.2.0+g37685d7", "0.2.0+g912022c"
CHANGELOG = product.PRODUCT / "CHANGELOG.md"
NEWS = f"What is new, and what you must do: {CHANGELOG}"


@pytest.mark.parametrize(
    ("before", "expected"),
    [
        ("", []),
        (NEW, []),
        ("0.1.0", [f"Updated from 0.1.0 to {NEW}.", NEWS]),
        (
            OLD,
            [f"Updated from {OLD} to {NEW}. What changed: git log --oneline 37685d7..912022c"],
        ),
    ],
)
def test_an_update_is_told_with_both_versions(before: str, expected: list[str]):
    """A new home has had none."""
    assert expected == update_lines(before, NEW, None, is_clone=True)


def test_the_changelog_begins_with_this_version():
    newest = CHANGELOG.read_text().replace("\n## Unreleased\n", "").split("\n## ")[1].split()[0]
    assert product.version().partition("+")[0] == newest


def test_a_migration_names_the_copy_from_before():
    """Also where the versions are the same, as after a change that is not committed."""
    (line,) = update_lines(NEW, NEW, Path("/home/registry.db.0001"), is_clone=False)
    assert line.endswith("/home/registry.db.0001")


def test_an_update_is_told_once(tmp_path: Path):
    """Also on a home of a version that took no note of itself."""
    assert [] == LastVersion(tmp_path).lines(None)
    (tmp_path / "registry.db").touch()
    last = LastVersion(tmp_path)
    assert [f"Updated from an older version to {product.version()}.", NEWS] == last.lines(None)
    last.note()
    assert [] == LastVersion(tmp_path).lines(None)
