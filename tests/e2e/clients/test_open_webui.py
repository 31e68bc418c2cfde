"""Open WebUI's server and page, against the agent and a scripted model with a small context."""

import os
import subprocess
from collections.abc import Iterator
from contextlib import suppress

import httpx
import pytest
from playwright.sync_api import Locator, Page, expect

from fleet.home.keys import KeyRole
from tests.support.browser import browser_page
from tests.support.real_clients import new_key, only_loopback, open_webui_program, served_agent
from tests.support.scripted_expert import ScriptedExpert
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.long, pytest.mark.timeout(1200)]
URL = "http://127.0.0.1:8080"  # in a network namespace of its own
MILLISECONDS = 120_000


@pytest.fixture(scope="module")
def page(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Page]:
    command = [open_webui_program(), "serve", "--host", "127.0.0.1"]
    folder = tmp_path_factory.mktemp("open-webui")
    with (
        only_loopback(),
        ScriptedExpert() as model,
        served_agent(f"small={model.url};context=4096") as muster,
    ):
        key = new_key(muster, KeyRole.OPERATOR)
        env = {"HOME": str(folder), "DATA_DIR": str(folder), "RAG_EMBEDDING_ENGINE": "openai"}
        env |= {"OFFLINE_MODE": "true", "WEBUI_AUTH": "false", "ENABLE_OLLAMA_API": "false"}
        env["PATH"] = os.defpath
        for prefix in ("OPENAI_API", "RAG_OPENAI_API"):
            env |= {f"{prefix}_BASE_URL": f"{muster.agent_url}/v1", f"{prefix}_KEY": key}
        with subprocess.Popen(command, cwd=folder, env=env) as server:
            try:
                wait_for("Open WebUI to start", lambda: is_up(server), 600)
                with browser_page() as opened:
                    opened.set_default_timeout(MILLISECONDS)
                    opened.goto(URL)
                    opened.get_by_role("button", name="Okay, Let's Go!").click()
                    yield opened
            finally:
                server.kill()


def is_up(server: subprocess.Popen[bytes]) -> bool:
    assert server.poll() is None, "Open WebUI has ended"
    with suppress(httpx.TransportError):
        return httpx.get(f"{URL}/health", trust_env=False).is_success
    return False


def say(page: Page, text: str, expected: str) -> Locator:
    page.locator("#chat-input").fill(text)
    page.locator("#send-message-button").click()
    answer = page.locator(".chat-assistant").last
    expect(answer).to_contain_text(expected, timeout=MILLISECONDS)
    return answer


def test_a_chat_with_an_attachment_reaches_the_agent_without_it(page: Page) -> None:
    page.goto(f"{URL}/?model=muster")
    page.locator("#chat-input").wait_for()
    note = {"name": "note.txt", "mimeType": "text/plain", "buffer": b"restart lab-1"}
    with page.expect_response("**/process/status*") as processed:
        page.locator("input[type=file][multiple]").first.set_input_files(note)
    processed.value.finished()
    answer = say(page, "which machine is hottest", "88")
    expect(answer).to_contain_text("1 Source", timeout=MILLISECONDS)
    say(page, "install htop on lab-2", "Do you approve")
    say(page, "no", "Denied: Install htop on lab-2")


def test_the_error_about_its_tools_names_the_switch_that_helps(page: Page) -> None:
    page.goto(f"{URL}/?model=auto")
    say(page, "hello", "switch off Builtin Tools")
    page.goto(f"{URL}/admin/settings/models")
    page.locator("#model-list").get_by_text("auto", exact=True).click()
    page.get_by_text("Capabilities", exact=True).click()
    page.get_by_role("switch", name="Builtin Tools").click()
    with page.expect_response("**/api/v1/models/create"):
        page.get_by_role("button", name="Save & Update").click()
    page.goto(f"{URL}/?model=auto")
    say(page, "hello", "Hello, world.")
