"""First steps, the choice of a machine's model, and "Connect an app", in the browser.

No worker runs here, so tests/e2e/page/test_models.py approves the changes.
"""

import re
import socket
import socketserver
import ssl
import threading
from collections.abc import Iterator
from contextlib import chdir, contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest
from playwright.sync_api import Locator, Page, expect
from sqlalchemy import update

from agent_app.web.api.app_address import address_for
from fleet.cluster import credentials
from fleet.home.pki.authority import authority_of, ensure
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry import machines
from fleet.machines.registry.tables import MachineRow
from fleet.models import choices
from fleet.models.choices import ModelChoice
from tests.support.browser import take_screenshot
from tests.support.mission_control import press, row, serious_violations, visit
from tests.support.page_site import HOSTILE, Site, edit_documents
from tests.support.sample_fleet import HARDWARE

pytestmark = pytest.mark.timeout(900)
MEMBER = "office-1"
OWN_MODEL = (
    f"models: [{{name: mine, title: '{HOSTILE}', licence: MIT, tools: false, size: 5, memory: 9}}]"
)


@pytest.fixture
def member(site: Site) -> Iterator[str]:
    """The id of an invented member, whose model the owner has stopped."""
    folder, own = credentials.folder_of(site.settings), site.settings.home / "models.yaml"
    change = update(MachineRow).where(MachineRow.name == MEMBER)
    with site.registry.write() as session:
        before = machines.get(session, MEMBER)
        hardware = HARDWARE.model_copy(update={"x86_64_level": 3})
        session.execute(change.values(labels={LABEL: "client"}, hardware=hardware))
    folder.mkdir(exist_ok=True)
    choices.record(site.settings, before.id, ModelChoice(model="mine", is_stopped=True))
    own.write_text(OWN_MODEL)
    yield before.id
    own.unlink()
    (folder / "model-choices.json").unlink()
    with site.registry.write() as session:
        session.execute(change.values(labels=before.labels, hardware=before.hardware))


def call(page: Page, within: Page | Locator, button: str) -> tuple[str, Any]:
    """The tool that a button calls, and its arguments."""
    with page.expect_request("**/api/tools/*") as sent:
        press(within, button)
    return sent.value.url.rpartition("/")[2], (sent.value.post_data_json or {})["arguments"]


def test_the_checklist_ticks_itself_and_can_be_hidden(page: Page, request: Any) -> None:
    steps = page.locator("#first-steps li")
    expect(steps.filter(has_text="Add a PC")).to_contain_text("Done")
    cluster = steps.filter(has_text="Make a cluster")
    expect(cluster.get_by_role("link", name="Set up")).to_have_attribute("href", "#/cluster")
    request.getfixturevalue("member")
    press(cluster, "Continue")  # the label alone makes no cluster
    expect(page.locator("main")).to_contain_text("The cluster is not finished")
    expect(page.get_by_role("button", name="Continue building")).to_be_visible()
    take_screenshot(page, "cluster-unfinished")
    visit(page, "")
    press(page.locator("#first-steps"), "Hide")
    page.reload()
    expect(row(page, MEMBER)).to_be_visible()
    expect(steps).to_have_count(0)
    visit(page, "?steps")
    expect(steps).to_have_count(9)


def test_a_first_step_moves_muster_to_a_real_pc(page: Page) -> None:
    """The invented machines have no addresses, so the step is added on its way to the page."""
    step = {"name": "control-node", "state": "open"}
    edit_documents(page, {"/api/first-steps": lambda steps: [*steps, step]})
    press(page.locator("#first-steps"), "Move Muster")
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Machine").select_option(MEMBER)
    assert ("move_control_node", {"machine": MEMBER}) == call(page, dialog, "Continue")
    expect(dialog.get_by_role("alert")).to_contain_text(f"{MEMBER} is not ready")


def test_a_model_is_chosen_started_and_stopped(page: Page, site: Site, member: str) -> None:
    page.route("**/api/tools/*", lambda route: route.fulfill(json={"ok": True, "text": ""}))
    visit(page, "models")
    own, serve = row(page, MEMBER), "flow_serve_model"
    expect(own).to_contain_text(f"{HOSTILE}your choiceStopped")
    assert (serve, {"machine": MEMBER, "model": "mine"}) == call(page, own, "Start")
    choices.record(site.settings, member, ModelChoice(model="mine"))
    expect(own).to_contain_text("Not running")
    assert ("flow_stop_model", {"machine": MEMBER}) == call(page, own, "Stop")
    press(own, "Choose a model")
    huge = row(page, "qwen3-30b-a3b-2507 ·")
    expect(huge).to_contain_text(re.compile(r"19\sGB.*No: needs 2\d\sGB of free memory, has 8\sGB"))
    expect(huge.get_by_role("button")).to_have_count(0)
    expect(row(page, HOSTILE)).to_contain_text("Fits")
    chosen = call(page, row(page, "qwen3-1.7b"), "Start")
    assert (serve, {"machine": MEMBER, "model": "qwen3-1.7b"}) == chosen
    assert (serve, {"machine": MEMBER, "model": "auto"}) == call(page, page, "Let Muster choose")
    assert ([], None) == (serious_violations(page), page.evaluate("window.pwned"))


