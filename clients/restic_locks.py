"""Remove the locks that a control node held when it died. restic would keep them for 30 minutes.

Silence does not prove that its restic is dead, but a lock that is not renewed does: restic replaces
its lock every five minutes. One that is merely cut off is killed when its Muster stops acting.
"""

import logging
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from clients.repository_files.opening import open_files
from fleet.backups import interruption
from fleet.backups.repository import Repository
from fleet.base.frozen import Frozen
from fleet.cluster import standby
from fleet.home import active
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed, SetupFailed

logger = logging.getLogger(__name__)

# restic's five minutes, and two for a slow upload or a wrong clock.
_OVERDUE = timedelta(minutes=7)


class Lock(Frozen):
    time: datetime
    hostname: str

    def is_left_by(self, takeover: standby.Takeover) -> bool:
        """Whether the former control node wrote it before it was replaced. Pure."""
        host = self.hostname.partition(".")[0].lower()
        return host == takeover.former and self.time < takeover.at


def remove_left_locks(
    settings: Settings, repository: Repository, restic: Callable[..., str], *, may_wait: bool
) -> None:
    """Remove the former control node's locks once they are overdue. Raises BackupFailed.

    `restic` runs a command on the repository.
    """
    if not (active.is_active(settings) and (takeover := standby.last_takeover(settings))):
        return
    left = {name: lock for name, lock in _locks(restic) if lock.is_left_by(takeover)}
    if not left:
        return
    remaining = max(lock.time for lock in left.values()) + _OVERDUE - datetime.now(UTC)
    if remaining > (_OVERDUE if may_wait else timedelta(0)):
        return
    interruption.sleep(remaining.total_seconds())
    # Without rclone, some kinds of repository cannot be opened, and restic's 30 minutes apply.
    with suppress(SetupFailed), open_files(settings, repository) as files:
        for name in left.keys() & files.listing("locks"):  # a renewed lock has another name
            files.remove(f"locks/{name}")
            logger.info("Removed a lock that %s left in %s.", takeover.former, repository.name)


def _locks(restic: Callable[..., str]) -> Iterator[tuple[str, Lock]]:
    for name in restic("list", "--no-lock", "locks").split():
        with suppress(BackupFailed):  # it may have been released since
            yield name, Lock.model_validate_json(restic("cat", "--no-lock", "lock", name))
