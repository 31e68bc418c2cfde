"""Every operation that the page offers is pressed in Chromium, and checked on the machine.

The cases are in tests/support/buttons/. They overlap, so each test only waits for its own.
"""

import threading
from collections import defaultdict
from collections.abc import Iterator, Mapping
from concurrent.futures import Future
from contextlib import suppress
from traceback import format_exception
from typing import TYPE_CHECKING

import pytest
from playwright.sync_api import Error, expect

from standalone.base.product import PRODUCT
from tests.support.browser import SCREENSHOTS, take_screenshot
from tests.support.buttons.cases import Case, all_cases
from tests.support.buttons.lanes import side_by_side
from tests.support.buttons.owner import CLICK_SECONDS, Owner
from tests.support.buttons.table import Tally, table

if TYPE_CHECKING:
    from tests.support.bare_debian import Laptop

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]
BROWSERS = 3


@pytest.fixture(scope="module")
def results(laptop: Laptop, request: pytest.FixtureRequest) -> Iterator[Mapping[str, Future[None]]]:
    """Starts the selected cases, and prints the table in the end."""
    tallies, counting = defaultdict[str, Tally](Tally), threading.Lock()
    expect.set_options(timeout=CLICK_SECONDS * 1000)

    def play(case: Case) -> None:
        with laptop.browser() as page:
            page.set_default_timeout(CLICK_SECONDS * 1000)
            owner = Owner(page, laptop)
            try:
                case.steps(owner)
            except Exception as error:
                with suppress(Error):
                    take_screenshot(page, f"buttons/failed-{case.name}")
                    error.add_note(f"The page shows:\n{page.inner_text('body')[:3000]}")
                if SCREENSHOTS:  # pytest's own report may be half an hour away
                    report = PRODUCT / SCREENSHOTS / f"buttons/failed-{case.name}.txt"
                    report.parent.mkdir(parents=True, exist_ok=True)
                    report.write_text("".join(format_exception(error)))
                raise
            finally:
                with counting:
                    for tool, tally in owner.tallies.items():
                        tallies[tool].add(tally)
        unverified = [tool for tool in case.tools if not owner.tallies[tool].is_verified]
        assert not unverified, f"not pressed, or not verified: {unverified}"

    selected = {each.name for each in request.session.items}
    cases = [each for each in all_cases() if f"test_case[{each.name}]" in selected]
    with side_by_side(cases, play, BROWSERS) as started:
        yield started
    with request.config.pluginmanager.get_plugin("capturemanager").global_and_fixture_disabled():
        print(f"\n{table(tallies)}")  # noqa: T201


@pytest.mark.parametrize("name", [each.name for each in all_cases()])
def test_case(name: str, results: Mapping[str, Future[None]]) -> None:
    results[name].result()
