"""The journal: records each request's changes, asks before several deletions, and undoes."""

import asyncio
import sqlite3
from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import AbstractContextManager, closing
from datetime import UTC, datetime, timedelta
from enum import Enum, auto
from functools import partial
from itertools import islice

from agent_app.errors import NeedsConfirmation
from agent_app.records import Caller
from agent_app.storage.store import Store
from agent_app.undo import entries, wording
from agent_app.undo.changes import Change, Subject
from agent_app.undo.entries import Recorded, Step
from agent_app.undo.recording import Work, recorded_by
from agent_app.undo.reverting import Undone, revert
from agent_app.undo.tables import Tripwire
from fleet.base.messages import localized

KEPT_FOR = timedelta(days=1)
_KEPT_QUESTIONS = 100
IsMeant = Callable[[Recorded], bool]


class Consent(Enum):
    """Whether a request may delete several things."""

    NEEDED = auto()
    GIVEN = auto()
    """For those that the same step was asked about."""
    IMPLIED = auto()
    """A program's request, or one that has been approved."""


class Journal:
    """Used on the agent's event loop, after `start`.

    `created_at` returns when a requester's key was created, if it is a named one.
    """

    def __init__(
        self,
        store: Store,
        subjects: Iterable[Subject],
        created_at: Callable[[str], datetime | None],
        now: Callable[[], datetime] = lambda: datetime.now(UTC),
    ) -> None:
        self.subjects = {subject.table: subject for subject in subjects}
        self.now = now
        self._store, self._created_at = store, created_at
        # Only the store's thread uses these two.
        self._tripwire = Tripwire()
        self._asked_about = defaultdict[Step, set[tuple[str, int]]](set)

    async def start(self) -> None:
        def prepare(db: sqlite3.Connection) -> None:
            # An expired entry may hold what was forgotten, so freed space is overwritten.
            db.execute("PRAGMA secure_delete = ON")
            self._tripwire.install(db, self.subjects)

        await self._store.run(prepare)
        await self.expire()

    def recording(self, step: Step, consent: Consent) -> AbstractContextManager[None]:
        """Record all `undoable` and `deleting` work in the block under this step. Any thread."""

        def record[T](work: Work[T], db: sqlite3.Connection, *, asks_first: bool) -> T:
            result, changes = self._tripwire.watch(db, work)
            if asks_first and consent is not Consent.IMPLIED:
                self._require_consent(step, consent, entries.changes_of(db, step), changes)
            entries.add(db, step, self.now(), changes)
            return result

        return recorded_by(record)

    def step(self, caller: Caller) -> AbstractContextManager[None]:
        """Like `recording`, with the caller's turn as the step."""
        consent = Consent.IMPLIED if caller.approval else Consent.NEEDED
        return self.recording(Step(caller.requester, caller.turn), consent)

    async def carry_over(self, asked: Step, answered: Step) -> None:
        """Make a step that ended with a question a part of the step that answers it."""

        def work(db: sqlite3.Connection) -> None:
            entries.move(db, asked, answered)
            if asked in self._asked_about:
                self._asked_about[answered] = self._asked_about.pop(asked)

        await self._store.run(work)

    async def recent(
        self, caller: Caller, is_meant: IsMeant = bool, *, limit: int
    ) -> list[Recorded]:
        """What the caller may undo, newest first."""
        return await self._store.run(
            lambda db: [*islice(filter(is_meant, self._open_to(caller, db)), limit)]
        )

    async def latest(self, caller: Caller, is_meant: IsMeant = bool) -> Recorded | None:
        return next(iter(await self.recent(caller, is_meant, limit=1)), None)

    async def undo(self, caller: Caller, is_meant: IsMeant) -> Undone | None:
        """Undo what `latest` finds; None if there is nothing.

        That then leaves the journal, even if a part of it had to stay.
        """

        def work(db: sqlite3.Connection) -> Undone | None:
            if not (found := next(filter(is_meant, self._open_to(caller, db)), None)):
                return None
            undone = revert(db, self.subjects, found.changes, entries.touched_later(db, found.step))
            entries.remove(db, found)
            return undone

        undone = await self._store.run(work)
        for table, subject in self.subjects.items():
            if undone and (made := [each for each in undone.made if each.table == table]):
                await subject.announce(made)
        return undone

    async def expire(self) -> None:
        """Erase the steps that are a day old, also from the write-ahead log."""
        if await self._store.run(partial(entries.expire, until=self.now() - KEPT_FOR)):
            await asyncio.to_thread(self._empty_log)

    def _open_to(self, caller: Caller, db: sqlite3.Connection) -> Iterator[Recorded]:
        """The caller's own steps, and of others' the changes to what the caller may change."""
        now, created = self.now(), self._created_at(caller.requester)
        since = now - KEPT_FOR
        # Older steps may be those of a revoked key of the same name, or about its reminders.
        if created and since < created <= now:
            since = created
        for found in entries.recent(db, since):
            if found.step.asker == caller.requester:
                yield found
            elif changes := [each for each in found.changes if self._may_undo(caller, each)]:
                yield found._replace(changes=changes)

    def _may_undo(self, caller: Caller, change: Change) -> bool:
        rows = filter(None, (change.before, change.after))
        return all(self.subjects[change.table].may_change(row, caller) for row in rows)

    def _empty_log(self) -> None:
        with closing(sqlite3.connect(self._store.path, timeout=10)) as connection:
            connection.execute("PRAGMA wal_checkpoint(TRUNCATE)").fetchone()

    def _require_consent(
        self, step: Step, consent: Consent, earlier: Sequence[Change], changes: Sequence[Change]
    ) -> None:
        """Raises NeedsConfirmation. Deleting one thing after the other is deleting several."""
        allowed = self._asked_about.get(step, set()) if consent is Consent.GIVEN else set()
        doomed = self._deleted(changes)
        keys, tables = {each.key for each in doomed}, {each.table for each in doomed}
        before = [each for each in self._deleted(earlier) if each.table in tables]
        if len(doomed) + len(before) > 1 and not keys <= allowed:
            self._asked_about[step] |= keys
            if len(self._asked_about) > _KEPT_QUESTIONS:
                del self._asked_about[next(iter(self._asked_about))]
            asked = wording.question(self.subjects, doomed)
            raise localized(NeedsConfirmation, asked.key, **asked.values)

    def _deleted(self, changes: Iterable[Change]) -> list[Change]:
        return [c for c in changes if c.after is None and self.subjects[c.table].is_loss(c.row)]
