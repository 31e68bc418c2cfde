"""Accidents after which a cluster cannot go on by itself, and `recover-cluster` helps."""

import asyncio
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from clients import cluster_backup
from clients.cluster import let_out
from fleet import cluster_keys
from fleet.hardware import Disk, Hardware
from lab import machine as laboratory
from tests.stages.cluster import Cluster, cluster_of, three_machines
from tests.stages.laboratory import inside
from tests.stages.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1200)]


@pytest.fixture(scope="module")
def three(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    with three_machines(tmp_path_factory.mktemp("cluster") / "home") as made:
        yield made


def test_new_addresses_for_everybody(three: Cluster) -> None:
    """The same servers agree at their new addresses."""
    for name in three.machines:
        three.move(name)
    three.recover("a", "b", "c")
    wait_for("the cluster to be whole again", three.is_whole)
    for name in three.machines:
        three.move(name)
    three.recover("a", "b", "c")


def test_two_of_three_servers_are_lost(three: Cluster) -> None:
    """The third goes on with the cluster's data, and new machines become servers again."""
    for name in ("b", "c"):
        laboratory.destroy(three.settings, name)
    wait_for("the leader to be gone", lambda: not three.is_reachable())
    three.recover("a")
    assert ["a"] == [member.name for member in three.look().servers]
    three.boot("b", "c")
    three.choose()
    three.join(*three.machines)
    assert 3 == len(three.look().servers)


def test_a_copy_is_put_back_on_new_machines(three: Cluster, tmp_path: Path) -> None:
    """Jobs run again, variables can be read, and tokens still open, though all secrets are new."""
    three.deploy()
    three.keep("a word")
    copy = tmp_path / "copy"
    asyncio.run(cluster_backup.save(three.settings, list(three.machines.values()), copy))
    assert 0o600 == copy.stat().st_mode & 0o777

    for name in list(three.machines):
        laboratory.destroy(three.settings, name)
    shutil.rmtree(cluster_keys.folder_of(three.settings))
    three.boot("a", "b", "c")
    three.form()
    assert [] == three.jobs()
    asyncio.run(cluster_backup.restore(three.settings, list(three.machines.values()), copy))

    wait_for("the cluster to be whole again", three.is_whole)
    wait_for("the job to run again", lambda: 2 == len(three.hosts("web")))
    assert "a word" == three.kept()


def test_the_only_server_is_replaced(tmp_path: Path) -> None:
    """The other machine takes over the cluster's data. Once that is lost too, the next cluster
    begins anew with the machine that is left.
    """
    with cluster_of(tmp_path / "home") as two:
        two.boot("a", "b")
        two.form()
        two.deploy()
        two.keep("a word")
        disk = Disk(name="sda", health="failing")
        two.machines["a"] = two.machines["a"].model_copy(
            update={"hardware": Hardware(disks=(disk,))}
        )
        two.change()
        assert ["b"] == [member.name for member in two.look().members if member.votes]
        assert {"a", "b"} == two.hosts("web")
        assert "a word" == two.kept()

        settings = "/etc/consul.d/muster/settings.json"
        inside(two.settings, "a", "touch", settings)  # a run has ended before the restart
        began = ["systemctl", "show", "--property=ExecMainStartTimestamp", "consul"]
        before = inside(two.settings, "a", *began)
        two.join("a")
        after = inside(two.settings, "a", *began)
        two.join("a")
        assert before != after == inside(two.settings, "a", *began)

        gone = two.machines.pop("b")
        laboratory.destroy(two.settings, "b")
        cluster_keys.mark_as_forming(two.settings)
        two.form()
        assert ["a"] == [member.name for member in two.look().members if member.votes]
        # After three days the others have forgotten a machine themselves.
        asyncio.run(let_out(two.settings, list(two.machines.values()), gone))
        assert two.is_whole()
