"""The user aggregator of a voice call: joins transcripts into turns and handles barge-in.

Voice activity pauses the agent's audio at once. The answer is cancelled only when words are
recognised; after a cough, or the agent's own voice in the microphone, playback resumes.
"""

import asyncio
import time
from collections import deque
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from functools import partial

from pipecat.frames.frames import (
    Frame,
    TranscriptionFrame,
    VADUserStartedSpeakingFrame,
    VADUserStoppedSpeakingFrame,
)
from pipecat.processors.frame_processor import FrameDirection, FrameProcessor

from agent_app.intents.results import Match
from agent_app.records import Origin
from agent_app.services import Services
from agent_app.voice import rtvi, turn_rules
from agent_app.voice.call_state import CallState
from agent_app.voice.connection import SPEECH_UNAVAILABLE
from agent_app.voice.segmenter import ClientControlFrame, Control
from agent_app.voice.services import NothingHeardFrame
from fleet.base.messages import translate
from standalone.base.errors import MusterError

# How long to wait for more words after a segment that is not a complete command.
PAUSE_SECONDS = 0.8
# Limits the audio that waits for recognition.
_MAX_PENDING_SEGMENTS = 50
# Fewer words interrupt the agent only as a command: a fragment of its own voice is often misheard.
_MIN_BARGE_IN_WORDS = 4
# After this many in a row, only commands interrupt. Pausing for every echo would cause stutter.
_MAX_FALSE_BARGE_INS = 2


@dataclass
class _Segment:
    """The state of the call at the start of a speech segment."""

    approvable: frozenset[str]
    pressed: bool
    overlaps_bot: bool
    may_be_echo: bool
    awaits_stop: bool
    cancelled: bool = False


