"""Prints and follows the logs of a Nomad job."""

import asyncio
from collections.abc import Iterable, Sequence

import typer

from catalogue.audit_log import AuditLog
from cli.auditing import requester
from clients.cluster.nomad_logs import LogReader
from clients.cluster.shared_connection import SharedConnection
from clients.errors import ServiceUnreachable
from fleet.base.messages import translations
from fleet.cluster.jobs.deployments import TaskLog
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from runtime.opening import registry

_POLL_SECONDS = 1.0


def audit_reveal(settings: Settings, job: str) -> None:
    """Record in the audit log that this user is about to read a job's log without masks."""
    report = requester().asks("reveal_log", translations("log-revealed", job=job))
    with registry(settings) as opened:
        AuditLog(settings, opened).record(report.ended("ok"))


def print_logs(logs: Iterable[TaskLog], *, as_json: bool = False) -> None:
    """Print each line prefixed with machine, task and allocation. Read errors go to stderr."""
    for log in logs:
        if log.error:
            typer.echo(log.error, err=True)
        elif log.text and as_json:
            typer.echo(log.model_dump_json())
        elif log.text:
            typer.echo("\n".join(f"{log.source} | {line}" for line in log.text.splitlines()))


async def follow_logs(
    settings: Settings, machines: Sequence[Machine], reader: LogReader, *, as_json: bool
) -> None:
    """Print new lines until cancelled. After the first read, outages are reported and retried."""

    async def known() -> Sequence[Machine]:
        return machines

    cluster, reported = SharedConnection(settings, known), set[str]()
    try:
        logs, errors = await cluster.on_nomad(reader.read), set[str]()
        while True:
            errors |= {log.error for log in logs if log.error}
            for error in errors - reported:
                typer.echo(error, err=True)
            print_logs((log for log in logs if not log.error), as_json=as_json)
            reported, errors = errors, set[str]()
            await asyncio.sleep(_POLL_SECONDS)
            try:
                logs = await cluster.on_nomad(reader.read)
            except ServiceUnreachable as error:
                logs, errors = [], {f"{error.detail} Retrying."}
    finally:
        await cluster.close()
