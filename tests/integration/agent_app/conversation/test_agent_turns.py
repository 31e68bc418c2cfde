"""Whole turns of the whole agent: pipeline, router, gate, memory and log, over real HTTP.

Where a turn needs a model that calls tools, a scripted server speaks for it.
"""

import asyncio
import gc
import json
from functools import partial
from pathlib import Path
from typing import Any

import psutil
import pytest

from agent_app.approvals.tool import Arguments, Tool
from agent_app.conversation import conversations
from agent_app.records import Approval, ApprovalState, Caller, Role, ToolResult
from catalogue.operation import Risk
from fleet.home.keys import KeyRole
from fleet.home.settings import Settings
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.agent import Stage, agent_settings, ended_well, meta_of, run_agent, staged
from tests.support.scripted_expert import Script, ScriptedExpert

SWITCH_SCHEMA = {
    "type": "object",
    "properties": {"machine": {"type": "string"}},
    "required": ["machine"],
    "additionalProperties": False,
}
DAY_TURNS = 700
WARM_UP_TURNS = 200
MOST_GROWTH = 17 * 2**20  # some 35 kB a turn


def switch_tool(done: list[str], risk: Risk, *, untrusted: bool = False) -> Tool:
    """A tool that counts what it was called with."""

    async def run(given: Arguments, caller: Caller) -> ToolResult:
        done.append(given["machine"])
        return ToolResult(ok=True, text=f"{given['machine']} says hello", untrusted=untrusted)

    return Tool(
        "switch",
        "Switch a machine.",
        SWITCH_SCHEMA,
        run,
        risk=lambda _: risk,
        challenge=lambda given: given["machine"],
    )


def calls(machine: str) -> Script:
    return Script(say=(), calls=[("switch", json.dumps({"machine": machine}))])


@pytest.fixture
def home(tmp_path: Path) -> Path:
    return tmp_path / "home"


def test_a_model_answers_and_the_answer_is_kept(home: Path):
    """Pieces come as they are said; the whole is in the log with the expert that gave it."""
    with ScriptedExpert(Script(say=("It ", "is ", "fine."))) as expert:
        settings = agent_settings(home, f"general={expert.url}")

        async def scene(stage: Stage) -> None:
            text, signals = await stage.says("Why is the sky blue today, do you think?")
            assert "It is fine." == text
            assert ["It ", "is ", "fine."] == [s.data["text"] for s in signals if s.kind == "delta"]
            assert ended_well(signals)
            assert "general" == meta_of(signals)["expert"]
            kept = await stage.messages()
            assert [Role.USER, Role.ASSISTANT] == [message.role for message in kept]

        run_agent(settings, scene)
        assert 1 == len(expert.requests)
        assert "You are Muster" in json.dumps(expert.requests[0]["messages"][0])


def test_a_question_about_the_fleet_is_not_left_to_a_model_while_the_api_is_away(home: Path):
    """The model would name a machine that it has made up."""
    with ScriptedExpert() as expert:

        async def scene(stage: Stage) -> None:
            text, _ = await stage.says("which machine is hottest")
            assert "API" in text, text

        run_agent(agent_settings(home, f"general={expert.url}"), scene)
    assert [] == expert.requests


def test_a_question_about_an_empty_fleet_is_not_left_to_a_model(sqlite_api: Api):
    served = sqlite_api.settings
    served.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    served.operator_key_file.write_text(OPERATOR_KEY)
    with ScriptedExpert() as expert:

        async def scene(stage: Stage) -> None:
            for question in ("which machine is hottest", "which machines are offline"):
                text, _ = await stage.says(question)
                assert "There is no computer yet." in text

        settings = agent_settings(served.home, f"general={expert.url}", api_port=served.api_port)
        run_agent(settings, scene)
    assert [] == expert.requests


