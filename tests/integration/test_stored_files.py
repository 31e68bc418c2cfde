"""Every file of a home is declared."""

from pathlib import Path

import pytest

from fleet.backup import contents
from fleet.settings import Settings
from fleet.state.survey import damaged_files, undeclared_files
from tests.support.stored_homes import RELEASES, unpack_home


@pytest.mark.parametrize("release", RELEASES)
def test_a_releases_files_are_declared_and_intact(release: str, tmp_path: Path) -> None:
    home = unpack_home(release, tmp_path)
    assert ([], []) == (undeclared_files(home), damaged_files(home))


def test_an_undeclared_file_is_listed_and_still_saved(tmp_path: Path) -> None:
    (tmp_path / (name := Path("new.json"))).touch()
    assert [name] == undeclared_files(tmp_path)
    assert name in dict(contents.home_entries(Settings(home=tmp_path), ()))
