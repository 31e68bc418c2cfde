"""Mission Control in Chromium, with the real agent, API, Prefect server and Nomad.

The machines are invented and no worker runs; e2e/test_mission_control_lab.py has real ones.
"""

import json
import re
from datetime import UTC, datetime
from typing import Any

import pytest
from playwright.sync_api import Page, WebSocketRoute, expect

from fleet.machines.hardware import Disk
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.registry import grants, installs, machines, seeds
from fleet.machines.registry.installs import Phase
from tests.support.approving import approve_pcs
from tests.support.browser import take_screenshot
from tests.support.mission_control import (
    needs_you,
    post,
    press,
    row,
    serious_violations,
    visit,
)
from tests.support.page_site import CAUSE, HOSTILE, NEW_PC, VIEWS, Site, fake_cluster_members
from tests.support.sample_fleet import HARDWARE, add_machine, add_new_pc

pytestmark = pytest.mark.timeout(900)


def test_the_cause_of_a_failure_takes_no_click_and_its_log_one(page: Page) -> None:
    expect(needs_you(page, "attic-2")).to_contain_text(CAUSE)
    expect(page.get_by_role("link", name="Running jobs 1")).to_be_visible()
    expect(row(page, "classroom-3")).to_contain_text("Offline")
    take_screenshot(page, "needs-you")
    press(needs_you(page, CAUSE), "Details")
    expect(page.locator("#log")).to_contain_text("TASK [common : Install packages]")


@pytest.mark.parametrize(
    ("scheme", "width", "locale"),
    [
        ("light", 1440, "en-GB"),
        ("dark", 360, "de"),
        pytest.param("dark", 1440, "de", marks=pytest.mark.long),
        pytest.param("light", 360, "en-GB", marks=pytest.mark.long),
    ],
)
def test_every_view_is_accessible_and_fits(open_page, site: Site, scheme, width, locale) -> None:
    page = open_page(width, color_scheme=scheme, locale=locale)
    fake_cluster_members(page)
    problems = []
    for view in (*VIEWS, f"runs/{site.failed_run}"):
        visit(page, view)
        take_screenshot(page, f"views/{scheme}-{width}/{view.replace('/', '-')[:30]}")
        found = serious_violations(page)
        found += [text for text in page.get_by_role("alert").all_inner_texts() if text != CAUSE]
        found += re.findall(r"undefined|NaN|\[object|\{\w+\}", page.inner_text("body"))
        if page.evaluate("[view, document.body].some(box => box.scrollWidth > box.clientWidth)"):
            found.append("scrolls sideways")
        problems += [f"{view}: {each}" for each in found]
    assert [] == problems


def test_the_fullest_disk_takes_no_click_and_the_ranking_one(page: Page) -> None:
    page.get_by_role("link", name="Fullest disk 86 % classroom-2").click()
    expect(page.locator("main tbody tr").first).to_contain_text("classroom-2")
    press(page, "Disk")
    # A missing reading is not 0.
    expect(page.locator("main tbody tr").last).to_contain_text(NEW_PC)


def test_a_reading_is_marked_from_its_threshold_on(page: Page) -> None:
    visit(page, "machines")
    expect(row(page, "classroom-2").locator(".bad")).to_have_text(["85 °C"])
    visit(page, "machines/classroom-2/health")
    expect(page.locator(".chart .bad")).to_have_text(["85 °C"])
    expect(page.locator(".facts div", has_text="Uptime")).to_contain_text("2 d")


def test_the_live_log_of_a_job_takes_two_clicks(page: Page) -> None:
    press(page, "Cluster")
    expect(row(page, "wiki")).to_contain_text("127.0.0.1:")
    press(row(page, "wiki"), "Log")
    log = page.locator("#log")
    expect(log).to_contain_text("GET /page/")
    newest = int(re.findall(r"/page/(\d+)", log.inner_text())[-1])
    expect(log).to_contain_text(f"/page/{newest + 1} ")


