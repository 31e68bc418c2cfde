"""Record failed flow runs in TODO.md.

Flow hooks, the record-failure flow and the reconciler may all see the same failure. All use this
module, which records each failure once.
"""

import json
import re
import zlib
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any

from clients.prefect.responses import FAILED_STATES, FlowRun, RunState
from fleet.home import todo
from fleet.home.settings import Settings
from standalone.base import errors

if TYPE_CHECKING:
    from clients.prefect.client import Prefect

# Recording a failure of the recorder would start the recorder again.
NOT_RECORDED = frozenset({"record-failure"})
PREVIEW = "preview"
"""The tag of a dry run, whose failure is not recorded in TODO.md."""
WATCHED = "watched"
"""The tag of a command whose requester sees its result, so only a crash is recorded."""
STEP_FAILED = "Step failed: "
_EXCERPT_LINES = 20
_MOST_STARTS = 3
LATE = timedelta(minutes=5)
"""The longest delay in recording a failure; a TODO.md entry missing later was deleted."""

_PREFIX = re.compile(r"^(Flow run encountered an exception|Crash detected!)[:.]?\s*")
# Prefect adds it to the names of tasks.
_STEP_SUFFIX = re.compile(r"-[0-9a-f]{1,3}$")
# The class names of our errors say nothing that their words do not. Those of other packages than
# `fleet` cannot be imported here: they do not end in Error, and their messages are sentences.
_OUR_ERROR = re.compile(
    rf"^(?:{'|'.join(name for name, kind in vars(errors).items() if isinstance(kind, type))}): "
    r"|^(?:[A-Z][a-z]+){2,}(?<!Error)(?<!Exception): (?=[A-Z].*\.(?: |$))"
)
_TRACEBACK = "Traceback (most recent call last)"
_RAISED_BY_US = re.compile(r"^(?:catalogue|clients|fleet|flows|standalone|tasks)\.[\w.]+: ")


def is_listed(run: FlowRun) -> bool:
    """Whether the page and the chat list a run. A standby's hourly refresh counts if it fails."""
    is_routine = run.parameters.get("only_refresh") is True and run.state_type == "COMPLETED"
    return not is_routine and run.deployment not in NOT_RECORDED


def attempts(history: Sequence[RunState]) -> list[tuple[int, RunState]]:
    """Return the failed attempts in a run's history, oldest first, numbered from 1.

    Consecutive failed states count as one attempt.
    """
    before = (None, *history)
    failed = [
        state
        for earlier, state in zip(before, history, strict=False)
        if state.type in FAILED_STATES and (earlier is None or earlier.type not in FAILED_STATES)
    ]
    return list(enumerate(failed, start=1))


def never_began(run: FlowRun, *, now: datetime) -> bool:
    """Whether a flow run recently crashed before its first step, as on an overloaded host."""
    if run.state_type != "CRASHED" or run.run_count or run.state is None:
        return False
    return now - run.state.timestamp <= LATE


def can_begin_again(history: Sequence[RunState]) -> bool:
    """Whether to reschedule a run that a worker took but never started; attempts are limited."""
    return 0 < sum(state.type == "PENDING" for state in history) < _MOST_STARTS


def record(
    prefect: Prefect,
    run: FlowRun,
    failed: Sequence[tuple[int, RunState]],
    settings: Settings,
    redact: Callable[[str], str] | None = None,
) -> int:
    """Add a run's unrecorded failed attempts to TODO.md; return how many were added."""
    known = {(entry.flow_run_id, entry.attempt) for entry in todo.read(settings.todo_file)}
    if all((run.id, number) in known for number, _ in failed):
        return 0
    step = _STEP_SUFFIX.sub("", prefect.unfinished_step(run.id, of_children=False) or run.flow)
    log = prefect.log_tail(run.id, lines=_EXCERPT_LINES)
    for line in reversed(log):
        if len(failed) > 1 and line.timestamp <= failed[-2][1].timestamp:
            break  # an earlier attempt's
        if line.message.startswith(STEP_FAILED):
            step = line.message.removeprefix(STEP_FAILED)
            break
    excerpt = "\n".join(excerpt_of(line.message for line in log))
    entries = entries_of(run, failed, step, excerpt, settings.flow_run_url(run.id))
    return sum(todo.update(settings.todo_file, [entry], redact=redact) for entry in entries)


