"""Which machines serve a model now."""

import pytest

from clients.cluster.pinned_jobs import coverage_of


@pytest.mark.parametrize(
    ("status", "healthy", "count", "able", "up", "down"),
    [
        ("running", True, 2, "ab", "ab", ""),
        pytest.param("running", False, 2, "ab", "ab", "", id="loaded after Nomad's deadline"),
        pytest.param("running", None, 2, "ab", "a", "b", id="loading"),
        pytest.param("pending", True, 2, "ab", "a", "b", id="restarting"),
        ("failed", False, 2, "abc", "a", "b"),
        pytest.param("complete", True, 2, "a", "a", "", id="drained"),
        pytest.param("complete", True, 1, "ab", "a", "", id="scaled down"),
    ],
)
def test_a_model_is_down_where_it_could_run_but_does_not(
    status: str, healthy: bool | None, count: int, able: str, up: str, down: str
) -> None:
    named = {"LTarget": "${node.unique.name}", "Operand": "set_contains_any", "RTarget": "a,b"}
    job = {"ID": "model", "TaskGroups": [{"Name": "g", "Count": count, "Constraints": [named]}]}
    allocations = [
        {
            "NodeName": name,
            "TaskGroup": "g",
            "ClientStatus": client,
            "DesiredStatus": "run",
            "DeploymentStatus": {"Healthy": verdict},
        }
        for name, client, verdict in (("a", "running", True), ("b", status, healthy))
    ]
    found = coverage_of(job, allocations, set(able))
    assert (set(up), set(down)) == (found.up, found.down)
