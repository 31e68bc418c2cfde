"""The same changes through the command line, the API and the agent. No worker runs."""

import asyncio
import json
from contextlib import closing
from typing import Annotated

import pytest
from fastapi.testclient import TestClient
from typer import Typer
from typer.testing import CliRunner

from agent_app.approvals.audit_outbox import AuditOutbox
from agent_app.errors import ChallengeFailed, ToolRefused
from agent_app.records import Origin
from agent_app.tools.undo import undo_steps
from catalogue import entries
from catalogue.audit_log import AuditLog
from catalogue.operation import Change, StateSteps, operation, refusal
from catalogue.parameters import Arg, Pinned
from catalogue.state import State
from cli.commands.audit import audit as show_audit
from cli.main import app
from clients.muster_api import MusterApi
from clients.prefect.client import Prefect
from fleet.base.messages import Text
from fleet.home.audit import Requester
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry import audit
from netboot.app import create_app
from standalone.base.errors import InvalidRequest
from tests.conftest import free_port
from tests.integration.agent_app.tools.test_operation_tools import (
    approve,
    ask,
    enrol,
    run_of,
    site,  # noqa: F401
)
from tests.integration.conftest import OPERATOR_KEY
from tests.support.agent import agent_settings, run_agent
from tests.support.agent_gate import ME

pytestmark = pytest.mark.timeout(900)
CLICK = ME.model_copy(update={"origin": Origin.PAGE})


def muster(settings, line, answer=""):
    return CliRunner().invoke(app, line, input=answer, env=settings.to_environment())


def post(api, path, **body):
    return api.http.post(f"/api/v1/changes/{path}", json=body, headers=api.as_operator)


def logged(settings, *fields):
    (command := Typer()).command()(show_audit)
    found = json.loads(CliRunner().invoke(command, "--json", env=settings.to_environment()).stdout)
    found = [each for each in found if each["action"] != "add_machine"]  # of the fixtures
    return [" ".join(each[name] for name in fields) for each in reversed(found)]


@operation("note", is_harmless=True, has_adapter=True)
def write_note(state: State, text: Annotated[str, Arg("A note.")], old: Pinned = "") -> StateSteps:
    """Replace a note."""
    path = state.settings.home / "note"
    if text == "all":
        raise refusal("group-reserved", group=text)
    actor = yield Change(Text("group-plan-add"), pins={"old": path.read_text()})
    path.write_text(text)
    return actor.result(old, "group-added", detail=text)


@pytest.fixture
def alone(sqlite_api, sqlite_url, tmp_path):
    """An agent's settings, with the API but without Prefect."""
    for name in ("lab-1", "lab-2", "db-1"):
        enrol(sqlite_api, name)
    (policy := tmp_path / "policy.yaml").write_text("{}")
    ports = {"api_port": sqlite_api.settings.api_port, "prefect_port": free_port()}
    made = agent_settings(
        tmp_path / "agent", site=tmp_path, database_url=sqlite_url, agent_policy=policy, **ports
    )
    made.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    made.operator_key_file.write_text(OPERATOR_KEY)
    return made


def test_musters_own_state_changes_at_once_without_prefect(alone, sqlite_api, monkeypatch):
    monkeypatch.setitem(entries._built_in(), write_note.name, write_note)
    sqlite_api.settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    sqlite_api.settings.operator_key_file.write_text(OPERATOR_KEY)
    (note := sqlite_api.settings.home / "note").write_text("first")
    assert "lab-1 is now in the group attic" in muster(alone, "group add attic --on lab-1").stdout
    assert "attic:" in (alone.inventory_dir / "machines.yaml").read_text()
    given = {"machine": "db-1", "group": "attic"}
    assert 200 == post(sqlite_api, "add_to_group", arguments=given).status_code
    assert 422 == post(sqlite_api, "add_to_group", arguments={"machine": 1}).status_code

    async def scene(stage):
        gate, api = stage.services.gate, stage.services.api
        asked = await approve(stage, await ask(stage, "put lab-1 and lab-2 into the group attic"))
        [undo] = await undo_steps(None, asked.tool, asked.arguments, approval=asked.id, api=api)
        assert "lab-2" == undo["arguments"]["machine"]
        assert "has left" in (await gate.call(undo["tool"], undo["arguments"], CLICK)).text
        assert "attic" not in (await api.machine("lab-2")).groups
        await gate.call("write_note", {"text": "second"}, CLICK)
        with pytest.raises(InvalidRequest, match="Gruppe"):
            await gate.call(
                "write_note", {"text": "all"}, CLICK.model_copy(update={"language": "de"})
            )
        alone.agent_policy.write_text("ask: [{tool: add_to_group}]")
        waiting = await gate.call("add_to_group", given, CLICK)
        await stage.services.approval_queue.deny(waiting.data["approval"], by="test")
        await gate.outbox.send(api)

    run_agent(alone, scene)
    late = post(sqlite_api, "write_note", arguments={"text": "third", "old": "first"})
    assert (422, "second") == (late.status_code, note.read_text())
    assert (
        "cli ok, api ok, chat ok, page ok, page ok, page refused, page denied, api refused"
    ) == ", ".join(logged(alone, "entrance", "outcome"))
    assert ["test test", f"{ME.requester} "] == logged(alone, "who", "approved_by")[2:4]


