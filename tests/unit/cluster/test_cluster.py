"""Who is a server of the cluster."""

from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from fleet.cluster import credentials
from fleet.cluster import servers as cluster
from fleet.home.settings import Settings
from fleet.machines import groups
from fleet.machines.hardware import Disk, Hardware
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import InvalidRequest

NOW = datetime(2026, 11, 24, tzinfo=UTC)
GB = 1024**3


def pc(
    name: str, *, memory: int | None = 8 * GB, health: str = "passed", **more: object
) -> Machine:
    """A ready PC with an SSD."""
    disk = Disk.model_validate({"name": "sda", "rotational": False, "health": health})
    facts: dict[str, object] = {
        "id": name,
        "name": name,
        "state": MachineState.READY,
        "created_at": NOW,
        "updated_at": NOW,
        "ready_at": NOW,
        "hardware": Hardware(memory_bytes=memory, disks=(disk,)),
    }
    empty = dict.fromkeys(("reason", "address", "mac", "boot_id", "ssh_host_keys"))
    return Machine.model_validate(empty | facts | more)


def servers(*machines: Machine, wanted: int | None = None) -> list[str]:
    return [c.machine.name for c in cluster.choose(machines, wanted=wanted) if c.is_server]


@pytest.mark.parametrize(
    ("machines", "number", "failures"),
    [(1, 1, 0), (2, 1, 0), (3, 3, 1), (4, 3, 1), (6, 3, 1), (7, 5, 2), (40, 5, 2)],
)
def test_servers_are_odd_in_number(machines: int, number: int, failures: int) -> None:
    """Two would bear no failure, as one does."""
    found = servers(*(pc(f"pc-{n}") for n in range(machines)))
    assert (number, failures) == (len(found), cluster.failure_tolerance(len(found)))


def test_the_healthy_become_servers() -> None:
    """A failing disk and little memory speak against it, and the sentences say so."""
    fleet = [
        pc("dying", health="failing", memory=32 * GB),
        pc("small", memory=512 * 1024**2),
        *(pc(name) for name in ("a", "b", "c")),
    ]
    assert ["a", "b", "c"] == servers(*fleet)
    told = [choice.sentence() for choice in cluster.choose(fleet)]
    assert "dying is a client: its disk is failing." in told
    assert "small is a client: it has only 512 MB of memory." in told
    assert "a is a server: it is healthy and has 8 GB of memory." in told


def test_a_server_stays_one_until_its_disk_fails() -> None:
    """A stronger PC that comes later does not replace it."""
    labels = {"cluster": "server"}
    old = [pc(name, labels=labels) for name in ("a", "b", "c")]
    strong = pc("strong", memory=64 * GB, ready_at=NOW - timedelta(days=9))
    assert ["a", "b", "c"] == servers(*old, strong)
    assert ["b", "c", "strong"] == servers(
        pc("a", health="failing", labels=labels), *old[1:], strong
    )


def test_after_a_failure_the_others_stay_servers() -> None:
    """Two are left of three: to take one more away would stop the cluster."""
    labels = {"cluster": "server"}
    left = [pc(name, labels=labels) for name in ("a", "b")]
    assert ["a", "b"] == servers(*left)
    assert ["a", "b", "c"] == servers(*left, pc("c"))
    assert ["a"] == servers(*left, wanted=1)


def test_without_machines_there_is_no_cluster() -> None:
    """The error says where to look."""
    with pytest.raises(InvalidRequest, match="No machine is ready"):
        servers()


def test_somebody_must_be_the_server() -> None:
    """The only PC is one, whatever its disk says, and it is told."""
    (choice,) = cluster.choose([pc("a", health="failing")])
    assert "no other machine is healthier, though its disk is failing" in choice.sentence()


@pytest.mark.parametrize("wanted", [0, 2, 4, 5, 7])
def test_other_numbers_are_refused(wanted: int) -> None:
    """An even number, and more servers than machines."""
    with pytest.raises(InvalidRequest, match=f"cannot have {wanted} servers"):
        servers(*(pc(name) for name in ("a", "b", "c")), wanted=wanted)


@given(st.permutations([pc(f"pc-{n}", memory=n * GB) for n in range(1, 9)]))
def test_the_order_of_machines_decides_nothing(fleet: list[Machine]) -> None:
    """The same machines always have the same servers."""
    assert ["pc-4", "pc-5", "pc-6", "pc-7", "pc-8"] == servers(*fleet)


