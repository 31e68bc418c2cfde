"""A person's words are stored and shown as said. Logs, and clients outside, get the masks."""

import logging
from collections.abc import Iterator

import pytest

from agent_app.errors import ToolRefused
from agent_app.records import Caller
from standalone.base.redaction import MASK
from tests.support.family import Home, family
from tests.support.live_socket import receive_until

FACT = "the guest wifi password: sunflower42"


@pytest.fixture(scope="module")
def home(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Home]:
    with family(tmp_path_factory.mktemp("home")) as made:
        yield made


def test_items_that_look_like_credentials_stay_apart_and_whole(home: Home) -> None:
    items = ["Basic 2-in-1-Shampoo", "Basic SPF50-Sonnencreme"]
    with home.socket("anna") as socket:
        for item in items:
            assert item in home.say("anna", f"add {item} to my drugstore list")
        heard = receive_until(socket, lambda each: each["kind"] == "turn-end")
    assert MASK not in str([each for each in heard if each["kind"] != "tool"])
    for route in "lists", "changes", "conversations/main/messages":
        shown = home.send("anna", f"GET /api/{route}").text
        assert all(item in shown for item in items), route
    assert items[1] in home.say("anna", "undo that")


def test_a_fact_is_kept_also_in_a_snapshot_and_reaches_no_log(
    home: Home, caplog: pytest.LogCaptureFixture
) -> None:
    caplog.set_level(logging.INFO)
    home.send("olga", "PUT /api/debug", {"enabled": True}).raise_for_status()
    assert FACT in home.say("olga", f"remember that {FACT}")
    home.say("olga", "remember that the alarm code is 8842-1177")
    for action in "save", "load":
        home.send("olga", f"POST /api/state/{action}", {"name": "now"}).raise_for_status()
    assert FACT in home.say("olga", "what is the guest wifi password?", "another")

    home.services.debug.flush()
    logs = [home.send("olga", f"GET /api/{each}").text for each in ("log", "debug?limit=1000")]
    assert all(MASK in each for each in logs)
    audit = str(home.portal.call(home.services.gate.audit.recent))
    assert "remember" in audit
    assert "8842-1177" not in audit
    assert "sunflower42" not in " ".join([*logs, audit, caplog.text])


@pytest.mark.parametrize("tool", ["recall", "say"])
def test_an_mcp_client_gets_a_fact_masked(home: Home, tool: str) -> None:
    home.send("olga", "POST /api/memory", {"text": "the router password: tulip-77"})
    call = {"name": tool, "arguments": {"text": "what is the router password?"}}
    answer = home.http.post(
        "/mcp",
        json={"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call},
        headers={
            "Accept": "application/json, text/event-stream",
            "Authorization": f"Bearer {home.keys['olga']}",
        },
    )
    assert f"router password: {MASK}" in answer.text
    assert "tulip-77" not in answer.text


def test_a_model_cannot_store_a_mask_in_place_of_the_words(home: Home) -> None:
    caller = Caller(conversation="main", turn="t", requester="operator:olga", by_model=True)
    with pytest.raises(ToolRefused, match="only as a mask"):
        home.portal.call(home.services.gate.call, "add_to_list", {"items": f"Basic {MASK}"}, caller)
