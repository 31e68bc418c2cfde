"""Make a result, a typed error and a recap from a playbook's events. Pure."""

from collections.abc import Iterable, Sequence

from pydantic import Field

from fleet.base.frozen import Frozen
from standalone.base.errors import (
    DeadlineExceeded,
    MirrorUnreachable,
    MusterError,
    PackagesLocked,
    PlaybookFailed,
    Unreachable,
)
from tasks.machines.ansible.causes import TaskFailure, cause_of
from tasks.machines.ansible.diffs import inline
from tasks.machines.ansible.events import TEXT_LENGTH, End, Event, is_failure
from tasks.machines.ansible.remedies import remedy_for

_REASON_LENGTH = 500


class HostCounts(Frozen):
    """Ansible's recap of one host."""

    ok: int = 0
    changed: int = 0
    failed: int = 0
    unreachable: int = 0
    skipped: int = 0
    rescued: int = 0
    ignored: int = 0


class PlaybookResult(Frozen):
    """The result of a playbook. `tasks` is the number of started tasks, `duration` is in seconds.

    `note` has the end of Ansible's output if it failed without a failed task. `cut_short` means
    that no task began after a failure, so hosts without a failure may be incomplete too (`serial`,
    `any_errors_fatal`). `has_matched` means that a play had hosts, even if it ended before a task.
    """

    hosts: dict[str, HostCounts] = Field(default_factory=dict)
    failures: tuple[TaskFailure, ...] = ()
    end: End = End.SUCCESSFUL
    tasks: int = 0
    duration: float = 0.0
    note: str = ""
    cut_short: bool = False
    has_matched: bool = False

    @property
    def changed(self) -> int:
        return sum(counts.changed for counts in self.hosts.values())

    @property
    def summary(self) -> str:
        """One line of counts over all hosts."""
        hosts = self.hosts.values()
        counts = [f"{name} {sum(getattr(h, name) for h in hosts)}" for name in ("ok", "changed")]
        for name in ("failed", "unreachable"):
            total = sum(getattr(h, name) for h in hosts)
            counts += [f"{name} {total}"] if total else []
        return f"{', '.join(counts)} in {self.duration:.1f} s"


def result_of(
    events: Iterable[Event], *, end: End, duration: float, note: str = ""
) -> PlaybookResult:
    """The result of a run, from its events. Failures that a rescue block handled do not count."""
    failures: dict[str, TaskFailure] = {}
    stats: dict[str, dict[str, int]] = {}
    tasks = failed_at = plays = 0
    output: list[str] = []
    for event in events:
        tasks += event.kind == "playbook_on_task_start"
        plays += event.kind == "playbook_on_play_start"
        plays -= event.kind == "playbook_on_no_hosts_matched"
        if is_failure(event) and event.host:
            failures[event.host] = _failure(event)
            failed_at = tasks
        if event.stats is not None:
            stats = event.stats
        if event.kind in {"verbose", "error"}:
            output += event.text.split("\n")
    hosts = {host: HostCounts(**counts) for host, counts in sorted(stats.items())}
    if hosts:
        failures = {h: f for h, f in failures.items() if not _is_well(hosts.get(h))}
    if not failures:
        words = _last_words(output)
        # The exit status says nothing that Ansible's own error does not.
        note = "\n".join(words if words and end is End.FAILED else [*words, note]).strip()
    return PlaybookResult(
        hosts=hosts,
        failures=tuple(failures[host] for host in sorted(failures)),
        end=end,
        tasks=tasks,
        duration=duration,
        note=note[-TEXT_LENGTH:],
        cut_short=bool(failures) and failed_at == tasks,
        has_matched=plays > 0,
    )


def _last_words(output: Sequence[str]) -> Sequence[str]:
    """Return Ansible's last error with its playbook location, or else its last output lines.

    The lines that Ansible quotes from the playbook are left out.
    """
    begins = [i for i, line in enumerate(output) if line.startswith(("[ERROR]", "ERROR!"))]
    if not begins:
        return output[-5:]
    error = [output[begins[-1]].removeprefix("[ERROR]: "), *output[begins[-1] + 1 :]]
    place = next((i for i, line in enumerate(error) if line.startswith("Origin:")), len(error))
    return error[: place + 1]


def _is_well(counts: HostCounts | None) -> bool:
    return counts is not None and not (counts.failed or counts.unreachable)