def test_the_only_server_leaves_after_the_new_one_has_come() -> None:
    """Alone, the new one would begin an empty cluster."""
    old = pc("a", labels={"cluster": "server"}, health="failing")
    choices = cluster.choose([old, pc("b", labels={"cluster": "client"})])
    names = [[each.machine.name for each in turn] for turn in cluster.turns(choices, ["a"])]
    assert [["b"], ["a"]] == names
    assert [choices] == cluster.turns(choices, ["a", "b"])


def test_who_is_left_after_an_accident() -> None:
    """The servers that answer go on; several that were given up must not come back together."""
    server, client = {"cluster": "server"}, {"cluster": "client"}
    fleet = [*(pc(name, labels=server) for name in "abc"), pc("d", labels=client), pc("e")]
    rest = cluster.rest_of(fleet, {"a", "d", "e"})
    assert ["a", "d"] == [machine.name for machine in rest.here]
    told = " ".join(rest.sentences())
    assert "goes on with its data on a." in told
    assert "Switch" not in told
    assert "b, c must stay off" in told
    assert "must stay off" not in " ".join(cluster.rest_of(fleet, {"a", "b", "d"}).sentences())


def test_a_second_recovery_repeats_the_advice_of_the_first() -> None:
    fleet = [pc("a", labels={"cluster": "server"}), pc("b", labels={"cluster": "client"})]
    known = {"is_needed": False, "given_up_before": frozenset("b")}
    first, second = cluster.rest_of(fleet, {"a"}).model_copy(update=known).sentences()
    assert "nothing to recover" in first
    assert second.startswith("b must stay off")


def test_without_a_server_nothing_is_left() -> None:
    """Clients have no data of the cluster; the error says what helps."""
    fleet = [pc("a", labels={"cluster": "server"}), pc("b", labels={"cluster": "client"})]
    with pytest.raises(InvalidRequest, match="None of the cluster's servers answers"):
        cluster.rest_of(fleet, {"b"})
    with pytest.raises(InvalidRequest, match="There is no cluster"):
        cluster.rest_of([pc("a")], {"a"})


@pytest.mark.parametrize(
    ("status", "wanted", "expected"),
    [("off", None, "abc"), ("off", 3, "abc"), ("off", 1, "b"), ("offline", None, "bcd")],
)
def test_a_server_that_is_off_on_purpose_stays_one(
    status: str, wanted: int | None, expected: str
) -> None:
    """A lost server is replaced, and the only server is never one that is off."""
    a, b, c = (pc(name, labels={"cluster": "server"}) for name in "abc")
    a = a.model_copy(update={"health": a.health.model_copy(update={"status": status})})
    answering = [b, c, pc("d")]
    choices = cluster.choose_while_away([a, *answering], answering, wanted=wanted)
    assert expected == "".join(each.machine.name for each in choices if each.is_server)


def test_a_formed_cluster_needs_building_only_for_a_new_or_outdated_member(tmp_path: Path) -> None:
    """`up --cluster` asks this at each start."""
    settings, member = Settings(home=tmp_path), pc("a", labels={"cluster": "server"})
    member = member.model_copy(update={"address": "10.0.0.1", "ssh_host_keys": ("key",)})
    credentials.node_token(settings, member)
    assert not credentials.has_joined_all(settings, [member])
    credentials.mark_as_formed(settings)
    assert not credentials.has_joined_all(settings, [member])
    credentials.mark_as_up_to_date(settings, member)
    assert credentials.has_joined_all(settings, [member])
    new = member.model_copy(update={"id": "b", "name": "b", "labels": {}})
    assert not credentials.has_joined_all(settings, [member, new])


def test_the_label_no_cluster_excludes_only_machines_that_are_no_members() -> None:
    labels = {"a": {}, "b": {"no_cluster": ""}, "c": {"no_cluster": "", "cluster": "server"}}
    fleet = [pc(n, labels=labels[n], address="10.0.0.2", ssh_host_keys=("key",)) for n in labels]
    assert ["a", "c"] == [machine.name for machine in cluster.candidates(fleet)]
    with pytest.raises(InvalidRequest, match="already a member"):
        groups.changed({"cluster": "client"}, {"no_cluster": ""}, ())
