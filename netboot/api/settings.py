"""API routes for the settings that owners change while Muster runs. No response has a secret."""

from typing import Annotated

from fastapi import APIRouter, Body

from catalogue.home import settings
from catalogue.home.editable import editing
from catalogue.home.editable.listing import listing
from fleet.home.editable.views import Change, Difference, Edit, Proposal, Setting
from netboot.access import ForOperators
from netboot.api.changes import By, submit
from netboot.problems import documented
from netboot.services import Use

router = APIRouter(prefix="/api/v1/settings", tags=["settings"], dependencies=[ForOperators])

_ALWAYS = (401, 408, 413, 422, 429, 500)
_WITH_BODY = documented(400, 503, *_ALWAYS)
Edits = Annotated[
    list[Edit], Body(max_length=50, examples=[[{"name": "time_zone", "value": "Europe/Berlin"}]])
]
NewValues = Annotated[Change, Body(examples=[{"changes": {"time_zone": "Europe/Berlin"}}])]


@router.get("", responses=documented(*_ALWAYS))
def list_settings(services: Use) -> list[Setting]:
    """The editable settings, with their values and what overrides them."""
    return listing(services.settings)


@router.post("/proposals", responses=_WITH_BODY)
def propose_settings(edits: Edits, services: Use) -> Proposal:
    """Check edits without making them. Secrets go into a draft, whose id a change can name."""
    return editing.propose(services.settings, edits)


@router.post("/preview", responses=_WITH_BODY)
def preview_settings(change: NewValues, services: Use) -> list[Difference]:
    """What a change would do."""
    return editing.preview(services.settings, change)


@router.post("", responses=_WITH_BODY)
def change_settings(
    change: NewValues, services: Use, by: By, force: bool = False
) -> list[Difference]:
    """Change settings, all or none. They apply at once. Keeping fewer backups takes `force`."""
    return submit(services, by, settings.change_settings, change.model_dump(), force=force).value
