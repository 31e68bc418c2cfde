"""Which playbooks the agent's tools take: what strangers wrote is none."""

import asyncio
from typing import Any, cast
from unittest.mock import AsyncMock

import pytest

from agent_app.approvals.tool import Tool
from agent_app.tools.machines.operations import OperationTools
from agent_app.tools.runs.ansible import AnsibleTools
from agent_app.tools.runs.playbooks import Playbooks
from catalogue.machines.previews.playbooks import check_playbook
from catalogue.machines.provisioning import run_playbook
from clients.prefect.responses import FlowRun
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT

SETTINGS = Settings(home=PRODUCT / "var")
WRITTEN = "var/agent/workspaces/0d6e/site.yml"


def tools_that_run_playbooks() -> list[Tool]:
    nobody = cast("Any", None)
    fake_api = AsyncMock(machines=AsyncMock(return_value=[]))
    own = AnsibleTools(nobody, nobody, nobody, SETTINGS).tools()
    made = OperationTools(fake_api, nobody, nobody, SETTINGS).tool(run_playbook)
    return [*(tool for tool in own if tool.name == "ansible"), made]


@pytest.mark.parametrize("check", [True, False])
def test_what_the_sandbox_wrote_is_never_run_as_a_playbook(check: bool) -> None:
    """Its check would run unasked, and so would the preview of the question, with tasks that
    insist on running: no tool gets as far as to either.
    """
    given = {"limit": "lab-1", "playbook": WRITTEN, "check": check}
    for tool in tools_that_run_playbooks():
        assert tool.settle is not None
        with pytest.raises(InvalidRequest, match="untrusted uploads"):
            asyncio.run(cast("Any", tool.settle(given)))


@pytest.mark.parametrize(
    "named", [WRITTEN, f"roles/../{WRITTEN}", str(PRODUCT / WRITTEN), "./var/secrets.yaml"]
)
def test_the_home_is_known_by_any_path(named: str) -> None:
    """Absolute, or round about."""
    with pytest.raises(InvalidRequest):
        check_playbook({"playbook": named}, SETTINGS)


@pytest.mark.parametrize("given", [{}, {"playbook": "playbook.yaml"}, {"playbook": "various.yaml"}])
def test_the_checkouts_own_playbooks_are_taken(given: dict[str, str]) -> None:
    """What the owner keeps beside the code, and the usual one."""
    check_playbook(given, SETTINGS)


class SlowPrefect:
    """A Prefect whose runs never end; `stuck` says at which step a caller waits."""

    def __init__(self, stuck: str) -> None:
        self.stuck, self.waits, self.go_on = stuck, asyncio.Event(), asyncio.Event()
        self.cancelled: list[str] = []

    async def deployment(self, path: str) -> str:
        return path

    async def create_run(self, *_: Any, **__: Any) -> FlowRun:
        if self.stuck == "create":
            self.waits.set()
            await self.go_on.wait()
        return FlowRun.model_validate({"id": "r1", "name": "n", "state_type": "RUNNING"})

    async def ended(self, run_id: str, *, seconds: float) -> FlowRun:
        del run_id, seconds
        self.waits.set()
        return await asyncio.Event().wait()  # type: ignore[return-value]

    async def cancel(self, run_id: str) -> None:
        self.cancelled.append(run_id)


@pytest.mark.parametrize("stuck", ["create", "end"])
def test_a_preview_that_nobody_wants_cancels_its_run(stuck: str) -> None:
    """Also one that Prefect was just about to make: it would hold the machine's lock."""

    async def go() -> list[str]:
        prefect = SlowPrefect(stuck)
        playbooks = Playbooks(cast("Any", prefect), SETTINGS)
        looking = asyncio.create_task(playbooks.changes({"limit": "lab-1"}))
        await prefect.waits.wait()
        looking.cancel()
        prefect.go_on.set()
        with pytest.raises(asyncio.CancelledError):
            await looking
        return prefect.cancelled

    assert ["r1"] == asyncio.run(go())
