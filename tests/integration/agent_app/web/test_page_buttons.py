"""The buttons that no longer story presses. tests/runner/presses.py lists the missing ones."""

import re
from datetime import UTC, datetime
from typing import Any

import pytest
from playwright.sync_api import Page, expect

from agent_app.web.remedies import remedies_of
from fleet.base.finding import Finding, Fix
from fleet.cluster.aftermath import Absent, Aftermath
from fleet.health.conditions import conditions
from fleet.machines.registry import events, machines
from fleet.models.local_expert import ModelOffer
from tests.support.browser import take_screenshot
from tests.support.mission_control import approve, needs_you, post, press, row, sign_in, visit
from tests.support.page_site import (
    NEW_PC,
    WAIT_MS,
    Site,
    edit_documents,
    fake_cluster_members,
    sent_by,
)
from tests.support.sample_fleet import add_machine, add_new_pc

pytestmark = pytest.mark.timeout(900)


def test_the_frames_buttons(page: Page) -> None:
    visit(page, "manual?chat=frame")
    press(page, "Switch between light and dark")
    expect(page.locator("html")).to_have_attribute("data-theme", "dark")
    press(page, "Chat")
    expect(page.locator("#chat")).to_be_hidden()
    page.get_by_role("button", name="Skip to the message field").press("Enter")
    expect(page.locator("#text")).to_be_focused()
    press(page, "What can you do?")
    expect(page.locator(".m.user")).to_contain_text("What can you do?")
    page.fill("#text", "What time is it?")
    press(page, "Send")
    expect(page.locator(".m.user").last).to_contain_text("What time is it?")
    with page.expect_file_chooser():
        press(page, "Attach a file")


def test_a_view_that_fails_can_be_tried_again(browser, site: Site) -> None:
    """Not the fixture `page`, which fails on the script error that this provokes."""
    with browser.new_context() as context:
        page = context.new_page()
        page.set_default_timeout(WAIT_MS)
        sign_in(page, site.settings)
        page.route("**/views/activity.js", lambda route: route.abort(), times=1)
        visit(page, "activity/schedules")
        is_broken = True
        edit_documents(
            page, {"/api/schedules": lambda _: [None] if is_broken else []}, reload=False
        )
        press(page, "Reload the page")
        expect(page.get_by_role("alert")).to_contain_text("could not be shown")
        is_broken = False
        press(page, "Try again")
        expect(page.locator("main")).to_contain_text("Schedules")
        expect(page.locator("main .empty")).to_be_visible()


def test_a_long_preview_unfolds_and_its_card_is_left_for_later(page: Page, site: Site) -> None:
    steps = [{"tool": "flow_restart_job", "arguments": {"name": "wiki"}}] * 8
    asked = post(site.settings, "tools/run_plan", arguments={"steps": steps}, conversation="later")
    visit(page, "manual?chat=later")
    last = page.locator(".preview").get_by_text("8. Restart")
    expect(page.locator(".preview").get_by_text("1. Restart")).to_be_visible()
    expect(last).to_be_hidden()
    take_screenshot(page, "views/approval-plan")
    page.locator(".preview summary").click()
    expect(last).to_be_visible()
    press(page, "Decide later")
    expect(page.locator("#tray")).to_have_count(0)
    post(site.settings, f"approvals/{asked['data']['approval']}/deny")


def test_runs_are_retried_and_cancelled(page: Page, site: Site) -> None:
    failed = site.add_run("provision-machine", "FAILED", machine="classroom-1")
    running = site.add_run("check-cluster", "RUNNING")
    visit(page, "machines/classroom-1/runs")
    assert {"run": failed} == sent_by(page, "retry_run", "Retry", row(page, "classroom-1").first)
    visit(page, f"runs/{failed}")
    assert {"run": failed} == sent_by(page, "retry_run", "Retry")
    visit(page, f"runs/{running}")
    assert {"run": running} == sent_by(page, "cancel_run", "Cancel run")
    press(page.locator("#toast"), "Close")
    expect(page.locator("#toast")).to_be_empty()
    site.prefect.set_state(running, "CANCELLED")