class UtteranceAggregator(FrameProcessor):
    """Starts a turn for each finished utterance. `ask_again` repeats an approval's question."""

    def __init__(
        self, services: Services, state: CallState, ask_again: Callable[[str], Awaitable[None]]
    ) -> None:
        # Without a queue, an interruption cannot drop a transcript.
        super().__init__(enable_direct_mode=True)
        self._services = services
        self._state = state
        self._ask_again = ask_again
        self._client = state.connection
        self._pending: deque[_Segment] = deque()
        self._text = ""
        self._approvable: frozenset[str] = frozenset()
        self._pressed = self._released = self._interrupting = False
        self._false_barge_ins = 0
        self._stopped_at = 0.0
        self._ending: asyncio.Task[None] | None = None

    async def process_frame(self, frame: Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        match frame:
            case VADUserStartedSpeakingFrame():
                self._on_speech_started()
            case VADUserStoppedSpeakingFrame():
                self._state.user_speaking, self._stopped_at = False, time.monotonic()
                self._client.send(rtvi.event("user-stopped-speaking"))
            case TranscriptionFrame():
                await self._on_transcript(frame.text)
            case NothingHeardFrame():
                await self._on_transcript("")
            case ClientControlFrame():
                await self._on_control(frame.control)
            case _:
                await self.push_frame(frame, direction)
                return
        self._state.publish()

    async def cleanup(self) -> None:
        self._cancel_ending()
        await super().cleanup()

    async def submit(self, text: str, approvable: frozenset[str]) -> str:
        """Start a turn and return its id. Raises InvalidRequest if the message is rejected."""
        state = self._state
        turn = await self._services.conversations.say(
            state.conversation,
            text,
            requester=state.requester,
            role=state.role,
            outside=state.outside,
            origin=Origin.VOICE,
            read_back=approvable,
        )
        state.open_turns.add(turn)
        return turn

    def _on_speech_started(self) -> None:
        state = self._state
        self._cancel_ending()
        self._released = False
        overlaps_bot = state.bot_speaking and not self._pressed
        self._pending.append(
            _Segment(
                state.approvable(), self._pressed, overlaps_bot, state.may_echo(), state.awaits_stop
            )
        )
        if len(self._pending) > _MAX_PENDING_SEGMENTS:
            self._client.fail(translate("call-overloaded", state.language), SPEECH_UNAVAILABLE)
        state.user_speaking = state.transcribing = True
        self._client.send(rtvi.event("user-started-speaking"))
        if not self._pressed and not self._client_echoes:
            state.may_play.clear()
            if state.bot_speaking:
                self._client.send(rtvi.event("bot-interrupted"))

    async def _on_control(self, control: Control) -> None:
        if control in {Control.TALK_END, Control.TALK_CANCEL}:
            self._pressed, self._released = False, True
        if control is Control.TALK_CANCEL:
            self._text = ""
            for segment in self._pending:
                segment.cancelled = True
        if control in {Control.TALK_START, Control.INTERRUPT}:
            self._state.awaits_stop, self._state.woken_at = False, time.monotonic()
            self._pressed |= control is Control.TALK_START
            await self._interrupt()

    async def _on_transcript(self, text: str) -> None:
        find = await self._intent_finder()
        segment = self._pending.popleft()
        text = turn_rules.as_order(text, find)
        # Without a wake word, nothing else is shown or stored.
        segment.cancelled |= segment.awaits_stop and not turn_rules.ends_ring(text, find(text))
        if not segment.cancelled and self._is_from_user(segment, text, find):
            if not self._text:
                self._approvable = segment.approvable
                if not turn_rules.is_continuation(find(text)):
                    self._interrupting = await self._interrupt()
            # The recogniser ends every segment like a sentence.
            self._text = f"{self._text.rstrip('.…')} {text}".strip()
            self._caption(self._text, final=False)
        if not self._pending:
            self._ending = asyncio.create_task(self._end_utterance(find))

    @property
    def _client_echoes(self) -> bool:
        return self._false_barge_ins >= _MAX_FALSE_BARGE_INS

    def _is_from_user(self, segment: _Segment, text: str, find: turn_rules.FindIntent) -> bool:
        """Whether a transcript is the user's words rather than noise or the agent's own voice."""
        spoken = " ".join(self._state.recent_speech)
        repeats_bot = segment.may_be_echo and turn_rules.is_echo(text, spoken)
        found = find(text)
        if segment.overlaps_bot and not self._text:
            # Speech that continues while the agent is paused is the start of a sentence.
            is_sentence = len(text.split()) >= _MIN_BARGE_IN_WORDS or bool(text and self._pending)
            is_command = turn_rules.is_interrupting_command(text, found)
            is_deliberate = is_command or (is_sentence and not self._client_echoes)
            repeats_bot = repeats_bot or turn_rules.repeats_command(found, spoken, find)
            is_barge_in = is_deliberate and not repeats_bot
            self._false_barge_ins = 0 if is_barge_in else self._false_barge_ins + 1
            return is_barge_in
        if repeats_bot:
            # "lab-2" after "lab-1 or lab-2?" is an answer, but repeated words never approve.
            segment.approvable = frozenset()
        return bool(text) and (not repeats_bot or segment.pressed or isinstance(found, Match))

    async def _end_utterance(self, find: turn_rules.FindIntent) -> None:
        """Submit the utterance, unless further speech cancels this task first."""
        if self._text and not self._released:
            last_command = turn_rules.split_commands(self._text, find)[-1]
            if not turn_rules.is_complete(find(last_command)):
                await asyncio.sleep(self._stopped_at + PAUSE_SECONDS - time.monotonic())
        self._ending = None
        text, self._text = self._text, ""
        if not (self._interrupting and self._state.bot_speaking):
            self._state.may_play.set()
        self._interrupting = False
        try:
            if not text:
                self._client.send_event("voice-nothing-heard")
            elif self._approvable and turn_rules.is_unclear(text, find, bool(self._state.room)):
                await self._ask_again(*self._approvable)
            elif self._state.ready:
                self._caption(text, final=True)
                for command in turn_rules.split_commands(text, find):
                    await self.submit(command, self._approvable)
        except MusterError as error:
            await self.push_error(str(error))
        finally:
            self._state.transcribing = bool(self._pending or self._text)
            self._state.publish()

    async def _interrupt(self) -> bool:
        """Cancel the current playback and answer, if any. Flows and tool calls continue."""
        state = self._state
        is_answering = state.ready and bool(state.open_turns or state.unplayed)
        if is_answering:
            await self._services.conversations.interrupt(state.conversation)
        return is_answering

    def _cancel_ending(self) -> None:
        if self._ending is not None:
            self._ending.cancel()

    async def _intent_finder(self) -> turn_rules.FindIntent:
        machines = await self._services.machine_names()
        return partial(self._services.matcher.match, machines=machines, first=self._state.language)

    def _caption(self, text: str, *, final: bool) -> None:
        self._client.send(rtvi.user_transcription(text, final=final))
