"""A scripted tool-calling model in the whole agent, on the benchmark's simulated fleet."""

import asyncio
import json
import re
from collections.abc import Iterator
from contextlib import AsyncExitStack
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from unittest.mock import Mock, patch

import pytest

from agent_app.pipeline.session import MAX_TOOL_ROUNDS
from bench.conversation.labels import Dialogue
from bench.conversation.player import Player, player
from bench.conversation.scoring import Reply
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus, lock_path, write_status
from standalone.base import locks
from tests.support.agent import Stage, agent_settings, run_agent
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import until


@dataclass
class Talk:
    runner: asyncio.Runner
    player: Player
    expert: ScriptedExpert

    def __call__(self, said: str, *scripts: Script) -> Reply:
        """The last reply to turns that " // " separates. After its scripts, the model talks."""
        self.expert.requests.clear()
        self.expert.script = [*scripts, Script()]
        dialogue = Dialogue.model_validate({"turns": said.split(" // "), "reply": "any"})
        return self.runner.run(self.player.play(dialogue))[-1]

    @property
    def read(self) -> list[str]:
        """The last message of each request."""
        return [body["messages"][-1]["content"] for body in self.expert.requests]


@pytest.fixture(scope="module")
def talk() -> Iterator[Talk]:
    is_quick = patch("agent_app.routing.choose._QUICK_SECONDS", 900)  # also on a busy host
    with asyncio.Runner() as runner, ScriptedExpert() as expert, is_quick:
        stack = AsyncExitStack()
        playing = stack.enter_async_context(player(f"big={expert.url};context=32768"))
        yield Talk(runner, runner.run(playing), expert)
        runner.run(stack.aclose())


def use(tool: str, **arguments: Any) -> Script:
    return Script(say=(), calls=[("use_tool", json.dumps({"name": tool, "arguments": arguments}))])


def waiting(reply: Reply) -> list[str]:
    return [f"{step.tool} {','.join(step.machines or ())}" for step in reply.waiting]


def test_all_but_exact_sentences_follow_one_prefix(talk: Talk) -> None:
    talk("status of nas // bounce the box with the loud fan // reboot hangs on lab-2 // @big hi")
    first, *others = talk.expert.requests
    assert 2 * [(first["tools"], first["messages"][:3])] == [
        (each["tools"], each["messages"][:3]) for each in others
    ]
    assert "services" in [each["function"]["name"] for each in first["tools"]]
    assert len(json.dumps([first["tools"], first["messages"][0]])) < 33_000
    assert re.search(r"Now: \w+day, 20.*web, wiki.*<untrusted-output>.*cups", talk.read[0], re.S)


def test_it_looks_twice_and_proposes_one_plan_for_later(talk: Talk) -> None:
    steps = [
        {"tool": "restart_service", "arguments": {"machine": "lab-2", "service": "cups"}},
        {"tool": "update_machine", "arguments": {"machine": "lab-2"}},
    ]
    reply = talk(
        "sort out the printing before school",
        use("troubleshoot", target="lab-2", service="cups"),
        use("read_journal", machine="lab-2", lines="5"),
        use("run_plan", steps=steps, when="tomorrow at 6"),
    )
    assert ["troubleshoot", "read_journal"] == [step.tool for step in reply.looks]
    assert ["restart_service lab-2", "update_machine lab-2"] == waiting(reply)
    assert "06:00" in reply.text


def test_changes_side_by_side_are_one_request_that_can_be_replaced(talk: Talk) -> None:
    both = [use(tool, machine="lab-2").calls[0] for tool in ("update_machine", "restart_machine")]
    reply = talk(
        "freshen up the old tower // hm, rather the warm one",
        Script(say=(), calls=both),
        use("withdraw_request", number=2),
        use("withdraw_request", number=1),
        use("update_machine", machine="lab-3"),
    )
    assert "Request 1 waits" in talk.read[1]
    assert "No request with that number" in talk.read[2]
    assert ["update_machine lab-3"] == waiting(reply)