def entries_of(
    run: FlowRun,
    failed: Sequence[tuple[int, RunState]],
    step: str,
    excerpt: str,
    run_url: str,
) -> list[todo.Entry]:
    """Build a TODO.md entry per failed attempt; only the last gets `step` and `excerpt`. Pure.

    Skips attempts more than LATE before the last, so that deleted entries do not come back.
    """
    if not failed or PREVIEW in run.tags:
        return []
    last, newest = failed[-1]
    return [
        todo.Entry(
            at=state.timestamp,
            flow=work_name(run.flow, run.parameters),
            machine=subject_of(run.flow, run.parameters, run.machine),
            step=step if number == last else run.flow,
            reason=reason_of(state.message, state.name),
            flow_run_id=run.id,
            attempt=number,
            run_url=run_url,
            excerpt=excerpt if number == last else "",
        )
        for number, state in failed
        if state.timestamp >= newest.timestamp - LATE
        if not (WATCHED in run.tags and state.type == "FAILED")
    ]


def subject_of(flow: str, parameters: Mapping[str, Any], machine: str) -> str:
    """Return the subject of a TODO.md entry: a machine, a Nomad job, or the cluster.

    `machine` is the machine name from the run's tags.
    """
    if machine != todo.SEVERAL:
        return machine
    if todo.is_for_cluster(flow):
        return "cluster"
    return str(parameters.get("name") or todo.SEVERAL)


def work_name(flow: str, parameters: Mapping[str, Any]) -> str:
    """The name of a run's work in TODO.md: `flow` or `flow:<playbook>`, with `+<part>` if it ran
    only as a check or with some tags. A successful full run resolves the failures of its parts, but
    not the other way round.
    """
    part = {key: parameters[key] for key in ("check", "tags") if parameters.get(key)}
    playbook = parameters.get("playbook")
    name = f"{flow}:{playbook}" if playbook else flow
    if steps := parameters.get("steps"):  # only the same plan resolves a plan's failure
        name = f"{flow}:{zlib.crc32(json.dumps(steps, sort_keys=True).encode()):08x}"
    return f"{name}+{json.dumps(part, separators=(',', ':'))}" if part else name


def reason_of(message: str | None, name: str) -> str:
    """Reduce a run's state message to one line; return `name` if the message is empty.

    The message may quote a machine's output, so unprintable characters are replaced.
    """
    lines = _PREFIX.sub("", (message or "").strip()).splitlines()
    if not lines:
        return name
    return "".join(c if c.isprintable() else " " for c in _OUR_ERROR.sub("", lines[0]))


def without_own_traceback(message: str) -> str:
    """A log message; a traceback of one of Muster's errors becomes its text. A bug's stays."""
    _, traceback, rest = message.rpartition(_TRACEBACK)
    raised = re.split(r"\n(?=\S)", rest, maxsplit=1)[-1]
    text, is_ours = _RAISED_BY_US.subn("", raised)
    return text if traceback and is_ours else message


def excerpt_of(messages: Iterable[str]) -> tuple[str, ...]:
    """The last lines of a log. Tracebacks are shortened to their last line."""
    lines: list[str] = []
    for message in messages:
        if message.startswith("Running hook"):
            continue
        head, traceback, rest = message.partition(_TRACEBACK)
        text = f"{head.strip()} {rest.strip().splitlines()[-1]}" if traceback else message
        lines += text.splitlines()
    return tuple(lines[-_EXCERPT_LINES:])
