"""Runs the parsers on a file, in the sandbox if this computer has one."""

import logging
import sys
from pathlib import Path

from agent_app.sandbox.sandbox import Execution, Limits, own_python, run_in_sandbox
from agent_app.sandbox.service import run_in_service
from fleet.base.processes.children import Ended, run_child
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT

_PARSERS = "agent_app/documents/parsers"
_FILE = "file"

log = logging.getLogger(__name__)


async def run_parser(kind: str, data: bytes, limits: Limits, socket: Path | None) -> Ended:
    """Parse a file of the format `kind`. `socket` is that of the sandbox's service, if any.

    Raises SetupFailed or ToolFailed if that service fails.
    """

    def arguments(path: str) -> tuple[str, ...]:
        bounds = (str(limits.memory), str(int(limits.seconds)))
        return ("-P", "-m", _PARSERS.replace("/", "."), kind, path, *bounds)

    sources = {f"{_PARSERS}/{each.name}": each.read_bytes() for each in _sources()}
    execution = Execution(
        command=(*own_python(), *arguments(_FILE)),
        program=b"",
        files={**sources, _FILE: data},
        needs_own_python=True,
    )
    if socket:
        return (await run_in_service(socket, execution, limits)).ended
    try:
        return (await run_in_sandbox(execution, limits)).ended
    except SetupFailed as error:
        log.warning("A file is parsed outside the sandbox, under its limits: %s", error.detail)
    environment = {"PYTHONPATH": str(PRODUCT)}
    command = [sys.executable, *arguments("-")]
    return await run_child(
        command, timeout=limits.seconds, limit=limits.output, stdin=data, environment=environment
    )


def _sources() -> list[Path]:
    return sorted((PRODUCT / _PARSERS).glob("*.py"))
