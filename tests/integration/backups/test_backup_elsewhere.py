"""Every volume gets a backup on another machine. Real restic, but folders stand for machines."""

import json
import shutil
from contextlib import closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from types import SimpleNamespace as Fake
from unittest.mock import AsyncMock, Mock

import pytest

from catalogue import requests
from catalogue.applications.previews import placing
from catalogue.backups import runs as backup_runs
from catalogue.home.previews.moving import backup_advice
from catalogue.operation import Cluster
from fleet.applications.compose.application import Application
from fleet.backups import defaults, schedule, status, volume_status
from fleet.backups.repository import Repository, own_kit, repository_of, write_kit
from fleet.cluster import volumes
from fleet.machines.registry.database import open_registry
from flows import backup_home, backup_volume, setup_backup
from flows.steps.applications.deploy import Lifecycle
from monitor import missed_backup
from standalone.base.errors import Unreachable
from tasks.backups import setup
from tasks.backups.volumes.repository import VolumeRepository
from tests.support.backups import (
    PASSWORD,
    FolderWithoutSsh,
    create_cheap_repository,
    failure_of,
    muster,
    muster_json,
    settings_below,
)
from tests.support.cluster import ready_machine
from tests.support.health import add_ready

pytestmark = pytest.mark.timeout(900)


def online(name, address):
    machine = ready_machine(name, address, ())
    health = machine.health.model_copy(update={"status": "online"})
    return machine.model_copy(update={"health": health})


NODE, PC, OTHER = online("node", "127.0.0.1"), online("pc", "127.0.0.2"), online("b", "127.0.0.3")


@pytest.fixture
def home(tmp_path, monkeypatch):
    settings = settings_below(tmp_path, backup_repository=None)
    with closing(open_registry(settings.registry_url)) as registry:
        add_ready(registry, "pc")

    def on_machine(loaded, name):
        if (tmp_path / f"{name}.off").exists():
            raise Unreachable("It is off.")
        create_cheap_repository(tmp_path / name)
        return setup.at_address(loaded, str(tmp_path / name))

    monkeypatch.setattr("cli.commands.backup.known_machines", lambda _: [NODE, PC])
    monkeypatch.setattr("cli.commands.backup._on_machine", on_machine)
    monkeypatch.setattr("tasks.backups.save_volumes.RemoteFolder", FolderWithoutSsh)
    monkeypatch.setattr("tasks.backups.save_volumes.VolumeJobs.mounts", lambda _: [])
    monkeypatch.setattr(Lifecycle, "_works", lambda _: True)
    return settings


def new_volume(home, folder: Path):
    folder.mkdir()
    (folder / "note").write_text("saved")
    (home.home / "cluster").mkdir(exist_ok=True)
    (home.home / "cluster/pc.volumes").write_text(json.dumps({"notes": {"path": str(folder)}}))
    return volumes.read(home).choose("notes")


def test_the_control_node_gets_the_copy_only_in_a_fleet_of_two():
    for fleet, expected in ([PC], None), ([NODE, PC], NODE), ([NODE, PC, OTHER], OTHER):
        assert expected == defaults.propose_second(fleet, "pc", {NODE.address})


@pytest.mark.root
def test_by_default_each_backup_of_a_volume_has_a_copy(home, tmp_path):
    def promises_copy(*more):
        return "node gets an" in muster_json(home, "backup", "setup", "--plan", *more)["preview"]

    assert (True, False) == (promises_copy(), promises_copy("--machine=pc"))
    assert muster_json(home, "backup", "setup", "--yes")["second"]["succeeded"]
    assert not promises_copy()
    assert (1, True) == (home.backup_interval_hours, home.backup_adaptive)
    volume = new_volume(home, tmp_path / "data")
    Lifecycle(Fake(settings=home), Mock(), Fake(), "notes")._back_up_first(volume)
    assert not volume_status.lacks_first(home, volume)
    status.record(home.home, "copy", "Another volume is damaged.")
    assert muster_json(home, "volume", "backup", "notes", "--yes")["second"]["succeeded"]
    assert "copy" in status.read(home.home).failures
    assert "you lose: changes to the volume notes" in muster(home, "backup", "list").stdout
    shutil.rmtree(tmp_path / "pc")
    copies = VolumeRepository(home, repository_of(home).second)
    _, newest = copies.backups(volume)
    assert newest.time == volume_status.read(home)[volume.id].copy_saved_at
    assert 2 == len(copies.snapshots())


def test_a_second_machine_that_fails_leaves_the_first_its_backup(home, tmp_path):
    (tmp_path / "node.off").touch()
    assert "--second --on node" in failure_of(home, "backup", "setup", "--yes")
    assert status.read(home.home).saved_at


def test_a_failed_first_backup_is_a_warning(home, tmp_path):
    write_kit(own_kit(home), Repository(address=str(tmp_path / "gone"), password=PASSWORD))
    volume, log = new_volume(home, tmp_path / "data"), Mock()
    Lifecycle(Fake(settings=home), log, Fake(), "notes")._back_up_first(volume)
    assert "was not backed up" in str(log.warning.call_args)
    assert volume_status.lacks_first(home, volume)


