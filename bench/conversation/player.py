"""Plays dialogues with the whole agent: real gate, approvals, memory, tools, API and registry."""

import asyncio
import hashlib
import tempfile
import uuid
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, closing, suppress
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock, Mock, patch

import httpx

from agent_app.approvals.gate import Gate
from agent_app.approvals.tool import Tool, takes
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.records import Approval, ApprovalState, ToolResult
from agent_app.runs.task_log import TaskLog
from agent_app.services import Services
from bench.conversation.fake_services import FakePrefect, fake_nomad
from bench.conversation.fake_ssh import fake_ssh
from bench.conversation.labels import Dialogue, Step
from bench.conversation.scoring import Reply, turn_verdict
from bench.conversation.simulated_fleet import SimulatedFleet
from catalogue.entries import all_operations, facts
from catalogue.operation import Risk
from catalogue.plans import PLAN_TOOL
from clients.muster_api import MusterApi
from clients.prefect.client import Prefect
from fleet.machines.registry.database import open_registry
from fleet.machines.selection import select
from netboot.app import create_app
from standalone.base.errors import MusterError
from tests.conftest import free_port
from tests.support.agent import Stage, agent_settings, meta_of, staged
from tests.support.meaning import embedding_cache

_FRESH = timedelta(seconds=60)
_SECONDS = 60
_PER_DIALOGUE = ("messages", "list_items", "reminders", "journal")
# Three readings, the offer to withdraw a request, and "none of these".
_MOST_CHOICES = 5
_MODEL_SECONDS = 3600
# What the gate adds to a call, and what a step has in another form.
_NOT_ARGUMENTS = (
    "basis",
    "machine",
    "machines",
    "machine_id",
    "exclude",
    "force",
    "accept",
    "when",
    "tool",
)


