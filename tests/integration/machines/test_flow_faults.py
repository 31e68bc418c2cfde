"""What is killed, cancelled or away in the middle of a run: told truly, and healed by Retry."""

import signal
import time
from collections.abc import Iterator
from contextlib import suppress

import psutil
import pytest

from clients.errors import ServiceUnreachable
from fleet.base.processes import marked
from fleet.cluster.jobs.plan_digest import digest_of
from fleet.home import live_runs
from fleet.machines.states import MachineState, ProvisioningState
from netboot.dispatch.reconciler import Reconciler
from standalone.base import locks
from tests.support.flow_plays import (
    COUNTS,
    SLOW,
    WAITS,
    clean_machine,
    private_folders,
    runs_counted,
)
from tests.support.flows import NAME, Stage, playbook
from tests.support.laboratory import inside
from tests.support.operations import enrolled
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(900)]


@pytest.fixture(autouse=True)
def _clean(stage: Stage) -> Iterator[None]:
    """Each test begins with the machine as it was."""
    with clean_machine(stage):
        yield


def test_a_hanging_playbook_shows_no_progress_although_ansible_polls(stage):
    def has_stalled():
        live = live_runs.read(stage.settings.locks_dir).get(run.id)
        return live and time.monotonic() - live.moved_at > 11 and "Hang" in "".join(live.output)

    stage.play(playbook("name: Hang\nansible.builtin.raw: until rm /run/go-on; do sleep 1; done"))
    run, _ = stage.call_home()
    try:
        wait_for("the run to stall", has_stalled, 180)
    finally:
        stage.inside("touch", "/run/go-on")
    assert "COMPLETED" == stage.end_of(run)


STUCK_PACKAGE = r"""
mkdir -p /srv/repo /tmp/p/DEBIAN; cd /tmp/p/DEBIAN
printf 'Package: stuck\nVersion: 1\nArchitecture: all\nMaintainer: a\nDescription: a\n' >control
printf '#!/bin/sh\necho waiting for the database\nsleep infinity\n' >postinst
chmod 755 . postinst; cp control /srv/repo/Packages; cd /srv/repo; dpkg-deb -b /tmp/p stuck.deb
printf 'Filename: ./stuck.deb\nSize: %s\nSHA256: %.64s\n' \
    $(stat -c %s stuck.deb) "$(sha256sum stuck.deb)" >>Packages
rm -rf /etc/apt/sources.list.d/* /var/lib/apt/lists/*
echo 'deb [trusted=yes] copy:/srv/repo ./' >/etc/apt/sources.list; apt-get update
"""


def test_a_hanging_package_shows_its_output_and_times_out(stage: Stage) -> None:
    deployment = stage.api("GET", "/deployments/name/install-packages/install-packages")
    order = {
        "parameters": {"machines": ["pc-stuck"], "packages": ["stuck"]},
        "job_variables": {"env": {"MUSTER_STEP_TIMEOUT": "40"}},
    }
    with enrolled(stage, "pc-stuck") as fleet:
        inside(stage.settings, "pc-stuck", "sh", "-ec", STUCK_PACKAGE)
        made = stage.api("POST", f"/deployments/{deployment['id']}/create_flow_run", order)
        run = stage.orchestrator.run(made["id"])
        assert "FAILED" == stage.end_of(run, 300)
        message = fleet.end_of(run.id).message
    assert "made no progress for 40 s" in message
    assert "Setting up stuck (1) ... | waiting for the database" in message
    assert ": waiting for the database" in stage.log(run)
    stage.wait_for_entry(run)


def test_a_killed_flow_leaves_no_ansible_and_its_retry_completes(stage: Stage) -> None:
    """kill -9 of the flow's process: Crashed, Ansible gone, one entry, then Retry heals."""
    stage.play(playbook(COUNTS, SLOW))
    run, provisioning = stage.call_home()
    stage.wait_for_line(run, "Count the runs")
    stage.ansible_of(run)
    stage.process_of(run).kill()
    wait_for("the end of Ansible", lambda: not stage.leftovers(run))
    assert "CRASHED" == stage.end_of(run)
    assert stage.wait_for_entry(run).open
    wait_for(
        "the job's end",
        lambda: stage.provisioning(provisioning.id).state == ProvisioningState.FAILED,
    )
    assert MachineState.FAILED == stage.machine().state
    # Who watches over Ansible removes it after the last process.
    wait_for("the end of the run's folder", lambda: not private_folders(stage))
    stage.play(playbook(COUNTS))
    stage.wait_for_worker(run)
    stage.orchestrator.retry(run.id)
    wait_for("the retry", lambda: stage.state(run) != "CRASHED")
    assert "COMPLETED" == stage.end_of(run)
    wait_for("the tick", lambda: not stage.entries(run)[0].open)
    assert 1 == len(stage.entries(run))
    assert MachineState.READY == stage.machine().state


