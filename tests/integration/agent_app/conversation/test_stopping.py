"""The whole agent hears a bare "stop", or a command, while a scripted model answers."""

import asyncio
from pathlib import Path

import pytest

from agent_app.approvals.tool import Tool, takes
from agent_app.conversation.turns import Turn
from agent_app.records import ApprovalState, Role
from catalogue.operation import Risk
from tests.support.agent import Stage, agent_settings, meta_of, run_agent
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import until

STORY = Script(say=[f"Word{n}? " for n in range(2_000)], pause=0.05)


@pytest.mark.parametrize(
    ("story", "stop", "reply"),
    [
        ("Write a long story about a baker", "stop", "Stopped."),
        ("Schreib mir bitte eine lange Geschichte über einen Bäcker", "Stopp!", "Angehalten."),
    ],
)
def test_it_ends_the_answer_and_drops_the_queue_without_a_model(
    tmp_path: Path, story: str, stop: str, reply: str
) -> None:
    async def scene(stage: Stage) -> None:
        running = asyncio.create_task(stage.says(story))
        await until("the story", lambda: expert.begun)
        await stage.services.conversations.say("main", "And one about a cook", requester="test")
        assert reply == (await stage.says(stop))[0]
        assert meta_of((await running)[1])["interrupted"]
        assert reply == (await stage.says(stop))[0]
        answers = [each.text for each in await stage.messages() if each.role is Role.ASSISTANT]
        assert [reply] * 3 == answers[1:]
        await until("the connection to be closed", lambda: expert.left)

    with ScriptedExpert(STORY) as expert:
        run_agent(agent_settings(tmp_path, f"general={expert.url}"), scene)
    assert 1 == len(expert.requests)


@pytest.mark.parametrize("script", [STORY, Script(fault="hang")], ids=["slow", "hung"])
def test_a_command_is_answered_while_the_model_goes_on(tmp_path: Path, script: Script) -> None:
    async def scene(stage: Stage) -> None:
        running = asyncio.create_task(stage.says("Write a long story about a baker"))
        await until("the request", lambda: expert.requests)
        waiting = asyncio.create_task(stage.says("put that on the shopping list"))
        await asyncio.sleep(0)  # it is said first
        assert "?" in (await stage.says("set a timer"))[0]
        assert "Started" in (await stage.says("5 minutes"))[0]
        assert 1 == len(await stage.services.reminders.listing("test"))
        assert (False, False, 0) == (running.done(), waiting.done(), expert.left)
        await stage.says("stop")
        assert meta_of((await running)[1])["interrupted"]
        assert meta_of((await waiting)[1])["interrupted"]

    with ScriptedExpert(script) as expert:
        run_agent(agent_settings(tmp_path, f"general={expert.url}"), scene)
    assert 1 == len(expert.requests)


def test_after_a_spoken_interruption_it_reaches_no_model(tmp_path: Path) -> None:
    """A voice call interrupts at the first words, before it submits them."""

    async def scene(stage: Stage) -> None:
        running = asyncio.create_task(stage.says("Write a long story about a baker"))
        await until("the story", lambda: expert.begun)
        await stage.services.conversations.interrupt("main")
        await running
        assert "Stopped." == (await stage.says("Stop."))[0]

    with ScriptedExpert(STORY) as expert:
        run_agent(agent_settings(tmp_path, f"general={expert.url}"), scene)
    assert 1 == len(expert.requests)


def test_cancel_that_takes_back_a_timer_that_a_model_has_set(tmp_path: Path) -> None:
    async def scene(stage: Stage) -> None:
        assert (
            "Started" in (await stage.says("The rice will take 20 minutes, keep an eye on it"))[0]
        )
        assert "Cancelled" in (await stage.says("cancel that"))[0]
        assert [] == await stage.services.reminders.listing("test")

    script = Script(say=(), calls=[("set_timer", '{"duration": "20 minutes"}')])
    with ScriptedExpert(script) as expert:
        run_agent(agent_settings(tmp_path, f"general={expert.url}"), scene)


def test_it_dismisses_what_rings_and_else_denies_what_waits(tmp_path: Path) -> None:
    ringing = ["The timer is off."]

    async def dismiss(_: Turn) -> str | None:
        return ringing.pop() if ringing else None

    async def scene(stage: Stage) -> None:
        never = Tool("switch", "Switch.", takes({}), pytest.fail, risk=lambda _: Risk.WRITE)  # type: ignore[arg-type]
        stage.services.gate.offer("test", [never])
        queue, stage.services.conversations.dismiss = stage.services.approval_queue, dismiss
        _, signals = await stage.says("Would you flip the thing over there?")
        assert "The timer is off." == (await stage.says("stop"))[0]
        assert ApprovalState.OPEN is (await queue.get(meta_of(signals)["approval"])).state
        await stage.says("approvals")
        await stage.says("stop")
        assert ApprovalState.DENIED is (await queue.get(meta_of(signals)["approval"])).state

    with ScriptedExpert(Script(say=(), calls=[("switch", "{}")])) as expert:
        run_agent(agent_settings(tmp_path, f"general={expert.url}"), scene)
