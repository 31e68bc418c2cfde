"""The decision, the preview and the flow's retry. SSH, restic and the flow's parts are fakes."""

import inspect
import re
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from catalogue.cluster.members import replace_machine
from catalogue.cluster.previews import replacing
from catalogue.requests import examine, flow_parameters
from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.fit import Host
from fleet.applications.job_files import JobFile
from fleet.backups import replacement, volume_status
from fleet.backups.choice import Dated
from fleet.backups.replacement import Lost, assign
from fleet.backups.repository import Repository, own_kit, repository_of, write_kit
from fleet.cluster import credentials, volumes
from fleet.home.pki.authority import Authority, excluded_names
from flows import replace_machine as flow
from flows.steps.applications import differences
from flows.steps.cluster import stray_voters
from standalone.base.errors import BackupFailed, DeploymentFailed, InvalidRequest
from tests.support.cluster import ready_machine

SAVED = datetime(2026, 3, 1, 12, 0, 0, 500, tzinfo=UTC)


def member(name, role="client"):
    return ready_machine(name, "192.0.2.1", ()).model_copy(update={"labels": {"cluster": role}})


def application(name, memory=100, port=0):
    ports = [{"published": str(port), "target": 80}]
    return Application(name=name, memory=memory, config={"services": {"web": {"ports": ports}}})


def lost(name, saved_at=SAVED, **needs):
    volume = volumes.Volume(name=name, machine="a", origin="a", path=f"/srv/{name}")
    return Lost(volume, saved_at, application(name, **needs))


@pytest.mark.parametrize(
    ("wanted", "hosts", "expected"),
    [
        ([lost("x"), lost("y", memory=900)], [Host("b", 1000), Host("c", 500)], "y:b x:c"),
        ([lost("x")], [Host("b", 9000, is_control_node=True), Host("c", 500)], "x:c"),
        ([lost("x", port=81), lost("y", port=81)], [Host("b", 9000), Host("c", 500)], "x:b y:c"),
        ([lost("x"), lost("y")], [Host("b", 200)], "x:b y:"),
        ([lost("x", None), lost("y")], [Host("b", 200)], "x: y:b"),
        ([lost("taken")], [Host("b", 9000), Host("c", 500)], "taken:c"),
        ([lost("x")], [], "x:"),
    ],
)
def test_where_each_volume_goes(wanted, hosts, expected):
    placement = volumes.Placement(given={"b": {"taken": volumes.Folder(path="/srv/other")}})
    fates = list(assign(wanted, placement, {name: member(name) for name in "bc"}, hosts))
    assert expected.split() == [f"{each.lost.volume.name}:{each.target}" for each in fates]
    assert all(bool(each.obstacles) != bool(each.target) for each in fates)


@pytest.fixture
def house(settings, monkeypatch):
    """`a` is dead. It was the only server, and had two applications and the first repository."""
    fleet, alive = [member("a", "server"), member("b")], {"b"}
    credentials.folder_of(settings).mkdir(parents=True)
    credentials.mark_as_formed(settings)
    for machine, names in ("a", ["notes", "photos"]), ("b", ["wiki"]):
        volumes.set_given(settings, machine, {x: volumes.Folder(path=f"/srv/{x}") for x in names})
        for name in names:
            file = JobFile(text="", application=application(name))
            present = records.Version(file=file, revision=2)
            records.write(settings.home, records.Record(present=present))
    second = Repository(address="sftp:b:/b", password="made-up")
    first = Repository(address="sftp:a:/b", password="made-up", second=second, home_id="0" * 32)
    write_kit(own_kit(settings), first)
    (settings.home / "backups").mkdir()
    (settings.home / "backups/cluster-1.backup").write_text("jobs")

    async def answering(*_):
        return alive

    def backups(_, repository):
        assert second.address == repository.address
        return Mock(backups=lambda _: [Dated(id="0a1b", time=SAVED)])

    for name, fake in {
        "clients.cluster.connection.answering": answering,
        "clients.cluster.voters.is_heard": AsyncMock(return_value=False),
        "clients.cluster.recovery.answering": answering,
        "clients.cluster.recovery._is_led": answering,
        "clients.cluster.backups.verify": Mock(),
        "catalogue.cluster.previews.replacing._answers": lambda _, machine: machine.name in alive,
        "catalogue.cluster.previews.replacing.VolumeBackups": backups,
        "catalogue.cluster.previews.replacing.Runner.survey": lambda runner: Host(
            runner.shell.machine.name
        ),
    }.items():
        monkeypatch.setattr(name, fake)

    def look(name="a"):
        return examine(settings, fleet, replace_machine, {"machine": name})

    return SimpleNamespace(fleet=fleet, alive=alive, look=look)


