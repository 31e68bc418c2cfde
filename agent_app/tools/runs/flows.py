"""Turns the deployments that are not in the catalogue into tools, by their schemas and tags.

The tags `agent:read`, `agent:write` and `agent:destructive` make a deployment the tool
`flow_<name>`. Starting a run returns a link at once; a message reports the run's outcome.
"""

import asyncio
import logging
import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import MACHINE_ARGUMENTS
from agent_app.approvals.tool import Arguments, Tool, takes
from agent_app.records import Caller, ToolResult
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.schemas import inlined
from catalogue.entries import all_operations
from catalogue.operation import Risk
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from clients.prefect.responses import Deployment
from fleet.base.messages import translate
from fleet.base.processes.async_tasks import cancel_all
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

GROUP = "flows"
REFRESH_SECONDS = 30.0
_RETRY_SECONDS = 2.0
_LONGEST_DESCRIPTION = 1_000
_RISKS = {f"agent:{risk.value}": risk for risk in Risk}
_SEVEREST_FIRST = (Risk.DESTRUCTIVE, Risk.WRITE, Risk.READ)


@dataclass
class FlowTools:
    """Keeps the tools in the approval gate in sync with the Prefect deployments."""

    prefect: AsyncPrefect
    watcher: RunWatcher
    api: MusterApi
    settings: Settings

    def __post_init__(self) -> None:
        self._task: asyncio.Task[None] | None = None
        self._operations: set[str] = set()

    async def refresh(self, gate: Gate) -> int:
        """Rebuild the tools from Prefect deployments; return their count. Raises MusterError."""
        found = await self.prefect.deployments(without=self._operations)
        self._operations |= _operations_among(found)
        tools = self.made_of(found)
        gate.offer(GROUP, tools)
        return len(tools)

    def start(self, gate: Gate) -> None:
        """Refresh regularly. The last known tools stay while Prefect is unreachable."""
        self._task = asyncio.create_task(self._keep_fresh(gate))

    async def stop(self) -> None:
        await cancel_all(self._task)

    def made_of(self, deployments: Sequence[Deployment]) -> list[Tool]:
        """Build a tool for each deployment that is tagged for the agent."""
        operations = _operations_among(deployments)
        others = [each for each in deployments if each.id not in operations]
        chosen = [(each, risk) for each in others if (risk := risk_of(each.tags))]
        names = tool_names([deployment for deployment, _ in chosen])
        return [self._tool(names[each.id], each, risk) for each, risk in chosen]

    def _tool(self, name: str, deployment: Deployment, risk: Risk) -> Tool:
        return Tool(
            name=name,
            description=(deployment.description or f"Start {deployment.path}.")[
                :_LONGEST_DESCRIPTION
            ],
            parameters=parameters_of(deployment.parameters),
            run=partial(self._start, deployment),
            risk=lambda _: risk,
            challenge=machine_in,
            idempotent=True,
        )

    async def _start(self, deployment: Deployment, given: Arguments, caller: Caller) -> ToolResult:
        if "requested_by" in deployment.parameters.get("properties", {}):
            given = {**given, "requested_by": f"{caller.requester} ({caller.origin})"}
        named = (machine_in(given) or "")[:200]
        run = await self.prefect.create_run(
            deployment.path,
            given,
            idempotency_key=caller.approval or uuid.uuid4().hex,
            name=named or f"{deployment.name}-{uuid.uuid4().hex[:6]}",
        )
        await self.watcher.watch_for(caller, run)
        return ToolResult(
            ok=True,
            text=translate("operation-started", caller.language),
            data={"run": run.id, "deployment": deployment.path},
            link=self.settings.flow_run_url(run.id),
        )

    async def _keep_fresh(self, gate: Gate) -> None:
        told = False
        while True:
            seconds = REFRESH_SECONDS
            try:
                await self.refresh(gate)
                told = False
            except MusterError as error:
                if not told:
                    log.warning("the flows' tools are not fresh: %s", error)
                told, seconds = True, _RETRY_SECONDS
            except Exception:
                log.exception("the flows' tools could not be made")
            await asyncio.sleep(seconds)


def _operations_among(deployments: Sequence[Deployment]) -> set[str]:
    """Operations have their own tools. A second name would bypass the policy's rules for them."""
    own = {each.deployment for each in all_operations().values()}
    return {each.id for each in deployments if "operation" in each.tags or each.path in own}


def risk_of(tags: Sequence[str]) -> Risk | None:
    """Return the highest risk in a Prefect deployment's tags; None without agent tags. Pure."""
    found = {_RISKS[tag] for tag in tags if tag in _RISKS}
    return next((risk for risk in _SEVEREST_FIRST if risk in found), None)


def tool_names(deployments: Sequence[Deployment]) -> dict[str, str]:
    """Map deployment ids to `flow_<name>`, or `flow_<flow>_<name>` if names collide. Pure."""
    short = [_word(deployment.name) for deployment in deployments]
    return {
        each.id: f"flow_{name}" if short.count(name) == 1 else f"flow_{_word(each.flow)}_{name}"
        for each, name in zip(deployments, short, strict=True)
    }


def parameters_of(schema: Mapping[str, Any]) -> dict[str, Any]:
    """Convert a deployment's parameter schema to a tool schema without extra properties. Pure.

    Local references are inlined; external ones accept any value.
    """
    properties: Mapping[str, Any] = schema.get("properties") or {}
    own = {name: inlined(part, schema) for name, part in properties.items()}
    return takes(own, *(schema.get("required") or ()))


def machine_in(given: Arguments) -> str | None:
    """Return the comma-separated machines in the arguments, or None if there are none. Pure."""
    for key in MACHINE_ARGUMENTS:
        value = given.get(key)
        if isinstance(value, str) and value.strip():
            return value.strip()
        if isinstance(value, list) and value and all(isinstance(each, str) for each in value):
            return ",".join(value)
    return None


def _word(name: str) -> str:
    """Reduce a name to letters, digits and underscores, as models require for tool names."""
    return "".join(c if c.isascii() and c.isalnum() else "_" for c in name.lower())[:50]
