"""Routes that show Muster's version and look for a newer one. The tool `update_muster` installs."""

from dataclasses import replace

from fastapi import APIRouter

from agent_app.errors import ToolRefused
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from standalone.updater import service
from standalone.updater.source import source_of
from standalone.updater.state import UpdateStatus, Workplace, short

router = APIRouter(tags=["update"])


class Updates(Frozen):
    """Only a control node `can_update` from its page."""

    version: str
    source: str
    can_update: bool
    status: UpdateStatus


@router.get("/api/update")
def updates() -> Updates:
    """This version, what the last check has found, and how the last update ended."""
    source, status = source_of(), Workplace.of_product().read()
    if status.offer and status.offer.installed != source.commit:  # it was updated by hand
        status = replace(status, offer=None)
    return Updates(
        version=short(source.commit),
        source=source.url,
        can_update=service.SOCKET.exists(),
        status=status,
    )


@router.post("/api/update/check", status_code=204)
def check() -> None:
    """Ask the source for its newest version. Nothing is installed."""
    if not service.SOCKET.exists():
        raise localized(ToolRefused, "self-update-in-terminal")
    service.ask("check")
