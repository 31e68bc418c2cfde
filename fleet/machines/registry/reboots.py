"""Machines that reboot while they are configured: each boot calls home and adds a provisioning."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.machines.records import Provisioning
from fleet.machines.registry import provisionings
from fleet.machines.registry.tables import ProvisioningRow
from fleet.machines.states import ProvisioningState

_MOST_BOOTS = 10


def superseded(unfinished: Sequence[Provisioning]) -> list[Provisioning]:
    """The provisionings that a later boot of their machine replaced. Pure.

    If these provisionings all ran, a boot loop would occupy every worker. Each machine keeps its
    newest provisioning and its first running one, which holds the machine's lock.
    """
    of_machine: dict[str, list[Provisioning]] = {}
    for provisioning in sorted(unfinished, key=lambda each: each.created_at):
        of_machine.setdefault(provisioning.machine_id, []).append(provisioning)
    return [
        each
        for waiting in of_machine.values()
        for each in waiting[:-1]
        if each is not min(waiting, key=_began)
    ]


def failed_boots(session: Session, provisioning_id: str) -> int:
    """Count the consecutive runs before this provisioning that were interrupted by a reboot.

    The previous run may not have recorded its end yet.
    """
    provisioning = provisionings.get(session, provisioning_id)
    query = (
        select(ProvisioningRow)
        .where(
            ProvisioningRow.machine_id == provisioning.machine_id,
            ProvisioningRow.created_at < provisioning.created_at,
        )
        .order_by(ProvisioningRow.created_at.desc())
    )
    count = 0
    for row in session.scalars(query.limit(_MOST_BOOTS)):
        earlier = Provisioning.model_validate(row)
        if not _was_at_work(earlier, provisioning.created_at):
            break
        provisioning, count = earlier, count + 1
    return count


def _was_at_work(provisioning: Provisioning, at: datetime) -> bool:
    """Whether the provisioning was running at time `at` and has not succeeded."""
    if (
        provisioning.state not in {ProvisioningState.FAILED, ProvisioningState.RUNNING}
        or provisioning.started_at is None
    ):
        return False
    return provisioning.started_at <= at and (
        provisioning.finished_at is None or at <= provisioning.finished_at
    )


def _began(provisioning: Provisioning) -> tuple[bool, datetime]:
    return (
        provisioning.state is not ProvisioningState.RUNNING,
        provisioning.started_at or provisioning.created_at,
    )
