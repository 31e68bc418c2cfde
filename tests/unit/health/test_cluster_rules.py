"""The cluster's rules, as tables: what the watch sees, and what the owner reads."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from fleet.base.finding import Finding
from fleet.base.messages import LANGUAGES
from fleet.health.cluster_view import Job, Member, View, agent_of, back_at, presence_of
from fleet.health.conditions import conditions
from fleet.health.failed_repairs import FailedRepair
from fleet.health.rule import apply
from fleet.health.rules.cluster import RULES
from fleet.health.rules.requests import failed_requests
from fleet.home import todo
from fleet.machines.readings.records import Downtime, Health, Watched
from fleet.machines.readings.table import Readings
from fleet.machines.states import MachineState

START = datetime(2026, 12, 1, 12, tzinfo=UTC)
MINUTE = 60
NOTES = Job("notes", why="unplaced", wanted=1, machines=("c",), is_bound=True, has_data=True)
WAITING = Job("big", why="unplaced", wanted=1, reason="too little free memory")
CRASHING = Job("web", why="failing", wanted=1, machines=("a",), reason="main: Exit Code: 3.")
HUNG = Job("helper", "model", "unhealthy", wanted=1, machines=("c",), reason="timeout")
FAILED = Job("report", "batch", "failing", machines=("a",), has_ended=True)
GONE = {"consul": "missing", "nomad": "missing"}
STOPPED, UNKNOWN = {"nomad": "stopped"}, {"consul": None, "nomad": None}
DATA_IS_THERE = "so notes is down; its data is there"
NO_NOMAD_LEADER = {"leaders": {"consul": True, "nomad": False}, "jobs": None}
NO_LEADER = {"leaders": {"consul": False, "nomad": False}, "jobs": None}
NO_SERVER = {"leaders": UNKNOWN, "errors": {"consul": "No server answers."}, "jobs": None}


def seen(*jobs, a=None, b=None, c=None, d=None, **changes):
    """Three servers and the client d. A member's dict has its agents' states and other fields."""

    def member(name, given):
        leaders = changes.get("leaders", {})
        usual = {p: "up" if leaders.get(p, True) else "runs" for p in ("consul", "nomad")}
        agents = {program: given.get(program, state) for program, state in usual.items()}
        others = {key: value for key, value in given.items() if key not in agents}
        return Member(name, is_server=name != "d", agents=agents, **others)

    members = [member(name, given or {}) for name, given in zip("abcd", (a, b, c, d), strict=True)]
    fields = {"leaders": {"consul": True, "nomad": True}, "jobs": jobs} | changes
    return View(START, members, **fields)


def away(presence, **more):
    return GONE | {"presence": presence} | more


def watch(*phases):
    """Apply the rules every 10 s through (seconds, view) phases; yield the conditions each time.

    They are taken with the next view's offline machines too, because those are stored at once.
    """
    now, findings = START, []
    for seconds, view in phases:
        offline = [
            Finding(kind="offline", machine=each.name, severity="critical")
            for each in view.members
            if each.presence == "offline"
        ]
        for _ in range(seconds // 10):
            yield conditions([*findings, *offline], [], now)
            findings = apply(RULES, replace(view, now=now), findings, now)
            for language in LANGUAGES:
                found = conditions([*findings, *offline], [], now, language)
                assert not any("{" in each.text + each.remedy for each in found)
            yield conditions([*findings, *offline], [], now)
            now += timedelta(seconds=10)


def lines(*phases):
    return [sorted(each.line for each in found) for found in watch(*phases)]


def ids(*phases):
    return {each.id for found in watch(*phases) for each in found}


FAULTS = {
    "Nomad stopped": (seen(d=STOPPED), ["d: Nomad is not running"]),
    "Consul hangs": (seen(b={"consul": "hangs"}), ["b: Consul hangs"]),
    "cut off": (
        seen(d={"consul": "cut_off", "nomad": "cut_off"}),
        ["d: Consul runs, but is cut off from the cluster"],
    ),
    "Nomad stopped on two servers": (
        seen(a=STOPPED, b=STOPPED, **NO_NOMAD_LEADER),
        [f"{name}: Nomad is not running, so the cluster has no leader" for name in "ab"],
    ),
    "Nomad alone without a leader": (
        seen(**NO_NOMAD_LEADER),
        ["Nomad has no leader: its servers have lost quorum"],
    ),
    "servers partitioned": (
        seen(**NO_LEADER),
        ["Consul has no leader: its servers have lost quorum, so Nomad has none either"],
    ),
    "no leader, although only one server is off": (
        seen(a=away("off"), **NO_NOMAD_LEADER),
        ["Nomad has no leader: its servers have lost quorum"],
    ),
    "no leader, although only one server is dead": (
        seen(a=away("offline"), **NO_NOMAD_LEADER),
        ["Nomad has no leader: its servers have lost quorum", "a: offline"],
    ),
    "token refused": (
        seen(errors={"nomad": "Permission denied"}, jobs=None),
        ["The cluster cannot be checked: Permission denied"],
    ),
    "a server dies while another is off": (
        seen(a=away("off"), b=away("offline"), **NO_LEADER),
        ["b: offline, so the cluster has no leader"],
    ),
    "data on a dead machine": (seen(NOTES, c=away("offline")), [f"c: offline, {DATA_IS_THERE}"]),
    "two jobs' data on a dead machine": (
        seen(NOTES, replace(NOTES, name="wiki"), c=away("offline")),
        ["c: offline, so notes is down and wiki is down; the data of notes and wiki is there"],
    ),
    "data on a drained machine": (
        seen(NOTES, c={"is_drained": True, "is_drain_requested": True}),
        [f"c: drained, {DATA_IS_THERE}"],
    ),
    "data behind a stopped agent": (
        seen(NOTES, c=STOPPED),
        [f"c: Nomad is not running, {DATA_IS_THERE}"],
    ),
    "left ineligible": (
        seen(d={"is_drained": True}),
        ["d: gets no jobs (drained or ineligible), though nobody asked Muster for that"],
    ),
    "too big, while a machine is off": (
        seen(WAITING, d=away("off")),
        ["Job big is down; it cannot be placed: too little free memory"],
    ),
    "crash loop, while another machine reboots": (
        seen(CRASHING, d=away("busy")),
        ["Job web is down; it fails on a: main: Exit Code: 3"],
    ),
    "below its count": (
        seen(replace(CRASHING, why="unhealthy", up=1, wanted=2, reason="")),
        ["Job web has only 1 of 2 instances; its health check fails on a"],
    ),
    "batch job": (seen(FAILED), ["Job report has failed"]),
    "model hangs": (
        seen(HUNG),
        ["the model helper does not answer; its health check fails on c: timeout"],
    ),
    "model behind a stopped Consul": (
        seen(HUNG, c={"consul": "stopped"}),
        ["c: Consul is not running, so the model helper does not answer"],
    ),
}


@pytest.mark.parametrize(("view", "expected"), FAULTS.values(), ids=FAULTS)
def test_a_fault_is_one_item_with_its_cause_until_its_repair(view, expected):
    assert expected == lines((50, view))[-1]
    repaired = seen(replace(FAILED, why=""))
    assert len(expected) == len(ids((MINUTE, seen()), (2 * MINUTE, view), (MINUTE, repaired)))
    assert [] == lines((2 * MINUTE, view), (10, repaired))[-1]


def test_a_server_without_a_vote_is_an_item():
    view = seen(c={"votes": {"nomad": False}})
    assert ["c: is a server, but has no vote in Nomad's quorum"] == lines((70, view))[-1]


def test_a_voter_that_is_no_member_is_an_item_until_both_programs_lack_it():
    stray = seen(voters={"consul": {*"abc"}, "nomad": {*"abcx"}})
    item = ["x is no member, but has a vote, so the cluster may lose its leader without it"]
    assert item == lines((40, stray), (20, seen(voters={"consul": {*"abc"}})))[-1]
    assert [] == lines((40, stray), (10, seen(voters={"consul": {*"abc"}, "nomad": {*"abc"}})))[-1]
    has_moved = {"a", "b", "(unknown)"}
    assert [] == lines((40, seen(voters={"consul": has_moved, "nomad": has_moved})))[-1]


def back(after, **more):
    return {"back_at": START + timedelta(seconds=after)} | more


PLANNED = {
    "an election": [(30, seen(**NO_LEADER))],
    "a backup freezes a job": [
        (5 * MINUTE, seen(replace(CRASHING, why="unhealthy"), paused={"web"}))
    ],
    "a long backup stops a job": [
        (30 * MINUTE, seen(NOTES, c={"presence": "busy", "is_drained": True}, paused={"notes"}))
    ],
    "an agent restarts": [(20, seen(a=STOPPED))],
    "a deployment": [(30 * MINUTE, seen(replace(HUNG, why="starting")))],
    "a reboot with a drain": [
        (3 * MINUTE, seen(NOTES, c={"presence": "busy", "is_drained": True})),
        (5 * MINUTE, seen(NOTES, c=away("busy", is_drained=True))),
        (MINUTE, seen(NOTES, c=back(8 * MINUTE, is_drained=True, **STOPPED))),
    ],
    "a long update that harms no job": [
        (40 * MINUTE, seen(c={"presence": "busy", "is_drained": True}))
    ],
    "off, and the minute after": [
        (40 * MINUTE, seen(NOTES, c=away("off"))),
        (MINUTE, seen(NOTES, c=back(40 * MINUTE, **GONE))),
    ],
    "Nomad has forgotten the machine that is off": [
        (MINUTE, seen(NOTES, c=away("off"))),
        (MINUTE, seen(replace(NOTES, machines=(), has_data=False), c=away("off"))),
    ],
    "a job waits for a sleeping machine": [(5 * MINUTE, seen(WAITING, d=away("asleep")))],
    "drained on request": [
        (
            5 * MINUTE,
            seen(
                replace(NOTES, up=1, wanted=2), c={"is_drained": True, "is_drain_requested": True}
            ),
        )
    ],
    "the whole cluster is off": [
        (30 * MINUTE, seen(**dict.fromkeys("abcd", UNKNOWN | {"presence": "off"}), **NO_SERVER)),
        (5 * MINUTE, seen(**dict.fromkeys("bcd", UNKNOWN | {"presence": "off"}), **NO_LEADER)),
        (MINUTE, seen(b=back(35 * MINUTE), **NO_LEADER)),
    ],
    "the cluster is being built": [
        (30 * MINUTE, seen(a=UNKNOWN | {"presence": "busy"}, leaders=UNKNOWN, jobs=None))
    ],
    "a restore": [
        (MINUTE, seen(a={"presence": "busy"}, errors={"nomad": "Permission denied"}, jobs=None))
    ],
}


@pytest.mark.parametrize("phases", PLANNED.values(), ids=PLANNED)
def test_planned_work_is_silent(phases):
    assert set() == ids(*phases, (MINUTE, seen()))


def test_a_frozen_machine_is_only_offline():
    frozen = {"consul": "hangs", "nomad": "hangs", "seen_at": START - timedelta(seconds=1)}
    phases = (30, seen(c=frozen)), (30, seen(c=away("undecided"))), (30, seen(c=away("offline")))
    assert {"offline:c"} == ids(*phases, (MINUTE, seen(c=away("off"))))


def test_planned_work_that_hangs_names_what_it_keeps_down():
    found = lines((21 * MINUTE, seen(NOTES, c=away("busy"))))
    assert [f"c: planned work has not finished after 20 minutes, {DATA_IS_THERE}"] == found[-1]


def test_nomad_gets_time_to_follow_consul_after_a_partition():
    both, nomad = seen(d={"consul": "cut_off", "nomad": "cut_off"}), seen(d={"nomad": "cut_off"})
    assert {"agent_down:d:consul"} == ids((MINUTE, both), (MINUTE, nomad), (MINUTE, seen()))
    assert "agent_down:d:nomad" in ids((MINUTE, both), (2 * MINUTE, nomad))


@pytest.mark.parametrize("server", [{"nomad": "hangs"}, away("offline"), {"presence": "undecided"}])
@pytest.mark.parametrize("state", ["cut_off", "missing"])
def test_nomad_gets_time_to_fail_over_from_a_silent_server(server, state):
    unheard = seen(c=server, d={"nomad": state})
    assert "agent_down:d:nomad" not in ids((MINUTE, unheard), (MINUTE, seen(c=server)))
    assert "agent_down:d:nomad" in ids((2 * MINUTE, unheard))
    assert "agent_down:d:nomad" in ids((MINUTE, seen(d={"nomad": state})))


def test_an_agent_that_does_not_come_back_with_its_machine_is_an_item():
    found = lines((MINUTE, seen(c=away("off"))), (2 * MINUTE, seen(c=back(MINUTE, **STOPPED))))
    assert ["c: Nomad is not running"] == found[-1]


@pytest.mark.parametrize(
    ("fault", "later"),
    [
        (seen(d=STOPPED), seen(d=away("busy"))),
        (seen(d=STOPPED), seen(d=UNKNOWN | {"presence": "off"})),
        (seen(CRASHING), seen(CRASHING, a=away("busy"))),
        (seen(CRASHING), seen(replace(CRASHING, why="starting"))),
        (seen(CRASHING), seen(a=STOPPED, b=STOPPED, **NO_NOMAD_LEADER)),
        (seen(FAILED), seen()),
        (seen(**NO_LEADER), seen(**NO_SERVER)),
        (seen(d={"is_drained": True}), seen(d={"is_drained": None})),
    ],
    ids=["work", "off", "reboot", "retry", "no leader", "collected", "no server", "drain unknown"],
)
def test_an_item_stays_until_there_is_evidence(fault, later):
    item = ids((MINUTE, fault))
    afterwards = list(watch((MINUTE, fault), (5 * MINUTE, later)))[12:]
    assert item
    assert all(item <= {each.id for each in found} for found in afterwards)


def test_expired_certificates_explain_a_cluster_without_a_leader():
    values = {"day": "2026-11-30", "expired": "yes"}
    expired = Finding(kind="certificate_expiring", machine="a", subject="member", values=values)
    findings = apply(RULES, seen(expired=["a"], **NO_LEADER), [], START)
    assert ["a: its cluster certificate expired on 2026-11-30, so the cluster has no leader"] == [
        each.line for each in conditions([expired, *findings], [], START + timedelta(hours=1))
    ]


@pytest.mark.parametrize(
    ("jobs", "expected"), [([CRASHING], "job_down:web"), ([], "todo:web:deploy-expert")]
)
def test_a_failed_deployment_and_its_failing_job_are_one_item(jobs, expected):
    entry = todo.Listed(True, "deploy: Exit Code: 3", "deploy-expert", "web", "run-1", attempt=1)
    findings = [*failed_requests([entry]), *apply(RULES, seen(*jobs), [], START)]
    assert [expected] == [each.id for each in conditions(findings, [], START + timedelta(hours=1))]


def test_a_purged_job_is_no_item():
    assert [] == lines((MINUTE, seen(FAILED)), (10, seen(purged={"report"})))[-1]


def test_a_fenced_member_is_repaired_because_its_nomad_cannot_start():
    *_, [found] = watch((MINUTE, seen(d=STOPPED | {"is_fenced": True})))
    assert found.remedy.endswith("needs new settings. Run: muster cluster repair")
    assert "flow_check_cluster" == found.fix.tool


def test_a_repair_that_failed_since_is_evidence():
    repairs = [
        FailedRepair(at=START + timedelta(seconds=after), where="d", text=text)
        for after, text in ((-5, "An earlier outage."), (5, "No space left."))
    ]
    *_, [found] = watch((MINUTE, seen(d=STOPPED, repairs=repairs)))
    expected = "The cluster check could not repair this at 2026-12-01 12:00:05Z: No space left."
    assert expected == found.evidence
    assert ("start_service", {"machine": "d", "service": "nomad"}) == tuple(
        dict(found.fix).values()
    )


@pytest.mark.parametrize(
    ("answer", "is_heard", "expected"),
    [
        ("stopped", True, "stopped"),
        ("has_leader", True, "up"),
        ("runs", False, "cut_off"),
        ("runs", None, "runs"),
        (None, True, "up"),
        (None, False, "missing"),
        (None, None, None),
    ],
)
def test_an_agent_is_judged_by_itself_and_by_the_leader(answer, is_heard, expected):
    assert expected == agent_of(answer, is_heard=is_heard)


def planned(kind, until=60):
    return Downtime(kind=kind, by="ann", at=START, until=START + timedelta(seconds=until))


@pytest.mark.parametrize(
    ("health", "is_locked", "expected"),
    [
        ({}, False, "here"),
        ({}, True, "busy"),
        ({"downtime": planned("off")}, False, "busy"),
        ({"status": "off", "downtime": planned("reboot")}, False, "busy"),
        ({"status": "off", "downtime": planned("asleep", until=-60)}, False, "asleep"),
        ({"status": "offline"}, True, "offline"),
        ({"failing_since": START}, False, "undecided"),
        ({"last_seen": START - timedelta(seconds=30)}, False, "undecided"),
        ({"failing_since": START, "valid_until": START - timedelta(seconds=1)}, False, "here"),
    ],
)
def test_whether_a_machine_is_expected_to_work(health, is_locked, expected):
    known = Health(**{"status": "online", "last_seen": START} | health)
    machine = Watched("id", "a", MachineState.READY, START, {}, known)
    assert expected == presence_of(machine, START, is_locked=is_locked, every=10)


def test_a_reboot_that_missed_no_check_counts_as_coming_back():
    health = Health(since=START - timedelta(days=1), readings=Readings(at=START, uptime_seconds=9))
    assert START - timedelta(seconds=9) == back_at(health)


def test_a_crash_loop_is_an_item_although_nomad_answers_only_now_and_then():
    assert {"job_down:web"} == ids(*[(20, seen(CRASHING)), (10, seen(jobs=None))] * 3)
