"""How the cluster's watch judges a service's instances over time."""

from datetime import UTC, datetime, timedelta

import pytest

from clients.cluster.consul import HealthCheck
from clients.cluster.job_status import Observed
from clients.cluster.job_views import Context, view_of

NOW = datetime(2026, 12, 1, 12, tzinfo=UTC)
NODE = {"Name": "a", "Status": "ready", "SchedulingEligibility": "eligible"}
MODEL, WEB = {"Services": [{"Name": "expert"}]}, {"Services": [{"Name": "web"}]}
VOLUME = {"Volumes": {"data": {"Source": "data"}}}
FAILS = {"checks": {"id": [HealthCheck(node="a", name="http", status="critical")]}}
DEAD = {"nodes": {"a": NODE | {"Status": "down", "HostVolumes": {"data": {}}}}}
DAY = 86_400


def ago(seconds):
    return NOW - timedelta(seconds=seconds)


def nanoseconds(seconds):
    return int(ago(seconds).timestamp() * 1e9)


def allocation(age, *, status="running", healthy=None, started=None, crashes=()):
    """All times are seconds ago. `healthy` is when Nomad found it healthy."""
    events = [{"Type": "Terminated", "Time": nanoseconds(each)} for each in crashes]
    task = {"State": status, "StartedAt": ago(started or age).isoformat(), "Events": events}
    return {
        "ID": "id" if status == "running" else f"id-{age}",
        "Name": "job.main[0]",
        "TaskGroup": "main",
        "JobVersion": 0,
        "NodeName": "a",
        "ClientStatus": status,
        "DesiredStatus": "run",
        "CreateTime": nanoseconds(age),
        "ModifyTime": nanoseconds(age),
        "TaskStates": {"main": task},
        "AllocatedResources": {"Tasks": {"main": {"Memory": {"MemoryMB": 64}}}},
        "DeploymentStatus": healthy and {"Healthy": True, "Timestamp": ago(healthy).isoformat()},
    }


def failed(age):
    return allocation(age, status="failed")


def judged(group, allocations, context, queued=0):
    groups = [{"Name": "main", "Count": 1} | group]
    spec = {"ID": "job", "Type": "service", "Stop": False, "Version": 0, "TaskGroups": groups}
    summary = {"Summary": {"main": {"Queued": queued}}}
    job = Observed(spec, spec | {"Status": "running", "JobSummary": summary}, (), allocations, NOW)
    return view_of(job, job.state(), Context(**{"nodes": {"a": NODE}} | context))


OLD = allocation(DAY, healthy=DAY - 10)
RESTARTED = allocation(DAY, healthy=DAY - 10, started=120)
CRASHED_TWICE = allocation(DAY, healthy=DAY - 10, started=10, crashes=(900, 20))
LOOPED = allocation(200, status="failed", crashes=(190, 160, 130))
SLOW = MODEL | {"Update": {"HealthyDeadline": 7200 * 10**9}}


def answers(status):
    output = f"HTTP GET http://127.0.0.1:20000/: {status} Output: web is starting"
    check = HealthCheck(node="a", name="containers", status="critical", output=output)
    return {"checks": {"id": [check]}}


