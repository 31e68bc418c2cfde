"""The API and the agent as processes, and what browser tests of the page share."""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from functools import partial
from typing import Any

import httpx
from playwright.sync_api import Locator, Page, expect

from fleet.home.local_keys import ensure_local_keys, read_key
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.runner.page_checks import node_modules
from tests.support.waiting import wait_for

_AXE = """async () => (await axe.run({ resultTypes: ["violations"], preload: false })).violations
    .filter(({ impact }) => ["serious", "critical"].includes(impact))
    .flatMap(({ id, nodes }) => nodes.map(node => `${id}: ${node.html} ${node.failureSummary}`))"""


@contextmanager
def api_and_agent(settings: Settings) -> Iterator[None]:
    """Run both without the health monitor, until the block ends."""
    keys = ensure_local_keys(settings)
    changes = {
        "api_keys": (keys.operator_digest,),
        "agent_keys": (keys.chat_digest,),
        "health_every": 0,
    }
    environment = os.environ | settings.model_copy(update=changes).to_environment()
    log = settings.home / "servers.log"

    def answers(url: str, process: subprocess.Popen[bytes]) -> bool:
        assert process.poll() is None, log.read_text()[-3000:]
        with suppress(httpx.TransportError):
            return httpx.get(f"{url}/healthz", trust_env=False).is_success
        return False

    with ExitStack() as stack:
        output = stack.enter_context(log.open("ab"))
        for module, url in (
            ("netboot.serve", settings.api_url),
            ("agent_app.app", settings.agent_url),
        ):
            command = [sys.executable, "-m", module]
            process = stack.enter_context(
                subprocess.Popen(
                    command, cwd=PRODUCT, env=environment, stdout=output, stderr=output
                )
            )
            stack.callback(process.kill)
            wait_for(module, partial(answers, url, process), 300)
        yield


def post(settings: Settings, path: str, **body: Any) -> Any:
    """Call the agent with the operator's key."""
    headers = {
        "Authorization": f"Bearer {read_key(settings.chat_key_file)}",
        "Accept": "application/json",
    }
    response = httpx.post(
        f"{settings.agent_url}/api/{path}", json=body, headers=headers, trust_env=False, timeout=120
    )
    assert response.is_success, response.text
    return response.json()


def sign_in(page: Page, settings: Settings) -> None:
    page.goto(post(settings, "sign-in-links")["url"])
    page.wait_for_selector("#state.good")


def visit(page: Page, view: str) -> None:
    """Open a view, and wait until its data or its error has arrived."""
    page.evaluate(
        """view => location.hash === `#/${view}` || new Promise(done => {
            addEventListener("hashchange", () => requestAnimationFrame(done), { once: true });
            location.hash = `#/${view}`;
        })""",
        view,
    )
    expect(page.locator("main .loading")).to_have_count(0)


def press(within: Page | Locator, name: str) -> None:
    """Click the button or link with exactly this name."""
    button, link = (within.get_by_role(role, name=name, exact=True) for role in ("button", "link"))
    if name in {"Approve", "Deny"}:
        # These ignore a tap just after their card has moved, but not the keyboard.
        button.click(trial=True)
        button.press("Enter")
    else:
        button.or_(link).click()


def type_to_approve(within: Page | Locator, name: str, typed: str | None = None) -> None:
    """Fill in an approval's challenge. The click waits until no dialog makes the field inert."""
    field = within.get_by_label(f"Type {name} to approve")
    field.click()
    field.fill(name if typed is None else typed)


def deny_open_approvals(settings: Settings) -> None:
    """An approval that one test leaves would cover the page in all that follow."""
    headers = {"Authorization": f"Bearer {read_key(settings.chat_key_file)}"}
    with httpx.Client(headers=headers, trust_env=False, timeout=120) as client:
        for each in client.get(url := f"{settings.agent_url}/api/approvals").json():
            client.post(f"{url}/{each['id']}/deny")


def approve(page: Page, typed: str = "") -> None:
    if typed:
        type_to_approve(page, typed)
    press(page.get_by_label("Approvals"), "Approve")
    expect(page.get_by_label("Approvals")).to_have_count(0)


def submit(page: Page, label: str, value: str) -> None:
    page.get_by_role("dialog").get_by_label(label, exact=True).fill(value)
    press(page.get_by_role("dialog"), "Continue")
    approve(page)


def save_setting(page: Page, tab: str, label: str, value: str) -> None:
    visit(page, f"settings/{tab}")
    page.get_by_label(label, exact=True).fill(value)
    save(page, label)


def save(page: Page, *texts: str) -> None:
    """Save settings that lose nothing, which needs no approval."""
    press(page, "Save")
    said = re.compile("".join(f"(?=.*{re.escape(each)})" for each in ("Saved.", *texts)))
    expect(page.locator("#toast")).to_contain_text(said)


def row(page: Page, text: str) -> Locator:
    """The view's table row that contains the text."""
    return page.locator("main tbody tr").filter(has_text=text)


def needs_you(page: Page, text: str) -> Locator:
    return page.locator("#todo li").filter(has_text=text)


def serious_violations(page: Page) -> list[str]:
    """What axe-core rates serious or critical."""
    if not page.evaluate("'axe' in window"):
        page.evaluate((node_modules() / "axe-core/axe.min.js").read_text() + ";null")
    return page.evaluate(_AXE)
