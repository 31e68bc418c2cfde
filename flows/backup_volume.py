"""Back up one host volume."""

from prefect.logging import get_run_logger

from fleet.backups import volume_status
from fleet.cluster import volumes
from flows.place_volume import VolumeName
from flows.run_playbook import MachineName
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from standalone.base.errors import BackupFailed
from tasks.backups import first_backup
from tasks.backups.save_volumes import save_volume
from tasks.backups.second import copy_volume


@lifecycle_flow(name="backup-volume", flow_run_name="{name}")
def backup_volume(name: VolumeName, source: MachineName | None = None, as_is: bool = False) -> str:
    """Store a new backup of a volume.

    Args:
        name: The volume.
        source: The machine that has it, if several have one of this name.
        as_is: Back it up although it is almost empty, or a mount has gone.
    """
    settings = current_run().settings

    def back_up() -> str:
        volume = volumes.read(settings).choose(name, source)
        if not as_is and volume_status.lacks_first(settings, volume):
            # It may wait longer than a deployment does.
            return first_backup.make(settings, volume, get_run_logger(), settings.lock_timeout)
        outcome = save_volume(settings, name, source, as_is=as_is)
        if not outcome.backup:
            raise BackupFailed(outcome.sentence())
        copied = copy_volume(settings, outcome.volume, outcome.machine)
        return f"{outcome.sentence()} {copied.text}" if copied else outcome.sentence()

    sentence = run_step("back up the volume", back_up)
    get_run_logger().info("%s", sentence)
    return sentence
