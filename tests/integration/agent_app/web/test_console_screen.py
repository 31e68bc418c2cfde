"""A control node's screen on a pseudo-terminal, with the real agent behind it."""

import os
import re
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from pathlib import Path

import httpx
import pytest
from playwright.sync_api import Browser, expect

from agent_app.web.auth import links
from fleet.home import console_link
from fleet.home.console_link import ConsoleLink
from fleet.home.local_keys import ensure_local_keys
from fleet.home.settings import Settings
from runtime.console import screen
from tests.conftest import free_port
from tests.support.agent import agent_settings
from tests.support.agent_web import web_stage
from tests.support.console import Console, link_on, pseudo_console
from tests.support.health import receiving
from tests.support.mission_control import api_and_agent, post, press, sign_in
from tests.support.waiting import wait_for


@contextmanager
def shown(settings: Settings) -> Iterator[Console]:
    is_off = threading.Event()
    with pseudo_console() as console:
        arguments = (console.terminal, lambda: settings, lambda: not is_off.is_set())
        (serving := threading.Thread(target=screen.serve, args=arguments, daemon=True)).start()
        try:
            yield console
        finally:
            is_off.set()
            console.press(b"\x1b")
            serving.join(60)


def test_enter_gives_a_link_that_signs_in_and_is_not_logged(
    tmp_path: Path, capfd: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    settings = Settings(home=tmp_path, agent=True, agent_port=free_port())
    keys = (ensure_local_keys(settings).chat_digest,)
    monkeypatch.setattr(screen, "_REFRESH_SECONDS", 0.2)
    with shown(settings) as console:
        console.shows("Waiting for Muster to start")
        with (
            web_stage(tmp_path, agent_port=settings.agent_port, agent_keys=keys) as stage,
            stage.client(key=None) as browser,
        ):
            assert "#sign-in=" not in "".join(console.shows("Muster is ready"))
            console.press()
            token = link_on(console.shows("Sign in to Muster")).partition("#sign-in=")[2]
            assert re.fullmatch(r"[a-km-np-z2-9]{4}(-[a-km-np-z2-9]{4}){4}", token)
            console.press(b"\x1b")
            console.shows("Muster is ready")

            monkeypatch.setattr(links, "LINK_SECONDS", 2)
            console.press()
            assert token not in link_on(console.shows("Sign in to Muster"))
            console.shows("Muster is ready")  # an expired link goes by itself

            uses = [browser.post("/session", json={"token": token}).status_code for _ in range(2)]
            assert [201, 403] == uses
            console.press()  # this agent has no API, which would send the notification
            console.shows("Waiting to notify the operators")
    logged = "".join(capfd.readouterr())
    assert 2 == logged.count("A sign-in link was shown")
    assert token not in logged


@pytest.mark.parametrize("trace", ["a session", "its age"])
def test_a_home_from_before_the_record_counts_as_signed_in(tmp_path: Path, trace: str) -> None:
    with web_stage(tmp_path) as stage, stage.client() as owner:
        if trace == "a session":
            owner.post("/session").raise_for_status()
            (tmp_path / "console.json").unlink()
        else:
            ensure_local_keys(stage.settings)
            os.utime(stage.settings.chat_key_file, (0, 0))
        assert owner.post("/api/console/link").json()["link"] is None


def test_after_the_first_sign_in_a_link_needs_a_delay_or_consent(
    browser: Browser, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    def let_time_pass() -> None:
        state = console_link.read(settings.home) or ConsoleLink()
        assert state.until
        assert state.until > datetime.now(UTC) + timedelta(minutes=5)
        console_link.write(settings.home, state.model_copy(update={"until": datetime.now(UTC)}))

    def take_link(console: Console) -> None:
        console.shows("Your sign-in link is ready")
        console.press()
        token = link_on(console.shows("Sign in to Muster")).partition("#sign-in=")[2]
        url = f"{settings.agent_url}/session"
        assert 201 == httpx.post(url, json={"token": token}, trust_env=False).status_code
        expect(notice).to_have_count(0)
        console.press()  # another link is another request
        console.shows("Waiting 10 min")

    monkeypatch.setattr(screen, "_REFRESH_SECONDS", 0.2)
    with receiving() as phone, browser.new_context() as context:
        settings = agent_settings(tmp_path, notify_urls=phone.url, agent=True, wait_scale=1)
        notice = (page := context.new_page()).locator("#screen-request")
        with api_and_agent(settings):
            sign_in(page, settings)
            with shown(settings) as console:
                console.shows("Muster is ready")
                console.press()
                console.shows("Waiting 10 min")
            wait_for("the notification", lambda: "press Refuse" in str(phone.messages), 60)
            with shown(settings) as console:  # a restart neither ends nor shortens the wait
                assert post(settings, "console/link")["link"] is None
                console.shows("Waiting 10 min")
                let_time_pass()
                take_link(console)
                press(notice, "Allow now")
                take_link(console)
                press(notice, "Refuse")
                console.shows("An operator has refused")
                assert "refused" == post(settings, "console/link")["phase"]
                expect(notice).to_have_count(0)
                let_time_pass()
                console.shows("Muster is ready")
            log = page.evaluate("fetch('api/audit').then(answer => answer.json())")
    asked, given = "the screen ask_for_link", "the screen show_link"
    expected = [asked, given, asked, "owner allow_link", given, asked, "owner refuse_link"]
    assert expected == [f"{each['who']} {each['action']}" for each in reversed(log)]
