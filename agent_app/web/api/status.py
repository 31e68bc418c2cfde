"""The agent's status, for people, scripts and monitoring."""

import asyncio
from collections.abc import Awaitable, Mapping, Sequence
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

from fastapi import APIRouter
from pydantic import BaseModel

from agent_app.control_node import todo_entries
from agent_app.web.api import cluster
from agent_app.web.context import Services, UseWeb, Web
from fleet.health.first_steps import Step, checklist
from fleet.home.pki.authority import authority_of, read_facts
from fleet.home.pki.page import https_urls
from fleet.home.settings import Settings
from fleet.home.sleep import Wakefulness, read_wakefulness
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus, read_status
from standalone.base.errors import MusterError
from standalone.base.product import version

_NEIGHBOUR_SECONDS = 1.5
# Muster's services start in parallel. One that is unreachable for longer has failed.
STARTING_SECONDS = 180.0


VERSION = version()
_NAMES = {"api": "Muster's list of machines", "prefect": "Prefect, which runs tasks,"}
_MODEL_COMES: Mapping[LocalExpertState, tuple[Any, str]] = {
    LocalExpertState.BUILDING: ("model-building", "The language model's server is being built."),
    LocalExpertState.FETCHING: ("model-fetching", "The language model is being downloaded."),
    LocalExpertState.STARTING: ("model-starting", "The language model is starting."),
}
router = APIRouter(tags=["status"])


class Preparing(BaseModel):
    """A component that is still starting: `kind` for programs (`model-building`, `model-fetching`,
    `model-starting`, `model-better`, `api`, `prefect`), `what` for people.
    """

    kind: str
    what: str
    percent: int | None = None
    seconds_left: int | None = None


class Fault(BaseModel):
    """A failure. `kind` is machine-readable (`model`, `memory`, `api`, `prefect`, `policy`);
    `detail` describes it and its remedy.
    """

    kind: str
    detail: str


class Todo(BaseModel):
    """An open entry of TODO.md; `link` leads to the run that failed."""

    title: str
    flow: str
    machine: str
    run: str
    link: str


class Status(BaseModel):
    """`uptime` is in seconds. `degraded` describes failures and their remedies, and `faults` adds
    their kinds. `preparing` lists what is still starting. `small_model` explains why a small model
    is served, and its limits. `todo` lists the open entries of TODO.md. `needs_you` counts the
    conditions that need the owner, and is null if the API has not answered. `laptop` is null on
    a control node.
    """

    version: str
    started_at: datetime
    uptime: float
    degraded: list[str]
    faults: list[Fault]
    preparing: list[Preparing]
    small_model: str | None
    todo: list[Todo]
    needs_you: int | None
    experts: list[dict[str, Any]]
    memory: dict[str, Any]
    tools: list[str]
    approvals_open: int
    runs_watched: int
    debug: bool
    watchers: int
    neighbours: dict[str, bool]
    laptop: Wakefulness | None


@router.get("/api/status")
async def status(web: UseWeb) -> Status:
    """Return the agent's status."""
    return await web.services.on_main(_gather(web.services, len(web.sockets)))


@router.get("/api/first-steps")
async def first_steps(web: UseWeb) -> list[Step]:
    """The checklist of a new fleet."""
    services = web.services
    try:
        progress = await services.on_main(services.api.progress())
    except MusterError:
        progress = None
    if progress and progress.has_cluster and not progress.has_application:
        has_application = await _any_works(web, progress.unproven_applications)
        progress = progress.model_copy(update={"has_application": has_application})
    # The model that Muster starts on its own computer is not the owner's step.
    usable = [each.expert for each in services.router.experts() if each.usable]
    has_model = any(expert.source != "local" for expert in usable)
    fingerprint = await asyncio.to_thread(_browser_ca, services.settings)
    return checklist(progress, has_model=has_model, fingerprint=fingerprint)


async def _any_works(web: Web, applications: Sequence[str]) -> bool:
    """Ask the cluster: no run sees an application become healthy after a slow start."""
    for name in applications:
        with suppress(MusterError):
            if (await cluster.job(name, web)).containers_work:
                return True
    return False


def _browser_ca(settings: Settings) -> str:
    """Its fingerprint; empty if the page is served without it."""
    with suppress(MusterError):
        if https_urls(settings, datetime.now(UTC)):
            return read_facts(authority_of(settings).browser_certificate).fingerprint
    return ""


