"""The steps of an upgrade, and the order of its servers."""

from typing import Any

import pytest

from fleet.cluster import upgrades
from fleet.cluster.upgrades import Installation, ServerHealth, describe_version
from standalone.base.errors import InvalidRequest

OFFERED = {
    "nomad": "1.6.3 1.7.0 1.7.7 1.8.4 1.9.2 1.9.7 1.10.5 1.11.2 1.11.3 2.0.5 2.1.0 3.0.0",
    "consul": "1.8.19 1.9.17 1.10.12 1.12.9 1.14.11 1.15.4 1.19.2 1.20.6 1.21.5 1.22.7 2.0.3",
}


def cluster(program: str, versions: str, **fields: Any) -> list[Installation]:
    """Servers a, b and c and the client d, with one version for all or one for each."""
    fields.setdefault("available", () if fields.get("is_file") else OFFERED[program].split())
    return [
        Installation(program=program, machine=name, is_server=name != "d", version=v, **fields)
        for name, v in zip("abcd", versions.split() * 4, strict=False)
    ]


@pytest.mark.parametrize(
    ("program", "current", "requested", "path"),
    [
        ("nomad", "1.11.3", "1.11.3", ""),
        ("nomad", "1.11.2", "1.11.3", "1.11.3"),
        ("nomad", "1.9.7", "1.11.2", "1.11.2"),
        ("nomad", "1.6.3", "1.11.3", "1.8.4 1.10.5 1.11.3"),
        ("nomad", "1.7.7", "1.10.5", "1.9.7 1.10.5"),
        ("nomad", "1.8.4", "2.0.5", "1.9.7 1.10.5 1.11.3 2.0.5"),
        ("nomad", "1.11.3", None, "2.0.5 2.1.0"),
        ("consul", "1.8.7", "1.15.4", "1.10.12 1.12.9 1.14.11 1.15.4"),
        ("consul", "1.9.17", "1.12.9", "1.10.12 1.12.9"),
        ("consul", "1.19.2", None, "1.21.5 2.0.3"),
        ("consul", "1.20.6", None, "1.22.7 2.0.3"),
        ("consul", "2.0.4", None, ""),
    ],
)
def test_the_path_has_the_required_steps(
    program: str, current: str, requested: str | None, path: str
) -> None:
    plan = upgrades.plan(cluster(program, current), {program: requested} if requested else {})
    assert path.split() == [step.version for step in plan.steps]
    assert (not path) == plan.sentences[0].startswith("Nothing to upgrade")


@pytest.mark.parametrize(
    ("found", "requested", "message"),
    [
        (cluster("nomad", "1.11.3"), "1.11.2", "cannot be downgraded to 1.11.2"),
        (cluster("nomad", "1.9.7 1.11.3"), "1.10.5", "b already runs Nomad 1.11.3"),
        (cluster("nomad", "1.11.3", is_file=True, wanted="1.9.7"), None, "cannot be downgraded"),
        (cluster("nomad", "1.8.4"), "1.9.2", "1.9.2 is not supported"),
        (cluster("nomad", "2.1.0"), "3.0.0", "3.0.0 is not supported"),
        (cluster("nomad", "1.9.7"), "1.11.9", "has no Nomad 1.11.9.*1.11.3"),
        (cluster("nomad", "1.9.7", wanted="1.9.7"), "1.11.3", "nomad_version is Nomad 1.9.7, but"),
        (
            cluster("nomad", "1.6.3", is_file=True, wanted="1.11.3"),
            None,
            "needs Nomad 1.8 first.*Set nomad_file to the newest Nomad 1.8",
        ),
        (cluster("nomad", "1.6.3", available=["1.11.3"]), None, "needs Nomad 1.8 first.*lacks it"),
        (cluster("consul", "2.0.3"), "1.11.3", "has no Nomad"),
    ],
)
def test_what_cannot_work_is_refused(
    found: list[Installation], requested: str | None, message: str
) -> None:
    with pytest.raises(InvalidRequest, match=message):
        upgrades.plan(found, {"nomad": requested} if requested else {})


def test_the_inventory_sets_the_target_and_consul_comes_first() -> None:
    nomad = cluster("nomad", "1.9.7", is_file=True, wanted="1.11.3")
    plan = upgrades.plan(nomad + cluster("consul", "1.20.6", wanted="1.21.5"), {})
    assert [
        "Consul 1.21.5 on servers a, b, c; then clients d.",
        "Nomad 1.11.3 on servers a, b, c; then clients d.",
    ] == plan.sentences[-2:]
    assert "While a server restarts" in upgrades.plan(nomad[:1], {}).sentences[-1]


def test_an_interrupted_upgrade_goes_on_where_it_stopped() -> None:
    whole = upgrades.plan(cluster("nomad", "1.7.7"), {"nomad": "1.11.3"})
    rest = upgrades.plan(cluster("nomad", "1.9.7 1.7.7 1.9.7 1.7.7"), {"nomad": "1.11.3"})
    assert (("b",), ("d",)) == (rest.steps[0].servers, rest.steps[0].clients)
    assert (whole.steps[1:], whole.goal) == (rest.steps[1:], rest.goal)


def test_a_client_that_is_off_may_fall_one_step_behind() -> None:
    plan = upgrades.plan(cluster("nomad", "1.9.7"), {"nomad": "1.11.3"}, off=["e"])
    assert "not upgraded: e." in plan.sentences[-1]
    assert plan.sentences[-1].endswith("muster cluster upgrade --nomad 1.11.3")
    with pytest.raises(InvalidRequest, match="leave e too far behind"):
        upgrades.plan(cluster("nomad", "1.7.7"), {"nomad": "1.11.3"}, off=["e"])
    running = {"a": "1.11.3", "e": "1.9.7"}
    assert "on e (1.9.7)." in upgrades.left_behind("nomad", "1.11.3", running)
    assert "" == upgrades.left_behind("nomad", "1.9.7", running)


@pytest.mark.parametrize(
    ("waiting", "healthy", "chosen"),
    [
        ("abc", "abc", "b"),
        ("ac", "abc", "c"),
        ("a", "abc", "a"),
        ("abc", "ab", "c"),
        ("ac", "ac", None),
        ("abc", "a", None),
    ],
)
def test_a_server_restarts_only_while_all_others_are_healthy(
    waiting: str, healthy: str, chosen: str | None
) -> None:
    """`a` leads. Autopilot may have dropped a dead server from its report."""
    health = [ServerHealth(name=name, is_healthy=True, leads=name == "a") for name in healthy]
    if chosen:
        assert chosen == upgrades.next_server(waiting, "abc", health)
    else:
        with pytest.raises(InvalidRequest, match="quorum at risk"):
            upgrades.next_server(waiting, "abc", health)


def test_a_nomad_without_fixes_names_the_upgrade():
    versions = [("nomad", "1.11.3"), ("nomad", "2.0.5"), ("consul", "1.22.0")]
    assert [True, False, False] == ["cluster upgrade" in describe_version(*v) for v in versions]


@pytest.mark.parametrize(
    ("fields", "requested", "advice"),
    [
        ({"is_file": True, "wanted": "1.11.3"}, {}, "first change nomad_file"),
        ({"wanted": "1.11.3"}, {}, "first change nomad_version"),
        ({"available": ["1.11.3"]}, {}, "has nothing newer"),
        ({}, {"nomad": "1.11.3"}, "Nothing to upgrade"),
    ],
)
def test_an_empty_plan_says_how_to_get_a_newer_version(fields, requested, advice):
    assert advice in upgrades.plan(cluster("nomad", "1.11.3", **fields), requested).sentences[-1]
