"""The operations that change machines, and their result for each machine."""

from collections.abc import Sequence
from enum import StrEnum
from typing import Any, Literal, Protocol

from pydantic import TypeAdapter

from fleet.messages import translate
from fleet.models import Frozen

RESULTS = "results"
"""The key of the table artifact that holds a run's results."""
SERVICE = r"^[A-Za-z0-9][A-Za-z0-9:_.@-]{0,199}(?![\s\S])"
"""The name of one systemd unit; never an option or a glob."""

Status = Literal["ok", "failed", "skipped"]
Outcome = Literal[
    "installed",
    "already-installed",
    "removed",
    "not-installed",
    "updated",
    "updated-rebooted",
    "updated-reboot-required",
    "rebooted",
    "reboot-not-required",
    "reboot-scheduled",
    "off",
    "off-scheduled",
    "not-answering",
    "not-idle",
    "woken",
    "already-on",
    "restarted",
    "ran",
    "failed",
    "switched-off",
    "not-reached",
    "missed",
]


class Operation(StrEnum):
    """A machine operation. The value names both its flow and its Prefect deployment."""

    INSTALL = "install-packages"
    REMOVE = "remove-packages"
    UPDATE = "update-machines"
    REBOOT = "reboot-machines"
    POWER_OFF = "power-off-machines"
    WAKE = "wake-machines"
    RESTART_SERVICE = "restart-service"
    RUN_COMMAND = "run-command"

    @property
    def deployment(self) -> str:
        return f"{self}/{self}"


class MachineResult(Frozen):
    """What an operation did on one machine. Treat its texts as untrusted.

    `detail` names the packages, the service or the error. `count` is a number of packages. `cut`
    means that a command printed more than `stdout` and `stderr` hold.
    """

    machine: str
    status: Status
    outcome: Outcome
    detail: str = ""
    count: int = 0
    seconds: float = 0.0
    exit_code: int | None = None
    stdout: str = ""
    stderr: str = ""
    cut: bool = False

    @property
    def ok(self) -> bool:
        return self.status == "ok"

    def sentence(self, language: str = "en") -> str:
        return translate(
            f"result-{self.outcome}",
            language,
            machine=self.machine,
            detail=self.detail,
            count=self.count,
            seconds=round(self.seconds),
        )


class _Artifact(Protocol):
    @property
    def key(self) -> str | None: ...
    @property
    def data(self) -> Any: ...


_RESULTS = TypeAdapter(list[MachineResult])


def read_results(artifacts: Sequence[_Artifact]) -> list[MachineResult]:
    """Return the newest results in `artifacts`, which are ordered oldest first; else empty."""
    data = next((each.data for each in reversed(artifacts) if each.key == RESULTS), [])
    return _RESULTS.validate_json(data) if isinstance(data, str) else _RESULTS.validate_python(data)
