"""The steps that undo a call, and how a plan's steps depend on each other."""

from typing import Any

import pytest

from catalogue.entries import operation_of_tool, operations
from catalogue.inverses import inverse_steps
from catalogue.plans import may_enable
from fleet.machines.operations.results import MachineResult


def changed(machine: str, undo: dict[str, Any] | None, step: int = 0) -> MachineResult:
    return MachineResult(machine=machine, status="ok", outcome="ran", undo=undo, step=step)


def step(tool: str, **arguments: object) -> dict[str, Any]:
    return {"tool": tool, "arguments": arguments}


def test_the_inverse_of_an_inverse_is_the_operation() -> None:
    for each in operations().values():
        inverse = operation_of_tool(each.inverse)
        assert (each.tool if each.inverse else None) == (inverse and inverse.inverse)


def test_only_what_changed_is_undone_and_only_there() -> None:
    asked = {"machine": "a,b,c,d", "package": "jq,htop", "force": True, "accept": "job"}
    both, one = {"package": "jq,htop"}, {"package": "jq"}
    results = [changed("a", both), changed("b", None), changed("c", one), changed("d", both)]

    assert [
        step("remove_package", machine="a,d", package="jq,htop"),
        step("remove_package", machine="c", package="jq"),
    ] == inverse_steps("install_package", asked, results)
    assert [] == inverse_steps("install_package", asked, [])


@pytest.mark.parametrize(
    ("call", "expected"),
    [
        (step("power_off", machine="a", when="18:00"), [step("wake_machine", machine="a")]),
        (step("flow_stop_expert", name="web"), [step("start_job", name="web")]),
        (
            step("flow_drain_machine", machine="a"),
            [step("flow_drain_machine", machine="a", back=True)],
        ),
        (step("set_timezone", machine="a", zone="UTC"), []),
        (step("flow_scale_expert", name="web", count=2), []),
        (step("restart_machine", machine="a"), []),
        (step("update_machine", machine="a"), []),
        (step("free_disk_space", machine="a"), []),
        (step("ssh", machine="a", command=["true"]), []),
        (step("machines"), []),
    ],
)
def test_the_inverse_of_a_call_without_results(call: dict[str, Any], expected: object) -> None:
    assert expected == inverse_steps(call["tool"], call["arguments"])


def test_a_plan_is_undone_backwards_as_far_as_it_got() -> None:
    steps = [
        step("set_timezone", machine="a", zone="UTC"),
        step("flow_scale_expert", name="web", count=3),
        step("start_service", machine="a", service="cron"),
    ]
    results = [changed("a", {"zone": "Europe/Rome"}, 1), changed("web", {"count": 1}, 2)]

    assert [
        step("flow_scale_expert", name="web", count=1),
        step("set_timezone", machine="a", zone="Europe/Rome"),
    ] == inverse_steps("run_plan", {"steps": steps}, results)


@pytest.mark.parametrize(
    ("earlier", "later", "expected"),
    [
        ("install-packages", "start-service", True),
        ("run-command", "install-packages", True),
        ("stop-service", "remove-user", True),
        ("start-job", "restart-job", True),
        ("install-packages", "install-packages", False),
        ("reboot-machines", "install-packages", False),
        ("add-to-group", "start-service", False),
        ("restart-job", "restart-job", False),
    ],
)
def test_a_refusal_waits_only_for_a_step_that_can_lift_it(
    earlier: str, later: str, expected: bool
) -> None:
    assert expected is may_enable(operations()[earlier], operations()[later])
