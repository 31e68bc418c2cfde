"""The API route for how far a new fleet has been set up."""

import socket

from fastapi import APIRouter

from fleet.backup import overview
from fleet.backup.problems import is_real
from fleet.cluster import job_names
from fleet.first_steps import Progress, progress_of
from fleet.host import control_node
from fleet.host.addresses import own_addresses
from fleet.registry import machines
from netboot.api.access import ForOperators
from netboot.api.problems import documented
from netboot.services import Use

router = APIRouter(prefix="/api/v1", tags=["monitoring"], dependencies=[ForOperators])


@router.get("/first-steps", responses=documented(401, 408, 413, 422, 429, 500))
def show_first_steps(services: Use) -> Progress:
    """Whether there is a PC besides Muster's own, a cluster, a notification target and a backup."""
    settings = services.settings
    with services.registry.read() as session:
        ready = machines.once_ready(session)
    # A control node's address may have changed since it was registered.
    name = {socket.gethostname()} if control_node.addresses() else set()
    backups = overview.read(settings, overview.Listing())
    others = {address for _, address, _ in ready if address} - own_addresses()
    return progress_of(
        ready,
        own_addresses() | name,
        has_notifications=bool(settings.notify_urls),
        has_backup=bool(backups.backup.succeeded_at and backups.kit_downloaded_at),
        has_application=bool(job_names.applications(settings.home)),
        can_move=not name and is_real(others, settings.lab_subnet),
    )
