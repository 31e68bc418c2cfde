"""The means to act, which an operation gets once the guard has let it pass."""

from collections.abc import Mapping, Sequence
from dataclasses import fields
from pathlib import Path
from threading import Semaphore
from typing import Self

from clients.cluster.workload import Snapshot
from flows.steps.cluster import maintenance
from flows.steps.operations import power_off, rolling, wake
from flows.steps.target import Target
from standalone.base.product import PRODUCT

_playbooks = Semaphore(4)  # each takes a core and 100 MB


class MachineActor(Target):
    """A machine under this run's lock."""

    out_of_service = maintenance.out_of_service
    wait_until_rejoined = maintenance.wait_until_rejoined
    reboot = rolling.reboot_and_wait
    reboot_control_node = rolling.reboot_control_node
    power_off = power_off.power_off
    wake = wake.wake_machine

    @classmethod
    def of(cls, target: Target, cluster: Snapshot | None, *, force: bool) -> Self:
        actor = cls(**{each.name: getattr(target, each.name) for each in fields(target)})
        actor.cluster, actor.force = cluster, force
        return actor

    def apply(self, tag: str) -> int:
        """Apply one part of what `remember` has kept; returns how many tasks changed something."""
        return self.play(PRODUCT / "playbooks" / "administration.yaml", tags=[tag])

    def play(
        self, playbook: Path, variables: Mapping[str, object] = {}, tags: Sequence[str] = ()
    ) -> int:
        """Run a playbook on this machine; returns how many tasks changed something."""
        from flows.run_playbook import play_on_held  # noqa: PLC0415 - slow

        with _playbooks:
            return self.step(
                f"run {playbook.name}",
                lambda: play_on_held(self.run, self.machine, playbook, variables, tags),
            )
