"""A quick reachability check before work that would take minutes to time out."""

import asyncio
import contextlib
import os
import re
import shlex
import signal
from collections.abc import Awaitable, Callable, Sequence

from clients.errors import ServiceUnreachable
from fleet.base.messages import localized
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_options import proxy_command
from standalone.base.errors import MusterError

SECONDS = 2.5
_SSH_PORT = 22
_AT_ONCE = 64
_SHOWN = 5
_MARKS = re.compile("%[%hp]")

Silent = Callable[[str], Awaitable[tuple[str, ...]]]
"""Returns the unreachable machines of a comma-separated list. Raises MachineSilent if all are."""


class MachineSilent(ServiceUnreachable):
    """None of the selected machines is reachable."""

    slug = "machine-silent"
    title = "The machine does not answer"


def unreachable_among(
    settings: Settings, machines: Callable[[], Awaitable[Sequence[Machine]]]
) -> Silent:
    """A function that probes the SSH port of machines in parallel.

    Machines that have not called home are skipped; the flow reports those.
    """

    async def silent(names: str) -> tuple[str, ...]:
        wanted, slots = set(names.split(",")), asyncio.Semaphore(_AT_ONCE)
        chosen = [m for m in await machines() if m.name in wanted and m.can_be_managed]

        async def answers(machine: Machine) -> bool:
            async with slots:
                return await _answers(settings, machine.address or "")

        found = await asyncio.gather(*map(answers, chosen))
        away = tuple(m.name for m, is_on in zip(chosen, found, strict=True) if not is_on)
        if away and len(away) == len(chosen):
            raise unreachable_error(away)
        return away

    return silent


def unreachable_error(names: Sequence[str]) -> MusterError:
    """The MachineSilent error for these machines, in every language."""
    more = len(names) - _SHOWN
    shown = ", ".join(names[:_SHOWN]) + (f" (+{more})" if more > 0 else "")
    return localized(MachineSilent, "ssh-unreachable", names=shown, count=len(names))


async def _answers(settings: Settings, address: str) -> bool:
    """Whether the machine's SSH port accepts connections."""
    proxy = proxy_command(settings.ssh_proxies, address)
    try:
        async with asyncio.timeout(SECONDS):
            if proxy is not None:
                return await _speaks_through(proxy, address)
            _, writer = await asyncio.open_connection(address, _SSH_PORT)
            writer.close()
            return True
    except OSError:
        return False


async def _speaks_through(proxy: str, address: str) -> bool:
    """Whether an SSH banner arrives through a proxy command, run in a shell as ssh does."""
    words = {"%%": "%", "%h": shlex.quote(address), "%p": str(_SSH_PORT)}
    command = "exec " + _MARKS.sub(lambda mark: words[mark[0]], proxy)
    child = await asyncio.create_subprocess_shell(
        command,
        stdin=asyncio.subprocess.PIPE,
        stdout=asyncio.subprocess.PIPE,
        stderr=asyncio.subprocess.DEVNULL,
        start_new_session=True,
    )
    assert child.stdout is not None  # noqa: S101 - it is a pipe
    try:
        return bool(await child.stdout.read(1))
    finally:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(child.pid, signal.SIGKILL)
        await child.communicate()  # which also closes its pipes
