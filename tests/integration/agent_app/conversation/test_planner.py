"""A small model chooses among plans and answers general questions: scripted, and the real 1.7B."""

import asyncio
import json
import math
import uuid
from collections.abc import Iterator
from contextlib import AsyncExitStack
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

import httpx
import pytest

from agent_app.conversation.planner import answer_request
from agent_app.conversation.turns import Turn
from agent_app.models import ApprovalState
from bench.understanding import recording_agent
from clients.muster_api import MusterApi
from fleet.keys import KeyRole
from tests.conftest import free_port
from tests.support import agent
from tests.support.agent import Stage, agent_settings, meta_of, run_agent
from tests.support.llama_server import llama_server, wait_until_serving
from tests.support.meaning import FLEET, embedding_cache
from tests.support.scripted_expert import Script, ScriptedExpert

OWNER = Turn("main", "", "test", role=KeyRole.OPERATOR).caller
UNSURE_READ = "are we still quorate"
UNSURE_CHANGE = "could you refresh lab-1"


@pytest.fixture(autouse=True)
def never_sure(monkeypatch: pytest.MonkeyPatch) -> None:
    """Leave every reading to the model, so that new examples do not take these sentences away."""
    monkeypatch.setattr("agent_app.intents.meaning.interpreter._MARGIN", math.inf)


def options_in(body: dict[str, Any]) -> list[str]:
    schema = body["response_format"]["json_schema"]["schema"]["properties"]
    return schema["plan"]["enum"] if "plan" in schema else []


def usual(body: dict[str, Any]) -> Script:
    plan = next((each for each in options_in(body) if "quorum" in each), None)
    return Script(say=[json.dumps({"plan": plan} if plan else {"answer": "Canberra."})])


class Small:
    """An agent that records its calls, with a scripted model of 1.7B."""

    def __init__(self, runner: asyncio.Runner, stack: AsyncExitStack) -> None:
        self.expert = stack.enter_context(ScriptedExpert(usual, model="fake-1.7b"))
        self._run = runner.run
        self._agent = runner.run(stack.enter_async_context(recording_agent(f"a={self.expert.url}")))

    def say(self, text: str, script: Any = usual):
        """The call that a sentence leads to, and the choices."""
        self.expert.script = script
        self.expert.requests.clear()
        return self._run(self._agent.say(text))[:2]

    def reply(self, text: str) -> str:
        self.expert.script = usual
        return self._run(self._agent._stage.says(text, uuid.uuid4().hex))[0]


@pytest.fixture(scope="class")
def small() -> Iterator[Small]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        yield Small(runner, stack)
        runner.run(stack.aclose())


class TestScripted:
    def test_plans_and_answers_share_one_prefix(self, small: Small) -> None:
        """So neither evicts the other from the server's cache."""
        assert "cluster" == small.say(UNSURE_READ)[0].name
        assert "fake-1.7b says (it may be wrong): Canberra." in small.reply("why do cats purr")
        plan, answer = small.expert.requests
        assert plan["messages"][:-1] == answer["messages"][:-1]
        assert "nothing" in options_in(plan)
        assert "tools" not in plan

    def test_a_change_needs_the_classifiers_agreement(self, small: Small) -> None:
        call, _ = small.say(UNSURE_CHANGE, Script(say=['{"plan": "Update lab-1"}']))
        assert ("update_machine", "lab-1") == (call.name, call.arguments["machine"])
        assert "Restart lab-1" in options_in(small.expert.requests[0])
        assert small.say(UNSURE_CHANGE, Script(say=['{"plan": "Restart lab-1"}']))[0] is None

    @pytest.mark.parametrize(
        "script",
        [
            Script(say=['{"plan": "nothing"}']),
            Script(say=['{"plan": "Switch off nas"}']),
            Script(say=["[1]"]),
            Script(say=["Sure!"]),
        ],
    )
    def test_without_a_usable_plan_the_choices_remain(self, small: Small, script: Script) -> None:
        call, choices = small.say(UNSURE_READ, script)
        assert (None, True, 1) == (call, bool(choices), len(small.expert.requests))

    @pytest.mark.parametrize(
        "text",
        [
            "Tom shut down lab-2",
            "I restarted nas, it's fine now",
            "would stopping the wiki break anything",
            "don't you dare reboot nas",
            "turn off the kitchen lights",
            "put the kettle on in the kitchen",
            "reboot everything except the teacher's pc",
            "delete the nginx logs on lab-1",
        ],
    )
    def test_the_rules_stay_in_front(self, small: Small, text: str) -> None:
        """The schema admits no change, whatever the model would say."""
        small.say(text)
        options = [option for body in small.expert.requests for option in options_in(body)]
        reading = ("nothing", "Show", "Look", "Find", "Search", "Check", "Explain", "List")
        assert [] == [option for option in options if not option.startswith(reading)]

    @pytest.mark.parametrize(
        "text",
        [
            "who sold me nas",
            "which one is prettier",
            "where is my bicycle",
            "turn off the oven",
            "what happened in the last two days",
        ],
    )
    def test_the_model_does_not_answer_what_it_cannot_know(self, small: Small, text: str) -> None:
        assert "Canberra" not in small.reply(text)


