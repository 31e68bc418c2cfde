"""Only operators read the text and the output of commands, wherever a run has stored it."""

import json
import re
from collections.abc import Iterator
from contextlib import ExitStack, closing
from dataclasses import asdict
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx
import pytest
from anyio.from_thread import start_blocking_portal

from agent_app.assembly import assembled
from agent_app.web_server import WebServer
from clients.prefect.client import Prefect
from clients.ssh.shell import CommandResult
from fleet.home import todo
from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings
from fleet.machines.operations.results import RESULTS, MachineResult
from fleet.machines.registry import events
from standalone.base.remote_text import show_command
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.agent import agent_settings
from tests.support.agent_prefect import PrefectStage
from tests.support.live_socket import open_socket, watch
from tests.support.waiting import wait_for

DONE = CommandResult(exit_code=1, stdout="walrus one\nwalrus two", stderr="a\nwalrus", cut=False)
COMMAND = ["report", "--header", "narwhal: narwhal"]
RESULT = MachineResult(
    machine="lab-1", status="failed", outcome="failed", detail=DONE.failure, **asdict(DONE)
)


@pytest.fixture
def agent(sqlite_api: Api, prefect: PrefectStage, tmp_path: Path) -> Iterator[Settings]:
    ports = {
        "api_port": sqlite_api.settings.api_port,
        "prefect_port": prefect.settings.prefect_port,
    }
    settings = agent_settings(tmp_path / "agent", **ports)
    settings.operator_key_file.parent.mkdir(parents=True)
    settings.operator_key_file.write_text(OPERATOR_KEY)
    with (
        start_blocking_portal() as portal,
        portal.wrap_async_context_manager(assembled(settings)) as services,
    ):
        server = WebServer(services)
        server.start()
        yield settings
        server.stop()


@pytest.fixture
def run(sqlite_api: Api, prefect: PrefectStage, agent: Settings) -> Iterator[str]:
    """The records that a failed `run-command` leaves."""
    added, now = sqlite_api.add("lab-1"), datetime.now(UTC)
    sqlite_api.call_home(added["token"], sqlite_api.report("lab-1"))
    deployment = prefect.api("GET", "/deployments/name/run-command/run-command")["id"]
    body = {"parameters": {"machines": ["lab-1"], "command": COMMAND}}
    run = prefect.api("POST", f"/deployments/{deployment}/create_flow_run", body)["id"]
    rows = [RESULT.model_dump()]
    table = {"key": RESULTS, "type": "table", "data": json.dumps(rows), "flow_run_id": run}
    prefect.api("POST", "/artifacts/", table)
    prefect.log(run, RESULT.sentence())
    prefect.set_state(run, "FAILED", f"Failed on lab-1: {RESULT.detail}")
    work = f"run-command {show_command(COMMAND)}"
    with sqlite_api.registry.write() as session:
        events.record(
            session,
            at=now,
            kind="operation-started",
            message=f"{work}, asked by owner",
            machine_id=added["machine_id"],
            data={"operation": "run-command", "requested_by": "owner"},
        )
        events.record(
            session,
            at=now,
            kind="operation-finished",
            message=RESULT.sentence(),
            machine_id=added["machine_id"],
            data={"result": rows[0]},
        )
    flow, step = work.replace(" ", ":"), f"{work} (run)"
    entry = todo.Entry(now, flow, "lab-1", step, RESULT.detail, run, 1, "", DONE.stderr)
    for settings in agent, sqlite_api.settings:  # here each has a home of its own
        todo.update(settings.todo_file, [entry])
    wait_for("the log", lambda: "walrus" in str(prefect.api("POST", "/logs/filter", _logs_of(run))))
    yield run
    prefect.api("DELETE", f"/flow_runs/{run}")


def _logs_of(run: str) -> dict[str, Any]:
    return {"logs": {"flow_run_id": {"any_": [run]}}}


def everything_read_by(role: KeyRole, agent: Settings, run: str) -> dict[str, str]:
    """The responses of each route, watched path and tool that mentions the run."""
    key = Keyring(agent).create(role, role, by="test", logs=True).key
    paths = [
        f"/api/{path}"
        for path in (
            "machines/lab-1/timeline",
            "runs",
            f"runs/{run}",
            "todo",
            "status",
            "conditions",
        )
    ]
    tools = {
        "machine": {"machine": "lab-1"},
        "timeline": {"machine": "lab-1"},
        "todo": {},
        "explain_run": {"run": run},
        "query_fleet": {"events": "failed"},
    }
    with open_socket(agent.agent_url, key) as socket:
        read = {f"watch {path}": str(data) for path, data in watch(socket, *paths).items()}
    headers = {"Authorization": f"Bearer {key}", "Accept": "application/json, text/event-stream"}
    with httpx.Client(
        base_url=agent.agent_url, headers=headers, trust_env=False, timeout=60
    ) as http:
        read |= {path: http.get(path).text for path in paths}
        for name, arguments in tools.items():
            read[name] = http.post(f"/api/tools/{name}", json={"arguments": arguments}).text
            call = {"method": "tools/call", "params": {"name": name, "arguments": arguments}}
            read[f"mcp {name}"] = http.post("/mcp", json={"jsonrpc": "2.0", "id": 1} | call).text
        read["chat"] = http.post("/api/chat", json={"text": "why did the last run fail"}).text
        read["conversation"] = http.get("/api/conversations/main/messages").text
        search = {"arguments": {"about": "walrus"}}
        found = http.post("/api/tools/query_fleet", json=search).json()["data"]["count"]
    assert (role is KeyRole.OPERATOR) == bool(found)
    return read


def test_a_viewer_sees_only_that_a_command_failed(agent: Settings, run: str) -> None:
    operators = everything_read_by(KeyRole.OPERATOR, agent, run)
    assert [] == [way for way, text in operators.items() if "walrus" not in text]
    assert {"query_fleet", "mcp query_fleet"} >= {
        way for way, text in operators.items() if "narwhal" not in text
    }
    viewers = everything_read_by(KeyRole.VIEWER, agent, run)
    assert {} == {way: text for way, text in viewers.items() if re.search("walrus|narwhal", text)}
    assert [] == [way for way, text in viewers.items() if "Exit code 1." not in text]


def test_a_viewer_sees_no_scheduled_command(agent: Settings, prefect: PrefectStage) -> None:
    step = {"tool": "ssh", "arguments": {"machine": "lab-1", "command": COMMAND}}
    given = {"run-command": {"command": COMMAND}, "run-plan": {"steps": [step]}}
    with closing(Prefect(prefect.settings)) as client, ExitStack() as made:
        for flow, parameters in given.items():
            values = parameters | {"machines": ["lab-1"]}
            schedule = client.create_schedule(f"{flow}/{flow}", values, "0 3 1 1 *", key=flow)
            made.callback(client.cancel_schedule, schedule)
        for role in KeyRole.OPERATOR, KeyRole.VIEWER:
            key = Keyring(agent).create(role, role, by="test").key
            headers = {"Authorization": f"Bearer {key}"}
            with httpx.Client(base_url=agent.agent_url, headers=headers, trust_env=False) as http:
                listed = http.get("/api/schedules", timeout=60).text
                told = http.post("/api/tools/list_schedules", json={"arguments": {}}).text
            for text in listed, told:
                assert "run-plan" in text
                assert (role is KeyRole.OPERATOR) == ("narwhal" in text)
