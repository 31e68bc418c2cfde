"""Which machine holds a host volume, what its jobs ask for, and when its backups need attention."""

import json
from datetime import UTC, datetime, timedelta

import pytest
import yaml

from clients.cluster.nomad_responses import causes_in
from clients.cluster.survey import Survey
from clients.cluster.volume_jobs import mount_of
from fleet.backups import problems, volume_status
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.backups.volume_problems import with_restores
from fleet.backups.volume_status import Latest
from fleet.base.finding import Finding
from fleet.cluster import credentials, inventory, volumes
from fleet.cluster.jobs.placement_failures import sentences
from fleet.cluster.volumes import Folder, Placement, refuse_system_folder
from fleet.machines.registry import health
from monitor.cluster_view import member_of
from standalone.base.errors import InvalidRequest
from tests.support.cluster import ready_machine
from tests.support.health import add_ready

DATA = {"data": Folder(path="/srv/data")}
FIRST = Placement(given={"a": DATA})
ON_B = FIRST.destination(FIRST.choose("data"), "b")
NOW = datetime(2026, 1, 9, tzinfo=UTC)


def machines(*names: str, offline: str = ""):
    found = [ready_machine(name, "192.0.2.1", ["ssh-ed25519 AAAA"]) for name in names]
    down = found[0].health.model_copy(update={"status": "offline"})
    return [m.model_copy(update={"health": down}) if m.name == offline else m for m in found]


def give(settings, machine: str) -> None:
    folder = credentials.folder_of(settings)
    folder.mkdir(parents=True, exist_ok=True)
    (folder / f"{machine}.volumes").write_text(json.dumps({"data": {"path": "/srv/data"}}))


def test_a_move_wins_over_the_inventory_and_keeps_the_backups():
    moved = Placement(given={"a": DATA}, moves=(ON_B,))
    assert [("b", "a/data")] == [(each.machine, each.id) for each in moved.volumes]
    assert [("a", "data")] == moved.old_copies
    assert ON_B == moved.choose("data", "a"), "a retry still names the former machine"


@pytest.mark.parametrize(
    ("given", "applied"),
    [({"a": DATA}, "c"), ({"a": DATA, "b": DATA}, "bc"), ({"a": {}, "b": DATA}, "abc")],
)
def test_a_move_is_applied_once_the_role_has_recorded_it(given, applied):
    assert applied == "".join(filter(Placement(given=given, moves=(ON_B,)).is_applied, "abc"))


def test_a_member_is_fenced_if_its_nomad_is_stopped_and_its_volume_has_moved(settings):
    machine = machines("a")[0].model_copy(update={"labels": {"cluster": "client"}})

    def is_fenced(answer="stopped"):
        found = Survey(answers={("a", "nomad"): answer})
        return member_of(settings, machine, found, ["nomad"], (), NOW).is_fenced

    give(settings, "a")
    assert not is_fenced()
    volumes.record_move(settings, ON_B)
    assert (True, False) == (is_fenced(), is_fenced("hangs"))
    (credentials.folder_of(settings) / "a.volumes").write_text("{")
    assert not is_fenced(), "a damaged record starts no repair"


def test_a_volume_can_move_back():
    moved = Placement(given={"a": {}, "b": DATA}, moves=(ON_B,))
    back = Placement(given=moved.given, moves=(moved.destination(ON_B, "a"),))
    assert ["a"] == [each.machine for each in back.volumes]
    assert [("b", "data")] == back.old_copies


def test_a_former_machines_other_folders_are_no_old_copy():
    places = [("a", "/srv/data"), ("a", "/etc"), ("c", "/srv/data")]
    assert [True, False, False] == [ON_B.is_old_copy(*each) for each in places]


@pytest.mark.parametrize(
    ("machine", "path", "error"),
    [
        ("twin", None, "of its own"),
        ("other", None, "overlaps"),
        ("other", "/srv", "overlaps"),
        ("a", "/srv/new", "only for another machine"),
        *(("b", p, "not a plain") for p in ("srv", "/", "/srv/../etc", "/srv/{{ x }}", "/a\n")),
    ],
)
def test_a_volume_never_displaces_another(machine, path, error):
    given = {"a": DATA, "twin": DATA, "other": {"logs": Folder(path="/srv/data/logs")}}
    placement = Placement(given=given)
    with pytest.raises(InvalidRequest, match=error):
        placement.destination(placement.choose("data", "a"), machine, path)


@pytest.mark.parametrize(
    ("name", "machine", "error"),
    [("data", None, "on a, b.*--from"), ("dta", None, "mean data"), ("data", "c", "on 'c'")],
)
def test_a_volume_is_never_guessed(name, machine, error):
    with pytest.raises(InvalidRequest, match=error):
        Placement(given={"a": DATA, "b": DATA}).choose(name, machine)


@pytest.mark.parametrize(
    ("given", "fleet", "away"),
    [
        ("a", machines("a", "new"), []),
        ("a", machines("a", "new", offline="a"), ["data"]),
        ("a", machines("new"), ["data"]),
        ("ab", machines("a", "b", "new", offline="a"), []),
    ],
)
def test_no_new_folder_stands_in_for_a_volume_whose_machines_are_down(given, fleet, away):
    variables = Placement(given=dict.fromkeys(given, DATA)).variables(fleet)
    assert away == variables.get("new", {"away": []})["away"]