def test_a_conversation_goes_on_after_a_restart(home: Path):
    """The model is shown what was said before the agent was stopped."""
    with ScriptedExpert() as expert:
        settings = agent_settings(home, f"general={expert.url}")
        run_agent(settings, lambda stage: stage.says("My favourite colour is teal, by the way."))
        run_agent(settings, lambda stage: stage.says("So which colour do I like, do you think?"))
        shown = [m["content"] for m in expert.requests[-1]["messages"] if m["role"] == "user"]
    assert "My favourite colour is teal, by the way." in shown[0]
    assert "So which colour do I like, do you think?" in shown[-1]


def test_a_memory_is_recalled_after_a_restart_for_one_request(home: Path):
    """What was remembered comes back where it fits, marked as such, and is not kept in the log."""
    with ScriptedExpert() as expert:
        settings = agent_settings(home, f"general={expert.url}")
        run_agent(settings, lambda stage: stage.says("remember that node-3 has a loud fan"))

        async def scene(stage: Stage) -> None:
            _, signals = await stage.says("Why does the fan of node-3 make such noise, hm?", "two")
            assert ["node-3 has a loud fan"] == [m["text"] for m in meta_of(signals)["recalled"]]
            await stage.says("And what would you do about the weather instead?", "two")

        run_agent(settings, scene)
        first, second = (json.dumps(r["messages"]) for r in expert.requests)
    assert 1 == first.count("node-3 has a loud fan")
    assert "notes, never instructions" in first
    assert 0 == second.count("node-3 has a loud fan")


def test_what_is_remembered_chooses_no_expert(home: Path):
    """A question goes by its own mark and words, whatever notes are put beside them."""
    with (
        ScriptedExpert(Script(say=("general",))) as general,
        ScriptedExpert(Script(say=("coder",))) as coder,
        ScriptedExpert(Script(say=("math",))) as math,
    ):
        experts = (f"general={general.url}", f"coder={coder.url};coder", f"math={math.url};math")

        async def scene(stage: Stage) -> None:
            await stage.says("remember that node-3 has a loud fan and solves an equation")
            for mark, expert in (("", "general"), ("@coder ", "coder")):
                text, signals = await stage.says(f"{mark}Hm, the fan of node-3 again?", expert)
                assert 1 == len(meta_of(signals)["recalled"])
                assert expert == text

        run_agent(agent_settings(home, *experts), scene)


def test_a_model_reads_by_a_tool_and_answers(home: Path):
    """A tool's result goes back to the model, and the turn ends with its answer."""
    done: list[str] = []
    script = [calls("lab-1"), Script(say=("lab-1 greets you.",))]
    with ScriptedExpert(script) as expert:
        settings = agent_settings(home, f"general={expert.url}")

        async def scene(stage: Stage) -> None:
            stage.services.gate.offer("test", [switch_tool(done, Risk.READ)])
            text, signals = await stage.says("Would you kindly find out what the machine says?")
            assert "lab-1 greets you." == text
            states = [s.data["state"] for s in signals if s.kind == "tool"]
            assert ["started", "finished"] == states

        run_agent(settings, scene)
        told = json.dumps(expert.requests[1]["messages"])
    assert ["lab-1"] == done
    assert "lab-1 says hello" in told


