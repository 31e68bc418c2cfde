"""Client for Prefect's REST API, for threads and for an event loop."""

import asyncio
import time
from collections.abc import Iterable, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from http import HTTPStatus
from typing import Any, ClassVar

from pydantic import TypeAdapter

from clients.errors import NotFound, Refused, ServiceUnreachable
from clients.http import Async, Blocking, Steps, operation
from clients.prefect.attempts import BY_THE_AGENT, THROUGH_MUSTER
from clients.prefect.cancellation import Cancellations
from clients.prefect.deployments import NAMED, PAGE
from clients.prefect.responses import (
    FINAL_STATES,
    LIVE_STATES,
    Artifact,
    FlowRun,
    LogLine,
    PrefectAnswer,
    RunState,
    Worker,
    WorkPool,
)
from standalone.base.errors import DeadlineExceeded

_POLL_SECONDS = 0.5
_CLOCK_SKEW = timedelta(minutes=1)
_LONGEST_SILENCE = 60.0


class _NewState(PrefectAnswer):
    """Prefect's response to a state change."""

    status: str
    details: Mapping[str, Any] = {}


_NEW_STATE = TypeAdapter(_NewState)
_RUNS = TypeAdapter(tuple[FlowRun, ...])
_STATES = TypeAdapter(tuple[RunState, ...])
_POOL = TypeAdapter(WorkPool)
_WORKERS = TypeAdapter(tuple[Worker, ...])
_LOGS = TypeAdapter(tuple[LogLine, ...])
_ARTIFACTS = TypeAdapter(tuple[Artifact, ...])


