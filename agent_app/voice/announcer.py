"""Speaks notices and approval questions, and tracks playback to the client."""

import asyncio
import time
from collections import deque
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass

from pipecat.frames.frames import (
    AggregatedTextFrame,
    BotStartedSpeakingFrame,
    BotStoppedSpeakingFrame,
    DataFrame,
    Frame,
    InterruptionFrame,
    LLMTextFrame,
    TTSSpeakFrame,
    TTSTextFrame,
)
from pipecat.processors.frame_processor import FrameDirection, FrameProcessor

from agent_app.approvals.policy import may_decide
from agent_app.approvals.queue import ApprovalQueue
from agent_app.events import Watcher
from agent_app.pipeline.session import PipelineSession
from agent_app.records import Approval, ApprovalState, Origin, Role, Signal
from agent_app.reminders.people import is_shown_to
from agent_app.reminders.ringing import RING
from agent_app.voice import rtvi
from agent_app.voice.call_state import HOLD_SECONDS, CallState
from agent_app.voice.spoken_text import for_speech
from fleet.base.messages import translate
from fleet.base.processes.async_tasks import cancel_all

# Older notices are dropped from a backlog; they remain in the chat.
_MAX_NOTICES = 5
# Speech cannot be replaced, and the answer would wait behind it. So the choices that a screen shows
# while a model thinks are spoken only if the answer has still not begun after this time.
CHOICES_SECONDS = 8.0
# After a wake word, a message or a ring leaves this long to begin speaking.
_WOKEN_SECONDS = 4.0


@dataclass
class EndOfSpeechFrame(DataFrame):
    """Marks the end of an answer or announcement; the transport emits it after the audio."""

    read_back: str | None = None
    is_played: bool = False