class Player:
    """The owner's side of dialogues. Each begins with the same fleet and only `memories`."""

    def __init__(self, stage: Stage, fleet: SimulatedFleet, prefect: FakePrefect) -> None:
        self.stage, self._fleet, self._prefect = stage, fleet, prefect
        self._gate, self._queue = stage.services.gate, stage.services.approval_queue
        router = stage.services.router
        self._requests = [Mock(wraps=router.stream), Mock(wraps=router.complete)]
        router.stream, router.complete = self._requests
        self.memories: Sequence[str] = ()
        self._has_changed = False

    async def begin(self) -> Callable[[str], Awaitable[Reply]]:
        """Begin an unlabelled conversation. Returns the function that says a turn."""
        await self._reset()
        return partial(self._say, conversation=uuid.uuid4().hex)

    async def play(self, dialogue: Dialogue) -> list[Reply]:
        """Say each turn, and pick no choice."""
        return await self._play(dialogue, {})

    async def play_choosing(self, dialogue: Dialogue) -> list[Reply]:
        """Like `play`, but pick the right choice, if any, in the first turn that is not right.

        Later guesses get a pick too, since they are wrong only if no choice is right.
        """
        replies, picks = await self.play(dialogue), dict[int, str]()
        for at, turn in enumerate(dialogue.turns):
            reply = replies[at]
            if turn_verdict(turn, reply) == "right":
                continue
            if not reply.is_guess and (picks or reply.has_acted):
                break
            choices = reply.choices[:_MOST_CHOICES]
            # Each try replays the dialogue, so begin where "none of these" is.
            for choice in reversed(choices) if turn.reply == "declined" else choices:
                tried = await self._play(dialogue, picks | {at: choice})
                if len(tried) == len(replies) and turn_verdict(turn, tried[at]) == "chosen":
                    replies, picks[at] = tried, choice
                    break
            else:
                break
        return replies

    async def _play(self, dialogue: Dialogue, picks: Mapping[int, str]) -> list[Reply]:
        """Stops after a pick that does not help."""
        await self._reset()
        conversation, replies = uuid.uuid4().hex, list[Reply]()
        for at, turn in enumerate(dialogue.turns):
            replies.append(reply := await self._say(turn.say, conversation))
            if picks.get(at) in reply.choices:
                replies[at] = replace(reply, after_choice=await self._say(picks[at], conversation))
                if turn_verdict(turn, replies[at]) != "chosen":
                    break
            for approval in await self._waiting() if turn.approve else ():
                async with self._applying_approved():
                    await self._queue.approve(approval.id, by="bench", typed=approval.challenge)
        return replies

    async def _reset(self) -> None:
        for approval in await self._queue.open():
            await self._queue.deny(approval.id, by="bench", told=True)
        memory = self.stage.services.memory
        for each in await memory.listing():
            await memory.forget(each.id)
        # A dialogue must not recall what the others have said, or undo what they have done.
        for table in _PER_DIALOGUE:
            await self.stage.services.store.execute(f"DELETE FROM {table}")
        for text in self.memories:
            await memory.add("fact", text, "bench")
        if self._has_changed or datetime.now(UTC) - self._fleet.reset_at > _FRESH:
            await _until(self._is_idle)
            self._fleet.reset()
            self._prefect.reset()
            self._has_changed = False

    async def _say(self, text: str, conversation: str) -> Reply:
        for each in self._requests:
            each.reset_mock()
        async with self._applying_approved() as approved:
            answer, signals = await self.stage.says(text, conversation)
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
        is_by_model = (
            bool(meta.get("expert") or meta.get("intent") == "talk") and "error" not in meta
        )
        return Reply(
            text=answer,
            changes=changes,
            refused=[
                c["tool"] for c in refused if _is_change(self._gate, c["tool"], c["arguments"])
            ],
            looks=[step for step, is_change in steps if not is_change],
            waiting=[step for each in await self._waiting() for step in self._changes(each)],
            choices=[each["say"] for each in meta.get("choices", ())],
            intent=meta.get("intent", ""),
            has_approved=bool(approved),
            is_understood=is_by_model or "intent" in meta,
            is_by_model=is_by_model,
            asked_model=any(each.called for each in self._requests),
        )

    async def _waiting(self) -> list[Approval]:
        async def are_prepared() -> bool:
            return all(each.prepared for each in await self._queue.open())

        await _until(are_prepared)
        return await self._queue.open()

    @asynccontextmanager
    async def _applying_approved(self) -> AsyncIterator[list[Approval]]:
        """Collect the requests that get approved, by word or button, and simulate their runs."""
        prefect, create_run = self.stage.services.prefect, self._prefect.create_run
        approve, approved = self._queue.approve, list[Approval]()

        async def record(*arguments: Any, **more: Any) -> Approval:
            approved.append(await approve(*arguments, **more))
            return approved[-1]

        # The agent checks the request once more before it starts the run, so change nothing sooner.
        def change_and_run(*arguments: Any, **more: Any) -> Awaitable[Any]:
            self._prefect.results = [
                result
                for each in approved[-1:]
                for number, (step, is_change) in enumerate(
                    self._steps(each.tool, each.arguments), int(each.tool == PLAN_TOOL)
                )
                for result in (self._fleet.apply(step, number) if is_change else ())
            ]
            return create_run(*arguments, **more)

        with (
            patch.object(prefect, "create_run", change_and_run),
            patch.object(self._queue, "approve", record),
        ):
            yield approved
            if approved:
                self._has_changed = True
                await _until(self._is_idle)
                self._fleet.machines = self._fleet.listed()  # the API changes groups itself

    async def _is_idle(self) -> bool:
        return not (
            await self._queue.in_state(ApprovalState.APPROVED, ApprovalState.RUNNING)
            or await self._queue.untold()
            or await self.stage.services.watcher.watched()
            or await TaskLog(self.stage.services.store).open()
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
    except LookupError, TypeError, MusterError:  # a refused call may lack arguments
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
        enter(patch.multiple("agent_app.conversation.follow_ups", SETTLE_SECONDS=0, LAG_SECONDS=0))
        enter(fake_ssh(fleet))
        enter(fake_nomad(fleet))
        enter(prefect.patched())
        stage = await stack.enter_async_context(staged(settings))
        add_fake_flow_tools(stage.services)
        sources = stage.services.pipelines.understanding.sources
        await sources.model.prepare()
        await sources.household.prepare()
        yield Player(stage, fleet, prefect)
