"""The server's side of a cancellation that waits: see clients/prefect/cancellation.py."""

from typing import Any

from prefect.server.models.flow_run_input import filter_flow_run_input
from prefect.server.orchestration.rules import FlowRunOrchestrationRule
from prefect.server.schemas.states import Running, StateType

from clients.prefect.cancellation import note_prefix
from clients.prefect.responses import FINISHING

_WAITS = (
    "A change cannot be stopped safely, so it finishes first, and nothing more is started. "
    "Cancelling again stops the waiting, and Muster will not know the result."
)


class LetMachinesFinish(FlowRunOrchestrationRule):
    """Keeps a cancelled run running while a machine has work that cannot be stopped.

    The second cancellation passes. It is the run's own, or that of an owner who will not wait.
    """

    FROM_STATES = {StateType.RUNNING}  # noqa: RUF012 - Prefect's declaration
    TO_STATES = {StateType.CANCELLING, StateType.CANCELLED}  # noqa: RUF012

    async def before_transition(
        self, initial_state: Any, proposed_state: Any, context: Any
    ) -> None:
        run = context.run
        if initial_state.name == FINISHING:
            return
        if await filter_flow_run_input(context.session, run.id, note_prefix(run.run_count), 1, []):
            run.run_count -= 1  # Prefect counts each new running state as an attempt
            message = ". ".join(filter(None, (proposed_state.message, _WAITS)))
            await self.reject_transition(Running(name=FINISHING, message=message), _WAITS)
