"""What the reconciler and the outbox decide."""

from datetime import UTC, datetime, timedelta

import pytest

from clients.prefect.failures import attempts, can_begin_again, never_began
from clients.prefect.responses import FlowRun, RunState
from fleet.machines.records import Provisioning
from fleet.machines.states import ProvisioningState
from netboot.dispatch import outbox
from netboot.dispatch.reconciler import (
    is_for_its_hook,
    is_forgotten,
    is_stray,
    lost_state,
    provisioning_end,
)

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)


def change(kind: str, age: float = 100.0, message: str | None = None) -> RunState:
    at = NOW - timedelta(seconds=age)
    return RunState(id=f"{kind}-{age}", type=kind, name=kind.title(), message=message, timestamp=at)


def run(kind: str, age: float = 100.0, message: str | None = None) -> FlowRun:
    return FlowRun(id="r", name="lab-1-7f0c2c0e", state=change(kind, age, message))


@pytest.mark.parametrize(
    ("kind", "age", "held", "expected"),
    [
        ("RUNNING", 100, False, "CRASHED"),
        ("PENDING", 130, False, "CRASHED"),
        ("PENDING", 100, False, None),
        ("CANCELLING", 100, False, "CANCELLED"),
        ("RUNNING", 100, True, None),
        ("RUNNING", 29, False, None),
        ("PENDING", 0, False, None),
    ],
)
def test_a_run_without_a_process_is_lost(
    kind: str, age: float, held: bool, expected: str | None
) -> None:
    """Only a run whose lock is free for longer than the grace is settled."""
    assert expected == lost_state(run(kind, age), held=held, now=NOW, grace=30)


@pytest.mark.parametrize(
    ("kind", "age", "expected"),
    [
        ("COMPLETED", 100, True),
        ("FAILED", 100, True),
        ("CANCELLED", 100, True),
        ("COMPLETED", 10, False),
        ("RUNNING", 100, False),
        ("CANCELLING", 100, True),
        ("CANCELLING", 10, False),
    ],
)
def test_a_process_whose_run_ended_is_stray(kind: str, age: float, expected: bool) -> None:
    """A run that was ended by decree, or cancelled and not heard, must not go on working."""
    assert expected == is_stray(run(kind, age), now=NOW, grace=30)


@pytest.mark.parametrize(
    ("kind", "expected"),
    [
        ("FAILED", ProvisioningState.FAILED),
        ("CRASHED", ProvisioningState.FAILED),
        ("COMPLETED", ProvisioningState.FAILED),
        ("CANCELLED", ProvisioningState.CANCELLED),
        ("RUNNING", None),
        ("SCHEDULED", None),
        ("PENDING", None),
        ("PAUSED", None),
        ("CANCELLING", None),
    ],
)
def test_a_provisioning_ends_with_its_run(kind: str, expected: ProvisioningState | None) -> None:
    """A provisioning that the registry believes unfinished follows its run's final state."""
    end = provisioning_end(run(kind))
    assert expected == (None if end is None else end[0])


def test_a_provisioning_whose_run_is_gone_says_how_to_go_on() -> None:
    """A deleted run does not leave its provisioning running for ever."""
    end = provisioning_end(None)
    assert end is not None
    assert ProvisioningState.FAILED == end[0]
    assert "muster runs retry" in end[1]


@pytest.mark.parametrize(
    ("state", "attempts", "age", "expected"),
    [
        (ProvisioningState.SUBMITTED, 0, None, True),
        (ProvisioningState.SUBMITTED, 1, 100, False),
        (ProvisioningState.RUNNING, 1, 100, True),
        (ProvisioningState.RUNNING, 1, 10, False),
        (ProvisioningState.RUNNING, 3, 100, False),
        (ProvisioningState.QUEUED, 0, None, False),
    ],
)
def test_a_run_that_a_power_cut_cost_prefect_is_made_again(
    state: ProvisioningState, attempts: int, age: float | None, expected: bool
) -> None:
    """The host booted 50 seconds ago. A run that has begun since then was deleted by a person."""
    started = None if age is None else NOW - timedelta(seconds=age)
    provisioning = Provisioning.model_construct(state=state, attempts=attempts, started_at=started)
    booted = NOW - timedelta(seconds=50)
    assert expected == is_forgotten(provisioning, None, booted=booted)
    assert not is_forgotten(provisioning, run("SCHEDULED"), booted=booted)


@pytest.mark.parametrize(
    ("kinds", "began", "age", "expected"),
    [
        ("SCHEDULED PENDING CRASHED", 0, 1, True),
        ("SCHEDULED PENDING CRASHED SCHEDULED PENDING CRASHED", 0, 1, True),
        (
            "SCHEDULED PENDING CRASHED SCHEDULED PENDING CRASHED SCHEDULED PENDING CRASHED",
            0,
            1,
            False,
        ),
        ("SCHEDULED PENDING RUNNING CRASHED", 1, 1, False),
        ("SCHEDULED PENDING CRASHED", 0, 3600, False),
        ("SCHEDULED CRASHED", 0, 1, False),
        ("SCHEDULED PENDING CANCELLED", 0, 1, False),
    ],
)
def test_a_run_that_never_began_is_tried_again(
    kinds: str, began: int, age: float, expected: bool
) -> None:
    """Twice, soon, and only if its worker could not start it."""
    history = [change(kind, age) for kind in kinds.split()]
    ended = run(history[-1].type, age).model_copy(update={"run_count": began})
    assert expected == (never_began(ended, now=NOW) and can_begin_again(history))


@pytest.mark.parametrize(("age", "expected"), [(0, True), (19, True), (20, False), (-60, False)])
def test_a_new_failure_is_left_to_its_hook(age: float, expected: bool) -> None:
    """The hook knows the failed step. After a clock was set back, nothing waits for ever."""
    assert expected == is_for_its_hook(run("FAILED", age), NOW)


def test_attempts_are_counted_over_the_whole_history() -> None:
    """A retry does not hide the failure before it; two reports of one failure are one attempt."""
    kinds = "SCHEDULED PENDING RUNNING FAILED CRASHED SCHEDULED RUNNING CRASHED RUNNING COMPLETED"
    history = [change(kind, 100 - n) for n, kind in enumerate(kinds.split())]
    assert [(1, "FAILED"), (2, "CRASHED")] == [(n, s.type) for n, s in attempts(history)]


def test_a_run_knows_its_machine() -> None:
    """One machine tag names the machine; none or several name nobody."""
    tagged = [(), ("machine:lab-1",), ("a", "machine:lab-1"), ("machine:a", "machine:b")]
    found = [FlowRun(id="r", name="n", tags=tags).machine for tags in tagged]
    assert ["-", "lab-1", "lab-1", "-"] == found


def test_the_outbox_backs_off_within_bounds() -> None:
    """Waits double from half a second and never exceed twenty."""
    assert [0.5, 1, 2, 4, 8, 16, 20, 20] == [outbox.backoff(n) for n in range(1, 9)]


@pytest.mark.parametrize(
    ("arrivals", "expected"),
    [
        ([], False),
        ([10.0] * 19, False),
        ([10.0] * 20, True),
        ([9.0] * 30, False),
        ([9.4] + [10.0] * 19, False),
        ([1.0] * 30 + [9.6] * 20, True),
    ],
)
def test_a_surge_is_many_provisionings_in_a_moment(arrivals: list[float], expected: bool) -> None:
    """Twenty provisionings within half a second, judged by the newest alone."""
    assert expected == outbox.is_surge(arrivals, 10.0)
