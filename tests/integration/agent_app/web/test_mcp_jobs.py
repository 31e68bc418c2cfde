"""An owner's whole jobs through `/mcp/v2`, with the official client."""

import asyncio
import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any
from unittest.mock import patch

import httpx
import httpx2
import pytest
from anyio.from_thread import start_blocking_portal
from mcp.client.client import Client
from mcp.client.streamable_http import streamable_http_client
from playwright.sync_api import expect

from agent_app.approvals.policy import Policy, Rule
from fleet.applications import records
from fleet.home.keys import Keyring, KeyRole
from standalone.base.errors import MusterError
from tests.support.application_site import LOST, SECRETS, ApplicationSite, application_site
from tests.support.browser import browser_page
from tests.support.mission_control import press
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(600)


@dataclass
class Mcp:
    site: ApplicationSite
    role: str = "operator"
    path: str = "/mcp/v2"

    def __call__(self, tool: str, /, *, fails: bool = False, **arguments: Any) -> str:
        result = self.ask("call_tool", tool, arguments)
        assert fails == result.is_error, result.content[0].text
        assert not any(secret in result.model_dump_json() for secret in SECRETS)
        return result.content[0].text

    def tools(self) -> dict[str, Any]:
        return {each.name: each for each in self.ask("list_tools").tools}

    def ask(self, method: str, *arguments: Any) -> Any:
        async def run() -> Any:
            url = self.site.settings.agent_url + self.path
            async with (
                httpx2.AsyncClient(**self._options) as http,
                Client(streamable_http_client(url, http_client=http)) as client,
            ):
                return await getattr(client, method)(*arguments)

        return asyncio.run(run())

    def api(self, method: str, path: str, body: Any = None) -> Any:
        url = f"{self.site.settings.agent_url}/api/{path}"
        return httpx.request(method, url, json=body, **self._options).raise_for_status().json()

    def approve(self, asked: str, **body: str) -> str:
        approval = re.findall(r"Approval (\S+):", asked)[0]
        wait_for("the preview", lambda: self.api("GET", f"approvals/{approval}")["prepared"])
        self.api("POST", f"approvals/{approval}/approve", body)
        wait_for("the change", lambda: '"done"' in self("approval_state", approval=approval))
        return self("approval_state", approval=approval)

    def follow(self, text: str) -> str:
        (call,) = json.loads(re.findall("next calls: (.*)", text)[0])
        return self(call["name"], **call["arguments"])

    @property
    def _options(self) -> dict[str, Any]:
        headers = {"Authorization": f"Bearer {self.site.keys[self.role]}"}
        return {"headers": headers, "trust_env": False, "timeout": 120}


@pytest.fixture(scope="module")
def mcp(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Mcp]:
    serving = application_site(tmp_path_factory.mktemp("site"))
    with start_blocking_portal() as portal, portal.wrap_async_context_manager(serving) as site:
        yield Mcp(site)


def test_repair_an_application(mcp: Mcp) -> None:
    wiki: dict[str, Any] = {"application": "wiki"}
    assert "exited" in mcp("applications", action="status", **wiki)
    assert "databse" not in mcp("applications", action="logs", **wiki)
    assert "databse" in mcp("applications", action="logs", lines=100, **wiki)
    shown = mcp("applications", action="read", **wiki).split("```")[1].lstrip()
    assert "DB_PASSWORD: ${DB_PASSWORD:?}\n" in shown
    assert "exited" in mcp("troubleshoot", target="wiki")
    whole = mcp("draft_application", compose=shown.replace("databse", "database"), **wiki)
    edit = mcp("draft_application", edits=[{"old": "databse", "new": "database"}], **wiki)
    assert whole.partition("next calls")[0] == edit.partition("next calls")[0]
    (call,) = json.loads(re.findall("next calls: (.*)", edit)[0])
    step = {"tool": call["name"], "arguments": call["arguments"]}
    assert "Step 1 cannot" in mcp("run_plan", steps=[step], fails=True)
    assert "Started" not in mcp.approve(mcp.follow(edit))
    assert "exited" not in mcp("applications", action="status", **wiki)
    record = records.read(mcp.site.settings.home, "wiki")
    assert record
    service = record.present.application.services["wiki"]
    assert {"database", *SECRETS} == set(service["environment"].values())
    assert "requarks/wiki:2" == service["image"]


