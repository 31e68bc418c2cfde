"""When a repeated diagnosis may say that a fault is gone."""

from datetime import UTC, datetime
from typing import Any

import pytest

from agent_app.runs.tasks import Fault
from agent_app.tools.troubleshooting.verdict import verdict

DISK = {"kind": "disk", "cause": "Full.", "about": "nas", "subject": "/", "is_cause": True}
UNIT = DISK | {"kind": "unit", "subject": "cups.service"}
HEAT = DISK | {"kind": "heat", "subject": "", "is_measured": False}
JOB = DISK | {"kind": "job", "subject": "web", "at": "2025-01-01T00:00Z"}


@pytest.mark.parametrize(
    ("fault", "data", "state"),
    [
        (DISK, {}, "verified"),
        (DISK | {"is_cause": False}, {}, "verified"),
        (DISK, {"findings": [DISK]}, "broken"),
        (DISK, {"findings": [DISK | {"subject": "/srv"}]}, "broken"),
        (DISK, {"findings": [DISK | {"is_measured": False}]}, "verified"),
        (DISK, {"findings": [{"kind": "unreachable", "cause": "Off."}]}, "broken"),
        (DISK, {"examined": []}, "unverified"),
        (UNIT, {}, "unverified"),
        (UNIT, {"running": ["cups.service"], "findings": [DISK]}, "verified"),
        (HEAT, {"findings": [HEAT]}, "unverified"),
        (JOB, {"findings": [JOB]}, "broken"),
        (JOB, {"findings": [JOB], "running": ["web"]}, "verified"),
        (JOB, {"findings": [JOB | {"at": "2027-01-01T00:00Z"}], "running": ["web"]}, "broken"),
    ],
)
def test_verdicts(fault: dict[str, Any], data: dict[str, Any], state: str) -> None:
    since = datetime(2026, 1, 1, tzinfo=UTC)
    found = verdict(Fault(**fault), {"examined": ["nas"]} | data, since, "en")
    assert state == found.state
    assert (state == "verified" and fault["is_cause"]) == found.text.startswith("It works again.")
    assert (fault is HEAT) == found.may_lag
