"""Answers about machines use their health, not only their lifecycle state."""

from datetime import UTC, datetime, timedelta

import pytest

from agent_app.tools.machines.sentences import machine_sentence, machines_sentence
from fleet.base.finding import Finding
from fleet.machines.readings.records import Health
from fleet.machines.readings.table import Readings
from fleet.machines.states import MachineState
from tests.unit.machines.test_inventory_view import machine

THEN = datetime.now(UTC) - timedelta(days=2)


def ready(name, **health):
    return machine(name, state=MachineState.READY, ready_at=THEN, health=Health(**health))


def test_problems_come_first_and_a_machine_that_is_down_is_not_ready():
    full = Finding(kind="disk_full", subject="/home", values={"percent": 95})
    fleet = [
        ready("a"),
        ready("b", status="off"),
        ready("c", status="offline", last_seen=THEN, problems=[Finding(kind="offline", text="")]),
        ready("d", status="online", problems=[full]),
    ]
    assert [
        "2 of 4 computers are ready:",
        "- c is offline, last seen 2 days ago",
        "- d is ready",
        "- a is ready; health unknown",
        "- b is switched off on purpose",
    ] == machines_sentence(fleet).splitlines()
    assert "c ist offline, zuletzt gesehen vor 2 Tagen" in machine_sentence(fleet[2], None, "de")


def test_readings_have_an_age_and_a_missing_one_is_left_out():
    online = ready("a", status="online", readings=Readings(at=THEN, load=0, disk_percent=41.2))
    expected = (
        "a load of 0 and uses 41.2 % of its fullest filesystem. That was measured 2 days ago."
    )
    assert expected in machine_sentence(online, None)


@pytest.mark.parametrize(("said", "times"), [(set(), 1), ({("a", "overheating")}, 0)])
def test_a_warning_is_given_once_and_not_after_its_condition(said, times):
    hot = ready("a", status="online", readings=Readings(at=THEN, temperature_celsius=95))
    assert times == machine_sentence(hot, None, "en", said).count("95 °C")
    assert times == machines_sentence([hot], "en", said).count("95 °C")