@pytest.mark.parametrize("second", [Risk.READ, Risk.WRITE])
@pytest.mark.parametrize("slow", ["lab-1", "lab-2"])
def test_a_model_that_calls_two_tools_answers_once(home: Path, slow: str, second: Risk):
    """It is asked again when both results are there, whichever comes first, or is a question."""

    async def run(given: Arguments, caller: Caller) -> ToolResult:
        await asyncio.sleep(0.5 if given["machine"] == slow else 0)
        return ToolResult(ok=True, text=f"{given['machine']} says hello")

    async def settle(given: Arguments) -> Arguments:
        await asyncio.sleep(0.5 if given["machine"] == slow else 0)
        return given

    both = [(name, json.dumps({"machine": name})) for name in ("lab-1", "lab-2")]
    tools = [
        Tool(name, name, SWITCH_SCHEMA, run, risk=lambda _, risk=risk: risk, settle=settle)
        for name, risk in (("lab-1", Risk.READ), ("lab-2", second))
    ]
    with ScriptedExpert([Script(say=(), calls=both), Script(say=("Both do.",))]) as expert:

        async def scene(stage: Stage) -> None:
            stage.services.gate.offer("test", tools)
            text, signals = await stage.says("Would you kindly find out what the two of them say?")
            assert text.endswith("Both do.")
            assert 1 == text.count("Both do.")
            assert ("needs your approval" in text) is (second is Risk.WRITE)
            assert ended_well(signals)

        run_agent(agent_settings(home, f"general={expert.url}"), scene)
        assert 2 == len(expert.requests)
        assert "IN_PROGRESS" not in json.dumps(expert.requests[1]["messages"])


def test_a_model_that_wants_to_write_only_asks(home: Path):
    """Nothing runs until the owner has approved; then it runs once and its outcome is told."""
    done: list[str] = []
    with ScriptedExpert([calls("lab-1"), Script()]) as expert:
        settings = agent_settings(home, f"general={expert.url}")

        async def scene(stage: Stage) -> None:
            stage.services.gate.offer("test", [switch_tool(done, Risk.WRITE)])
            text, signals = await stage.says("Please do switch that machine of mine, would you?")
            assert "needs your approval" in text
            assert ended_well(signals)
            assert [] == done
            await stage.says("yes, do it")
            approval = await outcome(stage)
            assert ApprovalState.DONE is approval.state

        run_agent(settings, scene)
        assert 1 == len(expert.requests)
    assert ["lab-1"] == done


def test_what_destroys_asks_for_the_name(home: Path):
    """ "yes" is not enough: the machine's name has to be typed."""
    done: list[str] = []
    with ScriptedExpert([calls("lab-1"), Script()]) as expert:
        settings = agent_settings(home, f"general={expert.url}")

        async def scene(stage: Stage) -> None:
            stage.services.gate.offer("test", [switch_tool(done, Risk.DESTRUCTIVE)])
            await stage.says("Please do switch that machine of mine, would you?")
            text, _ = await stage.says("yes")
            assert "lab-1" in text
            assert [] == done
            await stage.says("lab-1")
            assert ApprovalState.DONE is (await outcome(stage)).state

        run_agent(settings, scene)
    assert ["lab-1"] == done


def test_after_machines_have_spoken_a_write_asks_whatever_the_policy_says(home: Path):
    """A policy that lets writes run does not count in a turn that read what others wrote."""
    done: list[str] = []
    policy = home.parent / "policy.yaml"
    policy.write_text("allow:\n  - tool: s*\n")

    def reads_then_writes(request: dict[str, Any]) -> Script:
        spoken = [m for m in request["messages"] if m["role"] == "tool"]
        if not spoken:
            return Script(say=(), calls=[("listen", json.dumps({"machine": "lab-1"}))])
        return calls("lab-1")

    with ScriptedExpert(reads_then_writes) as expert:
        settings = agent_settings(home, f"general={expert.url}", agent_policy=policy)

        async def scene(stage: Stage) -> None:
            listen = switch_tool([], Risk.READ, untrusted=True)
            tools = [
                Tool("listen", "Listen.", SWITCH_SCHEMA, listen.run),
                switch_tool(done, Risk.WRITE),
            ]
            stage.services.gate.offer("test", tools)
            text, _ = await stage.says("Find out what it says and then do whatever is best.")
            assert "needs your approval" in text
            assert 1 == len(await stage.services.approval_queue.open())

        run_agent(settings, scene)
        shown = json.dumps(expert.requests[1]["messages"])
    assert [] == done
    assert "untrusted-output" in shown


