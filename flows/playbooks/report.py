"""Report on a playbook while it runs and afterwards: log, progress, recap, changes."""

import time
from collections.abc import Sequence
from typing import cast
from uuid import UUID

from prefect.artifacts import create_markdown_artifact, create_progress_artifact
from prefect.client.orchestration import SyncPrefectClient, get_client
from prefect.client.schemas.actions import ArtifactUpdate

from catalogue.disturbance import Disturbance
from catalogue.requests import assess
from fleet.base.messages import LANGUAGES
from fleet.machines.ansible.run_effects import EFFECTS, Effects, in_words, total
from flows.runtime.masking import masked
from flows.runtime.runs import Run
from standalone.base.progress import report as report_progress
from tasks.base.retry import Log
from tasks.machines.ansible.diffs import Change, changes_markdown, changes_summary
from tasks.machines.ansible.events import End, Event, log_line, progress
from tasks.machines.ansible.results import PlaybookResult, recap

CHANGES = "changes"
_PROGRESS_SECONDS = 3.0


class Reporter:
    """Logs each result, updates the progress artifact every few seconds, and collects the changes.

    `expected` is the number of tasks in the last run, if it is known.
    """

    def __init__(self, log: Log, expected: int | None) -> None:
        self._log = log
        self._expected = expected
        self._changes: list[Change] = []
        self._effects: dict[str, list[Effects]] = {}
        self._tasks = 0
        self._last = ""
        self._told = time.monotonic()
        self._artifact: UUID | None = None
        # Reused, because making a client takes longer than its request.
        self._client: SyncPrefectClient | None = None
        self._broken = False

    @property
    def changes(self) -> tuple[Change, ...]:
        """The tasks that changed a host (in check mode: would change), in order."""
        return tuple(self._changes)

    @property
    def effects(self) -> Effects:
        """The total effects of all tasks."""
        return total(each for found in self._effects.values() for each in found)

    @property
    def disturbances(self) -> dict[str, Disturbance]:
        """What the tasks' results show of it, by host. A command's effects are unknown."""
        found = {host: total(each) for host, each in self._effects.items()}
        return {
            host: Disturbance(
                "reboot" if e.reboots else None, e.removes, e.stops, e.restarts, is_guess=True
            )
            for host, e in found.items()
        }

    def begin(self, hosts: Sequence[str]) -> None:
        """Start reporting for these hosts, discarding their results from earlier attempts."""
        self._changes = [change for change in self._changes if change.host not in hosts]
        self._effects = {host: e for host, e in self._effects.items() if host not in hosts}

    def __call__(self, event: Event) -> None:
        line = log_line(event)
        if line is not None and line != self._last:  # a task that waits says the same every second
            self._log.info("%s", line)
            self._last = line
        if event.kind == "playbook_on_task_start":
            self._tasks += 1
            report_progress(f"started: {event.step}", is_logged=True)  # only results are logged
            self._move(event.step)
        if event.effects is not None and event.host:
            self._effects.setdefault(event.host, []).append(event.effects)
        if event.kind == "runner_on_ok" and event.changed and event.host:
            self._changes.append(Change(host=event.host, step=event.step, diff=event.diff))

    def _move(self, step: str) -> None:
        moment = time.monotonic()
        if self._broken:
            return
        if self._artifact is not None and moment - self._told < _PROGRESS_SECONDS:
            return
        self._told = moment
        self._show(progress(self._tasks, self._expected), f"task {self._tasks}: {step}")

    def finish(self) -> None:
        """Show the progress as complete."""
        if self._artifact is not None and not self._broken:
            self._show(100.0, f"{self._tasks} tasks")

    def _show(self, percent: float, description: str) -> None:
        try:
            if self._artifact is None:
                made = create_progress_artifact(percent, description=description)
                self._artifact = cast("UUID", made)
                self._client = get_client(sync_client=True)
            elif self._client is not None:
                change = ArtifactUpdate(data=percent, description=description)
                self._client.update_artifact(self._artifact, change)
        except Exception as error:  # must never stop the playbook
            self._broken = True
            self._log.warning("progress is no longer shown: %s", error)


def show_recap(result: PlaybookResult, log: Log) -> None:
    """Save the recap with the failed tasks as an artifact of the run."""
    _keep(recap(result), "recap", result.summary, log)


def show_changes(
    run: Run, report: Reporter, hosts: Sequence[str], result: PlaybookResult, log: Log
) -> None:
    """Save a check-mode result and the guard's warnings as artifacts, even if nothing changes."""
    changes, cost = (
        report.changes,
        assess(run.settings, run.records.fleet(), report.disturbances, run.id),
    )
    for warning in cost.warnings():
        log.warning("%s", warning)
    is_whole = result.end is End.SUCCESSFUL and not result.failures
    # Ansible's count includes changes by tasks with `no_log`, which have no other trace.
    count = max(result.changed, len(changes))
    text = changes_markdown(changes, hosts, hidden=count - len(changes), is_whole=is_whole)
    _keep("\n\n".join([*cost.warnings(), text]), CHANGES, changes_summary(count, hosts), log)
    if is_whole and count == len(changes):
        losses = {code: " ".join(cost.warnings(code)) for code in LANGUAGES}
        effects = report.effects.model_copy(update={"losses": losses, "stops": (), "removes": ()})
        told = in_words(effects)["en"]
        _keep(effects.model_dump_json(), EFFECTS, f"{told[:1].upper()}{told[1:]}", log)


def _keep(text: str, key: str, summary: str, log: Log) -> None:
    try:
        create_markdown_artifact(
            text if key == EFFECTS else masked(text), key=key, description=summary
        )
    except Exception as error:  # the result of the run counts even without it
        log.warning("the artifact %s could not be saved: %s", key, error)
