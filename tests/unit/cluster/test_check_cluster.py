"""The hourly check acts on what holds once it has the machines' locks, not before."""

import logging
from contextlib import contextmanager

import pytest

from fleet.cluster import credentials, servers
from fleet.cluster.status import ClusterStatus, Member
from fleet.machines.cluster_label import CLIENT, LABEL, SERVER
from flows import check_cluster
from tests.support.cluster import ready_machine

log = logging.getLogger(__name__)


class FakeCluster:
    """A server and a broken client. `meanwhile` is what another run does while the check waits."""

    def __init__(self, settings, monkeypatch):
        self.settings, self.records = settings, self
        self.machines, self.off, self.broken, self.joined = {}, set(), {"b"}, []
        self.label({"id-a": SERVER, "id-b": CLIENT})
        self.meanwhile = lambda: None
        for module, name, fake in (
            (check_cluster, "machines_held", self.held),
            (check_cluster, "_read_status", self.status),
            (check_cluster, "join_cluster", lambda _, names, *a, **k: self.joined.extend(names)),
            (check_cluster.asked, "present", self.present),
            (check_cluster.asked, "ensure_agent_tokens", self.nothing),
            (check_cluster.programs, "with_old_signing_key", self.nothing),
            (check_cluster.credentials, "prepare", lambda *_: False),
        ):
            monkeypatch.setattr(module, name, fake)
        for machine in self.fleet():
            (credentials.folder_of(settings) / machine.id).mkdir(parents=True)
            credentials.mark_as_up_to_date(settings, machine)

    def retired(self):
        return []

    def label(self, parts):
        for machine_id, part in parts.items():
            machine = ready_machine(
                machine_id.removeprefix("id-"), "192.0.2.1", ["ssh-ed25519 AAAA"]
            )
            labels = {LABEL: part} if part else {}
            self.machines[machine_id] = machine.model_copy(update={"labels": labels})

    def fleet(self):
        return list(self.machines.values())

    def machine(self, machine_id):
        return self.machines[machine_id]

    @contextmanager
    def held(self, *_):
        self.meanwhile()
        yield

    def status(self, *_):
        a = Member(name="a", is_server=True, is_alive=True, votes=True, leads=True)
        b = Member(name="b", is_server=False, is_alive="b" not in self.broken, votes=False)
        return ClusterStatus(members=(a, b))

    async def present(self, _, machines):
        return [machine for machine in machines if machine.name not in self.off]

    async def nothing(self, *_):
        return []


@pytest.mark.parametrize(
    ("meanwhile", "restarted"),
    [
        pytest.param(lambda _: None, ["b"], id="still broken"),
        pytest.param(lambda fake: fake.broken.clear(), [], id="has joined"),
        pytest.param(lambda fake: fake.off.add("b"), [], id="switched off"),
        pytest.param(lambda fake: fake.label({"id-b": None}), [], id="has left"),
    ],
)
def test_only_a_member_that_is_still_broken_is_restarted(
    settings, monkeypatch, meanwhile, restarted
):
    fake = FakeCluster(settings, monkeypatch)
    fake.meanwhile = lambda: meanwhile(fake)
    assert [] == check_cluster._repair(fake, fake.fleet(), log)
    assert restarted == fake.joined


@pytest.mark.parametrize("left_behind", [[], ["pinned"]])
def test_a_member_from_an_earlier_release_is_configured_again(settings, monkeypatch, left_behind):
    fake = FakeCluster(settings, monkeypatch)
    fake.broken.clear()
    for marker in (credentials.folder_of(settings) / "id-b").iterdir():
        if marker.name not in left_behind:
            marker.unlink()
    assert [] == check_cluster._repair(fake, fake.fleet(), log)
    assert ["b"] == fake.joined


def test_a_new_machine_that_became_a_server_meanwhile_stays_one(settings, monkeypatch):
    fake = FakeCluster(settings, monkeypatch)
    fake.label({"id-c": None, "id-d": None})
    fake.meanwhile = lambda: fake.label({"id-c": SERVER})
    assert check_cluster._join_new_machines(fake, log)
    assert ["d"] == fake.joined
    assert servers.is_server(fake.machine("id-c"))
