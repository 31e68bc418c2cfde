"""The frozen models that the agent's packages share."""

import re
from collections.abc import Callable, Mapping
from datetime import datetime
from enum import StrEnum
from typing import Any, Literal

from pydantic import Field

from fleet.messages import LANGUAGES
from fleet.models import Frozen

_MARK = re.compile("untrusted-output", re.IGNORECASE)
PreviewFormat = Literal["text", "markdown"]


class Risk(StrEnum):
    """What a tool call can do: look, change something, or destroy something."""

    READ = "read"
    WRITE = "write"
    DESTRUCTIVE = "destructive"


class Origin(StrEnum):
    """How a request came in: by whom or what a tool is called."""

    CHAT = "chat"
    VOICE = "voice"
    MCP = "mcp"


class Caller(Frozen):
    """On whose behalf something is done.

    `requester` names the key and its role (`Key.requester`). `tainted` says that this
    turn has read untrusted text (a log, SSH or web output): every write asks then. `approval` is
    set by the gate alone: the id of the approval that lets this call run, which serves tools as
    an idempotency key. `language` is that of the answers, and `by_model` says that a
    model makes the call, not the owner's own words.
    """

    conversation: str
    turn: str
    requester: str
    origin: Origin = Origin.CHAT
    tainted: bool = False
    approval: str | None = None
    language: str = "en"
    by_model: bool = False


class ToolResult(Frozen):
    """What a tool found or did.

    `text` is a sentence or a few for the conversation; `details` is the raw output behind it, which
    page and terminal show folded. Both are free of secrets. `data` is typed, for programs.
    `untrusted` marks text that a machine or a stranger wrote.
    """

    ok: bool
    text: str
    details: str | None = None
    data: dict[str, Any] = Field(default_factory=dict)
    link: str | None = None
    untrusted: bool = False

    @property
    def whole(self) -> str:
        """The text with the details below it."""
        return f"{self.text}\n{self.details}" if self.details else self.text

    @property
    def marked(self) -> str:
        """The full text for a language model, with untrusted output in delimiters that it cannot
        close.
        """
        if not self.untrusted:
            return self.whole
        inner = _MARK.sub("untrusted output", self.whole)
        return f"<untrusted-output>\n{inner}\n</untrusted-output>"


Texts = Mapping[str, str]
"""The same text by language."""


class Preview(Frozen):
    """What a call would change: `effects` in a few words by language, for the title. `texts` is
    `text` by language, where it has words of ours.
    """

    text: str
    texts: dict[str, str] = Field(default_factory=dict)
    format: PreviewFormat = "text"
    effects: dict[str, str] = Field(default_factory=dict)

    @classmethod
    def of(cls, make: Callable[[str], str], **more: Any) -> "Preview":
        """A preview whose text `make` writes in a language."""
        texts = {language: make(language) for language in LANGUAGES}
        return cls(text=texts["en"], texts=texts, **more)

    def below(self, words: str | Texts) -> "Preview":
        """A copy of the preview with this text prepended."""
        return self._with(words, lambda text, told: f"{told}\n\n{text}")

    def above(self, words: str | Texts) -> "Preview":
        """A copy of the preview with this text appended."""
        return self._with(words, lambda text, told: f"{text}\n\n{told}")

    def _with(self, words: str | Texts, join: Callable[[str, str], str]) -> "Preview":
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
    """One question to the owner, bound to a tool and its canonical arguments by `digest`.

    `title` is a sentence in English, `titles` the same by language: what the call does
    (`actions`) and, once the preview is there, what it found. `asked` says by language who asked.
    `preview` is in the language of whoever asked, and `previews` has it in other languages.
    `preview_format` is plain text, or Markdown with diffs in fenced blocks.
    `challenge` is what must be typed to approve (a machine's name), or None. While `prepared` is
    false the preview is still being made and nothing can be approved. `language` is that of whoever
    asked. `result` is how the call ended, in a sentence, and `details` its raw output. Times are in
    UTC.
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
        """What the call does, in the language of whoever asked."""
        return self.actions.get(self.language) or self.actions.get("en") or self.tool


class Role(StrEnum):
    USER = "user"
    ASSISTANT = "assistant"
    NOTICE = "notice"
    """Said by the agent on its own: progress, the end of a run, an approval's outcome."""


class Message(Frozen):
    """One line of a conversation. `meta` holds what the page shows beside it: the expert that
    answered and why, what was recalled, a link, `details` (raw output, shown folded).
    """

    id: int
    conversation: str
    turn: str
    role: Role
    text: str
    meta: dict[str, Any] = Field(default_factory=dict)
    at: datetime


class Recalled(Frozen):
    """A memory that was found again, with its source and how well it fits (higher is better)."""

    id: int
    kind: str
    text: str
    source: str
    machine: str | None
    at: datetime
    score: float


class Signal(Frozen):
    """One event on the agent's hub, for whoever watches: page, chat, log.

    Kinds and their data:
    - `turn-start` {turn, text} and `turn-end` {turn, ok, error?}
    - `delta` {turn, text}: a piece of the answer as it comes
    - `message`: a Message that is now part of the conversation
    - `tool` {turn, tool, arguments, state: started|finished|asks|refused, ok?, seconds?}
    - `approval`: an Approval, each time its state changes
    - `run` {id, name, deployment, state, progress, link}: a flow run that the agent watches
    - `log` {level, text}
    """

    seq: int
    at: datetime
    kind: Literal["turn-start", "turn-end", "delta", "message", "tool", "approval", "run", "log"]
    conversation: str
    data: dict[str, Any]
