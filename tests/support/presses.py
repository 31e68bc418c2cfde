"""Records which of the page's buttons and forms a browser presses, for tests/runner/presses.py."""

import re
from collections.abc import Callable, Iterable
from functools import cache
from pathlib import Path
from typing import Any

from playwright.sync_api import Browser, BrowserContext, ConsoleMessage, Page

from tests.runner import presses
from tests.runner.presses import Control

_FRAME = re.compile(r"/static/\w+/([\w/]+\.js):(\d+):(\d+)")
# What the browsers of this process have pressed.
PRESSED: set[Control] = set()


def record_presses(browser: Browser) -> None:
    """Record the presses in all pages that the browser opens from now on."""
    _by_place()  # before anyone can edit the source that the agent has read

    def watching(make: Callable[..., Any]) -> Callable[..., Any]:
        def watched(**options: Any) -> Any:
            made = make(**options)
            watch(made.context if isinstance(made, Page) else made, PRESSED.update)
            return made

        return watched

    browser.new_page = watching(browser.new_page)
    browser.new_context = watching(browser.new_context)


def watch(context: BrowserContext, record: Callable[[Iterable[Control]], object]) -> None:
    context.add_init_script(path=Path(__file__).with_suffix(".js"))

    def read(message: ConsoleMessage) -> None:
        if press := re.match(r"pressed (\w+)\n", message.text):
            places = ((press[1], *frame) for frame in _FRAME.findall(message.text))
            record([_by_place()[place] for place in places if place in _by_place()])

    context.on("console", read)


@cache
def _by_place() -> dict[tuple[str, ...], Control]:
    return {(c.kind, c.file, str(c.line), str(c.column)): c for c in presses.controls()}
