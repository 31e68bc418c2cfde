"""Record in TODO.md jobs that failed without a flow run, since no Prefect hook reports them."""

from datetime import datetime

from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.records import Job

FLOW = "handle-call-home"


def record(settings: Settings, job: Job, reason: str, *, now: datetime) -> None:
    """Write the job's TODO.md entry, once per attempt. The machine's next success closes it."""
    entry = todo.Entry(
        at=now,
        flow=FLOW,
        machine=job.machine_name,
        step=FLOW,
        reason=reason,
        flow_run_id=job.id,
        attempt=max(1, job.attempts),
        run_url=f"{settings.api_url}/api/v1/jobs/{job.id}",
        excerpt=f"./muster job retry {job.id}",
    )
    todo.update(settings.todo_file, [entry])