def test_approving_a_pc_takes_four_clicks_and_two_browsers_agree(open_page, site: Site) -> None:
    page, other = open_page(), open_page()
    with site.registry.write() as session:
        add_new_pc(session, "pc-new")
    expect(needs_you(other, "2 new PCs need your approval")).to_contain_text("pc-new")
    press(row(page, "pc-new"), "pc-new")
    expect(page.get_by_text("Choose the disk to erase for pc-new.")).to_be_visible()
    expect(page.locator("main input:checked, main button.danger")).to_have_count(0)
    page.get_by_role("radio", name="Samsung SSD 860").check()
    expect(page.locator(".disk", has_text="Will be erased")).to_contain_text("Windows")
    page.get_by_label("New name").fill("office-2")
    press(page, "Erase disk and install")
    expect(other.get_by_label("Approvals")).to_contain_text("SSD-0001")
    expect(page.get_by_label("Type pc-new to approve")).to_be_focused()
    page.keyboard.type("pc-new")
    assert [] == serious_violations(page)
    take_screenshot(page, "views/approval")
    press(page, "Approve")
    expect(row(other, "office-2")).to_contain_text("Approved")
    expect(other.get_by_label("Approvals")).to_have_count(0)
    expect(page.locator("#stage h2")).to_have_text("Switch office-2 on, or restart it")
    expect(needs_you(other, "Switch office-2 on")).to_be_visible()
    take_screenshot(page, "views/restart")

    now, peer = datetime.now(UTC), "127.0.0.1"
    with site.registry.write() as session:
        machine = machines.get(session, "office-2")
        claim = grants.claim(session, machine.id, now=now, peer=peer, assets_version="1")
        assert "SSD-0001" == claim.grant.disk.value
        seed = seeds.redeem_fetch(session, claim.fetch_token, now=now, peer=peer, token_life=600)
        for phase in Phase.STARTED, Phase.DISK_CHOSEN, Phase.PARTITIONED:
            installs.report(session, seed.report_token, phase, "", now=now)
    expect(page.locator("[aria-current=step]")).to_have_text("Base system")
    expect(page.get_by_role("heading", level=1)).to_contain_text("office-2")
    take_screenshot(page, "views/installing")
    with site.registry.write() as session:
        installs.report(session, seed.report_token, Phase.FINISHED, "", now=now)
    expect(page.locator("[aria-current=step]")).to_have_text("First start")
    expect(page.locator(".steps li:not(.good)")).to_have_count(3)


def test_several_waiting_pcs_are_approved_together(page: Page, site: Site) -> None:
    """The stick is not offered, a disk without a serial number is, and other PCs are left alone."""
    size = 64 * 10**9
    stick = Disk(name="sdb", model="Cruzer", serial="USB-1", size_bytes=size, removable=True)
    old = Disk(name="sda", model=HOSTILE, by_id=("ata-old",), size_bytes=size, health="failing")
    with site.registry.write() as session:
        now = datetime.now(UTC)
        add_new_pc(
            session, "pc-one", HARDWARE.model_copy(update={"disks": (old, stick), "clock": 0})
        )
        add_new_pc(session, "pc-two", waiting_at=now)
    visit(page, "new-pcs")
    section = page.get_by_role("group", name="pc-one")
    section.get_by_role("checkbox").check()
    expect(section.get_by_role("radio")).to_have_count(1)
    expect(section).to_contain_text(HOSTILE)
    expect(section).to_contain_text("expects to fail soon")
    expect(section).to_contain_text("CMOS battery")
    assert [] == serious_violations(page)
    take_screenshot(page, "views/several")
    pcs = ["pc-one", "pc-two"]
    preview = approve_pcs(page, pcs, disks={"pc-two": "HDD-0002"}, names={"pc-one": "office-3"})
    take_screenshot(page, "views/several-approved")
    assert "Erased: WDC WD10EZEX, serial HDD-0002" in preview
    assert "Cruzer" not in preview
    with site.registry.read() as session:
        ids = [machines.get(session, name).id for name in ("office-3", "pc-two", NEW_PC)]
        found = [grants.newest(session, each) for each in ids]
    assert ["ata-old", "HDD-0002", None] == [each and each.disk.value for each in found]


