"""Turns Prefect deployments into tools, using their parameter schemas and tags.

The tags `agent:read`, `agent:write` and `agent:destructive` make a deployment the tool
`flow_<name>`. Starting a run returns a link at once; a message reports the run's outcome.
"""

import asyncio
import logging
import uuid
from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import MACHINE_ARGUMENTS
from agent_app.errors import ToolRefused
from agent_app.models import Approval, Caller, Preview, Risk, ToolResult
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.backups import require_repository
from agent_app.tools.cluster.deploying import DEPLOY, DRAFT, job_file, job_plan
from agent_app.tools.machines.reachability import Silent
from agent_app.tools.model import Arguments, Tool, takes
from agent_app.tools.runs.playbooks import (
    EVERY_MACHINE,
    ONE_MODEL,
    PLANNED,
    PROVISION,
    RUN_PLAYBOOK,
    check_playbook,
    digest_in,
    settled_limit,
    still_reached,
)
from agent_app.tools.schemas import inlined
from catalogue.entries import all_operations
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from clients.prefect.failures import PREVIEW
from clients.prefect.models import Deployment
from fleet.cluster import servers
from fleet.configuration import job_files
from fleet.errors import InvalidRequest, MusterError
from fleet.groups import without_groups
from fleet.host.async_tasks import cancel_all
from fleet.messages import localized, translate
from fleet.settings import Settings

log = logging.getLogger(__name__)

GROUP = "flows"
REFRESH_SECONDS = 30.0
_RETRY_SECONDS = 2.0
_LONGEST_DESCRIPTION = 1_000
_RISKS = {f"agent:{risk.value}": risk for risk in Risk}
_SEVEREST_FIRST = (Risk.DESTRUCTIVE, Risk.WRITE, Risk.READ)

MakePreview = Callable[[Arguments], Awaitable[str | Preview]]


