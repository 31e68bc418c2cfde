"""Links to runs lead to the agent's page, at the address that other computers use."""

import socket

import pytest

from fleet.home.lan import at_address
from fleet.home.settings import Settings

EVERYWHERE = "0.0.0.0"


@pytest.mark.parametrize(
    ("values", "page", "is_shared"),
    [
        ({}, "http://127.0.0.1:8000", False),
        ({"agent_public_url": "https://control-1/agent"}, "https://control-1/agent", True),
        ({"agent_host": "192.0.2.7"}, "http://192.0.2.7:8000", True),
        ({"agent_host": EVERYWHERE}, f"http://{socket.gethostname()}:8000", True),
    ],
)
def test_a_run_is_linked_on_the_page(values, page: str, is_shared: bool) -> None:
    settings = Settings(agent=True, **values)
    assert f"{page}/#/runs/1" == settings.flow_run_url("1")
    assert (page if is_shared else None) == settings.shared_page_url


def test_a_page_on_all_addresses_is_linked_at_the_lan_address() -> None:
    settings = at_address(Settings(agent=True, agent_host=EVERYWHERE), "192.0.2.7")
    assert "http://192.0.2.7:8000/#/runs/1" == settings.flow_run_url("1")


def test_without_an_agent_a_run_is_linked_in_prefect() -> None:
    settings = Settings(agent=False, agent_public_url="https://control-1/agent")
    assert "http://127.0.0.1:4200/runs/flow-run/1" == settings.flow_run_url("1")
    assert settings.shared_page_url is None
