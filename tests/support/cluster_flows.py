"""The cluster's flows in the test's own process, without a Prefect server, a registry or locks."""

import inspect
import logging
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from functools import partial
from typing import Any, cast
from unittest.mock import patch

from fleet.cluster import servers
from fleet.cluster.jobs.deployments import Deployment
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.records import Machine
from flows import deploy_job, recover_cluster, replace_machine
from flows.runtime import standing_schedules, step
from flows.runtime.runs import Run
from flows.steps.cluster import join as join_cluster
from flows.steps.cluster import leave as leave_cluster
from tasks.machines.ansible.events import End
from tasks.machines.ansible.results import PlaybookResult

_LOG = logging.getLogger(__name__)


@dataclass
class Flows:
    """`fleet` and `label` stand in for the registry's `Records`."""

    settings: Settings
    machines: dict[str, Machine]
    run_playbook: Callable[[str, Sequence[str], Sequence[str]], PlaybookResult]

    def form(self) -> None:
        with self._run() as run:
            join_cluster.form_cluster(run, servers.choose(self.fleet()), _LOG)

    def join(self, names: Sequence[str]) -> None:
        with self._run() as run:
            join_cluster.join_cluster(run, names, _LOG)

    def leave(self, name: str) -> None:
        with self._run() as run:
            leave_cluster.leave_cluster(run, self.machines[name], _LOG)

    def recover(self) -> None:
        with self._run():
            inspect.unwrap(recover_cluster.recover_cluster.fn)()

    def replace(self, name: str) -> None:
        with self._run():
            inspect.unwrap(replace_machine.replace_machine.fn)(name)

    def deploy(self, name: str, variables: Mapping[str, object]) -> Deployment | None:
        with self._run() as run:
            file = deploy_job._read(run, name, variables, None)
            return deploy_job._deploy(run, file, detach=False)

    def fleet(self) -> list[Machine]:
        return list(self.machines.values())

    def label(self, parts: Mapping[str, str]) -> None:
        for each in self.fleet():
            if each.id in parts:
                labels = {**each.labels, LABEL: parts[each.id]}
                self.machines[each.name] = each.model_copy(update={"labels": labels})

    def _play(self, playbook: str, machines: Sequence[Machine], *tags: str) -> None:
        result = self.run_playbook(playbook, [each.name for each in machines], tags)
        assert End.SUCCESSFUL == result.end, result

    @contextmanager
    def _run(self) -> Iterator[Run]:
        run = Run("test", self.settings, cast("Any", self))
        run_step = partial(step.run_step, as_task=False)
        runtime: dict[str, Any] = {
            "run_step": run_step,
            "current_run": lambda: run,
            "get_run_logger": lambda: _LOG,
        }
        with (
            patch.multiple(step, **runtime),
            patch.multiple(join_cluster, run_step=run_step, play=self._play),
            patch.multiple(leave_cluster, run_step=run_step, play=self._play),
            patch.object(leave_cluster, "machines_held", return_value=nullcontext()),
            patch.multiple(recover_cluster, play=self._play, **runtime),
            patch.multiple(deploy_job, **runtime),
            patch.object(recover_cluster, "machines_held", return_value=nullcontext()),
            patch.object(recover_cluster, "label_run"),
            patch.multiple(replace_machine, **runtime),
            patch.object(replace_machine, "machines_held", return_value=nullcontext()),
            patch.object(replace_machine, "label_run"),
            patch.object(standing_schedules, "update"),
        ):
            yield run
