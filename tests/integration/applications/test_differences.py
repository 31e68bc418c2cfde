"""What a machine has, against the owner's intent. A real sshd is the machine; Nomad is a fake."""

import logging
import os
import shutil
import sys
import time
from contextlib import closing
from datetime import UTC, datetime, timedelta
from functools import partial
from types import SimpleNamespace as Fake
from unittest.mock import Mock

import pytest

from catalogue.applications.previews import deploying, older_version
from catalogue.operation import Cluster
from clients.cluster import volume_jobs
from clients.ssh.compose import Runner
from fleet.applications import adoption, records
from fleet.applications.changes import Comparison
from fleet.applications.compose.application import Application
from fleet.applications.compose.release import release_of
from fleet.applications.job_files import JobFile
from fleet.backups import replacement
from fleet.cluster import volumes
from fleet.cluster.jobs.deployments import Plan
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL, SERVER
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from flows.runtime.runs import Run
from flows.steps.applications import deploy as applications
from flows.steps.applications import differences, reconcile
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from tests.support.loopback_member import loopback_member
from tests.support.sample_fleet import add_machine

LOG = logging.getLogger(__name__)
MAY, JUNE = (datetime(2026, month, 1, 12, tzinfo=UTC) for month in (5, 6))


def version(signups, at, pin="i@old", **more):
    web = {"image": "i", "environment": {"SIGNUPS": signups}, **more}
    made = Application(name="wiki", config={"services": {"web": web}})
    revision = int(at.timestamp()) * 10**9
    return records.Version(
        file=JobFile(text="", application=made), images=(pin,), revision=revision
    )


OLD, NEW = version("true", MAY), version("false", JUNE, "i@new")


class House:
    def __init__(self, member):
        self.settings, self.folder, self.offers = member.settings, member.folder, {}
        with member.registry.read() as session:
            machine = machines.get(session, "attic-3")
        self.machine = machine.model_copy(update={"labels": {LABEL: SERVER}})
        self.run = Fake(
            id="run", settings=self.settings, records=Fake(fleet=lambda: [self.machine])
        )
        self.run.todo_entry = lambda *given: Run.todo_entry(self.run, *given)
        member.deploy_wiki()
        member.script("true", "")
        (member.programs / "head").symlink_to(shutil.which("head"))

    def fake_nomad(self, _, work):
        return self.offers if work is volume_jobs.offers else NEW.revision

    def machine_has(self, it):
        """As a deployment or a restore leaves it. The image declares a volume."""
        pin, file = it.images[0], self.folder / "release.json"
        file.write_text(release_of(it.application, {"i": pin}, {pin: ["/declared"]}))
        os.utime(file, ns=(it.revision, it.revision))
        (self.folder / "record.json").write_text(records.Record(present=it).model_dump_json())

    def check(self):
        began, volume = time.time(), volumes.read(self.settings).choose("wiki")
        found = differences.left_over(self.run, self.machine)
        found += reconcile._compare_records(self.run, self.machine, volume, LOG)
        return lambda: differences.publish(self.run, found, began)

    def needs_owner(self):
        return " ".join(x.summary for x in todo.read(self.settings.todo_file) if x.open)

    def come_back_after_replacement(self):
        where = {"path": "/srv/wiki", "former": {"attic-3": str(self.folder)}}
        moved = volumes.Volume(name="wiki", machine="other", origin="attic-3", **where)
        volumes.record_move(self.settings, moved)
        replacement.write(self.settings, self.machine, replacement.Record(volumes=("wiki",)))
        return moved

    def report_left_over(self):
        began = time.time()
        differences.publish(self.run, differences.left_over(self.run, self.machine), began)
        return self.needs_owner()


@pytest.fixture
def house(tmp_path_factory, monkeypatch):
    top = tmp_path_factory.mktemp("h")  # a long path would be cut off in TODO.md
    settings = Settings(home=top / "home", time_zone="UTC")
    with closing(open_registry(settings.registry_url)) as registry:
        with registry.write() as session:
            add_machine(session, settings, "attic-3", hours=None)
        with loopback_member(settings, registry, top) as member:
            made = House(member)
            for module in (differences, reconcile):
                monkeypatch.setattr(module, "on_jobs", made.fake_nomad)
            records.write(settings.home, records.Record(present=NEW))
            made.machine_has(NEW)
            yield made


def test_a_restored_older_version_is_a_condition_and_the_base_of_the_plan(house):
    house.machine_has(OLD)
    house.check()()
    assert "wiki runs another version" in house.needs_owner()
    assert NEW == records.read(house.settings.home, "wiki").present
    assert OLD == adoption.parse_copy("wiki", (house.folder / "record.json").read_bytes()).present
    place, plans = Fake(machine=house.machine, is_prepared=False), {"en": Plan(index=1)}
    plan = deploying._with_changes(Cluster(house.settings, []), NEW, place, plans)["en"]
    assert ["services.web.environment.SIGNUPS" in each for each in plan.diff] == [True]
    assert "another version" in plan.warnings[0]
    house.machine_has(NEW)
    differences.refresh(house.run, "wiki")
    assert "" == house.needs_owner()


