"""Follows flow runs: reports progress, and posts each outcome once in the conversation.

Watched runs are stored, and the message is committed before it is posted, so no outcome is lost
when the agent restarts or the user is away. A failed run that Prefect retries is watched again.
"""

import asyncio
import logging
import sqlite3
import time
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

from agent_app.approvals.rows import KEPT_FOR, moment
from agent_app.control_node import todo_entries
from agent_app.events import Hub
from agent_app.records import Caller, Origin
from agent_app.runs.run_endings import Ending, ending_text, waiting_text
from agent_app.storage.secrets import cleaned
from agent_app.storage.store import Store
from clients.errors import ServiceUnreachable
from clients.prefect.client import AsyncPrefect
from clients.prefect.failures import can_begin_again, never_began, reason_of
from clients.prefect.responses import FAILED_STATES, Artifact, FlowRun
from fleet.base.frozen import Frozen
from fleet.base.messages import translate
from fleet.base.processes.async_tasks import cancel_all, wait_at_most
from fleet.home.settings import Settings
from fleet.machines.operations.results import read_results
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)

Tell = Callable[[str, str, dict[str, Any]], Awaitable[None]]
POLL_SECONDS = 1.0
LONGEST_BACKOFF = 30.0
PROGRESS_SECONDS = 2.0
GONE_AFTER = 5
# How often to look for a retry in Prefect's UI, by the age of the newest failure.
_RETRY_POLLS = ((timedelta(hours=1), 3.0), (timedelta(days=7), 60.0))
_MOST_FAILED = 50
_RETRYABLE = (*FAILED_STATES, "CANCELLED")


class Watched(Frozen):
    """A run that is watched for a conversation; `progress` in percent."""

    id: str
    name: str
    deployment: str
    conversation: str
    requester: str
    link: str
    state: str
    progress: float
    watched_at: str
    language: str
    notice: str | None
    origin: Origin = Origin.CHAT
    ended_at: datetime | None = None


