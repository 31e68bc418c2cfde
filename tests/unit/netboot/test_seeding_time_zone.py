"""The time zone of a newly installed PC."""

import pytest

from fleet.home.settings import Settings
from netboot.boot.seeding import _time_zone


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, "Etc/UTC"),
        ({"time_zone": "Europe/Berlin"}, "Europe/Berlin"),
        ({"time_zone": "Europe/Berlin", "install_timezone": "UTC"}, "UTC"),
    ],
)
def test_it_follows_the_sites_unless_another_is_set(values: dict, expected: str) -> None:
    assert expected == _time_zone(Settings(**values))