@pytest.mark.parametrize(
    ("restored", "differs"),
    [(version("false", MAY, "i@new"), False), (version("false", MAY, "i@old"), True)],
)
def test_a_restore_reports_other_images_at_once_but_not_the_same_version(house, restored, differs):
    with differences.changing(house.run, "wiki", "restoring"):
        house.machine_has(restored)
    assert differs == ("another version" in house.needs_owner())


@pytest.fixture
def deploy(house, monkeypatch):
    """The flow's deployment. The registry, Docker, the backup and the start are fakes."""
    runner = (sys.executable, "-Bu", str(PRODUCT / "roles/compose/files/muster-compose"))
    monkeypatch.setattr("clients.ssh.compose.RUNNER", runner)
    monkeypatch.setattr(Runner, "compare", lambda *_: Comparison())
    monkeypatch.setattr(Runner, "pull", lambda _, __, pins: dict.fromkeys(pins.values(), ()))
    monkeypatch.setattr(Runner, "discard", lambda *_: None)
    monkeypatch.setattr(applications, "run_step", lambda _, work: work())
    for name in "certify", "is_configured":
        monkeypatch.setattr(applications, name, lambda *_: True)
    fakes = {"_prepare": house.machine, "_back_up": "0" * 8, "_works": True, "_start": None}
    for name, result in fakes.items():
        monkeypatch.setattr(applications.Lifecycle, name, Mock(return_value=result))
    return partial(applications.Lifecycle(house.run, LOG, Mock(), "wiki").deploy, detach=True)


@pytest.mark.parametrize("is_home_older", [False, True])
def test_a_deployment_backs_up_the_version_that_really_runs(house, deploy, is_home_older):
    house.machine_has(OLD)
    waiting = OLD.file.model_copy(update={"awaits_data": True})
    if is_home_older:
        records.write(house.settings.home, records.Record(present=records.Version(file=waiting)))
    else:
        house.check()()
    with pytest.raises(InvalidRequest, match="already started"):
        deploy(waiting)
    deploy(NEW.file)
    assert OLD == records.read(house.settings.home, "wiki").way_back.version
    assert '"SIGNUPS": "false"' in (house.folder / "release.json").read_text()
    assert "" == house.needs_owner()


def test_the_advice_to_delete_follows_a_move_back(house):
    moved, live = house.come_back_after_replacement(), f"{house.folder} "
    assert f"{live}on it has the data" in house.report_left_over()
    began, late = time.time(), differences.left_over(house.run, house.machine)
    with differences.changing(house.run, "wiki", "moving"):
        assert "" == house.needs_owner()
        assert "" == house.report_left_over()
        (aside := house.folder.with_suffix(".muster-restore") / "before-1").mkdir(parents=True)
        back = volumes.read(house.settings).destination(moved, "attic-3", str(house.folder))
        volumes.record_move(house.settings, back)
    differences.publish(house.run, late, began)  # a check that the move has overtaken
    for said in house.needs_owner(), house.report_left_over():
        assert f"set aside in {aside.parent}," in said
        assert live not in said
    shutil.rmtree(aside.parent)
    assert "" == house.report_left_over()


def test_no_advice_names_a_folder_that_the_machine_offers_or_mounts(house, tmp_path):
    house.come_back_after_replacement()
    house.offers = {"attic-3": {"wiki": volumes.Folder(path=str(house.folder))}}
    assert "" == house.report_left_over()
    house.offers = {}
    assert "No job uses it" in house.report_left_over()
    mount = {"type": "bind", "source": f"{house.folder}/files", "target": "/old"}
    viewer = Application(
        name="viewer", config={"services": {"a": {"image": "i", "volumes": [mount]}}}
    )
    (tmp_path / "release.json").write_text(release_of(viewer, {"i": "i"}, {"i": ()}))
    file = JobFile(text="", application=viewer)
    records.write(house.settings.home, records.Record(present=records.Version(file=file)))
    volumes.set_given(house.settings, "attic-3", {"viewer": volumes.Folder(path=str(tmp_path))})
    differences.refresh(house.run, "viewer")
    assert "" == house.needs_owner()


def test_removal_is_not_advised_while_the_machine_has_the_data(house):
    gone = [adoption.finding("application-gone", "attic-3", "wiki")]
    [found] = reconcile._confirmed(house.run, [house.machine], gone)
    assert ("not-offered:wiki", False) == (found.topic, "--delete-data" in found.text)
    shutil.rmtree(house.folder)
    assert gone == list(reconcile._confirmed(house.run, [house.machine], gone))


def test_a_preview_names_the_older_version_of_a_backup(house):
    way = records.WayBack(version=OLD, backup="0" * 8, time="")
    records.write(house.settings.home, records.Record(present=NEW, way_back=way))

    def said(saved_at):
        return " ".join(x.to("en") for x in older_version.notes(house.settings, "wiki", saved_at))

    assert "" == said(JUNE)
    for text in "OLDER VERSION", "version of 2026-05-01", "environment.SIGNUPS", "version: i":
        assert text in said(JUNE - timedelta(seconds=9))
    assert "OLDER VERSION" in (earliest := said(MAY - timedelta(days=1)))
    assert "2026-05-01" not in earliest
