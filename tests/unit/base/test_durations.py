"""Durations in words."""

import pytest

from fleet.base.durations import ago, duration, exact_duration


@pytest.mark.parametrize(
    ("seconds", "long", "short", "german"),
    [
        (-5, "0 seconds", "0 sec", "0 Sekunden"),
        (119.9, "119 seconds", "119 sec", "119 Sekunden"),
        (120, "2 minutes", "2 min", "2 Minuten"),
        (47 * 3600, "47 hours", "47 hr", "47 Stunden"),
        (45 * 86_400, "45 days", "45 days", "45 Tage"),
    ],
)
def test_a_duration_has_the_largest_unit_that_it_fills_twice(
    seconds: float, long: str, short: str, german: str
) -> None:
    assert (long, short, german) == (
        duration(seconds),
        duration(seconds, length="short"),
        duration(seconds, "de"),
    )


def test_an_exact_duration_names_every_unit_that_it_needs() -> None:
    assert "1 day, 1 minute and 5 seconds" == exact_duration(86_465, "en")
    assert "1 Sekunde" == exact_duration(0.2, "de")


def test_the_past_is_never_worded_as_the_future() -> None:
    """The clocks of two machines may differ."""
    assert ["1 second ago", "vor 2 Tagen"] == [ago(-30, "en"), ago(2 * 86_400, "de")]


def test_a_language_that_muster_does_not_speak_gets_english() -> None:
    assert "2 minutes" == duration(120, "fr")
