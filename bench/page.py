"""Measure Mission Control's first view with an empty cache, beside the UI of a Nomad dev agent.

Also count the requests that one and ten open tabs cause. A stand-in without runs counts Prefect's.
"""

import tempfile
from collections.abc import Callable, Iterator
from contextlib import closing
from pathlib import Path

from playwright.sync_api import Page

from bench.figures import Figure
from fleet.home.settings import Settings, load_settings
from fleet.machines.registry.database import open_registry
from runtime.up.laboratory.cluster_programs import ensure_nomad
from tests.support.agent import agent_settings
from tests.support.browser import CHROMIUM, chromium
from tests.support.mission_control import api_and_agent, sign_in, visit
from tests.support.nomad import dev_nomad
from tests.support.request_counts import api_requests, empty_service
from tests.support.sample_fleet import add_machine, copy_machines

RUNS = 5
FEW, MANY, THROTTLING = 30, 1000, 4
TABS = 10
VIEWS = ("overview", "machines/pc-0", "activity/runs")
ROUNDS = 3
# A page is usable once the first row of its table of machines is painted.
_STOPWATCH = """window.usable = new Promise(done => {
    const check = () => document.querySelector("tbody tr")
        ? setTimeout(() => done(performance.now() / 1000)) : requestAnimationFrame(check);
    check();
})"""
_KILOBYTES = """performance.getEntries().reduce((sum, e) => sum + (e.transferSize ?? 0), 0) / 1e3"""
# Ends halfway between two of the agent's polls, so that a count has whole rounds.
_AWAIT_ROUNDS = """async rounds => {
    const folder = document.querySelector("script").src.replace("main.js", "");
    const { on } = await import(`${folder}api/socket.js`);
    let first;
    await new Promise(done => on("data", ({ path }) => {
        first ??= path;
        if (path === first && --rounds === 0) setTimeout(done, 1500);
    }));
}"""


def measure() -> list[Figure]:
    """Load both pages in Chromium over loopback."""
    ensure_nomad(load_settings())  # its download cannot run inside Playwright's event loop
    with (
        tempfile.TemporaryDirectory(prefix="muster-bench-") as home,
        chromium(program=CHROMIUM) as browser,
    ):
        page = browser.new_context(viewport={"width": 1280, "height": 800}).new_page()
        page.context.set_default_timeout(120_000)
        page.add_init_script(_STOPWATCH)
        figures = list(_muster(page, agent_settings(Path(home))))
        with dev_nomad(Path(home) / "nomad") as nomad:
            seconds, sizes = _load(page, f"{nomad.url}/ui/clients", 1)
    return [
        *figures,
        Figure("Nomad's UI usable, 1 machine", seconds, "s", "peer"),
        Figure("its first view", sizes, "KB", "peer", 0),
    ]


def _muster(page: Page, settings: Settings) -> Iterator[Figure]:
    with (
        closing(open_registry(settings.registry_url)) as registry,
        empty_service(settings.prefect_port) as prefect,
        api_and_agent(settings),
    ):
        with registry.write() as session:
            for number in range(FEW):
                add_machine(session, settings, f"pc-{number}", hours=1)
        sign_in(page, settings)
        seconds, sizes = _load(page, settings.agent_url, 1)
        yield Figure(f"Mission Control usable, {FEW} machines", seconds, "s", "≤ 1 s")
        note = "HTTP with headers; without the socket's data"
        yield Figure("its first view", sizes, "KB", "≤ 120 KB", 0, note)
        yield from _tabs(page, settings.agent_url, lambda: (api_requests(settings), len(prefect)))
        with registry.write() as session:
            copy_machines(session, [f"pc-{number}" for number in range(FEW, MANY)])
        seconds, _ = _load(page, settings.agent_url, THROTTLING)
        what = f"Mission Control usable, {MANY} machines, CPU throttled {THROTTLING}x"
        yield Figure(what, seconds, "s", "≤ 1.5 s")


def _load(page: Page, url: str, throttling: int) -> tuple[tuple[float, ...], tuple[float, ...]]:
    """Seconds and kilobytes of each load."""
    devtools = page.context.new_cdp_session(page)
    devtools.send("Emulation.setCPUThrottlingRate", {"rate": throttling})
    seconds, sizes = [], []
    for _ in range(RUNS):
        page.goto("about:blank")
        devtools.send("Network.clearBrowserCache")
        page.goto(url, wait_until="commit")
        # Not `wait_for_selector`, which would run its own script in the throttled page meanwhile.
        seconds.append(page.evaluate("usable"))
        page.wait_for_function("!document.querySelector('main .loading')")
        sizes.append(page.evaluate(_KILOBYTES))
    devtools.send("Emulation.setCPUThrottlingRate", {"rate": 1})
    page.goto("about:blank")
    return tuple(seconds), tuple(sizes)


def _tabs(page: Page, url: str, count: Callable[[], tuple[int, int]]) -> Iterator[Figure]:
    """The requests to the API and to Prefect while each of VIEWS is open for ROUNDS polls."""
    tabs: list[Page] = []
    for size, goal in ((1, ""), (TABS, "as 1 tab")):
        while len(tabs) < size:
            tabs.append(page.context.new_page())
            tabs[-1].goto(f"{url}/#/manual")
            tabs[-1].wait_for_selector("#state.good")
        api = prefect = 0
        for view in VIEWS:
            for tab in tabs:
                visit(tab, view)
            tabs[0].evaluate(_AWAIT_ROUNDS, 1)
            before = count()
            tabs[0].evaluate(_AWAIT_ROUNDS, ROUNDS)
            after = count()
            api, prefect = api + after[0] - before[0], prefect + after[1] - before[1]
        note = f"{ROUNDS} polls of each of {', '.join(VIEWS)}"
        for service, requests in (("Muster's API", api), ("Prefect", prefect)):
            what = f"requests to {service}, {size} {'tab' if size == 1 else 'tabs'}"
            yield Figure(what, (requests,), "", goal, 0, note)
    for tab in tabs:
        tab.close()
