"""Loading a snapshot names whose data it changes, and tells those people."""

from collections.abc import Iterator
from typing import Any

import pytest

from tests.support.family import Home, family
from tests.support.live_socket import receive_until
from tests.support.waiting import wait_for


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    folder = tmp_path_factory.mktemp("home")
    (policy := folder / "policy.yaml").write_text("allow: [{tool: load_snapshot}]\n")
    with family(folder, agent_policy=policy) as made:
        yield made


def said(home: Home, who: str) -> str:
    return home.send(who, "GET /api/conversations/main/messages").text


def test_the_api_names_the_others_and_their_open_pages_learn_of_the_load(home: Home) -> None:
    home.say("ben", "what time is it?")
    home.send("olga", "POST /api/state/save", {"name": "monday"}).raise_for_status()
    home.say("anna", "wie spät ist es?")
    home.say("olga", "remember that the ladder is in the shed")

    refused = home.send("olga", "POST /api/state/load", {"name": "monday"})
    assert 409 == refused.status_code
    assert refused.json()["detail"].endswith("data. anna: 2 messages lost.")
    assert "wie spät" in said(home, "anna")
    wrong = {"name": "monday", "people": ["ben"]}
    assert 409 == home.send("olga", "POST /api/state/load", wrong).status_code

    with home.socket("anna") as socket:
        agreed = {"name": "monday", "people": ["anna"]}
        home.send("olga", "POST /api/state/load", agreed).raise_for_status()
        receive_until(socket, lambda each: "snapshot" in each.get("data", {}))
    assert "wie spät" not in said(home, "anna")
    assert "Olga hat Gespräche und Gedächtnis auf den Snapshot" in said(home, "anna")
    assert "snapshot" not in said(home, "ben")


def test_the_approval_names_them_despite_a_policy_and_asks_again_for_one_more(home: Home) -> None:
    def waiting() -> list[dict[str, Any]]:
        found = home.send("olga", "GET /api/approvals").json()
        return [each for each in found if each["state"] == "open" and each["prepared"]]

    def approve(approval: dict[str, Any]) -> None:
        home.send("olga", f"POST /api/approvals/{approval['id']}/approve", {}).raise_for_status()

    home.send("olga", "POST /api/state/save", {"name": "tuesday"}).raise_for_status()
    home.say("anna", "what time is it?")
    home.say("olga", "remember that the key is under the mat")
    call = {"arguments": {"name": "tuesday"}}
    home.send("olga", "POST /api/tools/load_snapshot", call).raise_for_status()
    [first] = wait_for("the approval", waiting)
    assert first["title"].endswith("which changes those of anna and olga")
    assert "olga: 2 messages lost and 1 memory lost." in first["preview"]

    home.say("ben", "what day is it?")
    approve(first)
    [second] = wait_for("a new approval", waiting)
    assert "anna, ben and olga" in second["title"]
    assert "what day" in said(home, "ben")
    approve(second)
    wait_for("the notice", lambda: "ben: 2 messages lost." in said(home, "ben"))
    assert "what day" not in said(home, "ben")
