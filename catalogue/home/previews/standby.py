"""Whether a machine can be the standby control node, and what its owner should know first."""

from collections.abc import Iterator, Sequence

from catalogue.home.previews import moving
from catalogue.models.previews import pool_room
from catalogue.operation import refusal
from fleet.applications import records
from fleet.backups import losses, repository
from fleet.base.messages import Text
from fleet.cluster import standby, standby_report, volumes
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.rooms import records as rooms
from standalone.base.product import PRODUCT


def check_standby(settings: Settings, machine: Machine, fleet: Sequence[Machine] = ()) -> None:
    """Raise InvalidRequest unless the machine can be the standby now. SSH errors propagate.

    The current standby may run applications as root, because it already has the keys.
    """
    name = machine.name
    if not control_node.addresses():
        raise refusal("standby-needs-control-node", machine=name)
    if machine.address in control_node.addresses() or own_machine([machine]):
        raise refusal("standby-is-control-node", machine=name)
    moving.ready_address(machine)
    if settings.playbook.parent not in {settings.site, PRODUCT}:
        raise refusal("standby-playbook-outside", playbook=str(settings.playbook))
    if not standby.chosen(settings, [machine]) and (found := _root_applications(settings, name)):
        raise refusal("standby-runs-root", machine=name, names=", ".join(found), first=found[0])
    moving.check_host(settings, machine, fleet, "standby")


def preview(settings: Settings, machine: Machine, fleet: Sequence[Machine]) -> list[Text]:
    present, own = standby.chosen(settings, fleet), own_machine(fleet)
    words = {"machine": machine.name, "host": control_node.name()}
    keys = ["standby-holds-keys", "standby-installs", "standby-follows"]
    keys += ["standby-has-screen"] if control_node.has_console() else []
    lines = [Text(key, **words) for key in keys]
    is_automatic = standby.is_automatic(machine, own, fleet)
    lines.append(standby_report.how(settings, machine.name, is_automatic=is_automatic))
    if present and present.id != machine.id:
        lines.append(Text("standby-replaces", former=present.name))
    limits = [*_left_behind(settings, own), Text("standby-left-bookmarks", **words)]
    return [*lines, Text("standby-left", **words), *(Text("standby-item", text=x) for x in limits)]


def _root_applications(settings: Settings, machine: str) -> list[str]:
    """The machine's applications whose approval does not cover Muster's keys."""
    found = (records.read(settings.home, each.name) for each in volumes.read(settings).on(machine))
    running = (each.present.application for each in found if each and not each.is_removed)
    return [each.name for each in running if each.avoids_control_node]


def _left_behind(settings: Settings, own: Machine | None) -> Iterator[Text]:
    """What stays with the control node when the standby takes over."""
    host = control_node.name()
    if settings.domain:
        yield Text("standby-left-domain", domain=settings.domain, host=host)
    if control_node.has_own_network():
        yield Text("standby-left-network", host=host)
    here = {None, own.id} if own else {None}
    named = {
        "rooms": [each.name for each in rooms.read(settings).values() if each.machine in here],
        "applications": [each.name for each in volumes.read(settings).on(host)],
    }
    for kind, names in named.items():
        if names:
            yield Text(f"standby-left-{kind}", names=", ".join(names), count=len(names), host=host)
    both = losses.repositories(settings)
    if held := [x for x in both if repository.is_local(x) or (own and repository.is_on(x, own))]:
        yield Text("standby-left-backups", host=host, all=held == both)
    if host in pool_room.machines(settings):
        yield Text("standby-left-pool", host=host)