def test_support_bundles_are_downloaded(page: Page) -> None:
    for view, has_pc in (("settings/general", False), (f"machines/{NEW_PC}", True)):
        visit(page, view)
        expect(page.locator("h1")).to_contain_text(NEW_PC if has_pc else "Settings")
        with page.expect_download() as download:
            press(page, "Support bundle")
        text = download.value.path().read_text()
        assert "<machine-1>" in text
        assert "attic" not in text
        assert has_pc == ("## Hardware" in text)
    expect(page.locator("#toast")).to_contain_text("Nothing was sent")
    take_screenshot(page, "views/support-bundle")


def test_a_machine_is_configured_and_retired(page: Page) -> None:
    visit(page, "machines/attic-3/hardware")
    assert {"machine": "attic-3"} == sent_by(page, "provision", "Configure")
    assert {"machine": "attic-3"} == sent_by(page, "remove_machine", "Retire machine")


def test_a_retired_machines_view_gives_way_to_the_list(page: Page, site: Site) -> None:
    with site.registry.write() as session:
        machines.add(session, "mistyped", now=datetime.now(UTC))
    visit(page, "machines/mistyped")
    press(page, "Retire machine")
    approve(page, "mistyped")
    expect(page.locator("h1")).to_contain_text("Machines")


def test_new_pcs_are_selected_inspected_and_configured_again(page: Page, site: Site) -> None:
    with site.registry.write() as session:
        for name in "spare-1", "spare-2":
            add_new_pc(session, name)
        spare = machines.get(session, "spare-1").id
    stage: dict[str, Any] = {}
    path = f"/api/machines/{spare}/installation"
    edit_documents(page, {path: lambda data: data | {"status": data["status"] | stage}})
    visit(page, "new-pcs")
    press(page, "Select all")
    expect(page.get_by_role("group", name="spare-2").get_by_role("checkbox")).to_be_checked()
    visit(page, "machines/spare-1")
    assert {"machine": "spare-1"} == sent_by(page, "inspect_machine", "Inspect")
    for name, tool, button in (
        ("unseen", "inspect_machine", "Inspect"),
        ("setup-failed", "provision", "Configure"),
    ):
        stage["stage"] = name
        page.reload()
        assert {"machine": "spare-1"} == sent_by(page, tool, button, page.locator("#stage"))


def test_long_lists_show_more(page: Page, site: Site) -> None:
    with site.registry.write() as session:
        machine, now = machines.get(session, "attic-3").id, datetime.now(UTC)
        for number in range(101):
            events.record(session, at=now, kind="note", message=f"No. {number}", machine_id=machine)
    entry = {"open": False, "flow": "check-cluster", "machine": "", "retryable": False}
    entries = [entry | {"title": f"Entry {number}"} for number in range(51)]
    edit_documents(page, {"/api/todo": lambda _: entries})
    for view, last in ("machines/attic-3/timeline", "No. 0"), ("activity/todo", "Entry 50"):
        visit(page, view)
        expect(page.locator("main")).not_to_contain_text(last)
        press(page, "Show more")
        expect(page.locator("main")).to_contain_text(last)


def test_a_cluster_that_waits_for_a_server_can_go_on_without_it(page: Page) -> None:
    entry = {"open": True, "flow": "follow-addresses", "machine": "", "retryable": False}
    edit_documents(page, {"/api/todo": lambda _: [entry | {"title": "It waits for attic-3"}]})
    visit(page, "activity/todo")
    assert {} == sent_by(page, "flow_recover_cluster", "Recover cluster")


def test_older_runs_are_a_press_away(page: Page, site: Site) -> None:
    for _ in range(21):
        site.add_run("provision-machine", "COMPLETED", machine="attic-3")
    visit(page, "machines/attic-3/runs")
    expect(page.locator("#runs tbody tr")).to_have_count(20)
    press(page, "Show more")
    expect(page.locator("#runs tbody tr").nth(20)).to_be_visible()
    expect(page.get_by_role("button", name="Show more")).to_be_hidden()


