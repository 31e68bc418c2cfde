"""Commands on QEMU's control socket (QMP): screenshots, reset, power."""

import asyncio
import os
from contextlib import suppress
from pathlib import Path

from qemu.qmp import ExecuteError, QMPClient, QMPError

from fleet.base.processes.async_tasks import run_blocking
from standalone.base.errors import DeadlineExceeded, SetupFailed

QMP_SOCKET = "qmp.sock"
"""Name of the control socket in the PC's folder."""

_TIMEOUT = 20.0
_REMEDY = "Check whether the machine is running: ./muster lab list"


def execute(folder: Path, command: str, **arguments: str) -> object:
    """Run a QMP command on the laboratory PC in `folder`, and return its answer. Blocks.

    Raises SetupFailed if QEMU is unreachable or refuses, and DeadlineExceeded if it is silent.
    """
    try:
        return run_blocking(_execute(folder, command, arguments))
    except TimeoutError as error:
        raise DeadlineExceeded(
            f"QEMU in {folder} did not respond within {_TIMEOUT:.0f} s."
        ) from error
    except ExecuteError as error:
        raise SetupFailed(f"QEMU refused {command}: {error}", remedy=_REMEDY) from error
    except (QMPError, OSError, EOFError) as error:
        raise SetupFailed(f"QEMU in {folder} is unreachable: {error}", remedy=_REMEDY) from error


async def _execute(folder: Path, command: str, arguments: dict[str, str]) -> object:
    client = QMPClient()
    # Connect through the folder's descriptor, since a socket's path is limited to 107 bytes.
    descriptor = os.open(folder, os.O_PATH | os.O_DIRECTORY)
    try:
        async with asyncio.timeout(_TIMEOUT):
            await client.connect(f"/proc/self/fd/{descriptor}/{QMP_SOCKET}")
            return await client.execute(command, arguments)
    finally:
        os.close(descriptor)
        with suppress(EOFError, OSError):  # after `quit`, QEMU hangs up first
            await client.disconnect()
