"""A change runs only on the state that its preview saw.

The previews, the flows' functions, the locks and the records are real. Machines, Nomad and Prefect
are fakes, on which a deployment only writes its record.
"""

import inspect
from contextlib import nullcontext
from dataclasses import dataclass, replace
from importlib import import_module
from typing import Annotated
from unittest.mock import AsyncMock, MagicMock

import pytest
import yaml

from catalogue.applications.previews import placing
from catalogue.entries import all_operations
from catalogue.operation import Change, Cluster
from catalogue.operation import operation as declare
from catalogue.outdated import arguments_again, parameters_again
from catalogue.parameters import Arg
from catalogue.requests import examine, flow_parameters
from clients.cluster.pools import Room
from clients.ssh.compose import Runner
from fleet.applications import basis, job_files, records, runners
from fleet.applications.changes import Comparison
from fleet.applications.description import Description
from fleet.applications.fit import Host
from fleet.base.messages import Text
from fleet.cluster import credentials, volumes
from fleet.home.settings import Settings
from fleet.machines.operations.results import MachineResult
from flows import deploy_job
from flows.steps import many_machines as batches
from flows.steps.applications import deploy as applications
from flows.steps.applications import new_volume
from flows.steps.operations import cluster_actor, perform
from standalone.base import locks
from standalone.base.errors import ConfigurationFailed, InvalidRequest
from standalone.base.product import PRODUCT
from tests.support.applications import file_of, online, record

MEMBER = online("a", "192.0.2.1").model_copy(update={"labels": {"cluster": "server"}})
OUTDATED = "Something else has changed letters since the preview"


class Killed(BaseException):
    pass


@dataclass
class House:
    settings: Settings
    run: MagicMock
    folders: set[str]

    def preview(self, operation, **given):
        return examine(self.settings, [MEMBER], all_operations()[operation], given)

    def deployment(self, text, name="letters"):
        file = file_of(name).model_copy(update={"text": text})
        draft = job_files.keep_draft(self.settings.home, file)
        return self.preview("deploy-expert", name=name, draft=draft)

    def start(self, run_id, operation, request):
        entry, self.run.id = all_operations()[operation], run_id
        entry.stage(self.settings, request.values)
        parameters = flow_parameters(entry, request.exact, "anna")
        if entry.flow is None:
            return perform.perform(entry, parameters)
        return inspect.unwrap(deploy_job.deploy_job.fn)(**parameters)

    def deploy(self, run_id, request):
        return self.start(run_id, "deploy-expert", request)

    @property
    def deployed(self):
        return records.read(self.settings.home, "letters").present.file.text


@pytest.fixture
def house(tmp_path, monkeypatch):
    settings = Settings(home=tmp_path / "home", site=tmp_path)
    run = MagicMock(settings=settings, records=MagicMock(fleet=lambda: [MEMBER]))
    house = House(settings, run, set())
    record(settings, "letters", "a")
    fakes = {
        "current_run": lambda: run,
        "run_step": lambda _, work, **__: work(),
        "machines_held": lambda *_: nullcontext(),
        "ask_nomad": lambda *_: True,
        "first_application": MagicMock(),
        "_read": inspect.unwrap(deploy_job._read),
    }
    unused = "get_run_logger report_job label_run skip_if_missed publish log_result check"
    fakes |= {name: MagicMock() for name in unused.split()}
    for module in (deploy_job, perform, applications, new_volume):
        for name in fakes.keys() & vars(module).keys():
            monkeypatch.setattr(module, name, fakes[name])

    def survey(_, folder=""):
        return Host("a", is_prepared=True, used_folder=folder if folder in house.folders else "")

    monkeypatch.setattr(Runner, "survey", survey)
    monkeypatch.setattr(Runner, "unmet", lambda *_: [])
    monkeypatch.setattr(Runner, "compare", lambda *_: Comparison())
    monkeypatch.setattr(Runner, "describe", lambda *_: Description(exists=True, has_started=True))
    load = placing._Load({"a": Room(4096)}, [])
    monkeypatch.setattr(placing, "_load", lambda *_: load)
    monkeypatch.setattr(cluster_actor.ClusterActor, "result", MagicMock())
    return house


