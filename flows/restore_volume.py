"""Restore a host volume from its backup, on its own machine or on another."""

from prefect.logging import get_run_logger

from flows.run_playbook import MachineName
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.steps.place_volume import VolumeName, place_volume
from tasks.volumes.restore import Request


@lifecycle_flow(name="restore-volume", flow_run_name="{name}")
def restore_volume(
    name: VolumeName,
    source: MachineName | None = None,
    to: MachineName | None = None,
    path: str | None = None,
    backup: str | None = None,
) -> str:
    """Stop the jobs that use a volume, restore it, and start them with the restored files.

    Args:
        name: The volume.
        source: The machine that has it, if several have one of this name.
        to: The machine to restore it on; its own if left out.
        path: Its folder on another machine; the same if left out.
        backup: The id of a backup; the newest if left out.
    """
    request = Request(name=name, source=source, to=to, path=path, backup=backup)
    return place_volume(current_run(), request, get_run_logger())
