"""Flows as tools, on a real Prefect server: made from schemas, asked for, watched, told once."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import httpx
import pytest

from agent_app.errors import ToolFailed, ToolRefused
from agent_app.records import ApprovalState, Caller
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.machines.operations import OperationTools
from agent_app.tools.runs.flows import FlowTools
from agent_app.tools.runs.run_tools import RunTools
from catalogue.entries import all_operations
from catalogue.operation import Risk
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from standalone.base.errors import InvalidRequest
from tests.support.agent_gate import ME, Room, open_room, until
from tests.support.agent_prefect import PrefectStage, entry_of

State = ApprovalState


@pytest.fixture(scope="module")
def stage(prefect: PrefectStage) -> PrefectStage:
    return prefect


@dataclass
class Flows:
    """A room whose tools reach Prefect."""

    room: Room
    prefect: AsyncPrefect
    watcher: RunWatcher
    tools: FlowTools

    @property
    def told(self) -> list[str]:
        return [text for _, text, _ in self.room.told]

    async def approved(self, name: str, arguments: Any, typed: str | None = None) -> str:
        """The run that an approved call makes or is about."""
        approval = await self.room.asked(name, arguments)
        await self.room.approval_queue.approve(approval.id, by="local", typed=typed)
        done = await self.room.state(approval.id, State.DONE)
        link = (done.result or "").splitlines()[-1]
        return link.rsplit("/", 1)[-1]

    async def hears(self, part: str) -> str:
        """What was told with `part` in it, once it was told."""

        async def look() -> str | None:
            return next((text for text in self.told if part in text), None)

        return await until(f"{part!r} in {self.told}", look, 20)


@asynccontextmanager
async def flows(home: Path, stage: PrefectStage, **more: Any) -> AsyncIterator[Flows]:
    """A room with the flows' tools and a watcher that runs."""
    async with open_room(home, [], prefect_port=stage.settings.prefect_port, **more) as room:
        prefect = AsyncPrefect(room.settings)

        async def tell(conversation: str, text: str, meta: dict[str, Any]) -> None:
            room.told.append((conversation, text, meta))

        watcher = RunWatcher(room.store, room.hub, prefect, tell, room.settings, redact=room.redact)
        api = MusterApi(room.settings)
        await api.close()
        # The API knows no machine, and so no group either.
        transport = httpx.MockTransport(lambda _: httpx.Response(200, json=[]))
        api.http = httpx.AsyncClient(transport=transport, base_url="http://api")
        tools = FlowTools(prefect, watcher, api, room.settings)
        await tools.refresh(room.gate)
        entries = [e for e in all_operations().values() if e.flow is not None and e.has_tool]
        catalogue = OperationTools(api, prefect, watcher, room.settings)
        room.gate.offer("catalogue", map(catalogue.tool, entries))
        room.gate.offer("runs", RunTools(prefect, watcher, room.settings).tools())
        await watcher.start()
        try:
            yield Flows(room, prefect, watcher, tools)
        finally:
            await watcher.stop()
            await prefect.close()
            await api.close()


def doing(home: Path, stage: PrefectStage, work: Any, **more: Any) -> Any:
    """What `work(flows)` gives."""

    async def go() -> Any:
        async with flows(home, stage, **more) as made:
            return await work(made)

    return asyncio.run(go())


def test_deployments_become_tools_by_their_tags(stage, tmp_path):
    """Names, risks and parameters are the deployments'; without a tag of ours it is no tool."""

    async def work(made: Flows) -> None:
        tools = made.room.gate.tools
        offered = {name for name in tools if name.startswith("flow_")}
        assert {
            "flow_add_model",
            "flow_backup_cluster",
            "flow_backup_home",
            "flow_check_backup",
            "flow_bootstrap_agent",
            "flow_build_cluster",
            "flow_build_llama_cpp",
            "flow_build_netboot_assets",
            "flow_check_cluster",
            "flow_deploy_expert",
            "flow_place_experts",
            "flow_provision_machine",
            "flow_recover_cluster",
            "flow_run_playbook",
            "flow_serve_model",
            "flow_setup_backup",
            "flow_stop_model",
            "flow_upgrade_cluster",
            "flow_wipe_machine",
        } == offered
        playbook = tools["flow_run_playbook"]
        assert {"limit", "playbook", "tags", "check"} < set(playbook.parameters["properties"])
        assert Risk.WRITE is playbook.risk({"check": False})
        assert Risk.READ is playbook.risk({"check": True})
        assert Risk.DESTRUCTIVE is tools["flow_wipe_machine"].risk({})
        for arguments, told in [
            ({"limit": ""}, "limit"),
            ({"tags": ["a b"]}, "tags.0"),
            ({"check": "yes"}, "check must be true or false"),
            ({"anything": 1}, "anything: there is no such field"),
        ]:
            with pytest.raises(InvalidRequest, match=told):
                await made.room.gate.call("flow_run_playbook", arguments, ME)
        with pytest.raises(ToolRefused, match="how must be one of quick, slow"):
            await made.room.gate.call("flow_wipe_machine", {"machine": "a", "how": "x"}, ME)

    doing(tmp_path, stage, work)