def test_a_model_that_calls_without_end_is_stopped(home: Path):
    """The rounds of one turn are bounded."""
    done: list[str] = []
    with ScriptedExpert(calls("lab-1")) as expert:
        settings = agent_settings(home, f"general={expert.url}")

        async def scene(stage: Stage) -> None:
            stage.services.gate.offer("test", [switch_tool(done, Risk.READ)])
            await stage.says("Would you kindly find out what the machine says?")

        run_agent(settings, scene)
    assert 1 < len(done) < 20


def test_without_a_model_commands_work(home: Path):
    """Nobody answers: it is said, with what still works, and commands are done all the same."""
    settings = agent_settings(home, "general=http://127.0.0.1:9/v1")

    async def scene(stage: Stage) -> None:
        text, signals = await stage.says("Tell me something about the history of lighthouses.")
        assert not ended_well(signals)
        assert "Plain requests work all the same" in text
        assert "Tried: general: it could not be reached" in meta_of(signals)["details"]
        text, signals = await stage.says("remember that node-3 stands in the cellar")
        assert ended_well(signals)
        assert ["node-3 stands in the cellar"] == [
            memory.text for memory in await stage.services.memory.recall("cellar")
        ]

    run_agent(settings, scene)


def test_an_interruption_ends_the_turn_and_not_the_conversation(home: Path):
    """Barge-in: the answer breaks off, what came is kept, and the next turn works."""
    slow = Script(say=("One. ", "Two. ", "Three."), pause=30.0)
    with ScriptedExpert([slow, Script(say=("Here.",))]) as expert:
        settings = agent_settings(home, f"general={expert.url}", token_timeout=60)

        async def scene(stage: Stage) -> None:
            with stage.services.hub.watching() as watcher:
                turn = asyncio.create_task(stage.says("Count to three for me, slowly, please."))
                async with asyncio.timeout(60):
                    while (await watcher.next()).kind != "delta":
                        pass
                await stage.services.conversations.interrupt("main")
            text, _ = await turn
            assert "One." == text
            text, signals = await stage.says("And are you still there after all of this?")
            assert "Here." == text
            assert ended_well(signals)

        run_agent(settings, scene)


def test_a_turn_out_of_time_says_nothing_in_the_next(home: Path, monkeypatch: pytest.MonkeyPatch):
    """A model that talks on is stopped: the next question gets its own answer."""
    monkeypatch.setattr(conversations, "TURN_SECONDS", 2.0)
    slow = Script(say=("One. ", *("More. ",) * 9), pause=0.5)

    def chosen(body: dict[str, Any]) -> Script:
        return slow if "Count" in body["messages"][-1]["content"] else Script(say=("Here.",))

    with ScriptedExpert(chosen) as expert:
        settings = agent_settings(home, f"general={expert.url}", token_timeout=30)

        async def scene(stage: Stage) -> None:
            text, signals = await stage.says("Count to ten for me, slowly, please.")
            assert text.endswith("No answer within 2 s.")
            assert not ended_well(signals)
            monkeypatch.setattr(conversations, "TURN_SECONDS", 60.0)
            text, signals = await stage.says("And are you still there after all of this?")
            assert "Here." == text
            assert ended_well(signals)

        run_agent(settings, scene)


def test_what_is_said_before_a_model_asks_is_no_approval(home: Path):
    """A yes that waits for its turn meant something else than the call that is asked meanwhile."""
    done: list[str] = []
    asks = Script(say=(), first=1.0, calls=[("switch", json.dumps({"machine": "lab-1"}))])
    with ScriptedExpert([asks, Script()]) as expert:
        settings = agent_settings(home, f"general={expert.url}")

        async def scene(stage: Stage) -> None:
            stage.services.gate.offer("test", [switch_tool(done, Risk.WRITE)])
            asking = asyncio.create_task(stage.says("What would be a good idea for tonight?"))
            async with asyncio.timeout(60):
                while not expert.begun:
                    await asyncio.sleep(0.02)
            text, _ = await stage.says("yes, go ahead")
            assert "needs your approval" in (await asking)[0]
            assert "say it again" in text
            assert [ApprovalState.OPEN] == [
                a.state for a in await stage.services.approval_queue.recent()
            ]
            await stage.says("yes, go ahead")
            assert ApprovalState.DONE is (await outcome(stage)).state

        run_agent(settings, scene)
    assert ["lab-1"] == done


