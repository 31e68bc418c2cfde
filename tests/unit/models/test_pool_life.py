"""What the guard, the watch and the placement of applications make of a pooled model."""

from contextlib import nullcontext
from dataclasses import replace
from unittest.mock import Mock

import pytest

from catalogue import guard
from catalogue.applications.previews import placing
from catalogue.disturbance import Disturbance
from catalogue.operation import Cluster
from clients.cluster.job_status import Observed
from clients.cluster.job_views import Context, view_of
from clients.cluster.nomad_responses import deployment_of
from clients.cluster.pinned_jobs import coverage_of
from clients.cluster.pools import Room
from fleet.applications.fit import Host
from fleet.backups import replacement
from fleet.cluster.impact import Allocation, healthy_instances
from fleet.cluster.jobs.deployments import JobState
from fleet.cluster.volumes import Placement, Volume
from fleet.health.cluster_view import Job
from fleet.home.settings import Settings
from fleet.models import pool_pauses
from fleet.models.choices import order_path
from standalone.base.errors import DeadlineExceeded
from tasks.cluster import deployment
from tests.unit.applications.test_compose_release import application
from tests.unit.catalogue.test_guard import situation
from tests.unit.cluster.test_cluster import pc
from tests.unit.cluster.test_job_views import DAY, FAILS, MODEL, NODE, NOW, ago, allocation
from tests.unit.health.test_cluster_rules import away, lines, seen, watch

POOL, HOUR = "expert-big-shared", 3600
PARTS = tuple(Allocation(job=POOL, machine=name, group=name) for name in "cd")
STOPS = "The pooled model big needs every one of its machines, so it stops. "


@pytest.mark.parametrize(
    "change", [Disturbance("off"), Disturbance("reboot"), Disturbance(drains=True)]
)
@pytest.mark.parametrize(
    ("small_on", "instead"),
    [("c", "small answers meanwhile."), ("cd", "small answers meanwhile."), ("d", "No other")],
)
def test_the_guard_says_that_the_pool_stops_and_what_answers(change, small_on, instead):
    running = (*PARTS, *(Allocation(job="expert-small", machine=name) for name in small_on))
    first, *others = guard.losses({"d": change}, situation(running=running))
    assert first.text.to("en").startswith(STOPS + instead)
    assert ((f"job:{POOL}",), False) == (first.consents, first.needs_force)
    assert [("expert-small",)] * (small_on == "d") == [each.subjects for each in others]


def test_maintenance_does_not_wait_for_a_pool():
    assert {"web": 1} == healthy_instances([*PARTS, Allocation(job="web", machine="c")])


def group(name, machine):
    rule = {"LTarget": "${node.unique.name}", "Operand": "=", "RTarget": machine}
    return {"Name": name, "Count": 1, "Constraints": [rule]}


SPEC = {"ID": POOL, "Type": "service", "Stop": False, "Version": 0}
SPEC |= {"TaskGroups": [group("main", "a") | MODEL, group("part", "b")]}
HEAD = allocation(DAY, healthy=DAY - 10, started=HOUR)


def part(age, status="running"):
    own = {"ID": "part", "Name": "job.part[0]", "TaskGroup": "part", "NodeName": "b"}
    return allocation(age, status=status, healthy=age - 5) | own


@pytest.mark.parametrize(
    ("node", "parts", "back_at", "expected"),
    [
        ({"Status": "down"}, [part(DAY)], None, ("unplaced", ("b",))),
        ({"Status": "down"}, [part(DAY, "lost")], None, ("unplaced", ("b",))),
        ({"SchedulingEligibility": "ineligible"}, [], None, ("unplaced", ("b",))),
        ({}, [part(60)], None, ("starting", ("a",))),
        ({}, [part(DAY)], ago(60), ("starting", ("a",))),
        ({}, [part(DAY)], ago(HOUR), ("unhealthy", ("a",))),
    ],
)
def test_a_missing_part_is_blamed_and_not_the_first_machine(node, parts, back_at, expected):
    listed = SPEC | {"Status": "running", "JobSummary": {"Summary": {}}}
    job = Observed(SPEC, listed, (), [HEAD, *parts], NOW)
    nodes = {"a": NODE, "b": NODE | {"Name": "b"} | node}
    found = view_of(job, job.state(), Context(nodes, back_at={"b": back_at}, **FAILS))
    assert (*expected, 0) == (found.why, found.machines, found.up)


@pytest.mark.parametrize(("able", "down"), [("a", ""), ("ab", "ab")])
def test_no_part_is_repaired_while_another_is_away(able, down):
    assert set(down) == coverage_of(SPEC, [], set(able)).down


WAITS = Job(POOL, "model", "unplaced", wanted=2, machines=("d",), is_bound=True)
SMALL = Job("expert-small", "model", up=1, wanted=1)


