"""Polling with a timeout."""

from itertools import islice
from unittest.mock import Mock

import pytest

from standalone.base.errors import DeadlineExceeded, Unreachable
from standalone.base.polling import attempts, wait_until


def test_the_intervals_grow_to_the_pause(monkeypatch):
    monkeypatch.setattr("standalone.base.polling.time", clock := Mock())
    list(islice(attempts(60, pause=8), 6))
    assert [1, 2, 4, 8, 8] == [call.args[0] for call in clock.sleep.call_args_list]


def test_only_ignored_errors_count_as_not_yet():
    answers, given = [Unreachable("Off."), None, "up"], {"what": "it", "timeout": 60, "pause": 0}
    assert "up" == wait_until(Mock(side_effect=answers), ignore=(Unreachable,), **given)
    with pytest.raises(Unreachable):
        wait_until(Mock(side_effect=answers), **given)


@pytest.mark.parametrize(
    ("given", "text"),
    [({"what": "pc"}, "Waited 0 s for pc."), ({"problem": "pc is off"}, "pc is off after 0 s.")],
)
def test_a_timeout_has_the_last_error_and_the_remedy(given, text):
    failing = Mock(side_effect=Unreachable("No route."))
    with pytest.raises(DeadlineExceeded) as caught:
        wait_until(failing, timeout=0, ignore=(Unreachable,), remedy="Wake it.", **given)
    assert (f"{text} No route.", "Wake it.") == (caught.value.detail, caught.value.remedy)
