"""A machine provisioned by hand, on a real registry: from which states, and how it ends."""

from datetime import UTC, datetime

import pytest

from fleet.machines.records import Machine, Provisioning
from fleet.machines.registry import (
    enrolment,
    events,
    machines,
    manual_provisioning,
    provisionings,
    tokens,
)
from fleet.machines.registry.database import Registry
from fleet.machines.registry.reports import CallHome
from fleet.machines.states import MachineState, ProvisioningState
from standalone.base.errors import IllegalTransition, UnknownMachine
from tests.unit.machines.test_inventory_view import KEY

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
BOOT = "7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a90"


def called_home(registry: Registry) -> Provisioning:
    """The queued provisioning of a machine that has called home."""
    said = CallHome(hostname="node-1", boot_id=BOOT, ssh_host_keys=(KEY,))
    with registry.write() as session:
        machine = machines.add(session, "node-1", now=NOW)
        token = tokens.mint(session, machine, now=NOW, life=3600)
        accepted = enrolment.call_home(session, token, said, peer="10.0.0.7", now=NOW)
    assert isinstance(accepted, enrolment.Accepted)
    return accepted.provisioning


def start(registry: Registry, run: str = "run-1") -> None:
    with registry.write() as session:
        manual_provisioning.started(session, machines.get(session, "node-1").id, run, now=NOW)


def succeed(registry: Registry) -> None:
    with registry.write() as session:
        manual_provisioning.succeeded(session, machines.get(session, "node-1").id, now=NOW)


def end(registry: Registry, run: str = "run-1") -> Machine:
    with registry.write() as session:
        return manual_provisioning.ended(session, "node-1", run, now=NOW, reason="it broke")


def machine(registry: Registry) -> Machine:
    with registry.read() as session:
        return machines.get(session, "node-1")


def test_provisioning_makes_ready_from_every_state_after_the_call(registry: Registry) -> None:
    """Called home, ready, failed and configuring: each can be provisioned, again and again."""
    called_home(registry)
    for before in ("called-home", "ready", "configuring", "failed"):
        if before == "configuring":
            start(registry)
        if before == "failed":
            start(registry)
            end(registry)
        assert before == machine(registry).state
        start(registry)
        assert MachineState.CONFIGURING is machine(registry).state
        succeed(registry)
        assert MachineState.READY is machine(registry).state
        assert machine(registry).reason is None


def test_a_machine_that_never_called_home_is_refused(registry: Registry) -> None:
    """Nothing is known of how to reach it."""
    with registry.write() as session:
        machines.add(session, "node-1", now=NOW)
    with pytest.raises(IllegalTransition, match="node-1 is approved"):
        start(registry)


def test_a_failed_run_fails_its_machine_with_a_reason(registry: Registry) -> None:
    """The timeline names the run that began it."""
    called_home(registry)
    start(registry)
    ended = end(registry)
    assert (MachineState.FAILED, "it broke") == (ended.state, ended.reason)
    with registry.read() as session:
        told = events.timeline(session, ended.id)
    assert {"flow_run_id": "run-1"} == next(e.data for e in told if e.kind == "provisioning")


def test_a_run_fails_only_what_it_provisions_itself(registry: Registry) -> None:
    """One that never began, or began before another, changes nothing; nor one that ended twice."""
    called_home(registry)
    assert MachineState.CALLED_HOME is end(registry).state
    start(registry, "run-1")
    start(registry, "run-2")
    assert MachineState.CONFIGURING is end(registry, "run-1").state
    succeed(registry)
    assert MachineState.READY is end(registry, "run-2").state
    with pytest.raises(UnknownMachine), registry.write() as session:
        manual_provisioning.ended(session, "node-9", "run-1", now=NOW, reason="it broke")


def test_a_provisioning_that_runs_decides_about_the_machine(registry: Registry) -> None:
    """While it does, the end of a run by hand leaves the machine to it."""
    provisioning = called_home(registry)
    start(registry)
    with registry.read() as session:
        assert [("node-1", "run-1")] == [
            (m.name, run) for m, run in manual_provisioning.unfinished(session)
        ]
    with registry.write() as session:
        provisionings.started(session, provisioning.id, "run-of-the-job", now=NOW)
    assert MachineState.CONFIGURING is end(registry).state
    with registry.read() as session:
        assert [] == manual_provisioning.unfinished(session)
    with registry.write() as session:
        provisionings.ended(
            session, provisioning.id, ProvisioningState.FAILED, now=NOW, reason="no"
        )
    assert MachineState.FAILED is machine(registry).state
    succeed(registry)
    assert MachineState.READY is machine(registry).state