def test_adding_a_pc_explains_a_missing_stick_and_shows_the_line(page: Page, site: Site) -> None:
    """This site has no boot files. The line is only for a machine that Muster does not know yet."""
    visit(page, "machines")
    press(page, "Add a PC")
    expect(page.locator("main")).to_contain_text("Restore on AC power loss")
    press(page, "Download the stick (about 80 MB)")
    expect(page.get_by_role("alert")).to_contain_text(re.compile("could not be made.*muster "))
    page.get_by_label("Its name").fill("desk-1")
    press(page, "Get the line")
    press(page, "Approve")
    expect(page.locator("main code", has_text="MUSTER_TOKEN")).to_be_visible()
    expect(page.locator("main")).to_contain_text("works only on Muster's own computer")
    take_screenshot(page, "views/add-pc")
    with site.registry.read() as session:
        assert machines.get(session, "desk-1").careful
    with pytest.raises(AssertionError, match="known to Muster already"):
        post(site.settings, "enrolment-lines/attic-1")


def test_filters_survive_a_reload_and_limit_the_selection(page: Page) -> None:
    visit(page, "machines")
    page.get_by_label("Group").select_option("classroom")
    page.reload()
    page.get_by_label("Select all").check()
    expect(page.get_by_text("3 selected")).to_be_visible()
    take_screenshot(page, "views/selection")
    page.get_by_label("Search machines").fill("ROOM-3")
    with page.expect_request("**/api/tools/wake_machine") as sent:
        press(page, "Wake")
    assert {"machine": "classroom-3"} == sent.value.post_data_json["arguments"]


@pytest.mark.parametrize(
    ("buttons", "fields", "tool", "expected"),
    [
        (
            ["Install package"],
            {"Debian packages": "htop vlc"},
            "install_package",
            {"package": "htop,vlc"},
        ),
        (["Schedule", "Reboot"], {"When": "at 3"}, "restart_machine", {"when": "at 3"}),
        (
            ["More…", "Run command"],
            {"Command": "touch 'a b' --date=\"1 day\"", "Timeout": "9", "When": "at 3"},
            "ssh",
            {"command": ["touch", "a b", "--date=1 day"], "seconds": 9, "when": "at 3"},
        ),
    ],
)
def test_forms_send_their_operations_arguments(
    page: Page, buttons: list[str], fields: dict[str, str], tool: str, expected: dict[str, Any]
) -> None:
    page.route("**/api/tools/*", lambda route: route.abort())
    visit(page, "machines/attic-1")
    press(page, buttons[0])
    dialog = page.get_by_role("dialog")
    for name in buttons[1:]:
        assert [] == serious_violations(page)
        press(dialog, name)
    for label, text in fields.items():
        dialog.get_by_label(label).fill(text)
    assert [] == serious_violations(page)
    with page.expect_request(f"**/api/tools/{tool}") as sent:
        press(dialog, "Continue")
    assert {"machine": "attic-1", **expected} == sent.value.post_data_json["arguments"]


def test_buttons_ask_for_approval(page: Page) -> None:
    for view, name in ("overview", "Retry"), ("activity/schedules", "Cancel"):
        visit(page, f"{view}?chat=buttons")
        press(page, name)
        page.get_by_role("button", name="Deny").press("Enter")
        expect(page.get_by_label("Approvals")).to_have_count(0)
    visit(page, "activity/decisions")
    expect(page.locator("main tbody tr").first).to_contain_text("Denied")


def test_a_plans_card_and_its_run_show_each_step(page: Page, site: Site) -> None:
    steps = [
        {"tool": "flow_restart_job", "arguments": {"name": "wiki"}},
        {"tool": "flow_stop_expert", "arguments": {"name": "wiki"}},
    ]
    post(site.settings, "tools/run_plan", arguments={"steps": steps}, conversation="plan")
    visit(page, "overview?chat=plan")
    shown = page.get_by_label("Approvals").locator(".preview")
    expect(shown).to_contain_text(re.compile(r"1\. .*is replaced.*2\. .*attic-2 ends", re.DOTALL))
    page.get_by_role("button", name="Deny").press("Enter")
    expect(page.get_by_label("Approvals")).to_have_count(0)

    run = site.add_run("run-plan", "COMPLETED", steps=steps)
    for number, outcome in enumerate(("job-restarted", "job-stopped"), 1):
        rows = [{"machine": "wiki", "status": "ok", "outcome": outcome, "step": number}]
        table = {"key": "results", "type": "table", "data": json.dumps(rows), "flow_run_id": run}
        site.prefect.api("POST", "/artifacts/", table)
    visit(page, f"runs/{run}")
    expect(page.get_by_text("Results of step")).to_have_count(2)
    site.prefect.api("DELETE", f"/flow_runs/{run}")


