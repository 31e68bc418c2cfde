"""The applications' folders, as their last backups found them on the machines."""

from fleet.applications import layers, records
from fleet.applications.compose.privileges import place_of
from fleet.applications.sharing import User, user_of
from fleet.backups import volume_status
from fleet.cluster import volumes
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings


def read(settings: Settings) -> list[User]:
    """All applications that have a volume. Raises SetupFailed if a record is damaged."""
    latest = volume_status.read(settings)
    users = [
        _as_surveyed(record.present, each, latest.get(each.id, volume_status.Latest()))
        for each in volumes.read(settings).volumes
        if (record := records.read(settings.home, each.name))
    ]
    found = layers.by_application(settings.home)
    return [each._replace(in_containers=layers.shown(found.get(each.name, ()))) for each in users]


def _as_surveyed(version: records.Version, volume: Volume, last: volume_status.Latest) -> User:
    """An application's use of folders, corrected by the mounts that its last backup saw.

    A joined path that the backup did not see is either new, or was put into the volume.
    """
    user = user_of(version.application, volume.machine)._replace(former=tuple(volume.former))
    unseen = [p for p in user.joined if not any(x.endswith(f"/{place_of(p)}") for x in last.mounts)]
    user = user.without(inside := [each for each in unseen if each in last.in_volume])
    unseen = [each for each in unseen if each not in inside]
    if not last.saved_at:
        return user
    if not volume.former:
        return user._replace(unsaved=(*user.unsaved, *unseen))
    if last.saved_at.timestamp() < version.revision / 1e9:  # the time of its release
        return user
    return user.without(unseen)
