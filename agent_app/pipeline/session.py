"""One conversation's running pipeline, and the tool calls of its model."""

import asyncio
import logging
from collections.abc import Awaitable, Mapping
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any, cast

from pipecat.frames.frames import (
    ErrorFrame,
    FunctionCallResultProperties,
    InterruptionFrame,
    LLMFullResponseEndFrame,
    LLMFullResponseStartFrame,
    LLMTextFrame,
    TTSSpeakFrame,
)
from pipecat.pipeline.pipeline import Pipeline
from pipecat.pipeline.worker import PipelineWorker
from pipecat.processors.aggregators.llm_context import LLMContext, LLMContextMessage
from pipecat.services.llm_service import FunctionCallParams
from pipecat.workers.runner import WorkerRunner

from agent_app.conversation.big_model import REPEATS, Repeat, asks_big_model, repeat
from agent_app.conversation.conversations import CONTINUES
from agent_app.conversation.dialogue.choices import CANNOT
from agent_app.conversation.guests import SENT_TO, may_call
from agent_app.conversation.history import History
from agent_app.conversation.lookahead import LookAhead
from agent_app.conversation.takeover import failed_in, takeover_notice
from agent_app.conversation.turns import UNEXPECTED_ERROR, Turn, TurnFrame
from agent_app.conversation.unanswered import failure_text
from agent_app.conversation.understanding import Understanding
from agent_app.llm.experts import mention, without_mention
from agent_app.llm.thoughts import split_thoughts
from agent_app.pipeline.llm_service import Calls, ExpertLLM
from agent_app.pipeline.tool_calls import IS_ANSWER, ModelTools, result_for_model
from agent_app.records import Origin, Role, ToolResult
from agent_app.routing.records import RoutingRecord
from agent_app.routing.router import Router
from agent_app.tools.toolbox import Toolbox
from fleet.base.messages import Text, translate
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)


MAX_TOOL_ROUNDS = 8
# How many characters of a model's reasoning are stored with its answer.
_LONGEST_THOUGHTS = 4_000