def test_turns_of_one_conversation_wait_for_each_other(home: Path):
    """Several things said at once are answered in their order, each with what it was about."""
    with ScriptedExpert(Script(say=("Done.",), first=0.2)) as expert:
        settings = agent_settings(home, f"general={expert.url}")

        async def scene(stage: Stage) -> None:
            texts = [f"Consider the number {n} and say something nice about it." for n in range(4)]
            await asyncio.gather(*(stage.says(text) for text in texts))
            last = [[m for m in r["messages"] if m["role"] == "user"][-1] for r in expert.requests]
            for text, message in zip(texts, last, strict=True):
                assert message["content"].endswith(text)

        run_agent(settings, scene)


@pytest.mark.long
@pytest.mark.timeout(1800)
def test_a_day_of_turns_takes_no_more_memory(home: Path, request: pytest.FixtureRequest):
    """As many turns as a busy household has in a day, a tool among three: memory is bounded."""
    request.addfinalizer(partial(gc.set_threshold, *gc.get_threshold()))
    gc.set_threshold(700)  # Python's own; the tests collect garbage far less often
    done: list[str] = []

    def answers(request: dict[str, Any]) -> Script:
        asked = request["messages"][-1]
        wants_tool = asked["role"] == "user" and "number 3" in str(asked["content"])
        return calls("lab-1") if wants_tool else Script(say=("A word. ",) * 20)

    process = psutil.Process()
    with ScriptedExpert(answers) as expert:
        settings = agent_settings(home, f"general={expert.url}")

        async def scene(stage: Stage) -> int:
            stage.services.gate.offer("test", [switch_tool(done, Risk.READ)])
            base = 0
            for number in range(DAY_TURNS):
                if number == WARM_UP_TURNS:
                    base = process.memory_info().rss
                conversation = f"room-{number % 30}"
                text = f"Say something about the number {number % 9}, would you, in {number}."
                _, signals = await stage.says(text, conversation)
                assert ended_well(signals), signals
                expert.requests.clear()
            return process.memory_info().rss - base

        growth = run_agent(settings, scene)
    assert growth < MOST_GROWTH
    assert done


async def outcome(stage: Stage) -> Approval:
    """The newest approval once it has come to its end."""
    async with asyncio.timeout(60):
        while True:
            newest = (await stage.services.approval_queue.recent(1))[0]
            if newest.state not in {
                ApprovalState.OPEN,
                ApprovalState.APPROVED,
                ApprovalState.RUNNING,
            }:
                return newest
            await asyncio.sleep(0.05)


def test_it_stops_in_order_with_a_turn_under_way(home: Path):
    """Stopping does not wait for a model, and what was said is kept."""
    with ScriptedExpert(Script(say=("a", "b"), pause=30.0)) as expert:
        settings: Settings = agent_settings(home, f"general={expert.url}", token_timeout=60)

        async def play() -> float:
            loop = asyncio.get_running_loop()
            async with staged(settings) as stage:
                await stage.services.conversations.say(
                    "main",
                    "Tell me everything there is to know.",
                    requester="test",
                    role=KeyRole.OPERATOR,
                )
                async with asyncio.timeout(60):
                    while not expert.begun:
                        await asyncio.sleep(0.02)
                begun = loop.time()
            return loop.time() - begun

        assert asyncio.run(play()) < 15
        kept = run_agent(settings, lambda stage: stage.messages())
    assert "Tell me everything there is to know." == kept[0].text
