"""What cannot be undone has the same preview, refusal and audit entry at every entrance.

The agent, the API, Prefect and restic are real. Nomad, SSH and the worker are fakes.
"""

import asyncio
import json
import threading
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from types import SimpleNamespace
from unittest.mock import AsyncMock, Mock

import pytest

from agent_app.errors import ChallengeFailed, ToolRefused
from agent_app.records import Origin
from catalogue import restores
from catalogue.entries import all_operations, operation_of_tool
from catalogue.operation import Risk
from clients.errors import ServiceUnreachable
from clients.prefect.failures import PREVIEW
from fleet.backups.repository import Repository, own_kit, write_kit
from fleet.cluster import upgrades, volumes
from fleet.cluster.credentials import folder_of
from fleet.cluster.jobs.plan_digest import DIGEST_ARTIFACT, digest_of
from fleet.machines.cluster_label import LABEL
from standalone.base.errors import InvalidRequest
from tasks.backups.save_volumes import store
from tests.integration.agent_app.tools.test_operation_tools import (
    approval_when,
    approve,
    enrol,
    run_of,
    site,  # noqa: F401
)
from tests.integration.catalogue.test_one_path import logged, muster
from tests.support.agent import run_agent
from tests.support.agent_gate import ME, until
from tests.support.backups import PASSWORD, FolderWithoutSsh, create_cheap_repository
from tests.support.cluster import ready_machine

pytestmark = pytest.mark.timeout(900)
STEP = upgrades.Step(program="nomad", version="1.11.3", servers=("node-1",), clients=())
PLAN = upgrades.Plan(current={"nomad": "1.10.5"}, targets={"nomad": "1.11.3"}, steps=(STEP,))


@dataclass(frozen=True)
class Case:
    command: str
    arguments: dict[str, str]
    shows: str
    name: str = "cluster"


CASES = {
    "restore_volume": Case("volume restore photos", {"volume": "photos"}, "notes stops", "node-1"),
    "restore_cluster": Case(
        "cluster restore {home}/backups/old.backup", {"backup": "old.backup"}, "job notes"
    ),
    "replace_machine": Case("machine replace node-2", {"machine": "node-2"}, "no leader", "node-2"),
    "flow_upgrade_cluster": Case("cluster upgrade", {}, "1.11.3"),
    "flow_recover_cluster": Case("cluster recover", {}, "must stay off"),
}


@pytest.fixture
def own(site, sqlite_api, monkeypatch):  # noqa: F811
    """The command line's settings. It shares the API's home, and the agent does not."""
    fakes = {
        "clients.cluster.recovery.answering": AsyncMock(return_value={"node-1"}),
        "clients.cluster.workload.snapshot": AsyncMock(side_effect=ServiceUnreachable("No leader")),
        "clients.cluster.backups.verify": Mock(),
        "catalogue.backups.previews.volume_placing.on_nomad": AsyncMock(
            return_value=[SimpleNamespace(job="notes")]
        ),
        "tasks.backups.volumes.folder.RemoteFolder.state": Mock(return_value="used"),
        "tasks.backups.volumes.folder.RemoteFolder.layout": Mock(
            return_value=SimpleNamespace(inner={})
        ),
        "cli.operation_run.follow": Mock(),
    }
    for name, fake in fakes.items():
        monkeypatch.setattr(name, fake)
    home = sqlite_api.settings.home
    (home / "backups").mkdir(parents=True)
    (home / "backups/old.backup").touch()
    return type(site).model_validate(site.model_dump(exclude_unset=True) | {"home": home})


@pytest.fixture
def fake_restore(monkeypatch):
    monkeypatch.setattr("clients.cluster.backups.restore", fake := AsyncMock())
    return fake


@pytest.fixture
def fake_worker(own, prefect):
    """It answers the check runs of an upgrade."""
    ended, text = threading.Event(), "\n".join(PLAN.sentences)
    artifacts = {"plan": text, upgrades.PLAN_ARTIFACT: PLAN.model_dump_json()}
    seen = {run["id"] for run in prefect.runs(tags={"all_": [PREVIEW]})}

    def work():
        while not ended.wait(0.3):
            for run in {run["id"] for run in prefect.runs(tags={"all_": [PREVIEW]})} - seen:
                seen.add(run)
                prefect.log(run, text)
                for key, data in (artifacts | {DIGEST_ARTIFACT: digest_of(PLAN.goal)}).items():
                    prefect.show(run, key, data, "")
                prefect.set_state(run, "COMPLETED")

    with ThreadPoolExecutor() as pool:
        working = pool.submit(work)
        yield
        ended.set()
        working.result()


def back_up_photos(settings, folder):
    (repository := folder / "restic").mkdir()
    create_cheap_repository(repository)
    write_kit(
        own_kit(settings), Repository(address=str(repository), password=PASSWORD, home_id="0" * 32)
    )
    folder_of(settings).mkdir(exist_ok=True)
    (folder_of(settings) / "node-1.volumes").write_text('{"photos": {"path": "/srv/photos"}}')
    (photos := folder / "photos").mkdir()
    (photos / "cake.jpg").write_text("cake")
    source = FolderWithoutSsh(settings, ready_machine("node-1", "192.0.2.1", ()), str(photos))
    store(settings, volumes.read(settings).choose("photos"), source)


