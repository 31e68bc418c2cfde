"""Fixtures of the end-to-end tests: Muster as its users run it."""

import shutil
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Page

from fleet.home.settings import Settings
from tests.conftest import forget_settings, free_port
from tests.support.browser import browser_page
from tests.support.laboratory import require_laboratory
from tests.support.muster_up import Stand

StartStand = Callable[..., Stand]


@pytest.fixture(scope="module")
def start_stand() -> Iterator[StartStand]:
    """Makes stands that have not been started; keyword arguments are settings. The agent is off
    unless they say otherwise.
    """
    require_laboratory()
    with pytest.MonkeyPatch.context() as patch, ExitStack() as stack:
        forget_settings(patch)

        def make(count: int, **values: Any) -> Stand:
            return stack.enter_context(_stand(count, values))

        yield make


@contextmanager
def _stand(count: int, values: dict[str, Any]) -> Iterator[Stand]:
    # Unix sockets live below it: a short path.
    home = Path(tempfile.mkdtemp(prefix="muster-e2e-"))
    names = ("api_port", "prefect_port", "agent_port", "local_expert_port")
    chosen: dict[str, Any] = {name: free_port() for name in names}
    chosen |= {"agent": False} | values
    stand = Stand(Settings(home=home, **chosen), count)
    try:
        yield stand
    finally:
        stand.close()
        shutil.rmtree(home, ignore_errors=True)


@pytest.fixture
def page() -> Iterator[Page]:
    """A page in Chromium."""
    with browser_page() as page:
        yield page
