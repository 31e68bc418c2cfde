"""A job's volume outlives its machine, on a laboratory cluster. The tests run in order."""

import json
import os
import signal
import subprocess
import sys
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from typing import Any

import pytest

from fleet.backups.repository import repository_of
from fleet.base.host.namespaces import connect
from fleet.cluster import drains, volumes
from fleet.cluster.servers import is_server
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.registry import health
from lab import machine as laboratory
from lab.addresses import lab_names
from runtime.opening import known_machines, registry
from runtime.up.laboratory.machines import laboratory_settings
from tasks.backups.restore_volumes import restore_missing
from tasks.backups.save_volumes import save_volume
from tasks.backups.volumes.jobs import VolumeJobs
from tests.support.backups import await_first_backup, keep_kit, stop_hourly_backups
from tests.support.cluster_up import Muster, muster_up, settings_of
from tests.support.laboratory import inside
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1800)]

SECONDS = 300.0


@dataclass(frozen=True)
class Lab:
    """The volume `data` begins on `client`."""

    settings: Settings
    run: Muster
    server: str
    client: str

    def muster(self, *arguments: str, code: int = 0) -> str:
        done = self.run(*arguments)
        assert code == done.returncode, done.stdout + done.stderr
        return done.stdout + done.stderr

    def json(self, *arguments: str) -> Any:
        return json.loads(self.run(*arguments, "--json").stdout)

    def volumes(self) -> list[tuple[str, str, str]]:
        return [(v["name"], v["machine"], v["state"]) for v in self.json("volume", "list")]

    def shell(self, name: str, script: str) -> str:
        return inside(self.settings, name, "sh", "-c", f"{script}; true").strip()

    def machine(self, name: str) -> Any:
        return next(each for each in known_machines(self.settings) if each.name == name)

    def member(self, name: str) -> Any:
        return next(m for m in self.json("cluster", "status")["members"] if m["name"] == name)

    def served(self, name: str, file: str = "note") -> str:
        """What the job on this machine serves; empty if nothing answers."""
        netns, address = lab_names(self.settings.home).netns, self.machine(name).address
        with suppress(OSError), connect(netns, address, 8080, timeout=20) as connection:
            connection.sendall(f"GET /{file} HTTP/1.0\r\n\r\n".encode())
            answer = b"".join(iter(lambda: connection.recv(4096), b""))
            return answer.partition(b"\r\n\r\n")[2].decode().strip()
        return ""

    def await_served(self, name: str, file: str = "note") -> str:
        return wait_for(f"the job on {name}", lambda: self.served(name, file), SECONDS)


@pytest.fixture(scope="module")
def lab(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Lab]:
    folder = tmp_path_factory.mktemp("volumes")
    with settings_of(folder / "home") as base:
        # `notes` must be watched for longer than the 3 s after which it crashes on bad files.
        changes = {"agent": False, "site": base.home / "site", "wait_scale": 0.3}
        settings = base.model_copy(update=changes)
        with muster_up(settings, 2) as run:
            client, server = (m.name for m in sorted(known_machines(settings), key=is_server))
            made = Lab(laboratory_settings(settings), run, server, client)
            made.muster("backup", "setup", str(folder / "repository"))
            keep_kit(made.muster)
            stop_hourly_backups(made.muster)
            variables = settings.site / "inventory" / "host_vars"
            variables.mkdir(exist_ok=True)
            (variables / f"{client}.yaml").write_text("nomad_host_volumes: {data: /srv/data}\n")
            made.muster("cluster", "create", "--yes")
            made.shell(client, "echo first >/srv/data/note")
            assert "has no backup" in made.muster("volume", "restore", "data", "--yes", code=1)
            made.muster("job", "deploy", "notes", "--yes")
            await_first_backup(made.settings, f"{client}/data", SECONDS)
            yield made


def test_a_backup_runs_the_jobs_command_and_stops_it_meanwhile(lab: Lab) -> None:
    starts = lab.await_served(lab.client, "starts")
    assert f"data on {lab.client} is in backup" in lab.muster("backup", "create")
    assert f"{starts}\nstarted" == lab.await_served(lab.client, "starts")
    assert "first" == lab.served(lab.client, "dump")


def test_a_backup_retries_while_the_server_restarts_nomad(lab: Lab, monkeypatch) -> None:
    mounts = VolumeJobs.mounts

    def start_nomad_afterwards(jobs: VolumeJobs):
        try:
            return mounts(jobs)
        finally:
            lab.shell(lab.server, "systemctl start --no-block nomad")

    monkeypatch.setattr(VolumeJobs, "mounts", start_nomad_afterwards)
    assert "active" != lab.shell(lab.server, "systemctl stop nomad; systemctl is-active nomad")
    outcome = save_volume(lab.settings, "data")
    assert outcome.backup, outcome.failure
    assert "first" == lab.await_served(lab.client)


