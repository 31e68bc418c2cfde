"""Start a flow run for a command, and print its log until it ends."""

import re
import time
import uuid
from collections.abc import Callable, Iterator, Mapping
from contextlib import closing
from datetime import datetime
from functools import partial
from itertools import islice
from typing import Any

import httpx
import typer

from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect
from clients.prefect.failures import PREVIEW, reason_of
from clients.prefect.responses import Artifact, FlowRun, LogLine
from fleet.base.error_details import details_last, without_details
from fleet.home.settings import Settings
from fleet.machines.operations.results import read_results
from standalone.base.errors import MusterError, PreviewOutdated

BOOTSTRAP_AGENT = "bootstrap-agent/bootstrap-agent"
BUILD_CLUSTER = "build-cluster/build-cluster"
CHECK_CLUSTER = "check-cluster/check-cluster"
RUN_PLAYBOOK = "run-playbook/run-playbook"
# Each poll costs Prefect's server CPU time that the run needs, so a long run is polled less often.
_FOLLOW_SECONDS, _SLOWEST_FOLLOW_SECONDS, _FOLLOW_SHARE = 0.5, 3.0, 0.05
_PROGRESS_SECONDS = 10.0
# Prefect delivers the last lines of a log after the run has ended.
_LAST_LINES_SECONDS = 2.0
_LONGEST_SECONDS = 4 * 3600.0
# A run goes on while Prefect is overloaded or restarts. After a move, Prefect stays stopped.
_OVERLOAD_SECONDS, _RESTART_SECONDS = 300.0, 30.0
# What Prefect says about itself, and tracebacks: the reason of a failure comes last.
_OF_PREFECT = re.compile(
    r"(Worker|Flow run|Hook) '|Running hook |Beginning (flow|subflow) run |Finished in state "
    r"|Encountered exception during|Engine execution exited|Task run failed with "
)
# A task's result that needs no attention, as `log_line` in tasks/machines/ansible/events.py writes
# it.
_ROUTINE = re.compile(r"(ok|changed|skipped|retrying|failed, ignored): ([^\s:]+): (.*)")
_TASK_NAME = re.compile(r"(?:\S+ : )?(.*?)(?: \[| \([\d.]+ s\)|: |$)")
_NO_HOSTS = "no host matched this play"
_FAILURE = re.compile(r"(?:FAILED|UNREACHABLE): ([^\s:]+): .*?\S: (.+)", re.DOTALL)
_WARNING = ("ansible: [WARNING]", "ansible: [DEPRECATION WARNING]")
# The warnings about the owner's files. The others concern Ansible itself.
_FOR_THE_OWNER = re.compile(r"duplicate|(Unable|Failed) to parse|reserved name")
_FAILED_ON = re.compile(r"^(Failed on [^:]+): .*")
_COMPARED_CHARACTERS = 60


