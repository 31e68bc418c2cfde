"""Tools `ansible`, `provision` and those about the fleet: the real API and a real Prefect."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import pytest

from agent_app.approvals.policy import Policy, Rule
from agent_app.errors import ToolRefused
from agent_app.records import ApprovalState
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.machines.registry import RegistryTools
from agent_app.tools.runs.ansible import AnsibleTools
from agent_app.tools.runs.playbooks import Playbooks
from clients.errors import NotFound, Refused, ServiceUnreachable
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from tests.conftest import free_port
from tests.integration.conftest import OPERATOR_KEY
from tests.support.agent_gate import ME, Room, open_room, until
from tests.support.agent_prefect import PrefectStage

State = ApprovalState


@pytest.fixture(scope="module")
def stage(prefect: PrefectStage) -> PrefectStage:
    return prefect


@dataclass
class Fleet:
    """A room whose tools reach the API and Prefect, and the worker's part."""

    room: Room
    api: MusterApi
    stage: PrefectStage

    async def run_called(self, name: str) -> dict[str, Any]:
        """The newest run of that name, once it is there."""

        async def look() -> Any:
            return await asyncio.to_thread(self.stage.runs, name={"any_": [name]})

        return (await until(f"a run {name!r}", look, 30))[0]

    async def finish(self, run_id: str, state: str = "COMPLETED", **artifacts: str) -> None:
        """What a worker reports at the end of a run."""
        for key, text in artifacts.items():
            await asyncio.to_thread(self.stage.show, run_id, key, text, f"about {key}")
        await asyncio.to_thread(self.stage.set_state, run_id, state, "PlaybookFailed: it broke")


@asynccontextmanager
async def fleet(home: Path, stage: PrefectStage, api: Any, **more: Any) -> AsyncIterator[Fleet]:
    ports = {"prefect_port": stage.settings.prefect_port, "api_port": api.settings.api_port}
    async with open_room(home, [], **(ports | more)) as room:
        room.settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
        room.settings.operator_key_file.write_text(f"{OPERATOR_KEY}\n")
        prefect, client = AsyncPrefect(room.settings), MusterApi(room.settings)

        async def tell(conversation: str, text: str, meta: dict[str, Any]) -> None:
            room.told.append((conversation, text, meta))

        watcher = RunWatcher(room.store, room.hub, prefect, tell, room.settings)
        playbooks = Playbooks(prefect, room.settings, check_seconds=120)
        tools = AnsibleTools(playbooks, client, watcher, room.settings).tools()
        room.gate.offer("own", [*tools, *RegistryTools(client, room.settings).tools()])
        await watcher.start()
        try:
            yield Fleet(room, client, stage)
        finally:
            await room.runner.stop()
            await room.gate.close()
            await watcher.stop()
            await prefect.close()
            await client.close()


def doing(home: Path, stage: PrefectStage, api: Any, work: Any, **more: Any) -> Any:
    async def go() -> Any:
        async with fleet(home / "agent-home", stage, api, **more) as made:
            return await work(made)

    return asyncio.run(go())


def test_a_playbook_shows_its_diff_before_it_is_asked_for(stage, sqlite_api, tmp_path):
    """The check runs first and changes nothing; the approval holds its diff; then the real run."""
    sqlite_api.add("lab-1")

    async def work(made: Fleet) -> None:
        arguments = {"machine": "LAB-1", "tags": "base, docker"}
        result = await made.room.gate.call("ansible", arguments, ME)
        check = await made.run_called("lab-1 (check)")
        wanted = {"limit": "lab-1", "check": True, "tags": ["base", "docker"]}
        assert wanted == check["parameters"]
        await made.finish(check["id"], changes="```diff\n+PermitRootLogin no\n```")

        async def prepared() -> Any:
            approval = await made.room.approval_queue.get(result.data["approval"])
            return approval if approval.prepared else None

        approval = await until("the preview", prepared, 30)
        assert "+PermitRootLogin no" in approval.preview
        assert "about changes" in approval.preview
        await made.room.approval_queue.approve(approval.id, by="local")
        run = await made.run_called("lab-1")
        assert {"limit": "lab-1", "check": False, "tags": ["base", "docker"]} == run["parameters"]
        assert approval.id == run["idempotency_key"]

    doing(tmp_path, stage, sqlite_api, work)