async def _gather(services: Services, watchers: int) -> Status:
    """Check every component; runs on the agent's event loop."""
    settings = services.settings
    (api, needs_you), prefect, approvals, runs, failures, local = await asyncio.gather(
        asyncio.gather(_answers(services.api.healthy()), _needs_you(services)),
        _answers(services.prefect.healthy()),
        services.approval_queue.open(),
        services.watcher.watched(),
        todo_entries(settings),
        asyncio.to_thread(read_status, settings.home),
    )
    file = services.gate.policy_file
    experts = [each.model_dump(mode="json") for each in services.router.experts()]
    memory = services.memory.status()
    neighbours = {"api": api, "prefect": prefect}
    uptime = (datetime.now(UTC) - services.started_at).total_seconds()
    coming = preparing(experts, neighbours, local, uptime, expects_model=settings.local_expert)
    policy = file.problem if file else None
    wrong = degraded(experts, memory, neighbours, policy=policy, coming=coming, local=local)
    return Status(
        version=VERSION,
        started_at=services.started_at,
        uptime=round(uptime, 1),
        degraded=[fault.detail for fault in wrong],
        faults=wrong,
        preparing=coming,
        small_model=local.why
        if local is not None and local.is_served and not local.tools
        else None,
        todo=[
            Todo(
                title=entry.title,
                flow=entry.flow,
                machine=entry.machine,
                run=entry.flow_run_id,
                link=settings.flow_run_url(entry.flow_run_id),
            )
            for entry in failures
            if entry.open
        ],
        needs_you=needs_you,
        experts=experts,
        memory=memory,
        tools=sorted(services.gate.tools),
        approvals_open=len(approvals),
        runs_watched=len(runs),
        debug=services.debug.enabled,
        watchers=watchers,
        neighbours=neighbours,
        laptop=await asyncio.to_thread(read_wakefulness, settings.home),
    )


async def _answers(question: Awaitable[bool]) -> bool:
    try:
        return await asyncio.wait_for(question, _NEIGHBOUR_SECONDS)
    except TimeoutError:
        return False


async def _needs_you(services: Services) -> int | None:
    try:
        return len((await asyncio.wait_for(services.api.status(), _NEIGHBOUR_SECONDS)).attention)
    except MusterError, TimeoutError:
        return None


def preparing(
    experts: Sequence[Mapping[str, Any]],
    neighbours: Mapping[str, bool],
    local: LocalExpertStatus | None,
    uptime: float,
    *,
    expects_model: bool = False,
) -> list[Preparing]:
    """List the components that are still starting. Pure."""
    found = []
    is_young = uptime < STARTING_SECONDS
    if local is None and expects_model and is_young and not any(map(is_usable, experts)):
        kind, what = _MODEL_COMES[LocalExpertState.STARTING]
        found.append(Preparing(kind=kind, what=what))
    if local is not None and local.state in _MODEL_COMES:
        kind, what = _MODEL_COMES[local.state]
        is_first = not any(is_usable(expert) for expert in experts)
        # A better model that is fetched while another answers is news too; one that only starts
        # is none.
        if is_first or local.state is not LocalExpertState.STARTING:
            found.append(
                Preparing(
                    kind=kind, what=what, percent=local.percent, seconds_left=local.seconds_left
                )
            )
    if local is not None and local.coming is not None:
        found.append(
            Preparing(
                kind="model-better",
                what=f"A better language model, {local.coming}, is coming.",
                percent=local.percent,
                seconds_left=local.seconds_left,
            )
        )
    if is_young:
        away = (name for name in ("api", "prefect") if not neighbours[name])
        found += [Preparing(kind=name, what=f"{_NAMES[name]} is starting.") for name in away]
    return found


def degraded(
    experts: Sequence[Mapping[str, Any]],
    memory: Mapping[str, Any],
    neighbours: Mapping[str, bool],
    *,
    policy: str | None = None,
    coming: Sequence[Preparing] = (),
    local: LocalExpertStatus | None = None,
) -> list[Fault]:
    """List failures and remedies, except for components still starting (`coming`). Pure."""
    reasons: list[tuple[str, str]] = []
    awaited = {each.kind for each in coming}
    model_comes = any(kind.startswith("model-") for kind in awaited)
    if not model_comes and not any(is_usable(expert) for expert in experts):
        why = "`./muster up` serves one; MUSTER_EXPERTS names others."
        if local is not None and local.reason:
            why = f"{local.reason.rstrip('.')}. {local.remedy or ''}".strip()
        reasons.append(("model", f"No language model answers, so only commands work. {why}"))
    embedder = memory.get("embedder") or {}
    if embedder.get("state") == "unavailable":
        why = str(embedder.get("why", "")).rstrip(".")
        remedy = f" To change that: {embedder['remedy']}" if embedder.get("remedy") else ""
        reasons.append(("memory", f"Memory is searched by words alone: {why}.{remedy}"))
    if not neighbours["api"] and "api" not in awaited:
        reasons.append(("api", "Muster's API does not answer: machines cannot be looked up."))
    if not neighbours["prefect"] and "prefect" not in awaited:
        reasons.append(("prefect", "Prefect does not answer: flows cannot be started or followed."))
    if policy:
        reasons.append(("policy", policy))
    return [Fault(kind=kind, detail=detail) for kind, detail in reasons]


def is_usable(expert: Mapping[str, Any]) -> bool:
    """Whether a model server can currently accept requests. Pure."""
    return bool(expert["usable"])
