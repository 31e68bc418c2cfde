"""The address that "Connect an app" shows."""

from pathlib import Path
from typing import Any

import pytest

from agent_app.web.api.app_address import base_url
from fleet.home.settings import Settings

HERE, PROXY = "http://localhost:9000/", "https://home.example/muster"
EVERYWHERE = {"agent_host": "0.0.0.0"}


@pytest.mark.parametrize(
    ("given", "page", "lan", "expected"),
    [
        ({}, HERE, "10.0.0.1", "http://127.0.0.1:8000"),  # the page came through a tunnel
        ({}, "http://[B0]/", None, "http://127.0.0.1:8000"),
        ({}, f"{PROXY}/", None, PROXY),
        ({"agent_public_url": f"{PROXY}/"}, HERE, None, PROXY),
        ({"agent_public_url": PROXY}, "https://10.0.0.1/agent/", None, PROXY),
        ({"agent_host": "10.0.0.2"}, HERE, None, "http://10.0.0.2:8000"),
        (EVERYWHERE, HERE, "10.0.0.1", "http://10.0.0.1:8000"),
        (EVERYWHERE, "http://nas:8000/", "10.0.0.1", "http://nas:8000"),
        (EVERYWHERE, None, None, "http://127.0.0.1:8000"),
    ],
)
def test_an_address_for_other_computers_comes_first(
    tmp_path: Path, given: dict[str, Any], page: str | None, lan: str | None, expected: str
) -> None:
    assert expected == base_url(Settings(home=tmp_path, **given), page, lan)
