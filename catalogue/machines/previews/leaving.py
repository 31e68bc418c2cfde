"""What a machine disturbs when it leaves without a drain. Call these from a thread."""

import asyncio
from collections.abc import Iterator
from contextlib import suppress

from catalogue.disturbance import Disturbance
from catalogue.operation import refusal
from clients.cluster.connection import present
from fleet.backups.overview import shown_address
from fleet.backups.repository import is_on, own_kit, repository_of
from fleet.base.messages import Text, paragraphs
from fleet.cluster import standby
from fleet.cluster.servers import members
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.records import Machine
from standalone.base.errors import BackupFailed


def retirement(settings: Settings, machine: Machine) -> Disturbance:
    """It is only taken out of the registry. `cluster retire` drains a member first."""
    return Disturbance(stops=_agents(settings, machine), retires=True, machine=machine.name)


def retirement_preview(settings: Settings, machine: Machine, *, drains: bool) -> Text:
    """Raises InvalidRequest for a standby that answers: its keys can still be deleted."""
    is_standby = standby.chosen(settings, [machine]) is not None
    if is_standby and machine.health.status != "offline":
        raise refusal("standby-retired", machine=machine.name)
    way = ("drained" if drains else "undrained") if LABEL in machine.labels else "outside"
    address = machine.address or Text("member-no-address")
    plan = Text("member-remove-plan", machine=machine.name, address=address, way=way)
    keys = [Text("standby-retired-offline", machine=machine.name)] if is_standby else []
    return paragraphs([plan, *keys, *_of_repository(settings, machine)])


def _of_repository(settings: Settings, machine: Machine) -> Iterator[Text]:
    """A server that the owner runs on it may go on, so only Muster's own account is given up."""
    if not own_kit(settings).exists():
        return
    with suppress(BackupFailed):
        kit = repository_of(settings)
        left = [each for each in kit.both if not (each.sftp and is_on(each, machine))]
        if not left:
            yield Text("member-remove-only-repository")
        elif len(left) < len(kit.both):
            yield Text("member-remove-repository", other=shown_address(left[0]))


def reinstallation(settings: Settings, machine: Machine) -> Disturbance:
    """One of its disks is erased, but never the data disk."""
    return Disturbance(stops=_agents(settings, machine), wipes=True, machine=machine.name)


def _agents(settings: Settings, machine: Machine) -> tuple[str, ...]:
    """The cluster already does without a member that does not answer."""
    return ("consul", "nomad") if asyncio.run(present(settings, members([machine]))) else ()
