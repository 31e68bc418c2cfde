"""Records a turn's answer. Must precede speech synthesis, which consumes text frames."""

from pipecat.frames.frames import (
    Frame,
    FunctionCallResultFrame,
    FunctionCallsStartedFrame,
    LLMFullResponseEndFrame,
    LLMFullResponseStartFrame,
    LLMTextFrame,
)
from pipecat.processors.frame_processor import FrameDirection, FrameProcessor

from agent_app.conversation.turns import Turn
from agent_app.events import Hub
from agent_app.pipeline.session import PipelineSession


class TurnRecorder(FrameProcessor):
    """Publishes each piece of an answer, and detects the end of the turn."""

    def __init__(self, hub: Hub, session: PipelineSession) -> None:
        # It never waits, so frames need no queue before it.
        super().__init__(enable_direct_mode=True)
        self._hub = hub
        self._session = session

    async def process_frame(self, frame: Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        turn = self._session.turn
        if turn is not None and direction is FrameDirection.DOWNSTREAM:
            self._record(turn, frame)
        await self.push_frame(frame, direction)

    def _record(self, turn: Turn, frame: Frame) -> None:
        match frame:
            case LLMFullResponseStartFrame():
                turn.responding, turn.followup_pending = True, False
            case LLMTextFrame():
                turn.parts.append(frame.text)
                self._hub.publish("delta", turn.conversation, turn=turn.id, text=frame.text)
            case LLMFullResponseEndFrame():
                turn.responding = False
                turn.settle()
            case FunctionCallsStartedFrame():
                turn.running_calls += len(frame.function_calls)
            case FunctionCallResultFrame():
                turn.running_calls = max(0, turn.running_calls - 1)
                asked_again = frame.properties is None or frame.properties.run_llm is not False
                turn.followup_pending = turn.followup_pending or asked_again
                turn.settle()
            case _:
                pass