def test_nothing_is_asked_that_needs_a_missing_cluster(stage, tmp_path):
    """A yes could not help, so the owner hears at once what is missing."""

    async def work(made: Flows) -> None:
        for tool, given in (
            ("flow_place_experts", {}),
            ("flow_deploy_expert", {"name": "web"}),
        ):
            with pytest.raises(InvalidRequest, match="needs a cluster"):
                await made.room.gate.call(tool, given, ME)
        assert [] == await made.room.approval_queue.recent()

    doing(tmp_path, stage, work)


def test_a_run_is_asked_for_started_watched_and_its_end_told_once(stage, tmp_path):
    """Ask, approve, link at once; states and progress as signals; one notice at the end."""

    async def work(made: Flows) -> None:
        run_id = await made.approved("flow_provision_machine", {"machine": "lab-1"})
        run = await asyncio.to_thread(stage.run, run_id)
        assert {"machine": "lab-1"} == run["parameters"]
        approvals = await made.room.approval_queue.recent()
        assert approvals[0].id == run["idempotency_key"]
        await asyncio.to_thread(stage.set_state, run_id, "RUNNING")
        await asyncio.to_thread(stage.progress, run_id, 40.0)

        async def look() -> bool:
            return any(
                (s.data["state"], s.data["progress"]) == ("RUNNING", 40.0)
                for s in made.room.signals("run")
            )

        await until("the progress", look, 20)
        await asyncio.to_thread(stage.show, run_id, "recap", "| a |", "ok 31, changed 0")
        await asyncio.to_thread(stage.set_state, run_id, "COMPLETED")
        link = made.room.settings.flow_run_url(run_id)
        assert "lab-1 is ready. Nothing had to change." == await made.hears("is ready")
        assert link == made.room.told[-1][2]["link"]
        await made.watcher.look()
        assert 1 == sum("is ready" in text for text in made.told)
        assert ("COMPLETED", 100.0) == (
            made.room.signals("run")[-1].data["state"],
            made.room.signals("run")[-1].data["progress"],
        )

    doing(tmp_path, stage, work)


def test_a_check_runs_unasked_and_its_diff_is_told(stage, tmp_path):
    """Check mode is a read; the end brings the diff, marked as foreign text."""

    async def work(made: Flows) -> None:
        result = await made.room.gate.call(
            "flow_run_playbook", {"limit": "lab-1", "check": True}, ME
        )
        run_id = result.data["run"]
        assert made.room.settings.flow_run_url(run_id) == result.link
        await asyncio.to_thread(stage.show, run_id, "changes", "+ a line", "1 would change")
        await asyncio.to_thread(stage.set_state, run_id, "COMPLETED")
        text = await made.hears("The check of lab-1 is done")
        assert "nothing was changed" in text
        assert "+ a line" in text
        assert made.room.told[-1][2]["untrusted"]

    doing(tmp_path, stage, work)


def test_a_failure_is_told_explained_and_retried(stage, tmp_path):
    """The notice has task and reason; explain has states, step, log and entry; retry asks."""

    async def work(made: Flows) -> None:
        made.room.settings.home.mkdir(exist_ok=True)
        run_id = await made.approved("flow_run_playbook", {"limit": "lab-1"})
        todo = made.room.settings.todo_file
        todo.write_text(f"# TODO\n\n{entry_of(run_id, 'No space left')}", encoding="utf-8")
        await asyncio.to_thread(stage.log, run_id, "fatal: lab-1: No space left", "token=abcdefgh")
        await asyncio.to_thread(stage.set_state, run_id, "RUNNING")
        await asyncio.to_thread(stage.set_state, run_id, "FAILED", "PlaybookFailed: it failed")
        text = await made.hears("failed")
        assert (
            "The playbook run on lab-1 failed: Install packages: No space left. I have noted"
            in text
        )
        for arguments in ({"run": run_id}, {"run": run_id[:8]}, {"machine": "lab-1"}):
            result = await made.room.gate.call("explain_run", arguments, ME)
            assert result.untrusted
            assert run_id == result.data["run"]["id"]
        for part in ("Running", "Failed", "Why: PlaybookFailed", "No space left", "token=[reda"):
            assert part in result.whole
        listed = await made.room.gate.call("list_runs", {"state": "failed"}, ME)
        assert run_id in [run["id"] for run in listed.data["runs"]]
        assert run_id == await made.approved("retry_run", {"run": "last"})
        assert "SCHEDULED" == (await asyncio.to_thread(stage.run, run_id))["state_type"]
        await asyncio.to_thread(stage.set_state, run_id, "COMPLETED")
        await made.hears("The playbook run on lab-1 is done")

    doing(tmp_path, stage, work)