def test_a_model_is_added_by_its_hub_name(page: Page) -> None:
    visit(page, "models")
    press(page, "Add a model")
    dialog = page.get_by_role("dialog")
    dialog.get_by_label("Name on the Hugging Face Hub").fill(" qwen ")
    assert ("flow_add_model", {"source": "qwen"}) == call(page, dialog, "Continue")
    expect(dialog.get_by_role("alert")).to_contain_text("OWNER/REPO")


def snippet_with_new_key(page: Page, name: str) -> str:
    page.get_by_label("Name of the key").fill(name)
    press(page, "Create key")
    expect(page.get_by_text("It is not shown again")).to_be_visible()
    return page.locator("main code", has_text="client = OpenAI").inner_text()


def test_the_shown_snippet_gets_an_answer(page: Page, capsys: pytest.CaptureFixture[str]) -> None:
    visit(page, "models")
    press(page, "Connect an app")
    expect(page.get_by_text("works only on Muster's own computer")).to_be_visible()
    snippet, names = snippet_with_new_key(page, "snippet"), dict[str, Any]()
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    press(page.locator(".copyable", has_text="client = OpenAI"), "Copy")
    expect(page.locator("#toast")).to_contain_text("Copied")
    assert snippet == page.evaluate("navigator.clipboard.readText()")
    exec(snippet, names)
    with names["client"] as client:
        assert capsys.readouterr().out.strip() not in {"", "None"}
        assert "muster" not in {model.id for model in client.models.list()}
    visit(page, "models")
    visit(page, "connect-app")
    expect(page.locator("main")).not_to_contain_text(client.api_key)
    page.get_by_label("Name of the key").fill("snippet")
    press(page, "Create key")
    expect(page.get_by_role("alert")).to_contain_text("snippet")


def test_an_apps_key_gets_the_chosen_role(page: Page) -> None:
    visit(page, "connect-app")
    page.get_by_label("Role").select_option("viewer")
    with page.expect_response("**/api/keys") as created:
        snippet_with_new_key(page, "satellites")
    assert "viewer" == created.value.json()["role"]


@contextmanager
def proxy(context: ssl.SSLContext, port: int) -> Iterator[str]:
    """Serve the agent over TLS below /agent, as a control node's nginx does."""

    class Handler(socketserver.BaseRequestHandler):
        def handle(self) -> None:
            with (
                suppress(OSError),
                context.wrap_socket(self.request, server_side=True) as outer,
                socket.create_connection(("127.0.0.1", port)) as inner,
                outer.makefile("rb") as sent,
            ):
                head = b"".join(iter(lambda: sent.readline() or b"\r\n", b"\r\n"))
                if length := re.search(rb"(?i)content-length: (\d+)", head):
                    head = head.replace(b" /agent/", b" /", 1).replace(b"keep-alive", b"close")
                    inner.sendall(head + b"\r\n" + sent.read(int(length[1])))
                    while answer := inner.recv(65536):
                        outer.sendall(answer)

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,)).start()
        try:
            yield f"https://127.0.0.1:{server.server_address[1]}/agent"
        finally:
            server.shutdown()


def test_the_snippet_trusts_musters_certificate_behind_a_proxy(
    page: Page, site: Site, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    authority, context = authority_of(site.settings), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    ensure(authority, ["127.0.0.1"], datetime.now(UTC))
    context.load_cert_chain(authority.server_certificate, authority.server_key)
    with proxy(context, site.settings.agent_port) as url:
        behind = site.settings.model_copy(update={"agent_public_url": url})
        other = behind.model_copy(update={"home": tmp_path})
        ensure(authority_of(other), ["127.0.0.1"], datetime.now(UTC))
        assert not address_for(other, None).needs_ca
        address = address_for(behind, None).model_dump()
        page.route("**/api/app-address?*", lambda route: route.fulfill(json=address))
        visit(page, "connect-app")
        with page.expect_download() as download:
            press(page, "ca.crt")
        download.value.save_as(tmp_path / "ca.crt")
        snippet, names = snippet_with_new_key(page, "behind-a-proxy"), dict[str, Any]()
        assert f'base_url="{url}/v1"' in snippet
        with chdir(tmp_path):
            exec(snippet, names)
        names["client"].close()
    assert capsys.readouterr().out.strip() not in {"", "None"}
