"""A time zone counts as set only if `date` shows it."""

import subprocess
from unittest.mock import Mock

import pytest

from catalogue.machines.clock import set_timezone
from standalone.base.errors import ConfigurationFailed


@pytest.mark.parametrize(
    ("in_effect", "end"), [("Asia/Tokyo", StopIteration), ("UTC", ConfigurationFailed)]
)
def test_the_right_link_is_not_enough(in_effect: str, end: type[Exception]) -> None:
    fake_shell = Mock(
        run=lambda _: Mock(exit_code=0, stdout="/usr/share/zoneinfo/Asia/Tokyo"),
        output=lambda argv: subprocess.check_output(argv, env={"TZ": in_effect}, text=True),
    )
    steps = set_timezone.steps(fake_shell, "tokyo")
    next(steps)
    with pytest.raises(end):
        steps.send(Mock())
