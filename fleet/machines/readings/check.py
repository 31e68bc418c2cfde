"""One health check of one machine."""

from dataclasses import dataclass
from datetime import datetime

from fleet.machines.readings.records import Refusal
from fleet.machines.readings.table import Readings


@dataclass(frozen=True)
class Check:
    """One attempt to reach a machine; successful unless `error` is set.

    With a `refusal`, the machine is on but accepts no new login.
    """

    machine_id: str
    at: datetime
    readings: Readings | None = None
    error: str | None = None
    refusal: Refusal | None = None
