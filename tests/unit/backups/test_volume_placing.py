"""What `volume restore` and `volume move` pass to their flows. Nomad and the plan are fakes."""

from datetime import UTC, datetime
from functools import partial
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from catalogue.backups.volume_data import move_volume, restore_volume
from catalogue.requests import examine, flow_parameters
from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.compose.privileges import FOUND
from fleet.applications.job_files import JobFile
from fleet.backups.volume_backups import VolumeBackup
from fleet.cluster.credentials import folder_of
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from tests.support.cluster import ready_machine

BACKUP = VolumeBackup(
    id="0a1b", machine="a", volume="a/data", time=datetime(2026, 1, 1, tzinfo=UTC)
)


@pytest.mark.parametrize(
    ("entry", "machine", "backup", "is_there", "passed"),
    [
        (restore_volume, "", BACKUP, False, {"backup": "0a1b"}),
        (restore_volume, "a", BACKUP, False, {"backup": "0a1b", "to": "a"}),
        (restore_volume, "a", None, True, {"to": "a"}),
        (restore_volume, "b", BACKUP, False, {"backup": "0a1b", "to": "b", "path": "/srv/data"}),
        (move_volume, "a", None, True, {"to": "a"}),
        (move_volume, "b", None, False, {"to": "b", "path": "/srv/data"}),
    ],
)
def test_the_flow_gets_the_named_machine(entry, machine, backup, is_there, passed, look):
    plan = SimpleNamespace(backup=backup, is_there=is_there, choices=())
    request = look(entry, {"volume": "data", "machine": machine, "plan": lambda: plan})
    usual = {"name": "data", "source": "a", "newer_images": False}
    usual |= {"if_missing": False} if entry is restore_volume else {}
    usual |= {"basis": request.exact["basis"]}
    assert usual | passed == flow_parameters(entry, request.exact, "")
    assert f" on {machine or 'a'}" in request.preview()


@pytest.mark.parametrize(
    ("entry", "machine", "left"),
    [
        (move_volume, "b", ["/mnt/photos", "old"]),
        (restore_volume, "b", ["/mnt/photos", "old"]),
        (restore_volume, "", []),
    ],
)
def test_data_that_stays_behind_is_a_loss(entry, machine, left, look, tmp_path):
    paths = ("/mnt/photos", "./config", "/etc/localtime", "/var/run/docker.sock", "/dev/dri")
    named = {"own": {}, "old": {"external": True}, "nas": {"driver_opts": {"type": "nfs"}}}
    mounts = [{"type": "bind", "source": each} for each in paths]
    mounts += [{"type": "volume", "source": each} for each in named]
    config = {"services": {"web": {"volumes": mounts}}, "volumes": named}
    config[FOUND] = {"folder": ["/mnt/photos"], "none": [*paths[2:]]}  # as the machine answered
    file = JobFile(text="", application=Application(name="data", config=config))
    records.write(tmp_path, records.Record(present=records.Version(file=file)))
    plan = SimpleNamespace(backup=BACKUP, is_there=False, choices=())
    request = look(entry, {"volume": "data", "machine": machine, "plan": lambda: plan})
    assert [f"data:a/unmounted/{each}" for each in left] == request.kinds
    assert bool(left) == ("/mnt/photos stays behind on a" in request.preview())


@pytest.mark.parametrize("entry", [restore_volume, move_volume])
def test_newer_images_are_shown_and_passed(entry, look):
    plan = SimpleNamespace(backup=BACKUP, is_there=False, choices=())
    given = {"volume": "data", "machine": "b", "newer_images": True, "plan": lambda: plan}
    request = look(entry, given)
    assert flow_parameters(entry, request.exact, "")["newer_images"] is True
    assert "its tag's present one" in request.preview()


def test_the_preview_names_a_flawed_backup_that_is_chosen_or_skipped(look):
    dated = partial(VolumeBackup, machine="a", volume="a/data")
    good = dated(id="good", time=datetime(2020, 1, 1, tzinfo=UTC))
    torn = dated(id="torn", time=datetime(2020, 1, 2, tzinfo=UTC), is_inconsistent=True)
    ahead = dated(id="ahead", time=datetime(2200, 1, 1, tzinfo=UTC))

    def preview(*choices):
        plan = SimpleNamespace(backup=choices[0], is_there=False, choices=choices)
        return look(restore_volume, {"volume": "data", "plan": lambda: plan}).preview()

    assert "Backup torn is inconsistent" in preview(torn, good)
    assert "newer backup torn of 2020-01-02 is inconsistent" in preview(good, torn)
    assert "its age is unknown" in preview(ahead)
    assert "Backup ahead is dated in the future" in preview(good, ahead)


@pytest.fixture
def look(tmp_path, monkeypatch):
    monkeypatch.setattr(
        "catalogue.backups.previews.volume_placing.on_nomad", AsyncMock(return_value=[])
    )
    monkeypatch.setattr("catalogue.operation.Cluster.repository", lambda _: "/srv/restic")
    settings, member = Settings(home=tmp_path), {"labels": {LABEL: "server"}}
    folder_of(settings).mkdir(parents=True, exist_ok=True)
    (folder_of(settings) / "a.volumes").write_text('{"data": {"path": "/srv/data"}}')
    fleet = [ready_machine(name, "127.0.0.1", ()).model_copy(update=member) for name in "ab"]
    return lambda entry, given: examine(settings, fleet, entry, given)
