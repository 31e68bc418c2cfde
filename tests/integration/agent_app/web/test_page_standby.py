"""The standby on the page and in the chat. The agent and the API are real, the fleet simulated."""

from collections.abc import Iterator
from contextlib import ExitStack
from datetime import UTC, datetime, timedelta
from typing import Any
from unittest.mock import patch

import httpx
import pytest
from anyio.from_thread import start_blocking_portal
from playwright.sync_api import Browser, Page, expect

from fleet.cluster import standby
from fleet.home import active
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from tests.support.application_site import ApplicationSite, application_site
from tests.support.browser import take_screenshot
from tests.support.first_steps_page import expect_done, step
from tests.support.mission_control import approve, press, serious_violations, visit
from tests.support.standby import as_control_node, stand_by, take_over_from
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(900)
STEP = "Keep a second PC ready"


@pytest.fixture(scope="module")
def shared(tmp_path_factory: pytest.TempPathFactory) -> Iterator[ApplicationSite]:
    """nas is the control node. Nothing reaches the simulated addresses."""
    folder = tmp_path_factory.mktemp("node")
    serving = application_site(folder, ssh_proxies=("0.0.0.0/0=false",), rate_limit="1000/second")
    with ExitStack() as stack:
        portal = stack.enter_context(start_blocking_portal())
        site = stack.enter_context(portal.wrap_async_context_manager(serving))
        stack.enter_context(as_control_node("nas"))
        stack.enter_context(patch("catalogue.home.previews.moving.check_host"))
        yield site


@pytest.fixture
def node(shared: ApplicationSite) -> ApplicationSite:
    standby.choose(shared.settings, None)
    (shared.settings.home / standby.TAKEOVER).unlink(missing_ok=True)
    (shared.settings.home / active.FILE).unlink(missing_ok=True)
    shared._prefect.reset()
    return shared


def call(node: ApplicationSite, method: str, path: str, **body: Any) -> Any:
    headers = {"Authorization": f"Bearer {node.keys['operator']}", "Accept": "application/json"}
    url = f"{node.settings.agent_url}/api/{path}"
    answer = httpx.request(method, url, json=body, headers=headers, trust_env=False, timeout=120)
    return answer.raise_for_status().json()


def machine(node: ApplicationSite, name: str) -> Machine:
    with node._registry.read() as session:
        return machines.get(session, name)


def started(node: ApplicationSite) -> tuple[str, dict[str, Any]]:
    ((run, _),) = wait_for("the run", lambda: [*node._prefect._runs.values()], 60)
    node._prefect.reset()
    return run.deployment, run.parameters


@pytest.fixture
def page(node: ApplicationSite, browser: Browser) -> Iterator[Page]:
    errors: list[str] = []
    with browser.new_context(viewport={"width": 1440, "height": 930}) as context:
        (opened := context.new_page()).on("pageerror", lambda error: errors.append(str(error)))
        opened.set_default_timeout(90_000)
        opened.goto(call(node, "POST", "sign-in-links")["url"])
        opened.wait_for_selector("#state.good")
        yield opened
    assert [] == errors


def test_choosing_and_removing_a_standby_each_take_one_approval(
    node: ApplicationSite, page: Page
) -> None:
    press(step(page, STEP), "Choose a standby")
    dialog = page.get_by_role("dialog")
    assert "nas" not in dialog.locator("option").all_inner_texts()
    dialog.get_by_label("Machine").select_option("lab-2")
    press(dialog, "Continue")
    expect(page.get_by_label("Approvals")).to_contain_text("lab-2 then holds every key")
    expect(page.get_by_label("Approvals")).to_contain_text("The applications on nas (wiki)")
    take_screenshot(page, "standby-plan")
    approve(page)
    assert ("keep-standby", {"machine": "lab-2"}) == started(node)

    stand_by(node.settings, machine(node, "lab-2"), is_armed=True)
    page.reload()
    expect_done(page, STEP)
    visit(page, "backups")
    card = page.locator("#standby")
    expect(card).to_contain_text("Up to date")
    expect(card).to_contain_text("By itself")
    assert [] == serious_violations(page)
    card.scroll_into_view_if_needed()
    take_screenshot(page, "standby-card")
    press(card, "Remove the standby")
    approve(page)
    assert ("remove-standby", {}) == started(node)


def test_after_a_takeover_the_old_pc_is_offered_as_the_standby(
    node: ApplicationSite, page: Page
) -> None:
    # Before its last check, or it would not count as being back.
    take_over_from(node.settings, "lab-2", datetime.now(UTC) - timedelta(hours=2))
    page.reload()
    item = page.locator("main li").filter(has_text="The control node lab-2 stopped answering")
    item.scroll_into_view_if_needed()
    take_screenshot(page, "standby-took-over")
    press(item, "Make it the standby")
    approve(page)
    assert ("keep-standby", {"machine": "lab-2"}) == started(node)


@pytest.mark.parametrize(
    ("standing", "reason"),
    [
        (active.Standing(is_cut_off=True), "Its standby may have taken over"),
        (active.Standing(successor=active.Term(number=2, host="lab-2")), "moved to lab-2"),
    ],
)
def test_nobody_is_let_in_while_the_standby_may_have_revoked_their_key(
    node: ApplicationSite, page: Page, standing: active.Standing, reason: str
) -> None:
    stand_by(node.settings, machine(node, "lab-2"), is_armed=True)
    active.write(node.settings.home, standing)
    with pytest.raises(httpx.HTTPStatusError, match="503"):
        call(node, "GET", "reminders")
    page.reload()
    expect(page.locator("body")).to_contain_text(reason)
    active.write(node.settings.home, active.Standing())
    page.reload()
    page.wait_for_selector("#state.good")


@pytest.mark.parametrize(
    ("sentences", "answers"),
    [
        (
            ("what happens if the control node dies?", "make lab-2 the standby", "yes"),
            ("There is no standby", "Make lab-2 the standby", "lab-2 is the standby of nas"),
        ),
        (
            (
                "Was passiert, wenn der Steuerrechner stirbt?",
                "mach lab-2 zum Ersatzrechner",
                "ja",
            ),
            ("keinen Ersatzrechner", "Ersatzrechner machen", "lab-2 ist der Ersatzrechner für nas"),
        ),
    ],
)
def test_the_chat_explains_and_chooses_a_standby_without_a_model(
    node: ApplicationSite, sentences, answers
) -> None:
    def say(text: str) -> str:
        return call(node, "POST", "chat", text=text)["text"]

    question, request, consent = sentences
    assert answers[0] in say(question)
    assert answers[1] in say(request)
    wait_for("the preview", lambda: call(node, "GET", "approvals")[0]["prepared"], 120)
    say(consent)
    assert ("keep-standby", {"machine": "lab-2"}) == started(node)
    stand_by(node.settings, machine(node, "lab-2"))
    assert answers[2] in say(question)
