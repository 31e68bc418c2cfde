"""The choices that the page shows while a slow model with tools thinks."""

from contextlib import closing
from pathlib import Path

from playwright.sync_api import Browser, expect

from tests.support.agent import agent_settings
from tests.support.meaning import embedding_cache
from tests.support.mission_control import api_and_agent, press, sign_in
from tests.support.scripted_expert import Script, ScriptedExpert

ANSWERS = {"None of these": "I cannot", "List the snapshots": "no snapshots"}


def test_a_choice_stops_the_model_and_runs(browser: Browser, tmp_path: Path) -> None:
    scripts = [Script(say=["Canberra."], first=6), Script(fault="hang")]
    with ScriptedExpert(scripts, model="fake-4b") as expert:
        entry, cache = f"a={expert.url};model=fake-4b", embedding_cache()
        settings = agent_settings(
            tmp_path, entry, embedder="auto", cache_dir=cache, first_token_timeout=600
        )
        with api_and_agent(settings), closing(browser.new_page()) as page:
            sign_in(page, settings)
            # A model counts as slow once it has answered slowly.
            page.locator("textarea").fill("what is the capital of Australia?")
            page.keyboard.press("Enter")
            expect(page.locator(".m.assistant:not(.live)").last).to_contain_text("Canberra.")
            for choice, answer in ANSWERS.items():
                page.locator("textarea").fill("which snapshots are corrupt")
                page.keyboard.press("Enter")
                thinking = page.locator(".m.live")
                expect(thinking).to_contain_text("Which do you mean?")
                press(thinking, choice)
                expect(page.locator(".m.assistant").last).to_contain_text(answer)
                expect(thinking).to_have_count(0)
