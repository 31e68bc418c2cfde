"""Ten open tabs cost Muster's API, Prefect and Nomad no more requests than one, in every view.

The addresses are read from the page's scripts, so a new view is covered without a change here.
"""

import json
import re
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from pathlib import Path

import pytest

from agent_app.web import app
from agent_app.web.live import MAX_PATHS, Feeds
from agent_app.web.page import STATIC
from tests.conftest import free_port
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.agent_web import WebStage, web_stage
from tests.support.live_socket import open_socket, receive_until, watch
from tests.support.request_counts import api_requests, empty_service

Counted = tuple[WebStage, Callable[[], int]]
VALUES = {"language.value": "en", "hours": "1", "state": "open"}


def addresses(hook: str) -> list[str]:
    """The addresses that the page's scripts pass to a hook, with a machine's name in their gaps."""
    scripts = "".join(path.read_text("utf-8") for path in STATIC.rglob("*.js"))
    calls = re.findall(rf"(?<!function )\b{hook}\(([^;]*);", scripts)
    found = {each for call in calls for each in re.findall(r'["`](api/[^"`]+)', call)}
    fill = partial(re.sub, r"\$\{(.*?)\}", lambda gap: VALUES.get(gap[1], "lab-1"))
    return sorted({f"/{fill(each)}" for each in found})


@pytest.fixture
def counted(sqlite_api: Api, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Counted]:
    """An agent that polls only when it has a reason, and the number of its requests."""
    monkeypatch.setattr(app, "Feeds", partial(Feeds, seconds=3600))
    sqlite_api.add("lab-1")
    port = free_port()
    with (
        empty_service(port) as others,
        web_stage(
            tmp_path / "web",
            api_port=sqlite_api.settings.api_port,
            prefect_port=port,
            nomad_url=f"http://127.0.0.1:{port}",
        ) as web,
    ):
        web.settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
        web.settings.operator_key_file.write_text(OPERATOR_KEY)
        yield web, lambda: api_requests(sqlite_api.settings) + len(others)


def test_what_each_tab_polls_on_its_own_stays_in_the_agent(counted: Counted) -> None:
    web, count = counted
    polled, leaving = addresses("useResource"), []
    with web.client() as client:
        for address in polled:
            before = count()
            client.get(address, timeout=120)
            leaving += [address] * (count() > before)
    assert "/api/readings" in polled
    assert [] == leaving, "Read these with useLive."


def test_ten_tabs_share_each_request(counted: Counted) -> None:
    web, count = counted
    live = addresses("useLive(?:Pages)?")
    assert {"/api/fleet", "/api/runs?strict=true"} <= set(live)

    async def announce_a_run() -> None:
        web.hub.publish("run", "main", id="1")

    for start in range(0, len(live), MAX_PATHS):
        paths = live[start : start + MAX_PATHS]
        with ExitStack() as stack:
            tabs = [stack.enter_context(open_socket(web.url, web.key)) for _ in range(10)]
            before = count()
            watch(tabs[0], *paths)
            for_one = count() - before
            for tab in tabs[1:]:
                watch(tab, *paths)
            assert 0 < for_one == count() - before
            web.do(announce_a_run())
            for tab in tabs:
                for _ in paths:
                    receive_until(tab, lambda each: each["kind"] == "data")
            assert for_one < count() - before <= 2 * for_one, json.dumps(paths)