def test_an_api_key_can_change_only_musters_own_state(alone, sqlite_api):
    given = {"machine": "lab-1", "command": ["true"]}
    assert 403 == post(sqlite_api, "ssh", arguments=given, typed="lab-1").status_code
    allowed = """add_machine renew_token rename_machine remove_machine inspect_machine revoke_grants
        approve_enrolment approve_install approve_installs
        change_settings mute unmute dismiss set_limit remove_limit mute_room remove_room"""
    for each in entries.all_operations().values():
        if each.tool not in allowed.split():
            paths = each.tool, f"{each.tool}/preview"
            assert {403} == {post(sqlite_api, path).status_code for path in paths}, each.tool


def test_an_agent_with_another_key_changes_groups_by_a_flow(site, sqlite_api):  # noqa: F811
    sqlite_api.settings.operator_key_file.unlink()

    async def scene(stage):
        given = {"machine": "lab-1", "group": "attic"}
        return await stage.services.gate.call("add_to_group", given, CLICK)

    assert "add-to-group/add-to-group" == run_agent(site, scene).data["deployment"]


def test_the_api_drains_a_member_on_request(site, sqlite_api, monkeypatch):  # noqa: F811
    monkeypatch.setattr("catalogue.operation.Cluster.answering", lambda _: [])
    enrol(sqlite_api, "node-1", **{LABEL: "client"})
    assert "leaves the cluster:" in muster(site, "machine retire node-1 --plan").stdout
    assert "cluster" not in muster(site, "machine retire lab-1 --plan").stdout
    with closing(Prefect(site)) as client:
        made = create_app(sqlite_api.settings, sqlite_api.registry, client)
        api = TestClient(made, headers=sqlite_api.as_operator)
        assert "retired" == api.post("/api/v1/machines/lab-1/retire?drain=true").json()["state"]
        answer = api.post("/api/v1/machines/node-1/retire?drain=true")
        assert 202 == answer.status_code, answer.text
        run = client.run(api.get(answer.headers["Location"]).json()[0]["run"])
    assert ("retire-machine", "node-1") == (run.deployment, run.parameters["machine"])


def test_the_agents_reports_outlast_a_crash(alone, tmp_path):
    file = tmp_path / "outbox"
    file.write_text('{"at": "cut sho')
    AuditOutbox(str, file).add(Requester(who="anna", entrance="page").asks("ssh", "Run"))

    async def restart():
        api = MusterApi(alone)
        await AuditOutbox(str, file).send(api)
        await api.close()

    asyncio.run(restart())
    assert (["anna ssh"], "\n") == (logged(alone, "who", "action"), file.read_text())


def test_a_recovery_is_the_same_at_every_entrance(site, sqlite_api, prefect, monkeypatch):  # noqa: F811
    async def fake_answering(*_):
        return {"node-1"}

    monkeypatch.setattr("clients.cluster.recovery.answering", fake_answering)
    monkeypatch.setattr("cli.operation_run.follow", lambda *_, **__: None)
    for name in ("node-1", "node-2", "node-3"):
        enrol(sqlite_api, name, **{LABEL: "server"})
    preview = muster(site, "cluster recover --plan").stdout.strip()
    assert "node-2, node-3 must stay off" in preview
    assert [1, 0] == [muster(site, "cluster recover", each).exit_code for each in ("n\n", "y\n")]
    monkeypatch.setattr("cli.operation_run._has_terminal", lambda: True)
    assert [1, 0] == [muster(site, "cluster recover", x).exit_code for x in ("y\n", "cluster\n")]

    async def scene(stage):
        asked, queue = await ask(stage, "recover the cluster"), stage.services.approval_queue
        assert preview == asked.preview
        with pytest.raises(ChallengeFailed):
            await queue.approve(asked.id, by="test")
        with pytest.raises(ToolRefused):
            await queue.approve(asked.id, by="test", typed="cluster", origin=Origin.VOICE)
        run = await run_of(stage, await approve(stage, asked))
        await stage.services.gate.outbox.send(stage.services.api)
        return run.id

    prefect.set_state(run := run_agent(site, scene), "FAILED", "No leader")
    assert "chat failed" == logged(site, "entrance", "outcome")[-1]
    for state in "SCHEDULED", "COMPLETED":  # a retry on Prefect's page
        prefect.set_state(run, state)
    with closing(Prefect(site)) as client:
        for _ in range(2):
            AuditLog(site, sqlite_api.registry).add_run(client, client.run(run))
    assert (
        "cli denied, cli started, cli refused, cli started, chat failed, prefect ok"
    ) == ", ".join(logged(site, "entrance", "outcome"))
    *requests, retry = logged(site, "what")
    assert {retry.removeprefix("Retry: ")} == set(requests)


def test_the_log_is_bounded_and_has_no_secrets(registry, settings, monkeypatch):
    monkeypatch.setattr(audit, "MOST_KEPT", 2)
    monkeypatch.setattr(audit, "PRUNE_EVERY", 1)
    log = AuditLog(settings, registry)
    first = Requester(who="a\0", entrance="cli").asks("ssh", "Run login password=hunter22")
    log.store(first.ended("ok"))
    log.store(first.ended("failed", who="b"))
    for _ in range(4):
        log.store(Requester(who="viewer", entrance="mcp").asks("ssh", "Run").ended("refused"))
    with registry.read() as session:
        kept = audit.listing(session)
    assert ["viewer refused", "viewer refused", "a ok"] == [f"{e.who} {e.outcome}" for e in kept]
    assert "hunter22" not in repr(kept)
