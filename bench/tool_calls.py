"""Measure how often, and how quickly, the local model finds the right command for a question.

`bench/tool_calls.yaml` has the questions. The commands are offered to the model as tools.
`MUSTER_LOCAL_EXPERT_MODEL` chooses another model.
"""

import asyncio
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Awaitable, Callable, Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx
import yaml

from agent_app.intents.matcher import Matcher
from agent_app.llm.experts import Expert
from agent_app.llm.tool_json import read_arguments
from bench.figures import Figure
from fleet.base.frozen import Frozen
from fleet.home.settings import load_settings
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus, read_status
from standalone.base.product import PRODUCT

QUESTIONS = Path(__file__).with_name("tool_calls.yaml")
TALK = "talk"
ABOUT_ONE = ("machine", "timeline", "uptime", "disk", "memory_use", "provision")
CALLS = (
    *ABOUT_ONE,
    "machines",
    "todo",
    "live_runs",
    "failed_runs",
    "explain_failure",
    "waiting_pcs",
)
_SERVE_SECONDS = 1800.0
_ANSWER_SECONDS = 600.0
_END_SECONDS = 30.0
# In tokens; a call needs less than half of it.
_LONGEST_CALL = 48
Way = Callable[["Question"], Awaitable["Call"]]


class Question(Frozen):
    """A question, its right command (`talk` for none), and its machine."""

    text: str
    call: str
    machine: str | None = None


class Call(Frozen):
    """The command and the machine that a method found."""

    call: str | None
    machine: str | None = None


def measure() -> list[Figure]:
    """The share of correct calls and the seconds for each call."""
    table = yaml.safe_load(QUESTIONS.read_text(encoding="utf-8"))
    questions = [Question.model_validate(one) for one in table["questions"]]
    with local_expert() as (expert, key):
        return asyncio.run(_ask(expert, key, questions))


async def _ask(expert: Expert, key: str | None, questions: Sequence[Question]) -> list[Figure]:
    matcher = Matcher.load()
    async with httpx.AsyncClient(timeout=_ANSWER_SECONDS, trust_env=False) as http:

        async def unguided(question: Question) -> Call:
            return await _called(http, expert, key, matcher, question.text)

        await unguided(questions[0])  # fills the prompt cache
        name = "the model's own call, unconstrained"
        return await _measured(name, unguided, questions, expert.model or expert.name)


async def _measured(name: str, way: Way, questions: Sequence[Question], model: str) -> list[Figure]:
    right: list[Question] = []
    seconds: list[float] = []
    for question in questions:
        began = time.perf_counter()
        call = await way(question)
        seconds.append(time.perf_counter() - began)
        if (call.call, call.machine) == (question.call, question.machine):
            right.append(question)
    share = 100 * len(right) / len(questions)
    german = sum(question in right for question in questions[len(questions) // 2 :])
    print(f"  {name}: {len(right)} of {len(questions)} right", flush=True)
    note = f"{len(right)} of {len(questions)}, {german} of them in German; {model}"
    return [
        Figure(f"tool calls right, {name}", (share,), "%", "", 0, note),
        Figure(f"seconds a call, {name}", tuple(seconds), "s", "", 2, model),
    ]


async def _called(
    http: httpx.AsyncClient, expert: Expert, key: str | None, matcher: Matcher, text: str
) -> Call:
    """The model's own tool call, with the commands offered as tools."""
    tools = [_tool(call, matcher) for call in CALLS]
    body = {
        "messages": [{"role": "user", "content": text}],
        "tools": tools,
        "temperature": 0,
        "seed": 1,
        "max_tokens": _LONGEST_CALL,
    }
    headers = {"Authorization": f"Bearer {key}"} if key else {}
    answer = await http.post(f"{expert.base_url}/chat/completions", json=body, headers=headers)
    if not answer.is_success:  # llama.cpp refuses a call that it cannot read
        return Call(call=None)
    calls = answer.json()["choices"][0]["message"].get("tool_calls") or []
    if not calls:
        return Call(call=TALK)
    function = calls[0]["function"]
    arguments = read_arguments(function["arguments"]) or {}
    machine = arguments.get("machine")
    return Call(call=function["name"], machine=machine if isinstance(machine, str) else None)


def _tool(call: str, matcher: Matcher) -> dict[str, Any]:
    machine = {"machine": {"type": "string"}} if call in ABOUT_ONE else {}
    schema = {"type": "object", "properties": machine, "required": list(machine)}
    told = matcher.language("en").wordings[call].help
    return {
        "type": "function",
        "function": {"name": call, "description": told, "parameters": schema},
    }


@contextmanager
def local_expert() -> Iterator[tuple[Expert, str | None]]:
    """Serve the model that `up` would serve, in a home of its own."""
    with tempfile.TemporaryDirectory(prefix="muster-bench-") as home:
        settings = load_settings().model_copy(update={"home": Path(home)})
        process = subprocess.Popen(
            [sys.executable, "-m", "runtime.local_model.serve"],
            cwd=PRODUCT,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            env=os.environ | {"MUSTER_HOME": home, "MUSTER_LOCAL_EXPERT_PORT": "0"},
        )
        try:
            status = _serving(process, settings.home)
            url = f"{status.url}/v1"
            yield Expert(name="local", base_url=url, model=status.model), status.key
        finally:
            process.terminate()
            process.wait(_END_SECONDS)


def _serving(process: subprocess.Popen[bytes], home: Path) -> LocalExpertStatus:
    deadline = time.monotonic() + _SERVE_SECONDS
    while time.monotonic() < deadline and process.poll() is None:
        status = read_status(home)
        if status is not None and status.state is LocalExpertState.SERVING:
            return status
        if status is not None and status.state is LocalExpertState.UNAVAILABLE:
            raise RuntimeError(f"the model cannot be served: {status}")
        time.sleep(0.2)
    raise RuntimeError(f"the model was not served in {_SERVE_SECONDS:.0f} s")
