"""The first steps that have dialogs of their own, and skipping. No worker runs here."""

import asyncio
import base64
import hashlib
import ssl
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path
from queue import Queue
from typing import Any

import pytest
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from playwright.sync_api import Browser, Page, expect

from catalogue.home.editable.editing import edit_now
from fleet.home.editable.views import Edit
from fleet.home.pki.authority import authority_of, ensure, load_certificate
from tests.support import first_steps_page as owner
from tests.support.browser import CHROMIUM, FLAGS, take_screenshot
from tests.support.mission_control import post, press, serious_violations
from tests.support.page_site import Site, edit_documents, sent_by

pytestmark = pytest.mark.timeout(900)
TRUST = "Trust Muster's certificate"
CERTIFICATE = {"name": "certificate", "state": "open", "fingerprint": ":".join(["AB"] * 32)}
SET_HIDDEN = """value => {
    Object.defineProperty(document, "hidden", {value, configurable: true});
    document.dispatchEvent(new Event("visibilitychange"));
}"""


def with_steps(page: Page, *, reload: bool = True, **changes: dict[str, Any]) -> None:
    """This site has no HTTPS, and is no control node."""

    def edit(steps: list[dict[str, Any]]) -> list[dict[str, Any]]:
        return [CERTIFICATE, *(each | changes.get(each["name"], {}) for each in steps)]

    edit_documents(page, {"/api/first-steps": edit}, reload=reload)


def test_a_skipped_step_stays_skipped(page: Page) -> None:
    room = owner.step(page, "Talk in a room")
    press(room, "Skip")
    page.reload()
    expect(room).to_contain_text("Skipped")
    press(page, "Show skipped")
    press(room, "Set up")
    assert page.url.endswith("#/rooms")


def test_the_browsers_time_zone_is_offered(open_page: Callable[..., Page], site: Site) -> None:
    page = open_page(390, timezone_id="Asia/Kolkata")
    with_steps(page, **{"time-zone": {"state": "open"}})
    page.locator("#first-steps").evaluate("list => list.scrollIntoView()")
    take_screenshot(page, "first-steps-phone")
    press(owner.step(page, "Set the time zone"), "Set up")
    dialog = page.get_by_role("dialog")
    expect(dialog.get_by_label("Time zone")).to_have_value("Asia/Kolkata")
    # Chromium's own names include Asia/Calcutta, which Debian 13 lacks.
    offered = dialog.locator("option").evaluate_all("all => all.map(each => each.value)")
    lines = Path("/usr/share/zoneinfo/zone.tab").read_text(encoding="utf-8").splitlines()
    assert "Europe/Kyiv" in offered
    assert set(offered) <= {line.split()[2] for line in lines if line[0] != "#"}
    take_screenshot(page, "first-steps-zone")
    try:
        sent = sent_by(page, "set_timezone", "Continue", dialog)
        assert "Asia/Kolkata" == sent["zone"] == site.settings.zone.key
        names = sent["machine"].split(",")
        assert ("attic-1" in names, "classroom-3" in names) == (True, False)  # that one is offline
        owner.expect_done(open_page(), "Set the time zone")
        # Muster has this zone now, and its city still reaches the PCs.
        dialog.get_by_label("Time zone").fill("kolkata")
        assert "kolkata" == sent_by(page, "set_timezone", "Continue", dialog)["zone"]
    finally:
        edit_now(site.settings, Edit(name="time_zone", value=""))


def test_backups_go_to_a_pc_a_disk_or_a_server(page: Page) -> None:
    def choose(text: str) -> None:
        press(owner.step(page, "Set up a backup"), "Set up")
        press(dialog, text)

    dialog, backup = page.get_by_role("dialog"), {"machine": "attic-1", "has_data_disk": False}
    with_steps(page, backup=backup)
    expect(owner.step(page, "Keep the recovery kit").get_by_role("button")).to_have_count(0)
    choose("Choose a PC")
    assert page.url.endswith("#/settings/backup")
    choose("Choose the disk")
    assert page.url.endswith("#/machines/attic-1/disks")
    owner.enter_server(page, "rest:http://127.0.0.1:9/muster")
    press(page.get_by_label("Approvals"), "Deny")
    press(owner.step(page, "Set up a backup"), "Set up")
    expect(dialog).to_contain_text("Choose the disk")
    backup["has_data_disk"] = True
    for is_hidden in True, False:  # a tab that comes back gets its documents again
        page.evaluate(SET_HIDDEN, is_hidden)
    expect(dialog).to_contain_text("The disk is ready")
    assert [] == serious_violations(page)
    take_screenshot(page, "first-steps-backup")
    sent = sent_by(page, "flow_setup_backup", "Back up to the disk", dialog)
    assert {"machine": "attic-1"} == sent


