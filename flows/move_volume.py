"""Move a host volume to another machine."""

from prefect.logging import get_run_logger

from flows.run_playbook import MachineName
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.steps.place_volume import VolumeName, place_volume
from tasks.volumes.restore import Request


@lifecycle_flow(name="move-volume", flow_run_name="{name}")
def move_volume(
    name: VolumeName, to: MachineName, source: MachineName | None = None, path: str | None = None
) -> str:
    """Stop the jobs that use a volume, back it up, and restore it and them on another machine.

    Args:
        name: The volume.
        to: Its new machine.
        source: The machine that has it, if several have one of this name.
        path: Its folder on the new machine; the same if left out.
    """
    request = Request(name=name, source=source, to=to, path=path, is_move=True)
    return place_volume(current_run(), request, get_run_logger())
