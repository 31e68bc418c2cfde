"""A machine's page against a real machine: each task is done in the browser, and checked there."""

import re
import uuid
from itertools import count, islice

import pytest
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from playwright.sync_api import Locator, Page, expect

from tests.support.browser import take_screenshot
from tests.support.mission_control import press, row, serious_violations, type_to_approve, visit
from tests.support.muster_up import Stand, wait_until

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]

ON = "lab-1"
HOSTILE = "<img src=x onerror=window.pwned=1>"
_SERVICE = f"""
printf '[Unit]\\nDescription={HOSTILE}\\n[Service]\\nExecStart=sleep infinity\\n' > $0
printf '[Install]\\nWantedBy=multi-user.target\\n' >> $0
systemctl daemon-reload; systemctl start shop
"""
_NEWER_SED = """
mkdir -p /srv/newer; cd /srv/newer
printf 'Package: sed\\nVersion: 9:9\\nArchitecture: %s\\nFilename: x.deb\\nSize: 1\\n\\n' \
    $(dpkg --print-architecture) > Packages
echo 'deb [trusted=yes] copy:/srv/newer ./' > $0
apt-get update -o Dir::Etc::sourcelist=$0 -o Dir::Etc::sourceparts=- -o APT::Get::List-Cleanup=0
"""


def sh(stand: Stand, script: str, *arguments: str) -> str:
    return stand.on_machine(ON, "sh", "-c", script, *arguments).strip()


def approve(page: Page, title: str, *, typed: bool = False) -> None:
    card = page.locator("#tray form").filter(has_text=title)
    if typed:
        type_to_approve(card, ON)
    press(card, "Approve")
    expect(card).to_have_count(0)


def submit(page: Page, **fields: str) -> None:
    for name, value in fields.items():
        page.locator(f"dialog [name={name}]").fill(value)
    press(page.locator("dialog"), "Continue")


def card(page: Page, title: str) -> Locator:
    return page.locator("main section").filter(has=page.get_by_role("heading", name=title))


def check(page: Page, name: str) -> None:
    take_screenshot(page, f"machine/{name}")
    assert [] == serious_violations(page)
    assert page.evaluate("!window.pwned && !document.querySelector('main img')")


def new_key(comment: str) -> str:
    forms = serialization.Encoding.OpenSSH, serialization.PublicFormat.OpenSSH
    return f"{Ed25519PrivateKey.generate().public_key().public_bytes(*forms).decode()} {comment}"


def test_restart_stop_and_start_a_service(stand: Stand, page: Page) -> None:
    sh(stand, _SERVICE, "/etc/systemd/system/shop.service")
    show = "systemctl show --value -p MainPID shop"
    before = sh(stand, show)
    visit(page, f"machines/{ON}/services")
    shop = row(page, HOSTILE)
    expect(shop).to_contain_text("Running")
    check(page, "services")

    press(shop, "Restart")
    approve(page, "shop")
    wait_until(lambda: sh(stand, show) not in {before, "0"}, "the restart", 300)
    press(shop, "Stop")
    approve(page, "shop")
    expect(shop).to_contain_text("Stopped")
    assert "0" == sh(stand, show)
    press(shop, "Start")
    approve(page, "shop")
    expect(shop).to_contain_text("Running")
    press(shop, "shop")
    expect(page.locator("#log")).to_contain_text("Stopped shop.service")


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
        submit(page)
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


def test_groups(stand: Stand, page: Page) -> None:
    visit(page, f"machines/{ON}")
    press(page, "Add to a group")
    submit(page, group="attic")
    expect(page.get_by_role("group", name="Groups")).to_contain_text("attic")
    assert "attic" in stand.machine(ON).groups
    press(page, "Remove from the group attic")
    expect(page.get_by_role("group", name="Groups")).not_to_contain_text("attic")
    assert "attic" not in stand.machine(ON).groups


def test_users_and_keys(stand: Stand, page: Page) -> None:
    comment = f"me@{uuid.uuid4().hex[:8]}"
    mine, hers = new_key(comment), new_key(HOSTILE)
    sh(stand, 'echo "$0:x:4242:4242::/nowhere:/bin/false" >> /etc/passwd', HOSTILE)
    try:
        visit(page, f"machines/{ON}/users")
        expect(row(page, "4242")).to_contain_text(HOSTILE)
    finally:
        sh(stand, "sed -i /:4242:/d /etc/passwd")
    press(page, "Add your SSH key")
    submit(page, key=mine)
    approve(page, "SSH key", typed=True)
    expect(row(page, comment).first).to_contain_text(re.compile(r"SHA256:\S{43}"))
    wait_until(lambda: mine in sh(stand, "cat /root/.ssh/authorized_keys"), "root's key", 300)

    press(page, "Add a user")
    submit(page, user="anna", keys=hers)
    approve(page, "anna", typed=True)
    her_key = row(page, "For this user")
    expect(her_key).to_contain_text(HOSTILE)
    assert hers in sh(stand, "cat /home/anna/.ssh/authorized_keys")
    check(page, "users")

    press(her_key, "Remove")
    approve(page, "anna", typed=True)
    expect(her_key).to_have_count(0)
    assert hers not in sh(stand, "cat /home/anna/.ssh/authorized_keys")
    press(row(page, comment).first, "Remove")
    approve(page, "SSH key", typed=True)
    expect(row(page, comment)).to_have_count(0)
    assert mine not in sh(stand, "cat /root/.ssh/authorized_keys")
    press(row(page, "/home/anna"), "Remove")
    page.get_by_label("Delete the home folder too").check()
    submit(page)
    approve(page, "anna", typed=True)
    expect(row(page, "/home/anna")).to_have_count(0)
    assert "" == sh(stand, "getent passwd anna")