def test_a_run_that_muster_starts_again_waits_and_its_result_is_told(stage, tmp_path):
    """It crashed before it began, so the reconciler retries it. The third such crash is final."""

    async def crash(run_id: str) -> None:
        await asyncio.to_thread(stage.set_state, run_id, "PENDING")
        await asyncio.to_thread(stage.set_state, run_id, "CRASHED", "HTTPStatusError: 503")

    async def work(made: Flows) -> None:
        run_id = await made.approved("flow_run_playbook", {"limit": "lab-5"})
        await crash(run_id)
        await made.hears("The playbook run on lab-5 is waiting to start")
        await made.prefect.retry(run_id)
        await asyncio.to_thread(stage.set_state, run_id, "COMPLETED")
        await made.hears("The playbook run on lab-5 is done")
        assert "HTTPStatusError" not in str(made.told)
        hopeless = await made.approved("flow_run_playbook", {"limit": "lab-6"})
        for _ in range(3):
            await crash(hopeless)
        await made.hears("The playbook run on lab-6 failed")

    doing(tmp_path, stage, work)


def test_simultaneous_requests_do_not_find_prefects_database_locked(stage):
    """Each reads the deployment and then writes a run, in one SQLite transaction."""
    deployment = stage.api("GET", "/deployments/name/place-experts/place-experts")["id"]
    url = f"{stage.settings.prefect_url}/api/deployments/{deployment}/create_flow_run"

    async def create_runs() -> list[httpx.Response]:
        async with httpx.AsyncClient(trust_env=False, timeout=60) as http:
            return await asyncio.gather(*(http.post(url, json={}) for _ in range(20)))

    responses = asyncio.run(create_runs())
    for created in (each for each in responses if each.is_success):
        stage.api("DELETE", f"/flow_runs/{created.json()['id']}")
    assert [201] * 20 == [each.status_code for each in responses]


def test_what_last_means_is_fixed_when_it_is_asked(stage, tmp_path):
    """A retry of "the last run" is about the run that was last when the owner was asked."""

    async def work(made: Flows) -> None:
        first = await made.approved("flow_run_playbook", {"limit": "old-1"})
        await asyncio.to_thread(stage.set_state, first, "FAILED")
        approval = await made.room.asked("retry_run", {"run": "last"})
        assert (first, "old-1") == (approval.arguments["run"], approval.arguments["machine"])
        assert approval.title.startswith("Retry: ")
        assert "old-1" in approval.title
        second = await made.approved("flow_run_playbook", {"limit": "new-1"})
        await asyncio.to_thread(stage.set_state, second, "FAILED")
        await made.room.approval_queue.approve(approval.id, by="local")
        await made.room.state(approval.id, State.DONE)
        assert "SCHEDULED" == (await asyncio.to_thread(stage.run, first))["state_type"]
        assert "FAILED" == (await asyncio.to_thread(stage.run, second))["state_type"]

    doing(tmp_path, stage, work)


def test_a_run_is_cancelled_after_asking(stage, tmp_path):
    """The cancellation is told; what has ended cannot be cancelled."""

    async def work(made: Flows) -> None:
        run_id = await made.approved("flow_run_playbook", {"limit": "lab-2"})
        assert run_id == await made.approved("cancel_run", {"machine": "lab-2"})
        state = (await asyncio.to_thread(stage.run, run_id))["state_type"]
        if state == "CANCELLING":
            await asyncio.to_thread(stage.set_state, run_id, "CANCELLED")
        await made.hears("on lab-2 was cancelled")
        with pytest.raises(InvalidRequest, match="has ended already"):
            await made.room.gate.call("cancel_run", {"run": run_id}, ME)

    doing(tmp_path, stage, work)


def test_what_destroys_wants_its_name_and_is_never_retried(stage, tmp_path):
    """The challenge is the machine; retry refuses, because it would not ask for the name."""

    async def work(made: Flows) -> None:
        run_id = await made.approved("flow_wipe_machine", {"machine": "lab-3"}, typed="lab-3")
        await asyncio.to_thread(stage.set_state, run_id, "COMPLETED")
        with pytest.raises(ToolRefused, match="destroys something"):
            await made.room.gate.call("retry_run", {"run": run_id}, ME)
        assert "COMPLETED" == (await asyncio.to_thread(stage.run, run_id))["state_type"]

    doing(tmp_path, stage, work)