def test_a_denied_preview_ends_its_run(stage, sqlite_api, tmp_path):
    """Who says no while Muster still looks does not leave a run that holds the machine."""
    sqlite_api.add("lab-9")

    async def work(made: Fleet) -> None:
        result = await made.room.gate.call("ansible", {"machine": "lab-9"}, ME)
        check = await made.run_called("lab-9 (check)")
        await made.room.approval_queue.deny(result.data["approval"], by="local")

        async def is_cancelled() -> bool:
            run = await asyncio.to_thread(made.stage.run, check["id"])
            return run["state_type"] in {"CANCELLING", "CANCELLED"}

        await until("the run's end", is_cancelled, 10)

    doing(tmp_path, stage, sqlite_api, work)


def test_a_check_that_fails_is_shown_as_such(stage, sqlite_api, tmp_path):
    """The owner sees the reason, and may decide all the same."""
    sqlite_api.add("lab-2")

    async def work(made: Fleet) -> None:
        asking = asyncio.create_task(made.room.asked("ansible", {"machine": "lab-2"}))
        check = await made.run_called("lab-2 (check)")
        await made.finish(check["id"], "FAILED", recap="| lab-2 | failed 1 |")
        approval = await asking
        assert "The check-mode run did not succeed: it broke" in approval.preview
        assert "| lab-2 | failed 1 |" in approval.preview

    doing(tmp_path, stage, sqlite_api, work)


def test_machines_are_those_of_the_registry(stage, sqlite_api, tmp_path):
    """Unknown names are refused with near ones, before anybody is asked; ids become names."""
    machine_id = sqlite_api.add("web-1")["machine_id"]
    token = sqlite_api.add("db-1")["token"]
    assert sqlite_api.call_home(token, sqlite_api.report("db-1")).is_success
    policy = Policy(deny=(Rule(machine="db-*"),), allow=(Rule(tool="ansible", machine="web-*"),))

    async def work(made: Fleet) -> None:
        call = made.room.gate.call
        for name in ("ansible", "provision"):
            with pytest.raises(NotFound, match=r"no machine 'wbe-1'.*Is it web-1"):
                await call(name, {"machine": "wbe-1"}, ME)
        with pytest.raises(ToolRefused, match="exactly one of machine and limit"):
            await call("ansible", {}, ME)
        with pytest.raises(ToolRefused, match="exactly one of machine and limit"):
            await call("ansible", {"machine": "web-1", "limit": "machines"}, ME)
        other = ME.model_copy(update={"turn": "clean"})
        made.room.gate.policy = policy
        db_id = (await made.api.machine("db-1")).id
        for denied in ("db-1", db_id, f"web-1,{db_id}", "machines"):
            with pytest.raises(ToolRefused, match="policy denies"):
                await call("ansible", {"limit": denied}, other)
        result = await call("ansible", {"machine": machine_id}, other)
        run = await asyncio.to_thread(stage.run, result.data["run"])
        assert "web-1" == run["parameters"]["limit"]
        assert [] == await made.room.approval_queue.open()

    doing(tmp_path, stage, sqlite_api, work)


def test_a_machine_that_never_called_is_provisioned_by_plan(stage, sqlite_api, tmp_path):
    """No check is possible, so the preview is the plan in words; the run is provision-machine."""
    sqlite_api.add("lab-3")

    async def work(made: Fleet) -> None:
        approval = await made.room.asked("provision", {"machine": "lab-3"})
        assert "run the whole playbook playbook.yaml on it" in approval.preview
        assert "has not called home yet" in approval.preview
        await made.room.approval_queue.approve(approval.id, by="local")
        run = await made.run_called("lab-3")
        assert {"machine": "lab-3"} == run["parameters"]
        await made.finish(run["id"], recap="x")

        async def told() -> bool:
            return any("lab-3 is ready." in text for _, text, _ in made.room.told)

        await until("the end", told, 20)

    doing(tmp_path, stage, sqlite_api, work)