CASES = {
    "application migrates": (WEB, [allocation(3000)], answers("425 Too Early"), "starting"),
    "it has for hours": (WEB, [allocation(DAY)], answers("425 Too Early"), "slow"),
    "it crashes meanwhile": (WEB, [allocation(3000)], answers("503 Unavailable"), "unhealthy"),
    "it has failed early": (WEB, [allocation(60)], answers("500 Error"), "unhealthy"),
    "healthy": (WEB, [OLD], {}, ""),
    "check fails": (WEB, [OLD], FAILS, "unhealthy"),
    "check fails right after its deployment": (
        MODEL,
        [allocation(30, healthy=10)],
        FAILS,
        "unhealthy",
    ),
    "model downloads": (SLOW, [allocation(3600, status="pending")], {}, "starting"),
    "never starts": (WEB, [allocation(3600, status="pending")], {}, "stuck"),
    "model loads again": (MODEL, [RESTARTED], FAILS, "starting"),
    "model had loaded": (MODEL, [RESTARTED], FAILS | {"proven": {("id", ago(120))}}, "unhealthy"),
    "service does not recover": (WEB, [RESTARTED], FAILS, "unhealthy"),
    "model is not registered": (MODEL, [OLD], {"checks": {}}, "unhealthy"),
    "checks are unknown": (WEB, [OLD], {"expects_checks": True}, "starting"),
    "needs no Consul": ({}, [OLD], {"expects_checks": True, "unseen": {"a"}}, ""),
    "crash loop": ({}, [CRASHED_TWICE], {}, "failing"),
    "two reboots": ({}, [CRASHED_TWICE], {"back_at": {"a": ago(30)}}, "starting"),
    "parts of a model meet": (MODEL, [allocation(30, crashes=(20, 10))], FAILS, "starting"),
    "replaced once": ({}, [failed(40), allocation(20, healthy=5)], {}, "starting"),
    "replaced again": ({}, [failed(40), failed(30), allocation(5)], {}, "failing"),
    "a crash loop's replacement is pending": (
        {},
        [LOOPED, allocation(5, status="pending")],
        {},
        "failing",
    ),
    "a crash loop's replacement started late": (
        {},
        [LOOPED, allocation(90, started=5)],
        {},
        "failing",
    ),
    "a crash loop's replacement has lasted": ({}, [LOOPED, allocation(70)], {}, ""),
    "stopped on purpose after a crash loop": (
        {},
        [LOOPED, allocation(95, status="complete"), allocation(90, started=5)],
        {},
        "",
    ),
    "crash loop with long pauses": (
        {},
        [allocation(DAY, started=5, crashes=(250, 125))],
        {},
        "failing",
    ),
    "replacement has lasted": ({}, [failed(99), failed(90), allocation(70)], {}, ""),
}


@pytest.mark.parametrize(("group", "allocations", "context", "why"), CASES.values(), ids=CASES)
def test_an_instance_is_given_time_to_start_but_not_to_fail(group, allocations, context, why):
    assert why == judged(group, allocations, context).why


@pytest.mark.parametrize("status", ["running", "lost"])
def test_a_job_waits_for_the_dead_machine_that_has_its_volume(status):
    found = judged(VOLUME, [allocation(DAY, status=status)], DEAD)
    assert ("unplaced", ("a",), True) == (found.why, found.machines, found.has_data)


def test_a_job_that_waits_although_its_machine_is_back_is_evaluated_again():
    lost = [allocation(DAY, status="lost")]
    back = {"nodes": {"a": DEAD["nodes"]["a"] | {"Status": "ready"}}}
    assert [False, True] == [judged(VOLUME, lost, each, 1).is_overlooked for each in (DEAD, back)]


@pytest.mark.parametrize(("before", "why"), [("Started", "failing"), ("Restart Signaled", "")])
def test_a_service_that_keeps_exiting_with_0_fails_unless_it_was_asked_to(before, why):
    exiting = allocation(DAY, started=5)
    exiting["TaskStates"]["main"]["Events"] = [
        {"Type": kind, "Time": nanoseconds(at), "Details": {"exit_code": "0"}}
        for at in (40, 20)
        for kind in (before, "Terminated", "Restarting")
    ]
    assert why == judged({}, [exiting], {}).why


def test_a_poststop_task_does_not_keep_a_recovered_job_failed():
    crashed = [allocation(age, status="failed", crashes=[age - 1]) for age in (300, 280)]
    working = allocation(240)
    working["TaskStates"]["clean"] = {"State": "pending"}
    for hook, why in ("poststop", ""), ("poststart", "failing"):
        group = {"Tasks": [{"Name": "clean", "Lifecycle": {"Hook": hook}}]}
        assert why == judged(group, [*crashed, working], {}).why
