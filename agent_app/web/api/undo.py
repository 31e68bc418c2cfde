"""The household's recent changes, and undoing them."""

import uuid
from collections.abc import AsyncIterator
from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Header, Query
from pydantic import BaseModel, Field

from agent_app.errors import translated
from agent_app.undo import wording
from agent_app.undo.entries import Step
from agent_app.undo.journal import Consent
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use
from fleet.base.messages import LANGUAGES, translate
from standalone.base.errors import MusterError

_STEP = r"^[\w.:-]{1,100}$"

router = APIRouter(tags=["undo"])


class RecentStep(BaseModel):
    """All changes of one request. `summary` is by language, and quotes no memory."""

    step: str
    at: datetime
    summary: dict[str, str]


class UndoRequest(StrictBody):
    """Without a `step`, the key's latest one is undone."""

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
    services: Use, requester: Requester, limit: Annotated[int, Query(ge=1, le=1000)] = 50
) -> list[RecentStep]:
    """This key's changes of the last day to lists, timers, reminders and memories, newest first."""
    subjects = services.journal.subjects
    return [
        RecentStep(
            step=step.request,
            at=at,
            summary={code: wording.summary(subjects, changes, code) for code in LANGUAGES},
        )
        for step, at, changes in await services.on_main(services.journal.recent(requester, limit))
    ]


@router.post("/api/undo")
async def undo(
    services: Use, requester: Requester, wanted: UndoRequest | None = None
) -> UndoResult:
    """Undo one of this key's changes. What has been changed again since stays as it is."""
    wanted = wanted or UndoRequest()
    undone = await services.on_main(services.journal.undo(requester, request=wanted.step))
    if undone is None:
        return UndoResult(is_complete=False, text=translate("undo-nothing", wanted.language))
    text = wording.report(services.journal.subjects, undone, wanted.language)
    return UndoResult(is_complete=not undone.left, text=text)