def test_a_machine_that_stays_away_gets_one_next_step():
    gone = seen(WAITS, SMALL, d=away("offline"))
    rounds = list(watch((HOUR + 60, gone), (20, seen(replace(WAITS, why="starting"), SMALL))))
    at_first = "d: offline, so the pooled model big waits for d while small answers"
    assert [at_first] == [each.line for each in rounds[10]]
    _, item = rounds[-5]  # the first phase's last entry: the final 20 s yield four
    assert item.text.startswith("The pooled model big has stopped, because it needs d. small answ")
    assert "To do without d: muster model place" == item.remedy
    assert [] == rounds[-1]


@pytest.mark.parametrize("presence", ["off", "asleep"])
def test_a_machine_that_is_switched_off_for_some_hours_is_no_problem(presence):
    assert not any(lines((HOUR + 60, seen(WAITS, SMALL, d=away(presence)))))


def test_a_pool_without_room_is_a_condition_until_it_starts(tmp_path):
    settings = Settings(home=tmp_path)
    order_path(settings).parent.mkdir(parents=True)
    pool_pauses.set_resting(settings, [POOL, "expert-other"], "ab")
    resting, stopped = pool_pauses.without_room(settings), Job(POOL, "model")
    views = (seen(j, SMALL, resting=resting) for j in (stopped, replace(stopped, why="starting")))
    rounds = list(watch((HOUR, next(views)), (20, next(views))))
    (item,) = rounds[-5]  # the first phase's last entry: the final 20 s yield four
    assert "big is stopped, because it no longer fits or starts on the machines. small" in item.text
    assert [] == rounds[-1]


WEB = application(web={}).model_copy(update={"memory": 1000})
ROOMS = [
    ({"a": Room(500, 4000), "control": Room(2000)}, "control", False),
    ({"a": Room(500, 4000), "b": Room(1100, 4000)}, "b", False),
    ({"a": Room(500, 4000), "b": Room(900)}, "a", True),
    ({"a": Room(500, 400)}, "", False),
]


@pytest.mark.parametrize(("rooms", "chosen", "displaces"), ROOMS)
def test_an_application_takes_a_pools_memory_last(tmp_path, monkeypatch, rooms, chosen, displaces):
    def fake_runner(shell):
        return Mock(survey=lambda _: Host(shell.machine.name), unmet=lambda _: ())

    job = Mock(JobState, allocations=[Mock(machine="a", addresses={})], running=1)
    job.name, job.is_application = POOL, False
    monkeypatch.setattr(placing, "Runner", fake_runner)
    monkeypatch.setattr(placing, "control_node", lambda _: "control")
    monkeypatch.setattr(placing, "_load", lambda *_: placing._Load(rooms, [job]))
    fleet = [pc(name).model_copy(update={"labels": {"cluster": "client"}}) for name in rooms]
    place = placing.choose(cluster := Cluster(Settings(home=tmp_path), fleet), WEB)
    assert chosen == ("" if place.obstacles else place.machine.name)
    warnings = " ".join(placing.plan(cluster, WEB, place).warnings)
    assert displaces == ("the pooled model big has the memory" in warnings)


@pytest.mark.parametrize(("rooms", "chosen", "_displaces"), ROOMS)
def test_a_rescue_takes_a_pools_memory_last(rooms, chosen, _displaces):
    hosts = [Host(x, is_control_node=x == "control", **rooms[x]._asdict()) for x in rooms]
    volume = Volume(name=WEB.name, machine="dead", origin="dead", path="/srv/web")
    lost, machines = replacement.Lost(volume, NOW, WEB), {name: pc(name) for name in rooms}
    (fate,) = replacement.assign([lost], Placement(), machines, hosts)
    assert chosen == fate.target


@pytest.mark.parametrize(("minutes", "ends"), [(25, pytest.raises(DeadlineExceeded)), (95, None)])
def test_a_start_is_awaited_as_long_as_its_job_allows(monkeypatch, minutes, ends):
    def state(status):
        counts = {"HealthyAllocs": 0, "DesiredCanaries": 0, "DesiredTotal": 1}
        groups = {"serve": counts | {"ProgressDeadline": minutes * 60 * 10**9}}
        found = {"ID": "1", "JobVersion": 0, "Status": status, "StatusDescription": ""}
        return deployment_of(found | {"TaskGroups": groups}), 0

    jobs = Mock(troubles=lambda _: ())
    jobs.deployment.side_effect = map(state, ("running", "successful"))
    monkeypatch.setattr(deployment, "time", Mock(monotonic=iter((0, 1.5 * HOUR)).__next__))
    with ends or nullcontext():
        assert "successful" == deployment.follow(jobs, "1", str, Mock()).status