def test_a_cluster_is_built_and_a_member_drained(page: Page, open_page) -> None:
    edit_documents(page, {"/api/cluster": lambda data: data | {"members": []}})
    visit(page, "cluster")
    assert {} == sent_by(page, "flow_build_cluster", "Build cluster")
    page = open_page()
    fake_cluster_members(page)
    visit(page, "cluster")
    sent = sent_by(page, "flow_drain_machine", "Drain", row(page, "attic-3"))
    assert {"machine": "attic-3", "back": False} == sent


def test_models_are_placed_and_the_local_one_is_chosen(page: Page) -> None:
    offer = ModelOffer(name="big", title="Big", licence="MIT", bytes=1, tools=True, fetched=False)
    local = {"state": "serving", "model": "small", "offers": [offer.model_dump()]}
    edit_documents(page, {"/api/models": lambda data: data | {"local": local}})
    visit(page, "models")
    assert {"check": True} == sent_by(page, "flow_place_experts", "Preview plan")
    assert {} == sent_by(page, "flow_place_experts", "Place models")
    name = row(page, "Big").get_by_role("button").inner_text()
    assert {"model": "big"} == sent_by(page, "use_language_model", name, row(page, "Big"))


def test_a_mute_that_hides_nothing_is_ended(page: Page) -> None:
    idle = [{"target": "attic-3", "until": "2099-01-01T00:00:00Z", "by": "owner"}]
    edit_documents(page, {"/api/conditions": lambda data: data | {"idle_mutes": idle}})
    visit(page, "machines/attic-3")
    assert {"condition": "attic-3"} == sent_by(page, "unmute", "Unmute")


def test_a_snapshot_is_chosen_and_a_key_copied(open_page) -> None:
    page = open_page(permissions=["clipboard-read", "clipboard-write"])
    visit(page, "settings/snapshots")
    with page.expect_file_chooser():
        press(page, "Import")
    visit(page, "settings/keys")
    press(page, "New key")
    page.get_by_role("textbox", name="Name", exact=True).fill("copied")
    press(page, "Continue")
    press(page, "Copy")
    expect(page.locator("#toast")).to_contain_text(re.compile("copied", re.IGNORECASE))
    assert page.inner_text("dialog code") == page.evaluate("navigator.clipboard.readText()")


def show_conditions(page: Page, *findings: Finding, language: str = "en") -> None:
    """Put these in place of the site's conditions; real ones need real faults."""
    shown = [
        each.model_dump(mode="json")
        | {
            "summary": each.text,
            "concerns": [],
            "remedies": remedies_of(each, language, "attic-3").model_dump(),
        }
        for each in conditions(findings, [], datetime.now(UTC), language)
    ]
    edit_documents(page, {"/api/conditions": lambda real: real | {"attention": shown}})


def test_a_lost_machine_has_one_next_step_and_a_busy_one_none(page: Page) -> None:
    lost = Aftermath(absent=(Absent(name="attic-1", is_given_up=True, unsaved=("notes",)),))
    show_conditions(
        page,
        Finding(kind="machine_lost", machine="attic-1", values=lost.values),
        Finding(kind="offline", machine="attic-2", remedy_variant="busy"),
    )
    expect(needs_you(page, "attic-1")).to_contain_text("must stay off")
    expect(needs_you(page, "attic-2")).to_contain_text("may only be slow")
    take_screenshot(page, "views/lost-machine")
    assert [] == re.findall("muster |Replace|Wake|power", page.inner_text("#todo"))
    assert {"machine": "attic-1"} == sent_by(page, "flow_retire_machine", "Retire machine")


