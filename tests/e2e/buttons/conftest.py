"""One bare Debian 13 with `./muster up --lab 2 --cluster`."""

from collections.abc import Iterator

import pytest

from tests.conftest import forget_settings
from tests.support.bare_debian import Laptop, started_laptop


@pytest.fixture(scope="module")
def laptop() -> Iterator[Laptop]:
    with pytest.MonkeyPatch.context() as patch:
        forget_settings(patch)
        with started_laptop() as started:
            yield started