class Progress:
    """Condenses a run's log: Ansible's routine results become one line every few seconds."""

    def __init__(self) -> None:
        self._done = self._changed = 0
        self._shown_at: datetime | None = None
        self._waits: dict[str, tuple[datetime, int]] = {}
        self._failures: dict[tuple[str, str], LogLine] = {}
        self._warnings: set[str] = set()
        self._hides_origin = False

    def failures_missing_from(self, outcome: str) -> list[str]:
        """The failed tasks that were held back, except those that the outcome repeats."""
        said = " ".join(outcome.split())
        return [
            shown(line)
            for (machine, cause), line in self._failures.items()
            if machine not in said or cause[:_COMPARED_CHARACTERS] not in said
        ]

    def _is_noise(self, message: str) -> bool:
        if message.startswith(_WARNING):
            self._hides_origin = message in self._warnings or not _FOR_THE_OWNER.search(message)
            self._warnings.add(message)
        if message.startswith((*_WARNING, "ansible: Origin:")):
            return self._hides_origin
        self._hides_origin = False
        return message == _NO_HOSTS or message.startswith("play: ")

    def __call__(self, line: LogLine) -> str | None:
        """The text to print for this line, if any."""
        # The command prints the results at the end.
        if self._is_noise(line.message) or line.name.endswith(".results"):
            return None
        if failure := _FAILURE.match(line.message):
            self._failures[failure[1], " ".join(failure[2].split())] = line
            return None
        found = _ROUTINE.match(line.message)
        if found is None:
            self._shown_at = line.timestamp
            # Each automatic retry repeats the raw output, which the run's error shows once.
            is_retry = "Automatic retry" in line.message
            return (without_details if is_retry else details_last)(shown(line))
        result, machine, task = found.groups()
        name = named[1] if (named := _TASK_NAME.match(task)) else task
        if result == "retrying":
            return self._waiting(line, machine, name)
        self._waits.pop(machine, None)
        return None if result == "skipped" else self._counted(line, machine, name, result)

    def _counted(self, line: LogLine, machine: str, name: str, result: str) -> str | None:
        """A task that has ended is counted, and shown if nothing was for a while."""
        self._done += 1
        self._changed += result == "changed"
        if self._shown_at and (line.timestamp - self._shown_at).total_seconds() < _PROGRESS_SECONDS:
            return None
        self._shown_at = line.timestamp
        message = f"{machine}: {name} (tasks done: {self._done}, changed: {self._changed})"
        return shown(line.model_copy(update={"message": message}))

    def _waiting(self, line: LogLine, machine: str, task: str) -> str | None:
        """A task that polls is shown when it begins to, and then once a minute."""
        since, told = self._waits.get(machine, (line.timestamp, -1))
        minutes = int((line.timestamp - since).total_seconds()) // 60
        self._waits[machine] = since, minutes
        if minutes == told:
            return None
        state = f"waiting for {minutes} min" if minutes else "waiting"
        return shown(line.model_copy(update={"message": f"{machine}: {task} ({state})"}))


class RunFailed(MusterError):
    """The run did not complete."""

    slug = "run-failed"
    title = "The run did not complete"


def run_to_end(
    settings: Settings,
    deployment: str,
    parameters: Mapping[str, Any],
    *,
    tell: Callable[[str], None] = typer.echo,
) -> dict[str | None, Any]:
    """Run `flow/deployment`, print its log, and return its artifacts by key. Raises RunFailed."""
    with closing(Prefect(settings)) as prefect:
        run = start(prefect, deployment, parameters)
        typer.echo(f"run {settings.flow_run_url(run.id)}", err=True)
        follow(settings, prefect, run, tell, prints_results=False)
        return {artifact.key: artifact.data for artifact in artifacts(prefect, run)}


def find(prefect: Prefect, run_id: str) -> FlowRun:
    return _retried(partial(prefect.run, run_id))


def artifacts(prefect: Prefect, run: FlowRun) -> tuple[Artifact, ...]:
    return _retried(partial(prefect.artifacts, run.id))


def start(prefect: Prefect, deployment: str, parameters: Mapping[str, Any]) -> FlowRun:
    key = f"{deployment.partition('/')[0]}-{uuid.uuid4().hex}"
    tags = (PREVIEW,) if parameters.get("check") else ()
    return _retried(
        lambda: prefect.create_run(deployment, parameters, idempotency_key=key, name="", tags=tags),
        only_timeouts=True,  # fail at once if Muster is not running
    )


def _retried[T](request: Callable[[], T], *, only_timeouts: bool = False) -> T:
    """Repeat an idempotent request during an outage of Prefect. Raises ServiceUnreachable."""
    began, pause = time.monotonic(), 0.0
    while True:
        try:
            return request()
        except ServiceUnreachable as error:
            is_transient = not only_timeouts or isinstance(error.__cause__, httpx.ReadTimeout)
            is_stopped = isinstance(error.__cause__, httpx.ConnectError)
            seconds = _RESTART_SECONDS if is_stopped else _OVERLOAD_SECONDS
            if not is_transient or time.monotonic() >= began + seconds:
                raise
            if not pause:
                typer.echo(f"{error.detail} Retrying for {seconds:.0f} s.", err=True)
        pause = min(pause + _FOLLOW_SECONDS, _SLOWEST_FOLLOW_SECONDS)
        time.sleep(pause)