def test_the_same_approval_gives_the_same_run(stage, tmp_path):
    """However often the call is made with it: this is what makes it safe after a crash."""

    async def work(made: Flows) -> None:
        tool = made.room.gate.tools["flow_run_playbook"]
        caller = ME.model_copy(update={"approval": "an-approvals-id"})
        made_runs = {
            (await tool.run({"limit": "lab-4", "check": False}, caller)).data["run"]
            for _ in range(3)
        }
        assert 1 == len(made_runs)
        without = [await tool.run({"limit": "lab-4", "check": False}, ME) for _ in range(2)]
        assert 2 == len({result.data["run"] for result in without})

    doing(tmp_path, stage, work)


def test_an_end_is_told_once_though_the_agent_was_away(stage, tmp_path):
    """A run ends between two agents: the next one tells it, the one after that does not."""

    async def start(made: Flows) -> str:
        return await made.approved("flow_run_playbook", {"limit": "lab-5"})

    async def told(made: Flows) -> list[str]:
        await until("nothing left", lambda: _nothing_left(made), 20)
        return [text for text in made.told if "lab-5 is done" in text]

    run_id = doing(tmp_path, stage, start)
    stage.set_state(run_id, "COMPLETED")
    assert ["The playbook run on lab-5 is done."] == doing(tmp_path, stage, told)
    assert [] == doing(tmp_path, stage, told)


async def _nothing_left(made: Flows) -> bool:
    return not await made.watcher.watched()


def test_a_run_that_is_gone_is_told(stage, tmp_path):
    """Deleted in Prefect: after some looks the conversation learns it, and the watch ends."""

    async def work(made: Flows) -> None:
        run_id = await made.approved("flow_run_playbook", {"limit": "lab-6"})
        await asyncio.to_thread(stage.api, "DELETE", f"/flow_runs/{run_id}")
        await made.hears("its run was deleted in Prefect")
        assert [] == await made.watcher.watched()

    doing(tmp_path, stage, work)


def test_unknown_runs_are_named(stage, tmp_path):
    """A wrong id, and a machine without runs, are said before anybody is asked."""

    async def work(made: Flows) -> None:
        for arguments in ({"run": "ffffffff"}, {"machine": "nobody"}, {"run": "no such name"}):
            with pytest.raises(ToolFailed, match="There is no run"):
                await made.room.gate.call("retry_run", arguments, ME)
        assert [] == await made.room.approval_queue.open()

    doing(tmp_path, stage, work)


def test_prefect_may_be_away_while_a_call_is_approved(stage, tmp_path):
    """The approved call waits, is run once when Prefect is back, and its end is told."""

    async def work(made: Flows) -> None:
        approval = await made.room.asked("flow_run_playbook", {"limit": "lab-7"})
        watched = await made.approved("flow_run_playbook", {"limit": "lab-8"})
        await asyncio.to_thread(stage.stop)
        await made.room.approval_queue.approve(approval.id, by="local")
        await made.room.state(approval.id, State.RUNNING)

        async def away() -> bool:
            return not made.watcher.reachable

        await until("the watcher's notice of it", away, 20)
        with pytest.raises(Exception, match="Prefect is unreachable"):
            await made.room.gate.call("list_runs", {}, ME)
        await asyncio.to_thread(stage.start)

        async def done() -> bool:
            return (await made.room.approval_queue.get(approval.id)).state is State.DONE

        await until("the run", done, 60)
        runs = await asyncio.to_thread(stage.runs, name={"any_": ["lab-7"]})
        assert [approval.id] == [run["idempotency_key"] for run in runs]
        for run_id in (watched, runs[0]["id"]):
            await asyncio.to_thread(stage.set_state, run_id, "COMPLETED")
        await until("both ends", lambda: _both(made), 60)

    async def _both(made: Flows) -> bool:
        return all(any(f"{m} is done" in t for t in made.told) for m in ("lab-7", "lab-8"))

    doing(tmp_path, stage, work)


def test_a_caller_who_goes_away_leaves_the_run(stage, tmp_path):
    """A turn cancelled in the middle of starting a check: the run is made and watched."""

    async def work(made: Flows) -> None:
        caller = Caller(conversation="main", turn="t", requester="local")
        arguments = {"limit": "lab-9", "check": True}
        turn = asyncio.create_task(made.room.gate.call("flow_run_playbook", arguments, caller))

        async def begun() -> bool:
            return bool(made.room.signals("tool"))

        await until("the beginning", begun)
        turn.cancel()

        async def is_watched() -> bool:
            return any(run.name == "lab-9" for run in await made.watcher.watched())

        await until("the run", is_watched)

    doing(tmp_path, stage, work)
