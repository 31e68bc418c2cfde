"""Under which names a page on the LAN answers, after its address has changed."""

import asyncio
import socket
from pathlib import Path
from typing import Any

import httpx
import pytest
from starlette.responses import Response

from agent_app.web.auth import hosts
from agent_app.web.auth.access import Access
from agent_app.web.auth.tickets import Tickets
from fleet.base.host import followed_addresses
from fleet.base.host.network_cards import Card
from fleet.home.own_names import mdns_cards, record_mdns_name
from fleet.home.settings import Settings, load_settings
from standalone.base.errors import SetupFailed

OLD, NEW = "192.0.2.5", "198.51.100.7"
CARDS = [Card("lo", "127.0.0.1"), Card("eth0", "169.254.3.3"), Card("eth0", NEW)]


@pytest.fixture
def moved(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Settings:
    (tmp_path / "resolv.conf").write_text("search Fritz.box\n")
    monkeypatch.setattr(hosts, "_RESOLVER", tmp_path / "resolv.conf")
    monkeypatch.setattr(socket, "gethostname", lambda: "Control-1")
    monkeypatch.setattr(followed_addresses, "_cards_at", lambda _: CARDS)
    settings = Settings(
        home=tmp_path, agent_public_url=f"https://{OLD}/agent", lan_addresses=(f"eth0={OLD}",)
    )
    record_mdns_name(settings, "muster-2.local")
    return settings


def get(settings: Settings, host: str, **headers: str) -> httpx.Response:
    app = Access(Response(), settings=settings, tickets=Tickets())
    client = httpx.AsyncClient(transport=httpx.ASGITransport(app))
    return asyncio.run(client.get("https://127.0.0.1/", headers={"host": host, **headers}))


@pytest.mark.parametrize("listens_on", ["127.0.0.1", "0.0.0.0"])
def test_only_own_names_are_accepted(moved: Settings, listens_on: str) -> None:
    settings = moved.model_copy(update={"agent_host": listens_on})
    own = [NEW, f"{NEW}:8443", listens_on, "Muster-2.local.", "control-1", "control-1.local"]
    own += ["control-1.lan", "control-1.fritz.box"]
    foreign = [OLD, "muster.local", "control-1.example.org", "muster-2.local.example.org"]
    statuses = {host: get(settings, host).status_code for host in own + foreign}
    assert dict.fromkeys(own, 200) | dict.fromkeys(foreign, 403) == statuses


def test_an_agent_without_keys_accepts_no_mdns_name(moved: Settings) -> None:
    settings = moved.model_copy(update={"agent_open_on_loopback": True})
    assert 403 == get(settings, "muster-2.local").status_code


def test_a_browser_gets_a_page_and_a_program_a_problem(moved: Settings) -> None:
    page = get(moved, "example.org", accept="text/html", **{"accept-language": "fr, de-AT"})
    assert (403, "text/html; charset=utf-8") == (page.status_code, page.headers["content-type"])
    assert "nicht unter dem Namen example.org" in page.text
    assert 'href="https://muster-2.local/agent/"' in page.text
    assert NEW not in page.text
    assert "sign-in" in get(moved, "example.org").json()["remedy"]


@pytest.mark.parametrize(
    "change", [{"mdns": False}, {"lan_addresses": ()}, {"lan_addresses": ("lo=127.0.0.1",)}]
)
def test_mdns_is_sent_only_on_a_served_lan(moved: Settings, change: dict[str, Any]) -> None:
    assert [Card("eth0", NEW)] == mdns_cards(moved)
    assert [] == mdns_cards(moved.model_copy(update=change))


def test_the_name_and_the_addresses_are_checked(tmp_path: Path) -> None:
    assert "attic" == load_settings(home=tmp_path, mdns_name="Attic.local").mdns_name
    with pytest.raises(SetupFailed, match="one word"):
        load_settings(home=tmp_path, mdns_name="my attic")
    with pytest.raises(SetupFailed, match="CARD=ADDRESS"):
        load_settings(home=tmp_path, lan_addresses="eth0")
