"""Cancelled runs, with a real Prefect, worker and sshd. The machine's systemctl is a fake."""

import json
import shutil
from contextlib import closing
from datetime import UTC, datetime

import pytest
from sqlalchemy import update

from agent_app.runs.run_endings import Ending, ending_text
from catalogue.home import own_host
from catalogue.operation import finish
from catalogue.state import Host, HostActor
from clients.prefect.client import Prefect
from fleet.machines.registry import manual_provisioning
from fleet.machines.registry.database import open_registry
from fleet.machines.registry.tables import MachineRow
from netboot.dispatch.reconciler import Reconciler
from standalone.base import locks
from tests.conftest import free_port
from tests.support.agent_prefect import prefect_stage
from tests.support.flows import worker_of
from tests.support.loopback_member import loopback_member
from tests.support.operations import Operations
from tests.support.sample_fleet import add_machine
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.long, pytest.mark.timeout(900)]

FAKE_SYSTEMCTL = """cd {}
case $1 in
    stop) : >begun; until [ -e go ]; do sleep 0.1; done; : >stopped ;;
    show) [ -e stopped ] && state=inactive || state=active
          printf '%s\\n' Id=slow.service LoadState=loaded ActiveState=$state ;;
esac"""


@pytest.fixture(scope="module")
def fleet():
    with prefect_stage(free_port()) as stage:
        settings = stage.settings
        settings.logs_dir.mkdir(exist_ok=True)
        with (
            closing(open_registry(settings.registry_url)) as registry,
            closing(Prefect(settings)) as prefect,
            worker_of(settings, stage.environment),
        ):
            with registry.write() as session:
                for name in "attic-3", "attic-4":
                    add_machine(session, settings, name, hours=1)
            yield Operations(settings, registry, prefect)


@pytest.fixture
def stopping(fleet, tmp_path):
    """Starts a run, and returns once attic-3's systemctl waits for the file `go`."""

    def start(*names):
        run = fleet.start("stop-service", *names, service="slow")
        wait_for("systemctl", (tmp_path / "begun").exists, 300)
        return run

    with loopback_member(fleet.settings, fleet.registry, tmp_path) as member:
        for program in "sleep", "sed":
            (member.programs / program).symlink_to(shutil.which(program))
        member.script("systemctl", FAKE_SYSTEMCTL.format(tmp_path))
        login = fleet.machine("attic-3").model_dump(
            include={"address", "ssh_host_keys", "variables"}
        )
        with fleet.registry.write() as session:
            session.execute(update(MachineRow).filter_by(name="attic-4").values(**login))
        yield start
        (tmp_path / "go").touch()


def cancel(fleet, run):
    """Cancel a run, and return the text of the cancellation's preview."""
    steps = own_host.cancel_run.steps(Host(fleet.settings), run=run)
    preview = next(steps).preview.to("en")
    finish(steps, HostActor())
    return preview


@pytest.mark.parametrize("entrance", ["muster", "prefect"])
def test_a_change_that_cannot_be_stopped_ends_with_its_result(fleet, stopping, tmp_path, entrance):
    run = stopping("attic-3")
    if entrance == "muster":
        assert "on attic-3 has begun and cannot be stopped" in cancel(fleet, run)
    else:  # Prefect's page forces the state
        fleet.prefect.settle(run, "CANCELLING", "")
    waiting = fleet.prefect.run(run)
    assert ("RUNNING", 1) == (waiting.state_type, waiting.run_count)
    assert "CANCELLING" == waiting.shown_state
    (tmp_path / "go").touch()
    ended = fleet.end_of(run)
    assert ("COMPLETED", ["stopped"]) == (ended.state, ended.outcomes)
    assert "had begun before the cancellation" in ended.results[0].sentence()
    assert {"running": False} == fleet.machine("attic-3").variables["common_services"][
        "slow.service"
    ]


def test_no_further_machine_is_started_after_a_cancellation(fleet, stopping, tmp_path):
    lock = locks.machine_lock_path(fleet.settings.locks_dir, fleet.machine("attic-4").id)
    with locks.hold(lock, what="attic-4", timeout=0):
        cancel(fleet, run := stopping("attic-3", "attic-4"))
        (tmp_path / "go").touch()
        ended = fleet.end_of(run)
    assert ("CANCELLED", ["stopped", "not-begun"]) == (ended.state, ended.outcomes)
    told = ending_text(Ending(run=fleet.prefect.run(run), results=tuple(ended.results)))
    assert "slow has stopped on attic-3" in told


def test_a_second_cancellation_does_not_wait(fleet, stopping):
    cancel(fleet, run := stopping("attic-3"))
    assert "will not know its result" in cancel(fleet, run)
    ended = fleet.end_of(run)
    assert ("CANCELLED", ["interrupted"]) == (ended.state, ended.outcomes)
    assert "still going on there" in ended.results[0].sentence()


@pytest.mark.parametrize(("hostname", "state"), [("attic-3", "ready"), ("debian", "failed")])
def test_a_machine_is_asked_after_its_configuration_was_cancelled(fleet, tmp_path, hostname, state):
    machine = fleet.machine("attic-3")
    facts = json.dumps({"name": machine.name, "machine_id": machine.id})
    run = fleet.start("stop-service", "nobody", service="slow")  # any run that ends at once
    fleet.end_of(run)
    fleet.prefect.settle(run, "CANCELLED", "")
    with loopback_member(fleet.settings, fleet.registry, tmp_path) as member:
        member.script("cat", f"echo {hostname}; echo '{facts}'")
        with fleet.registry.write() as session:
            manual_provisioning.started(session, machine.id, run, now=datetime.now(UTC))
        Reconciler(fleet.settings, fleet.registry, fleet.prefect).reconcile()
    assert state == fleet.machine("attic-3").state
