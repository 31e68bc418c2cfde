"""Builds the agent's pipeline. Text and speech differ only in transport and speech stages."""

from collections.abc import Sequence
from dataclasses import dataclass

from pipecat.pipeline.pipeline import Pipeline
from pipecat.processors.aggregators.llm_response_universal import (
    LLMContextAggregatorPair,
    LLMUserAggregatorParams,
)
from pipecat.processors.frame_processor import FrameProcessor
from pipecat.transports.base_transport import BaseTransport
from pipecat.turns.user_turn_strategies import ExternalUserTurnStrategies

from agent_app.conversation.guests import SENT_TO, identity
from agent_app.conversation.history import History
from agent_app.conversation.lookahead import LookAhead
from agent_app.conversation.prompts import SMALL_SYSTEM_PROMPT
from agent_app.conversation.talk import TALK_PREFIX, TALK_PROMPT, talk_options
from agent_app.conversation.understanding import Understanding
from agent_app.events import Hub
from agent_app.intents.meaning.catalogue import TALK
from agent_app.pipeline.claim_guard import ClaimGuard
from agent_app.pipeline.llm_service import ExpertLLM
from agent_app.pipeline.recorder import TurnRecorder
from agent_app.pipeline.session import PipelineSession
from agent_app.pipeline.text_transport import TextTransport
from agent_app.pipeline.tool_calls import ModelTools
from agent_app.records import HOME_ONLY, Reach
from agent_app.routing.llama_cache import Messages
from agent_app.routing.pace import longest_pause
from agent_app.routing.records import RoutingRecord
from agent_app.routing.router import Router
from agent_app.runs.task_log import TaskLog
from agent_app.storage.debug import DebugRecord
from agent_app.twin_service import TwinService


@dataclass(frozen=True)
class SpeechStages:
    """The processors that a voice call adds to the pipeline."""

    recognition: Sequence[FrameProcessor] = ()
    user_aggregator: FrameProcessor | None = None
    synthesis: Sequence[FrameProcessor] = ()
    playback: Sequence[FrameProcessor] = ()


@dataclass(frozen=True)
class PipelineBuilder:
    """Starts pipelines from the parts that all conversations share."""

    hub: Hub
    history: History
    lookahead: LookAhead
    understanding: Understanding
    router: Router
    tools: ModelTools
    debug: DebugRecord
    tasks: TaskLog

    async def open_text(self, conversation: str) -> PipelineSession:
        """Start the pipeline of a typed conversation."""
        session = self.session(conversation)
        await self.start(session, TextTransport(), SpeechStages())
        return session

    def session(self, conversation: str) -> PipelineSession:
        """Create a session without starting its pipeline."""
        return PipelineSession(
            conversation, self.history, self.lookahead, self.tools, self.understanding, self.router
        )

    async def start(
        self, session: PipelineSession, transport: BaseTransport, speech: SpeechStages
    ) -> None:
        """Build the session's pipeline on `transport` and run it."""
        # The default strategies would load a turn detection model for every typed conversation.
        user_aggregator, assistant_aggregator = LLMContextAggregatorPair(
            session.context,
            user_params=LLMUserAggregatorParams(user_turn_strategies=ExternalUserTurnStrategies()),
        )
        session.llm = self._llm(session)
        processors = [
            transport.input(),
            *speech.recognition,
            speech.user_aggregator or user_aggregator,
            TwinService(self.understanding, self.lookahead),
            session.llm,
            TurnRecorder(self.hub, session),
            *speech.synthesis,
            transport.output(),
            *speech.playback,
            assistant_aggregator,
        ]
        await session.start(Pipeline(processors))

    def _excluded(self, session: PipelineSession, reach: Reach, *, is_talk: bool) -> frozenset[str]:
        """The unfit experts, and any that has become a guest since the messages were chosen."""
        guests = {each.name for each in self.router.roster.experts() if each.is_guest}
        guests -= {session.turn.guest.name} if session.turn and session.turn.guest else set()
        return self._unfit(session, reach, is_talk=is_talk) | guests

    def _unfit(self, session: PipelineSession, reach: Reach, *, is_talk: bool) -> frozenset[str]:
        planner, turn = self.understanding.planner, session.turn
        if is_talk:
            return planner.all_but(planner.talkers(reach))
        # A measured model's failure shows soon. The turn then starts over with a small one, which
        # does better under its grammar.
        actor = self.router.actor(reach) if turn and session.can_start_over(turn) else None
        if actor and actor.calls_tools and longest_pause(actor):
            return frozenset(each.name for each in self.router.roster.experts() if each.plans)
        return frozenset()

    def _llm(self, session: PipelineSession) -> ExpertLLM:
        def record_routing(record: RoutingRecord) -> None:
            if session.turn is not None:
                session.turn.meta |= {"expert": record.expert, "why": record.why}
                session.turn.meta.pop(SENT_TO, None)
                for expert in self.router.roster.named([record.expert or ""]):
                    session.turn.meta["model"] = expert.model or expert.name
                    session.turn.meta |= {SENT_TO: identity(expert)} if expert.outside else {}
            self.debug.record("routing", **record.model_dump(mode="json"))

        def reach() -> Reach:
            return session.turn.reach if session.turn is not None else HOME_ONLY

        def is_talk() -> bool:
            return session.turn is not None and session.turn.meta.get("intent") == TALK

        def instruction() -> str:
            if is_talk():
                return TALK_PROMPT
            text = session.turn.text if session.turn is not None else ""
            expert = self.router.in_use(session.conversation, text, reach())
            return SMALL_SYSTEM_PROMPT if expert and not expert.tools else self.tools.prompt()

        async def guard(messages: Messages) -> ClaimGuard | None:
            said = [str(each["content"]) for each in messages if each["role"] == "user"]
            thread = self.understanding.threads[session.conversation]
            lines = "".join(said[-2:-1]).splitlines()
            before = "\n".join(line for line in lines if not line.startswith("["))  # not its notes
            turn = session.turn
            return await ClaimGuard.of(turn, thread, self.tasks, before) if turn else None

        llm = ExpertLLM(
            self.router,
            conversation=session.conversation,
            said=lambda: session.turn.text if session.turn is not None else None,
            reach=reach,
            instruction=instruction,
            excluded=lambda: self._excluded(session, reach(), is_talk=is_talk()),
            prefix=lambda: TALK_PREFIX if is_talk() else (),
            options=lambda: talk_options(session.turn) if session.turn and is_talk() else {},
            guard=guard,
            on_calls=session.expect_calls,
            on_routed=record_routing,
            in_words=session.failure_text,
        )
        llm.register_function(None, session.call_tool)
        return llm
