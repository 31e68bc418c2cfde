"""What a household sees: invitations, its own words, and a phone's screen."""

import re
from collections.abc import Callable

import httpx
import pytest
import segno
from playwright.sync_api import Page, expect

from agent_app.web.page_texts import read_texts
from fleet.home.keys import Keyring
from fleet.home.local_keys import read_key
from tests.integration.agent_app.web.test_page_application_list import applications  # noqa: F401
from tests.integration.agent_app.web.test_page_lost_files import member  # noqa: F401
from tests.support.browser import take_screenshot
from tests.support.command_line import run_muster
from tests.support.loopback_member import Member
from tests.support.lost_files import back_up, deploy
from tests.support.mission_control import post, press, row, serious_violations, visit
from tests.support.page_site import Site, edit_documents, fake_cluster_members, sent_by

pytestmark = pytest.mark.timeout(900)

# "muster job …" is a command to type.
JARGON = re.compile(
    r"nomad|\bhcl\b|(?<!muster )\bjobs?\b|instan[cz]|allocation|\btasks?\b|std(out|err)|-expert"
    r"|docker compose -p|\b(?=\d*[a-f])[0-9a-f]{8}\b",
    re.IGNORECASE,
)
WORDS = """element => [element.innerText, ...[...element.querySelectorAll("*")].flatMap(
    each => ["aria-label", "placeholder", "title"].map(name => each.getAttribute(name) ?? "")
)].join("\\n")"""
CUT_OFF = """() => [...document.querySelectorAll("main :is(button, .button, td), #navigation span")]
    .filter(each => each.checkVisibility() && !each.closest(".offscreen"))
    .filter(each => each.getBoundingClientRect().right > innerWidth || each.clientWidth == 1)
    .map(each => each.innerText)"""


def jargon(page: Page, selector: str = "main") -> list[str]:
    lines = page.locator(selector).evaluate(WORDS).splitlines()
    return [line for line in lines if JARGON.search(line)]


def role_by(link: str, open_page: Callable[..., Page]) -> str:
    guest = open_page()
    press(guest, "Sign out")
    expect(guest.locator("#sign")).to_contain_text("Ask them for an invitation")
    take_screenshot(guest, "views/sign-in")
    guest.goto(link)
    guest.wait_for_selector("#state.good")
    return guest.evaluate("fetch('api/me').then(answer => answer.json())")["requester"]


def test_a_new_key_comes_with_a_link_that_signs_in_once(open_page, site: Site) -> None:
    page = open_page(permissions=["clipboard-read", "clipboard-write"])
    visit(page, "settings/keys")
    press(page, "New key")
    page.get_by_role("textbox", name="Name", exact=True).fill("anna")
    page.get_by_label("Role").select_option("viewer")
    press(page, "Continue")
    expect(page.locator("dialog")).to_contain_text("works only on Muster's own computer")
    press(page, "Copy link")
    expect(page.locator("#toast")).to_contain_text("Copied.")
    link = page.evaluate("navigator.clipboard.readText()")
    assert "viewer:anna" == role_by(link, open_page)
    again = {"token": link.partition("#sign-in=")[2]}
    url, origin = site.settings.agent_url, {"Origin": site.settings.agent_url}
    assert not httpx.post(f"{url}/session", json=again, headers=origin, trust_env=False).is_success
    press(page.locator("dialog"), "Close")

    made = post(site.settings, "keys/anna/invitation")
    modules = segno.make(made["url"], micro=False).matrix_iter()
    assert [[*map(int, each)] for each in made["code"]] == [[*each] for each in modules]
    page.route("**/invitation", lambda route: route.fulfill(json=made | {"is_local": False}))
    page.set_viewport_size({"width": 390, "height": 844})
    press(row(page, "anna"), "Invite")
    drawn = page.get_by_role("img", name="QR code of the link").evaluate(
        """svg => [...Array(svg.viewBox.baseVal.height).keys()].map((y, _, all) => all.map(
            x => +svg.firstChild.isPointInFill(new DOMPoint(x + 0.5, y + 0.5))).join(""))"""
    )
    assert made["code"] == drawn
    assert [] == serious_violations(page)
    take_screenshot(page, "views/invitation-390")

    said = run_muster("sign-in", "Anna", **site.settings.to_environment())
    assert "./muster sign-in anna" in said.stdout, said.stderr
    assert "viewer:anna" == role_by(re.findall(r"http\S+", said.stdout)[0], open_page)
    Keyring(site.settings).revoke("anna")


