"""Which of a cluster's servers gets a request."""

import asyncio

import pytest

from clients.cluster import connection
from clients.errors import ServiceUnreachable


@pytest.mark.parametrize(
    ("leaders", "chosen"),
    [
        (["both", "both", "both"], 0),
        (["consul", "none", "both"], 2),
        (["none", "consul", "none"], 1),
        (["consul", "consul", "error"], 0),
        (["error", "none", "error"], 1),
        pytest.param(["consul", "consul"], 0, id="a dead server is not awaited"),
    ],
)
def test_the_server_that_knows_most_leaders_is_chosen(monkeypatch, leaders, chosen) -> None:
    monkeypatch.setattr(connection, "_FAILOVER_SECONDS", 0.01)
    answers = asyncio.Queue()
    for number, known in enumerate(leaders):
        server = connection.Neighbours(number, None, None, "" if known == "none" else "a:8300")
        answer = connection._Answer(server, has_both_leaders=known == "both")
        answers.put_nowait(ServiceUnreachable("No route.") if known == "error" else answer)
    assert chosen == asyncio.run(connection._best(answers, 3)).server
