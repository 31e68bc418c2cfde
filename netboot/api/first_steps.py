"""The API route for how far a new fleet has been set up."""

import socket

from fastapi import APIRouter

from fleet.backups import overview, page_restore
from fleet.base.host.addresses import is_real, own_addresses
from fleet.cluster import credentials, standby, standby_report
from fleet.cluster.jobs import names as job_names
from fleet.health.first_steps import Progress, progress_of
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.models import choices
from fleet.rooms import records as rooms
from netboot.access import ForOperators
from netboot.problems import documented
from netboot.services import Use

router = APIRouter(prefix="/api/v1", tags=["monitoring"], dependencies=[ForOperators])


@router.get("/first-steps", responses=documented(401, 408, 413, 422, 429, 500))
def show_first_steps(services: Use) -> Progress:
    """Whether there is a PC besides Muster's own, a cluster, a notification target and a backup."""
    settings = services.settings
    with services.registry.read() as session:
        ready = machines.once_ready(session)
        names = [each for each, _, _ in ready]
        # A control node's address may have changed since it was registered.
        name = {socket.gethostname()} if control_node.addresses() else set()
        own = next((machines.get(session, each) for each in names if each in name), None)
        fleet = machines.listing(session) if name else []
    backups = overview.read(settings, overview.Listing())
    is_backed_up = bool(backups.backup.succeeded_at) and not backups.is_only_local
    others = {address for _, address, _ in ready if address} - own_addresses()
    return progress_of(
        ready,
        own_addresses() | name,
        has_notifications=bool(settings.notify_urls),
        has_backup=is_backed_up and not backups.lacks_kit,
        is_backed_up=is_backed_up,
        has_time_zone=bool(settings.time_zone) or settings.zone.key not in {"UTC", "Etc/UTC"},
        has_room=bool(rooms.read(settings)),
        has_only_first_model=_has_only_first_model(settings),
        can_restore=page_restore.obstacle(settings, names) is None,
        own_machine=own.name if own else "",
        has_data_disk=bool(own and own.data_disk),
        has_application=bool(job_names.applications(settings.home)),
        has_standby=standby.chosen(settings, fleet) is not None,
        standby_candidates=standby_report.candidates(settings, fleet),
        can_move=not name and is_real(others, settings.lab_subnet),
    )


def _has_only_first_model(settings: Settings) -> bool:
    """The flow `bootstrap-agent` starts a control node's small model, and saves no placement."""
    has_started = (credentials.folder_of(settings) / "bootstrap-model").exists()
    return has_started and not (choices.last_order(settings) or choices.read(settings))
