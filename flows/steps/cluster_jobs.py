"""Steps on Nomad jobs that several flows share."""

import asyncio
from collections.abc import Callable
from functools import partial
from typing import Annotated, TypeVar

from pydantic import Field

from clients.cluster.connection import on_nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.cluster import servers
from fleet.cluster.deployments import Deployment
from fleet.redaction import Redactor
from flows.runtime.runs import Run
from flows.runtime.step import run_step
from tasks.nomad.deployment import follow
from tasks.retry import Log
from tasks.secrets import forms_of, read_secrets

T = TypeVar("T")

JobName = Annotated[str, Field(pattern=r"^[A-Za-z0-9][A-Za-z0-9_.-]*$", max_length=100)]


def on_jobs(run: Run, work: Callable[[Jobs], T]) -> T:
    """Call `work` with the cluster's Nomad jobs client, and return its result."""
    members = servers.members(run.records.fleet())
    return asyncio.run(on_nomad(run.settings, members, lambda nomad: work(Jobs(nomad))))


def change_job(
    run: Run, log: Log, step: str, change: Callable[[Jobs], str | None]
) -> Deployment | None:
    """Run `change` as the named step, and wait for the Nomad deployment whose id it returns."""
    deployment = run_step(step, lambda: on_jobs(run, change))
    wait = partial(follow, identifier=deployment, redact=redactor(run), log=log)
    return run_step("wait until healthy", lambda: on_jobs(run, wait), retry=True)


def redactor(run: Run) -> Redactor:
    """A redactor that removes the operator's secrets from a job's output."""
    return Redactor(forms_of(read_secrets(run.settings.secrets_file)))