def test_remedies_are_buttons_without_commands_or_raw_errors(open_page) -> None:
    on, raw = "attic-1", "kex_exchange_identification: Connection closed"
    start = Fix(tool="start_service", arguments={"machine": on, "service": "consul"})
    stopped = {"state": "stopped", "verb": "start"}
    findings = (
        Finding(kind="offline", machine=on, evidence=raw, fix=Fix(tool="wake_machine")),
        Finding(kind="agent_down", machine=on, subject="consul", values=stopped, fix=start),
        Finding(kind="unit_failed", machine=on, subject="a&b", values={"state": "failed"}),
        Finding(kind="tmpfs_full", machine=on, subject="/a b", values={"percent": 99}),
        Finding(kind="disk_gone", machine=on, subject="S1", values={"disk": "sdb"}),
        Finding(kind="ssh_login_failing", machine=on, values={"reason": "key"}),
    )
    phone, page = open_page(360, locale="de"), open_page()
    for each, language in (phone, "de"), (page, "en"):
        show_conditions(each, *findings, language=language)
        expect(needs_you(each, "sdb")).to_be_visible()
        take_screenshot(each, f"views/remedies-{language}")
        assert [] == re.findall("muster |kex_", each.inner_text("#todo"))
        assert each.evaluate("view.scrollWidth <= view.clientWidth")
    needs_you(page, raw).get_by_text("Technical details").click()
    expect(page.get_by_text(raw)).to_be_visible()
    assert start.arguments == sent_by(page, "start_service", "Start consul")
    assert {"machine": on, "disk": "S1"} == sent_by(page, "forget_disk", "Forget disk")
    assert {"machine": on} == sent_by(page, "replace_machine", "Replace dead machine")
    assert {"machine": on} == sent_by(page, "flow_retire_machine", "Retire machine")
    press(page, "How to fix it")
    expect(page.get_by_role("dialog")).to_contain_text(f"muster machine token {on}")
    press(page.get_by_role("dialog"), "Close")
    journal = needs_you(page, "a&b").get_by_role("link", name="Read journal")
    expect(journal).to_have_attribute("href", f"#/machines/{on}/journal?unit=a%26b")
    press(page, "See what fills it")
    expect(page.get_by_label("Command, without a shell")).to_have_value("du -xh -d 2 '/a b'")


def test_a_control_nodes_api_is_restarted_from_its_condition(page: Page) -> None:
    stopped = Finding(kind="thread_stopped", subject="power", values={"logs": "journal"})
    show_conditions(page, stopped)
    expect(page.get_by_role("button", name="How to fix it")).to_be_visible()
    take_screenshot(page, "views/own-remedies")
    api = {"machine": "attic-3", "service": "muster-api"}
    assert api == sent_by(page, "restart_service", "Restart Muster's API")


def test_a_machine_that_is_online_gets_another_address(page: Page) -> None:
    visit(page, "machines/attic-3/hardware")
    press(page, "Change address")
    form = page.get_by_role("dialog")
    form.get_by_role("textbox").fill("127.0.0.9")
    take_screenshot(page, "views/address")
    sent = sent_by(page, "set_address", "Continue", form)
    assert {"machine": "attic-3", "address": "127.0.0.9"} == sent


def test_an_offline_machine_gets_a_new_address_or_planned_downtime(page: Page, site: Site) -> None:
    with site.registry.write() as session:
        add_machine(session, site.settings, "shed-1", hours=1, offline=True)
    visit(page, "machines/shed-1")
    press(page, "Change address")
    page.get_by_label("Its new IP address").fill("127.0.0.9")
    press(page, "Continue")
    expect(page.get_by_label("Approvals")).to_contain_text("127.0.0.9")
    take_screenshot(page, "views/offline")
    press(page, "Deny")
    press(page, "Off on purpose")
    expect(page.locator("#toast")).to_contain_text("shed-1 counts as off on purpose")
    # Its status follows with the next health check, and this site has no monitor.
    with site.registry.read() as session:
        assert machines.get(session, "shed-1").health.downtime


def test_nothing_needs_you_never_stands_beside_a_fault(page: Page) -> None:
    faults = [{"kind": kind, "detail": "Why."} for kind in ("model", "memory")]
    edits = {
        "/api/conditions": lambda real: real | {"attention": []},
        "/api/new-pcs": lambda _: [],
        "/api/status": lambda real: real | {"faults": faults, "experts": []},
    }
    edit_documents(page, edits)
    expect(page.locator("#chat")).to_contain_text("No language model is set up")
    expect(page.locator("main")).to_contain_text("Nothing needs you")
    expect(page.locator("#chat .warn")).to_have_count(0)
    take_screenshot(page, "views/all-clear")
    faults.append({"kind": "policy", "detail": "Line 3."})
    expect(page.locator("#chat .warn")).to_contain_text("rules have a fault")
    expect(needs_you(page, "rules have a fault")).to_be_visible()
    expect(page.locator("main")).not_to_contain_text("Nothing needs you")
