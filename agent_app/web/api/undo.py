"""The household's recent changes, and undoing them."""

import uuid
from collections.abc import AsyncIterator
from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Header, Query
from pydantic import BaseModel, Field

from agent_app.errors import translated
from agent_app.records import Caller
from agent_app.undo import wording
from agent_app.undo.entries import Recorded, Step
from agent_app.undo.journal import Consent
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use, UseKey
from fleet.base.messages import LANGUAGES, translate
from fleet.home.keys import Key
from standalone.base.errors import MusterError

_STEP = r"^[\w.:-]{1,100}$"

router = APIRouter(tags=["undo"])


class RecentStep(BaseModel):
    """All changes of one request. `summary` is by language, and quotes no memory.

    `by` names the key or room that made them, by language, unless it was this key.
    """

    step: str
    at: datetime
    summary: dict[str, str]
    by: dict[str, str] | None


class UndoRequest(StrictBody):
    """Without a `step`, the key's own latest one is undone."""

    step: str | None = Field(default=None, max_length=100)
    language: str = Field(default="en", pattern=f"^({'|'.join(LANGUAGES)})$")


class UndoResult(BaseModel):
    """`text` says what changed, and what had to stay. `is_complete` means that nothing had to."""

    is_complete: bool
    text: str


async def as_one_step(
    services: Use,
    requester: Requester,
    muster_step: Annotated[
        str | None,
        Header(pattern=_STEP, description="Names the step. Deleting several things then asks."),
    ] = None,
    muster_confirmed: Annotated[
        bool, Header(description="The yes to the question that this step got.")
    ] = False,
    muster_language: Annotated[str, Header(description="The language of that question.")] = "en",
) -> AsyncIterator[None]:
    """Record what a route changes, so that its key can undo it."""
    asked = Consent.GIVEN if muster_confirmed else Consent.NEEDED
    step = Step(requester, muster_step or uuid.uuid4().hex)
    with services.journal.recording(step, asked if muster_step else Consent.IMPLIED):
        try:
            yield
        except MusterError as error:
            translated(error, muster_language)
            raise


@router.get("/api/changes")
async def recent_changes(
    services: Use, key: UseKey, limit: Annotated[int, Query(ge=1, le=1000)] = 50
) -> list[RecentStep]:
    """The last day's changes to lists, timers, reminders and memories that this key may undo,
    newest first.
    """
    subjects = services.journal.subjects
    return [
        RecentStep(
            step=_name(each, key),
            at=each.at,
            summary={code: wording.summary(subjects, each.changes, code) for code in LANGUAGES},
            by=None
            if _is_own(each, key)
            else {code: wording.name_of(each.step.asker, code) for code in LANGUAGES},
        )
        for each in await services.on_main(services.journal.recent(_caller(key), limit=limit))
    ]


@router.post("/api/undo")
async def undo(services: Use, key: UseKey, wanted: UndoRequest | None = None) -> UndoResult:
    """Undo one of the recent changes. What has been changed again since stays as it is."""
    wanted = wanted or UndoRequest()

    def is_meant(found: Recorded) -> bool:
        return _is_own(found, key) if wanted.step is None else _name(found, key) == wanted.step

    undone = await services.on_main(services.journal.undo(_caller(key), is_meant))
    if undone is None:
        return UndoResult(is_complete=False, text=translate("undo-nothing", wanted.language))
    text = wording.report(services.journal.subjects, undone, wanted.language)
    return UndoResult(is_complete=not undone.left, text=text)


def _caller(key: Key) -> Caller:
    return Caller(conversation="", turn="", requester=key.requester, role=key.role)


def _is_own(found: Recorded, key: Key) -> bool:
    return found.step.asker == key.requester


def _name(found: Recorded, key: Key) -> str:
    """Each key names its own steps, so another's goes by a number that no such name can be."""
    return found.step.request if _is_own(found, key) else f"#{found.number}"
