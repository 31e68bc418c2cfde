"""The audit log's entries: who asked for a change, through which entrance, and how it ended."""

import uuid
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any, Literal, Self

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES
from standalone.base.errors import (
    IllegalTransition,
    InvalidRequest,
    MusterError,
    NameTaken,
    UnknownMachine,
)
from standalone.base.remote_text import sanitize

Entrance = Literal["cli", "api", "page", "chat", "voice", "mcp", "prefect"]
Outcome = Literal["started", "scheduled", "ok", "failed", "cancelled", "refused", "denied"]
"""Muster refuses a request; a person denies it."""

REQUESTER_HEADER = "Muster-Requester"
CHANGE_ID = r"^[0-9a-z-]{1,64}$"
RUN_ID = r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_REFUSALS = (InvalidRequest, IllegalTransition, NameTaken, UnknownMachine)


class Requester(Frozen):
    """Who asks for one change. All reports with the same `change` id make one entry."""

    who: str
    entrance: Entrance
    change: str = Field(default_factory=lambda: uuid.uuid4().hex, pattern=CHANGE_ID)
    api_key: str = ""
    """The start of the SHA-256 of the API key that vouches for `who`. The API sets it."""

    def __str__(self) -> str:
        return f"{self.who} ({self.entrance})"

    def asks(self, action: str, what: str | Mapping[str, str]) -> AuditReport:
        """The report that a change begins. `what` is its title, in English or by language."""
        titles = {"en": what} if isinstance(what, str) else dict(what)
        return AuditReport(**self.model_dump(), action=action, what=titles["en"], titles=titles)


class AuditReport(Requester):
    """A change's state. `action` is its tool's name, and `run` the id of its flow run."""

    action: str
    what: str
    titles: dict[str, str] = Field(default_factory=dict)
    outcome: Outcome = "started"
    detail: str = ""
    approved_by: str = ""
    run: str = Field(default="", pattern=f"^({RUN_ID})?$")

    def ended(self, outcome: Outcome, detail: str = "", **more: Any) -> Self:
        return self.model_copy(update={"outcome": outcome, "detail": detail, **more})

    def ended_by(self, error: BaseException) -> Self:
        if not isinstance(error, MusterError):  # its text may hold anything
            is_interrupt = not isinstance(error, Exception)
            return self.ended("cancelled" if is_interrupt else "failed", type(error).__name__)
        return self.ended("refused" if isinstance(error, _REFUSALS) else "failed", english(error))

    def cleaned(self, redact: Callable[[str], str]) -> Self:
        """A copy whose texts have no secrets, and are one short line each."""
        names = ("who", "action", "what", "detail", "approved_by")
        texts = {name: sanitize(redact(getattr(self, name))) for name in names}
        titles = {code: sanitize(redact(t)) for code, t in self.titles.items() if code in LANGUAGES}
        return self.model_copy(update={**texts, "titles": titles})


def english(error: MusterError) -> str:
    return error.translations.get("en", (error.detail,))[0]


@contextmanager
def audited(record: Callable[[AuditReport], None], report: AuditReport) -> Iterator[None]:
    """Record how the block ends. For the few changes that are no entry of the catalogue."""
    try:
        yield
    except BaseException as error:
        record(report.ended_by(error))
        raise
    record(report.ended("ok"))
