"""Measure Mission Control's first view with an empty cache, beside the UI of a Nomad dev agent."""

import tempfile
from contextlib import closing
from pathlib import Path

from playwright.sync_api import Page

from bench.figures import Figure
from fleet.registry.database import open_registry
from tests.support.agent import agent_settings
from tests.support.browser import CHROMIUM, browser_page
from tests.support.mission_control import api_and_agent, sign_in
from tests.support.nomad import dev_nomad
from tests.support.sample_fleet import add_machine

RUNS = 5
# Machines, CPU throttling, goal.
CASES = ((30, 1, "≤ 1 s"), (1000, 4, "≤ 3 s"))
# A page is usable once the first row of its table of machines is painted.
_STOPWATCH = """window.usable = new Promise(done => {
    const check = () => document.querySelector("tbody tr")
        ? setTimeout(() => done(performance.now() / 1000)) : requestAnimationFrame(check);
    check();
})"""
_KILOBYTES = """performance.getEntries().reduce((sum, e) => sum + (e.transferSize ?? 0), 0) / 1e3"""


def measure() -> list[Figure]:
    """Load both pages in Chromium over loopback."""
    figures = []
    with (
        tempfile.TemporaryDirectory(prefix="muster-bench-") as home,
        browser_page(program=CHROMIUM) as page,
    ):
        page.add_init_script(_STOPWATCH)
        settings = agent_settings(Path(home))
        with closing(open_registry(settings.registry_url)) as registry, api_and_agent(settings):
            sign_in(page, settings)
            added = 0
            for count, throttling, goal in CASES:
                with registry.write() as session:
                    for number in range(added, count):
                        add_machine(session, settings, f"pc-{number}", hours=1)
                added = count
                seconds, sizes = _load(page, settings.agent_url, throttling)
                what = f"Mission Control usable, {count} machines, CPU throttled {throttling}x"
                figures.append(Figure(what, seconds, "s", goal))
                if throttling == 1:
                    note = "HTTP with headers; without the socket's data"
                    figures.append(Figure("its first view", sizes, "KB", "≤ 120 KB", 0, note))
        with dev_nomad(Path(home) / "nomad") as nomad:
            seconds, sizes = _load(page, f"{nomad.url}/ui/clients", 1)
    return [
        *figures,
        Figure("Nomad's UI usable, 1 machine", seconds, "s", "peer"),
        Figure("its first view", sizes, "KB", "peer", 0),
    ]


def _load(page: Page, url: str, throttling: int) -> tuple[tuple[float, ...], tuple[float, ...]]:
    """Seconds and kilobytes of each load."""
    devtools = page.context.new_cdp_session(page)
    devtools.send("Emulation.setCPUThrottlingRate", {"rate": throttling})
    seconds, sizes = [], []
    for _ in range(RUNS):
        page.goto("about:blank")
        devtools.send("Network.clearBrowserCache")
        page.goto(url)
        page.wait_for_selector("tbody tr", timeout=120_000)
        seconds.append(page.evaluate("usable"))
        sizes.append(page.evaluate(_KILOBYTES))
    devtools.send("Emulation.setCPUThrottlingRate", {"rate": 1})
    page.goto("about:blank")
    return tuple(seconds), tuple(sizes)
