"""A server without its vote is repaired, or the run fails. The machines are fakes."""

import logging
from contextlib import contextmanager, nullcontext

import pytest

from clients.cluster import connection
from fleet.cluster import credentials
from fleet.cluster.status import ClusterStatus, Member
from flows import check_cluster, follow_addresses
from flows.steps.cluster import join as join_cluster
from flows.steps.cluster import readdress
from standalone.base.errors import DeadlineExceeded
from tests.unit.cluster.test_readdressing import cluster

log = logging.getLogger(__name__)
NO_LEADER = {name: {"leads": False, "has_leader": False} for name in "abcde"}


class FakeFleet:
    """All files are right, and b leads. The `faults` last until the machine `cure` restarts."""

    id = "run"

    def __init__(self, settings):
        self.settings, self.records = settings, self
        members, self.seen = cluster(led="abcde")
        pinned = {"ssh_host_keys": ("ssh-ed25519 AAAA",)}
        self.machines = [each.model_copy(update=pinned) for each in members]
        self.faults, self.cure, self.restarted = {"a": {"votes": False}}, None, []

    def fleet(self):
        return self.machines

    def retired(self):
        return []

    def note(self, *_):
        pass

    def status(self, *_):
        faults = {} if self.cure in self.restarted else self.faults
        members = []
        for name in "abcde":
            usual = {"is_alive": True, "votes": name in "abc", "leads": name == "b"}
            usual |= faults.get(name, {})
            members.append(Member(name=name, is_server=name in "abc", **usual))
        return ClusterStatus(members=members)

    async def read_status(self, *_):
        return self.status()

    def look(self, _, machines, __):
        return {each.name: self.seen[each.name] for each in machines if each.name in self.seen}

    @contextmanager
    def rewritten(self, _, machines, edits):
        self.restarted += [each.name for each in machines if edits[each.name].restarts]
        yield

    def join(self, _, names, __, *, restart):
        self.restarted += names * restart
        if any(each.name in names for each in self.status().without_vote):
            raise DeadlineExceeded("The cluster is not complete.")


def nothing(*_):
    return []


async def nothing_later(*_):
    return []


@pytest.fixture
def fake(settings, monkeypatch):
    fake = FakeFleet(settings)
    credentials.folder_of(settings).mkdir(parents=True)
    credentials.mark_as_formed(settings)
    others = ("_update_runners", "repair_models", "_versions", "_clocks", "_jobs", "_outdated")
    others += ("repair_pools",)
    at_once = {"run_step": lambda _, call: call(), "_JOINING_SECONDS": -1}
    for module, fakes in {
        connection: {"read_status": fake.read_status, "ensure_agent_tokens": nothing_later},
        credentials: {"prepare": nothing, "wanted_servers": lambda *_: 3},
        join_cluster: at_once,
        readdress: {
            **at_once,
            "_GRACE_SECONDS": -1,
            "pin_fleet": nothing,
            "machines_held": lambda *_: nullcontext(),
        },
        readdress.Readdressing: {"move_jobs": nothing},
        readdress.remote: {"look": fake.look, "rewritten": fake.rewritten},
        readdress.unit_logs: {"quoting_agents": lambda *_: nullcontext()},
        check_cluster.programs: dict.fromkeys(
            ("with_old_signing_key", "unapproved_signing_keys"), nothing_later
        ),
        check_cluster: {
            **dict.fromkeys((*others, "run_step"), nothing),
            "current_run": lambda: fake,
            "get_run_logger": lambda: log,
            "_read_status": fake.status,
            "_held": lambda *_: nullcontext(fake.machines),
            "join_cluster": fake.join,
        },
    }.items():
        for name, value in fakes.items():
            monkeypatch.setattr(module, name, value)
    return fake


def follow(fake):
    return follow_addresses._follow(readdress.Readdressing(fake, log))


def check(_):
    return check_cluster.check_cluster.fn.__wrapped__()


@pytest.mark.parametrize("run", [follow, check])
@pytest.mark.parametrize(("cure", "restarted"), [("a", "a"), ("b", "ab")])
def test_the_server_restarts_and_then_the_leader(fake, run, cure, restarted):
    fake.cure = cure
    assert "not complete" not in run(fake)
    assert list(restarted) == fake.restarted


@pytest.mark.parametrize("run", [follow, check])
def test_a_run_fails_while_a_server_has_no_vote(fake, run):
    with pytest.raises(DeadlineExceeded, match=r": a\."):
        run(fake)


@pytest.mark.parametrize("run", [follow, check])
def test_the_leader_is_not_restarted_for_a_broken_nomad(fake, run):
    fake.faults["a"]["runs_jobs"] = False
    with pytest.raises(DeadlineExceeded):
        run(fake)
    assert ["a"] == fake.restarted


@pytest.mark.parametrize(
    ("faults", "off", "restarted"),
    [
        pytest.param({}, "", "", id="healthy"),
        pytest.param({"d": {"is_alive": False}}, "", "d", id="a process at the old address"),
        pytest.param({"a": {"is_alive": False, "votes": False}}, "a", "", id="a server is off"),
        pytest.param(NO_LEADER, "", "abc", id="no leader"),
        pytest.param({"b": {"leads": False}}, "", "", id="a leader on a second card"),
        pytest.param(NO_LEADER, "bc", "", id="no quorum is on"),
    ],
)
def test_only_members_that_answer_and_stay_out_restart(fake, faults, off, restarted):
    fake.faults, fake.cure, fake.seen = faults, restarted[:1], cluster(off=off)[1]
    follow(fake)
    assert list(restarted) == fake.restarted