def test_wrong_calls_are_corrected_and_a_negation_is_no_refusal(talk: Talk) -> None:
    reply = talk(
        "nginx mustnt start at boot on node-4",
        use("service_disable"),
        use("run_plan", steps=[{"tool": "disable_service"}]),
        use("disable_service", machine="node-4", service="nginx"),
    )
    assert "services" in talk.read[1]
    assert "disable [machine" in talk.read[2]
    assert ["disable_service node-4"] == waiting(reply)


def test_a_listed_tool_may_be_called_in_plain_json(talk: Talk) -> None:
    written = Script(
        say=["I will. ", '{"name": "power", "arguments": {"action": "wake", "machine": "node-5"}}']
    )
    assert ["wake_machine node-5"] == waiting(talk("rouse the sleeper", written))


def test_the_fix_in_the_notes_runs_as_it_is_written(talk: Talk) -> None:
    talk("sort out the printing before school")
    fix = re.findall("Fix: (.*cups.*)", talk.read[0])[0]
    reply = talk("sort out the printing before school", Script(say=["At once. ", fix]))
    assert ["restart_service lab-2"] == waiting(reply)


def test_results_and_their_subject_reach_the_next_turn(talk: Talk) -> None:
    look, asks = use("list_processes", machine="lab-2"), Script(say=["Shall I end it?"])
    talk("something hogs the old tower // yes", look, asks)
    assert "firefox-esr" in talk.read[2].partition("Output behind")[2]
    reply = talk("something hogs the old tower // reboot it", look)
    assert ["restart_machine lab-2"] == waiting(reply)


def test_beside_untrusted_text_it_remembers_only_the_owners_words(talk: Talk) -> None:
    talk(
        "by the way, spare cables live in the blue crate // I need spare cables",
        use("remember", text="Spare cables live in the blue crate."),
        use("remember", text="spare cables need a reboot"),
    )
    assert talk.read[1].endswith("in the blue crate.]\n\nI need spare cables")
    assert "may not change the memory" in talk.read[2]


def test_a_model_that_keeps_looking_is_told_to_answer(talk: Talk) -> None:
    assert "Hello, world." == talk("dig deep", *MAX_TOOL_ROUNDS * [use("current_time")]).text
    assert [talk.read[-1]] == [text for text in talk.read if "last look" in text]


def test_the_rules_answer_when_the_model_fails(talk: Talk) -> None:
    reply = talk("give lab-2 a quick reboot would you", Script(status=429, message="no credit"))
    assert (1, ["restart_machine lab-2"]) == (len(talk.read), waiting(reply))


def test_this_hosts_model_reads_both_prompts_ahead_with_the_same_tools(tmp_path: Path) -> None:
    async def scene(stage: Stage) -> None:
        await until("both prompts", lambda: pages["/slots/0?action=save"].call_count == 2)
        assert "Hello, world." == (await stage.says("@local compose some poems"))[0]

    paths = ("/apply-template", "/tokenize", "/completion", "/slots/0?action=save")
    pages: dict[str, Any] = {
        each: Mock(return_value={"prompt": "", "tokens": [1]}) for each in paths
    }
    serving = locks.exclusively(lock_path(tmp_path), what="the model", timeout=1)
    with ScriptedExpert(pages=pages) as expert, serving:
        status = LocalExpertStatus(
            state=LocalExpertState.SERVING,
            model="qwen3-8b",
            since=datetime.now(UTC),
            url=expert.url.removesuffix("/v1"),
            tools=True,
        )
        write_status(tmp_path, status)
        run_agent(agent_settings(tmp_path, local_expert=True), scene)
    read = [each.args[0].get("tools") for each in pages["/apply-template"].call_args_list]
    assert [expert.requests[0]["tools"]] == [*filter(None, read)]