def test_a_machine_that_called_is_provisioned_with_its_diff(stage, sqlite_api, tmp_path):
    """Plan and check-mode diff together."""
    token = sqlite_api.add("lab-4")["token"]
    sqlite_api.call_home(token, sqlite_api.report("lab-4"))

    async def work(made: Fleet) -> None:
        asking = asyncio.create_task(made.room.asked("provision", {"machine": "lab-4"}))
        check = await made.run_called("lab-4 (check)")
        await made.finish(check["id"], changes="+ hostname lab-4")
        preview = (await asking).preview
        assert "+ hostname lab-4" in preview
        assert "verify" in preview

    doing(tmp_path, stage, sqlite_api, work)


def test_a_restart_makes_a_lost_preview_anew(stage, sqlite_api, tmp_path):
    """The question stands while its check runs; the next agent asks Prefect again."""
    sqlite_api.add("lab-5")

    async def ask(made: Fleet) -> str:
        result = await made.room.gate.call("ansible", {"machine": "lab-5"}, ME)
        await made.run_called("lab-5 (check)")
        return result.data["approval"]

    approval_id = doing(tmp_path, stage, sqlite_api, ask)

    async def play(made: Fleet) -> None:
        # Its tool comes after the runner has begun, as with flows while Prefect is away.
        assert not (await made.room.approval_queue.get(approval_id)).prepared

        async def checks() -> Any:
            found = await asyncio.to_thread(stage.runs, name={"any_": ["lab-5 (check)"]})
            return found if len(found) > 1 else None

        newest = (await until("a second check", checks, 30))[0]
        await made.finish(newest["id"], changes="+ again")

        async def prepared() -> bool:
            return "+ again" in (await made.room.approval_queue.get(approval_id)).preview

        await until("the preview", prepared, 20)

    doing(tmp_path, stage, sqlite_api, play)


def test_the_fleet_is_told_in_short_lines(stage, sqlite_api, tmp_path):
    """Machines, one machine, its timeline, jobs and TODO.md; what machines wrote is marked."""
    token = sqlite_api.add("lab-6")["token"]
    sqlite_api.add("lab-7")
    hardware = {"cpu_model": "Intel Core 2 Duo", "cores": 2, "memory_bytes": 4 * 2**30}
    sqlite_api.call_home(token, sqlite_api.report("lab-6", hardware=hardware))

    async def work(made: Fleet) -> None:
        call = made.room.gate.call
        every = await call("machines", {}, ME)
        assert "- lab-7 has not joined yet" in every.text
        told = every.details or ""
        assert told.startswith("- lab-6: State: called-home; IP address: ")
        assert ["lab-6", "lab-7"] == [m["name"] for m in every.data["machines"]]
        assert not every.untrusted
        one = await call("machine", {"machine": "lab-6"}, ME)
        assert one.untrusted
        assert {"- CPU: Intel Core 2 Duo", "- Memory: 4 GB"} <= {*(one.details or "").splitlines()}
        assert one.data["machine"]["state"] == "called-home"
        (job,) = (await call("jobs", {"machine": "lab-6"}, ME)).data["jobs"]
        assert ("lab-6", "queued") == (job["machine_name"], job["state"])
        events = (await call("timeline", {"machine": "lab-6", "newest": 2}, ME)).data["events"]
        assert 2 == len(events)
        assert "Nothing needs you." == (await call("todo", {}, ME)).text
        with pytest.raises(NotFound, match=r"Is it lab-[67]"):
            await call("machine", {"machine": "lab-66"}, ME)

    doing(tmp_path, stage, sqlite_api, work)


def test_an_api_that_is_away_or_says_no_is_named(stage, sqlite_api, tmp_path):
    """Refused connections are Unreachable; a wrong key is the API's own words."""

    async def away(made: Fleet) -> None:
        with pytest.raises(ServiceUnreachable, match="The API is unreachable"):
            await made.room.gate.call("machines", {}, ME)
        assert not await made.api.healthy()

    async def wrong_key(made: Fleet) -> None:
        made.room.settings.operator_key_file.write_text("wrong")
        with pytest.raises(Refused, match="key is missing or unknown"):
            await made.room.gate.call("machines", {}, ME)

    doing(tmp_path, stage, sqlite_api, away, api_port=free_port())
    doing(tmp_path, stage, sqlite_api, wrong_key)
