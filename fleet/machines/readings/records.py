"""A machine's health: its status, problems, latest readings and history."""

from datetime import datetime, timedelta
from typing import Any, Literal, NamedTuple, Self

from pydantic import BaseModel, ConfigDict, create_model

from fleet.base.finding import Finding
from fleet.machines.readings.table import WITH_HISTORY, Readings
from fleet.machines.readings.trends import Trends
from fleet.machines.states import MachineState

Status = Literal["online", "offline", "off", "unknown"]
"""`off` means switched off on purpose; `unknown` means not recently checked, or no login."""
RefusalReason = Literal["port", "key", "host_key", "account", "sudo", "other"]
DowntimeKind = Literal["reboot", "off", "asleep"]
TEST_SECONDS = 30.0
"""How long a test notification may take. The API's clients wait longer."""


class _Model(BaseModel):
    model_config = ConfigDict(frozen=True, from_attributes=True)


class Downtime(_Model):
    """Planned downtime. By `until`, a reboot must be over, and a power-off must have happened."""

    kind: DowntimeKind
    by: str
    at: datetime
    until: datetime


class Wake(_Model):
    """The outcome of the last attempt to wake a machine."""

    at: datetime
    succeeded: bool
    seconds: float | None = None


class Refusal(_Model):
    """Why a machine that is on accepts no new login. It `is_lasting` once that is confirmed."""

    reason: RefusalReason
    detail: str
    since: datetime
    is_lasting: bool = False


class Health(_Model):
    """A machine's health. `since` is when `status` last changed.

    The last `readings` are kept during downtime. `detail` explains a failed check or missing
    readings. `failing_since` is when the checks began to fail. Without another check, the status is
    unknown after `valid_until`. `problems` are the findings of the machine's rules, and `pending`
    those that do not count yet. `limits` are the owner's that apply to it, by the reading's name.
    """

    status: Status = "unknown"
    since: datetime | None = None
    first_seen: datetime | None = None
    last_seen: datetime | None = None
    failing_since: datetime | None = None
    valid_until: datetime | None = None
    detail: str | None = None
    readings: Readings = Readings()
    problems: tuple[Finding, ...] = ()
    pending: tuple[Finding, ...] = ()
    limits: dict[str, float] = {}
    trends: Trends = Trends()
    refusal: Refusal | None = None
    downtime: Downtime | None = None
    wake: Wake | None = None
    restarted_units: dict[str, datetime] = {}
    """When Muster last restarted each unit that had failed."""

    def findings(self, now: datetime) -> tuple[Finding, ...]:
        """All findings. A pending one does not count until a check has confirmed it."""
        later = now + timedelta(seconds=1)
        pending = (
            f.model_copy(update={"due": later}) if f.is_due(now) else f for f in self.pending
        )
        return (*self.problems, *pending)

    def as_of(self, now: datetime) -> Self:
        """Return the health, with the status set to unknown if the last check is stale."""
        if self.valid_until is None or now <= self.valid_until:
            return self
        detail = "Not checked recently. Is Muster running?"
        return self.model_copy(
            update={"status": "unknown", "since": self.valid_until, "detail": detail}
        )


class Watched(NamedTuple):
    """What conditions need to know of a machine. It is quicker to read than a `Machine`."""

    id: str
    name: str
    state: MachineState
    ready_at: datetime | None
    labels: dict[str, str]
    health: Health


_MEANS: dict[str, Any] = dict.fromkeys(WITH_HISTORY, (float | None, None))


class Sample(create_model("Means", __base__=_Model, **_MEANS)):
    """Mean readings over the interval that starts at `at`; `online` is a share from 0 to 1."""

    at: datetime
    online: float | None = None


class Energy(_Model):
    """Hours seen online in the last 30 days, and the energy at an assumed constant power."""

    hours_on: float
    assumed_watts: float
    estimated_kwh: float


class History(_Model):
    """Evenly spaced samples, oldest first. An interval without data has None in every reading."""

    machine: str
    step_seconds: int
    samples: tuple[Sample, ...]
    energy: Energy | None


class Sparklines(_Model):
    """The last hour as twelve five-minute averages, oldest first."""

    load: tuple[float | None, ...]
    memory_percent: tuple[float | None, ...]
    disk_percent: tuple[float | None, ...]
    temperature_celsius: tuple[float | None, ...]


class MachineHealth(_Model):
    """One row of the fleet's overview."""

    id: str
    name: str
    state: MachineState
    address: str | None
    labels: dict[str, str]
    groups: tuple[str, ...]
    health: Health
    energy: Energy | None = None
    sparklines: Sparklines | None = None


class FleetSparklines(_Model):
    """Readings from the last hour, oldest first."""

    load: tuple[float | None, ...]
    memory_percent: tuple[float | None, ...]


class FleetRow(_Model):
    """A machine in the fleet list, with readings taken at `readings_at`. None means unknown."""

    id: str
    name: str
    state: MachineState
    address: str | None
    groups: tuple[str, ...]
    status: Status
    since: datetime | None
    last_seen: datetime | None
    problems: tuple[Finding, ...]
    limits: dict[str, float]
    readings_at: datetime | None
    load: float | None
    cores: int | None
    memory_percent: float | None
    disk_percent: float | None
    temperature_celsius: float | None
    reboot_required: bool | None
    pending_updates: int | None
    sparklines: FleetSparklines | None


class Delivery(_Model):
    """The delivery result for one notification URL, identified only by its `number`.

    After a failure, `status` is the service's HTTP status, and `failure` says what went wrong.
    """

    number: int
    service: str
    delivered: bool
    failure: Literal["credentials", "refused", "unanswered", "unknown"] | None = None
    status: int | None = None


class NotificationSetup(_Model):
    """The names of the services that get notifications, such as ntfy."""

    services: tuple[str, ...]
    delay_seconds: float
