"""Quote a unit's journal in a failure, instead of sending the owner to the machine to read it."""

import re
from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from clients.ssh.shell import Shell
from fleet.applications import known_secrets
from fleet.home.settings import Settings
from fleet.machines.operations import units
from fleet.machines.records import Machine
from flows.runtime.runs import Run
from standalone.base.errors import DeadlineExceeded, MusterError
from standalone.base.failure_output import cause_in
from tasks.machines.ansible.results import PlaybookResult

_POINTER = re.compile(r'\s*See "systemctl status .* for details\.')
_SECONDS = 20.0
_MOST_MACHINES = 3


def quote(settings: Settings, machine: Machine, unit: str) -> str:
    """A sentence with the cause in a unit's last log lines; empty if they cannot be read."""
    try:
        log = Shell(settings, machine).output(units.last_log_lines(unit), seconds=_SECONDS)
        cause = cause_in(known_secrets.redactor(settings)(log), 300)
    except MusterError:
        return ""
    return cause and f"{unit} on {machine.name} logged: {cause}"


def explained(run: Run, result: PlaybookResult) -> PlaybookResult:
    """The result, with the log of each unit that a task could not start."""
    failures = list(result.failures)
    for at, failure in enumerate(failures[:_MOST_MACHINES]):
        if unit := units.FAILED_UNIT.search(failure.message):
            machine = next((m for m in run.records.fleet() if m.name == failure.host), None)
            if machine and (logged := quote(run.settings, machine, unit[1])):
                message = f"{_POINTER.sub('', failure.message)} {logged}"
                failures[at] = failure.model_copy(update={"message": message})
    return result.model_copy(update={"failures": tuple(failures)})


@contextmanager
def quoting_agents(settings: Settings, members: Sequence[Machine]) -> Iterator[None]:
    """Add the logs of Consul and Nomad to a timeout, from the first member that it names."""
    try:
        yield
    except DeadlineExceeded as error:
        words = re.findall(r"[\w-]+", error.detail)
        chosen = ([each for each in members if each.name in words] or members)[:1]
        logged = [quote(settings, each, unit) for each in chosen for unit in ("consul", "nomad")]
        detail = " ".join(filter(None, (error.detail, *logged)))
        raise DeadlineExceeded(detail, remedy=error.remedy) from error
