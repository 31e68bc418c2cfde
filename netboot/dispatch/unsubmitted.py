"""TODO.md entries for provisionings that failed without a flow run, and so without a hook."""

from datetime import datetime

from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.records import Provisioning

FLOW = "handle-call-home"


def record(settings: Settings, provisioning: Provisioning, reason: str, *, now: datetime) -> None:
    """Write the TODO.md entry, once per attempt. The machine's next success closes it."""
    entry = todo.Entry(
        at=now,
        flow=FLOW,
        machine=provisioning.machine_name,
        step=FLOW,
        reason=reason,
        flow_run_id=provisioning.id,
        attempt=max(1, provisioning.attempts),
        run_url=f"{settings.api_url}/api/v1/jobs/{provisioning.id}",
        excerpt=f"./muster runs retry {provisioning.machine_name}",
    )
    todo.update(settings.todo_file, [entry])