def test_a_deployment_waits_for_the_machine_that_a_backup_has_drained(lab: Lab) -> None:
    web = lab.settings.site / "nomad" / "probed.nomad.j2"  # it needs both machines
    web.write_text(web.read_text().replace("8080", "8081"))
    (volume,) = volumes.read(lab.settings).volumes
    with VolumeJobs(lab.settings, known_machines(lab.settings), volume).stopped():
        deploying = subprocess.Popen(
            [sys.executable, "-P", "-m", "cli", "job", "deploy", "probed", "--yes"],
            env=os.environ | lab.settings.to_environment(),
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        has_waited = any(f"Waiting for {lab.client}" in line for line in deploying.stdout)
    output, _ = deploying.communicate()
    assert (True, 0) == (has_waited, deploying.returncode), output
    lab.muster("job", "stop", "web", "--yes", "--force")
    assert "first" == lab.await_served(lab.client)


def test_the_job_starts_again_after_its_backup_is_killed(lab: Lab) -> None:
    before = [each["id"] for each in lab.json("volume", "list", "data")]
    command = [sys.executable, "-P", "-m", "cli", "backup", "create"]
    # This fake restic hangs, so the job is still stopped when the backup dies.
    fake = "printf '#!/bin/sh\\ntouch /run/reading; exec sleep 60\\n' >/usr/local/bin/restic"
    lab.shell(lab.client, f"{fake}; chmod +x /usr/local/bin/restic")
    with subprocess.Popen(
        command, env=os.environ | lab.settings.to_environment(), start_new_session=True
    ) as backup:
        wait_for("restic", lambda: lab.shell(lab.client, "ls /run/reading 2>/dev/null"), SECONDS)
        served = lab.served(lab.client)
        os.killpg(backup.pid, signal.SIGKILL)
    lab.shell(lab.client, "rm /usr/local/bin/restic")
    assert "" == served
    assert "first" == lab.await_served(lab.client)
    assert before == [each["id"] for each in lab.json("volume", "list", "data")]


def test_a_volume_is_restored_on_another_machine_and_its_job_serves_the_old_data(lab: Lab) -> None:
    lab.shell(lab.client, "echo unsaved >/srv/data/note; sync")
    laboratory.crash(lab.settings, lab.client)
    assert "was not backed up" in lab.muster("backup", "create", code=1)
    assert "volume_backup_failed" in {each["kind"] for each in lab.json("status")["attention"]}
    todo = lab.settings.todo_file
    wait_for("TODO.md", lambda: todo.exists() and "volume_backup_failed" in todo.read_text())
    advice = f"is on {lab.client}, which is offline"
    wait_for("the advice", lambda: advice in lab.muster("job", "status", "notes"), SECONDS)
    offer = f"muster volume restore data --from {lab.client} --to"
    wait_for("the offer", lambda: offer in str(lab.json("status")["attention"]), SECONDS)

    lab.muster("volume", "restore", "data", "--to", lab.server, "--yes")
    assert "first" == lab.await_served(lab.server)
    assert [("data", lab.server, "ready")] == lab.volumes()

    lab.shell(lab.server, "echo second >/srv/data/note")
    assert "already on" in lab.muster("volume", "restore", "data", "--to", lab.server, "--yes")
    assert "second" == lab.await_served(lab.server)


def test_the_dead_machine_returns_without_its_old_copy(lab: Lab) -> None:
    """Its inventory still names the volume."""
    laboratory.boot(lab.settings, lab.client)
    starts = lab.shell(lab.client, "cat /srv/data/starts")
    refusal = "journalctl -b -u nomad | grep 'data moved to another machine'"
    wait_for("Nomad to refuse to start", lambda: lab.shell(lab.client, refusal), SECONDS)
    assert not lab.member(lab.client)["runs_jobs"]
    assert drains.is_marked(lab.settings, lab.machine(lab.client))

    wait_for("its automatic repair", lambda: lab.member(lab.client)["runs_jobs"], 2 * SECONDS)
    wait_for("it to take jobs", lambda: not lab.member(lab.client)["is_drained"], SECONDS)
    assert lab.member(lab.client)["runs_jobs"]
    lab.muster("machine", "drain", lab.server, "--force")
    assert f"is on {lab.server}, which is drained" in lab.muster("job", "status", "notes")
    lab.muster("machine", "drain", lab.server, "--back")
    assert "second" == lab.await_served(lab.server)
    assert starts == lab.shell(lab.client, "cat /srv/data/starts")


def test_a_move_takes_the_present_files(lab: Lab) -> None:
    move = ("volume", "move", "data", "--to", lab.client, "--yes")
    lab.shell(lab.client, "mkdir -p /srv/used/files")
    assert "already has other files" in lab.muster(*move, "--path", "/srv/used", code=1)
    assert "system" in lab.muster(*move, "--path", "/run/data", "--force", code=1)
    assert "notes has no instance elsewhere" in lab.muster(*move)
    assert "second" == lab.await_served(lab.client)
    assert "unsaved" == lab.shell(lab.client, "cat /srv/data.muster-restore/before-*/note")
    assert [("data", lab.client, "ready")] == lab.volumes()
    assert not lab.member(lab.server)["is_drained"]
    wait_for(
        "the alert to end",
        lambda: (
            not [
                e for e in todo.read(lab.settings.todo_file) if e.open and "volume_backup" in e.flow
            ]
        ),
    )


def test_a_missing_volume_is_not_made_anew_but_restored(lab: Lab) -> None:
    lab.shell(lab.client, "rm -r /srv/data")
    lab.muster("cluster", "create", "--yes")
    assert "" == lab.shell(lab.client, "ls -d /srv/data 2>/dev/null")
    assert [("data", lab.client, "missing")] == lab.volumes()
    lab.muster("volume", "restore", "data", "--yes", "--force")
    assert "second" == lab.await_served(lab.client)


def test_an_emptied_volume_is_a_condition_and_one_file_comes_back(lab: Lab) -> None:
    lab.muster("job", "stop", "notes", "--yes", "--force")
    lab.shell(lab.client, "rm /srv/data/*")
    assert "--as-is" in lab.muster("volume", "backup", "data", code=1)
    assert "volume_shrunk" in {each["kind"] for each in lab.json("status")["attention"]}
    assert "note" in lab.muster("volume", "files", "data")
    lab.muster("volume", "restore", "data", "--only", "note", "--yes")
    assert "note:second" == lab.shell(lab.client, "cd /srv/data; grep -r .")
    assert f"with the volumes data on {lab.client}" in lab.muster("backup", "check")
    assert lab.json("volume", "list")[0]["verified_at"]


def test_a_disk_inside_the_volume_is_restored_in_place(lab: Lab) -> None:
    disk, restore = "/srv/data/media", ("volume", "restore", "data", "--yes")
    lab.shell(lab.client, f"mkdir {disk}; mount -t tmpfs disk {disk}; echo good >{disk}/photo")
    lab.muster("volume", "backup", "data")
    lab.shell(lab.client, f"echo spoilt >{disk}/photo; mount -o remount,ro {disk}")
    assert "not a writable folder" in lab.muster(*restore, "--plan", code=1)
    lab.shell(lab.client, f"mount -o remount,rw {disk}")
    lab.muster(*restore)
    assert "good" == lab.shell(lab.client, f"mountpoint -q {disk} && cat {disk}/photo")
    lab.shell(lab.client, f"umount {disk}")
    assert "not mounted any more" in lab.muster("volume", "backup", "data", code=1)
    lab.muster("volume", "backup", "data", "--as-is")


def test_only_missing_volumes_are_restored_without_the_cluster(lab: Lab) -> None:
    machine = lab.machine(lab.client)
    assert [] == restore_missing(lab.settings, machine)
    lab.shell(lab.client, "rm -r /srv/data")
    assert ["data"] == [each.name for each in restore_missing(lab.settings, machine)]
    assert "second" == lab.shell(lab.client, "cat /srv/data/note")


def test_a_restore_fails_if_the_job_crashes_on_the_restored_files(lab: Lab) -> None:
    lab.shell(lab.client, "touch /srv/data/corrupt")
    lab.muster("volume", "backup", "data")
    lab.shell(lab.client, "rm /srv/data/corrupt")
    lab.muster("job", "deploy", "notes", "--yes")
    output = lab.muster("volume", "restore", "data", "--yes", "--force", code=1)
    assert "/data/corrupt" in output
    lab.shell(lab.client, "rm /srv/data/corrupt")
    lab.muster("job", "deploy", "notes", "--yes")
    assert lab.await_served(lab.client, "starts")


def test_a_sleeping_backup_machine_is_woken(lab: Lab) -> None:
    """It also has the volume, so only a second repository makes that safe."""
    folder = str(repository_of(lab.settings).folder)
    lab.muster("backup", "setup", "--machine", lab.client)
    keep_kit(lab.muster)
    assert "volume_backup_same_machine" not in str(lab.json("status")["attention"])
    lab.muster("backup", "setup", "--no-second")
    assert "volume_backup_same_machine" in str(lab.json("status")["attention"])
    with registry(lab.settings) as opened, opened.write() as session:
        health.record_wake(session, lab.client, succeeded=True, now=datetime.now(UTC))
    lab.muster("machine", "power-off", lab.client, "--yes", "--force")
    with registry(lab.settings) as opened, opened.write() as session:
        health.plan_downtime(session, lab.client, "asleep", by="the test", now=datetime.now(UTC))
    assert f"✓ wake {lab.client}" in lab.muster("backup", "create")
    lab.muster("backup", "setup", "--second", folder)
    keep_kit(lab.muster)
    assert "volume_backup_same_machine" not in str(lab.json("status")["attention"])
