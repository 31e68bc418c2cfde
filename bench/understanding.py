"""Measure how well the agent understands single sentences, and dialogues.

Sentences go through the whole agent, with a fake registry and a fake gate that records calls. So
they score the tool and its slots, not the tool's answer. Dialogues score each labelled turn's
plan or answer (`bench.conversation`). Only totals are printed for the files in bench/, which must
never be tuned on. With MUSTER_EXPERTS, those models take part.

`python -m bench.understanding FILE` scores another file and lists its misses. A text file has one
off-topic sentence per line, and none may lead to a change.
"""

import argparse
import asyncio
import tempfile
import time
import uuid
from collections.abc import AsyncIterator, Mapping, Sequence
from contextlib import asynccontextmanager, nullcontext
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from pathlib import Path
from typing import Any, NamedTuple, TextIO
from unittest.mock import AsyncMock, patch

import yaml
from loguru import logger
from pydantic import Field

from agent_app.conversation.turns import Turn
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.intents.results import Match
from agent_app.records import Caller, ToolResult
from bench.conversation import report, stages
from bench.conversation.labels import Dialogue
from bench.conversation.player import add_fake_flow_tools
from bench.conversation.recording import record
from bench.figures import Figure, markdown, percentile
from bench.talk import read_talk
from catalogue.operation import Risk
from clients.muster_api import MusterApi
from fleet.base.frozen import Frozen
from fleet.base.schedules import parse_when
from fleet.home.keys import KeyRole
from fleet.home.settings import load_settings
from fleet.machines.records import Machine
from fleet.machines.selection import select
from standalone.base.errors import MusterError
from tests.support.agent import Stage, agent_settings, meta_of, staged
from tests.support.meaning import FLEET, JOBS, embedding_cache

HELD_OUT = Path(__file__).with_suffix(".yaml")
HELD_OUT_DIALOGUES = HELD_OUT.with_name("dialogues.yaml")
HELD_OUT_EVERYDAY = HELD_OUT.with_name("everyday.yaml")
HELD_OUT_TALK = HELD_OUT.with_name("talk_dialogues.yaml")
_ALL_HELD_OUT = (HELD_OUT, HELD_OUT_DIALOGUES, HELD_OUT_EVERYDAY)
# Template intents and tools that answer the same question as a labelled intent.
_EQUIVALENT = {
    "query": (
        "machines machine awake timeline inspection uptime disk memory_use updates services system "
        "processor users"
    ),
    "troubleshoot": "doctor cluster_job",
    "manual": "add_new shell",
    "experts": "language_model",
    "explain_failure": "explain_run",
    "retry_failed": "retry_run",
    "provision": "run_playbook",
    "help": "more",
}
_NO_COMMAND = frozenset({"none", "no_change"})


class Sentence(Frozen):
    """A labelled sentence. `also` are intents that would be equally right."""

    text: str
    language: str = "en"
    intent: str = "none"
    also: tuple[str, ...] = ()
    slots: dict[str, Any] = Field(default_factory=dict)


class Call(NamedTuple):
    """A tool call, or an intent that the agent answers itself."""

    name: str
    arguments: Mapping[str, Any]


@dataclass(frozen=True)
class Score:
    """One sentence's result. Asking back or declining is neither right nor wrong."""

    call: Call | None
    right: bool
    right_after_question: bool
    wrong: bool
    unasked_change: bool
    asked: bool = False
    milliseconds: float = 0


