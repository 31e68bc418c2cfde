"""An application's machine is chosen by CPU level, disk and memory, and its plan shows them."""

from collections import Counter
from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from catalogue.applications.previews import placing
from catalogue.operation import Cluster
from clients.cluster.pools import Room
from fleet.applications.compose import checks
from fleet.applications.compose.application import Application
from fleet.applications.fit import Host
from fleet.base.messages import LANGUAGES
from fleet.home.settings import Settings
from fleet.machines.hardware import Hardware
from standalone.base.errors import InvalidRequest
from tests.support.shared_folders import record
from tests.unit.cluster.test_cluster import pc

FRIGATE, IMMICH = "ghcr.io/blakeblackshear/frigate", "ghcr.io/immich-app/immich-server"


def application(name="new", image="plain"):
    return Application(name=name, config={"services": {"web": {"image": image}}})


def member(level=3, gb=500, mib=8000, *, has_data_disk=False, runs="", beyond_mib=0):
    """`runs` is the image of an application there, which is called like the machine plus `-job`."""
    return SimpleNamespace(**locals())


@pytest.fixture
def cluster_of(tmp_path, monkeypatch):
    def make(**members):
        settings, fleet, jobs, beyond = Settings(home=tmp_path / "".join(members)), [], [], {}
        for name, each in members.items():
            disk = "S1" if each.has_data_disk else None
            facts = {"hardware": Hardware(x86_64_level=each.level), "data_disk": disk}
            fleet.append(pc(name).model_copy(update={"labels": {"cluster": "client"}} | facts))
            if each.runs:
                record(settings, application(job := f"{name}-job", each.runs), name)
                here = [SimpleNamespace(machine=name, addresses={})]
                jobs.append(SimpleNamespace(name=job, is_application=True, allocations=here))
                beyond[job] = Counter({name: each.beyond_mib << 20})

        def fake_runner(shell):
            own = members[name := shell.machine.name]
            host = Host(name, free_bytes=10**9)._replace(
                **{"free_data_bytes" if own.has_data_disk else "free_bytes": own.gb * 10**9}
            )
            return Mock(survey=lambda _: host, unmet=lambda _: ())

        free = {name: Room(each.mib) for name, each in members.items()}
        monkeypatch.setattr(placing, "Runner", fake_runner)
        monkeypatch.setattr(placing, "control_node", lambda _: "control")
        monkeypatch.setattr(placing, "_load", lambda *_: placing._Load(free, jobs, beyond))
        return Cluster(settings, fleet)

    return make


@pytest.mark.parametrize(
    ("image", "other", "chosen"),
    [
        ("plain", member(1, 32, 7400), member(3, 2000, 7300)),
        ("plain", member(1, 4000, has_data_disk=True), member(2, 100)),
        ("plain", member(3, 2000), member(2, 200, has_data_disk=True)),
        ("plain", member(3, 2, has_data_disk=True), member(1, 100)),
        ("plain", member(2), member(3, mib=4000)),
        ("plain", member(4), member(3, mib=9000)),
        ("plain", member(gb=100, mib=16000), member(gb=900)),
        ("plain", member(gb=520), member(gb=480, mib=8100)),
        ("plain", member(3, 2000, 600, has_data_disk=True), member(2, 100)),
        ("plain", member(runs="plain", beyond_mib=3072), member(mib=6000)),
        ("plain", member(runs=IMMICH), member(mib=4500)),
        (FRIGATE, member(2, 4000, has_data_disk=True), member(3, 100)),
        (IMMICH, member(3, 4000, 4000, has_data_disk=True), member(2, 100, 8000)),
    ],
)
def test_the_better_machine_is_chosen(cluster_of, image, other, chosen):
    for names in ("ab", "ba"):
        cluster = cluster_of(**dict(zip(names, (other, chosen), strict=True)))
        assert names[1] == placing.choose(cluster, application(image=image)).machine.name


def test_the_control_node_is_chosen_only_for_what_the_others_lack(cluster_of):
    cluster = cluster_of(control=member(3, 4000, has_data_disk=True), old=member(2, 100))
    chosen = [placing.choose(cluster, application(image=x)).machine.name for x in ("a", FRIGATE)]
    assert ["old", "control"] == chosen


def test_a_machine_behind_the_first_batch_is_found(cluster_of):
    cluster = cluster_of(**{f"full-{n}": member(gb=1) for n in range(9)}, old=member(2))
    assert "old" == placing.choose(cluster, application()).machine.name


@pytest.mark.parametrize(
    ("image", "only", "warned"),
    [
        ("plain", member(), []),
        (FRIGATE, member(None), []),
        ("plain", member(1), ["only x86-64-v1"]),
        (FRIGATE, member(2), ["Frigate needs an x86-64-v3 CPU, and that of a is v2"]),
        (IMMICH, member(gb=3, mib=1500), ["only 3 GB free", "4 GiB of memory according to its"]),
    ],
)
def test_a_shortfall_is_a_warning_and_no_obstacle(cluster_of, image, only, warned):
    cluster, made = cluster_of(a=only), application(image=image)
    plans = [placing.plan(cluster, made, placing.choose(cluster, made), x) for x in LANGUAGES]
    warnings = [each for each in plans[0].warnings if "Backups" not in each]
    assert all(part in each for part, each in zip(warned, warnings, strict=True))
    assert all(not each.obstacles and "{" not in "".join(each.sentences) for each in plans)


def test_the_plan_shows_what_the_machine_has(cluster_of):
    cluster = cluster_of(a=member(2, 1500, 4500, has_data_disk=True, runs="a", beyond_mib=2048))
    plan = placing.plan(cluster, application(), placing.choose(cluster, application()))
    has = "a has an x86-64-v2 CPU, 1.5 TB free on its data disk, and 2.3 GiB of memory"
    assert any(each.startswith(has) for each in plan.changes)


def test_a_move_counts_the_measured_memory_and_size(cluster_of):
    cluster = cluster_of(a=member(runs="plain", beyond_mib=2816), b=member(gb=50, mib=2000))
    checks.write(cluster.settings.home, {"a-job": checks.Checks(size=130 * 10**9)})
    _, disk, memory = placing.notes_on_arrival(cluster, "a-job", cluster.named("b"), None)
    assert "a-job has 130 GB of data, and b has only 50 GB free for it." == disk.to("en")
    assert memory.to("en").startswith("a-job uses 3 GiB of memory, and b has only 1.9 GiB")


def test_a_move_that_would_fail_is_refused_before_its_approval(cluster_of):
    cluster = cluster_of(a=member(runs="plain"), b=member(mib=10))
    with pytest.raises(InvalidRequest, match=r"^b has .* MiB of memory free"):
        placing.notes_on_arrival(cluster, "a-job", cluster.named("b"), None)
