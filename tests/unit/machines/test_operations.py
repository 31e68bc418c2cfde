"""Decisions of operations: impact, order, sleep, unattended reboots, and apt's output."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from fleet.cluster.impact import next_to_roll
from fleet.cluster.servers import is_shut_down
from fleet.machines.operations import apt
from fleet.machines.operations.power import SleepPlanner, due_reboots, magic_packet, may_sleep
from fleet.machines.operations.units import SERVICE
from fleet.machines.readings.records import Downtime, Health, Wake
from fleet.machines.readings.table import Readings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import ConfigurationFailed, MirrorUnreachable, PackagesLocked

NOW = datetime(2026, 12, 1, 0, 10, tzinfo=UTC)
HOUR = timedelta(hours=1)
ASLEEP = Downtime(kind="asleep", by="Muster", at=NOW, until=NOW)


def machine(name: str = "d", labels: dict[str, str] | None = None, **health: object) -> Machine:
    usual = {
        "status": "online",
        "readings": Readings(users=0),
        "wake": Wake(at=NOW - HOUR, succeeded=True),
    }
    return Machine.model_construct(
        id=name,
        name=name,
        state=MachineState.READY,
        hardware=None,
        labels={"cluster": "client"} if labels is None else labels,
        health=Health.model_validate(usual | health),
    )


@pytest.mark.parametrize(("interrupted", "expected"), [([], "ebcad"), (["c"], "cebad")])
def test_leader_and_control_node_come_last(interrupted: list[str], expected: str) -> None:
    waiting = [*(machine(name, {"cluster": "server"}) for name in "abc"), *map(machine, "de")]
    order = ""
    while rest := [each for each in waiting if each.name not in order]:
        order += next_to_roll(rest, interrupted=interrupted, leaders=["a"], control_node="d").name
    assert expected == order


@pytest.mark.parametrize(
    "kept",
    [
        machine(labels={"cluster": "server"}),
        machine(labels={}),
        machine(labels={"cluster": "client", "sleep": "never"}),
        machine(wake=None),
        machine(wake=Wake(at=NOW, succeeded=False)),
        machine(readings=Readings(users=1)),
        machine(readings=Readings(users=None)),
        machine(status="unknown"),
    ],
)
def test_machines_that_never_sleep(kept: Machine) -> None:
    assert may_sleep(machine())
    assert not may_sleep(kept)


def test_work_resets_the_idle_time() -> None:
    planner, fleet = SleepPlanner(), [machine()]
    due = [
        planner.to_sleep(fleet, busy, set(), HOUR, NOW + hours * HOUR)
        for hours, busy in enumerate([[], ["d"], [], []])
    ]
    assert [[], [], [], fleet] == due


def test_a_job_that_did_not_fit_does_not_wake_the_machine_again() -> None:
    planner, sleeper = SleepPlanner(), machine(downtime=ASLEEP)
    assert planner.to_sleep([machine()], [], {"huge"}, timedelta(), NOW)
    assert planner.to_wake([sleeper], {"huge"}, NOW) is None
    assert sleeper == planner.to_wake([sleeper], {"huge", "web"}, NOW)


def test_only_sleeping_machines_are_woken_and_one_at_a_time() -> None:
    wake, sleeper = SleepPlanner().to_wake, machine(downtime=ASLEEP)
    off = machine("a", downtime=ASLEEP.model_copy(update={"kind": "off"}))
    broken = machine("b", downtime=ASLEEP, wake=Wake(at=NOW, succeeded=False))
    woken = machine("c", wake=Wake(at=NOW, succeeded=True))
    assert wake([sleeper], set(), NOW) is None
    assert wake([off, broken], {"web"}, NOW) is None
    assert wake([woken, sleeper], {"web"}, NOW) is None
    assert sleeper == wake([woken, sleeper], {"web"}, NOW + HOUR)


@pytest.mark.parametrize(
    ("at", "required", "is_due"),
    [
        ("00:00", True, True),
        ("23:30", True, True),
        ("now", True, True),
        ("00:00", False, False),
        ("00:11", True, False),
        ("22:00", True, False),
        ("25:00", True, False),
        (None, True, False),
    ],
)
def test_unattended_reboots(at: str | None, required: bool, is_due: bool) -> None:
    readings = Readings(auto_reboot_at=at, reboot_required=required)
    fleet = [machine(name, readings=readings) for name in "ab"]
    assert ([fleet] if is_due else []) == list(due_reboots(fleet, NOW).values())


@pytest.mark.parametrize(("second", "expected"), [("off", True), ("offline", False)])
def test_a_cluster_that_is_off_on_purpose(second: str, expected: bool) -> None:
    states = ("off", second, "online")
    assert expected == is_shut_down([machine("a", {"cluster": "server"}, status=s) for s in states])


def test_magic_packet() -> None:
    assert "ff" * 6 + "02000a0b0c0d" * 16 == magic_packet("02:00:0a:0b:0c:0d").hex()


@pytest.mark.parametrize("name", ["", "-y", "a b", "vim;id", "vim*", "vim\n", "../vim"])
def test_options_and_patterns_are_no_names(name: str) -> None:
    assert not re.search(apt.PACKAGE, name)
    assert not re.search(SERVICE, name)


@pytest.mark.parametrize(
    ("output", "kind"),
    [
        ("E: Could not get lock /var/lib/apt/lists/lock\nE: Unable to lock", PackagesLocked),
        ("E: Failed to fetch x\nE: Some index files failed to download.", MirrorUnreachable),
        ("E: Unable to locate package x", ConfigurationFailed),
        ("", ConfigurationFailed),
    ],
)
def test_only_transient_apt_errors_are_retried(output: str, kind: type) -> None:
    assert kind is type(apt.error_in(output))


@settings(derandomize=True, deadline=None)
@given(st.text(), st.integers(0, 9999), st.integers(0, 9999))
def test_apt_output_with_any_noise(noise: str, upgraded: int, new: int) -> None:
    output = f"{noise}\n{upgraded} upgraded, {new} newly installed, 0 to remove\nE: {noise}"
    assert upgraded + new == apt.report_in(output).changes
    assert not re.search(r"[\x00-\x1f]", str(apt.error_in(output)))