@pytest.fixture
def fake_lifecycle(house, monkeypatch):
    def deploy(_, file, **__):
        records.write(house.settings.home, records.Record(present=records.Version(file=file)))

    monkeypatch.setattr(applications.Lifecycle, "deploy", deploy)
    monkeypatch.setattr(applications.Lifecycle, "remove", remove := MagicMock())
    return remove


def test_the_later_of_two_deployments_needs_a_new_preview(house, fake_lifecycle):
    first, second = house.deployment("first"), house.deployment("second")
    house.deploy("run-1", first)
    with pytest.raises(InvalidRequest, match=OUTDATED):
        house.deploy("run-2", second)
    assert "first" == house.deployed
    house.deploy("run-3", house.deployment("second"))
    assert "second" == house.deployed


def test_a_retry_goes_on_from_its_own_change_but_not_from_anothers(house, fake_lifecycle):
    first = house.deployment("first")
    house.deploy("run-1", first)
    house.deploy("run-1", first)
    house.deploy("run-2", house.deployment("second"))
    with pytest.raises(InvalidRequest, match=OUTDATED):
        house.deploy("run-1", first)
    assert "second" == house.deployed


def test_the_retry_of_an_outdated_run_has_a_new_preview(house, fake_lifecycle):
    entry, second = all_operations()["deploy-expert"], house.deployment("second")
    entry.stage(house.settings, second.values)
    failed = flow_parameters(entry, second.exact, "anna")
    house.deploy("run-1", house.deployment("first"))
    again = house.preview("deploy-expert", **arguments_again(house.settings, entry, failed))
    assert "keeps its volume" in again.preview()
    house.run.id = "run-2"
    inspect.unwrap(deploy_job.deploy_job.fn)(**parameters_again(entry, failed, again.exact))
    assert "second" == house.deployed


def test_a_removal_is_bound_to_its_preview_unless_it_is_scheduled(house, fake_lifecycle):
    now = house.preview("remove-job", name="letters")
    later = house.preview("remove-job", name="letters", when="every day at 18:00")
    house.deploy("run-1", house.deployment("first"))
    with pytest.raises(InvalidRequest, match=OUTDATED):
        house.start("run-2", "remove-job", now)
    fake_lifecycle.assert_not_called()
    assert "basis" not in flow_parameters(all_operations()["remove-job"], later.exact, "anna")
    house.start("run-3", "remove-job", later)
    fake_lifecycle.assert_called_once()


def test_a_change_while_the_preview_is_made_outdates_it(house, fake_lifecycle, monkeypatch):
    def compare(*_):
        record(house.settings, "letters", "a", pin="newer")
        return Comparison()

    monkeypatch.setattr(Runner, "compare", compare)
    with pytest.raises(InvalidRequest, match=OUTDATED):
        house.deploy("run-1", house.deployment("first"))


def test_a_change_of_another_application_outdates_nothing(house, fake_lifecycle):
    first = house.deployment("first")
    house.deploy("run-1", house.deployment("other", name="photos"))
    house.deploy("run-2", first)
    assert "first" == house.deployed


def naming(*names):
    """The operations on the cluster that have one of these parameters."""
    found = (x for x in all_operations().values() if x.on_cluster and not x.in_process)
    return [each for each in found if {*names} & {p.name for p in each.public}]


@declare("job polish")
def polish_job(cluster: Cluster, job: Annotated[str, Arg("The job.")]):
    """A new operation, which does nothing to be pinned."""
    yield Change(Text("job-will-start", job=job))


ON_JOBS = [*naming("name", "job", "application", "volume"), polish_job]
ON_MACHINES = [x for x in all_operations().values() if x.selects and not x.in_process]
ON_MACHINES += [x for x in naming("machine") if x.flow is None]


