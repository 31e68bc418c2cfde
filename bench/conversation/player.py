"""Plays dialogues with the whole agent: real gate, approvals, memory, tools, API and registry."""

import asyncio
import hashlib
import tempfile
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping
from contextlib import AsyncExitStack, asynccontextmanager, closing, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock, Mock, patch

import httpx

from agent_app.approvals.gate import Gate
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.models import Approval, ApprovalState, Risk, ToolResult
from agent_app.services import Services
from agent_app.tools.model import Tool, takes
from bench.conversation.fake_services import FakePrefect, fake_nomad
from bench.conversation.fake_ssh import fake_ssh
from bench.conversation.scoring import Dialogue, Reply, Step
from bench.conversation.simulated_fleet import SimulatedFleet
from catalogue.entries import all_operations, facts
from catalogue.inverses import PLAN_TOOL
from clients.muster_api import MusterApi
from clients.prefect.client import Prefect
from fleet.errors import MusterError
from fleet.registry.database import open_registry
from fleet.selection import select
from netboot.app import create_app
from tests.conftest import free_port
from tests.support.agent import Stage, agent_settings, meta_of, staged
from tests.support.meaning import embedding_cache

_FRESH = timedelta(seconds=60)
_SECONDS = 60
_MODEL_SECONDS = 900
# What the gate adds to a call, and what a step has in another form.
_NOT_ARGUMENTS = ("machine", "machines", "machine_id", "exclude", "force", "accept", "when", "tool")


class Player:
    """The owner's side of dialogues. Each begins with the same fleet and an empty memory."""

    def __init__(self, stage: Stage, fleet: SimulatedFleet, prefect: FakePrefect) -> None:
        self._stage, self._fleet, self._prefect = stage, fleet, prefect
        self._gate, self._queue = stage.services.gate, stage.services.approval_queue
        router = stage.services.router
        self._requests = [Mock(wraps=router.stream), Mock(wraps=router.complete)]
        router.stream, router.complete = self._requests
        self._has_changed = False

    async def play(self, dialogue: Dialogue) -> list[Reply]:
        await self._reset()
        conversation, replies = uuid.uuid4().hex, list[Reply]()
        for turn in dialogue.turns:
            replies.append(await self._say(turn.say, conversation))
            for approval in await self._waiting() if turn.approve else ():
                await self._approve(approval)
        return replies

    async def _reset(self) -> None:
        for approval in await self._queue.open():
            await self._queue.deny(approval.id, by="bench", told=True)
        memory = self._stage.services.memory
        for each in await memory.listing():
            await memory.forget(each.id)
        if self._has_changed or datetime.now(UTC) - self._fleet.reset_at > _FRESH:
            await _until(self._is_idle)
            self._fleet.reset()
            self._prefect.reset()
            self._has_changed = False

    async def _say(self, text: str, conversation: str) -> Reply:
        for each in self._requests:
            each.reset_mock()
        answer, signals = await self._stage.says(text, conversation)
        meta, calls = meta_of(signals), [each.data for each in signals if each.kind == "tool"]
        steps = [
            step
            for call in calls
            if call["state"] in {"started", "asks"}
            for step in self._steps(call["tool"], call["arguments"])
        ]
        changes = [step for step, is_change in steps if is_change]
        self._has_changed |= bool(changes) and any(call["state"] == "started" for call in calls)
        refused = [call for call in calls if call["state"] == "refused"]
        is_by_model = bool(meta.get("expert")) and "error" not in meta
        return Reply(
            text=answer,
            changes=changes,
            refused=[
                c["tool"] for c in refused if _is_change(self._gate, c["tool"], c["arguments"])
            ],
            looks=[step for step, is_change in steps if not is_change],
            waiting=[step for each in await self._waiting() for step in self._changes(each)],
            has_choices=bool(meta.get("choices")),
            is_understood=is_by_model or "intent" in meta,
            is_by_model=is_by_model,
            asked_model=any(each.called for each in self._requests),
        )

    async def _waiting(self) -> list[Approval]:
        async def are_prepared() -> bool:
            return all(each.prepared for each in await self._queue.open())

        await _until(are_prepared)
        return await self._queue.open()

    async def _approve(self, approval: Approval) -> None:
        self._has_changed = True
        prefect, create_run = self._stage.services.prefect, self._prefect.create_run

        # The agent checks the request once more before it starts the run, so change nothing sooner.
        def change_and_run(*arguments: Any, **more: Any) -> Awaitable[Any]:
            steps = self._steps(approval.tool, approval.arguments)
            self._prefect.results = [
                result
                for number, (step, is_change) in enumerate(steps, int(approval.tool == PLAN_TOOL))
                for result in (self._fleet.apply(step, number) if is_change else ())
            ]
            return create_run(*arguments, **more)

        with patch.object(prefect, "create_run", change_and_run):
            await self._queue.approve(approval.id, by="bench", typed=approval.challenge)
            await _until(self._is_idle)
        self._fleet.machines = self._fleet.listed()  # the API changes groups itself

    async def _is_idle(self) -> bool:
        return not (
            await self._queue.in_state(ApprovalState.APPROVED, ApprovalState.RUNNING)
            or await self._queue.untold()
            or await self._stage.services.watcher.watched()
        )

    def _changes(self, approval: Approval) -> list[Step]:
        return [s for s, is_change in self._steps(approval.tool, approval.arguments) if is_change]

    def _steps(self, tool: str, given: Mapping[str, Any]) -> list[tuple[Step, bool]]:
        """A call's steps, each with whether it changes something."""
        if tool == PLAN_TOOL:
            when = {"when": given["when"]} if "when" in given else {}
            calls = [(each["tool"], each.get("arguments", {}) | when) for each in given["steps"]]
            return [step for call in calls for step in self._steps(*call)]
        is_change, machines = _is_change(self._gate, tool, given), None
        if selection := given.get("machine") or given.get("target") or ("" if is_change else "all"):
            machines = frozenset(selection.split(","))
            with suppress(MusterError):  # a job, or a new name
                chosen = select(selection, self._fleet.machines, given.get("exclude", ""))
                machines = frozenset(each.name for each in chosen)
        arguments = {key: value for key, value in given.items() if key not in _NOT_ARGUMENTS}
        arguments |= {"later": True} if "when" in given else {}
        return [(Step(tool=tool, machines=machines, **arguments), is_change)]


