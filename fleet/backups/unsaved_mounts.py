"""The condition for data that an application writes, and that no backup has."""

from collections.abc import Iterator
from contextlib import suppress

from fleet.applications import records
from fleet.applications.compose import backup_choices, left_out
from fleet.applications.compose.privileges import found_at
from fleet.applications.sharing import is_in, user_of
from fleet.backups import volume_status
from fleet.base.finding import Finding
from fleet.cluster import volumes
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed


def findings(settings: Settings) -> list[Finding]:
    """One for each application with such a mount that the owner has not left out."""
    with suppress(SetupFailed):  # a damaged record has its own item
        return list(_findings(settings))
    return []


def _findings(settings: Settings) -> Iterator[Finding]:
    deployed = [
        (volume, record.present.application)
        for volume in volumes.read(settings).volumes
        if volume_status.is_wanted(settings, volume)
        if (record := records.read(settings.home, volume.name)) and not record.is_removed
    ]
    users = [user_of(application, volume.machine) for volume, application in deployed]
    for volume, application in deployed:
        others = (x for x in users if x.machine == volume.machine and x.name != volume.name)
        saved, found = [path for each in others for path in each.kept], found_at(application.config)
        # A path that no backup has looked at yet may be a socket. The next one decides.
        if sources := [
            each
            for each in backup_choices.undecided(application.config)
            if (each in found or not each.startswith("/")) and not is_in(each, saved)
        ]:
            yield Finding(
                kind="mount_not_backed_up",
                machine=volume.machine,
                subject=volume.name,
                values={"mounts": left_out.shown(sources)},
            )