@dataclass
class FlowTools:
    """Keeps the tools in the approval gate in sync with the Prefect deployments.

    `previews` holds preview functions by `flow/deployment`. `silent` detects unreachable machines
    up front, so users need not wait for a flow to time out.
    """

    prefect: AsyncPrefect
    watcher: RunWatcher
    api: MusterApi
    settings: Settings
    previews: Mapping[str, MakePreview] = field(default_factory=dict)
    silent: Silent | None = None
    approval: Callable[[str], Awaitable[Approval]] | None = None

    def __post_init__(self) -> None:
        self._task: asyncio.Task[None] | None = None

    async def refresh(self, gate: Gate) -> int:
        """Rebuild the tools from Prefect deployments; return their count. Raises MusterError."""
        tools = self.made_of(await self.prefect.deployments())
        gate.offer(GROUP, tools)
        return len(tools)

    def start(self, gate: Gate) -> None:
        """Refresh regularly. The last known tools stay while Prefect is unreachable."""
        self._task = asyncio.create_task(self._keep_fresh(gate))

    async def stop(self) -> None:
        await cancel_all(self._task)

    def made_of(self, deployments: Sequence[Deployment]) -> list[Tool]:
        """Build a tool for each deployment that is tagged for the agent."""
        # Operations have their own tools. A second name would bypass the policy's rules for them.
        own = {each.deployment for each in all_operations().values()}
        others = [d for d in deployments if "operation" not in d.tags and d.path not in own]
        chosen = [(each, risk) for each in others if (risk := risk_of(each.tags))]
        names = tool_names([deployment for deployment, _ in chosen])
        return [self._tool(names[each.id], each, risk) for each, risk in chosen]

    def _tool(self, name: str, deployment: Deployment, risk: Risk) -> Tool:
        parameters = parameters_of(deployment.parameters)
        if deployment.path == DEPLOY:
            parameters["properties"]["draft"] = DRAFT
        return Tool(
            name=name,
            description=(deployment.description or f"Start {deployment.path}.")[
                :_LONGEST_DESCRIPTION
            ],
            parameters=parameters,
            run=partial(self._start, deployment),
            risk=lambda given: risk_of_call(deployment.path, risk, given),
            preview=self.previews.get(deployment.path),
            challenge=machine_in,
            settle=self._settles.get(deployment.path),
            idempotent=True,
        )

    @property
    def _settles(self) -> Mapping[str, Callable[[Arguments], Awaitable[Arguments]]]:
        on_cluster = dict.fromkeys(
            (*PLANNED, "backup-cluster/backup-cluster"),
            self._settle_on_cluster,
        )
        own = {RUN_PLAYBOOK: self._settle_playbook, PROVISION: self._settle_provisioning}
        own["setup-backup/setup-backup"] = self._settle_machine
        own |= dict.fromkeys(ONE_MODEL, self._settle_model)
        own |= dict.fromkeys(
            ("backup-home/backup-home", "check-backup/check-backup"),
            partial(require_repository, self.api),
        )
        return on_cluster | own | {DEPLOY: self._settle_deploy}

    async def _settle_deploy(self, given: Arguments) -> Arguments:
        """Add the Nomad job file's digest, so a later edit voids the approval or stops the run."""
        if not self.settings.nomad_url:
            await self._settle_on_cluster(given)
        # From the model, a digest could select a job that was approved earlier.
        own = {key: value for key, value in given.items() if key not in {"digest", "accept"}}
        known = await self.api.machines()
        if "draft" in given:
            # The title and the policy go by the name, so it must be that of the draft's job.
            file = await asyncio.to_thread(job_file, self.settings, known, given)
            plan, request = await asyncio.to_thread(job_plan, self.settings, known, file)
            own.pop("variables", None)
            own |= {"accept": request.kinds} if request.kinds else {}
            return own | {"name": plan.job, "digest": file.digest}
        try:
            file = await asyncio.to_thread(job_file, self.settings, known, given)
        except InvalidRequest:  # an agent on the cluster has no site folder; its preview says so
            return own
        with suppress(MusterError):  # the preview reports it, and the flow asks the guard again
            _, request = await asyncio.to_thread(job_plan, self.settings, known, file)
            own |= {"accept": request.kinds} if request.kinds else {}
        return own | {"digest": file.digest}

    async def _settle_on_cluster(self, given: Arguments) -> Arguments:
        if not servers.members(await self.api.machines()):
            raise localized(ToolRefused, "flow-needs-cluster")
        return given

    async def _settle_model(self, given: Arguments) -> Arguments:
        return await self._settle_machine(await self._settle_on_cluster(given))

    async def _settle_machine(self, given: Arguments) -> Arguments:
        """Resolve the machine's name, so that the policy's rules for it apply."""
        if not given.get("machine"):
            return given
        return {**given, "machine": (await self.api.machine(given["machine"])).name}

    async def _settle_provisioning(self, given: Arguments) -> Arguments:
        await self._see_who_answers(given["machine"])
        return given

    async def _see_who_answers(self, names: str) -> None:
        if self.silent is not None:
            await self.silent(names)

    async def _settle_playbook(self, given: Arguments) -> Arguments:
        await asyncio.to_thread(check_playbook, given, self.settings)
        limit = given.get("limit", EVERY_MACHINE).strip()
        known = await self.api.machines()
        limit = without_groups(limit, known)
        if limit == EVERY_MACHINE or "," in limit:
            limit = settled_limit(limit, known)
        await self._see_who_answers(limit)
        return {**given, "limit": limit}

    async def _start(self, deployment: Deployment, given: Arguments, caller: Caller) -> ToolResult:
        if deployment.path == RUN_PLAYBOOK and "," in given["limit"]:
            limit = still_reached(given["limit"], await self.api.machines())
            given = {**given, "limit": limit}
        if deployment.path in PLANNED and caller.approval and self.approval:
            # This plan takes a check run, so its digest is in the preview, not in the arguments.
            given = {**given, "digest": digest_in((await self.approval(caller.approval)).preview)}
        if deployment.path == DEPLOY and "draft" in given:
            file = await asyncio.to_thread(job_files.draft, self.settings.home, given["draft"])
            await asyncio.to_thread(job_files.stage, self.settings.home, file)
            given = {key: value for key, value in given.items() if key != "draft"}
        if "requested_by" in deployment.parameters.get("properties", {}):
            given = {**given, "requested_by": f"{caller.requester} ({caller.origin})"}
        named = (machine_in(given) or "")[:200]
        run = await self.prefect.create_run(
            deployment.path,
            given,
            idempotency_key=caller.approval or uuid.uuid4().hex,
            name=named or f"{deployment.name}-{uuid.uuid4().hex[:6]}",
            tags=(PREVIEW,) if deployment.path in PLANNED and given.get("check") else (),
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


def risk_of(tags: Sequence[str]) -> Risk | None:
    """Return the highest risk in a Prefect deployment's tags; None without agent tags. Pure."""
    found = {_RISKS[tag] for tag in tags if tag in _RISKS}
    return next((risk for risk in _SEVEREST_FIRST if risk in found), None)


def risk_of_call(path: str, risk: Risk, given: Arguments) -> Risk:
    """Return a call's risk. Check runs are read-only regardless of tags. Pure."""
    is_check = path in {RUN_PLAYBOOK, *PLANNED} and given.get("check") is True
    return Risk.READ if is_check and risk is Risk.WRITE else risk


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
