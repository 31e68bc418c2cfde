"""The shipped manual: its pages, their images, and search."""

from typing import Annotated

from fastapi import APIRouter, Query
from fastapi.responses import FileResponse

from agent_app.tools.manual.pages import Page, PageTitle
from agent_app.tools.manual.search import Passage, manual
from clients.errors import NotFound
from standalone.base.product import PRODUCT

# The diagrams have their own style sheets.
_IMAGE_POLICY = "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'"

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


@router.get("/manual-images/{name}", summary="An image of the manual", response_class=FileResponse)
def manual_image(name: str) -> FileResponse:
    for path in PRODUCT.glob("docs/images/*.*"):
        if path.name == name:
            return FileResponse(path, headers={"Content-Security-Policy": _IMAGE_POLICY})
    raise NotFound(f"The manual has no image {name[:80]!r}.", remedy="Reload the page.")


@router.get("/manual-search", summary="The passages that match a question, best first")
def manual_search(
    q: Annotated[str, Query(max_length=2000)] = "", limit: Annotated[int, Query(ge=1, le=50)] = 10
) -> list[Passage]:
    return manual().search(q, limit)
