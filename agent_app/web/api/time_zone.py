"""Takes the time zone from an operator's browser, where Muster knows only the installer's UTC."""

from fastapi import APIRouter
from pydantic import Field

from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use
from clients.muster_api import on_behalf_of
from fleet.home import audit
from fleet.home.editable.views import Change
from fleet.home.settings import Settings

router = APIRouter(tags=["settings"])


class BrowserZone(StrictBody):
    """The IANA name of a browser's time zone."""

    zone: str = Field(min_length=1, max_length=64)


def lacks_zone(settings: Settings) -> bool:
    """Whether the owner has chosen no time zone, and this computer has none but UTC."""
    return not settings.time_zone and _is_utc(settings.zone.key)


def _is_utc(zone: str) -> bool:
    return zone in {"UTC", "Etc/UTC"}


@router.post("/api/time-zone")
async def adopt(browser: BrowserZone, services: Use, requester: Requester) -> bool:
    """Set `time_zone`, unless there is one. Returns whether it was set."""
    if _is_utc(browser.zone) or not lacks_zone(services.settings):
        return False

    async def store() -> bool:
        with on_behalf_of(audit.Requester(who=requester, entrance="page")):
            change = Change(changes={"time_zone": browser.zone})
            return bool(await services.api.change_settings(change))

    return await services.on_main(store())
