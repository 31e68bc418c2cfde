"""What an operation on Muster's own state looks at, and acts with. Importing this is cheap."""

from __future__ import annotations

from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from fleet.home.settings import Settings
    from fleet.machines.operations.results import MachineResult
    from fleet.machines.records import Machine
    from fleet.machines.registry.database import Registry


@dataclass(frozen=True)
class Host:
    """The home and Prefect, which the agent reaches without the API."""

    settings: Settings


@dataclass(frozen=True)
class State(Host):
    """The registry and the home. Before its `yield`, an operation only reads them."""

    fleet: list[Machine]
    registry: Registry


@dataclass(frozen=True)
class Record:
    """The registry's record of one of the selected machines."""

    machine: Machine


@dataclass
class HostActor:
    value: Any = field(default=None, kw_only=True)
    """What the operation hands to a command or route, such as a new token. It is never stored."""

    def result(self, subject: str, outcome: str, **more: Any) -> MachineResult:
        """A success. `subject` is `$machine` in the message `result-OUTCOME`."""
        from fleet.machines.operations.results import MachineResult  # noqa: PLC0415 - slow

        return MachineResult(machine=subject, status="ok", outcome=outcome, **more)


@dataclass
class StateActor(HostActor):
    registry: Registry
    requested_by: str
    now: datetime = field(default_factory=lambda: datetime.now(UTC))
