"""After a takeover, stop the agent's job, which is tied to the former control node."""

from contextlib import suppress

from clients.cluster.nomad_jobs import Jobs
from fleet.cluster import standby
from fleet.cluster.jobs.names import AGENT_JOB
from fleet.home import control_node
from flows.runtime.runs import Run
from flows.steps.cluster.jobs import on_jobs
from standalone.base.errors import MusterError

_NODE = "${node.unique.name}"


def stop_former_agent(run: Run) -> None:
    """Stop the agent's job if a takeover has left it on the former control node.

    Errors are ignored, and a later run tries again: if that PC was the only server, there is no
    leader.
    """
    if standby.last_takeover(run.settings):
        with suppress(MusterError):
            on_jobs(run, lambda jobs: stop_unless_on(jobs, control_node.name()))


def stop_unless_on(jobs: Jobs, machine: str) -> None:
    spec = jobs.find(AGENT_JOB).spec
    constraints = [each for group in spec["TaskGroups"] for each in group["Constraints"] or ()]
    tied_to = {each["RTarget"] for each in constraints if each["LTarget"] == _NODE}
    if not spec["Stop"] and tied_to - {machine}:
        jobs.stop(AGENT_JOB)
