"""Chromium as the tests drive it, cut off from the rest of the world."""

import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path

import pytest
from playwright.sync_api import Browser, Page, expect, sync_playwright

from standalone.base.product import PRODUCT
from tests.support.presses import record_presses

# Chromium without its own user interface: a new page takes a third of the CPU time.
HEADLESS_SHELL = Path("/usr/bin/chromium-headless-shell")
# The whole browser, for its microphone and permissions, and for measurements.
CHROMIUM = Path("/usr/bin/chromium")
FLAGS = (
    "--headless",
    "--no-sandbox",
    "--disable-gpu",
    "--disable-quic",
    "--no-first-run",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    # The page must do without the rest of the world.
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
)
# Read at import: within a test, the settings of whoever runs it are out of sight.
SCREENSHOTS = os.environ.get("MUSTER_TEST_SCREENSHOTS")

# For tests that set no timeout of their own. Playwright's 5 s are too short on a busy host.
expect.set_options(timeout=90_000)


@contextmanager
def chromium(flags: Sequence[str] = (), program: Path = HEADLESS_SHELL) -> Iterator[Browser]:
    if not program.exists():
        pytest.skip(f"Chromium is not installed (Debian package {program.name})")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=str(program), args=[*FLAGS, *flags])
        if "PYTEST_VERSION" in os.environ:  # not in measurements
            record_presses(browser)
        yield browser
        browser.close()


@contextmanager
def browser_page(
    width: int = 1280, height: int = 800, flags: Sequence[str] = (), program: Path = HEADLESS_SHELL
) -> Iterator[Page]:
    """An empty page in a new Chromium."""
    with chromium(flags, program) as browser:
        yield browser.new_page(viewport={"width": width, "height": height})


def take_screenshot(page: Page, name: str) -> None:
    """Keep a picture in the checkout's folder that MUSTER_TEST_SCREENSHOTS names, if it does."""
    if SCREENSHOTS is not None:
        page.screenshot(path=PRODUCT / SCREENSHOTS / f"{name}.png")
