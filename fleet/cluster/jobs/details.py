"""What a job's page shows beyond its state."""

from datetime import datetime
from typing import Literal

from pydantic import Field

from fleet.base.frozen import Frozen


class Source(Frozen):
    """What a version was made from: its file and HCL variable file, else Nomad's JSON of it."""

    job: str
    version: int
    text: str
    variables: str = ""
    is_original: bool = True


class Version(Frozen):
    """`diff` compares it with the version before. A stable version has been healthy.

    Only an application's has an `edition`, which is its version in a store, or `is_rollback`.
    """

    number: int
    at: datetime
    is_stable: bool = False
    is_stopped: bool = False
    diff: tuple[str, ...] = ()
    edition: str = ""
    is_rollback: bool = False


class TaskEvent(Frozen):
    at: datetime
    machine: str
    allocation: str
    task: str
    kind: str
    message: str
    is_failure: bool


class Detour(Frozen):
    """The name leads to this service and port, because the port `guess` speaks no HTTP."""

    service: str = Field(pattern=r"^[\w.-]{1,200}$")
    port: int
    guess: int


class Usage(Frozen):
    """What a running task uses and has reserved. The use is None if its machine does not say.

    An application has a row for each container, with `health`. They share one reservation. If
    one `has_failed`, it is not worth waiting for. One `is_down` if it does not work although the
    application's start is over. One that is slow to start, but has not crashed, has
    `starting_minutes`.
    """

    machine: str
    allocation: str
    task: str
    cpu_mhz: float | None
    cpu_reserved_mhz: int
    memory_bytes: int | None
    memory_reserved_bytes: int
    health: Literal["", "starting", "healthy", "unhealthy", "dead", "done"] = ""
    starting_minutes: int = 0
    detour: Detour | None = None
    trouble: str = Field(default="", exclude=True)
    has_failed: bool = Field(default=False, exclude=True)
    is_down: bool = Field(default=False, exclude=True)
