"""Which requests LongPoll holds, and what releases them."""

import asyncio
from typing import Any

import pytest

from cli.up.long_poll import LongPoll

FOREVER = 3600


def post(path: str) -> dict[str, str]:
    return {"type": "http", "method": "POST", "path": f"/api{path}"}


POLL = post("/work_pools/provisioning/get_scheduled_flow_runs")
READ = post("/flow_runs/filter")
CREATE = post("/deployments/1/create_flow_run")
RETRY = post("/flow_runs/1/set_state")


def answer_order(requests: list[dict[str, str]], **seconds: float) -> list[dict[str, str]]:
    answered = []

    async def fake_prefect(scope: dict[str, str], *_: Any) -> None:
        answered.append(scope)

    async def send_all() -> None:
        app = LongPoll(fake_prefect, **seconds)
        async with asyncio.timeout(60):
            await asyncio.gather(*(app(scope, None, None) for scope in requests))

    asyncio.run(send_all())
    return answered


@pytest.mark.parametrize("change", [CREATE, RETRY, {"type": "websocket"}])
def test_a_change_releases_the_polls_of_all_workers(change: dict[str, str]) -> None:
    assert [READ, change, POLL, POLL] == answer_order([POLL, POLL, READ, change], hold=FOREVER)


def test_polls_pass_while_the_server_is_busy() -> None:
    assert [CREATE, POLL, READ] == answer_order([CREATE, POLL, READ], hold=FOREVER, busy=FOREVER)


def test_polls_are_held_again_afterwards() -> None:
    assert [CREATE, RETRY, POLL] == answer_order([CREATE, POLL, RETRY], hold=FOREVER, busy=0)


def test_reads_do_not_count_and_a_held_poll_is_answered_in_the_end() -> None:
    assert [READ, READ, POLL] == answer_order([READ, POLL, READ], hold=0.01)
