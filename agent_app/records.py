"""The immutable values that the agent's packages share."""

import re
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime
from enum import StrEnum
from typing import Any, Literal

from pydantic import Field

from catalogue.operation import Risk
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES
from fleet.home.keys import Key, KeyRole, is_operator, room_in

_MARK = re.compile("untrusted-output", re.IGNORECASE)
PreviewFormat = Literal["text", "markdown"]


class Origin(StrEnum):
    """The source of a request or tool call."""

    CHAT = "chat"
    PAGE = "page"
    """A button of the web UI, which shows the progress itself."""
    VOICE = "voice"
    MCP = "mcp"


def personal_prefix(key_id: str) -> str:
    """The prefix of a household key's conversations, which no other key reads."""
    return f"person-{key_id}."


def namespace(key: Key) -> str:
    """Return the prefix of an API key's conversations. Operators see all but personal ones."""
    if key.role is KeyRole.HOUSEHOLD:
        return personal_prefix(key.id)
    return "" if key.role is KeyRole.OPERATOR else f"key-{key.id}."


def is_personal(conversation: str) -> bool:
    return re.match(r"person-[0-9a-f]{12}\.", conversation) is not None


def key_id_in(conversation: str) -> str | None:
    """The id of the household key or viewer whose conversation this is."""
    found = re.match(r"(?:person|key)-([0-9a-f]{12})\.", conversation)
    return found[1] if found else None


def is_author(key: Key, requester: str | None, at: datetime) -> bool:
    """Whether what a requester did at that time was this key's, and not that of an earlier key of
    the same name.
    """
    return key.requester == requester and (key.created_at is None or key.created_at <= at)


def _default_role(fields: dict[str, Any]) -> KeyRole:
    return KeyRole.OPERATOR if is_operator(fields.get("requester", "")) else KeyRole.VIEWER


class Reach(Frozen):
    """What decides which models a request may go to; see `routing.reach`.

    `outside` is its key's permission to leave the house. `model` is the name that it asks for, in
    lower case. Only the running turn knows whether it `is_spoken`, and which experts it `avoids`.
    """

    outside: bool = False
    model: str | None = None
    is_spoken: bool = Field(default=False, exclude=True)
    avoids: frozenset[str] = Field(default=frozenset(), exclude=True)

    def without(self, experts: frozenset[str]) -> Reach:
        return self.model_copy(update={"avoids": self.avoids | experts})


HOME_ONLY = Reach()


class Caller(Frozen):
    """The identity and context of a tool call.

    `requester` names the API key (`Key.requester`), and `role` decides what it may do. Without a
    `role`, the caller is a viewer unless `requester` names an operator's key.

    `tainted` means this turn has read untrusted text (a log, SSH or web output), so every write
    needs approval. `approval`, set only by the approval gate, is the id of the approval for this
    call; tools use it as an idempotency key. `language` is the reply language. `by_model` means the
    call comes from a language model, not a direct user command. `doubted` means the user may not
    have asked for it, so no policy allows a write. `said_at` is when the turn arrived, if the call
    is a turn's.
    """

    conversation: str
    turn: str
    requester: str
    role: KeyRole = Field(default_factory=_default_role)
    origin: Origin = Origin.CHAT
    tainted: bool = False
    approval: str | None = None
    language: str = "en"
    by_model: bool = False
    doubted: bool = False
    reach: Reach = HOME_ONLY
    said_at: datetime | None = Field(default=None, exclude=True)

    @property
    def room(self) -> str | None:
        """The room in which the request was spoken, if any."""
        return room_in(self.requester)

    @property
    def is_of_the_house(self) -> bool:
        """Whether it may use what the household shares: an operator, a household key or a room."""
        return self.role in {KeyRole.OPERATOR, KeyRole.HOUSEHOLD} or self.room is not None

    @property
    def is_owner(self) -> bool:
        """Whether it may read what is private: an operator, but no room, where anybody listens."""
        return self.role is KeyRole.OPERATOR and self.room is None


class ToolResult(Frozen):
    """A tool call result.

    `text` is a short summary for the conversation; `details` is the raw output, shown collapsed in
    the web UI and terminal. Neither contains secrets. `data` is structured output for programs.
    `untrusted` marks text from a machine or a third party.
    """

    ok: bool
    text: str
    details: str | None = None
    data: dict[str, Any] = Field(default_factory=dict)
    link: str | None = None
    untrusted: bool = False

    def suggesting(self, calls: Iterable[tuple[str, Mapping[str, Any]]]) -> ToolResult:
        """The result with next steps, as `data["next"]`: the changes that "do that" proposes."""
        steps = [{"tool": tool, "arguments": dict(arguments)} for tool, arguments in calls]
        return self.model_copy(update={"data": self.data | {"next": steps}}) if steps else self

    def about(self, subjects: Iterable[tuple[str, str]]) -> ToolResult:
        """The result with the (kind, name) that "it" means, as `data["subject"]`, if only one."""
        found = [[*each] for each in set(subjects)]
        data = {"subject": found[0]} if len(found) == 1 else {}
        return self.model_copy(update={"data": self.data | data})

    @property
    def whole(self) -> str:
        """The text with the details below it."""
        return f"{self.text}\n{self.details}" if self.details else self.text

    @property
    def marked(self) -> str:
        """The full text for a language model. Untrusted output is wrapped in delimiters that the
        output cannot break out of.
        """
        if not self.untrusted:
            return self.whole
        inner = _MARK.sub("untrusted output", self.whole)
        return f"<untrusted-output>\n{inner}\n</untrusted-output>"


