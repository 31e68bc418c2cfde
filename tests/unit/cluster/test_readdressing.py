"""What must change after addresses have changed, and what must wait for the owner."""

from datetime import UTC, datetime

import pytest

from fleet.cluster import stale_addresses
from fleet.cluster.readdressing import Agent, Seen, plan
from fleet.machines.readings.records import Health
from tests.support.cluster import ready_machine

OLD = {name: f"10.0.0.{number}" for number, name in enumerate("abcde", 1)}
NEW = {name: address.replace("10.0", "10.9") for name, address in OLD.items()}


def cluster(servers="abc", moved="", off="", led="", new=NEW, **agents):
    """Five members, and what those that are on report."""
    now, joins = OLD | {name: new[name] for name in moved}, [OLD[name] for name in servers]
    members, seen = [], {}
    for name, old in OLD.items():
        labels = {"cluster": "server" if name in servers else "client"}
        members.append(ready_machine(name, now[name], []).model_copy(update={"labels": labels}))
        usual = {"address": old, "servers": joins, "has_leader": name in led}
        usual |= {"is_server": name in servers, "has_data": name in servers}
        if name not in off:
            agent = Agent(**usual | agents.get(name, {}))
            seen[name] = Seen(addresses=[now[name]], agents={"nomad": agent})
    return members, seen


PLAYED = {"address": NEW["a"], "peers": [OLD["a"]]}
# Who restarts, who gets a new list of peers, and whom the cluster waits for.
CASES = {
    "nothing moved": (cluster(led="abcde"), "", "", ""),
    "no leader for another reason": (cluster(off="bc"), "", "", ""),
    "a client": (cluster(moved="d", led="abce"), "d", "", ""),
    "a client, with a server off": (cluster(moved="d", off="c"), "d", "", ""),
    "one server of three": (cluster(moved="a", led="bc"), "a", "", ""),
    "one of five, with one off": (cluster("abcde", "a", "b", "cde"), "a", "", ""),
    "the only server": (cluster("a", "a", led="a"), "abcde", "a", ""),
    "a swap": (cluster(moved="ab", new={"a": OLD["b"], "b": OLD["a"]}), "abcde", "abc", ""),
    "all, with a client off": (cluster(moved="abcd", off="e"), "abcd", "abc", ""),
    "all, with a server off": (cluster(moved="abde", off="c"), "", "", "c"),
    "a leader that outlives its quorum": (cluster(moved="a", off="c", led="ab"), "", "", "c"),
    "a server without data": (cluster(moved="abc", c={"has_data": False}), "", "", "c"),
    "a client that still is a server": (cluster("a", "a", b={"is_server": True}), "", "", "b"),
    "an interrupted run": (cluster(a={"is_unfinished": True}), "abcde", "abc", ""),
    "a playbook came first": (cluster("a", "a", led="a", a=PLAYED), "abcde", "a", ""),
    "a client missed it all": (cluster(led="abcd", e={"servers": ["10.7.0.1"]}), "e", "", ""),
}


@pytest.mark.parametrize(("state", "restarts", "peers", "missing"), CASES.values(), ids=CASES)
def test_raft_gets_new_peers_only_with_all_its_servers(state, restarts, peers, missing):
    members, seen = state
    planned = plan(members, seen, {})
    assert (set(restarts), tuple(missing)) == (planned.restarting, planned.missing)
    voters = {each.name: each.address for each in members if each.name in peers}
    assert ({"nomad": voters} if peers else {}) == planned.voters
    done = seen | {name: seen[name].after(edit) for name, edit in planned.edits.items()}
    assert {} == plan(members, done, {}).edits


def test_an_agent_keeps_an_address_that_its_machine_still_has():
    members, seen = cluster(moved="a", led="abcde")
    seen["a"] = seen["a"].model_copy(update={"addresses": (OLD["a"], NEW["a"])})
    assert {} == plan(members, seen, {}).edits


def test_a_machines_text_does_not_reach_ansible():
    members, seen = cluster(moved="ab", c={"address": "{{ GetPrivateIP }}"})
    assert {"a": NEW["a"], "b": NEW["b"], "c": ""} == plan(members, seen, {}).voters["nomad"]


def test_only_urls_that_a_machine_has_are_replaced_and_never_their_scheme():
    urls = {"api": "https://10.9.0.9", "archive": "http://10.9.0.9/debian"}
    seen = {scheme: Seen(urls={"api": f"{scheme}://10.0.0.9:8143"}) for scheme in ("http", "https")}
    edits = plan([], seen, urls).edits
    assert {"https": {"api": urls["api"]}} == {name: edit.urls for name, edit in edits.items()}


def test_a_missed_machine_starts_one_run_each_time_that_it_returns(settings):
    settings.home.mkdir(parents=True, exist_ok=True)
    machine = ready_machine("a", OLD["a"], [])

    def key(status, day):
        health = Health(status=status, since=datetime(2026, 1, day, tzinfo=UTC))
        return stale_addresses.retry_key(settings, [machine.model_copy(update={"health": health})])

    stale_addresses.mark(settings, [machine])
    assert key("offline", 1) is None
    first = key("online", 2)
    stale_addresses.mark(settings, [machine])
    assert first == key("online", 2) != key("online", 3)
    stale_addresses.unmark(settings, [machine])
    assert key("online", 3) is None