def test_a_condition_is_fixed_muted_and_unmuted(open_page, site: Site) -> None:
    page, other = open_page(), open_page(360, locale="de")
    visit(page, "overview?chat=conditions")
    offline = needs_you(page, "classroom-3: offline")
    expect(offline).to_contain_text("Check its power and network.")
    expect(offline).not_to_contain_text("muster ")
    expect(needs_you(other, "classroom-3: offline")).to_contain_text("Stummschalten")
    page.route("**/api/tools/wake_machine", lambda route: route.abort())
    with page.expect_request("**/api/tools/wake_machine") as sent:
        press(offline, "Wake")
    assert {"machine": "classroom-3"} == sent.value.post_data_json["arguments"]
    for scope, view in ("condition", "overview"), ("machine", "machines/classroom-3"):
        press(offline, "Mute")
        page.locator("dialog").get_by_label("What").select_option(scope)
        page.get_by_label("For how long").select_option("1w")
        assert [] == serious_violations(page)
        press(page, "Continue")
        expect(needs_you(other, "classroom-3")).to_have_count(0)
        page.get_by_text("Muted (1)").click()
        visit(page, f"{view}?chat=conditions")
        press(page.locator("main li", has_text="muted until"), "Unmute")
        expect(needs_you(other, "classroom-3")).to_have_count(1)
        visit(page, "overview?chat=conditions")


def test_job_buttons_say_what_happens_or_why_they_cannot(page: Page) -> None:
    visit(page, "cluster/wiki?chat=jobs")
    for names, preview in (
        (["Restart job"], "The only instance of wiki is replaced"),
        (["Stop job"], "its instance on attic-2 ends"),
    ):
        for name in names:
            press(page, name)
        expect(page.get_by_label("Approvals")).to_contain_text(preview)
        page.get_by_role("button", name="Deny").press("Enter")
        expect(page.get_by_label("Approvals")).to_have_count(0)
    press(page, "Roll back job")
    expect(page.locator("#toast")).to_contain_text("no earlier version")


def test_a_stopped_job_stays_listed_with_a_start_button(page: Page, site: Site) -> None:
    site.nomad.run_job("shop", "exec sleep 3600")
    site.nomad.api("DELETE", "job/shop")
    site.add_run("stop-expert", "COMPLETED", name="shop")
    visit(page, "activity/runs?chat=start")
    expect(row(page, "Stop job")).to_contain_text("shop")
    visit(page, "cluster?chat=start")
    expect(row(page, "shop")).to_contain_text("Stopped")
    visit(page, "cluster/shop?chat=start")
    press(page, "Start job")
    expect(page.get_by_label("Approvals")).to_contain_text("shop starts again")
    page.get_by_role("button", name="Deny").press("Enter")
    expect(page.get_by_label("Approvals")).to_have_count(0)


def test_the_scale_form_offers_a_jobs_groups(page: Page, site: Site) -> None:
    spec = site.nomad.api("GET", "job/wiki")
    groups = [spec["TaskGroups"][0] | {"Name": name, "Count": 0} for name in ("front", "back")]
    job = {"ID": "blog", "TaskGroups": groups}
    site.nomad.api("POST", "jobs", {"Job": job})
    visit(page, "cluster/blog?chat=scale")
    press(page, "Scale job")
    page.locator("dialog select").select_option("back")
    press(page, "Continue")
    expect(page.get_by_label("Approvals")).to_contain_text("Scale the group back of “blog” to 0")
    expect(page.get_by_role("dialog")).to_have_count(0)  # while open, it takes the keys
    page.get_by_role("button", name="Deny").press("Enter")
    expect(page.get_by_label("Approvals")).to_have_count(0)


