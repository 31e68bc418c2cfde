"""The state that the processors of one voice call share."""

import asyncio
import time
from collections import deque
from dataclasses import dataclass, field

from agent_app.voice.connection import VoiceConnection
from fleet.home.keys import KeyRole, room_in

# How long after the end of a read-back a spoken "yes" may begin.
ANSWER_SECONDS = 60.0
# How long other announcements wait for the answer to a question.
HOLD_SECONDS = 10.0
# How long the agent's speech may take to return through the client's speaker and microphone.
_ECHO_SECONDS = 2.0


@dataclass
class CallState:
    """Who is speaking, and what the client has heard. Call `publish` after a change."""

    connection: VoiceConnection
    conversation: str
    requester: str
    language: str
    role: KeyRole = field(default=KeyRole.VIEWER, kw_only=True)
    outside: bool = field(default=False, kw_only=True)
    ready: bool = False
    user_speaking: bool = False
    transcribing: bool = False
    bot_speaking: bool = False
    open_turns: set[str] = field(default_factory=set)
    has_announcements: bool = False
    unplayed: set[int] = field(default_factory=set)
    """The ids of the end markers whose speech is still being synthesised or played."""
    recent_speech: deque[str] = field(default_factory=lambda: deque(maxlen=3))
    speech_ended_at: float = float("-inf")
    read_back: str | None = None
    """The id of the approval just read aloud in full, if nothing has been said since."""
    woken_at: float = float("-inf")
    awaits_stop: bool = False
    """Whether a ring, and no wake word, has opened the room's microphone."""
    may_play: asyncio.Event = field(default_factory=asyncio.Event)
    """Cleared to pause the agent's audio."""
    changed: asyncio.Event = field(default_factory=asyncio.Event)
    _published: str = ""

    def __post_init__(self) -> None:
        self.may_play.set()

    @property
    def room(self) -> str | None:
        """The room that is calling, if any."""
        return room_in(self.requester)

    @property
    def is_busy(self) -> bool:
        """Whether an announcement now would talk over the user or an answer."""
        return bool(self.user_speaking or self.transcribing or self.open_turns or self.unplayed)

    @property
    def silent_seconds(self) -> float:
        """The time since the agent last spoke."""
        return 0.0 if self.bot_speaking else time.monotonic() - self.speech_ended_at

    @property
    def awaits_answer(self) -> bool:
        """Whether a question was just asked, so that other announcements must wait."""
        return self.read_back is not None and self.silent_seconds < HOLD_SECONDS

    def approvable(self) -> frozenset[str]:
        """The ids of the approvals (at most one) that a spoken "yes" could approve now."""
        if self.read_back is None or self.silent_seconds > ANSWER_SECONDS:
            return frozenset()
        return frozenset({self.read_back})

    def may_echo(self) -> bool:
        """Whether a sound beginning now could be the agent's own voice."""
        return self.silent_seconds < _ECHO_SECONDS

    def publish(self) -> None:
        """Send the name of the call state to the client if the state has changed."""
        name = self._name()
        if self.ready and name != self._published:
            self._published = name
            self.connection.send_event("voice-state", state=name)
        self.changed.set()

    def _name(self) -> str:
        if self.user_speaking:
            return "hearing"
        if self.bot_speaking and self.may_play.is_set():
            return "speaking"
        will_speak = self.has_announcements and not self.awaits_answer
        return "thinking" if self.is_busy or will_speak else "listening"