def test_no_irreversible_flow_is_left_out():
    flows = [each for each in all_operations().values() if each.flow is not None and each.has_tool]
    assert set(CASES) == {each.tool for each in flows if each.risk is Risk.DESTRUCTIVE}


@pytest.mark.usefixtures("own")
def test_the_tool_that_removes_a_machine_takes_a_members_pins(site, sqlite_api):  # noqa: F811
    enrol(sqlite_api, "node-9", **{LABEL: "client"})

    async def scene(stage):
        called = await stage.services.gate.call("remove_machine", {"machine": "node-9"}, ME)
        return await approval_when(stage, called.data["approval"], lambda each: each.prepared)

    assert run_agent(site, scene).arguments["basis"].startswith("node-9:")


@pytest.mark.parametrize("tool", CASES)
def test_every_entrance_agrees(tool, own, site, sqlite_api, prefect, request):  # noqa: F811
    case, entry, fixture = CASES[tool], operation_of_tool(tool), request.getfixturevalue
    fixture("fake_worker" if entry.has_plan_run else "fake_restore")
    patch = fixture("monkeypatch").setattr
    patch("cli.operation_run._has_terminal", lambda: True)
    patch(restores, "of_cluster", lambda *_: restores.of_members(["node-1"], ["notes"]))
    if tool == "replace_machine":
        patch("catalogue.cluster.previews.replacing.control_node", lambda _: None)
        patch("catalogue.cluster.previews.replacing._answers", lambda *_: False)
        patch("clients.cluster.voters.is_heard", AsyncMock(return_value=False))
        patch("clients.cluster.connection.answering", AsyncMock(return_value={"node-1"}))
    origins = [Origin.PAGE, *([] if entry.by_hand else [Origin.CHAT, Origin.VOICE, Origin.MCP])]
    callers = [ME.model_copy(update={"origin": each}) for each in origins]

    def command(flags="", answer=""):
        return muster(own, f"{case.command.format(home=own.home)} {flags}", answer)

    def at_the_terminal():
        for name in ("node-1", "node-2", "node-3"):
            enrol(sqlite_api, name, **{LABEL: "server"})
        if tool == "restore_volume":
            back_up_photos(own, fixture("tmp_path"))
        assert 1 == command(answer="y\n").exit_code
        done = command(answer=f"{case.name}\n")
        assert 0 == done.exit_code, (done.output, done.exception)
        return done.output

    refused = command("--yes")  # there is no cluster yet

    async def scene(stage):
        gate, queue, api = stage.services.gate, stage.services.approval_queue, stage.services.api
        for caller in callers:
            with pytest.raises(InvalidRequest):
                await gate.call(tool, case.arguments, caller)
        await gate.outbox.send(api)
        shown = await asyncio.to_thread(at_the_terminal)

        async def is_listed():
            return tool != "restore_volume" or (await api.backups()).listing.backups

        await until("the list of backups", is_listed, 120)
        for caller in callers:
            called = await gate.call(tool, case.arguments, caller)
            asked = await approval_when(stage, called.data["approval"], lambda each: each.prepared)
            assert case.shows in asked.preview
            assert asked.preview.partition("\n\nSHA-256")[0] in shown
            with pytest.raises(ChallengeFailed):
                await queue.approve(asked.id, by="test", typed="y")
            with pytest.raises(ToolRefused):
                await queue.approve(asked.id, by="test", typed=case.name, origin=Origin.VOICE)
            assert case.name == asked.challenge
            assert entry.name == (await run_of(stage, await approve(stage, asked))).deployment
        await gate.outbox.send(api)

    run_agent(site, scene)
    entrances, count = ["cli", *origins], 1 + len(origins)
    assert [*entrances, "cli", *entrances] == logged(own, "entrance")
    [refusal] = set(logged(own, "outcome", "action", "what", "detail")[:count])
    assert (1, "refused") == (refused.exit_code, refusal.split()[0])
    assert 1 == len(set(logged(own, "action", "what")[count:]))
    assert set(logged(own, "outcome")[-count:]) <= {"started", "ok"}
    first, *others = [prefect.run(run)["parameters"] for run in logged(own, "run") if run]
    # This agent has a home of its own, and so no state to pin.
    assert [{k: v for k, v in first.items() if k != "basis"}] * len(others) == others
    assert (digest_of(PLAN.goal) if entry.has_plan_run else None) == first.get("digest")


def test_a_broken_cluster_is_restored_from_any_file(own, sqlite_api, fake_restore, tmp_path):
    enrol(sqlite_api, "node-1", **{LABEL: "server"})
    (file := tmp_path / "from a stick").touch()
    assert "running jobs failed" in muster(own, f"cluster restore '{file}' --plan").stdout
    assert 1 == muster(own, f"cluster restore '{file}'", "n\n").exit_code
    fake_restore.assert_not_awaited()
    done = muster(own, f"cluster restore '{file}' --yes --json")
    assert {"file": str(file), "rollback": None} == json.loads(done.stdout)
    assert file == fake_restore.await_args.args[2]


@pytest.mark.parametrize(("command", "code"), [("uptime", 0), ("rm x", 1)])
def test_only_a_destructive_command_needs_a_name(command, code, own, monkeypatch):
    monkeypatch.setattr("cli.operation_run._has_terminal", lambda: True)
    assert code == muster(own, f"exec --on lab-1 -- {command}", "y\n").exit_code