def test_an_invitation_gives_nobody_more_rights(site: Site) -> None:
    roles = {"ben": "operator", "cleo": "operator", "dora": "viewer", "editor": "models"}
    keys = {x: post(site.settings, "keys", name=x, role=role)["key"] for x, role in roles.items()}
    keys["owner"] = read_key(site.settings.chat_key_file)

    def invites(who: str, whom: str) -> int:
        url = f"{site.settings.agent_url}/api/keys/{whom}/invitation"
        headers = {"Authorization": f"Bearer {keys[who]}"}
        return httpx.post(url, headers=headers, trust_env=False, timeout=120).status_code

    expected = {"dora": 201, "ben": 201, "cleo": 403, "owner": 422, "editor": 422, "nobody": 404}
    assert expected == {whom: invites("ben", whom) for whom in expected}
    assert (403, 201) == (invites("dora", "dora"), invites("owner", "cleo"))
    Keyring(site.settings).set_outside("dora", allowed=True)
    assert 403 == invites("ben", "dora")
    for name in roles:
        Keyring(site.settings).revoke(name)


@pytest.mark.parametrize("language", ["en", "de"])
@pytest.mark.usefixtures("applications")
def test_an_application_is_described_in_a_households_words(
    open_page, site: Site, language: str
) -> None:
    page, texts = open_page(locale=language), read_texts()[language]
    for flow in "deploy-expert", "stop-expert", "roll-back-expert", "restart-job":
        run = site.add_run(flow, "COMPLETED", name="ledger")
    visit(page, "activity/runs")
    expect(row(page, "ledger").first).to_be_visible()
    assert [] == [x for x in row(page, "ledger").all_inner_texts() if JARGON.search(x)]
    tabs = (f"applications/ledger{tab}" for tab in ("/events", "/usage", ""))
    for view in "deploy", "applications", *tabs:
        visit(page, view)
        if view.startswith("applications/"):
            expect(
                page.get_by_role("button", name=texts["action.move-volume"], exact=True)
            ).to_be_visible()
        assert [] == jargon(page), view
    for action in "action.stop-expert", "action.restart-job":
        press(page.locator("main"), texts[action])
        expect(page.locator(".ask .left")).to_have_text(
            re.compile(texts["left"].format(time=r"\d+:\d\d"))
        )
        assert [] == jargon(page, "#tray")
        take_screenshot(page, f"views/application-{language}-1440")
        page.get_by_role("button", name=texts["deny"]).press("Enter")
        expect(page.locator("#tray")).to_have_count(0)
    press(page, texts["more-actions"])
    assert [] == jargon(page, "dialog")
    site.prefect.api("DELETE", f"/flow_runs/{run}")


@pytest.mark.usefixtures("applications")
def test_a_silent_container_has_an_empty_log(page: Page) -> None:
    own = {"allocation": "a", "machine": "m", "task": "muster", "stream": "stdout", "text": "notes"}
    edit_documents(page, {"/api/cluster/logs": lambda _: [own]})
    visit(page, "applications/ledger")
    press(row(page, "web"), "Log")
    expect(page.locator("#log")).to_have_text("No output yet.")
    page.get_by_label("Source").select_option(label="Muster's notes · start 1")
    expect(page.locator("#log")).to_contain_text("notes")


@pytest.mark.usefixtures("applications")
def test_an_application_is_moved_from_its_page(page: Page) -> None:
    fake_cluster_members(page)
    visit(page, "applications/ledger")
    press(page, "Move")
    expect(page.get_by_label("Move to").locator("option")).to_have_text(["attic-1", "attic-3"])
    sent = sent_by(page, "move_volume", "Continue", page.get_by_role("dialog"))
    assert {"volume": "ledger", "source": "attic-2", "machine": "attic-1"} == sent


def test_it_is_backed_up_from_its_page_and_nothing_is_cut_off_on_a_phone(
    open_page,
    member: Member,  # noqa: F811
) -> None:
    deploy(member, {"Screenshot_2027-01-05_at_06.15.42_of_the_whole_family.png": "sun"})
    back_up(member)
    known = {"machine": "attic-3", "url": "https://wiki.local", "plain_url": "", "newer_images": []}
    known |= {"backup": "waiting", "images": "off", "is_in_laboratory": True}
    marked = {"is_application": True, "application": known}
    for language, texts in read_texts().items():
        page = open_page(390, locale=language)
        edit_documents(
            page, {"/api/cluster/job": lambda job: job | {"state": job["state"] | marked}}
        )
        for view, awaited in {
            "backups": texts["backups.files"],
            "applications/wiki/files?path=/data": texts["files.upload"],
            "settings/keys": texts["new-key"],
            "applications/wiki": texts["action.backup-volume"],
        }.items():
            visit(page, view)
            expect(page.get_by_role("button", name=awaited, exact=True)).to_be_visible()
            take_screenshot(page, f"views/phone-{re.sub('[^a-z]+', '-', view)}-{language}")
            assert [] == page.evaluate(CUT_OFF), view
        expect(page.locator("main")).to_contain_text("muster job open wiki")
        page.locator("#navigation").get_by_role("button", name=texts["nav.more"]).click()
        expect(page.locator("#navigation a:visible")).to_have_count(13)
        assert [] == page.evaluate(CUT_OFF) + serious_violations(page)
        take_screenshot(page, f"views/phone-navigation-{language}")
    press(page, texts["action.backup-volume"])
    expect(page.locator(".ask")).to_contain_text("Its present files become the newest backup.")
