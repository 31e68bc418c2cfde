"""A restored control node as one of its own machines, and as a member of its cluster."""

import asyncio
import socket
from contextlib import suppress
from pathlib import Path

from clients.cluster.connection import led
from clients.ssh import verification
from fleet.backups import recovery
from fleet.cluster import credentials, servers
from fleet.home import control_node
from fleet.home.privileges import as_root
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import BackupFailed, MusterError
from tasks.backups import identity
from tasks.backups.restore import Restored
from tasks.home.control_node import units
from tasks.machines import ssh

# The role consul writes it, and retiring a member deletes it.
_MEMBERS_CA = Path("/etc/consul.d/muster/ca.crt")


def check_cluster_fits(unpacked: Path) -> None:
    """Raise BackupFailed if this computer is in another cluster than the backup's."""
    saved, present = unpacked / "home" / "cluster" / "ca.crt", _members_ca()
    if present and saved.exists() and saved.read_bytes().strip() != present:
        raise BackupFailed(
            "This control node is a member of another cluster than the one in the backup. Nothing "
            "was changed.",
            remedy=f"Take it out of that one first: muster machine retire {socket.gethostname()}",
        )


def restore_identity(settings: Settings, done: Restored, fleet: list[Machine]) -> None:
    ssh.pin_fleet(settings, fleet)  # the timer's files have no known_hosts, which monitoring needs
    own = own_machine(fleet)
    if own and LABEL in own.labels and not _members_ca():
        recovery.add(settings, "volumes", "cluster")
    lost = recovery.lost_server(settings, fleet)
    if lost:
        credentials.mark_as_forming(settings)  # so that no run waits for a leader
    if own and own.id == done.plan.manifest.control_node:
        # Among other servers it joins like a reinstalled member, under new ids.
        names = (*identity.HOST_KEYS, *(identity.CLUSTER_IDS if lost else ()))
        with as_root():
            identity.put_back(done.folder, names, done.previous)
        units.systemctl("try-reload-or-restart", "ssh.service")


def _members_ca() -> bytes | None:
    with as_root(), suppress(FileNotFoundError):
        return _MEMBERS_CA.read_bytes().strip()
    return None


def is_configured(settings: Settings, own: Machine) -> bool:
    """Whether this disk is the machine that the registry describes."""
    if own.state is not MachineState.READY or own.address not in control_node.addresses():
        return False
    try:
        verification.verify(settings, own)
    except MusterError:
        return False
    return True


def without_leader(settings: Settings, fleet: list[Machine], own: Machine | None) -> list[str]:
    """The cluster's other servers, if they have no leader: no machine can join then."""
    others = [each for each in fleet if servers.is_server(each) and each != own]

    async def connect() -> None:
        async with led(settings, others):
            pass

    try:
        if others and credentials.is_formed(settings):
            asyncio.run(connect())
    except MusterError:
        return [each.name for each in others]
    return []
