"""When an expert that has not begun to answer is given up, or gets a rival."""

import math

import pytest

from agent_app.routing.deadlines import Signs

ASKED, NOW, TIMEOUT, DELAY = 100.0, 200.0, 20.0, 5.0


@pytest.mark.parametrize(
    ("progress_at", "unhealthy_for", "give_up_at", "hedge_at"),
    [
        pytest.param(None, math.inf, 120, 105, id="no sign of life"),
        pytest.param(None, 0, 220, 105, id="healthy"),
        pytest.param(None, 3, 217, 105, id="missed a few health checks"),
        pytest.param(190, 0, 220, 210, id="healthy and reading"),
        pytest.param(190, 60, 210, 105, id="reading, and too busy for health checks"),
        pytest.param(101, 60, 160, 105, id="froze while reading"),
    ],
)
def test_signs_of_life_move_the_deadlines(
    progress_at: float | None, unhealthy_for: float, give_up_at: float, hedge_at: float
) -> None:
    signs = Signs(ASKED, progress_at, unhealthy_for)
    assert (give_up_at, hedge_at) == (
        signs.give_up_at(NOW, TIMEOUT),
        signs.hedge_at(DELAY, TIMEOUT),
    )


@pytest.mark.parametrize(("progress_at", "expected"), [(None, 400), (350, 650)])
def test_health_checks_alone_count_for_five_minutes(
    progress_at: float | None, expected: float
) -> None:
    """A hung server may pass them for ever."""
    assert expected == Signs(ASKED, progress_at, 0).give_up_at(1000.0, TIMEOUT)
