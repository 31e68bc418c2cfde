"""Flow runs and schedules, whoever started them."""

import asyncio
from collections.abc import Collection
from datetime import datetime
from typing import Annotated, Any
from uuid import UUID

from fastapi import APIRouter, Query, Request, Response
from pydantic import BaseModel

from agent_app.tools.machines.schedules import schedule_title
from agent_app.tools.runs.run_tools import machines_of, may_retry
from agent_app.web.api.wording import (
    Texts,
    action_titles,
    in_all_languages,
    request_titles,
    result_texts,
)
from agent_app.web.context import Services, Use
from clients.errors import Refused, ServiceUnreachable
from clients.prefect.failures import is_listed, reason_of, without_own_traceback
from clients.prefect.responses import (
    FAILED_STATES,
    MACHINE_TAG,
    Artifact,
    FlowRun,
    LogLine,
    Schedule,
)
from fleet.applications import job_files
from fleet.base.schedules import describe_when
from fleet.base.web.pages import link_next_page
from fleet.cluster.jobs import names as job_names
from fleet.home.todo import SEVERAL
from fleet.machines.operations.results import MachineResult, read_results

router = APIRouter(tags=["runs"])
_LOG_LINES = 200


class Run(BaseModel):
    """A flow run. `machine` is set only for single-machine runs; `cause` explains a failure.

    `titles` names its deployment in each language, and `requests` words an operation's parameters.
    Until a run starts, `started` is its planned time.
    """

    id: str
    name: str
    deployment: str
    titles: Texts
    requests: Texts
    machine: str
    machines: list[str]
    job: str | None
    ends_drain: bool
    state: str
    progress: float
    link: str
    created: datetime | None
    started: datetime | None
    updated: datetime | None
    cause: str | None
    retryable: bool
    requested_by: str | None


class WordedResult(MachineResult):
    texts: Texts


class WordedSchedule(Schedule):
    """A schedule, with what it does and when in each language."""

    titles: Texts
    times: Texts


class RunDetail(Run):
    """A run with its current or failed step and the end of its log, including Ansible's output.

    `approved` identifies the Compose file of a failed deployment, while Muster still has it.
    `finishing` names the machines that a cancellation is waiting for.
    """

    step: str | None
    approved: str | None = None
    finishing: tuple[str, ...] = ()
    parameters: dict[str, Any]
    log: list[LogLine]
    artifacts: list[Artifact]
    results: list[WordedResult]


@router.get("/api/runs")
async def runs(
    request: Request,
    response: Response,
    services: Use,
    limit: Annotated[int, Query(ge=1, le=100)] = 20,
    offset: Annotated[int, Query(ge=0, le=1_000_000)] = 0,
    machine: Annotated[str | None, Query(max_length=253)] = None,
    strict: bool = False,
) -> list[Run]:
    """List flow runs, newest first. The `Link` header points to the next page.

    While Prefect is unreachable the list is empty, or with `strict` the response is an error.
    """
    tags = [f"{MACHINE_TAG}{machine.lower()}"] if machine else []
    try:
        found = await services.on_main(
            services.prefect.recent_runs(limit=limit, offset=offset, tags=tags)
        )
    except ServiceUnreachable, Refused:
        if strict:
            raise
        return []
    if len(found) == limit:
        link_next_page(request, response, offset=offset + limit)
    shown = [run for run in found if is_listed(run)]
    return await services.on_main(summaries(services, shown))


@router.get("/api/runs/{run_id}")
async def run_detail(run_id: UUID, services: Use) -> RunDetail:
    """One run with its log and artifacts."""
    detail = await services.on_main(_detail(services, str(run_id)))
    return RunDetail.model_validate(services.gate.redact.value(detail.model_dump(mode="json")))


@router.get("/api/schedules")
async def schedules(services: Use) -> list[WordedSchedule]:
    """Scheduled operations, soonest first."""
    redact = services.gate.redact.value
    return [
        _worded(each.model_copy(update={"parameters": redact(each.parameters)}))
        for each in await services.on_main(services.prefect.schedules())
    ]


def _worded(schedule: Schedule) -> WordedSchedule:
    when = schedule.cron or schedule.next_run or ""
    return WordedSchedule(
        **dict(schedule),
        titles=in_all_languages(lambda code: schedule_title(schedule, code)),
        times=in_all_languages(lambda code: describe_when(when, code)),
    )


async def _detail(services: Services, run_id: str) -> RunDetail:
    prefect = services.prefect
    run = await prefect.run(run_id)
    [summary], step, log, artifacts = await asyncio.gather(
        summaries(services, [run]),
        prefect.unfinished_step(run_id),
        prefect.log_tail(run_id, lines=_LOG_LINES),
        prefect.artifacts(run_id),
    )
    digest = str(run.parameters.get("digest")) if run.state_type in FAILED_STATES else None
    file = await asyncio.to_thread(job_files.staged, services.settings.home, digest)
    return RunDetail(
        **summary.model_dump(),
        approved=digest if file and file.application else None,
        finishing=await prefect.finishing(run) if run.is_being_cancelled else (),
        step=None if run.state_type == "COMPLETED" else step,
        parameters=run.parameters,
        log=[e.model_copy(update={"message": without_own_traceback(e.message)}) for e in log],
        artifacts=[each for each in artifacts if each.data not in ([], "[]")],
        results=[
            WordedResult(**dict(each), texts=result_texts(each))
            for each in read_results(artifacts if run.is_operation else ())
        ],
    )


async def summaries(services: Services, found: list[FlowRun]) -> list[Run]:
    progress = {run.id: run.progress for run in await services.watcher.watched()}
    applications = await asyncio.to_thread(job_names.applications, services.settings.home)
    return [await _summary(services, run, progress.get(run.id, 0.0), applications) for run in found]


async def _summary(
    services: Services, run: FlowRun, progress: float, applications: Collection[str]
) -> Run:
    failure = run.state if run.state_type in FAILED_STATES else None
    deployment = await services.prefect.deployment_of(run) if failure and run.deployment else None
    machines = machines_of(run)
    # A first deployment may have failed before its application was recorded.
    is_plain = run.parameters.get("name") not in applications and run.deployment != "deploy-expert"
    return Run(
        id=run.id,
        name=run.name,
        deployment=run.deployment,
        titles=action_titles(run.deployment or run.name, services.matcher, is_plain=is_plain),
        requests=request_titles(run.deployment, services.gate.redact.value(run.parameters)),
        machine="" if run.machine == SEVERAL else run.machine,
        machines=machines.split(",") if machines else [],
        job=str(run.parameters.get("name") or "") or None,
        ends_drain=run.deployment == "drain-machine" and bool(run.parameters.get("back")),
        state=run.shown_state,
        progress=progress,
        link=services.settings.prefect_run_url(run.id),
        created=run.created,
        started=run.start_time or run.expected_start_time,
        updated=run.state.timestamp if run.state else None,
        cause=services.gate.redact(reason_of(failure.message, failure.name)) if failure else None,
        retryable=may_retry(deployment),
        requested_by=str(run.parameters.get("requested_by") or "") or None,
    )
