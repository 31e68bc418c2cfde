"""A machine's page against a real machine: its journal, facts and command box."""

import uuid
from itertools import count, islice

import pytest
from playwright.sync_api import Locator, Page, expect

from tests.support.browser import take_screenshot
from tests.support.mission_control import press, row, serious_violations, visit
from tests.support.muster_up import Stand, wait_until

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

ON = "lab-1"
HOSTILE = "<img src=x onerror=window.pwned=1>"
_NEWER_SED = """
mkdir -p /srv/newer; cd /srv/newer
printf 'Package: sed\\nVersion: 9:9\\nArchitecture: %s\\nFilename: x.deb\\nSize: 1\\n\\n' \
    $(dpkg --print-architecture) > Packages
echo 'deb [trusted=yes] copy:/srv/newer ./' > $0
apt-get update -o Dir::Etc::sourcelist=$0 -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0
"""


def sh(stand: Stand, script: str, *arguments: str) -> str:
    return stand.on_machine(ON, "sh", "-c", script, *arguments).strip()


def approve(page: Page, title: str) -> None:
    card = page.locator("#tray form").filter(has_text=title)
    press(card, "Approve")
    expect(card).to_have_count(0)


def card(page: Page, title: str) -> Locator:
    return page.locator("main section").filter(has=page.get_by_role("heading", name=title))


def check(page: Page, name: str) -> None:
    take_screenshot(page, f"machine/{name}")
    assert [] == serious_violations(page)
    assert page.evaluate("!window.pwned && !document.querySelector('main img')")


def test_the_journal_follows_and_filters_without_writing_to_it(stand: Stand, page: Page) -> None:
    mark, log = uuid.uuid4().hex, page.locator("#log")
    visit(page, f"machines/{ON}/journal")
    expect(log).to_contain_text("systemd")
    logins = "journalctl -q -t sshd -t sshd-session -t sudo | grep -c -e Accepted -e COMMAND"
    numbers, errors = count(), log.locator("[data-level=error]")

    def follows_without_login() -> bool:
        before = sh(stand, logins)
        for number in islice(numbers, 6):
            entry = f"{mark} {number} {HOSTILE}"
            sh(stand, 'echo "$0" | systemd-cat -t "$1"', f"<3>{entry}\n<3>unrelated", HOSTILE)
            expect(errors.filter(has_text=entry)).to_have_count(1)
            expect(errors.filter(has_text=mark).last).to_contain_text(entry)
        return before == sh(stand, logins)

    # A health check or an earlier test's operation may log in meanwhile.
    wait_until(follows_without_login, "six entries without a login", 300)
    check(page, "journal")

    page.get_by_label("Text").fill(f"{mark.upper()} 4 <img")
    page.get_by_label("Since").fill("1h")
    page.get_by_label("Priority").select_option("err")
    page.get_by_label("Since").press("Enter")
    expect(log.locator("[data-level]")).to_have_count(1)
    page.get_by_label("Text").fill("(.* is not a pattern")
    page.keyboard.press("Enter")
    expect(log).to_contain_text("no such entries")


def test_updates_processes_and_ports(stand: Stand, page: Page) -> None:
    source = "/etc/apt/sources.list.d/newer.list"
    sh(stand, _NEWER_SED, source)
    try:
        visit(page, f"machines/{ON}/updates")
        expect(row(page, "9:9")).to_contain_text("sed")
        check(page, "updates")
        press(page, "Install updates")
        press(page.locator("dialog"), "Continue")
        expect(page.locator("#tray")).to_contain_text("sed")
        press(page.locator("#tray"), "Deny")
    finally:
        sh(stand, 'rm "$0"', source)
    visit(page, f"machines/{ON}/processes?by=memory")
    expect(row(page, "systemd-journald.service")).to_contain_text("MB")
    check(page, "processes")
    visit(page, f"machines/{ON}/ports")
    expect(row(page, "sshd").first).to_contain_text("22")
    visit(page, f"machines/{ON}/look-up")
    file = card(page, "A file or folder")
    file.get_by_label("Path").fill("/etc/os-release")
    press(file, "Look")
    expect(file).to_contain_text("Debian")
    check(page, "look-up")


def test_a_command_shows_its_output_and_its_failure_is_red(stand: Stand, page: Page) -> None:
    def run(line: str) -> Locator:
        page.get_by_label("Command, without a shell").fill(line)
        press(page, "Run")
        return page.locator(".transcript .record").filter(has_text=line)

    visit(page, f"machines/{ON}/command")
    expect(run("uptime").locator("pre")).to_contain_text("load average")
    entry = run(f"""sh -c 'touch /root/from-the-page; echo "{HOSTILE}"; exit 3'""")
    approve(page, "touch")
    expect(entry.locator("pre")).to_have_text(HOSTILE)
    expect(entry).to_contain_text("Exit code 3")
    assert "/root/from-the-page" == sh(stand, "ls /root/from-the-page")
    check(page, "command")
    visit(page, f"machines/{ON}/timeline")
    expect(page.locator(".timeline li.bad").first).to_contain_text(f"Failed on {ON}")
    check(page, "timeline")