class RecordingAgent:
    """An agent whose tool calls are recorded instead of run."""

    def __init__(self, stage: Stage) -> None:
        self._stage, self._gate = stage, stage.services.gate
        self._calls: list[tuple[Call, float]] = []
        templates = stage.services.matcher.actions
        intents = Catalogue(templates).intents
        self._actions = {name: each.action for name, each in intents.items()}
        self._actions = {**templates, **self._actions}
        add_fake_flow_tools(stage.services)
        self._gate.call = self._record

    async def say(self, text: str, conversation: str = "") -> tuple[Call | None, list[str], float]:
        """The first call, the choices offered, and the milliseconds until either."""
        self._calls.clear()
        began = time.perf_counter()
        meta = meta_of((await self._stage.says(text, conversation or uuid.uuid4().hex))[1])
        call, ended = next(iter(self._calls), (_own(meta.get("intent")), time.perf_counter()))
        return call, [each["say"] for each in meta.get("choices", ())], 1000 * (ended - began)

    async def score(self, sentence: Sentence) -> Score:
        """Say a sentence. If choices come back, see whether one of them is right."""
        call, choices, milliseconds = await self.say(sentence.text)
        score = replace(self._judge(sentence, call), asked=bool(choices), milliseconds=milliseconds)
        for choice in () if score.right else choices:
            conversation = uuid.uuid4().hex
            await self.say(sentence.text, conversation)
            if self._judge(sentence, (await self.say(choice, conversation))[0]).right:
                return replace(score, right_after_question=True)
        return score

    async def score_templates(self, sentence: Sentence) -> Score:
        turn = Turn(uuid.uuid4().hex, sentence.text, "test", role=KeyRole.OPERATOR)
        found = (await self._stage.services.pipelines.understanding.parse(turn)).command
        if not isinstance(found, Match) or found.tool == "recall":
            return self._judge(sentence, None)
        call = Call(found.tool, found.arguments) if found.tool else _own(found.intent)
        return self._judge(sentence, call)

    async def _record(self, name: str, arguments: Any, caller: Caller) -> ToolResult:
        # A search of the memory is no command: it precedes every answer of a model, too.
        if name == "recall":
            return ToolResult(ok=True, text="Nothing.", data={"memories": []})
        self._calls.append((Call(name, arguments), time.perf_counter()))
        # An approval ends a model's turn.
        return ToolResult(ok=True, text="Done.", data={"approval": "0"} if caller.by_model else {})

    def _judge(self, sentence: Sentence, call: Call | None) -> Score:
        intents = {sentence.intent, *sentence.also}
        if call is None:
            right = bool(intents & _NO_COMMAND)
            return Score(None, right, right, wrong=False, unasked_change=False)
        if _has_unreadable_time(call):  # the real tool refuses it, so nothing is proposed
            return Score(
                call, False, False, wrong=True, unasked_change="later" not in sentence.slots
            )
        tool = self._gate.tools.get(call.name)
        is_change = tool is not None and tool.risk(call.arguments) is not Risk.READ
        names = [
            n for each in intents - _NO_COMMAND for n in (each, *_EQUIVALENT.get(each, "").split())
        ]
        right = any(self._is_intent(call, name) for name in names)
        right = right and _slots_agree(sentence.slots, call, is_change=is_change)
        right = right or ("no_change" in intents and not is_change)
        return Score(call, right, right, not right, is_change and not right)

    def _is_intent(self, call: Call, intent: str) -> bool:
        action = self._actions[intent]
        fixed = {key: value for key, value in action.arguments.items() if "{" not in str(value)}
        is_same = all(call.arguments.get(key) == value for key, value in fixed.items())
        is_reversed = bool(call.arguments.get("back")) != ("back" in fixed)
        return call.name == (action.tool or intent) and is_same and not is_reversed


def _own(intent: str | None) -> Call | None:
    return Call(intent, {}) if intent in {"help", "more", "approvals"} else None


def _has_unreadable_time(call: Call) -> bool:
    try:
        if "when" in call.arguments:
            parse_when(call.arguments["when"], datetime.now(UTC).replace(hour=0, minute=0))
    except MusterError:
        return True
    return False


def _slots_agree(slots: Mapping[str, Any], call: Call, *, is_change: bool) -> bool:
    given = call.arguments
    if call.name == "search_manual":
        return True
    try:
        if "machines" in slots:
            selection = given.get("machine") or given.get("target") or "all"
            chosen = select(selection, FLEET, given.get("exclude", ""))
            if {machine.name for machine in chosen} != set(slots["machines"]):
                return False
    except MusterError:
        return False
    if is_change and ("when" in given) != bool(slots.get("later")):
        return False
    if "package" in given and set(given["package"].split(",")) != set(slots.get("packages", ())):
        return False
    found = {str(value).lower() for value in (*given.values(), *given.get("command", ()))}
    wanted = [slots[name] for name in ("service", "job", "number", "name") if name in slots]
    return all(str(value).lower() in found for value in wanted)


@asynccontextmanager
async def recording_agent(
    *experts: str, fleet: Sequence[Machine] = FLEET
) -> AsyncIterator[RecordingAgent]:
    """A trained agent for the benchmark's fleet. It learns nothing from the choices made."""
    with (
        tempfile.TemporaryDirectory(prefix="muster-bench-") as home,
        patch.object(MusterApi, "machines", AsyncMock(return_value=fleet)),
        patch("fleet.cluster.jobs.templates.names", return_value=JOBS),
        patch("agent_app.conversation.meaning_model.MeaningModel.learn"),
    ):
        cache = await asyncio.to_thread(embedding_cache)
        settings = agent_settings(Path(home), *experts, embedder="auto", cache_dir=cache)
        async with staged(settings) as stage:
            await stage.services.pipelines.understanding.model.prepare()
            yield RecordingAgent(stage)


def read_sentences(path: Path) -> list[Sentence]:
    return [Sentence(**each) for each in yaml.safe_load(path.read_bytes())["sentences"]]


