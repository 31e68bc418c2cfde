"""A reminder in Chromium, with the agent and the API as processes, PostgreSQL and a webhook."""

import sqlite3
from contextlib import closing
from pathlib import Path

from playwright.sync_api import Browser, expect

from tests.support.agent import agent_settings
from tests.support.backups import postgresql_databases
from tests.support.health import receiving
from tests.support.mission_control import api_and_agent, post, press, sign_in
from tests.support.waiting import wait_for

RING = "Reminder: “drain the pasta”."


def test_a_reminder_that_was_set_before_a_restart_rings_once(
    browser: Browser, postgresql_server: str, tmp_path: Path
) -> None:
    def count(query: str) -> int:
        with closing(sqlite3.connect(settings.agent_dir / "agent.db")) as database:
            return database.execute(f"SELECT count(*) FROM {query}").fetchone()[0]

    with receiving() as phone, browser.new_context() as context:
        registry = postgresql_databases(postgresql_server)["database_url"]
        settings = agent_settings(tmp_path, database_url=registry, notify_urls=phone.url)
        page = context.new_page()
        rings = page.locator("#ringing .ring")
        with api_and_agent(settings):
            sign_in(page, settings)
            post(settings, "chat", text="how long is left on my timer")  # the first turn is slow
            answer = post(settings, "chat", text="ok remind me in ten seconds to drain the pasta")
            assert answer["text"].startswith("Set: Reminder “drain the pasta”, in 10 seconds")
        assert 1 == count("reminders WHERE rang_at IS NULL")

        with api_and_agent(settings):
            expect(rings).to_contain_text([RING])
            later = context.new_page()
            later.goto(settings.agent_url)
            expect(later.locator("#ringing .ring")).to_contain_text([RING])
            wait_for("the notification", lambda: RING in str(phone.messages), 60)
            press(later.locator("#ringing"), "Stop")
            expect(rings).to_have_count(0)
            # A second ring would have come before this one.
            post(settings, "chat", text="set a timer for one second")
            expect(rings).to_contain_text(["Your timer is up"])
            wait_for("the timer's notification", lambda: "is up" in str(phone.messages), 60)
            expect(rings).to_have_count(1)
    notices = count("messages WHERE role = 'notice' AND text LIKE '%drain the pasta%'")
    assert (1, 1) == (notices, str(phone.messages).count(RING))
