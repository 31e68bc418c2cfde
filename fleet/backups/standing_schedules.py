"""The schedules in prefect.yaml, which Muster keeps paused for as long as they have no work."""

from fleet.backups import local, repository
from fleet.cluster import credentials
from fleet.home.settings import Settings


def have_work(settings: Settings) -> dict[str, bool]:
    """For each scheduled Prefect deployment, whether its runs would have anything to do."""
    has_cluster, has_repository = (
        credentials.is_formed(settings),
        repository.is_configured(settings) or local.is_standard(),
    )
    return {
        "backup-cluster": has_cluster,
        "check-cluster": has_cluster,
        "backup-home": has_repository,
        "check-backup": has_repository,
    }