def test_a_jobs_other_operations_are_in_its_menus(page: Page) -> None:
    page.route("**/api/tools/*", lambda route: route.abort())
    visit(page, "cluster/wiki")
    press(page, "Schedule")
    press(page.get_by_role("dialog"), "Dispatch job")
    page.get_by_label("Meta values").fill("word=a=b\nother=c")
    page.get_by_label("When").fill("at 3")
    with page.expect_request("**/api/tools/flow_dispatch_job") as sent:
        press(page, "Continue")
    expected = {"name": "wiki", "meta": {"word": "a=b", "other": "c"}, "when": "at 3"}
    assert expected == sent.value.post_data_json["arguments"]


def test_a_broken_operation_is_named_in_the_menu(page: Page, site: Site) -> None:
    (folder := site.settings.site / "operations").mkdir()
    (folder / "set-motd.yaml").write_text("- hosts: all")
    visit(page, "machines/attic-1")
    press(page, "More…")
    expect(page.get_by_role("dialog")).to_contain_text("set-motd.yaml is no operation")
    (folder / "set-motd.yaml").unlink()


def test_a_snapshot_restores_memories_and_messages(page: Page, site: Site) -> None:
    visit(page, "settings/snapshots")
    press(page, "New snapshot")
    page.get_by_role("textbox", name="Name", exact=True).fill("monday")
    press(page, "Save")
    press(page, "Approve")
    with page.expect_download() as download:
        press(row(page, "monday"), "Export")
    assert download.value.path().read_bytes().startswith(b"PK")
    page.set_input_files("#archive", download.value.path())
    page.get_by_role("textbox", name="Name", exact=True).fill("imported")
    press(page, "Continue")
    expect(row(page, "imported")).to_be_visible()
    post(site.settings, "chat", text="What is running?")
    expect(page.locator(".m.user").last).to_contain_text("What is running?")
    press(page, "Memory")
    page.get_by_label("Search memory").fill("fuse")
    press(row(page, "fuse"), "Forget")
    press(page, "Forget now?")
    expect(page.get_by_text("Nothing matches")).to_be_visible()
    press(page, "Snapshots")
    press(row(page, "monday"), "Load")
    press(page, "Approve")
    expect(page.locator(".m.user").last).to_contain_text("wiki")
    press(page, "Memory")
    expect(row(page, "fuse")).to_be_visible()


def test_a_viewer_has_no_buttons_and_is_signed_out_with_its_key(open_page) -> None:
    page, viewer = open_page(), open_page()
    visit(page, "settings/keys")
    press(page, "New key")
    page.get_by_role("textbox", name="Name", exact=True).fill("guest")
    page.get_by_label("Role").select_option("viewer")
    press(page, "Continue")
    press(viewer, "Sign out")
    viewer.get_by_text("Sign in with a key").click()
    assert [] == serious_violations(viewer)
    take_screenshot(viewer, "views/sign-in")
    viewer.get_by_label("Your key").fill(page.inner_text("dialog code"))
    press(viewer, "Sign in")
    expect(needs_you(viewer, "classroom-3: offline")).to_be_visible()
    expect(viewer.locator("#todo button, .m, [role=alert]")).to_have_count(0)
    press(page, "Close")
    press(row(page, "guest"), "Revoke")
    press(page, "Approve")
    expect(viewer.get_by_text("Sign in to Muster")).to_be_visible()


def test_a_notification_that_is_not_delivered_shows_as_failed(page: Page) -> None:
    visit(page, "settings/notifications")
    press(page, "Send a test")
    expect(page.locator("main .badge")).to_have_text("Failed")


def test_hostile_text_stays_text(page: Page, site: Site) -> None:
    """The name is written straight to the database, because the registry would refuse it."""
    hardware = HARDWARE.model_copy(update={"cpu_model": HOSTILE})
    with site.registry.write() as session:
        add_machine(session, site.settings, HOSTILE, hours=1)
        add_machine(session, site.settings, "odd-1", hours=1, hardware=hardware, os=HOSTILE)
    site.nomad.run_job(HOSTILE, f"echo '{HOSTILE}'; sleep 900")
    run = site.add_run("provision-machine", "FAILED", HOSTILE, machine="odd-1")
    views = ("machines", "overview", "machines/odd-1", "machines/odd-1/hardware", "activity")
    for view in (*views, f"runs/{run}", "cluster"):
        visit(page, view)
        expect(page.locator("main")).to_contain_text(HOSTILE)
        assert 0 == page.locator("main img").count()
    press(row(page, HOSTILE), "Log")
    expect(page.locator("#log")).to_have_text(HOSTILE)
    assert page.evaluate("window.pwned") is None


