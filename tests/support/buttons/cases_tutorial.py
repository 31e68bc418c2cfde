"""docs/start/tutorial.md from the page, on a Muster that has done nothing yet."""

import json
import re

from playwright.sync_api import expect

from fleet.backups.repository import read_kit
from standalone.base.product import PRODUCT
from tests.support.browser import take_screenshot
from tests.support.buttons.applications import (
    ENTRY,
    await_state,
    entries,
    is_member,
    open_application,
    saved_file,
)
from tests.support.buttons.cases import ALONE, case
from tests.support.buttons.owner import RUN_SECONDS, Owner
from tests.support.mission_control import needs_you, press
from tests.support.waiting import wait_for

GUESTBOOK = PRODUCT / "docs/examples/guestbook/compose.yaml"


@case(uses=["first"], stage=0)
def tutorial_2_give_the_laboratory_an_image(owner: Owner) -> None:
    owner.visit("cluster")
    expect(owner.page.get_by_role("heading", level=1)).to_contain_text("Healthy")
    take_screenshot(owner.page, "tutorial-1")
    owner.laptop.muster("ansible", "playbook", "docs/examples/lab-registry.yaml")


@case("flow_setup_backup", "download_recovery_kit", uses=["first"], stage=0)
def tutorial_3_set_up_backups(owner: Owner) -> None:
    page, server = owner.page, owner.laptop.server
    press(page.get_by_role("navigation").first, "Backups")
    press(page, "Set up a backup")
    press(page, "Use a machine")
    with owner.pressing("flow_setup_backup"):
        owner.fill(machine=server)
    owner.verify(
        "flow_setup_backup",
        lambda: owner.sh(
            server, "find /srv /var/lib -path '*/repositories/*/snapshots/*' | head -1"
        ),
    )

    owner.visit("backups")
    with page.expect_download() as download, owner.pressing("download_recovery_kit"):
        press(page, "Download recovery kit")
    press(page.get_by_role("dialog"), "It is on another device")
    expect(page.locator("#kit-reminder")).to_have_count(0)
    take_screenshot(page, "tutorial-3")
    (owner.laptop.root / "root/kit.json").write_bytes(download.value.path().read_bytes())
    listed = owner.laptop.muster("backup", "list", "/root/kit.json", "--json")
    owner.verify("download_recovery_kit", lambda: json.loads(listed))
    assert read_kit(download.value.path()).password not in page.content() + owner.laptop.output()


@case("flow_deploy_expert", "publish_job", uses=["first"], stage=0)
def tutorial_4_deploy_the_guestbook(owner: Owner) -> None:
    page, [client] = owner.page, owner.laptop.clients
    owner.visit("applications")
    press(page, "Add an application")
    page.get_by_label("Text of the Compose file").fill(GUESTBOOK.read_text())
    page.get_by_role("combobox", name="Machine").select_option(client)
    press(page, "Show plan")
    assert "https://guestbook.local" in page.locator("#job-plan, main [role=alert]").inner_text()
    take_screenshot(page, "tutorial-4-plan")
    with owner.pressing("flow_deploy_expert"):
        press(page, "Deploy")
    owner.verify("flow_deploy_expert", lambda: "not open" in entries(owner, client))
    press(page, "Open application")
    await_state(owner, "Running")
    take_screenshot(page, "tutorial-4")
    with owner.pressing("publish_job"):
        press(page, "Open to the household")
    owner.verify("publish_job", lambda: "<h1>Guestbook" in entries(owner, client))


@case("backup_volume_as_is", uses=["first"], stage=0)
def tutorial_5_sign_it_and_back_it_up(owner: Owner) -> None:
    page, [client] = owner.page, owner.laptop.clients
    open_application(owner, "guestbook", "Command")
    page.locator("main [name=line]").fill(f'sh -c "echo {ENTRY} >>/data/entries.txt"')
    with owner.pressing("ssh"):
        press(page.locator("main"), "Run")
    owner.verify("ssh", lambda: ENTRY in entries(owner, client))
    take_screenshot(page, "tutorial-5")
    with owner.pressing("backup_volume_as_is"):
        press(page.locator("main"), "Back up")
    owner.verify("backup_volume_as_is", lambda: saved_file(owner, "guestbook", "entries.txt"))


@case("replace_machine", uses=ALONE, stage=0)
def tutorial_6_and_7_lose_the_machine_and_bring_the_guestbook_back(owner: Owner) -> None:
    page, server, [client] = owner.page, owner.laptop.server, owner.laptop.clients
    owner.laptop.muster("lab", "stop", client)
    owner.visit("overview")
    offer = needs_you(page, "Replace dead machine").first
    expect(offer).to_be_visible(timeout=RUN_SECONDS * 1000)
    take_screenshot(page, "tutorial-6")
    with owner.pressing("replace_machine") as done:
        press(offer, "Replace dead machine")
    assert re.search(f"guestbook goes to {server}, with its backup", done.preview), done.preview
    owner.verify("replace_machine", lambda: ENTRY in entries(owner, server))

    open_application(owner, "guestbook", "Files")
    press(page, "/data/")
    with page.expect_download() as download:
        press(page, "entries.txt")
    assert f"{ENTRY}\n" == download.value.path().read_text()
    take_screenshot(page, "tutorial-7")


@case(uses=ALONE, stage=0)
def tutorial_8_the_machine_returns_and_runs_nothing(owner: Owner) -> None:
    [client] = owner.laptop.clients
    owner.laptop.muster("lab", "boot", client)
    owner.visit("cluster")
    members = owner.page.locator("main section", has=owner.page.get_by_text("Members", exact=True))
    state = members.locator("tr", has_text=client)
    expect(state).to_contain_text("Runs no jobs", timeout=RUN_SECONDS * 1000)
    wait_for(f"{client} to be a member", lambda: is_member(owner, client), RUN_SECONDS)
    expect(state).to_contain_text("Online")
    assert "" == owner.laptop.shell("docker ps --quiet", client)