class Announcer(FrameProcessor):
    """Turns a conversation's notices and approvals into frames to speak, when nobody is talking."""

    def __init__(
        self, state: CallState, session: PipelineSession, approvals: ApprovalQueue
    ) -> None:
        # Direct mode, so that `session.turn` is still the turn that a frame belongs to.
        super().__init__(enable_direct_mode=True)
        self._state = state
        self._session = session
        self._approvals = approvals
        self._notices: deque[str] = deque(maxlen=_MAX_NOTICES)
        self._questions: dict[str, Approval] = {}
        self._offering: asyncio.Task[None] | None = None
        self._offered = ""

    async def process_frame(self, frame: Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        if isinstance(frame, InterruptionFrame):
            self._state.unplayed.clear()
            self._state.publish()
        elif isinstance(frame, LLMTextFrame) and (approval := await self._asked_by_command()):
            # The read-back replaces the written question.
            self._questions.setdefault(approval.id, approval)
            if approval.prepared:
                return
            frame = LLMTextFrame(translate("call-preparing", self._state.language))
        elif isinstance(frame, LLMTextFrame) and self._offered:
            frame = LLMTextFrame(frame.text.replace(self._offered, ""))
        await self.push_frame(frame, direction)

    async def cleanup(self) -> None:
        await cancel_all(self._offering)
        await super().cleanup()

    async def _offer(self, turn_id: str, text: str) -> None:
        await asyncio.sleep(CHOICES_SECONDS)
        turn = self._session.turn
        if turn is not None and turn.id == turn_id and not turn.parts:
            self._offered = text
            await self._speak(for_speech(text, self._state.language))

    async def _asked_by_command(self) -> Approval | None:
        meta = self._session.turn.meta if self._session.turn is not None else {}
        if "approval" not in meta or "expert" in meta:
            return None
        approval = await self._approvals.get(meta["approval"])
        return approval if approval.state is ApprovalState.OPEN else None

    async def follow(self, watcher: Watcher) -> None:
        """Collect the conversation's events until cancelled."""
        async for signal in watcher:
            if is_spoken(signal, self._state):
                await self._on_signal(signal)
                self._publish()

    async def _on_signal(self, signal: Signal) -> None:
        state, data = self._state, signal.data
        match signal.kind:
            case "turn-start":
                state.open_turns.add(data["turn"])
                state.read_back = None
            case "turn-end":
                self._offered = ""
                await self._speak(self._shortened(data["error"] or ""))
                state.open_turns.discard(data["turn"])
            case "choices" if not state.room:
                await cancel_all(self._offering)
                self._offering = asyncio.create_task(self._offer(data["turn"], data["text"]))
            case "message" if data["role"] == Role.NOTICE:
                self._notices.append(self._shortened(data["text"]))
            case "approval" if data["state"] == ApprovalState.OPEN:
                self._questions[data["id"]] = Approval.model_validate(data)
            case "approval":
                self._questions.pop(data["id"], None)
                if state.read_back == data["id"]:
                    state.read_back = None

    async def announce(self) -> None:
        """Speak the queued announcements one at a time, until cancelled."""
        state = self._state
        while True:
            if not state.is_busy and not state.awaits_answer:
                await self._announce_next()
            self._publish()
            state.changed.clear()
            with suppress(TimeoutError):
                async with asyncio.timeout(HOLD_SECONDS):
                    await state.changed.wait()

    @property
    def is_free(self) -> bool:
        """Whether nobody is speaking, or about to."""
        state = self._state
        is_woken = time.monotonic() - state.woken_at < _WOKEN_SECONDS
        return not (state.is_busy or state.awaits_answer or is_woken)

    async def say(self, text: str, sound: str = "message") -> bool:
        """Play a sound and a text as soon as nobody talks. Returns whether all of it was played."""
        state = self._state
        await self._until(lambda: self.is_free)
        state.awaits_stop |= sound == "ring"
        state.connection.send_event("voice-sound", sound=sound)
        end = await self._speak(text)
        state.publish()
        await self._until(lambda: end.id not in state.unplayed)
        return end.is_played

    def chime(self) -> None:
        """Play a sound at once, also during a turn."""
        self._state.connection.send_event("voice-sound", sound="message")

    async def ask_again(self, approval_id: str) -> None:
        """Repeat an approval's question, unless it has been decided."""
        approval = await self._approvals.get(approval_id)
        if approval.state is ApprovalState.OPEN:
            self._questions = {approval.id: approval} | self._questions
            self._state.read_back = None
            self._publish()

    async def _until(self, condition: Callable[[], bool]) -> None:
        while not condition():
            self._state.changed.clear()
            with suppress(TimeoutError):  # time alone may fulfil it
                async with asyncio.timeout(1):
                    await self._state.changed.wait()

    def _shortened(self, text: str) -> str:
        return for_speech(text, self._state.language, by_ear=bool(self._state.room))

    async def _announce_next(self) -> None:
        if self._notices:
            await self._speak(self._notices.popleft())
        elif approval := next((a for a in self._questions.values() if a.prepared), None):
            del self._questions[approval.id]
            language = self._state.language
            title = approval.titles.get(language, approval.title).rstrip(".")
            if may_decide(approval.risk, Origin.VOICE, approval.action):
                await self._speak(translate("call-read-back", language, what=title), approval.id)
            else:
                await self._speak(translate("call-approve-on-screen", language, what=title))

    async def _speak(self, text: str, read_back: str | None = None) -> EndOfSpeechFrame:
        end = EndOfSpeechFrame(read_back)
        self._state.unplayed.add(end.id)
        if text:
            await self.push_frame(TTSSpeakFrame(text, append_to_context=False))
        await self.push_frame(end)
        return end

    def _publish(self) -> None:
        self._state.has_announcements = bool(self._notices or self._questions)
        self._state.publish()


def is_spoken(signal: Signal, call: CallState) -> bool:
    """Whether a signal concerns a call. A ring is spoken in every call of its owner. Pure."""
    meta = signal.data["meta"] if signal.kind == "message" else {}
    if not is_shown_to(meta, call.requester):
        return False
    if RING in meta:
        return not call.room  # a room repeats its rings by itself
    return signal.conversation == call.conversation and signal.kind != "delta"


class PlaybackTracker(FrameProcessor):
    """Sends captions, and records which approval requests have been read aloud in full.

    This processor comes after the output transport, which releases frames at playback speed.
    """

    def __init__(self, state: CallState) -> None:
        super().__init__(enable_direct_mode=True)
        self._state = state

    async def process_frame(self, frame: Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        state = self._state
        match frame:
            case AggregatedTextFrame() if not isinstance(frame, TTSTextFrame):
                state.recent_speech.append(frame.text)
                caption = rtvi.bot_output(frame.text, frame.id, spoken=True)
                state.connection.send(caption)
            case BotStartedSpeakingFrame():
                state.bot_speaking, state.read_back = True, None
                state.connection.send(rtvi.event("bot-started-speaking"))
                state.publish()
            case BotStoppedSpeakingFrame():
                state.bot_speaking, state.speech_ended_at = False, time.monotonic()
                state.connection.send(rtvi.event("bot-stopped-speaking"))
                state.publish()
            case EndOfSpeechFrame() if frame.id in state.unplayed:
                state.unplayed.remove(frame.id)
                frame.is_played = True
                state.read_back = frame.read_back or state.read_back
                state.publish()
        await self.push_frame(frame, direction)