def test_a_dozen_conditions_stay_text_and_failed_requests_are_dismissed(
    open_page, site: Site
) -> None:
    disks = [
        Filesystem(mount=f"/{HOSTILE * n}", size_bytes=100, free_bytes=4, used_percent=96)
        for n in range(1, 8)
    ]
    with site.registry.write() as session:
        add_machine(session, site.settings, "full-1", hours=1, filesystems=tuple(disks))
    for name in "attic-1", "attic-3", "office-1":
        site.add_run("provision-machine", "FAILED", f"No package {name[::-1]}", machine=name)
    for width, locale, more in (360, "de", "Mehr zeigen"), (1440, "en", "Show more"):
        page = open_page(width, locale=locale)
        visit(page, "overview?chat=dismiss" if width > 960 else "overview")
        press(page.locator("#todo"), more)
        expect(needs_you(page, HOSTILE * 7)).to_be_visible()
        assert page.evaluate("view.scrollWidth <= view.clientWidth && !view.querySelector('img')")
        take_screenshot(page, f"views/conditions-{width}")
    press(needs_you(page, "failed · office-1"), "Dismiss")
    expect(needs_you(page, "office-1")).to_have_count(0)
    press(page, "Dismiss all failed requests")
    expect(page.locator("#toast")).to_contain_text("failed requests are dismissed")
    expect(needs_you(page, "failed ·")).to_have_count(0)


def test_all_clear_needs_a_fresh_answer(page: Page) -> None:
    """The socket's conditions are replaced: by none, by an error, and by none from long ago."""
    clear = {"data": {"attention": [], "muted": [], "idle_mutes": []}, "age": 0}
    answer: dict[str, Any] = {}

    def connect(socket: WebSocketRoute) -> None:
        def forward(text: str | bytes) -> None:
            event = json.loads(text)
            if event.get("path", "").startswith("/api/conditions"):
                event = {"kind": "data", "path": event["path"], **answer}
            elif event.get("path") == "/api/new-pcs" and "data" in event:
                event["data"] = []
            elif event.get("path") == "/api/status" and "data" in event:
                event["data"]["faults"] = []  # a busy Prefect would be one
            socket.send(json.dumps(event))

        socket.connect_to_server().on_message(forward)

    page.route_web_socket("**/ws*", connect)
    page.route(re.compile(r"/api/approvals(\?|$)"), lambda route: route.fulfill(json=[]))
    answer |= clear
    page.reload()
    main = page.locator("main")
    expect(main).to_contain_text("Nothing needs you")
    for change, text in (
        ({"age": 60}, "Showing data from"),
        ({"age": 0, "problem": {"detail": "The API is unreachable."}}, "The API is unreachable."),
    ):
        answer |= change
        expect(main).to_contain_text(text)
        expect(main).not_to_contain_text("Nothing needs you")


@pytest.mark.last
def test_without_nomad_and_prefect_the_other_views_work(page: Page, site: Site) -> None:
    main = page.locator("main")
    site.add_run("check-cluster", "FAILED", "No leader")
    sources = ("cluster", "wiki", site.nomad), ("activity", "No leader", site.prefect)
    for view, known, server in sources:
        visit(page, view)
        expect(row(page, known)).to_be_visible()
        server.stop()
        expect(main).to_contain_text("Showing data from")
        expect(row(page, known)).to_be_visible()
    take_screenshot(page, "views/outage")
    page.reload()
    expect(main.get_by_role("alert")).to_contain_text("Prefect")
    expect(main).not_to_contain_text("Nothing has run")
    working = {
        "overview": "classroom-3: offline",
        "machines/attic-1": "Debian",
        "models": "@general",
        "settings/memory": "fuse",
    }
    for view, text in working.items():
        visit(page, view)
        expect(main).to_contain_text(text)