class PipelineSession:
    """Sends turns through a running pipeline, one at a time. `turn` is the one in the pipeline."""

    def __init__(
        self,
        conversation: str,
        history: History,
        lookahead: LookAhead,
        tools: ModelTools,
        understanding: Understanding,
        router: Router,
    ) -> None:
        self.conversation = conversation
        self.context = LLMContext()
        self.turn: Turn | None = None
        self._history = history
        self._lookahead = lookahead
        self._tools = tools
        self._understanding = understanding
        self._router = router
        self._began_at = datetime.now(UTC)
        self._worker: PipelineWorker | None = None
        self._runner: WorkerRunner | None = None
        self._running: asyncio.Task[None] | None = None
        self.llm: ExpertLLM | None = None

    async def start(self, pipeline: Pipeline) -> None:
        """Run the pipeline with a runner of its own."""
        worker = PipelineWorker(
            pipeline,
            name=f"conversation-{self.conversation}",
            # A conversation and its approvals may be idle for days.
            idle_timeout_secs=None,
            enable_rtvi=False,
            enable_turn_tracking=False,
        )
        worker.add_event_handler("on_pipeline_error", self._on_error)
        self._worker = worker
        self._runner = WorkerRunner(handle_sigint=False)
        await self._runner.add_workers(worker)
        self._running = asyncio.create_task(self._runner.run())

    async def answer(self, turn: Turn) -> None:
        """Send a turn through the pipeline; returns when it is answered."""
        assert self._worker is not None  # noqa: S101 - the builder has started it
        self._began_at, away = datetime.now(UTC), self._away_expert()
        messages = await _unless_stopped(turn, self._messages(turn))
        if messages is None:
            return
        self.context.set_messages(cast("list[LLMContextMessage]", messages))
        if self.llm is not None:
            self.llm.forget()
        self.turn = turn
        try:
            await self._worker.queue_frame(TurnFrame(self.context, turn=turn))
            await turn.answered.wait()
        except asyncio.CancelledError:
            # Its model's late output must not reach the next turn.
            await self.interrupt()
            raise
        finally:
            self.turn = None
        if self.llm is not None:
            _clean_answer(turn, self.llm)
        await self._tell_takeover(turn, away)
        if aside := turn.meta.get("aside"):
            turn.parts.append(f"\n\n{aside}")

    def _records(self) -> list[RoutingRecord]:
        """How this turn's requests to models have ended so far."""
        recent = (each for each in [*self._router.records] if each.at >= self._began_at)
        return [each for each in recent if each.conversation == self.conversation]

    def _away_expert(self) -> str | None:
        """The expert of the conversation's last answer, if it cannot answer now."""
        last = self._router.roster.sticky(self.conversation)
        usable = {each.expert.name for each in self._router.experts() if each.usable}
        return None if last in usable else last

    async def _tell_takeover(self, turn: Turn, away: str | None) -> None:
        """Say below the answer, and so outside the lanes' history, that a smaller model gave it."""
        records = self._records()
        notice = takeover_notice(records, self._router.roster.known(), away)
        is_told = self.llm is not None and self.llm.failure is not None
        if failed_in(records) and not (is_told or any(each.ok for each in records)):
            notice = notice or Text("model-server-replaced")
        if notice and not (turn.failed or turn.meta.get("interrupted")):
            text = notice.to(turn.language)
            turn.meta["aside"] = f"{text}\n\n{turn.meta.get('aside', '')}".strip()
            if turn.origin is Origin.VOICE:
                await self.speak(text)

    async def _repeat_last_question(self, turn: Turn) -> None:
        """Make the turn that question, for the big model alone, or else note why not."""
        router = self._router
        await self._lookahead.results(turn)  # sets the turn's language
        recent = await self._history.log.messages(turn.conversation)
        usable = [each.expert for each in router.experts() if each.usable]
        thread = self._understanding.threads[turn.conversation]
        found = repeat(recent, thread, usable, router.known_within(turn.reach))
        if isinstance(found, Repeat) and mention(found.question.text):  # it may be private
            turn.reach = turn.reach.model_copy(update={"outside": False})
            found = repeat(recent, thread, usable, router.known_within(turn.reach))
        if not isinstance(found, Repeat):
            turn.refusal = found.to(turn.language)
            return
        turn.text, turn.lookups = without_mention(found.question.text), None
        turn.reach, turn.meta[REPEATS] = turn.reach.without(found.lesser), found.question.turn
        turn.tainted |= bool(found.answer.meta.get("untrusted"))

    async def _messages(self, turn: Turn) -> list[dict[str, Any]]:
        if CONTINUES not in turn.meta and asks_big_model(turn.text):
            await self._repeat_last_question(turn)
        turn.guest = self._router.guest(turn.reach)
        self.context.set_tools(self._tools.schema(turn))
        if note := turn.meta.get(CONTINUES):
            past = await self._history.past(turn)
            # The window leaves out what the user has said since: that gets its own turn.
            done = {line.turn for line in past.lines if line.role is not Role.USER}
            past = past._replace(lines=[line for line in past.lines if line.turn in done])
            return [*await self._history.window(turn, past), {"role": "user", "content": note}]
        window = await self._history.window(turn, (await self._lookahead.results(turn)).past)
        is_repeated = REPEATS in turn.meta
        return [*window[:-1], {"role": "user", "content": turn.text}] if is_repeated else window

    async def interrupt(self) -> None:
        """Stop the current answer, and any speech that is still playing."""
        if self._worker is not None:
            await self._worker.queue_frame(InterruptionFrame())
        if self.turn is not None:
            self.turn.meta["interrupted"] = True
            self.turn.answered.set()

    async def speak(self, text: str) -> None:
        """Say an addition to the answer aloud."""
        if self.llm is not None:
            await self.llm.push_frame(TTSSpeakFrame(text, append_to_context=False))

    async def close(self) -> None:
        """Stop the pipeline."""
        if self._runner is not None and self._running is not None:
            await self._runner.cancel(reason="closed")
            await self._running

    def can_start_over(self, turn: Turn) -> bool:
        """Whether the turn is in the action lane, and no tool has run in it."""
        return bool(turn.start_over) and not (turn.tool_rounds or CONTINUES in turn.meta)

    async def failure_text(self, failure: MusterError, begun: bool) -> str:
        """Say why the model failed, unless it had done nothing yet: then a small model or the
        rules answer in its place.
        """
        turn, failed = self.turn, failed_in(self._records())
        if turn and turn.start_over and self.can_start_over(turn) and failed - turn.reach.avoids:
            rest = turn.reach.without(failed)
            if self._understanding.planner.experts(rest):
                turn.reach = rest
                turn.start_over()
                return " …\n\n" if begun else ""
        text = failure_text(failure, turn.language if turn else "en", begun=begun)
        if turn is None or begun or turn.tool_rounds or turn.text.startswith("@"):
            return text
        if turn.meta.keys() & {CONTINUES, REPEATS}:  # the rules would only repeat themselves
            return text
        for key in ("lane", "aside", "choices"):  # the rules answer anew
            turn.meta.pop(key, None)
        try:
            sentence = (await self._lookahead.results(turn)).sentence
            reply = await self._understanding.without_model(sentence)
        except MusterError as error:
            reply = str(error)
        if turn.meta.get("intent") == CANNOT:  # the model might have been able to
            del turn.meta["intent"]
            return text
        return f"{translate('model-server-replaced', turn.language)}\n{reply}"

    def expect_calls(self, calls: Calls) -> Calls:
        """Return the calls to run for those in the model's answer, and record their number."""
        if plan := self._tools.as_plan([(each.function_name, each.arguments) for each in calls]):
            calls = [replace(calls[0], function_name=plan[0], arguments=plan[1])]
        if self.turn is not None:
            self.turn.pending_tool_results, self.turn.has_results_for_model = len(calls), False
            if self.turn.answer and not self.turn.parts[-1].endswith("\n"):
                self.turn.parts.append("\n")
        return calls

    async def call_tool(self, params: FunctionCallParams) -> None:
        """Run a tool that the model called.

        A request for approval ends the turn. So does a household tool, whose result is the answer.
        """
        turn = self.turn
        if turn is None:
            await params.result_callback({"ok": False, "text": "The turn is over."})
            return
        result = await self._result(turn, params.function_name, params.arguments)
        asks = "approval" in result.data
        if asks:
            turn.meta["approval"] = result.data["approval"]
        if asks or "withdrawn" in result.data:
            turn.parts.append(f"{result.text}\n")
        is_answer = not asks and result.data.get(IS_ANSWER)
        if is_answer:
            await params.llm.push_frame(LLMFullResponseStartFrame())
            await params.llm.push_frame(LLMTextFrame(f"{result.text}\n"))
            await params.llm.push_frame(LLMFullResponseEndFrame())
        turn.has_results_for_model = turn.has_results_for_model or not (asks or is_answer)
        turn.pending_tool_results -= 1
        # Run the model only after the last result, or it would answer once per result.
        again = (
            turn.pending_tool_results == 0
            and turn.has_results_for_model
            and turn.tool_rounds < MAX_TOOL_ROUNDS
        )
        told = result_for_model(result, self._tools.expert(turn))
        if turn.tool_rounds == MAX_TOOL_ROUNDS - 1:
            told["note"] = "That was your last look. Now answer, or propose a change."
        turn.tool_rounds += turn.pending_tool_results == 0
        await params.result_callback(told, properties=FunctionCallResultProperties(run_llm=again))

    async def _result(self, turn: Turn, name: str, arguments: Mapping[str, Any]) -> ToolResult:
        try:
            if turn.guest and not await self._may_call(turn, name, arguments):
                text = turn.translate("model-server-guest", name=turn.guest.name)
                return ToolResult(ok=False, text=text, data={IS_ANSWER: True})
            if CONTINUES in turn.meta:
                return await self._tools.call(name, arguments, turn)
            waiting = (await self._lookahead.results(turn)).sentence.waiting
            return await self._tools.call(name, arguments, turn, waiting)
        except MusterError as error:
            return ToolResult(ok=False, text=str(error))
        except Exception:
            # The other calls of the same answer wait for this one's result.
            log.exception("a model's call of a tool failed")
            return ToolResult(ok=False, text=UNEXPECTED_ERROR)

    async def _may_call(self, turn: Turn, name: str, arguments: Mapping[str, Any]) -> bool:
        gate = self._tools.gate
        box = Toolbox(gate.tools.values())
        if box.help(name, arguments):
            return True
        name, given = box.resolve(name, arguments)
        tool = gate.tools.get(name)
        return tool is None or await may_call(gate.settings, self._history.log, turn, tool, given)

    async def _on_error(self, worker: PipelineWorker, frame: ErrorFrame) -> None:
        del worker
        # A voice call reports the errors of its speech stages; the written answer is unaffected.
        if frame.processor is self.llm and self.turn is not None and self.turn.error is None:
            self.turn.error = f"The language model failed: {frame.error}"[:500]