def test_a_recorded_move_reaches_the_inventory(settings):
    give(settings, "a")
    volumes.record_move(settings, ON_B)
    view = inventory.refresh(settings, lambda: machines("a", "b"))
    hosts = yaml.safe_load(view.path.read_text())["machines"]["hosts"]
    old, new = (hosts[name]["muster_volumes"] for name in "ab")
    assert (["data"], []) == (old["left"], old["held"])
    assert ("/srv/data", ["data"]) == (new["arrived"]["data"]["path"], new["held"])


@pytest.mark.parametrize(
    ("latest", "kinds"),
    [
        (Latest(saved_at=NOW - timedelta(days=1)), []),
        (Latest(saved_at=NOW - timedelta(days=3)), ["volume_backup_old"]),
        (Latest(saved_at=NOW + timedelta(days=3)), ["volume_backup_future"]),
        (Latest(failure="Too slow.", inconsistent_backup="0a1b"), ["volume_backup_inconsistent"]),
        (Latest(pause_seconds=200, pause_limit=300), []),
        (Latest(pause_seconds=250, pause_limit=300), ["volume_pause_long"]),
        (Latest(failure="It is missing."), ["volume_backup_failed"]),
    ],
)
def test_a_failed_or_old_backup_is_a_problem_until_its_machine_retires(
    settings, make_registry, sqlite_url, latest, kinds
):
    settings = settings.model_copy(update={"backup_repository": "/x", "backup_reminder": False})
    registry = make_registry(sqlite_url)
    add_ready(registry, "a")
    for name in ("a", "retired"):
        give(settings, name)
        volume_status.record(settings, volumes.read(settings).choose("data", name), latest)
    with registry.read() as session:
        found = problems.find(settings, session, health.watched(session), NOW)
    assert kinds == [each.kind for each in found]
    for text in (f"{each.subject} on {each.machine}: {each.message('en')}" for each in found):
        assert ("data on a" in text, "retired" in text) == (True, False)


def test_a_volume_is_a_problem_beside_its_backup_and_is_offered_by_its_dead_machine(
    settings, make_registry, sqlite_url
):
    settings = settings.model_copy(update={"backup_reminder": False})
    add_ready(registry := make_registry(sqlite_url), "a")
    give(settings, "a")
    write_kit(own_kit(settings), Repository(address="sftp:a:/backups", password="made-up"))
    volume_status.update(settings, "a/data", saved_at=NOW)
    with registry.read() as session:
        (found,) = problems.find(settings, session, health.watched(session), NOW)
    assert "data has its only backup on the same machine" in found.message("en")
    dead = with_restores(settings, [Finding(kind="offline", machine=name) for name in "ab"])
    assert [True, False] == ["restore data --from a" in e.message("de", "remedy") for e in dead]


def job(meta=None, task_meta=None):
    tasks = [
        {"Name": "db", "Driver": "exec", "VolumeMounts": [{"Volume": "v"}], "Meta": task_meta},
        {"Name": "proxy", "Driver": "exec", "VolumeMounts": None, "Meta": None},
    ]
    group = {"Name": "g", "Volumes": {"v": {"Type": "host", "Source": "data"}}, "Tasks": tasks}
    return {"ID": "notes", "Type": "service", "Meta": meta, "TaskGroups": [group]}


@pytest.mark.parametrize(
    ("meta", "task_meta", "wants_stop", "commands"),
    [
        (None, None, False, {}),
        ({"muster_backup": "stop"}, None, True, {}),
        ({"muster_backup_command": "dump"}, None, False, {"db": "dump"}),
        ({"muster_backup_command": "dump"}, {"muster_backup_command": "own"}, False, {"db": "own"}),
    ],
)
def test_only_tasks_that_mount_the_volume_are_asked(meta, task_meta, wants_stop, commands):
    states = {name: {"State": "running"} for name in ("db", "proxy")}
    allocation = {"ID": "1", "TaskGroup": "g", "ClientStatus": "running", "TaskStates": states}
    allocation["Job"] = job(meta, task_meta)
    mount = mount_of(allocation, "data")
    assert mount is not None
    assert (wants_stop, commands) == (mount.wants_stop, mount.commands)
    assert mount_of(allocation, "v") is None


@pytest.mark.parametrize(
    ("status", "eligibility", "has", "advice"),
    [
        ("down", "eligible", "data", "on c, which is offline"),
        ("ready", "ineligible", "data", "on c, which is drained"),
        ("down", "eligible", "other", "bring its data back with `muster volume restore`"),
    ],
)
def test_the_advice_for_a_missing_volume_names_its_data(status, eligibility, has, advice):
    node = {"Name": "a", "Datacenter": "dc", "Status": "ready", "SchedulingEligibility": "eligible"}
    away = {"Name": "c", "Status": status, "SchedulingEligibility": eligibility}
    failed = {"g": {"ConstraintFiltered": {"missing compatible host volumes": 1}}}
    [text] = sentences(causes_in(job(), failed, [node, node | away | {"HostVolumes": {has: {}}}]))
    assert advice in text
    assert (has == "other") == ("nomad_host_volumes" in text)


@pytest.mark.parametrize("path", ["/", "/srv", "/etc/cron.d", "/home/muster/.ssh", "/srv/muster/x"])
def test_a_system_folder_is_no_volume(settings, path):
    refuse_system_folder(settings, "/srv/musterhaus")
    with pytest.raises(InvalidRequest, match="folder of the system"):
        refuse_system_folder(settings, path)
