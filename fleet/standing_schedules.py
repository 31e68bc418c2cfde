"""The schedules in prefect.yaml, which Muster keeps paused for as long as they have no work."""

from fleet.cluster import credentials
from fleet.settings import Settings


def have_work(settings: Settings) -> dict[str, bool]:
    """For each scheduled Prefect deployment, whether its runs would have anything to do."""
    has_cluster = credentials.is_formed(settings)
    return {"backup-cluster": has_cluster, "check-cluster": has_cluster}
