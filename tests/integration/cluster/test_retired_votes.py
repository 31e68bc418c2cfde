"""Retired, replaced and given-up machines get no vote from real Consul and Nomad servers."""

import asyncio
import inspect
import runpy
from contextlib import nullcontext
from unittest.mock import Mock

import pytest

from catalogue.cluster.previews import replacing
from catalogue.operation import Cluster
from clients.cluster import connection, voters
from fleet.cluster import credentials, servers
from flows import check_cluster, recover_cluster, replace_machine
from flows.steps.cluster import join as join_cluster
from flows.steps.cluster import leave as leave_cluster
from flows.steps.cluster import stray_voters
from standalone.base.errors import InvalidRequest
from standalone.base.product import PRODUCT
from tests.support.quorum import Quorum
from tests.support.waiting import wait_for

is_replaced = runpy.run_path(str(PRODUCT / "roles/consul/files/check_replaced.py"))["is_replaced"]
SECONDS = 180

pytestmark = [pytest.mark.long, pytest.mark.timeout(900)]


@pytest.fixture
def pcs(request, settings, tmp_path, monkeypatch):
    pcs = Quorum(settings, tmp_path, getattr(request, "param", credentials.PROGRAMS))
    monkeypatch.setattr(connection, "tunnel", pcs.fake_tunnel)
    monkeypatch.setattr(voters, "tunnel", pcs.fake_tunnel)
    monkeypatch.setattr(voters.ssh, "run", pcs.fake_ssh)
    monkeypatch.setattr(join_cluster, "run_step", lambda _, call: call())
    fakes = {
        "machines_held": lambda *_: nullcontext(),
        "join_cluster": lambda _, names, __: join(pcs, names),
        "_remove_member": inspect.unwrap(leave_cluster._remove_member),
    }
    for name, fake in fakes.items():
        monkeypatch.setattr(leave_cluster, name, fake)
    yield pcs
    pcs.switch_off(*pcs.agents)


def run_of(pcs):
    records = Mock(fleet=lambda: list(pcs.fleet.values()), retired=lambda: pcs.retired)
    return Mock(settings=pcs.settings, records=records)


def status_of(pcs):
    return asyncio.run(connection.read_status(pcs.settings, list(pcs.fleet.values())))


def wait_for_voters(pcs, *names):
    expected = [{*names}] * len(pcs.programs)
    wait_for(f"the voters {names}", lambda: expected == pcs.voters("c"), SECONDS)


def join(pcs, names):
    pcs.configure(names)
    wait_for_voters(pcs, *names)


def assert_that_only_a_new_server_gets_a_vote(pcs):
    """`d` comes last, so its vote shows that the leaders have considered `a` and `b`."""

    def have_joined():
        return all({"a", "b"} <= pcs.votes("c", each).keys() for each in pcs.programs)

    wait_for("the retired machines to be peers", have_joined, SECONDS)
    pcs.add(d="server")
    wait_for("the vote of d", lambda: all("d" in each for each in pcs.voters("c")), SECONDS)
    wait_for_voters(pcs, "c", "d")
    pcs.switch_off("a", "b")
    pcs.switch_on("c")  # a new election
    wait_for_voters(pcs, "c", "d")


def test_servers_that_were_retired_while_dead_return_without_a_vote(pcs):
    pcs.add(a="server", b="server", c="server")
    wait_for_voters(pcs, "a", "b", "c")
    wait_for("the members' metadata", lambda: has_metadata(pcs), SECONDS)
    pcs.switch_off("a", "b", "c")
    pcs.label({pcs.fleet[name].id: "client" for name in "ab"})
    for agent in pcs.agents["c"].values():
        agent.keep_only_itself()
    join(pcs, ["c"])
    for name in "ab":
        leave_cluster.leave_cluster(run_of(pcs), pcs.fleet[name], Mock())
        del pcs.fleet[name]
    pcs.switch_on("a", "b")  # as if they had booted before the others, and could ask nobody
    assert_that_only_a_new_server_gets_a_vote(pcs)
    port = pcs.agents["c"]["consul"].rpc
    refused = [x for x in "abd" if all(is_replaced(p, pcs.folder / x, port) for p in pcs.programs)]
    assert ["a", "b"] == refused


def test_servers_that_a_recovery_gave_up_have_no_vote_until_they_are_taken_back(pcs, monkeypatch):
    pcs.add(a="server", b="server", c="server")
    wait_for_voters(pcs, "a", "b", "c")
    pcs.switch_off("a", "b", "c")
    run = run_of(pcs)
    run.records.label = pcs.label
    fakes = {
        "current_run": lambda: run,
        "get_run_logger": Mock(),
        "label_run": Mock(),
        "run_step": lambda *_: servers.rest_of(run.records.fleet(), {"c"}),
        "machines_held": lambda *_: nullcontext(),
        "play": lambda *_: [agent.keep_only_itself() for agent in pcs.agents["c"].values()],
        "join_cluster": lambda _, names, __: join(pcs, names),
    }
    for name, fake in fakes.items():
        monkeypatch.setattr(recover_cluster, name, fake)
    inspect.unwrap(recover_cluster.recover_cluster.fn)()

    def refused():
        port = pcs.agents["c"]["consul"].rpc
        return [x for x in "ab" if all(is_replaced(p, pcs.folder / x, port) for p in pcs.programs)]

    assert ["a", "b"] == refused()
    pcs.switch_on("a", "b")  # as if they had booted before the others, and could ask nobody
    assert_that_only_a_new_server_gets_a_vote(pcs)
    pcs.label({pcs.fleet["a"].id: "server"})
    pcs.configure(["a"])
    assert ["b"] == refused()
    wait_for_voters(pcs, "a", "c", "d")