def follow(
    settings: Settings,
    prefect: Prefect,
    run: FlowRun,
    tell: Callable[[str], None],
    last_lines_seconds: float = _LAST_LINES_SECONDS,
    *,
    prints_results: bool = True,
    skip: int = 0,
) -> None:
    """Pass the run's progress to `tell` until the run ends; with `verbose`, its whole log.

    If the caller `prints_results` of the machines, neither the log nor the error repeats them.
    `skip` is the number of log lines of earlier attempts.
    Raises RunFailed, also if the run has not ended after four hours.
    """
    deadline, current = time.monotonic() + _LONGEST_SECONDS, run

    def has_ended() -> bool:
        nonlocal current
        current = prefect.runs([run.id]).get(run.id, current)
        if time.monotonic() > deadline:
            hours = _LONGEST_SECONDS / 3600
            raise RunFailed(f"The run {run.id} has not ended after {hours:.0f} h.")
        return current.has_ended

    progress = Progress()
    text_of = shown if settings.verbose else progress
    lines = lines_until(prefect, lambda: run.id, has_ended, last_lines_seconds)
    outcome = ""
    try:
        for line in islice(lines, skip, None):
            if not _OF_PREFECT.match(line.message) and (text := text_of(line)):
                tell(text)
            if _is_last(line, current):
                break
        has_failed = current.state_type != "COMPLETED"
        reason = reason_of(current.state.message if current.state else None, "see its log")
        has_results = has_failed and prints_results and current.is_operation
        results = read_results(artifacts(prefect, run)) if has_results else ()
        outcome = " ".join([reason, *(f"{each.machine} {each.detail}" for each in results)])
    finally:  # also after Ctrl-C, or when Prefect stops answering
        for text in progress.failures_missing_from(outcome):
            tell(text)
    if current.is_outdated:
        raise PreviewOutdated(reason)
    if has_failed:
        reason = _FAILED_ON.sub(r"\1.", reason) if results else reason
        raise RunFailed(
            f"The run ended as {current.state_type.lower()}: {reason}",
            remedy="Fix the cause. Then run the command again. "
            f"The whole log: muster runs logs {short_id(run)}",
        )


def _is_last(line: LogLine, run: FlowRun) -> bool:
    """Whether this line closes a successful run's log. Its steps log the same words earlier."""
    is_after = run.state and run.state_type == "COMPLETED" and line.timestamp >= run.state.timestamp
    return bool(is_after) and line.message.startswith("Finished in state")


def short_id(run: FlowRun) -> str:
    """The end of a run's id, since its beginning is a timestamp."""
    return run.id[-8:]


def lines_until(
    prefect: Prefect,
    run_id: Callable[[], str | None],
    has_ended: Callable[[], bool],
    last_lines_seconds: float = _LAST_LINES_SECONDS,
) -> Iterator[LogLine]:
    """Yield a run's log lines until the run ends and its last lines arrive.

    `run_id` returns None until the run exists.
    """
    told, over_since, began = 0, None, time.monotonic()
    while True:
        is_over = _retried(has_ended)
        if run := run_id():
            lines = _retried(partial(prefect.logs, run, offset=told))
            told += len(lines)
            yield from lines
        over_since = (over_since or time.monotonic()) if is_over else None
        if over_since is not None and time.monotonic() >= over_since + last_lines_seconds:
            return
        backoff = 0 if is_over else _FOLLOW_SHARE * (time.monotonic() - began)
        if backoff < _FOLLOW_SECONDS:
            prefect.pause_until_change()
        else:
            time.sleep(min(backoff, _SLOWEST_FOLLOW_SECONDS))


def shown(line: LogLine) -> str:
    """Format a log line for the terminal, replacing control characters from remote text."""
    text = "".join(c if c.isprintable() or c == "\n" else "�" for c in line.message)
    return f"{line.timestamp.astimezone():%T} {text}"