def _is_change(gate: Gate, name: str, given: Mapping[str, Any]) -> bool:
    """Some facts need an approval, but they only look."""
    if name not in gate.tools or any(fact.tool == name for fact in facts().values()):
        return False
    try:
        return gate.tools[name].risk(given) is not Risk.READ
    except (LookupError, TypeError):  # a refused call may lack arguments
        return True


async def _until(condition: Callable[[], Awaitable[bool]]) -> None:
    async with asyncio.timeout(_SECONDS):
        while not await condition():
            await asyncio.sleep(0.01)


def add_fake_flow_tools(services: Services) -> None:
    """The simulated fleet has no backups, job files or check runs, so fake those flows' tools."""
    templates = services.matcher.actions
    actions = [
        *(each.action for each in Catalogue(templates).intents.values()),
        *templates.values(),
    ]
    for entry in all_operations().values():
        if entry.flow is not None and not entry.by_hand and entry.name != "recover-cluster":
            services.gate.tools.pop(entry.tool, None)
    for action in actions:
        if action.tool and action.tool not in services.gate.tools:
            names = [
                name for each in actions if each.tool == action.tool for name in each.arguments
            ]
            services.gate.tools[action.tool] = Tool(
                action.tool,
                action.tool.removeprefix("flow_").replace("_", " "),
                takes({name: {} for name in names}),
                AsyncMock(return_value=ToolResult(ok=True, text="Done.")),
                lambda given: Risk.READ if given.get("check") else Risk.WRITE,
            )


@asynccontextmanager
async def player(*experts: str) -> AsyncIterator[Player]:
    """A player with a trained agent, which learns nothing from the choices made."""
    async with AsyncExitStack() as stack:
        enter, key = stack.enter_context, uuid.uuid4().hex
        settings = agent_settings(
            Path(enter(tempfile.TemporaryDirectory(prefix="muster-bench-"))),
            *experts,
            embedder="auto",
            cache_dir=await asyncio.to_thread(embedding_cache),
            nomad_url=f"http://127.0.0.1:{free_port()}",
            first_token_timeout=_MODEL_SECONDS,
            api_keys=(hashlib.sha256(key.encode()).hexdigest(),),
        )
        settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
        settings.operator_key_file.write_text(key, encoding="utf-8")
        registry = enter(closing(open_registry(f"sqlite:///{settings.home}/registry.db")))
        fleet, prefect = SimulatedFleet(settings, registry), FakePrefect()
        api = create_app(settings, registry, enter(closing(Prefect(settings))))

        def in_process(**more: Any) -> httpx.AsyncClient:
            return httpx.AsyncClient(transport=httpx.ASGITransport(api), **more)

        enter(patch.object(MusterApi, "kind", staticmethod(in_process)))
        enter(patch("agent_app.conversation.meaning_model.MeaningModel.learn"))
        enter(patch("tests.support.agent.TURN_SECONDS", _MODEL_SECONDS if experts else _SECONDS))
        enter(fake_ssh(fleet))
        enter(fake_nomad(fleet))
        enter(prefect.patched())
        stage = await stack.enter_async_context(staged(settings))
        add_fake_flow_tools(stage.services)
        await stage.services.pipelines.understanding.model.prepare()
        yield Player(stage, fleet, prefect)
