"""The responses of Prefect's REST API, with only the fields that Muster uses."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any

from pydantic import BaseModel, ConfigDict, Field

from fleet.home.todo import SEVERAL
from standalone.base.errors import PreviewOutdated

MACHINE_TAG = "machine:"

FINAL_STATES = frozenset({"COMPLETED", "FAILED", "CRASHED", "CANCELLED"})
FAILED_STATES = frozenset({"FAILED", "CRASHED"})
# A worker has taken the run and it has not ended, so it should have a process.
LIVE_STATES = frozenset({"PENDING", "RUNNING", "CANCELLING"})
FINISHING = "Finishing"
"""The name of the RUNNING state of a cancelled run that waits for its machines."""


class PrefectAnswer(BaseModel):
    model_config = ConfigDict(frozen=True, extra="ignore")


class WorkPool(PrefectAnswer):
    is_paused: bool


class Worker(PrefectAnswer):
    last_heartbeat_time: datetime
    heartbeat_interval_seconds: int | None = None


class RunState(PrefectAnswer):
    """One state in a run's history. `type` is Prefect's state type, such as RUNNING."""

    id: str = ""
    type: str
    name: str
    message: str | None = None
    timestamp: datetime

    @property
    def is_cancellation(self) -> bool:
        return self.type in {"CANCELLING", "CANCELLED"} or self.name == FINISHING


class FlowRun(PrefectAnswer):
    """A flow run; `flow` and `deployment` are names, empty when they are unknown."""

    id: str
    name: str
    flow_id: str = ""
    flow: str = ""
    deployment_id: str | None = None
    deployment: str = ""
    parameters: dict[str, Any] = Field(default_factory=dict)
    tags: tuple[str, ...] = ()
    run_count: int = 0
    idempotency_key: str | None = None
    parent_task_run_id: str | None = None
    created: datetime | None = None
    expected_start_time: datetime | None = None
    start_time: datetime | None = None
    state: RunState | None = None

    @property
    def state_type(self) -> str:
        return self.state.type if self.state else "SCHEDULED"

    @property
    def is_being_cancelled(self) -> bool:
        return self.state is not None and self.state.is_cancellation and not self.has_ended

    @property
    def shown_state(self) -> str:
        """Its state type for people: a run that waits for its machines is CANCELLING too."""
        return "CANCELLING" if self.is_being_cancelled else self.state_type

    @property
    def is_operation(self) -> bool:
        """Whether it performs an operation of the catalogue. Runs get their deployment's tags."""
        return "operation" in self.tags

    @property
    def has_ended(self) -> bool:
        return self.state_type in FINAL_STATES

    @property
    def is_outdated(self) -> bool:
        """Whether it failed because it found another state than its preview saw."""
        message = self.state.message if self.state and self.state_type == "FAILED" else None
        return (message or "").split(": ")[1:2] == [PreviewOutdated.__name__]

    @property
    def machine(self) -> str:
        """The machine's name from the run's tags; `-` if there is none or more than one."""
        return machine_of(self.tags)


class LogLine(PrefectAnswer):
    """One line of a run's log. `level` and `name` are those of Python's logging."""

    timestamp: datetime
    level: int
    message: str
    name: str = ""


class DeploymentSchedule(PrefectAnswer):
    """A deployment's schedule as Prefect stores it."""

    id: str
    created: datetime
    slug: str | None = None
    active: bool = True
    schedule: dict[str, Any]
    parameters: dict[str, Any] = Field(default_factory=dict)


class Schedule(PrefectAnswer):
    """A scheduled operation; a one-off has no `cron`. `parameters` are those of the flow."""

    id: str
    deployment: str
    deployment_id: str
    parameters: dict[str, Any]
    cron: str | None = None
    timezone: str
    next_run: datetime | None
    active: bool = True

    @property
    def short_id(self) -> str:
        """The id's suffix. Run ids start with a timestamp, so their prefixes are not unique."""
        return self.id[-8:]

    @property
    def machines(self) -> tuple[str, ...]:
        return tuple(self.parameters.get("machines", ()))


class Deployment(PrefectAnswer):
    """A deployment. `parameters` is the JSON schema of its parameters."""

    id: str
    name: str
    flow_id: str = ""
    flow: str = ""
    description: str | None = None
    paused: bool = False
    schedules: tuple[DeploymentSchedule, ...] = ()
    tags: tuple[str, ...] = ()
    parameters: dict[str, Any] = Field(
        default_factory=dict, validation_alias="parameter_openapi_schema"
    )

    @property
    def path(self) -> str:
        return f"{self.flow}/{self.name}"


class Artifact(PrefectAnswer):
    """An artifact of a run. `data` is a number for type progress, text for type markdown."""

    flow_run_id: str
    key: str | None = None
    type: str | None = None
    description: str | None = None
    data: Any = None
    updated: datetime


def machine_tags(names: Sequence[str]) -> list[str]:
    """Return the Prefect tags for a flow run that targets these machines."""
    return [f"{MACHINE_TAG}{name}" for name in names]


def machine_of(tags: Sequence[str]) -> str:
    """The machine in a run's tags, or `-` if there is none or more than one."""
    named = [tag.removeprefix(MACHINE_TAG) for tag in tags if tag.startswith(MACHINE_TAG)]
    return named[0] if len(named) == 1 else SEVERAL