@pytest.mark.long
@pytest.mark.timeout(3600)  # the first run downloads 3.4 GB and converts them
def test_the_real_model_end_to_end(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """SmolLM2 1.7B: a plan, its approval and result; memory; routing between two experts."""
    monkeypatch.setattr(MusterApi, "machines", AsyncMock(return_value=FLEET))
    monkeypatch.setattr(agent, "TURN_SECONDS", 300.0)
    monkeypatch.setattr("agent_app.conversation.planner._PLAN_SECONDS", 300.0)

    async def scene(stage: Stage) -> None:
        reply, signals = await stage.says("what is the capital of Australia")
        assert "smollm2-1.7b says" in reply
        assert ("Canberra" in reply, "the general expert") == (True, meta_of(signals)["why"])

        services = stage.services
        await services.gate.tool("save_snapshot").run({"name": "clean"}, OWNER)
        await stage.says("remember that the fan is loud")
        meta = meta_of((await stage.says("restore snapshot clean"))[1])
        [waiting] = await services.approval_queue.in_state(ApprovalState.OPEN)
        assert (True, waiting.id) == ("expert" in meta, meta["approval"])
        assert ("load_snapshot", "clean") == (waiting.tool, waiting.arguments["name"])
        assert await services.memory.recall("the fan is loud", limit=1, kinds=["fact"])
        await stage.says("yes")
        async with asyncio.timeout(60):
            while not await services.approval_queue.in_state(ApprovalState.DONE):
                await asyncio.sleep(0.05)
        assert not await services.memory.recall("the fan is loud", limit=1, kinds=["fact"])

        await stage.says("remember that my cat is called Mimi")
        reply, signals = await stage.says("how do I spell the name of my cat")
        assert ("Mimi" in reply, "expert" in meta_of(signals)) == (True, True)

        reply, signals = await stage.says("how do I reverse a list in JavaScript")
        assert ("reverse" in reply, "coder") == (True, meta_of(signals)["expert"])

    options = ("--threads", "1", "--fit", "off", "--load-mode", "none")
    with llama_server("smollm2-1.7b", free_port(), options=options, wait=False) as server:
        wait_until_serving(server, timeout=300)
        # Two experts on one server save 2 GB of memory.
        experts = (f"general={server.url}", f"coder={server.url};coder")
        # Read the prefix first, or its delay makes the router ask the second expert too.
        warm_up = answer_request("Why?") | {"max_tokens": 1}
        httpx.post(f"{server.url}/v1/chat/completions", json=warm_up, timeout=600, trust_env=False)
        patient = {"first_token_timeout": 300, "token_timeout": 300}
        cache = embedding_cache()
        settings = agent_settings(tmp_path, *experts, embedder="auto", cache_dir=cache, **patient)
        run_agent(settings, scene)