def with_fake_steps(entry, house, monkeypatch):
    """The entry with steps that only note each act, and a request's parameters for it."""
    acts = []

    def steps(*_, **__):
        yield Change(Text("job-will-start", job="letters"), seen="disk")
        acts.append(locks.is_held(basis.lock_path(house.settings, "letters")))
        return MachineResult(machine="a", status="ok", outcome="job-started")

    entry = replace(entry, steps=steps, check=lambda *_: None, heading=lambda _: ())
    usual = {"name": "LETTERS", "job": "letters", "volume": "letters", "machine": "a"}
    examples = {str: "a", int: 1, list: ["a"]}
    required = (each for each in entry.public if each.is_required)
    given = {each.name: examples[each.kind] for each in required} | usual
    monkeypatch.setattr("catalogue.parameters.Parameter.checked", lambda _, value: value)
    monkeypatch.setattr("catalogue.requests.assess", lambda *_: MagicMock(losses=()))
    monkeypatch.setattr(perform, "maintenance_lock", lambda _: nullcontext())

    def parameters(**more):
        return flow_parameters(
            entry, examine(house.settings, [MEMBER], entry, given | more).exact, ""
        )

    return entry, parameters, acts


@pytest.mark.parametrize("entry", [x for x in ON_JOBS if x.flow is None], ids=lambda x: x.name)
def test_every_change_of_a_job_is_bound_to_its_preview(house, fake_lifecycle, monkeypatch, entry):
    entry, previewed, acts = with_fake_steps(entry, house, monkeypatch)
    outdated = previewed()
    house.deploy("run-1", house.deployment("first"))
    house.run.id = "run-2"
    with pytest.raises(InvalidRequest, match=f"(?i){OUTDATED}"):
        perform.perform(entry, outdated)
    assert [] == acts
    current = previewed()
    perform.perform(entry, current)
    perform.perform(entry, current)  # its retry
    assert [True, True] == acts
    assert not entry.can_wait or "basis" not in previewed(when="every day at 18:00")


def test_every_existing_flow_that_changes_a_job_gets_its_basis(house, monkeypatch):
    deployments = yaml.safe_load((PRODUCT / "prefect.yaml").read_text())["deployments"]
    entrypoints = {each["name"]: each["entrypoint"] for each in deployments}
    entries = [each for each in ON_JOBS if each.flow is not None]
    assert ["backup-volume"] == [each.name for each in entries if each.only_reads_job]
    for entry in (each for each in entries if not each.only_reads_job):
        assert with_fake_steps(entry, house, monkeypatch)[1]()["basis"], entry.name
        module, _, flow = entrypoints[entry.name].rpartition(".")
        assert "basis" in getattr(import_module(module), flow).parameters.properties


def test_a_stuck_change_of_a_plain_nomad_job_blocks_no_other(house, monkeypatch):
    records.forget(house.settings.home, "letters")
    entry, previewed, acts = with_fake_steps(all_operations()["scale-expert"], house, monkeypatch)
    house.run.id = "run-1"
    perform.perform(entry, previewed())
    assert [False] == acts


@pytest.mark.parametrize(
    "now", [{"id": "another"}, {"ssh_host_keys": ("ssh-ed25519 new",)}], ids=str
)
def test_no_change_reaches_another_machine_or_system_of_the_same_name(house, monkeypatch, now):
    for name in ("label_run", "get_run_logger", "pin_host_keys", "publish", "flow_run", "todo"):
        monkeypatch.setattr(batches, name, MagicMock())
    monkeypatch.setattr(batches, "current_run", lambda: house.run)
    monkeypatch.setattr(batches, "machines_held", lambda *_: nullcontext())
    monkeypatch.setattr(batches.Batch, "skip_if_missed", MagicMock())
    monkeypatch.setattr(batches.Batch, "_is_superseded", lambda *_: False)
    monkeypatch.setattr("flows.steps.target.run_step", lambda _, work, **__: work())
    monkeypatch.setattr(perform, "inventory", MagicMock())
    monkeypatch.setattr(perform, "answering", AsyncMock(return_value={"a"}))
    monkeypatch.setattr(perform.rolling, "connect", MagicMock())
    monkeypatch.setattr(perform.rolling, "maintenance_lock", lambda _: nullcontext())
    house.run.id, house.run.records.saved_by_run = "run-1", lambda *_: {}

    def registry_has(machine):
        house.run.records.fleet, house.run.records.machine = lambda: [machine], lambda _: machine

    for each in ON_MACHINES:
        entry, previewed, acts = with_fake_steps(each, house, monkeypatch)
        registry_has(MEMBER.model_copy(update=now))
        with pytest.raises((InvalidRequest, ConfigurationFailed)):
            perform.perform(entry, previewed())
        assert [] == acts, entry.name
        registry_has(MEMBER)
        perform.perform(entry, previewed())
        assert 1 == len(acts), entry.name