def test_the_preview_names_targets_losses_and_interruptions(house):
    preview = (request := house.look()).preview()
    assert "notes goes to b, with its backup of 2026-03-0" in preview
    assert "rebuilt on b" in preview
    assert "Interrupted, but with all their data: wiki." in preview
    assert "notes kommt auf b" in request.preview("de")


def test_what_cannot_be_replaced_is_refused(house, monkeypatch):
    with pytest.raises(InvalidRequest, match="b still answers"):
        house.look("b")
    house.alive.clear()
    with pytest.raises(InvalidRequest, match="No other member"):
        house.look()
    monkeypatch.setattr(replacing, "control_node", lambda _: "a")
    with pytest.raises(InvalidRequest, match="control-node install --from"):
        house.look()


@pytest.fixture
def parts(house, settings, monkeypatch):
    def label(roles):
        house.fleet[:] = [member(each.name, roles.get(each.id, "client")) for each in house.fleet]

    def restore(name, to, **_):
        if name in fakes.failing:
            raise BackupFailed("No room.")
        placement = volumes.read(settings)
        volumes.record_move(settings, placement.destination(placement.choose(name), to))

    run = Mock(settings=settings, records=Mock(fleet=lambda: list(house.fleet), label=label))
    fakes = Mock(failing=set(), parameters=flow_parameters(replace_machine, house.look().exact, ""))
    fakes.run = lambda: inspect.unwrap(flow.replace_machine.fn)(**fakes.parameters)
    fakes.source_of().choose().time = SAVED
    fakes.jobs.listing.return_value = [SimpleNamespace(name=x) for x in ("photos", "wiki")]
    fakes.jobs.observe = lambda name: Mock(revision={"photos": 1, "wiki": 2}[name])
    for name, fake in {
        "current_run": lambda: run,
        "machines_held": lambda *_: nullcontext(),
        "run_step": lambda _, call, **__: call(),
        "waiting_step": lambda _, wait: wait(),
        "_require_backup": inspect.unwrap(flow._require_backup),
        "on_jobs": lambda _, work: work(fakes.jobs),
        "Jobs": Mock(listing=lambda jobs: jobs.listing()),
        "restore_volume": Mock(fn=restore),
    }.items():
        monkeypatch.setattr(flow, name, fake)
    for name in "get_run_logger", "label_run", "rebuild_cluster", "source_of", "wait_until_stable":
        monkeypatch.setattr(flow, name, getattr(fakes, name))
    return fakes


def test_each_retry_goes_on_where_the_last_run_failed(parts, settings):
    parts.rebuild_cluster.side_effect = [BackupFailed("Interrupted."), None]
    with pytest.raises(BackupFailed):
        parts.run()
    (settings.home / "backups/cluster-2-empty.backup").touch()
    (settings.home / "backups/cluster-1.backup").unlink()
    parts.failing.add("notes")
    with pytest.raises(DeploymentFailed, match="notes is not back"):
        parts.run()
    assert ["notes"] == [each.name for each in volumes.read(settings).on("a")]
    parts.failing.clear()
    parts.run()
    assert [] == volumes.read(settings).on("a")
    assert ["jobs"] * 2 == [x.args[2].read_text() for x in parts.rebuild_cluster.mock_calls]
    assert ["notes", "photos"] == [x.args[0].application.name for x in parts.jobs.parse.mock_calls]
    assert {"photos", "wiki"} == {x.kwargs["name"] for x in parts.wait_until_stable.mock_calls}
    kit = repository_of(settings)
    assert ("sftp:b:/b", "0" * 32, 1) == (kit.address, kit.home_id, credentials.rebuilds(settings))


def revoked(settings):
    return excluded_names(Authority(credentials.folder_of(settings)))


def test_the_only_server_is_revoked_before_the_rebuild(parts, settings):
    parts.rebuild_cluster.side_effect = BackupFailed("Interrupted.")
    with pytest.raises(BackupFailed):
        parts.run()
    assert {"a"} == revoked(settings)


