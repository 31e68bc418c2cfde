"""A cancellation that waits for work which a machine would finish anyway.

Prefect cancels by killing the run's process, but apt and systemd go on. So a run notes such work in
its inputs. Prefect's server then answers a cancellation with the state `Finishing`, whoever asks
(runtime/prefect/finishing.py), and the run ends itself once it has the results. A run writes its
note before it reads its state, so a cancellation either sees the note or is seen by the run.
"""

from contextlib import suppress

from pydantic import TypeAdapter

from clients.errors import Conflict, NotFound
from clients.http import Steps, operation
from clients.prefect.deployments import PAGE
from clients.prefect.responses import FlowRun, PrefectAnswer
from clients.prefect.schedules import Schedules


class _Input(PrefectAnswer):
    value: str


_INPUTS = TypeAdapter(tuple[_Input, ...])


class Cancellations(Schedules):
    """Stores work that cannot be stopped in a run's inputs.

    `attempt` is the run's `run_count`, so that a retry does not inherit a note.
    """

    @operation
    def finishing(self, run: FlowRun) -> Steps[tuple[str, ...]]:
        """The names of the machines whose present work for this run cannot be stopped."""
        wanted = {"prefix": note_prefix(run.run_count), "limit": PAGE}
        found = yield from self.post(_INPUTS, f"/flow_runs/{run.id}/input/filter", wanted)
        return tuple(sorted(each.value for each in found if each.value))

    @operation
    def begin_finishing(self, run_id: str, attempt: int, key: str, machine: str) -> Steps[None]:
        """`key` has only lower-case letters, digits and hyphens."""
        body = {"key": note_prefix(attempt) + key, "value": machine}
        with suppress(Conflict):
            yield from self.fetch("POST", f"/flow_runs/{run_id}/input", json=body)

    @operation
    def end_finishing(self, run_id: str, attempt: int, key: str) -> Steps[None]:
        with suppress(NotFound):
            yield from self.fetch(
                "DELETE", f"/flow_runs/{run_id}/input/{note_prefix(attempt)}{key}"
            )


def note_prefix(attempt: int) -> str:
    return f"cancel-{attempt}-"