def read_dialogues(path: Path) -> list[Dialogue]:
    """A file's dialogues; none if it holds labelled sentences."""
    text = path.read_text(encoding="utf-8")
    if path.suffix == ".yaml":
        return [Dialogue(**each) for each in yaml.safe_load(text).get("dialogues", ())]
    lines = [line for line in text.splitlines() if line.strip() and line[0] != "#"]
    return [Dialogue.model_validate({"turns": [line], "reply": "any"}) for line in lines]


def measure() -> list[Figure]:
    return [figure for path in _ALL_HELD_OUT for figure in measure_file(path)]


def measure_file(
    path: Path,
    kind: str = "",
    model_limit: int | None = None,
    *,
    memories: Sequence[str] = (),
    transcript: TextIO | None = None,
) -> list[Figure]:
    logger.disable("pipecat")
    experts = load_settings().experts
    show_misses = path.resolve() not in {each.resolve() for each in (*_ALL_HELD_OUT, HELD_OUT_TALK)}
    if dialogues := read_dialogues(path):
        chosen = [each for each in dialogues if kind in {"", each.kind}]
        title = "everyday dialogues" if path.name == HELD_OUT_EVERYDAY.name else "dialogues"
        return report.measure(
            chosen,
            experts,
            title=title,
            show_misses=show_misses,
            model_limit=model_limit,
            memories=memories,
            transcript=transcript,
        )
    return _measure_sentences(read_sentences(path), experts, show_misses=show_misses)


def _measure_sentences(
    sentences: Sequence[Sentence], experts: Sequence[str], *, show_misses: bool
) -> list[Figure]:
    async def run() -> tuple[list[Score], list[Score]]:
        async with recording_agent(*experts) as agent:
            scores = [await agent.score(each) for each in sentences]
            return scores, [await agent.score_templates(each) for each in sentences]

    scores, alone = asyncio.run(run())
    for sentence, score in zip(sentences, scores, strict=True):
        if show_misses and not score.right:
            print(f"  {sentence.text!r}: {score.call or ('asked' if score.asked else 'declined')}")
    german = [at for at, each in enumerate(sentences) if each.language == "de"]

    def share(what: str, field: str, goal: str, rows: Sequence[int] = range(len(scores))) -> Figure:
        ours, peer = (sum(getattr(each[at], field) for at in rows) for each in (scores, alone))
        note = f"{ours} of {len(rows)}; templates alone: {peer} ({100 * peer / len(rows):.1f} %)"
        return Figure(f"sentences: {what}", (100 * ours / len(rows),), "%", goal, 1, note)

    times = tuple(score.milliseconds for score in scores)
    models = f"{len(experts)} language models; 95th percentile {percentile(times, 0.95):.0f} ms"
    return [
        share("right at once", "right", "≥ 85 %"),
        *([share("right at once, German", "right", "", german)] if german else []),
        share("right after one question", "right_after_question", "≥ 95 %"),
        share("answered with choices", "asked", ""),
        share("wrong tool or slots", "wrong", "≤ 2 %"),
        share("a change that was not asked for", "unasked_change", "0"),
        Figure("first sentence of a conversation → decision", times, "ms", "≤ 50 ms", 0, models),
    ]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("file", type=Path)
    parser.add_argument("--kind", default="", help="only the dialogues of this kind")
    parser.add_argument(
        "--model-asked",
        type=int,
        metavar="N",
        help="with MUSTER_EXPERTS: only the first N dialogues in which a model is asked",
    )
    parser.add_argument(
        "--memories",
        action="store_true",
        help="store those of bench/talk.yaml before each dialogue",
    )
    parser.add_argument("--transcript", type=Path, help="write each dialogue and its verdict here")
    parser.add_argument(
        "--record",
        type=Path,
        help="write each turn's calls and reply here instead, for a comparison with diff",
    )
    parser.add_argument(
        "--without", action="append", default=[], choices=stages.NAMES, help="switch a stage off"
    )
    parser.add_argument("--count", action="store_true", help="print how often each stage decides")
    given = parser.parse_args()
    with stages.without(given.without), stages.counted() as texts:
        _run(given)
    for name in texts if given.count else ():
        print(f"{len(texts[name]):5} {name}")


def _run(given: argparse.Namespace) -> None:
    memories = read_talk().memories if given.memories else ()
    if given.record:
        logger.disable("pipecat")
        with given.record.open("w", encoding="utf-8") as out:
            asyncio.run(record(read_dialogues(given.file), out, memories))
        return
    with given.transcript.open("w", encoding="utf-8") if given.transcript else nullcontext() as out:
        figures = measure_file(
            given.file, given.kind, given.model_asked, memories=memories, transcript=out
        )
    print(markdown(figures))


if __name__ == "__main__":
    main()
