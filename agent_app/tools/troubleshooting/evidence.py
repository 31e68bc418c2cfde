"""Runs the probe `system` on a machine over SSH, and validates its output."""

import asyncio
from typing import Annotated

from pydantic import Field, ValidationError

from agent_app.errors import ToolFailed
from catalogue.machines import probes
from clients.ssh.client import error_output, run_bounded
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.machines.readings.table import LIMITED, MEMORY_FULL_PERCENT
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login

SECONDS = 100
_OUTPUT_LIMIT = 2**20
_Amount = Annotated[float, Field(allow_inf_nan=False)]


class FullFilesystem(Frozen):
    """Disk usage in bytes (`inodes` in percent). `caches` has apt cache and journal sizes."""

    mount: str
    percent: _Amount
    inodes: _Amount = 0
    free: _Amount
    largest: tuple[tuple[str, _Amount], ...] = ()
    caches: dict[str, _Amount] = Field(default_factory=dict)


class Process(Frozen):
    """A process's resource usage: `cpu` in percent of one core, `memory` in bytes."""

    pid: int
    name: str
    unit: str | None = None
    cpu: _Amount
    never_sleeps: bool = False
    memory: _Amount = 0


class Unit(Frozen):
    """A systemd unit; `asked` marks the unit that the user asked about."""

    name: str
    asked: bool = False
    state: str
    result: str
    journal: tuple[str, ...] = ()


class Apt(Frozen):
    """`files` lists apt source files whose sources all fail; `working` counts the others."""

    errors: tuple[str, ...]
    files: tuple[str, ...]
    working: int


class Evidence(Frozen):
    """Probe results. `unchecked` holds failed checks' errors; `sudo` prefixes root commands."""

    filesystems: tuple[FullFilesystem, ...] = ()
    processes: tuple[Process, ...] = ()
    memory_percent: _Amount = 0
    memory_limit: float = MEMORY_FULL_PERCENT
    io_wait: _Amount = 0
    units: tuple[Unit, ...] = ()
    oom_kills: tuple[str, ...] = ()
    apt: Apt | None = None
    unchecked: dict[str, str] = Field(default_factory=dict)
    sudo: tuple[str, ...] = ()


async def gather(settings: Settings, machine: Machine, *, with_apt: bool, service: str) -> Evidence:
    """Probe a machine. Raises the SSH client's errors, or ToolFailed."""
    user = (await asyncio.to_thread(login, settings, machine)).user
    sudo = () if user == "root" else ("sudo", "-n")
    limits = machine.health.limits
    options = [
        str(LIMITED["disk_used"].limit(settings, limits)),
        "apt" if with_apt else "",
        service,
    ]
    command = await asyncio.to_thread(probes.command, "system", "evidence", *options, user=user)
    ended = await run_bounded(settings, machine, command, seconds=SECONDS, limit=_OUTPUT_LIMIT)
    try:
        own = {"sudo": sudo, "memory_limit": limits.get("memory_used", MEMORY_FULL_PERCENT)}
        return Evidence.model_validate_json(ended.stdout).model_copy(update=own)
    except ValidationError:
        cause = error_output(ended.stderr) or "its output is not valid"
        raise ToolFailed(f"The check on {machine.name} failed: {cause}") from None
