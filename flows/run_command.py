"""Run an approved command on machines."""

import shlex
from typing import Annotated

from pydantic import Field

from fleet.operations.models import MachineResult, Operation
from flows.runtime.hooks import lifecycle_flow
from flows.steps.operation import PREFECT_USER, Machines, Requester, operation_on
from flows.steps.target import Target

Command = Annotated[
    list[Annotated[str, Field(max_length=4096, pattern=r"^[^\x00]*$")]],
    Field(min_length=1, max_length=64, examples=[["apt-get", "clean"]]),
]


@lifecycle_flow(name=Operation.RUN_COMMAND.value)
def run_command(
    machines: Machines,
    command: Command,
    seconds: Annotated[int, Field(ge=1, le=3600)] = 30,
    requested_by: Requester = PREFECT_USER,
    machine_ids: list[str] | None = None,
) -> str:
    """Run a command as the SSH user. It is never retried automatically.

    Args:
        machines: Names of machines or groups, or `machines` for all.
        command: The program and its arguments; no shell interprets them.
        seconds: After this time the command is killed.
        requested_by: Who asked, for the timeline.
        machine_ids: If given, only machines with these ids are changed.
    """

    def action(target: Target) -> MachineResult:
        limit = target.run.settings.tool_output_limit
        done = target.step(
            "run", lambda: target.shell.run(command, seconds=seconds, limit=limit, as_root=False)
        )
        if done.exit_code:
            return target.result("failed", "failed", detail=done.failure, **done.model_dump())
        return target.result("ran", **done.model_dump())

    with operation_on(
        Operation.RUN_COMMAND, machines, machine_ids, requested_by, shlex.join(command)
    ) as batch:
        batch.in_parallel(action)
    return batch.summary
