"""Client for QEMU's control socket (QMP): screenshots, reset, power."""

import json
import os
import socket
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from pydantic import BaseModel, ConfigDict, Field, JsonValue

from fleet.errors import DeadlineExceeded, SetupFailed

QMP_SOCKET = "qmp.sock"
"""Name of the control socket in the PC's folder."""

_TIMEOUT = 20.0


class _Error(BaseModel):
    model_config = ConfigDict(frozen=True)

    kind: str = Field(alias="class")
    desc: str


class _Message(BaseModel):
    """A line from QEMU: greeting, event, result or error."""

    model_config = ConfigDict(frozen=True)

    result: JsonValue = Field(default=None, alias="return")
    error: _Error | None = None
    event: str | None = None


class Qmp:
    """A connection to one QEMU process, which accepts only one connection at a time."""

    def __init__(self, connection: socket.socket) -> None:
        self._connection = connection
        self._lines = connection.makefile("rb")
        self._read()  # its greeting
        self._ask("qmp_capabilities")

    def screendump(self, target: Path) -> None:
        """Save a PNG picture of the screen."""
        self._ask("screendump", filename=str(target), format="png")

    def reset(self) -> None:
        """Press the reset button."""
        self._ask("system_reset")

    def press_power(self) -> None:
        """Press the power button. A running system shuts down; firmware ignores it."""
        self._ask("system_powerdown")

    def pull_plug(self) -> None:
        """Cut the power: QEMU exits immediately. Completed disk writes are not lost."""
        self._ask("quit")

    def status(self) -> str:
        """QEMU's state of the machine, such as `running` or `internal-error`."""
        answer = self._ask("query-status")
        return str(answer["status"]) if isinstance(answer, dict) else "unknown"

    def _ask(self, command: str, **arguments: Any) -> JsonValue:
        request = {"execute": command, "arguments": arguments}
        self._connection.sendall(json.dumps(request).encode() + b"\n")
        while (answer := self._read()).event is not None:
            pass
        if answer.error is not None:
            raise SetupFailed(
                f"QEMU refused {command}: {answer.error.desc}",
                remedy="Check the machine's state: ./muster lab list",
            )
        return answer.result

    def _read(self) -> _Message:
        line = self._lines.readline()
        if not line:
            raise SetupFailed(
                "QEMU closed the connection.",
                remedy="Check whether the machine is running: ./muster lab list",
            )
        return _Message.model_validate_json(line)


@contextmanager
def control(folder: Path, timeout: float = _TIMEOUT) -> Iterator[Qmp]:
    """A connection to the laboratory PC in `folder`; `timeout` is in seconds per response.

    Raises SetupFailed if QEMU is unreachable, and DeadlineExceeded if it does not respond in time.
    """
    with socket.socket(socket.AF_UNIX) as connection:
        connection.settimeout(timeout)
        try:
            _connect(connection, folder)
            yield Qmp(connection)
        except TimeoutError as error:
            raise DeadlineExceeded(
                f"QEMU in {folder} did not respond within {timeout:.0f} s."
            ) from error
        except OSError as error:
            raise SetupFailed(
                f"QEMU in {folder} is unreachable: {error.strerror}.",
                remedy="Check whether the machine runs: ./muster lab list",
            ) from error


def _connect(connection: socket.socket, folder: Path) -> None:
    """Connect through the folder's descriptor, since a socket's path is limited to 107 bytes."""
    descriptor = os.open(folder, os.O_PATH | os.O_DIRECTORY)
    try:
        connection.connect(f"/proc/self/fd/{descriptor}/{QMP_SOCKET}")
    finally:
        os.close(descriptor)