class _Runs(Cancellations):
    """Operations on flow runs. Each raises ServiceUnreachable (no response, 5xx, wrong password) or
    Refused.
    """

    who: ClassVar[str]

    @operation
    def run(self, run_id: str) -> Steps[FlowRun]:
        """One run. Raises NotFound."""
        found = yield from self._filter({"id": {"any_": [run_id]}})
        if not found:
            raise NotFound(f"There is no run {run_id[:40]!r}.", remedy="Old runs are deleted.")
        return found[0]

    @operation
    def runs(self, ids: Iterable[str]) -> Steps[dict[str, FlowRun]]:
        """The runs with these ids, by id. Unknown ids are left out."""
        wanted = sorted(set(ids))
        found: dict[str, FlowRun] = {}
        for start in range(0, len(wanted), PAGE):
            page = yield from self._filter({"id": {"any_": wanted[start : start + PAGE]}})
            found |= {run.id: run for run in page}
        return found

    @operation
    def runs_of_keys(self, keys: Sequence[str]) -> Steps[dict[str, FlowRun]]:
        """Map these idempotency keys (at most one page) to the runs created with them."""
        found = yield from self._filter({"idempotency_key": {"any_": list(keys)}})
        return {run.idempotency_key: run for run in found if run.idempotency_key}

    @operation
    def recent_runs(
        self,
        *,
        limit: int = 20,
        offset: int = 0,
        tags: Sequence[str] = (),
        flows: Sequence[str] = (),
    ) -> Steps[tuple[FlowRun, ...]]:
        """List top-level runs, newest first, skipping the first `offset`."""
        wanted: dict[str, Any] = {"parent_task_run_id": {"is_null_": True}}
        # Runs of schedules exist days ahead, and would pass for the newest.
        wanted["expected_start_time"] = {"before_": (datetime.now(UTC) + _CLOCK_SKEW).isoformat()}
        if tags:
            wanted["tags"] = {"all_": list(tags)}
        return (yield from self._filter(wanted, limit=limit, offset=offset, flows=flows))

    @operation
    def live_runs(self) -> Steps[tuple[FlowRun, ...]]:
        """List the work pool's flow runs whose state implies a running process."""
        wanted = {"state": {"type": {"any_": sorted(LIVE_STATES)}}}
        return (yield from self._filter(wanted, in_pool=True))

    @operation
    def ended_runs(self) -> Steps[tuple[FlowRun, ...]]:
        """List one page of the work pool's finished top-level runs, last to finish first.

        The filter leaves out scheduled runs, because a page full of them would hide a failure.
        """
        wanted = {
            "parent_task_run_id": {"is_null_": True},
            "state": {"type": {"any_": sorted(FINAL_STATES)}},
        }
        return (yield from self._filter(wanted, in_pool=True, sort="END_TIME_DESC"))

    @operation
    def latest_worker(self) -> Steps[Worker | None]:
        """The pool's worker with the newest heartbeat. Raises NotFound without the pool."""
        path = f"/work_pools/{self._pool}/workers/filter"
        found = yield from self.ask(_WORKERS, "POST", path, json={"limit": 1})
        return found[0] if found else None

    @operation
    def is_pool_paused(self) -> Steps[bool]:
        """Whether the pool gives no runs to its workers. Raises NotFound without the pool."""
        return (yield from self.ask(_POOL, "GET", f"/work_pools/{self._pool}")).is_paused

    @operation
    def pause_until_change(self) -> Steps[None]:
        """Wait until any run changes, for half a second at most: see `long_poll.py`."""
        answer = yield self.http.build_request("POST", "/next-change")
        if getattr(answer, "status_code", None) != HTTPStatus.NO_CONTENT:
            yield 0.5

    @operation
    def history(self, run_id: str) -> Steps[tuple[RunState, ...]]:
        """Every state a run has had, oldest first."""
        asked = {"flow_run_id": run_id}
        states = yield from self.ask(_STATES, "GET", "/flow_run_states/", params=asked)
        return tuple(sorted(states, key=lambda state: state.timestamp))

    @operation
    def logs(
        self, run_id: str, *, offset: int = 0, limit: int | None = None
    ) -> Steps[tuple[LogLine, ...]]:
        """The log of a run and its child runs, oldest line first, starting at line `offset`."""
        wanted = {"logs": {"flow_run_id": (yield from self._family(run_id))}}
        lines: list[LogLine] = []
        while limit is None or len(lines) < limit:
            page = {"sort": "TIMESTAMP_ASC", "offset": offset + len(lines), "limit": PAGE}
            found = yield from self.post(_LOGS, "/logs/filter", wanted | page)
            lines += found
            if len(found) < PAGE:
                break
        return tuple(lines[:limit])

    @operation
    def log_tail(self, run_id: str, *, lines: int = 40) -> Steps[tuple[LogLine, ...]]:
        """The last log lines of a run and its child runs, oldest first."""
        wanted = {"logs": {"flow_run_id": (yield from self._family(run_id))}}
        page = {"sort": "TIMESTAMP_DESC", "limit": min(lines, PAGE)}
        return tuple(reversed((yield from self.post(_LOGS, "/logs/filter", wanted | page))))

    @operation
    def unfinished_step(self, run_id: str, *, of_children: bool = True) -> Steps[str | None]:
        """Return the name of the latest failed, crashed or running task, or None."""
        runs = (yield from self._family(run_id)) if of_children else {"any_": [run_id]}
        body = {
            "flow_runs": {"id": runs},
            "task_runs": {"state": {"type": {"any_": ["FAILED", "CRASHED", "RUNNING"]}}},
            "sort": "EXPECTED_START_TIME_DESC",
            "limit": 1,
        }
        found = yield from self.post(NAMED, "/task_runs/filter", body)
        return found[0].name if found else None

    @operation
    def artifacts(self, run_id: str) -> Steps[tuple[Artifact, ...]]:
        """The artifacts of a run and its child runs, oldest first."""
        body = {
            "artifacts": {"flow_run_id": (yield from self._family(run_id))},
            "sort": "CREATED_DESC",
            "limit": PAGE,
        }
        return tuple(reversed((yield from self.post(_ARTIFACTS, "/artifacts/filter", body))))

    @operation
    def latest_artifact(self, flow: str | None, key: str) -> Steps[Artifact | None]:
        """The newest artifact with this key, of any run of the flow; with None, of any flow."""
        body = {"artifacts": {"key": {"any_": [key]}}, "sort": "CREATED_DESC", "limit": 1}
        if flow:
            body["flows"] = {"name": {"any_": [flow]}}
        return next(iter((yield from self.post(_ARTIFACTS, "/artifacts/filter", body))), None)

    @operation
    def retry(self, run_id: str, parameters: Mapping[str, Any] | None = None) -> Steps[None]:
        """Retry an ended run, as the UI's Retry does; with `parameters` instead of its own."""
        if parameters is not None:
            yield from self.fetch("PATCH", f"/flow_runs/{run_id}", json={"parameters": parameters})
        message = f"Retried {self.who}"
        yield from self._set_state(run_id, "SCHEDULED", "AwaitingRetry", message)

    @operation
    def cancel(self, run_id: str) -> Steps[None]:
        """Cancel a flow run: through its worker if it is running, otherwise immediately.

        Machines first finish what cannot be stopped, unless it is the second request.
        """
        message = f"Cancelled {self.who}"
        yield from self._set_state(run_id, "CANCELLING", "Cancelling", message, force=False)

    @operation
    def settle(self, run_id: str, state_type: str, message: str) -> Steps[None]:
        """Set the final state of a run whose process is gone."""
        yield from self._set_state(run_id, state_type, state_type.capitalize(), message)

    @operation
    def settle_children(self, run_id: str, state_type: str, message: str) -> Steps[None]:
        """Set the final state of a dead run's subflows, which ran in its process."""
        for child in (yield from self._children(run_id)):
            if not child.has_ended:
                name = state_type.capitalize()
                yield from self._set_state(child.id, state_type, name, message)

    def _set_state(
        self, run_id: str, state_type: str, name: str, message: str, *, force: bool = True
    ) -> Steps[None]:
        state = {"type": state_type, "name": name, "message": message}
        body = {"state": state, "force": force}
        new = yield from self.post(_NEW_STATE, f"/flow_runs/{run_id}/set_state", body)
        if new.status not in {"ACCEPT", "REJECT"}:
            why = new.details.get("reason") or new.status
            raise Refused(f"Prefect did not set run {run_id} to {name}: {why}")

    def _filter(
        self,
        wanted: Mapping[str, Any],
        *,
        in_pool: bool = False,
        sort: str = "EXPECTED_START_TIME_DESC",
        limit: int | None = None,
        offset: int = 0,
        flows: Sequence[str] = (),
    ) -> Steps[tuple[FlowRun, ...]]:
        body: dict[str, Any] = {"flow_runs": wanted, "limit": limit or PAGE, "sort": sort}
        if offset:
            body["offset"] = offset
        if flows:
            body["flows"] = {"name": {"any_": list(flows)}}
        if in_pool:
            body["work_pools"] = {"name": {"any_": [self._pool]}}
        runs = yield from self.post(_RUNS, "/flow_runs/filter", body)
        return (yield from self.made_from(runs))

    def _children(self, run_id: str) -> Steps[tuple[FlowRun, ...]]:
        return (yield from self._filter({"parent_flow_run_id": {"any_": [run_id]}}))

    def _family(self, run_id: str) -> Steps[dict[str, list[str]]]:
        """The filter for a run and its child runs."""
        children = yield from self._children(run_id)
        return {"any_": [run_id, *(child.id for child in children)]}


