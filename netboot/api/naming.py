"""Rename a machine; the API and the CLI both use this."""

from datetime import UTC, datetime

from fleet.cluster import servers
from fleet.errors import InvalidRequest
from fleet.models import Machine
from fleet.registry import machines
from fleet.registry.database import Registry


def rename(registry: Registry, reference: str, name: str) -> tuple[Machine, Machine]:
    """Rename a machine and return its records from before and after the change.

    Raises UnknownMachine, InvalidName, NameTaken, or InvalidRequest for a member of the cluster.
    """
    with registry.write() as session:
        old = machines.get(session, reference)
        if servers.LABEL in old.labels:
            raise InvalidRequest(
                f"{old.name} is a member of the cluster under this name, so it cannot be renamed.",
                remedy=f"Enrol it as a new machine: muster machine retire {old.name}, then "
                f"muster machine add {name}",
            )
        return old, machines.rename(session, old.id, name, now=datetime.now(UTC))
