"""The shipped manual: its pages, and search."""

from typing import Annotated

from fastapi import APIRouter, Query

from agent_app.tools.manual.pages import Page, PageTitle
from agent_app.tools.manual.search import Passage, manual
from clients.errors import NotFound

router = APIRouter(prefix="/api", tags=["manual"])


@router.get("/manual", summary="The manual's pages")
def manual_pages() -> list[PageTitle]:
    return [PageTitle(name=page.name, title=page.title) for page in manual().pages.values()]


@router.get("/manual/{name}", summary="One page of the manual")
def manual_page(name: str) -> Page:
    if page := manual().pages.get(name.lower().removesuffix(".md")):
        return page
    raise NotFound(
        f"The manual has no page {name[:80]!r}.", remedy="GET /api/manual lists the pages."
    )


@router.get("/manual-search", summary="The passages that match a question, best first")
def manual_search(
    q: Annotated[str, Query(max_length=2000)] = "", limit: Annotated[int, Query(ge=1, le=50)] = 10
) -> list[Passage]:
    return manual().search(q, limit)