@pytest.fixture
def set_volume(house, monkeypatch):
    """A real deployment, until it has its volume. This is the way that restarts Nomad."""
    monkeypatch.setattr(runners, "takes_volumes_live", lambda *_: True)
    monkeypatch.setattr(Runner, "resolve", lambda *_: {})
    monkeypatch.setattr(Runner, "pull", lambda *_: {})
    monkeypatch.setattr(applications, "certify", MagicMock(side_effect=Killed))
    monkeypatch.setattr(cluster_actor.ClusterActor, "set_volume", MagicMock(side_effect=Killed))
    credentials.mark_as_formed(house.settings)
    return cluster_actor.ClusterActor.set_volume


@pytest.mark.parametrize("is_retry", [False, True])
def test_a_killed_first_deployment_can_be_repeated(house, set_volume, monkeypatch, is_retry):
    def add_volume(_, name, folder):
        if folder in house.folders:
            return True
        house.folders.add(folder)
        raise Killed

    monkeypatch.setattr(Runner, "add_volume", add_volume)
    request = house.deployment("first", name="second")
    with pytest.raises(Killed):
        house.deploy("run-1", request)
    again = request if is_retry else house.deployment("first", name="second")
    assert "exists already" not in again.preview()
    with pytest.raises(Killed):
        house.deploy("run-1" if is_retry else "run-2", again)
    assert "/srv/second" == volumes.read(house.settings).choose("second").path
    set_volume.assert_not_called()


def test_nomad_restarts_only_after_a_preview_has_said_so(house, set_volume, monkeypatch):
    monkeypatch.setattr(Runner, "add_volume", lambda *_: False)
    request = house.deployment("first", name="second")
    assert "Nomad restarts" not in request.preview()
    with pytest.raises((InvalidRequest, Killed)) as ended:
        house.deploy("run-1", request)
    set_volume.assert_not_called()
    assert "only if Nomad restarts" in str(ended.value)
    request = house.deployment("first", name="second")
    assert "Nomad restarts on a" in request.preview()
    with pytest.raises(Killed):
        house.deploy("run-2", request)
    set_volume.assert_called_once()
    assert ("nomad",) == deploy_job.check.call_args.args[1]["a"].restarts


@pytest.mark.parametrize("bind", [{}, {"create_host_path": True}])
def test_a_missing_timezone_file_comes_with_the_role(house, monkeypatch, bind):
    monkeypatch.setattr(Runner, "unmet", lambda _, needs: [x for x in needs if x.kind != "direct"])
    monkeypatch.setattr("clients.ssh.shell.Shell.output", lambda *_, **__: "found missing 0 0 0")
    file = file_of("gitea")
    mount = {"type": "bind", "source": "/etc/timezone", "target": "/etc/timezone", "bind": bind}
    file.application.config["services"]["web"]["volumes"] = [mount | {"read_only": True}]
    draft = job_files.keep_draft(house.settings.home, file)
    preview = house.preview("deploy-expert", name="gitea", draft=draft).preview()
    assert "does not exist" not in preview
    assert "Docker" in preview  # the role's line