def test_a_killed_ansible_fails_the_run(stage: Stage) -> None:
    """kill -9 of ansible-playbook: the run fails at once, is recorded, and leaves nothing."""
    stage.play(playbook(COUNTS, SLOW))
    run, provisioning = stage.call_home()
    stage.wait_for_line(run, "Count the runs")
    stage.ansible_of(run).kill()
    assert "FAILED" == stage.end_of(run)
    assert "killed" in stage.wait_for_entry(run).title
    assert not stage.leftovers(run)
    assert ProvisioningState.FAILED == stage.provisioning(provisioning.id).state


def test_a_terminated_flow_is_a_crash(stage: Stage) -> None:
    """SIGTERM from outside is no cancellation: it is recorded."""
    stage.play(playbook(COUNTS, SLOW))
    run, provisioning = stage.call_home()
    stage.wait_for_line(run, "Count the runs")
    stage.process_of(run).send_signal(signal.SIGTERM)
    assert "CRASHED" == stage.end_of(run)
    assert stage.wait_for_entry(run).open
    assert not stage.leftovers(run)
    wait_for(
        "the job's end",
        lambda: stage.provisioning(provisioning.id).state == ProvisioningState.FAILED,
    )


def test_cancelling_ends_ansible_and_frees_the_machine(stage: Stage) -> None:
    """After a cancellation nothing of the run lives, the lock is free, and no entry is made."""
    stage.play(playbook(COUNTS, SLOW))
    run, provisioning = stage.call_home()
    stage.wait_for_line(run, "Count the runs")
    lock = locks.machine_lock_path(stage.settings.locks_dir, provisioning.machine_id)
    assert locks.is_held(lock)
    began = time.monotonic()
    stage.orchestrator.cancel(run.id)
    assert "CANCELLED" == stage.end_of(run)
    assert time.monotonic() - began < 60
    assert not stage.leftovers(run)
    assert not locks.is_held(lock)
    assert ProvisioningState.CANCELLED == stage.provisioning(provisioning.id).state
    assert not stage.entries(run)
    assert not private_folders(stage)
    stage.play(playbook())
    again, _ = stage.call_home()
    assert "COMPLETED" == stage.end_of(again)


def test_a_run_that_is_cancelled_before_it_begins_does_nothing(stage: Stage) -> None:
    """Its process ends without a word. That it is Cancelled is for the reconciler to say, unless
    the worker knew of the process when it heard of the wish.
    """
    stage.play(playbook(COUNTS))
    # While the engine stands still no run begins, so that PENDING lasts until it is seen.
    stage.engine.suspend()
    try:
        run, _ = stage.call_home()
        wait_for("the worker", lambda: stage.state(run) == "PENDING")
        stage.orchestrator.cancel(run.id)
    finally:
        stage.engine.resume()
    wait_for(
        "its process, or its end",
        lambda: stage.processes_of(run) or stage.state(run) == "CANCELLED",
    )
    wait_for("the end of its process", lambda: not stage.processes_of(run), 60)
    assert 0 == runs_counted(stage)
    assert stage.state(run) in {"CANCELLING", "CANCELLED"}
    assert not stage.entries(run)
    stage.orchestrator.settle(run.id, "CANCELLED", "its process is gone")


