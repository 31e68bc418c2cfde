"""The flows' access to the registry.

Import this module only after a run has started, because SQLAlchemy's import is slow.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from typing import Any

from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.readings.records import DowntimeKind
from fleet.machines.records import Machine
from fleet.machines.registry import (
    events,
    health,
    machines,
    manual_provisioning,
    provisionings,
    reboots,
    variables,
)
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.states import MachineState, ProvisioningState

PLAYBOOK_FINISHED = "playbook-finished"
_RECENT_EVENTS = 50
# A machine's id, a line for its timeline, and its data.
Note = tuple[str, str, Mapping[str, Any]]


class Records:
    """An open registry. Each method is one transaction and may raise errors of `fleet`."""

    def __init__(self, registry: Registry) -> None:
        self._registry = registry

    @property
    def registry(self) -> Registry:
        return self._registry

    def machine(self, machine_id: str) -> Machine:
        """The machine with this id. Raises UnknownMachine."""
        with self._registry.read() as session:
            return machines.get(session, machine_id)

    def fleet(self) -> list[Machine]:
        """List all machines that are not retired, sorted by name."""
        with self._registry.read() as session:
            return machines.listing(session)

    def retired(self) -> list[Machine]:
        with self._registry.read() as session:
            return machines.listing(session, retired=True, state=MachineState.RETIRED)

    def label(self, parts: Mapping[str, str]) -> None:
        """Set the cluster role of machines, by id: `server` or `client`."""
        with self._registry.write() as session:
            for machine_id, part in parts.items():
                machines.label(session, machine_id, {LABEL: part}, now=now())

    def forget_disk(self, machine_id: str, disk: str) -> None:
        with self._registry.write() as session:
            health.forget_disk(session, machine_id, disk)

    def change_labels(self, machine_id: str, changes: Mapping[str, str | None]) -> None:
        with self._registry.write() as session:
            machines.label(session, machine_id, changes, now=now())

    def retire(self, machine_id: str) -> None:
        """Take a machine out of the registry. Raises UnknownMachine, IllegalTransition."""
        with self._registry.write() as session:
            machines.retire(session, machine_id, now=now())

    def provisioning_started(self, provisioning_id: str, flow_run_id: str) -> None:
        """Mark the provisioning as running. Raises UnknownProvisioning, IllegalTransition."""
        with self._registry.write() as session:
            provisionings.started(session, provisioning_id, flow_run_id, now=now())

    def provisioning_is_done(self, provisioning_id: str) -> bool:
        """Whether the provisioning succeeded, in this run or another for the same machine."""
        with self._registry.read() as session:
            return provisionings.get(session, provisioning_id).state is ProvisioningState.SUCCEEDED

    def failed_boots(self, provisioning_id: str) -> int:
        """How many runs in a row failed because of a reboot; 0 if a person has retried it."""
        with self._registry.read() as session:
            is_new = provisionings.get(session, provisioning_id).attempts <= 1
            return reboots.failed_boots(session, provisioning_id) if is_new else 0

    def provisioning_succeeded(self, provisioning_id: str) -> None:
        """Mark the provisioning as done and its machine as ready."""
        with self._registry.write() as session:
            provisionings.succeeded(session, provisioning_id, now=now())

    def provisioning_ended(
        self, provisioning_id: str, outcome: ProvisioningState, reason: str, at: datetime
    ) -> None:
        """Record that the provisioning failed or was cancelled; mark its machine as failed."""
        with self._registry.write() as session:
            provisionings.ended(session, provisioning_id, outcome, now=at, reason=reason)

    def manual_provisioning_started(self, machine_id: str, flow_run_id: str) -> None:
        """Record a run that provisions a machine by hand. Raises IllegalTransition."""
        with self._registry.write() as session:
            manual_provisioning.started(session, machine_id, flow_run_id, now=now())

    def manual_provisioning_succeeded(self, machine_id: str) -> None:
        """Mark the machine as ready."""
        with self._registry.write() as session:
            manual_provisioning.succeeded(session, machine_id, now=now())

    def manual_provisioning_ended(self, machine: str, flow_run_id: str, reason: str) -> None:
        """Mark the machine as failed, if it was this run that provisioned it.

        Raises UnknownMachine.
        """
        with self._registry.write() as session:
            manual_provisioning.ended(session, machine, flow_run_id, now=now(), reason=reason)

    def tasks_of_last_run(self, machine_id: str, playbook: str) -> int | None:
        """The number of tasks when this playbook last succeeded on the machine."""
        with self._registry.read() as session:
            for event in reversed(events.timeline(session, machine_id, limit=_RECENT_EVENTS)):
                data = event.data or {}
                is_it = event.kind == PLAYBOOK_FINISHED and data.get("playbook") == playbook
                if is_it and data.get("tasks"):
                    return int(data["tasks"])
        return None

    def saved_by_run(self, machine_id: str, flow_run_id: str, step: int = 0) -> dict[str, Any]:
        """The merged data of a run's events in the machine's timeline; later values win."""
        with self._registry.read() as session:
            data = [event.data or {} for event in events.timeline(session, machine_id)]
        own = [each for each in data if each.get("flow_run_id") == flow_run_id]
        own = [each for each in own if each.get("plan_step", 0) == step]
        return {key: value for each in own for key, value in each.items()}

    def last_due(self, machine_id: str, sets: str) -> float:
        """When the latest of the machine's recent operations that set this was due; else 0."""
        with self._registry.read() as session:
            data = [
                e.data or {} for e in events.timeline(session, machine_id, limit=_RECENT_EVENTS)
            ]
        return max((each["due"] for each in data if each.get("sets") == sets), default=0.0)

    def remember_packages(self, machine_id: str, names: Sequence[str]) -> None:
        with self._registry.write() as session:
            health.remember_packages(session, machine_id, names)

    def forget_packages(self, machine_id: str, names: Sequence[str]) -> None:
        with self._registry.write() as session:
            health.forget_packages(session, machine_id, names)

    def remember(self, machine_id: str, name: str, value: Any, key: str | None = None) -> bool:
        with self._registry.write() as session:
            return variables.remember(session, machine_id, name, value, key)

    def plan_downtime(self, machine_id: str, kind: DowntimeKind, by: str) -> None:
        """Record that the machine is about to go down on purpose, so that nobody is notified."""
        with self._registry.write() as session:
            health.plan_downtime(session, machine_id, kind, by=by, now=now())

    def end_downtime(self, machine_id: str) -> None:
        with self._registry.write() as session:
            health.end_downtime(session, machine_id, now=now())

    def record_wake(self, machine_id: str, *, seconds: float | None) -> None:
        """Record how long the machine took to wake; None if it did not."""
        with self._registry.write() as session:
            woke = seconds is not None
            health.record_wake(session, machine_id, succeeded=woke, seconds=seconds, now=now())

    def record_unit_restart(self, machine_id: str, unit: str) -> None:
        with self._registry.write() as session:
            health.record_unit_restart(session, machine_id, unit, now=now())

    def note(self, kind: str, notes: Iterable[Note]) -> None:
        """Add the notes to the timelines of their machines."""
        with self._registry.write() as session:
            for machine_id, message, data in notes:
                events.record(
                    session,
                    at=now(),
                    kind=kind,
                    message=message,
                    machine_id=machine_id,
                    data=dict(data),
                )

    def note_fleet(self, kind: str, message: str, data: Mapping[str, Any]) -> None:
        """Add an event that belongs to no machine."""
        with self._registry.write() as session:
            events.record(session, at=now(), kind=kind, message=message, data=dict(data))


def now() -> datetime:
    return datetime.now(UTC)


@contextmanager
def opened(settings: Settings) -> Iterator[Records]:
    """Open the configured registry. Raises SetupFailed."""
    registry = open_registry(settings.registry_url)
    try:
        yield Records(registry)
    finally:
        registry.close()
