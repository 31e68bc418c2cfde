"""The API route for how far a new fleet has been set up."""

import socket
from contextlib import suppress

from fastapi import APIRouter

from fleet.applications import records as applications
from fleet.backups import overview, page_restore
from fleet.base.host.addresses import is_real, own_addresses
from fleet.base.messages import translations
from fleet.cluster import credentials, standby_report
from fleet.cluster.jobs import names as job_names
from fleet.health.first_steps import Progress, cluster_works, left_of_cluster, progress_of
from fleet.health.stored import watches
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry import machines
from fleet.models import choices
from fleet.rooms import records as rooms
from monitor import delivered
from netboot.access import ForOperators
from netboot.problems import documented
from netboot.services import Use, utc_now
from standalone.base.errors import SetupFailed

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
        watch = next((each for each in watches.listing(session) if each.name == "cluster"), None)
        has_notifications = delivered.has_working_target(session, settings)
    backups = overview.read(settings, overview.Listing())
    is_backed_up = bool(backups.backup.succeeded_at) and not backups.is_only_local
    others = {address for _, address, _ in ready if address} - own_addresses()
    has_members, now = any(LABEL in labels for _, _, labels in ready), utc_now()
    is_formed = has_members and credentials.is_formed(settings)
    proven, unproven = _applications(settings)
    standby = standby_report.read(settings, fleet)
    has_copy = standby is not None and standby_report.has_copy(settings)
    candidates = standby_report.candidates(settings, fleet)
    left = {}
    if has_members and not is_formed:
        left["cluster"] = left_of_cluster(watch, now)
    if unproven:
        left["application"] = translations("first-left-application", name=unproven[0])
    if settings.notify_urls:
        left["notifications"] = translations("first-left-notifications")
    if backups.setup_failure or (backups.repository and not backups.is_only_local):
        left["backup"] = translations("first-left-backup")
    if standby and not has_copy:
        left["standby"] = translations("first-left-standby", machine=standby.machine)
        candidates = (standby.machine, *candidates)
    return progress_of(
        ready,
        own_addresses() | name,
        has_cluster=is_formed and (cluster_works(watch, now) or None),
        has_notifications=has_notifications,
        has_backup=is_backed_up and not backups.lacks_kit,
        is_backed_up=is_backed_up,
        has_time_zone=bool(settings.time_zone) or settings.zone.key not in {"UTC", "Etc/UTC"},
        has_room=bool(rooms.read(settings)),
        has_only_first_model=_has_only_first_model(settings),
        can_restore=page_restore.obstacle(settings, names) is None,
        own_machine=own.name if own else "",
        has_data_disk=bool(own and own.data_disk),
        has_application=bool(proven),
        unproven_applications=unproven,
        has_standby=has_copy and (None if standby and (standby.lag or standby.is_off) else True),
        standby_candidates=candidates,
        left=left,
        can_move=not name and is_real(others, settings.lab_subnet),
    )


def _applications(settings: Settings) -> tuple[list[str], list[str]]:
    """The applications that a run has seen healthy, and the others that are not removed."""
    proven, unproven = [], []
    for name in job_names.applications(settings.home):
        with suppress(SetupFailed):  # a damaged record is a condition of its own
            if (record := applications.read(settings.home, name)) is None:
                continue
            if record.present.was_healthy or record.way_back:
                proven.append(name)
            elif not record.is_removed:
                unproven.append(name)
    return proven, unproven


def _has_only_first_model(settings: Settings) -> bool:
    """The flow `bootstrap-agent` starts a control node's small model, and saves no placement."""
    has_started = (credentials.folder_of(settings) / "bootstrap-model").exists()
    return has_started and not (choices.last_order(settings) or choices.read(settings))
