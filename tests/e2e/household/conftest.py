import time
from collections.abc import Iterator

import pytest

from tests.support.household.checks import log


@pytest.fixture
def show_figures(
    caplog: pytest.LogCaptureFixture, capsys: pytest.CaptureFixture[str]
) -> Iterator[None]:
    """Print what a test has logged, also if it passes."""
    yield
    figures = [each.getMessage() for each in caplog.get_records("call") if each.name == log.name]
    with capsys.disabled():
        print(time.strftime(" %T"), *figures)  # noqa: T201