@pytest.mark.parametrize(
    ("second", "warns"), [("", True), ("sftp:pc:/b", True), ("/b", False), ("sftp:b:/b", False)]
)
def test_a_plan_warns_if_all_backups_are_on_its_machine(home, second, warns):
    copy = Repository(address=second, password="p") if second else None
    write_kit(own_kit(home), Repository(address="sftp:pc:/a", password="p", second=copy))
    application = Application(name="notes", config={"services": {}})
    plan = placing.plan(Cluster(home, [PC]), application, placing.Place(PC, []))
    assert warns == ("only be on pc itself" in str(plan.warnings))
    advice = " ".join(each.to("en") for each in backup_advice(home, PC))
    assert (second != "sftp:b:/b") == ("also keeps" in advice)


@pytest.mark.parametrize(
    ("pause", "hours"), [(0, range(1, 25)), (45, [6, 12, 18, 24]), (200, [24])]
)
def test_a_long_pause_is_rare_and_falls_on_the_backup_time(home, pause, hours):
    start, made = datetime(2027, 1, 1, 2, 46, 50, tzinfo=UTC), [0]  # the worker is early
    for hour in range(1, 25):
        last, now = (start + timedelta(hours=n) for n in (made[-1], hour))
        made += [hour] * schedule.is_due(home, last, now, schedule.interval_after(pause))
    assert [0, *hours] == made


@pytest.mark.root
def test_from_the_pages_set_up_to_a_plain_jobs_hourly_backups(home, tmp_path, monkeypatch):
    """The flows run without Prefect, and Nomad is a fake."""
    for module in backup_home, backup_volume, setup_backup:
        monkeypatch.setattr(module, "current_run", lambda: Fake(settings=home))
        flow = getattr(module, module.__name__.removeprefix("flows."))
        monkeypatch.setattr(flow, "fn", flow.fn.__wrapped__)
        monkeypatch.setattr(module, "get_run_logger", Mock)
        monkeypatch.setattr(module, "run_step", lambda _, call: call())
    for name in "pc", "node":
        create_cheap_repository(tmp_path / name)
    monkeypatch.setattr(setup_backup, "standing_schedules", Mock())
    monkeypatch.setattr(
        setup_backup, "_prepared", lambda _, name, __: setup.at_address(home, str(tmp_path / name))
    )
    exact = requests.examine(home, [NODE, PC], backup_runs.setup_backup, {"machine": "pc"}).exact
    setup_backup.setup_backup.fn(**requests.flow_parameters(backup_runs.setup_backup, exact, ""))
    setup.adopt_second(home, None)
    setup_backup.setup_backup.fn(machine="node", as_copy=True)
    assert ["pc", "node"] == [each.folder.name for each in repository_of(home).both]
    volume, job = (
        new_volume(home, tmp_path / "data"),
        Fake(id="a", allocation="a", is_healthy=False),
    )
    monkeypatch.setattr(missed_backup, "on_nomad", AsyncMock(side_effect=lambda *a: a[2](None)))
    monkeypatch.setattr(missed_backup.workload, "allocations", lambda _: [job])
    monkeypatch.setattr(missed_backup.volume_jobs, "mounts", lambda *_: [job])
    prefect = Mock(recent_runs=lambda flows: [])
    prefect.deployments = lambda: [Fake(name="backup-home", paused=False, schedules=[Mock()])]
    prefect.create_run.side_effect = lambda _, given, **__: backup_volume.backup_volume.fn(**given)
    with closing(open_registry(home.registry_url)) as registry:
        for job.is_healthy, runs in (False, 0), (True, 1), (True, 1):
            missed_backup.MissedBackup(home, registry, prefect).start_first_backup()
            assert runs == prefect.create_run.call_count
    first = volume_status.read(home)[volume.id]
    assert first.saved_at == first.copy_saved_at < status.read(home.home).copy_saved_at
    for tags, hours, is_saved in (
        (["auto-scheduled"], 24, False),
        (["auto-scheduled"], 1, True),
        ([], 24, True),
    ):
        soon = datetime.now(UTC) + timedelta(minutes=5)  # the backup time may pass meanwhile
        volume_status.update(home, volume.id, interval_hours=hours, interval_from=soon)
        monkeypatch.setattr(backup_home, "flow_run", Fake(tags=tags))
        assert is_saved == ("The volume notes" in backup_home.backup_home.fn())


def test_two_first_set_ups_at_once_share_one_password(tmp_path):
    home = settings_below(tmp_path, backup_repository=None, backup_password=None)
    open_registry(home.registry_url).close()
    first, second = (setup.at_address(home, str(tmp_path / "new")) for _ in range(2))
    setup.adopt(home, first)
    setup.adopt(home, second)
    assert second.password != first.password == repository_of(home).password
