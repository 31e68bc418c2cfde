"""Wake the machines that keep the backups. Needs no running Muster, as a backup does not."""

import os
import time
from collections.abc import Sequence
from contextlib import closing, suppress
from datetime import UTC, datetime

from sqlalchemy.exc import SQLAlchemyError

from clients.ssh.shell import Shell
from fleet.backups.repository import keepers, repository_of
from fleet.home.settings import Settings
from fleet.machines.operations.power import is_asleep, seems_powered
from fleet.machines.records import Machine
from fleet.machines.registry import health, machines
from fleet.machines.registry.database import Registry, open_registry
from standalone.base.errors import MusterError
from tasks.backups import work
from tasks.backups.databases import databases_of
from tasks.machines import systemd, wake


def wake_keepers(settings: Settings, step: work.Steps = work.quietly) -> None:
    """Wake those that Muster put to sleep. They stay awake while the backup lock is held.

    Raises nothing: a restore must work without a registry, and one repository without the other. A
    machine that stays off has that recorded, and its repository then "does not answer".
    """
    with suppress(MusterError, SQLAlchemyError, OSError):
        # A control node's root must leave no files in the home that its services cannot open.
        is_owner = settings.home.stat().st_uid == os.geteuid()
        if is_owner and _uses_machines(settings) and databases_of(settings)[0].exists:
            with closing(open_registry(settings.registry_url)) as registry:
                _wake_all(settings, registry, step)


def _uses_machines(settings: Settings) -> bool:
    return any(not each.folder for each in repository_of(settings).both)


def _wake_all(settings: Settings, registry: Registry, step: work.Steps) -> None:
    with registry.read() as session:
        fleet = machines.listing(session)
    for machine in filter(is_asleep, keepers(settings, fleet)):
        seconds = None
        with suppress(MusterError), step(f"wake {machine.name}"):
            seconds = _wake(settings, registry, machine, fleet)
        with registry.write() as session:
            woke, now = seconds is not None, datetime.now(UTC)
            health.record_wake(session, machine.id, succeeded=woke, seconds=seconds, now=now)


def _wake(
    settings: Settings, registry: Registry, machine: Machine, fleet: Sequence[Machine]
) -> float:
    """Return how long the machine took."""

    def present() -> Shell:
        with registry.read() as session:
            return Shell(settings, machines.get(session, machine.id))

    began, shell = time.monotonic(), Shell(settings, machine)
    if not systemd.is_on(shell):
        if not (command := settings.wake_command(machine.name)):
            wake.send_magic_packets(settings, machine, fleet)
        elif not seems_powered(machine):  # the command may cut a running machine's power
            wake.run_wake_command(machine.name, command)
        wake.wait_until_on(shell, fleet, present)
    return time.monotonic() - began
