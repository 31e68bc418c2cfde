"""Leads an operator's browser into Prefect's UI. Other roles may not use this route."""

from uuid import UUID

from fastapi import APIRouter
from fastapi.responses import RedirectResponse

from agent_app.web.context import Use
from clients.prefect.access import sign_in_link

router = APIRouter(tags=["signing in"])


@router.get("/api/prefect", status_code=303, response_class=RedirectResponse)
async def open_prefect(services: Use, run: UUID | None = None) -> str:
    """Redirect to Prefect's UI, or to a run there, with a link that signs the browser in."""
    return sign_in_link(services.settings, str(run) if run else None)
