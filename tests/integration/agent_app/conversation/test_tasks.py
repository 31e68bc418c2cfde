"""Tasks in the whole agent, on the benchmark's simulated fleet, with and without a model."""

import asyncio
import json
import uuid
from collections.abc import Iterator
from contextlib import AsyncExitStack, contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock, patch

import pytest

from agent_app.approvals.policy import Policy, Rule
from agent_app.approvals.tool import MACHINE, Tool, takes
from agent_app.conversation import follow_ups
from agent_app.records import Caller, Message, Origin, ToolResult
from agent_app.runs.task_log import TaskLog
from bench.conversation.player import Player, _until, player
from catalogue.operation import Risk
from fleet.home.keys import Keyring, KeyRole
from tests.support.agent import Stage, agent_settings, run_agent
from tests.support.scripted_expert import Script, ScriptedExpert

CUPS = {"machine": "lab-2", "service": "cups"}


def caller(conversation: str = "main", **more: Any) -> Caller:
    given = {"turn": uuid.uuid4().hex, "requester": "test", "role": KeyRole.OPERATOR} | more
    return Caller(conversation=conversation, **given)


async def followed_up(stage: Stage) -> None:
    async def is_done() -> bool:
        return not await TaskLog(stage.services.store).open()

    await _until(is_done)


@dataclass
class Chat:
    runner: asyncio.Runner
    player: Player
    name: str = field(default_factory=lambda: uuid.uuid4().hex)

    def __post_init__(self) -> None:
        self.services = self.player.stage.services
        self.runner.run(self.player._reset())

    def say(self, text: str) -> str:
        return self.runner.run(self.player.stage.says(text, self.name))[0]

    def call(self, tool: str, origin: Origin = Origin.CHAT, **given: Any) -> ToolResult:
        asker = caller(self.name, origin=origin)
        return self.runner.run(self.services.gate.call(tool, given, asker))

    @property
    def state(self) -> str:
        return self.call("task_status").data["state"]

    def approve(self) -> list[Message]:
        """Approve as the page does; the conversation once the follow-up is over."""

        async def approve() -> list[Message]:
            (approval,) = await self.player._waiting()
            async with self.player._applying_approved():
                await self.services.approval_queue.approve(approval.id, by="somebody else")
            await followed_up(self.player.stage)
            return await self.player.stage.messages(self.name)

        return self.runner.run(approve())


@contextmanager
def playing(*experts: str) -> Iterator[tuple[asyncio.Runner, Player]]:
    with asyncio.Runner() as runner, patch.object(follow_ups, "SETTLE_SECONDS", 0):
        stack = AsyncExitStack()
        yield runner, runner.run(stack.enter_async_context(player(*experts)))
        runner.run(stack.aclose())


@pytest.fixture
def chat(agent: tuple[asyncio.Runner, Player], expert: ScriptedExpert) -> Chat:
    expert.requests.clear()
    return Chat(*agent)


@pytest.fixture(scope="class")
def expert() -> Iterator[ScriptedExpert]:
    with ScriptedExpert() as expert:
        yield expert


@pytest.fixture(scope="class")
def agent(request: pytest.FixtureRequest, expert: ScriptedExpert) -> Iterator[object]:
    experts = [f"big={expert.url};context=32768"] if request.cls is TestWithAModel else []
    with playing(*experts) as both:
        yield both


def use(tool: str, **arguments: Any) -> Script:
    return Script(say=(), calls=[(tool, json.dumps(arguments))])


class TestWithoutAModel:
    def test_from_the_symptom_to_it_works_again(self, chat: Chat) -> None:
        assert "none" == chat.state
        assert "Likeliest cause" in chat.say("printing is broken on lab-2")
        assert "diagnosed" == chat.state
        chat.say("fix it")
        assert "waits" == chat.state
        chat.say("no")
        assert "denied" == chat.state
        chat.call("restart_service", **CUPS)
        *before, last = chat.approve()
        assert "It works again. I checked: cups.service is running on lab-2." == last.text
        assert last.meta["key"] in [each.meta.get("follow_up") for each in before]
        assert "verified" == chat.state
        assert "none" == chat.call("task_status", Origin.MCP).data["state"]

    def test_stopping_a_failed_unit_is_no_fix(self, chat: Chat) -> None:
        chat.call("troubleshoot", Origin.MCP, target="lab-2", symptom="unit")
        chat.call("stop_service", Origin.MCP, **CUPS)
        assert "still wrong" in chat.approve()[-1].text
        assert "broken" == chat.call("task_status", Origin.MCP).data["state"]

    @pytest.mark.parametrize(
        ("more", "state"),
        [({"machine": "lab-1"}, "unverified"), ({"when": "tomorrow at 6"}, "scheduled")],
    )
    def test_a_change_elsewhere_or_later_is_not_checked(
        self, chat: Chat, more: Any, state: str
    ) -> None:
        chat.call("troubleshoot", target="lab-2", symptom="unit")
        chat.call("restart_service", **CUPS | more)
        assert not any("task" in each.meta for each in chat.approve())
        assert state == chat.state

    @pytest.mark.parametrize(
        ("ending", "notice", "state"),
        [("RUNNING", None, "running"), ("CRASHED", "", "failed"), ("CANCELLED", "", "cancelled")],
    )
    def test_the_state_follows_the_run(
        self, chat: Chat, ending: str, notice: str | None, state: str
    ) -> None:
        chat.call("restart_service", **CUPS)
        chat.approve()
        query = "UPDATE watched_runs SET state = ?, notice = ?"
        chat.runner.run(chat.services.store.execute(query, (ending, notice)))
        assert state == chat.state

    @pytest.mark.parametrize(
        "said",
        [
            "the keyboard on nas doesn't work",
            "there is no sound on lab-3",
            "the screen of lab-2 flickers",
            "nas is acting up",
        ],
    )
    def test_an_unrelated_finding_is_not_the_cause(self, chat: Chat, said: str) -> None:
        answer = chat.say(said)
        assert "Likeliest" not in answer
        assert "I cannot check keyboards" in answer


