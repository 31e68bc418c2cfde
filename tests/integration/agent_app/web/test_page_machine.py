"""A machine's page in Chromium. Invented machines answer nothing, so their rows are put into the
socket's traffic; e2e/page/test_machine.py has a real machine.
"""

import json
from datetime import UTC, datetime
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, WebSocketRoute, expect

from agent_app.web.api.facts import reading_of
from catalogue.entries import facts
from catalogue.look import Answer
from catalogue.machines.accounts import AuthorizedKey, User
from catalogue.machines.disks import Drive
from catalogue.machines.journal import Entry
from catalogue.machines.system import Service
from fleet.base.messages import Text
from fleet.machines.registry import events, machines
from tests.support.browser import take_screenshot
from tests.support.mission_control import press, row, serious_violations, visit
from tests.support.page_site import HOSTILE, Site
from tests.support.sample_fleet import add_machine

pytestmark = pytest.mark.timeout(900)

OFF = "cellar-1"
FINGERPRINT = f"SHA256:{'a' * 43}"
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl"
PASTED = f"# laptop\n{KEY}"
ROWS: dict[str, list[Any]] = {
    "services": [
        Service("cron", "running", "enabled", "Regular jobs"),
        Service("shop", "failed", "disabled", "The shop"),
        Service(HOSTILE, "running", "enabled", HOSTILE),
    ],
    "journal": [Entry(datetime.now(UTC), "err", HOSTILE, HOSTILE)],
    "updates": [],
    "drives": [Drive("sdb", "USB-1", "Elements", 10**12, "ntfs", "unused")],
    "accounts": [
        User("anna", 1000, "/home/anna", sudo=True, keys=1, reserved=False),
        User(HOSTILE, 1001, "/", sudo=False, keys=0, reserved=False),
    ],
    "keys": [
        AuthorizedKey("root", "me@desk", FINGERPRINT, "owner"),
        AuthorizedKey("anna", "her@desk", FINGERPRINT, "account"),
    ],
}


@pytest.fixture(scope="module")
def cellar(site: Site) -> None:
    with site.registry.write() as session:
        add_machine(session, site.settings, OFF, hours=1, offline=True)
        events.record(
            session,
            at=datetime.now(UTC),
            kind="operation-finished",
            message=f"Failed on {OFF}: no space",
            machine_id=machines.get(session, OFF).id,
            data={"result": {"status": "failed"}},
        )


def invent_rows(page: Page) -> None:
    def connect(socket: WebSocketRoute) -> None:
        def forward(text: str | bytes) -> None:
            event = json.loads(text)
            name = event.get("path", "").removeprefix("/api/facts/").partition("/")[0]
            if name in ROWS:
                answer = Answer(OFF, Text("journal-empty", machine=OFF), ROWS[name])
                event["data"] = reading_of(facts()[name], answer, None).model_dump(mode="json")
            socket.send(json.dumps(event))

        socket.connect_to_server().on_message(forward)

    page.route_web_socket("**/ws*", connect)
    page.reload()
    page.wait_for_selector("#state.good")


def called(page: Page, within: Page | Locator, button: str, **fields: str) -> dict[str, Any]:
    """Press a button, fill in its form if it has one, and return the call, which is not sent."""
    page.route("**/api/tools/*", lambda route: route.fulfill(json={"ok": True, "text": ""}))
    with page.expect_request("**/api/tools/*") as request:
        press(within, button)
        for name, value in fields.items():
            page.locator(f"dialog [name={name}]").fill(value)
        if fields:
            press(page.locator("dialog"), "Continue")
    expect(page.locator("dialog")).to_have_count(0)
    arguments = (request.value.post_data_json or {})["arguments"]
    assert OFF == arguments.pop("machine")
    return {request.value.url.rpartition("/")[2]: arguments}