@pytest.mark.parametrize(("role", "names"), [("server", {"a"}), ("client", set())])
def test_the_other_servers_refuse_a_replaced_one(parts, house, settings, monkeypatch, role, names):
    """Even if that fails, the applications come back."""
    house.fleet[:] = [member("a", role), member("b", "server"), member("c", "server"), member("d")]
    house.alive.update("cd")
    monkeypatch.setattr(replacing, "_hosts", lambda *_: [Host("b", 9000)])
    assert bool(names) == ("a has no vote" in house.look().preview())
    del parts.parameters["repair"]
    monkeypatch.setattr(flow, "join_cluster", join := Mock(side_effect=BackupFailed("No room.")))
    parts.run()
    assert names == revoked(settings)
    assert ([["b", "c"]] if names else []) == [each.args[1] for each in join.mock_calls]
    assert [] == volumes.read(settings).on("a")


def test_the_hourly_check_revokes_a_server_that_an_earlier_release_replaced(settings):
    absent = [member("replaced", "server"), member("only-off", "server"), member("client")]
    credentials.prepare(settings, absent, SAVED)
    for machine in absent[::2]:
        replacement.write(settings, machine, replacement.Record(at=SAVED))
    stray_voters.revoke_lost(Mock(settings=settings), absent)
    assert {"replaced"} == revoked(settings)


def test_no_more_is_lost_than_was_approved(parts, settings):
    approved = parts.parameters.pop("repair")
    with pytest.raises(InvalidRequest, match="another repair"):
        parts.run()
    parts.parameters["repair"] = approved
    parts.source_of().choose().time = SAVED - timedelta(hours=1)
    with pytest.raises(DeploymentFailed, match="older than the approved"):
        parts.run()
    assert 2 == len(volumes.read(settings).on("a"))


def test_a_returned_machines_remaining_data_is_named(parts, house, settings, monkeypatch):
    parts.run()
    runner = Mock(describe=lambda path: Mock(exists=path != "/srv/photos"))
    monkeypatch.setattr(differences, "Shell", lambda _, on: Mock(settings=settings, machine=on))
    monkeypatch.setattr(differences, "Runner", lambda _: runner)
    monkeypatch.setattr(differences, "_in_use", lambda *_: ())
    (found,) = differences.left_over(Mock(settings=settings), house.fleet[0])
    assert "a is back. /srv/notes" in found.text


def test_a_dead_client_without_volumes_hands_over_the_first_repository(house, settings):
    house.fleet[:] = [member("a"), member("b", "server")]
    volumes.set_given(settings, "a", {})
    assert "Backups go on in the other" in house.look().preview()
    write_kit(own_kit(settings), repository_of(settings).swapped())
    assert "The cluster works without a" in house.look().preview()


def test_a_rebuild_does_not_bring_back_a_removed_application(parts, settings):
    removed = records.read(settings.home, "photos").model_copy(update={"is_removed": True})
    records.write(settings.home, removed)
    parts.run()
    parts.jobs.purge.assert_called_once_with("photos")
    assert ["notes"] == [x.args[0].application.name for x in parts.jobs.parse.mock_calls]


def test_applications_avoid_the_machine_with_the_only_backups(house, monkeypatch):
    warning = "WARNING: b also keeps the only backups of notes, photos"
    assert warning in house.look().preview()
    house.fleet.append(member("c"))
    house.alive.add("c")
    preview = house.look().preview()
    assert ["c", "c"] == re.findall(r"goes to (\w+)", preview)
    assert "WARNING" not in preview


def test_a_replacement_names_what_stays_down_and_ends_with_the_next_step(parts, house, settings):
    house.fleet.append(member("c"))
    volumes.set_given(settings, "c", {"ledger": volumes.Folder(path="/srv/ledger")})
    ledger = volumes.read(settings).choose("ledger")
    volume_status.record(settings, ledger, volume_status.Latest(saved_at=SAVED))
    assert "because c does not answer either: ledger." in house.look().preview()
    parts.run()
    *_, situation, step = (x.args[-1] for x in parts.get_run_logger().info.mock_calls)
    assert "The cluster goes on without a. Still down: ledger (c)." == situation
    assert "Next, if c is dead: muster machine replace c" == step