def _clean_answer(turn: Turn, llm: ExpertLLM) -> None:
    """Remove repetition and reasoning from the answer, and record a failure of the model."""
    if llm.overrun:
        turn.parts = ["".join(turn.parts)[: -llm.overrun]]
        turn.meta["repeated_itself"] = True
    text, thoughts = split_thoughts("".join(turn.parts)) if "expert" in turn.meta else ("", "")
    if thoughts:
        turn.parts = [text]
    if thoughts := f"{llm.thoughts}{thoughts}".strip():
        turn.meta["thoughts"] = thoughts[:_LONGEST_THOUGHTS]
    if llm.failure is not None:
        turn.meta.pop(SENT_TO, None)  # the rules may have answered in its place
        turn.failed = not turn.meta.keys() & {"intent", "choices"}
        turn.meta["details"] = f"{llm.failure}\n\n{turn.meta.get('details', '')}".strip()


async def _unless_stopped[T](turn: Turn, work: Awaitable[T]) -> T | None:
    """Await `work` and return its result, or None as soon as the turn is stopped."""
    found = asyncio.ensure_future(work)
    stopped = asyncio.create_task(turn.answered.wait())
    try:
        await asyncio.wait({found, stopped}, return_when=asyncio.FIRST_COMPLETED)
        return None if turn.answered.is_set() else await found
    finally:
        found.cancel()
        stopped.cancel()