def _failure(event: Event) -> TaskFailure:
    where = f" (item {event.item})" if event.item else ""
    return TaskFailure(
        host=event.host or "-",
        task=event.task or "a task",
        role=event.role,
        message=f"{event.text or 'no message'}{where}",
        unreachable=event.kind == "runner_on_unreachable",
    )


def is_transient(failure: TaskFailure) -> bool:
    """Whether a retry may help: host or mirror unreachable, or the package database locked."""
    return isinstance(cause_of(failure), (Unreachable, PackagesLocked, MirrorUnreachable))


def transient_failures(result: PlaybookResult) -> tuple[TaskFailure, ...]:
    """The failures whose hosts are worth another try."""
    if result.end is End.TIMEOUT:
        return ()
    return tuple(failure for failure in result.failures if is_transient(failure))


def left_again(before: PlaybookResult, now: PlaybookResult) -> frozenset[str]:
    """Return the hosts that became unreachable at the same task in both attempts. Pure.

    The playbook probably reboots them or cuts their network, and would do so at every retry.
    """
    earlier = {(failure.host, failure.step) for failure in before.failures if failure.unreachable}
    return frozenset(
        failure.host
        for failure in now.failures
        if failure.unreachable
        and (failure.host, failure.step) in earlier
        and now.hosts.get(failure.host, HostCounts()).ok
    )


def error_of(result: PlaybookResult, playbook: str) -> MusterError | None:
    """The most important error of a result; None if it succeeded.

    Errors that need a person come before those that a retry may solve.
    """
    if result.end is End.TIMEOUT:
        return DeadlineExceeded(
            f"{playbook} was stopped after {result.duration:.0f} s.",
            remedy="Look for the slow task in the run's log, or raise MUSTER_RUN_TIMEOUT.",
        )
    ranked = sorted(result.failures, key=is_transient)
    if ranked:
        error = cause_of(ranked[0])
        others = len(ranked) - 1
        if others:
            error.detail += f" ({others} more host{'s' if others > 1 else ''} failed.)"
        return error
    if result.end is not End.SUCCESSFUL:
        last = " ".join((result.note or "Ansible gave no reason").split())
        return PlaybookFailed(
            f"{playbook} ended without a result: {last[:_REASON_LENGTH]}", remedy=remedy_for(last)
        )
    if not result.hosts and not result.has_matched:
        return PlaybookFailed(
            f"{playbook} matched none of the machines.",
            remedy="Check `hosts:` of its plays against the groups of the inventory.",
        )
    return None


def merged(first: PlaybookResult, second: PlaybookResult) -> PlaybookResult:
    """Merge a playbook's result with that of a rerun on some of the same hosts."""
    again = set(second.hosts) | {failure.host for failure in second.failures}
    kept = tuple(f for f in first.failures if f.host not in again)
    # The second run may succeed while other hosts of the first one are still failed.
    end = second.end if second.end is not End.SUCCESSFUL else End.FAILED if kept else second.end
    return PlaybookResult(
        hosts=dict(sorted((first.hosts | second.hosts).items())),
        failures=tuple(sorted((*kept, *second.failures), key=lambda f: f.host)),
        end=end,
        tasks=max(first.tasks, second.tasks),
        duration=first.duration + second.duration,
        note=second.note,
        has_matched=first.has_matched or second.has_matched,
    )


def recap(result: PlaybookResult) -> str:
    """The recap as a Markdown table, followed by the failed tasks."""
    columns = ("ok", "changed", "failed", "unreachable", "skipped")
    lines = [
        f"| machine | {' | '.join(columns)} |",
        f"|---|{'---:|' * len(columns)}",
        *(
            f"| {host} | {' | '.join(str(getattr(counts, name)) for name in columns)} |"
            for host, counts in result.hosts.items()
        ),
        "",
        f"{result.end}, {result.tasks} tasks in {result.duration:.1f} s",
    ]
    return "\n".join([*lines, *failure_blocks(result.failures)]) + "\n"


def failure_blocks(failures: Sequence[TaskFailure]) -> list[str]:
    """The failed tasks as Markdown, messages as indented code."""
    lines: list[str] = []
    for failure in failures:
        lines += ["", f"**{inline(failure.host)}** at task **{inline(failure.step)}**:", ""]
        lines += [f"    {line}" for line in failure.message.splitlines()]
    return lines
