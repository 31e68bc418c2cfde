"""What the tool `flow_deploy_expert` needs: the job that its arguments name, and its preview."""

import asyncio
from collections.abc import Sequence
from dataclasses import replace

from agent_app.models import Preview
from agent_app.tools.machines.operations import preview_of
from agent_app.tools.model import FILLED_IN, Arguments
from catalogue.operation import Disturbance
from catalogue.requests import Request, assess
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.workload import on_jobs
from clients.muster_api import MusterApi
from fleet.cluster import job_secrets
from fleet.cluster.deployments import Plan
from fleet.configuration import job_files
from fleet.configuration.job_files import JobFile
from fleet.messages import Text
from fleet.models import Machine
from fleet.settings import Settings

DEPLOY = "deploy-expert/deploy-expert"
DRAFT = {"type": "string", "pattern": "^[0-9a-f]{32}$", "description": FILLED_IN["description"]}
"""The schema of the argument by which the page names a job file and its secrets."""


def job_file(settings: Settings, known: Sequence[Machine], given: Arguments) -> JobFile:
    """The job that a deploy's arguments name. Raises InvalidRequest."""
    if "draft" in given:
        return job_files.draft(settings.home, given["draft"])
    file = job_files.load(known, settings.site, given["name"], given.get("variables") or {})
    return on_jobs(settings, known, lambda jobs: jobs.resolve(file)) if file.includes() else file


def review(settings: Settings, known: Sequence[Machine], file: JobFile) -> tuple[JobFile, Plan]:
    """Resolve a job, and plan it with a diff that shows no secret. Raises InvalidRequest."""

    def work(jobs: Jobs) -> tuple[JobFile, Plan]:
        resolved = jobs.resolve(file)
        job = jobs.parse(resolved)
        secrets = job_secrets.read(settings.home, job.name).then(jobs.secrets(resolved))
        return resolved, jobs.plan(job, secrets.hider())

    return on_jobs(settings, known, work)


def job_plan(settings: Settings, known: Sequence[Machine], file: JobFile) -> tuple[Plan, Request]:
    """What deploying a job would change and cost. Raises InvalidRequest, Unreachable or Refused."""
    _, plan = review(settings, known, file)
    return plan, assess(settings, known, {"": Disturbance(interrupts=plan.ends)})


async def preview(api: MusterApi, settings: Settings, given: Arguments) -> Preview:
    known = await api.machines()
    file = await asyncio.to_thread(job_file, settings, known, given)
    plan, request = await asyncio.to_thread(job_plan, settings, known, file)
    heading = Text("job-will-deploy", job=plan.job, index=plan.index)
    # A long diff is cut off, so the warnings come first.
    notes = plan.sentences[len(plan.changes) :]
    return preview_of(replace(request, lines=[heading]), [*notes, *plan.diff])