@dataclass
class RunWatcher:
    """Follows flow runs; used on the agent's event loop.

    `tell(conversation, text, meta)` posts a message. `meta["key"]` identifies the ending, so that a
    message repeated after a crash is dropped.
    """

    store: Store
    hub: Hub
    prefect: AsyncPrefect
    tell: Tell
    settings: Settings
    redact: Callable[[str], str] = lambda text: text

    def __post_init__(self) -> None:
        self._woken = asyncio.Event()
        self._task: asyncio.Task[None] | None = None
        self._missing: dict[str, int] = {}
        self._looked: dict[str, float] = {}
        self._waiting: set[str] = set()
        self._retries_due = 0.0
        self.reachable = True
        self.reports: dict[str, Callable[[Watched, Ending], Awaitable[str]]] = {}
        """By deployment: what writes the message about its runs' ends, instead of `ending_text`."""

    async def start(self) -> None:
        """Start watching, including runs that were watched before a restart."""
        self._task = asyncio.create_task(self._watch_all())

    async def stop(self) -> None:
        """Stop polling; the watched runs remain in the database."""
        await cancel_all(self._task)

    async def watch(
        self,
        run: FlowRun,
        conversation: str,
        *,
        requester: str = "local",
        language: str = "en",
        origin: Origin = Origin.CHAT,
    ) -> None:
        """Watch a run and report its end in `language`. Idempotent, and committed on return."""
        now = datetime.now(UTC)
        row = {
            "id": run.id,
            "name": self.redact(run.name),
            "deployment": run.deployment,
            "conversation": conversation,
            "requester": requester,
            "link": self.settings.flow_run_url(run.id),
            "state": run.shown_state,
            "watched_at": moment(now),
            "language": language,
            "origin": origin.value,
        }
        names, marks = ", ".join(row), ", ".join(f":{name}" for name in row)
        query = (
            f"INSERT INTO watched_runs ({names}) VALUES ({marks}) "  # noqa: S608 - ours
            # One that ended and was let run again is watched again.
            "ON CONFLICT (id) DO UPDATE SET state = excluded.state, progress = 0, "
            "conversation = excluded.conversation, language = excluded.language, "
            "watched_at = excluded.watched_at, origin = excluded.origin, "
            "ended_at = NULL, notice = NULL, told = 0 WHERE told = 1"
        )

        def work(connection: sqlite3.Connection) -> None:
            connection.execute(query, row)
            old = (moment(now - KEPT_FOR),)
            connection.execute("DELETE FROM watched_runs WHERE told = 1 AND watched_at < ?", old)

        await self.store.run(work)
        told = {name: row[name] for name in ("id", "name", "deployment", "state", "link", "origin")}
        self.hub.publish("run", conversation, progress=0.0, **told)
        self._woken.set()

    async def watch_for(self, caller: Caller, run: FlowRun) -> None:
        """Watch a run on behalf of the caller who started it."""
        await self.watch(
            run,
            caller.conversation,
            requester=caller.requester,
            language=caller.language,
            origin=caller.origin,
        )

    async def watched(self) -> list[Watched]:
        """The runs whose end has not been reported yet, oldest first."""
        query = "SELECT * FROM watched_runs WHERE told = 0 ORDER BY watched_at, id"
        return [Watched(**dict(row)) for row in await self.store.execute(query)]

    async def _watch_all(self) -> None:
        backoff = POLL_SECONDS
        while True:
            self._woken.clear()
            idle = None
            try:
                if not (left := await self.look()) or time.monotonic() >= self._retries_due:
                    idle = await self.look_for_retries()
                    self._retries_due = time.monotonic() + (idle or 0)
                self.reachable, backoff = True, POLL_SECONDS
            except MusterError as error:
                if self.reachable:
                    log.warning("runs cannot be watched: %s", self.redact(str(error)))
                self.reachable, left = False, 1
                backoff = min(backoff * 2, LONGEST_BACKOFF)
            except Exception:
                log.exception("watching runs failed")
                left, backoff = 1, min(backoff * 2, LONGEST_BACKOFF)
            await wait_at_most(self._woken, backoff if left else idle)

    async def look_for_retries(self) -> float | None:
        """Watch the failed runs that have begun again; return the seconds until the next look."""
        now, marks = datetime.now(UTC), ", ".join("?" * len(_RETRYABLE))
        query = (
            f"SELECT * FROM watched_runs WHERE told = 1 AND state IN ({marks}) "  # noqa: S608 - ours
            "AND ended_at > ? ORDER BY ended_at DESC LIMIT ?"
        )
        values = (*_RETRYABLE, moment(now - _RETRY_POLLS[-1][0]), _MOST_FAILED)
        failed = [Watched(**dict(row)) for row in await self.store.execute(query, values)]
        if not failed:
            return None
        runs = await self.prefect.runs(known.id for known in failed)
        for known in failed:
            if (run := runs.get(known.id)) and await self._was_retried(run, known.ended_at or now):
                asker = {"requester": known.requester, "language": known.language}
                await self.watch(run, known.conversation, origin=known.origin, **asker)
        age = now - (failed[0].ended_at or now)
        return next((seconds for oldest, seconds in _RETRY_POLLS if age <= oldest), None)

    async def _was_retried(self, run: FlowRun, ended_at: datetime) -> bool:
        """A newer state alone proves nothing, because a worker may report one crash twice."""
        if run.state is None or run.state.timestamp <= ended_at:
            return False
        history = await self.prefect.history(run.id)
        return any(e.timestamp > ended_at and e.type not in _RETRYABLE for e in history)

    async def look(self) -> int:
        """Check all watched runs once; returns how many are left.

        Raises ServiceUnreachable, or the first failure of a single run after all others were
        reported.
        """
        left = await self.watched()
        for known in left:
            if known.notice is not None:  # ended, and perhaps not told
                await self._tell_end(known, known.notice)
        live = [known for known in left if known.notice is None]
        if not live:
            return 0
        runs = await self.prefect.runs(known.id for known in live)
        failures: list[Exception] = []
        for known in live:
            try:
                await self._look_at(known, runs.get(known.id))
            except ServiceUnreachable:
                raise
            except Exception as error:
                failures.append(error)
        if failures:
            raise failures[0]
        return len(live)

    async def _look_at(self, known: Watched, run: FlowRun | None) -> None:
        if run is None:
            await self._note_missing(known)
            return
        self._missing.pop(known.id, None)
        if await self._will_restart(run):
            await self._note_waiting(known, run)
            return
        if run.has_ended:
            ending = await self._ending(run)
            report = self.reports.get(run.deployment)
            text = await report(known, ending) if report else ending_text(ending, known.language)
            await self._end(known, run.state_type, text, run.state.timestamp if run.state else None)
            return
        progress = known.progress
        now = time.monotonic()
        if now - self._looked.get(known.id, 0.0) >= PROGRESS_SECONDS:
            self._looked[known.id] = now
            progress = await self.prefect.progress(known.id)
        if (run.shown_state, progress) != (known.state, known.progress):
            query = "UPDATE watched_runs SET state = ?, progress = ? WHERE id = ?"
            values = (run.shown_state, progress, known.id)
            await self.store.execute(query, values)
            self._signal(known, run.shown_state, progress)

    async def _will_restart(self, run: FlowRun) -> bool:
        """Whether the run crashed before it began, and the reconciler will schedule it again."""
        if run.state is None or not never_began(run, now=datetime.now(UTC)):
            return False
        # The next attempt may have begun since `run` was read.
        history = await self.prefect.history(run.id)
        return can_begin_again([each for each in history if each.timestamp <= run.state.timestamp])

    async def _note_waiting(self, known: Watched, run: FlowRun) -> None:
        if known.id in self._waiting:
            return
        text = self.redact(waiting_text(run, known.language))
        key = f"run-waits:{known.id}:{known.watched_at}"
        await self.tell(known.conversation, text, {"key": key})
        self._waiting.add(known.id)

    async def _note_missing(self, known: Watched) -> None:
        """Treat a flow run as deleted after several consecutive not-found replies from Prefect."""
        self._missing[known.id] = self._missing.get(known.id, 0) + 1
        if self._missing[known.id] >= GONE_AFTER:
            text = translate("run-gone", known.language)
            await self._end(known, "GONE", text)

    async def _end(
        self, known: Watched, state: str, notice: str, at: datetime | None = None
    ) -> None:
        """`at` is by Prefect's clock, like the states of a retry."""
        progress = 100.0 if state == "COMPLETED" else known.progress
        query = (
            "UPDATE watched_runs SET state = ?, progress = ?, ended_at = ?, notice = ? "
            "WHERE id = ? AND notice IS NULL"
        )
        values = (state, progress, moment(at or datetime.now(UTC)), notice, known.id)
        await self.store.execute(query, values)
        self._missing.pop(known.id, None)
        self._looked.pop(known.id, None)
        self._waiting.discard(known.id)
        self._signal(known, state, progress)
        await self._tell_end(known.model_copy(update={"state": state}), notice)

    async def _tell_end(self, known: Watched, notice: str) -> None:
        meta = {
            "run": known.id,
            "link": known.link,
            "key": f"run:{known.id}:{known.watched_at}",
            # It may quote what a machine said.
            "untrusted": True,
        }
        if known.origin is Origin.PAGE:
            meta["button"] = "ok" if known.state in {"COMPLETED", "CANCELLED"} else "failed"
        await self.tell(known.conversation, notice, meta)
        await self.store.execute("UPDATE watched_runs SET told = 1 WHERE id = ?", (known.id,))

    async def _ending(self, run: FlowRun) -> Ending:
        shown = await self.prefect.artifacts(run.id)
        reason = None
        if run.state_type in FAILED_STATES:
            entries = await todo_entries(self.settings, run.id)
            listed = entries[-1].detailed if entries else None
            message = run.state.message if run.state else None
            reason = listed or reason_of(message, run.state_type.lower())
        ending = Ending(
            run=run,
            reason=reason,
            recap=_description(shown, "recap"),
            changes=_text(shown, "changes") or _text(shown, "plan"),
            results=tuple(read_results(shown if run.is_operation else ())),
        )

        return cleaned(ending, self.redact)

    def _signal(self, known: Watched, state: str, progress: float) -> None:
        self.hub.publish(
            "run",
            known.conversation,
            id=known.id,
            name=known.name,
            deployment=known.deployment,
            state=state,
            progress=progress,
            link=known.link,
            origin=known.origin.value,
        )


def _description(shown: tuple[Artifact, ...], key: str) -> str | None:
    return next((a.description for a in reversed(shown) if a.key == key and a.description), None)


def _text(shown: tuple[Artifact, ...], key: str) -> str | None:
    return next((a.data for a in reversed(shown) if a.key == key and isinstance(a.data, str)), None)
