"""The application store for the page, and its applications' passwords. For operators only."""

from typing import Annotated

from fastapi import APIRouter, Query, Request, Response

from agent_app.errors import translated
from agent_app.web.api.audit import audited
from agent_app.web.api.cluster import JobName
from agent_app.web.context import Requester, Use
from clients import app_store
from clients.errors import NotFound
from fleet.applications import records
from fleet.applications.store import entries
from fleet.applications.store.entries import Card
from fleet.applications.store.notes import Notes, notes_of
from fleet.base.frozen import Frozen
from fleet.base.messages import localized, translations
from standalone.base.errors import MusterError
from standalone.base.remote_text import sanitize

router = APIRouter(tags=["cluster"])
Language = Annotated[str, Query(max_length=20)]


class StoreResults(Frozen):
    """`problem` says why they come from an old copy of the store."""

    applications: list[Card]
    problem: str = ""


@router.get("/api/store")
def search_store(
    services: Use, q: Annotated[str, Query(max_length=200)] = "", language: Language = "en"
) -> StoreResults:
    """The store's applications that have these words, the best first."""
    try:
        listing = app_store.current(services.settings)
    except MusterError as error:
        raise translated(error, language) from None
    return StoreResults(
        applications=[entries.card_of(x, language) for x in entries.search(listing.entries, q)],
        problem=listing.problem.to(language) if listing.problem else "",
    )


@router.get(
    "/api/store/icon",
    response_class=Response,
    responses={200: {"content": {"image/png": {}}}, 204: {"description": "It has no icon."}},
)
def store_icon(services: Use, name: JobName) -> Response:
    """An application's icon as a PNG, or no content."""
    headers = {"Cache-Control": "private, max-age=3600"}
    if data := app_store.icon(services.settings, name):
        return Response(data, headers=headers, media_type="image/png")
    return Response(status_code=204, headers=headers)


@router.post("/api/store/notes")
def reveal_notes(
    name: JobName, services: Use, requester: Requester, request: Request, language: Language = "en"
) -> Notes:
    """How to sign in to an application from the store, with its generated passwords. Audited."""
    file, shown = records.deployed(services.settings.home, name), sanitize(name, 50)
    if not (file and file.origin):
        raise translated(localized(NotFound, "store-not-deployed", name=shown), language)
    with audited(request, requester, "read_passwords", translations("store-audit", name=shown)):
        return notes_of(file, services.settings.domain, language, reveal=True)
