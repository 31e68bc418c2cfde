"""A cancellation that waits for work which a machine would finish anyway.

Prefect cancels by killing the run's process, but apt and systemd go on. So a run notes such work in
its inputs. A cancellation then only leaves a request there, and the run ends itself once it has the
results. Each side writes before it reads, so at least one of them sees the other's note.
"""

from contextlib import suppress

from pydantic import TypeAdapter

from clients.errors import Conflict, NotFound
from clients.http import Steps, operation
from clients.prefect.deployments import PAGE
from clients.prefect.responses import PrefectAnswer
from clients.prefect.schedules import Schedules
from fleet.base.frozen import Frozen

_REQUEST = "requested"


class _Input(PrefectAnswer):
    key: str
    value: str


_INPUTS = TypeAdapter(tuple[_Input, ...])


class Cancellation(Frozen):
    """`finishing` names the machines whose present work cannot be stopped."""

    is_requested: bool = False
    finishing: tuple[str, ...] = ()

    @property
    def waits_for(self) -> tuple[str, ...]:
        """The machines that a cancellation would wait for; none if one is already requested."""
        return () if self.is_requested else self.finishing


class Cancellations(Schedules):
    """Stores cancellation requests, and work that cannot be stopped, in a run's inputs.

    `attempt` is the run's `run_count`, so that a retry does not inherit a request.
    """

    @operation
    def cancellation(self, run_id: str, attempt: int) -> Steps[Cancellation]:
        return (yield from self._cancellation(run_id, attempt))

    @operation
    def begin_finishing(self, run_id: str, attempt: int, key: str, machine: str) -> Steps[None]:
        """`key` has only lower-case letters, digits and hyphens."""
        yield from self._note(run_id, _key(attempt, key), machine)

    @operation
    def end_finishing(self, run_id: str, attempt: int, key: str) -> Steps[None]:
        with suppress(NotFound):
            yield from self.fetch("DELETE", f"/flow_runs/{run_id}/input/{_key(attempt, key)}")

    def _request_cancellation(self, run_id: str, attempt: int) -> Steps[tuple[str, ...]]:
        """Record the request, and return the machines to wait for."""
        is_first = yield from self._note(run_id, _key(attempt, _REQUEST), "")
        return (yield from self._cancellation(run_id, attempt)).finishing if is_first else ()

    def _cancellation(self, run_id: str, attempt: int) -> Steps[Cancellation]:
        wanted = {"prefix": _key(attempt, ""), "limit": PAGE}
        found = yield from self.post(_INPUTS, f"/flow_runs/{run_id}/input/filter", wanted)
        notes = {each.key: each.value for each in found}
        is_requested = notes.pop(_key(attempt, _REQUEST), None) is not None
        return Cancellation(is_requested=is_requested, finishing=tuple(sorted(notes.values())))

    def _note(self, run_id: str, key: str, value: str) -> Steps[bool]:
        """Store an input of the run; return False if the key already existed."""
        body = {"key": key, "value": value}
        try:
            yield from self.fetch("POST", f"/flow_runs/{run_id}/input", json=body)
        except Conflict:
            return False
        return True


def _key(attempt: int, name: str) -> str:
    return f"cancel-{attempt}-{name}"