def test_an_unreachable_machine_is_tried_again_and_then_recorded(stage: Stage) -> None:
    """Waiting may cure it, so it is tried as often as the settings say, and again on Retry."""
    stage.inside("systemctl", "stop", "ssh")
    run, provisioning = stage.call_home()
    assert "FAILED" == stage.end_of(run)
    assert "did not answer" in stage.wait_for_entry(run).title
    stage.wait_for_line(run, "Automatic retry 2 of 2")
    assert ProvisioningState.FAILED == stage.provisioning(provisioning.id).state
    stage.orchestrator.retry(run.id)
    stage.wait_for_entry(run, attempt=2)
    wait_for("retries", lambda: stage.log(run).count("Automatic retry 2 of 2") == 2)
    stage.inside("systemctl", "start", "ssh")
    stage.orchestrator.retry(run.id)
    wait_for("the retry", lambda: stage.state(run) != "FAILED")
    assert "COMPLETED" == stage.end_of(run)
    wait_for("the ticks", lambda: not any(e.open for e in stage.entries(run)))
    assert [1, 2] == [e.attempt for e in stage.entries(run)]


def test_a_run_that_no_hook_sees_is_recorded_by_the_automation(stage: Stage) -> None:
    """A deployment whose code cannot be loaded: the recorder writes the entry."""
    found = stage.api("GET", "/deployments/name/run-playbook/run-playbook")
    path = f"/deployments/{found['id']}"
    stage.api("PATCH", path, {"entrypoint": "flows.no_such_module.run_playbook"})
    try:
        run = stage.run("run-playbook/run-playbook", {"limit": NAME})
        assert stage.end_of(run) in {"CRASHED", "FAILED"}
        assert stage.wait_for_entry(run).open
    finally:
        stage.api("PATCH", path, {"entrypoint": found["entrypoint"]})
    assert 1 == len(stage.entries(run))


def test_a_job_that_changed_after_its_approval_is_not_deployed(stage: Stage) -> None:
    parameters = {
        "name": "prefect-worker",
        "variables": {"url": "http://127.0.0.1:1/api"},
        "digest": digest_of("the job file that was approved"),
    }
    run = stage.run("deploy-expert/deploy-expert", parameters)
    assert "FAILED" == stage.end_of(run)
    title = stage.wait_for_entry(run).title
    assert "changed after it was approved" in title
    stage.wait_for_line(run, "Step failed: render job")
    wait_for("the task", lambda: stage.orchestrator.unfinished_step(run.id) == "render job")


def newest_engine(stage: Stage) -> psutil.Process:
    """The engine of the run that began last; earlier runs' may still be on their way out."""
    return max(stage.engine.children(), key=psutil.Process.create_time)


@pytest.mark.last
def test_a_run_outlives_the_pre_imported_engine(stage: Stage) -> None:
    """kill -9 of it in the middle of a run: the run completes, and the next begins without it.

    Nothing starts the engine again.
    """
    stage.play(playbook(COUNTS, WAITS))
    run, provisioning = stage.call_home()
    stage.wait_for_line(run, "Count the runs")
    engine = newest_engine(stage)
    assert "prefect.engine" in " ".join(stage.process_of(run).cmdline())
    stage.engine.kill()
    assert engine.is_running()
    stage.inside("touch", "/root/cure")
    assert "COMPLETED" == stage.end_of(run)
    assert ProvisioningState.SUCCEEDED == stage.provisioning(provisioning.id).state
    again, _ = stage.call_home()
    assert "COMPLETED" == stage.end_of(again)
    assert 2 == runs_counted(stage)


@pytest.mark.last
def test_a_run_can_be_cancelled_after_its_worker_died(stage: Stage) -> None:
    """Prefect leaves such a run CANCELLING and at work; the reconciler ends it and its work.

    Nothing starts the worker again.
    """
    stage.play(playbook(COUNTS, SLOW))
    run, provisioning = stage.call_home()
    stage.wait_for_line(run, "Count the runs")
    for process in marked.marked(marked.HOME_MARK, str(stage.settings.home)):
        if ["worker", "start"] == process.cmdline()[3:5]:
            process.kill()
    stage.orchestrator.cancel(run.id)
    settings = stage.settings.model_copy(update={"lost_run_grace": 2.0})
    reconciler = Reconciler(settings, stage.registry, stage.orchestrator)

    def has_ended() -> bool:
        with suppress(ServiceUnreachable):
            reconciler.reconcile()
        return ProvisioningState.CANCELLED == stage.provisioning(provisioning.id).state

    wait_for("the job's end", has_ended)
    assert "CANCELLED" == stage.state(run)
    assert not stage.leftovers(run)
    assert not stage.entries(run)
