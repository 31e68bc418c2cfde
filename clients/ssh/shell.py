"""Run a command on a machine as root, through SSH."""

import asyncio
from asyncio.subprocess import PIPE

from fleet.errors import SetupFailed
from fleet.host.ssh_logins import login
from fleet.host.ssh_options import connection_error, ssh_command
from fleet.models import Machine
from fleet.settings import Settings

_CONNECTION_FAILED = 255


async def run(settings: Settings, machine: Machine, command: str, given: bytes = b"") -> bytes:
    """Its output; `given` is its input. Raises Unreachable and the like, or SetupFailed."""
    ssh = await asyncio.to_thread(ssh_command, settings, machine)
    user = login(settings, machine).user
    as_root = command if user == "root" else f"sudo --non-interactive {command}"
    process = await asyncio.create_subprocess_exec(
        *ssh, as_root, stdin=PIPE, stdout=PIPE, stderr=PIPE
    )
    output, errors = await process.communicate(given)
    told = errors.decode("utf-8", "replace").strip()
    if process.returncode == _CONNECTION_FAILED:
        raise connection_error(machine, told)
    if process.returncode:
        raise SetupFailed(f"`{command}` failed on {machine.name}: {told[-400:]}")
    return output
