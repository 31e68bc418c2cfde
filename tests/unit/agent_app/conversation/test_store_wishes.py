"""Which sentences ask for an application of the store."""

import asyncio
from unittest.mock import Mock

import pytest

from agent_app.conversation.store_wishes import wish_in
from fleet.home.settings import Settings
from tests.support.app_store import plain_application, write_store


@pytest.mark.parametrize(
    ("said", "name"),
    [
        ("I need Alist.", "alist"),
        ("Ich hätte gerne Photo Shelf", "photoshelf"),
        ("I want Pi hole", "pi-hole"),
        ("I need a list", None),
        ("I want to do", None),
        ("I want a list of the machines", None),
        ("Ich möchte schlafen", None),
    ],
)
def test_only_a_name_is_a_wish(tmp_path, said, name):
    files = {x: plain_application(x) for x in ("alist", "todo", "photoshelf", "pi-hole")}
    store = write_store(tmp_path / "store", files)
    settings = Settings(home=tmp_path / "home", app_store=str(store))
    found = asyncio.run(wish_in(Mock(text=said), settings))
    assert name == (found and found.arguments["name"])