class Prefect(_Runs, Blocking):
    """The blocking Prefect client, for use in threads."""

    who = THROUGH_MUSTER


class RetryingPrefect(Prefect):
    """A client for flow hooks that retries longer, to wait out an overloaded server."""

    pauses = (0.1, 0.3, 0.9, 2.0, 5.0, 10.0, 20.0)
    timeout = 60.0


class AsyncPrefect(_Runs, Async):
    """The async Prefect client."""

    who = BY_THE_AGENT

    async def progress(self, run_id: str) -> float:
        """A run's progress in percent; 0 if unknown."""
        shown = [each for each in await self.artifacts(run_id) if each.type == "progress"]
        return float(shown[-1].data) if shown and isinstance(shown[-1].data, int | float) else 0.0

    async def ended(self, run_id: str, *, seconds: float) -> FlowRun:
        """Wait until the run has ended and return it.

        Raises DeadlineExceeded after `seconds`, and ServiceUnreachable if Prefect does not respond
        for _LONGEST_SILENCE seconds; a busy server may be silent for a while.
        """
        heard = time.monotonic()
        try:
            async with asyncio.timeout(seconds):
                while True:
                    try:
                        if (run := await self.run(run_id)).has_ended:
                            return run
                        heard = time.monotonic()
                    except ServiceUnreachable:
                        if time.monotonic() - heard > _LONGEST_SILENCE:
                            raise
                    await asyncio.sleep(_POLL_SECONDS)
        except TimeoutError:
            raise DeadlineExceeded(f"Flow run {run_id} did not end within {seconds:g} s.") from None
