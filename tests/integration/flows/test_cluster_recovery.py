"""Accidents after which a cluster cannot go on by itself, and `recover-cluster` helps."""

import asyncio
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from clients.cluster import backups
from clients.cluster.connection import remove_member
from clients.cluster.nomad import Nomad
from fleet.cluster import credentials
from fleet.hardware import Disk, Hardware
from lab import machine as laboratory
from tests.support.cluster import Cluster, cluster_of, three_machines
from tests.support.laboratory import inside
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1200)]


@pytest.fixture(scope="module")
def three(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    with three_machines(tmp_path_factory.mktemp("cluster") / "home") as made:
        yield made


def test_new_addresses_for_everybody(three: Cluster) -> None:
    """The same servers agree at their new addresses."""
    for name in three.machines:
        three.move(name)
    three.recover()
    wait_for("the cluster to be whole again", three.is_whole)
    for name in three.machines:
        three.move(name)
    three.recover()
    wait_for("the cluster to be whole at its first addresses", three.is_whole)


def test_two_of_three_servers_are_lost(three: Cluster) -> None:
    """The third goes on with the cluster's data, and new machines become servers again."""
    for name in ("b", "c"):
        laboratory.destroy(three.settings, name)
    wait_for("the leader to be gone", lambda: not three.is_reachable())
    three.recover()
    assert ["a"] == [member.name for member in three.look().servers]
    three.boot("b", "c")
    three.choose()
    three.join(*three.machines)
    assert 3 == len(three.look().servers)


def test_restore_into_a_rebuilt_cluster_with_new_secrets(tmp_path: Path) -> None:
    """The surviving client rejoins, and an interrupted restore leaves a working token."""
    with cluster_of(tmp_path / "home") as two:
        two.boot("a", "b")
        two.form()
        two.deploy()
        two.keep("a word")
        backup = tmp_path / "backup"
        asyncio.run(backups.save(two.settings, list(two.machines.values()), backup))
        assert 0o600 == backup.stat().st_mode & 0o777
        before = two.ask_nomad(Nomad.running_allocations)

        laboratory.destroy(two.settings, "a")
        shutil.rmtree(credentials.folder_of(two.settings))
        labels = two.machines["a"].labels
        two.boot("a")
        two.machines["a"] = two.machines["a"].model_copy(update={"labels": labels})
        two.join("a", "b")
        assert ["a"] == [member.name for member in two.look().servers]

        _interrupt_restore(two, backup, after_upload=False)
        assert [] == two.jobs()
        _interrupt_restore(two, backup, after_upload=True)
        assert ["web"] == [job.name for job in two.jobs()]

        asyncio.run(backups.restore(two.settings, list(two.machines.values()), backup))
        assert [True, True] == [member.runs_jobs for member in two.look().members]
        wait_for("the cluster to be whole again", two.is_whole)
        wait_for("the job to serve again", lambda: two.serving("web") >= 2, 180)
        assert "a word" == two.kept()
        wait_for(
            "replacements",
            lambda: before.keys().isdisjoint(two.ask_nomad(Nomad.running_allocations)),
        )
        wait_for("the catalog to list just what runs", lambda: _is_catalog_current(two))


def _is_catalog_current(cluster: Cluster) -> bool:
    token = credentials.token_of(cluster.settings, "consul")
    for name in cluster.machines:
        listed = cluster.ask(name, f"catalog/node/{name}", token)
        if listed["Node"]["ID"] != cluster.ask(name, "agent/self", token)["Config"]["NodeID"]:
            return False
    return len(cluster.ask("a", "catalog/service/web", token)) == 2


def _interrupt_restore(cluster: Cluster, backup: Path, *, after_upload: bool) -> None:
    upload, machines = Nomad.restore, list(cluster.machines.values())

    def interrupted(nomad: Nomad, snapshot: bytes) -> None:
        if after_upload:
            upload(nomad, snapshot)
        raise InterruptedError

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Nomad, "restore", interrupted)
        with pytest.raises(InterruptedError):
            asyncio.run(backups.restore(cluster.settings, machines, backup))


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
        two.form()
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
        credentials.mark_as_forming(two.settings)
        two.form()
        assert ["a"] == [member.name for member in two.look().members if member.votes]
        # After three days the others have forgotten a machine themselves.
        asyncio.run(remove_member(two.settings, list(two.machines.values()), gone))
        assert two.is_whole()
