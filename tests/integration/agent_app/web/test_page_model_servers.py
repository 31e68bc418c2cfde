"""Connecting a model server in the browser."""

import pytest
from playwright.sync_api import Page, expect

from agent_app.llm.connected import read_servers, servers_file
from agent_app.routing.router import Router
from fleet.home.keys import Keyring, KeyRole
from tests.conftest import free_port
from tests.support.mission_control import post, press, row, serious_violations, visit
from tests.support.page_site import Site
from tests.support.scripted_expert import ScriptedExpert
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)
KEY = "plain-words-that-open-it"
MODELS = {"data": [{"id": name, "context_length": 4096} for name in ("embed-1", "large", "huge")]}


def test_a_server_is_tested_connected_and_disconnected(page: Page, site: Site) -> None:
    visit(page, "models")
    press(page, "Connect a server")
    form = page.get_by_role("dialog")
    expect(form).to_contain_text("What is sent to this server")

    def enter(button: str, finding: str, **fields: str) -> None:
        for name, value in fields.items():
            form.locator(f"[name={name}]").fill(value)
        press(form, button)
        expect(form).to_contain_text(finding)

    with ScriptedExpert(key=KEY, pages={"/v1/models": lambda _: MODELS}) as server:
        enter("Test", "Another model has this name", name="General", url="127.0.0.1")
        enter("Test", "must begin with http", name="Desk")
        enter("Test", "cannot reach this address", url=f"http://127.0.0.1:{free_port()}")
        enter("Test", "needs an API key", url=server.url)
        enter("Connect", "refused the key", key="another")
        enter("Test", "large answered in", key=f"Bearer {KEY}")
        expect(form).to_contain_text("did not call the test's tool")
        expect(form).to_contain_text("under 8,000 tokens")
        expect(form).not_to_contain_text("refused the key")
        expect(form.locator("option")).to_have_count(2)
        assert ([], []) == (serious_violations(page), read_servers(site.settings))

        press(form, "Connect")
        expect(row(page, "@desk")).to_contain_text("large")
        expect(row(page, "outside the house")).to_contain_text("desk")
        post(site.settings, "chat", text=f"@desk is {KEY} any good?", conversation="desk")
    assert "any good?" in str(server.requests[4])
    assert KEY not in str(server.requests) + page.content()
    assert 0o600 == servers_file(site.settings).stat().st_mode & 0o777
    assert ["large"] == [each.model for each in Router(site.settings).roster.named(["desk"])]

    press(page, "Use for everything")
    press(page, "Send it whole conversations, memories and lists?")
    expect(row(page, "outside the house")).to_contain_text("used for everything")
    assert [True] == [each.chosen for each in read_servers(site.settings)]

    press(page, "Disconnect")
    press(page, "Disconnect and delete the key?")
    expect(row(page, "@desk")).to_have_count(0)
    assert [] == read_servers(site.settings)


def test_the_owner_declares_a_server_to_be_in_the_house(page: Page, site: Site) -> None:
    visit(page, "models")
    press(page, "Connect a server")
    form = page.get_by_role("dialog")
    with ScriptedExpert() as server:
        form.locator("[name=name]").fill("attic")
        form.locator("[name=url]").fill(server.url)
        form.get_by_label("It runs in my house").check()
        press(form, "Connect")
        expect(page.get_by_role("row").filter(has_text="Disconnect")).to_contain_text(
            "in the house"
        )
    assert [False] == [each.outside for each in read_servers(site.settings)]
    press(page, "Disconnect")
    press(page, "Disconnect and delete the key?")
    expect(row(page, "@attic")).to_have_count(0)


def test_a_key_is_allowed_and_denied_outside_servers(page: Page, site: Site) -> None:
    keys = Keyring(site.settings)
    keys.create("diary", KeyRole.MODELS, by="test")
    visit(page, "settings/keys")
    diary = row(page, "diary")
    press(diary, "Allow")
    press(diary, "Let its requests leave the house?")
    expect(diary).to_contain_text("house: allowed")
    assert keys.named("diary").outside
    assert [] == serious_violations(page)
    press(diary, "Deny")
    expect(diary).to_contain_text("house: denied")
    page.set_viewport_size({"width": 360, "height": 700})
    revoke = diary.get_by_role("button", name="Revoke")
    # Other tests' keys push the row down; only its width matters.
    fits = "button => button.getBoundingClientRect().right <= innerWidth"
    wait_for("the row to fit the phone", lambda: revoke.evaluate(fits))
    assert not keys.named("diary").outside