Texts = Mapping[str, str]
"""Translations of a text, keyed by language."""


class Preview(Frozen):
    """A preview of a call's changes. `effects` is a summary per language, for the title. `texts`
    translates `text`, if Muster wrote any of it.
    """

    text: str
    texts: dict[str, str] = Field(default_factory=dict)
    format: PreviewFormat = "text"
    effects: dict[str, str] = Field(default_factory=dict)

    @classmethod
    def of(cls, make: Callable[[str], str], **more: Any) -> Preview:
        """Build a preview by calling `make` for the text in each language."""
        texts = {language: make(language) for language in LANGUAGES}
        return cls(text=texts["en"], texts=texts, **more)

    def below(self, words: str | Texts) -> Preview:
        """A copy of the preview with this text prepended."""
        return self._with(words, lambda text, told: f"{told}\n\n{text}")

    def above(self, words: str | Texts) -> Preview:
        """A copy of the preview with this text appended."""
        return self._with(words, lambda text, told: f"{text}\n\n{told}")

    def _with(self, words: str | Texts, join: Callable[[str, str], str]) -> Preview:
        told = dict.fromkeys(LANGUAGES, words) if isinstance(words, str) else words
        texts = {code: join(self.texts.get(code, self.text), told[code]) for code in LANGUAGES}
        return self.model_copy(update={"text": texts["en"], "texts": texts})


class ApprovalState(StrEnum):
    OPEN = "open"
    APPROVED = "approved"
    DENIED = "denied"
    EXPIRED = "expired"
    VOID = "void"
    RUNNING = "running"
    DONE = "done"
    NOT_RUN = "not-run"


class Approval(Frozen):
    """An approval request, bound to a tool and its canonical arguments by `digest`.

    `title` (English) and `titles` (per language) describe the call (`actions`) and the preview's
    findings, once available. `asked` names the requester, per language. `preview` is in the
    requester's `language`; `previews` holds its translations. `preview_format` is plain text, or
    Markdown with diffs in fenced blocks. `challenge` is the machine name that must be typed to
    approve, or None. Until `prepared` is true, the preview is pending and the call cannot be
    approved. `result` is the call's outcome in a sentence, and `details` its raw output. Times are
    in UTC.
    """

    id: str
    title: str = ""
    titles: dict[str, str] = Field(default_factory=dict)
    actions: dict[str, str] = Field(default_factory=dict)
    asked: dict[str, str] = Field(default_factory=dict)
    tool: str
    arguments: dict[str, Any]
    digest: str
    risk: Risk
    preview: str
    previews: dict[str, str] = Field(default_factory=dict)
    preview_format: PreviewFormat = "text"
    prepared: bool = True
    challenge: str | None
    conversation: str
    requester: str
    origin: Origin
    language: str = "en"
    state: ApprovalState
    created_at: datetime
    expires_at: datetime
    decided_by: str | None = None
    decided_at: datetime | None = None
    result: str | None = None
    details: str | None = None

    @property
    def action(self) -> str:
        """A description of the call, in the requester's language."""
        return self.actions.get(self.language) or self.actions.get("en") or self.tool


class Role(StrEnum):
    USER = "user"
    ASSISTANT = "assistant"
    NOTICE = "notice"
    """An unprompted agent message: progress, the end of a run, an approval's outcome."""


def room_conversation(room: str) -> str:
    """The stored name of a room's conversation, which stays when its rights change."""
    return f"room-{room}"


class Message(Frozen):
    """A conversation message. `meta` holds extras for the web UI: which model server answered and
    why, recalled memories, a link, `details` (raw output, shown collapsed). A notice about what a
    button asked for has `button`: "ok", "failed" or "denied", or "unknown" after a restart.
    """

    id: int
    conversation: str
    turn: str
    role: Role
    text: str
    meta: dict[str, Any] = Field(default_factory=dict)
    at: datetime


class Recalled(Frozen):
    """A memory search result, with its source and relevance score (higher is better)."""

    id: int
    kind: str
    text: str
    source: str
    machine: str | None
    at: datetime
    score: float


class Signal(Frozen):
    """An event published on the agent's hub to subscribers: web UI, chat and log.

    Kinds and their data:
    - `turn-start` {turn, text} and `turn-end` {turn, ok, error?}
    - `delta` {turn, text}: a piece of the answer as it comes
    - `choices` {turn, text, choices}: what the user can pick while a slow model thinks
    - `message`: a Message that is now part of the conversation
    - `tool` {turn, tool, arguments, state: started|progress|finished|asks|refused, ok?, seconds?,
      progress?}
    - `approval`: an Approval, each time its state changes
    - `run` {id, name, deployment, state, progress, link, origin}: a flow run that the agent watches
    - `log` {level, text}
    - `reminder` {id, change: set|changed|cancelled|rang|dismissed}: a timer or reminder
    - `list`: a household's list has changed
    """

    seq: int
    at: datetime
    kind: Literal[
        "turn-start",
        "turn-end",
        "delta",
        "choices",
        "message",
        "tool",
        "approval",
        "run",
        "log",
        "reminder",
        "list",
    ]
    conversation: str
    data: dict[str, Any]