def test_an_edit_shows_no_secret(mcp: Mcp) -> None:
    def edit(old: str, new: str, *, fails: bool) -> str:
        return mcp(
            "draft_application", application="wiki", edits=[{"old": old, "new": new}], fails=fails
        )

    assert "postgres:[redacted" in edit(":16", ":${DB_PASSWORD}", fails=False)
    assert "[redacted" in edit("3000:3000", "${DB_PASSWORD}", fails=True)
    assert "occurs 0 times" in edit(SECRETS[1][:8], "", fails=True)


def test_deploy_from_a_description(mcp: Mcp) -> None:
    compose = "services:\n  web:\n    image: films:1\n    environment: {PASSWORD: '${PASSWORD:?}'}"
    films: dict[str, Any] = {"application": "films", "compose": compose}
    assert "PASSWORD" in mcp("draft_application", fails=True, **films)
    asked = mcp.follow(mcp("draft_application", generate=["PASSWORD"], **films))
    assert "films" not in mcp("applications", action="status")
    mcp.approve(asked)
    assert "films" in mcp("applications", action="status")


def test_a_value_and_a_secret_can_be_removed(mcp: Mcp) -> None:
    def deploy(**given: Any) -> dict[str, str]:
        mcp.approve(mcp.follow(mcp("draft_application", application="diary", **given)))
        record = records.read(mcp.site.settings.home, "diary")
        assert record
        return record.present.application.services["web"]["environment"]

    variables = "{TOKEN: '${TOKEN:-}', TITLE: '${TITLE:-usual}'}"
    compose = f"services:\n  web:\n    image: diary:1\n    environment: {variables}"
    first = deploy(compose=compose, generate=["TOKEN"], values={"TITLE": "mine"})
    assert first["TOKEN"]
    assert {"TOKEN": "", "TITLE": "usual"} == deploy(unset=["TOKEN", "TITLE"])


def test_an_outdated_approval_is_asked_again(mcp: Mcp) -> None:
    def ask(image: str) -> str:
        compose = f"services:\n  web:\n    image: {image}"
        return mcp.follow(mcp("draft_application", application="songs", compose=compose))

    def image() -> str:
        record = records.read(mcp.site.settings.home, "songs")
        assert record
        return record.present.application.services["web"]["image"]

    first, second = ask("songs:1"), re.findall(r"Approval (\S+):", ask("songs:2"))[0]
    wait_for("the preview", lambda: mcp.api("GET", f"approvals/{second}")["prepared"])
    mcp.approve(first)
    mcp.api("POST", f"approvals/{second}/approve", {})
    wait_for("its end", lambda: mcp.api("GET", f"approvals/{second}")["state"] in {"void", "done"})
    assert "songs:1" == image()
    said = mcp("approval_state", approval=second).partition("Here is a new preview.")[2]
    mcp.approve(said)
    assert "songs:2" == image()


def test_only_the_asker_gets_an_approved_read(mcp: Mcp) -> None:
    asked = mcp("machine_details", action="file", machine="nas", path="/srv/notes.txt")
    assert re.fullmatch("(?s)<untrusted-output>.*A line.*</untrusted-output>", mcp.approve(asked))
    other = Keyring(mcp.site.settings).create("other", KeyRole.OPERATOR, by="test")
    mcp.site.keys["other"], approval = other.key, re.findall(r"Approval (\S+):", asked)[0]
    assert "A line" not in Mcp(mcp.site, "other")("approval_state", approval=approval)
    Mcp(mcp.site, "viewer")("approval_state", approval=approval, fails=True)


def test_search_a_backup(mcp: Mcp) -> None:
    pie: dict[str, Any] = {"application": "wiki", "search": "apple"}
    assert LOST in mcp("browse_backups", backup="yesterday", **pie)
    assert re.search("“apple”.*subfolders: 0", mcp("browse_backups", **pie))