def test_a_server_replaced_beside_a_quorum_has_no_vote_until_it_is_taken_back(pcs, monkeypatch):
    pcs.add(a="server", b="server", c="server")
    wait_for_voters(pcs, "a", "b", "c")
    wait_for("the members' metadata", lambda: has_metadata(pcs), SECONDS)
    pcs.switch_off("a")
    wait_for_voters(pcs, "b", "c")
    run, others = run_of(pcs), [pcs.fleet[name] for name in "bc"]
    fakes = {
        "current_run": lambda: run,
        "get_run_logger": Mock(),
        "label_run": Mock(),
        "run_step": lambda *_: replacing.Outage(pcs.fleet["a"], others),
        "machines_held": lambda *_: nullcontext(),
        "on_jobs": lambda *_: [],
        "join_cluster": lambda _, names, __: join(pcs, names),
    }
    for name, fake in fakes.items():
        monkeypatch.setattr(replace_machine, name, fake, raising=False)
    inspect.unwrap(replace_machine.replace_machine.fn)("a")

    def refuses_to_start():
        port = pcs.agents["c"]["consul"].rpc
        return [is_replaced(program, pcs.folder / "a", port) for program in pcs.programs]

    pcs.switch_on("a")  # as if it had booted before the others, and could ask nobody
    wait_for("a to be a peer", lambda: all("a" in pcs.votes("c", x) for x in pcs.programs), SECONDS)
    pcs.add(d="server")  # it comes later, so its vote shows that the leaders have considered `a`
    wait_for("the vote of d", lambda: all("d" in each for each in pcs.voters("c")), SECONDS)
    assert [{"b", "c", "d"}] * 2 == pcs.voters("c")
    assert [True, True] == refuses_to_start()
    pcs.switch_off("d")
    del pcs.fleet["d"]
    wait_for_voters(pcs, "b", "c")

    def fake_join(_, names, __, *, restart=False):
        pcs.configure(names if restart else [])  # the others' files do not change
        wait_for_voters(pcs, "a", "b", "c")

    fakes = {
        "_held": lambda _, members, __: nullcontext(members),
        "_read_status": lambda *_: without_jobs(status_of(pcs)),
        "join_cluster": fake_join,
    }
    for name, fake in fakes.items():
        monkeypatch.setattr(check_cluster, name, fake)
    assert [] == check_cluster._repair(run, run.records.fleet(), Mock())
    assert [False, False] == refuses_to_start()
    pcs.switch_off("b")  # now the quorum needs `a`
    pcs.switch_on("c")  # a new election
    wait_for("a leader", lambda: all({"a", "c"} <= each for each in pcs.voters("c")), SECONDS)


def without_jobs(status):
    """The status without `runs_jobs`, since these Nomad agents are not clients."""
    members = tuple(each.model_copy(update={"runs_jobs": None}) for each in status.members)
    return status.model_copy(update={"members": members})


def has_metadata(pcs):
    async def ask():
        async with connection.led(pcs.settings, list(pcs.fleet.values())) as neighbours:
            return any("nomad" in each.meta for each in await neighbours.consul.nodes())

    return asyncio.run(ask())


def test_the_repair_takes_the_votes_of_a_retired_majority_but_not_of_strangers(pcs):
    pcs.add(a="server", b="server", c="server")
    wait_for_voters(pcs, "a", "b", "c")
    wait_for("the members' metadata", lambda: has_metadata(pcs), SECONDS)
    gone, here = [pcs.fleet.pop(name) for name in "ab"], [pcs.fleet["c"]]
    wait_for("the catalog to list c as alive", lambda: status_of(pcs).has_own_quorum, SECONDS)
    status = status_of(pcs)
    assert (("a", "b"), False) == (status.strays, status.is_healthy)
    assert "a is no member, but has a vote" in " ".join(status.sentences())

    kept = stray_voters.expel_strays(run_of(pcs), status, here, Mock())
    assert ["a", "b"] == [each.where for each in kept if "muster machine add" in each.text]
    wait_for_voters(pcs, "a", "b", "c")

    pcs.retired += gone
    for machine in gone:  # as an earlier release left them
        credentials.forget(pcs.settings, machine)
    assert [] == stray_voters.expel_strays(run_of(pcs), status, here, Mock())
    assert_that_only_a_new_server_gets_a_vote(pcs)
    assert () == status_of(pcs).strays


@pytest.mark.parametrize("pcs", [["consul"]], indirect=True)
def test_the_only_server_is_not_replaced_while_a_client_hears_it(pcs, monkeypatch):
    monkeypatch.setattr(replacing, "_answers", lambda *_: False)  # only its SSH is down
    monkeypatch.setattr(replacing, "control_node", lambda _: None)
    pcs.add(c="server", d="client")
    cluster, client = Cluster(pcs.settings, list(pcs.fleet.values())), pcs.agents["d"]["consul"]
    wait_for(
        "the client to register", lambda: "Synced node info" in client.log.read_text(), SECONDS
    )
    with pytest.raises(InvalidRequest, match="c still answers"):
        replacing.look(cluster, "c")
    pcs.switch_off("c")
    wait_for("the client to miss it", lambda: "MemberFailed: c" in client.log.read_text(), SECONDS)
    assert "rebuild on d" == replacing.look(cluster, "c").repair
