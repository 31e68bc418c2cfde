"""The other files of the entry `integration/page` press every button and form of the page."""

import os

import pytest

from tests.runner import presses
from tests.support.presses import PRESSED


@pytest.mark.skipif("PYTEST_XDIST_WORKER" in os.environ, reason="other processes press buttons too")
def test_every_button_and_form_was_pressed() -> None:
    is_complete, text = presses.report(PRESSED)
    assert is_complete, text