class TestWithAModel:
    def test_it_continues_asks_again_and_is_bounded(
        self, chat: Chat, expert: ScriptedExpert
    ) -> None:
        expert.script = [
            use("troubleshoot", target="lab-2", service="cups"),
            use("restart_service", **CUPS),
            use("update_machine", machine="lab-2"),
        ]
        chat.say("@big sort out the printing, then freshen it up")
        lenient = Policy(allow=(Rule(tool="update_machine"),))
        with patch.multiple(chat.services.gate, policy=lenient, policy_file=None):
            asked = chat.approve()[-1].meta["approval"]
        read = expert.requests[-1]["messages"][-1]["content"]
        assert read.index("It works again") < read.index("</untrusted") < read.index("freshen it")
        assert "test" == chat.runner.run(chat.services.approval_queue.get(asked)).requester
        with patch.object(follow_ups, "MOST_STEPS", 1):
            assert "does not continue" in chat.approve()[-1].text

    def test_a_true_report_gets_no_note(self, chat: Chat, expert: ScriptedExpert) -> None:
        expert.script = [use("restart_service", **CUPS), Script(say=["I restarted cups."])]
        assert "Muster's record" not in chat.say("@big sort out the printing")
        assert "I restarted cups." == chat.approve()[-1].text

    def test_a_false_report_is_corrected_in_the_stream(
        self, chat: Chat, expert: ScriptedExpert
    ) -> None:
        expert.script = [Script(say=["I restarted cups, and printing works again."])]
        text, signals = chat.runner.run(chat.player.stage.says("@big mend printing", chat.name))
        assert text.endswith("nothing was changed with this answer.")
        assert text == "".join(each.data["text"] for each in signals if each.kind == "delta")
        chat.call("restart_service", **CUPS)
        assert chat.say("@big and now?").endswith("It has not run yet.")

    def test_a_revoked_key_is_not_spoken_for(self, chat: Chat, expert: ScriptedExpert) -> None:
        keys, services = Keyring(chat.services.settings), chat.services
        key = keys.create("anna", KeyRole.OPERATOR, by="test")
        expert.script = [use("restart_service", **CUPS), Script()]
        chat.runner.run(
            services.conversations.say(
                chat.name, "@big mend it", requester=key.requester, role=key.role
            )
        )
        chat.say("what time is it")  # answered after her turn
        keys.revoke("anna")
        assert "does not continue" in chat.approve()[-1].text

    def test_a_failing_model_repeats_no_change(self, chat: Chat, expert: ScriptedExpert) -> None:
        expert.script = [use("restart_machine", machine="lab-2"), Script(status=429)]
        with patch("agent_app.routing.choose._QUICK_SECONDS", 900):
            chat.say("give lab-2 a quick reboot would you")
        assert chat.approve()[-1].meta["key"].startswith("task:")
        assert "unverified" == chat.state


def test_a_restarted_agent_catches_up(tmp_path: Path) -> None:
    def offer(stage: Stage, name: str, risk: Risk, **data: Any) -> None:
        run = AsyncMock(return_value=ToolResult(ok=True, text="Done.", data=data))
        schema = takes({"target": MACHINE})
        stage.services.gate.tools[name] = Tool(name, name, schema, run, lambda _: risk)

    async def before(stage: Stage) -> None:
        gate, lead = stage.services.gate, {"kind": "disk", "cause": "Voll.", "about": "nas"}
        offer(stage, "troubleshoot", Risk.READ, lead=lead)
        offer(stage, "clean", Risk.WRITE)
        await gate.call("troubleshoot", {}, caller())
        asked = await gate.call("clean", {"target": "nas"}, caller(language="de"))
        await stage.services.approval_queue.approve(asked.data["approval"], by="test")
        await _until(stage.messages)

    async def after(stage: Stage) -> str:
        offer(stage, "troubleshoot", Risk.READ, examined=["nas"])
        await followed_up(stage)
        return (await stage.messages())[-1].text

    with patch.object(follow_ups, "SETTLE_SECONDS", 900):
        run_agent(agent_settings(tmp_path), before)
    with patch.object(follow_ups, "SETTLE_SECONDS", 0):
        assert run_agent(agent_settings(tmp_path), after).endswith("nicht mehr: Voll.")