@pytest.mark.parametrize("has_disk", [False, True])
def test_backups_go_to_another_pc_by_default(page: Page, has_disk: bool) -> None:
    """The control node is offered last, and only with a data disk."""
    with_steps(page, backup={"machine": "attic-1", "has_data_disk": has_disk})
    press(owner.step(page, "Set up a backup"), "Set up")
    press(dialog := page.get_by_role("dialog"), "Choose a PC")
    press(page, "Use a machine")
    assert dialog.get_by_label("Machine").input_value() not in {"", "attic-1"}
    assert has_disk == ("attic-1" in dialog.get_by_role("option").all_inner_texts())


def test_the_kit_cannot_be_skipped_after_the_first_backup(page: Page) -> None:
    page.evaluate("localStorage.setItem('muster.skipped-steps', 'backup kit')")
    with_steps(page, backup={"state": "done"})
    kit = owner.step(page, "Keep the recovery kit")
    expect(kit.get_by_role("button")).to_have_text(["Download"])
    assert {} == sent_by(page, "download_recovery_kit", "Download", kit)


def test_the_owner_says_that_the_certificate_is_installed(open_page: Callable[..., Page]) -> None:
    with_steps(page := open_page(390))
    press(owner.step(page, TRUST), "Set up")
    dialog = page.get_by_role("dialog")
    expect(dialog).to_contain_text("AB:AB:AB")
    expect(dialog.get_by_role("link")).to_have_attribute("href", "browser-ca.crt")
    assert [] == serious_violations(page)
    take_screenshot(page, "first-steps-certificate")
    press(dialog, "It is installed")
    page.reload()
    owner.expect_done(page, TRUST)


@contextmanager
def over_tls(context: ssl.SSLContext, port: int) -> Iterator[int]:
    """Forward another port to this one, and yield it."""

    async def copy(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with suppress(OSError):
            while data := await reader.read(65536):
                writer.write(data)
        writer.close()

    async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        inner = await asyncio.open_connection("127.0.0.1", port)
        await asyncio.gather(copy(reader, inner[1]), copy(inner[0], writer))

    async def serve() -> None:
        async with await asyncio.start_server(forward, "127.0.0.1", 0, ssl=context) as server:
            ports.put(server.sockets[0].getsockname()[1])
            await asyncio.to_thread(has_ended.wait)

    ports, has_ended = Queue[int](), threading.Event()
    (thread := threading.Thread(target=asyncio.run, args=(serve(),))).start()
    try:
        yield ports.get(timeout=60)
    finally:
        has_ended.set()
        thread.join()


@pytest.mark.parametrize("is_trusted", [True, False])
def test_chromium_knows_whether_it_trusts_the_certificate(
    browser: Browser, site: Site, tmp_path: Path, is_trusted: bool
) -> None:
    authority = authority_of(site.settings.model_copy(update={"home": tmp_path}))
    ensure(authority, ["127.0.0.1"], datetime.now(UTC))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(authority.server_certificate, authority.server_key)
    key = load_certificate(authority.server_certificate).public_key()
    digest = hashlib.sha256(key.public_bytes(Encoding.DER, PublicFormat.SubjectPublicKeyInfo))
    # The first counts as a valid certificate, the second as a warning that was passed.
    trusting = f"--ignore-certificate-errors-spki-list={base64.b64encode(digest.digest()).decode()}"
    flags = [*FLAGS, trusting if is_trusted else "--ignore-certificate-errors"]
    with (
        over_tls(context, site.settings.agent_port) as port,
        browser.browser_type.launch_persistent_context(
            tmp_path / "profile", executable_path=CHROMIUM, args=flags
        ) as profile,
    ):
        with_steps(page := profile.new_page(), reload=False)
        link = post(site.settings, "sign-in-links")["url"]
        page.goto(f"https://127.0.0.1:{port}/#{link.partition('#')[2]}")
        page.wait_for_selector("#state.good")
        expect(owner.step(page, TRUST)).to_contain_text("Done" if is_trusted else "Set up")
        cached = """() => fetch(document.querySelector("script[src]").src,
            { cache: "only-if-cached", mode: "same-origin" }).then(({ ok }) => ok, () => false)"""
        assert is_trusted == page.evaluate(cached)
