"""The present address of the machine that keeps the backups. A kit's own may be years old."""

import os
from contextlib import suppress
from ipaddress import ip_address
from typing import Any

from sqlalchemy import NullPool, create_engine, make_url, select
from sqlalchemy.exc import SQLAlchemyError

from fleet.backups.repository import SftpLogin
from fleet.home.settings import Settings
from fleet.machines.data_disk import VARIABLE
from fleet.machines.registry.tables import MachineRow
from fleet.machines.states import MachineState


def present_host(settings: Settings, login: SftpLogin) -> str:
    """The registry's address of the one machine with the login's host keys, else the login's.

    Raises nothing, and neither creates nor migrates a registry: a restore must work without one.
    """
    with suppress(SQLAlchemyError, OSError, ValueError):
        ip_address(login.host)  # a name that the owner wrote into the kit stays
        if not login.is_located and len(found := _registered(settings, login) or set()) == 1:
            return found.pop()
    return login.host


def is_gone(settings: Settings, login: SftpLogin) -> bool:
    """Whether the registry can be read, and no machine in use has the login's host keys."""
    with suppress(SQLAlchemyError, OSError, ValueError):
        return _registered(settings, login) == set()
    return False


def is_retired(settings: Settings, login: SftpLogin) -> bool:
    """Whether only retired machines have the login's host keys. A reinstalled one has others."""
    with suppress(SQLAlchemyError, OSError, ValueError):
        return {each.state for each in _with_keys(settings, login) or ()} == {MachineState.RETIRED}
    return False


def has_data_disk(settings: Settings, login: SftpLogin) -> bool:
    """Whether the login's machine keeps its backups on a data disk."""
    with suppress(SQLAlchemyError, OSError, ValueError):
        found = _with_keys(settings, login) or ()
        return any(
            VARIABLE in (x.variables or {}) for x in found if x.state != MachineState.RETIRED
        )
    return False


def _registered(settings: Settings, login: SftpLogin) -> set[str] | None:
    if (found := _with_keys(settings, login)) is None:
        return None
    return {x.address for x in found if x.address and x.state != MachineState.RETIRED}


def _with_keys(settings: Settings, login: SftpLogin) -> list[Any] | None:
    """The rows of the machines with the login's host keys; None without a registry."""
    url = make_url(settings.registry_url)
    is_missing = url.get_backend_name() == "sqlite" and not os.path.exists(url.database or "")
    # A control node's root must leave no files in the home that its services cannot open.
    if is_missing or settings.home.stat().st_uid != os.geteuid():
        return None
    query = select(
        MachineRow.address, MachineRow.state, MachineRow.ssh_host_keys, MachineRow.variables
    )
    with create_engine(url, poolclass=NullPool).connect() as connection:
        rows = connection.execute(query).all()
    return [each for each in rows if {*login.host_keys} & {*(each.ssh_host_keys or ())}]