def test_free_disk_space(mcp: Mcp) -> None:
    assert 1 == len(re.findall(r"(?m)^- .*94\s?%", mcp("fleet_status", action="problems")))
    assert "94" in mcp("disks", action="usage", machine="nas")
    for command in "docker ps -a", "du -sh /srv/media", "ls -la /srv":
        assert "Approval" not in mcp("ssh", machine="nas", command=command.split())
    assert "Approval" not in mcp("machine_details", action="file", machine="nas", path="/srv")
    assert "Approval" in mcp("machine_details", action="file", machine="nas", path="/srv/a.env")
    mcp.approve(mcp("disks", action="clean_up", machine="nas"), typed="nas")
    assert "70" in mcp("disks", action="usage", machine="nas")


def test_restore_yesterdays_file(mcp: Mcp) -> None:
    wiki: dict[str, Any] = {"application": "wiki"}
    folder = LOST.rpartition("/")[0]
    assert "3 backups" in mcp("browse_backups", **wiki)
    assert LOST not in mcp("browse_backups", path=folder, **wiki)
    assert LOST in mcp("browse_backups", path=folder, backup="yesterday", **wiki)
    assert "has no" in mcp("prepare_restore", path=LOST, backup="newest", fails=True, **wiki)
    assert "No backup matches" in mcp("prepare_restore", backup="9d", fails=True, **wiki)
    mcp("use_tool", name="restore_volume", arguments={"volume": "wiki"}, fails=True)
    link = mcp("prepare_restore", path=LOST, backup="yesterday", **wiki).split()[-1]
    assert link == mcp("prepare_restore", path=LOST, **wiki).split()[-1]
    with browser_page() as page:
        page.goto(mcp.api("POST", "sign-in-links", {})["url"])
        page.wait_for_selector("#state.good")
        page.goto("about:blank")
        page.goto(link)
        expect(page.get_by_label("Only this file")).to_have_value(LOST, timeout=60_000)
        press(page, "Continue")
        typed = page.get_by_label(re.compile("Type .* to approve"))
        typed.click()  # unlike fill, it waits for the dialog to close
        typed.fill("nas")
        press(page.locator("form").filter(has=typed), "Approve")
        wait_for("the restore", (mcp.site.data / LOST).exists)
    assert "1 kg of apples" == (mcp.site.data / LOST).read_text()


def test_what_changed_this_week(mcp: Mcp) -> None:
    week = mcp("read_history")
    assert re.search(r"(?s)wiki \(carla.*lab-1: Rebooted.*vlc on lab-3 \(anna", week)
    assert not re.search("user ben|incomplete", week)
    assert "One entry" in mcp("read_history", since="2w", until="7d")
    assert "One entry" in mcp("read_history", about="vlc")
    with patch.object(mcp.site.services.prefect, "recent_runs", side_effect=MusterError("down")):
        assert re.search("(?s)vlc.*all of the runs", mcp("read_history"))


def test_the_policy_knows_the_gates_names(mcp: Mcp) -> None:
    reboot: dict[str, Any] = {"action": "reboot", "machine": "lab-2"}
    policy = Policy(deny=(Rule(tool="restart_machine,timeline", machine="lab-2"),))
    with patch.multiple(mcp.site.services.gate, policy=policy, policy_file=None):
        for said in (
            mcp("power", fails=True, **reboot),
            mcp("use_tool", name="power", arguments=reboot, fails=True),
            mcp("run_plan", steps=[{"tool": "power", "arguments": reboot}], fails=True),
            mcp("read_history", fails=True),
        ):
            assert "The policy denies it" in said


def test_a_viewer_gets_only_its_actions(mcp: Mcp) -> None:
    viewer = Mcp(mcp.site, "viewer")
    tools = viewer.tools()
    del tools["say"]  # a viewer's sentence may set a timer
    assert all(each.annotations.read_only_hint for each in tools.values())
    assert ["installed"] == tools["packages"].input_schema["properties"]["action"]["enum"]
    assert "wiki" in viewer("applications", action="status")
    viewer("applications", action="read", application="wiki", fails=True)
    viewer("read_history", fails=True)


def test_the_list_is_short_and_the_same_at_both_addresses(mcp: Mcp) -> None:
    tools = mcp.tools()
    assert tools == Mcp(mcp.site, path="/mcp").tools()
    assert len(tools) <= 30
    assert {"say", "read_history"} <= tools.keys()
    assert "Leave this out" not in str(tools)
    assert tools["memory"].annotations.read_only_hint is False
    assert '"zone"' in mcp("use_tool", name="set_timezone")