@pytest.mark.usefixtures("cellar")
def test_each_button_calls_its_tool_with_its_row(page: Page) -> None:
    invent_rows(page)
    visit(page, f"machines/{OFF}/services")
    for service, verbs in ("cron", "Restart Stop Disable"), ("shop", "Start Enable"):
        for verb in verbs.split():
            call = called(page, row(page, service), verb)
            assert {f"{verb.lower()}_service": {"service": service}} == call
    expect(row(page, HOSTILE).get_by_role("button")).to_have_count(0)
    press(row(page, "shop"), "shop")
    expect(page.get_by_label("Unit")).to_have_value("shop")
    expect(page.locator("#log [data-level=error]")).to_contain_text(f"{HOSTILE} {HOSTILE}")
    press(page, "Pause")
    press(page, "Follow")

    visit(page, f"machines/{OFF}/updates")
    assert {"update_machine": {}} == called(page, page, "Install updates", when="")
    visit(page, f"machines/{OFF}/users")
    expect(row(page, "1001")).to_contain_text(HOSTILE)
    anna = row(page, "/home/anna")
    assert [
        {"add_user": {"user": "ben"}},
        {"add_user": {"user": "anna", "keys": [PASTED]}},
        {"remove_user": {"user": "anna"}},
        {"add_ssh_key": {"key": PASTED}},
        {"remove_ssh_key": {"key": FINGERPRINT}},
        {"remove_user_key": {"user": "anna", "key": FINGERPRINT}},
        {"add_to_group": {"group": "attic"}},
        {"remove_from_group": {"group": "cellar"}},
    ] == [
        called(page, page, "Add a user", user="ben"),
        called(page, anna, "Add key or sudo", keys=PASTED),
        called(page, anna, "Remove", when=""),
        called(page, page, "Add your SSH key", key=PASTED),
        called(page, row(page, "me@desk"), "Remove"),
        called(page, row(page, "her@desk"), "Remove"),
        called(page, page, "Add to a group", group="attic"),
        called(page, page, "Remove from the group cellar"),
    ]
    assert [] == serious_violations(page)
    assert page.evaluate("!window.pwned && !document.querySelector('main img')")

    page.set_viewport_size({"width": 390, "height": 800})
    visit(page, f"machines/{OFF}/services")
    assert page.evaluate("view.scrollWidth <= view.clientWidth")
    press(page, "Details and actions for cron")
    expect(page.locator("dialog")).to_contain_text("Regular jobs")
    assert {"stop_service": {"service": "cron"}} == called(page, page.locator("dialog"), "Stop")


@pytest.mark.usefixtures("cellar")
def test_the_form_of_a_rows_button_names_the_row(page: Page) -> None:
    invent_rows(page)
    visit(page, f"machines/{OFF}/disks")
    press(row(page, "USB-1"), "Use for data")
    expect(page.get_by_role("dialog").get_by_role("heading")).to_have_text("Use for data: USB-1")


@pytest.mark.usefixtures("cellar")
def test_a_machine_that_is_down_says_so_and_its_failure_is_red(page: Page, site: Site) -> None:
    visit(page, f"machines/{OFF}/services?chat=cellar")
    expect(page.locator("main .empty")).to_contain_text(f"{OFF} is offline.")
    press(page.get_by_label("Sections"), "History")
    expect(page.locator(".timeline li.bad").filter(has_text="no space")).to_be_visible()

    press(page, "Tools")
    press(page, "Look up")
    backups = page.locator("main section").filter(has_text="Newest backups")
    with site.joined(OFF):
        press(backups, "Look")
        expect(backups.locator("tbody")).to_contain_text("Home")

    press(page, "Command")
    page.route("**/api/tools/ssh", lambda route: route.fulfill(json=_FAILED))
    page.get_by_label("Command, without a shell").fill("cat 'a b'")
    with page.expect_request("**/api/tools/ssh") as request:
        press(page, "Run")
    assert ["cat", "a b"] == (request.value.post_data_json or {})["arguments"]["command"]
    expect(page.locator(".transcript pre")).to_have_text(HOSTILE)
    expect(page.locator(".transcript")).to_contain_text("Exit code 1")


@pytest.mark.usefixtures("cellar")
def test_seven_tabs_hold_every_section_at_its_own_address(page: Page) -> None:
    sections = {
        "Health": ["health"],
        "Services": ["services", "processes", "ports", "jobs"],
        "Journal": ["journal"],
        "System": ["updates", "users"],
        "Hardware": ["hardware", "disks"],
        "Tools": ["command", "look-up"],
        "History": ["timeline", "runs"],
    }
    current = page.locator("main nav [aria-current=page]")
    for tab, names in sections.items():
        for name in names:
            visit(page, f"machines/{OFF}/{name}")
            expect(current.first).to_have_text(tab)
            expect(current.last).to_have_attribute("href", f"#/machines/{OFF}/{name}")
    expect(page.get_by_label("Sections").get_by_role("link")).to_have_text([*sections])

    visit(page, "machines/attic-1/hardware")
    expect(page.get_by_role("group", name="Power")).to_contain_text("Reboot")
    take_screenshot(page, "views/machine")
    press(page, "More…")
    expect(page.locator("dialog section", has_text="Storage")).to_contain_text("Free disk space")
    take_screenshot(page, "views/machine-actions")


_FAILED = {"ok": False, "text": "", "data": {"exit_code": 1, "stderr": HOSTILE}}
