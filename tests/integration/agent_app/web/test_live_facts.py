"""Facts for a machine's page, against the whole agent and the API.

`ssh` is a script that runs its command here, and `journalctl` prints a file.
"""

import json
import os
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx
import pytest
from anyio.from_thread import BlockingPortal, start_blocking_portal

from agent_app.assembly import assembled
from agent_app.services import Services
from agent_app.web_server import WebServer
from fleet.home.keys import Keyring, KeyRole
from fleet.machines.registry import enrolment, machines
from fleet.machines.registry.reports import CallHome
from tasks.machines.ssh import pin_host_keys
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.agent import agent_settings
from tests.support.live_socket import open_socket, receive_until, request, watch

JOURNAL = "/api/facts/journal/lab-1"
SECRET = "correct horse battery"
_PROGRAMS = {
    "ssh": 'echo login >> "$HERE/calls"; echo Welcome; for last; do :; done; exec sh -c "$last"',
    "sudo": 'shift; exec "$@"',
    "journalctl": 'echo "journalctl $*" >> "$HERE/calls"; cat "$HERE/journal"',
}

pytestmark = pytest.mark.timeout(600)


@dataclass
class Agent:
    services: Services
    portal: BlockingPortal
    keys: dict[KeyRole, str]
    here: Path

    def get(self, path: str, role: KeyRole = KeyRole.OPERATOR) -> httpx.Response:
        headers = {"Authorization": f"Bearer {self.keys[role]}"}
        url = self.services.settings.agent_url + path
        return httpx.get(url, headers=headers, trust_env=False, timeout=120)

    def socket(self, role: KeyRole = KeyRole.OPERATOR) -> Any:
        return open_socket(self.services.settings.agent_url, self.keys[role])

    def log(self, message: str) -> None:
        with (self.here / "journal").open("a") as file:
            file.write(json.dumps({"__REALTIME_TIMESTAMP": "1", "MESSAGE": message}) + "\n")

    def calls(self) -> list[str]:
        return (self.here / "calls").read_text().splitlines()

    def audited(self) -> list[str]:
        query = "SELECT tool FROM tool_calls"
        rows = self.portal.call(self.services.store.run, lambda db: db.execute(query).fetchall())
        return [row[0] for row in rows]


@pytest.fixture
def agent(sqlite_api: Api, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Agent]:
    here = tmp_path / "machine"
    here.mkdir()
    for name, script in _PROGRAMS.items():
        (here / name).write_text(f"#!/bin/sh\nHERE={here}\n{script}\n")
        (here / name).chmod(0o755)
    (here / "policy.yaml").write_text("{}")
    monkeypatch.setenv("PATH", f"{here}:{os.environ['PATH']}")
    settings = agent_settings(
        tmp_path / "agent",
        api_port=sqlite_api.settings.api_port,
        agent_policy=here / "policy.yaml",
    )
    keys = {role: Keyring(settings).create(role, role, by="test").key for role in KeyRole}
    settings.operator_key_file.parent.mkdir(exist_ok=True)
    settings.operator_key_file.write_text(OPERATOR_KEY)
    settings.secrets_file.write_text(f"shop: {SECRET}\n")
    report, token = CallHome.model_validate(sqlite_api.report("lab-1")), sqlite_api.add("lab-1")
    with sqlite_api.registry.write() as session:
        now = datetime.now(UTC)
        enrolment.call_home(session, token["token"], report, peer="127.0.0.1", now=now)
        pin_host_keys(settings, machines.get(session, "lab-1"))
    with (
        start_blocking_portal() as portal,
        portal.wrap_async_context_manager(assembled(settings)) as services,
    ):
        server = WebServer(services)
        server.start()
        yield Agent(services, portal, keys, here)
        server.stop()


def test_tabs_share_one_login_and_obey_roles_and_policy(agent: Agent) -> None:
    agent.log(f"the password is {SECRET}")
    with ExitStack() as stack:
        tabs = [stack.enter_context(agent.socket()) for _ in range(10)]
        first = [watch(tab, JOURNAL)[JOURNAL]["data"] for tab in tabs]
        assert "the password is [redacted]" == first[9]["rows"][0]["cells"]["message"]
        before = len(agent.calls())
        agent.log("later")
        seen = [receive_until(tab, lambda each: "later" in str(each)) for tab in tabs]
        assert len(agent.calls()) - before < len(tabs) / 2
        assert "tool" not in {each["kind"] for each in seen[0]}
        assert 1 == agent.calls().count("login")
        assert ["read_journal"] == agent.audited()

        assert 403 == agent.get(JOURNAL, KeyRole.VIEWER).status_code
        viewer = stack.enter_context(agent.socket(KeyRole.VIEWER))
        for path in JOURNAL, "/api/machines/../facts/journal/lab-1":
            assert 403 == request(viewer, type="watch", paths=[path])["problem"]["status"]

        for verdict, state in ("ask", "asks"), ("deny", "denied"):
            (agent.here / "policy.yaml").write_text(f"{verdict}: [{{tool: ssh, machine: lab-*}}]")
            last = receive_until(tabs[0], lambda each, s=state: f"'{s}'" in str(each))[-1]
            assert [] == last["data"]["rows"]
        machine_id = agent.get("/api/machines/lab-1").json()["id"]
        assert "denied" == agent.get(f"/api/facts/journal/{machine_id}").json()["state"]

    (agent.here / "policy.yaml").write_text("{}")
    found = agent.get(f"{JOURNAL}?text=LATER&unit=ssh").json()
    assert ["later"] == [row["cells"]["message"] for row in found["rows"]]
    assert "--unit=ssh" in agent.calls()[-1]
    assert "gültig" in agent.get(f"{JOURNAL}?unit=--root").json()["text"]["de"]
    assert 404 == agent.get("/api/facts/file/lab-1?path=/etc/hostname").status_code
