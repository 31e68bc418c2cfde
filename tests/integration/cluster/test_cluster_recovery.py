"""Accidents after which a cluster cannot go on by itself, and how it loses its servers.

The tests run in order, on three machines and then on two.
"""

import asyncio
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest

from clients.cluster import backups
from clients.cluster.connection import remove_member
from clients.cluster.nomad import Nomad
from fleet.cluster import credentials
from fleet.machines.cluster_label import CLIENT, LABEL
from fleet.machines.hardware import Disk, Hardware
from lab import machine as laboratory
from tests.support.cluster import Cluster, clone_of_three
from tests.support.laboratory import inside
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(1200)]


@pytest.fixture(scope="module")
def cluster(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    with clone_of_three(tmp_path_factory.mktemp("cluster") / "home") as made:
        yield made


def voters(cluster: Cluster) -> list[str]:
    return [member.name for member in cluster.look().members if member.votes]


def test_new_addresses_for_everybody(cluster: Cluster) -> None:
    """The same servers agree at their new addresses."""
    for name in cluster.machines:
        cluster.move(name)
    cluster.recover()
    wait_for("the cluster to be whole again", cluster.is_whole)
    for name in cluster.machines:
        cluster.move(name)
    cluster.recover()
    wait_for("the cluster to be whole at its first addresses", cluster.is_whole)


def test_two_of_three_servers_are_lost(cluster: Cluster) -> None:
    """The third goes on with the cluster's data, and new machines become servers again."""
    for name in ("b", "c"):
        laboratory.destroy(cluster.settings, name)
    wait_for("the leader to be gone", lambda: not cluster.is_reachable())
    cluster.recover()
    assert ["a"] == [member.name for member in cluster.look().servers]
    cluster.boot("b", "c")
    cluster.choose()
    cluster.join(*cluster.machines)
    assert 3 == len(cluster.look().servers)


def test_a_replaced_server_of_three_has_no_vote_until_it_is_taken_back(cluster: Cluster) -> None:
    laboratory.crash(cluster.settings, "c")
    laboratory.stop(cluster.settings, "c")
    cluster.replace("c")
    laboratory.boot(cluster.settings, "c")
    marker = ["find", "/var/lib/consul", "-name", "replaced-*"]
    wait_for("c to learn of its replacement", lambda: inside(cluster.settings, "c", *marker), 120)
    assert ["a", "b"] == voters(cluster)
    cluster.join("c")
    assert ["a", "b", "c"] == voters(cluster)
    assert cluster.is_whole()


def test_a_retired_server_of_three_leaves_one(cluster: Cluster) -> None:
    cluster.retire("c")
    laboratory.stop(cluster.settings, "c")
    assert ["a"] == voters(cluster)
    assert cluster.is_whole()


def test_restore_into_a_rebuilt_cluster_with_new_secrets(cluster: Cluster, tmp_path: Path) -> None:
    """The surviving client rejoins, and an interrupted restore leaves a working token."""
    cluster.deploy()
    cluster.keep("a word")
    backup = tmp_path / "backup"
    asyncio.run(backups.save(cluster.settings, list(cluster.machines.values()), backup))
    assert 0o600 == backup.stat().st_mode & 0o777
    before = cluster.ask_nomad(Nomad.running_allocations)

    laboratory.destroy(cluster.settings, "a")
    shutil.rmtree(credentials.folder_of(cluster.settings))
    labels = cluster.machines["a"].labels
    cluster.boot("a")
    cluster.machines["a"] = cluster.machines["a"].model_copy(update={"labels": labels})
    cluster.join("a", "b")
    assert ["a"] == [member.name for member in cluster.look().servers]

    _interrupt_restore(cluster, backup, after_upload=False)
    assert [] == cluster.jobs()
    _interrupt_restore(cluster, backup, after_upload=True)
    assert ["web"] == [job.name for job in cluster.jobs()]

    asyncio.run(backups.restore(cluster.settings, list(cluster.machines.values()), backup))
    assert [True, True] == [member.runs_jobs for member in cluster.look().members]
    wait_for("the cluster to be whole again", cluster.is_whole)
    wait_for("the job to serve again", lambda: cluster.serving("web") >= 2, 180)
    assert "a word" == cluster.kept()
    wait_for(
        "replacements",
        lambda: before.keys().isdisjoint(cluster.ask_nomad(Nomad.running_allocations)),
    )
    wait_for("the catalog to list just what runs", lambda: _is_catalog_current(cluster))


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


def test_the_only_server_hands_over_when_its_disk_fails(cluster: Cluster) -> None:
    """The other machine takes over the cluster's data."""
    cluster.deploy(memory=70)  # the restore may have put both instances on one machine
    assert {"a", "b"} == cluster.hosts("web")
    disk = Disk(name="sda", health="failing")
    cluster.machines["a"] = cluster.machines["a"].model_copy(
        update={"hardware": Hardware(disks=(disk,))}
    )
    cluster.form()
    assert ["b"] == voters(cluster)
    assert {"a", "b"} == cluster.hosts("web")
    assert "a word" == cluster.kept()

    settings = "/etc/consul.d/muster/settings.json"
    inside(cluster.settings, "a", "touch", settings)  # a run has ended before the restart
    began = ["systemctl", "show", "--property=ExecMainStartTimestamp", "consul"]
    before = inside(cluster.settings, "a", *began)
    cluster.join("a")
    after = inside(cluster.settings, "a", *began)
    cluster.join("a")
    assert before != after == inside(cluster.settings, "a", *began)


def test_without_its_last_server_the_cluster_begins_anew(cluster: Cluster) -> None:
    """It does so with the machine that is left."""
    laboratory.destroy(cluster.settings, "b")
    gone = cluster.retire("b")
    assert not credentials.is_formed(cluster.settings)
    cluster.form()
    assert ["a"] == voters(cluster)
    # After three days the others have forgotten a machine themselves.
    asyncio.run(remove_member(cluster.settings, list(cluster.machines.values()), gone))
    assert cluster.is_whole()


def test_the_only_server_is_retired(cluster: Cluster) -> None:
    """Its jobs and all that the cluster knows go on, on a machine that was retired before."""
    cluster.deploy(count=1)
    cluster.keep("another word")
    cluster.boot("c")
    labels = {LABEL: CLIENT}
    cluster.machines["c"] = cluster.machines["c"].model_copy(update={"labels": labels})
    cluster.join("c")
    cluster.retire("a")
    assert ["c"] == voters(cluster)
    assert "another word" == cluster.kept()
    wait_for("the job", lambda: {"c"} == cluster.hosts("web"))
