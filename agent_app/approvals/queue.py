"""The approval queue: requests are stored until the owner decides them, exactly once each.

    OPEN -> APPROVED -> RUNNING -> DONE | NOT_RUN
    OPEN -> DENIED | EXPIRED
    OPEN | APPROVED -> VOID      the row is no longer what was asked, or its preview hit a bug

Each arrow is one transaction that looks at the state it starts from, so of any number of people
and processes exactly one goes through. Whether an approval has expired is judged in that same
transaction by the clock, not by whether somebody has marked it.
"""

import asyncio
import json
import sqlite3
import uuid
from collections.abc import Callable, Mapping
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from typing import Any

from agent_app.approvals.canonical import canonical, digest_of
from agent_app.approvals.checks import already_decided, check_may_approve, matches_digest
from agent_app.approvals.queries import StoredApprovals
from agent_app.approvals.rows import KEPT_FOR, approval_of, changed, moment, select
from agent_app.approvals.titles import titles_of
from agent_app.errors import AlreadyDecided, ToolRefused
from agent_app.events import Hub
from agent_app.records import Approval, ApprovalState, Caller, Origin, PreviewFormat
from agent_app.storage.secrets import masked
from agent_app.storage.store import Store
from catalogue.operation import Risk
from fleet.base.messages import localized
from fleet.home.settings import Settings

State = ApprovalState
PREVIEW_SECONDS = 420.0
"""How long a preview may take, in seconds. The approval's lifetime starts once the preview is
ready.
"""

PREPARING = "Muster is checking what this would change. You can approve it once that is known."
VOIDED = "The stored request is not the one that was asked, so it never runs."
TIMED_OUT = "Nobody decided in time, which counts as a denial."


class ApprovalQueue(StoredApprovals):
    """All approvals of this agent. Used on its event loop; `clock` returns the time in UTC.

    The event `changes` is set after each change and wakes whatever runs approved calls.
    """

    def __init__(
        self,
        store: Store,
        hub: Hub,
        settings: Settings,
        *,
        redact: Callable[[str], str] | None = None,
        clock: Callable[[], datetime] = lambda: datetime.now(UTC),
    ) -> None:
        super().__init__(store, clock)
        self._hub = hub
        self._life = timedelta(seconds=settings.approval_life)
        self._redact = redact or (lambda text: text)
        self.changes = asyncio.Event()
        self.on_change: Callable[[Approval], None] = lambda _: None

    async def ask(
        self,
        tool: str,
        arguments: Mapping[str, Any],
        *,
        risk: Risk,
        caller: Caller,
        preview: str,
        actions: Mapping[str, str] | None = None,
        challenge: str | None = None,
        prepared: bool = True,
    ) -> Approval:
        """Create an approval request; committed when this returns."""
        now = self._clock()
        waiting = timedelta(0) if prepared else timedelta(seconds=PREVIEW_SECONDS)
        row = {
            "id": uuid.uuid4().hex,
            "tool": tool,
            "arguments": canonical(arguments),
            "digest": digest_of(tool, arguments),
            "risk": risk.value,
            "preview": self._redact(preview),
            "actions": self._written(actions or titles_of(tool, None, arguments)),
            "language": caller.language,
            "by_model": int(caller.by_model),
            "prepared": int(prepared),
            "challenge": challenge,
            "conversation": caller.conversation,
            "turn": caller.turn,
            "requester": caller.requester,
            "origin": caller.origin.value,
            "state": State.OPEN.value,
            "created_at": moment(now),
            "expires_at": moment(now + waiting + self._life),
        }

        def work(connection: sqlite3.Connection) -> Approval:
            names, marks = ", ".join(row), ", ".join(f":{name}" for name in row)
            connection.execute(f"INSERT INTO approvals ({names}) VALUES ({marks})", row)  # noqa: S608 - ours
            connection.execute(
                "DELETE FROM approvals WHERE told = 1 AND created_at < ?", (moment(now - KEPT_FOR),)
            )
            return approval_of(select(connection, row["id"]))

        return self._told(await self._store.run(work))

    async def prepare(
        self,
        approval_id: str,
        preview: str,
        *,
        previews: Mapping[str, str] | None = None,
        preview_format: PreviewFormat = "text",
        effects: Mapping[str, str] | None = None,
    ) -> Approval:
        """Store an open approval's final preview, which starts its expiry timer.

        `previews` holds the preview's translations. `effects` maps each language to a short summary
        of the changes, used in the title.
        """
        values: dict[str, Any] = {
            "preview": self._redact(preview),
            "previews": self._written(previews or {}),
            "preview_format": preview_format,
            "effects": self._written(effects or {}),
            "prepared": 1,
            "expires_at": moment(self._clock() + self._life),
        }

        def work(connection: sqlite3.Connection) -> Approval:
            row = select(connection, approval_id)
            if row["state"] == State.OPEN and not row["prepared"]:
                row = changed(connection, row, State.OPEN, **values)
            return approval_of(row)

        return self._told(await self._store.run(work))

    async def approve(
        self,
        approval_id: str,
        *,
        by: str,
        typed: str | None = None,
        origin: Origin = Origin.CHAT,
        digest: str | None = None,
        said_at: datetime | None = None,
    ) -> Approval:
        """Approve a call. `typed` answers the challenge, `digest` identifies the call shown to the
        user, and `said_at` is when a queued yes was given.

        Raises UnknownApproval; AlreadyDecided, also if expired or void; ChallengeFailed;
        ToolRefused if voice may not approve the call, the preview is not ready, or the yes predates
        the preview.
        """
        now = self._clock()

        def work(connection: sqlite3.Connection) -> Approval:
            row = select(connection, approval_id)
            over = self._over(connection, row, now)
            if over is not None:
                return over
            check_may_approve(row, typed=typed, origin=origin, digest=digest)
            # The lifetime starts when the preview is shown.
            shown_at = datetime.fromisoformat(row["expires_at"]) - self._life
            if said_at is not None and said_at < shown_at:
                raise localized(ToolRefused, "approval-too-early")
            decided = {"decided_by": by, "decided_at": moment(now)}
            return approval_of(changed(connection, row, State.APPROVED, **decided))

        approval = self._told(await self._store.run(work))
        if approval.state is not State.APPROVED:
            raise already_decided(approval)
        return approval

    async def deny(self, approval_id: str, *, by: str, told: bool = False) -> Approval:
        """Deny an approval. The conversation is notified, unless `told` is set.

        Raises UnknownApproval or AlreadyDecided.
        """
        now = self._clock()

        def work(connection: sqlite3.Connection) -> Approval:
            row = select(connection, approval_id)
            over = self._over(connection, row, now)
            decided = {
                "decided_by": by,
                "decided_at": moment(now),
                "result": "Denied.",
                "told": int(told),
            }
            return over or approval_of(self._closed(connection, row, State.DENIED, **decided))

        approval = self._told(await self._store.run(work))
        if approval.state is not State.DENIED:
            raise already_decided(approval)
        return approval

    async def deny_unprepared(self, conversation: str, *, by: str) -> None:
        """Deny the conversation's approvals whose preview is not ready yet."""
        for approval in await self.in_state(State.OPEN):
            if approval.conversation == conversation and not approval.prepared:
                with suppress(AlreadyDecided):
                    await self.deny(approval.id, by=by)

    async def claim(self, approval_id: str, *, again: bool = False) -> Approval:
        """Claim an approved call in order to run it; only one caller ever succeeds.

        `again` also claims a RUNNING call, to retry an idempotent tool after a process crash.
        Raises AlreadyDecided if the call cannot be claimed or has become void.
        """
        wanted = {State.APPROVED, State.RUNNING} if again else {State.APPROVED}

        def work(connection: sqlite3.Connection) -> tuple[Approval, bool]:
            row = select(connection, approval_id)
            if State(row["state"]) not in wanted:
                return approval_of(row), False
            if not matches_digest(row):
                return approval_of(self._closed(connection, row, State.VOID, result=VOIDED)), False
            return approval_of(changed(connection, row, State.RUNNING)), True

        approval, taken = await self._store.run(work)
        if not taken:
            if approval.state is State.VOID:
                self._told(approval)
            raise already_decided(approval)
        return self._told(approval)

    async def finish(
        self, approval_id: str, state: ApprovalState, result: str, details: str | None = None
    ) -> Approval:
        """Record a call's final state: DONE, or NOT_RUN (from APPROVED or RUNNING)."""
        text = self._redact(result)
        shown = self._redact(details) if details else None

        def work(connection: sqlite3.Connection) -> tuple[Approval, bool]:
            row = select(connection, approval_id)
            if row["state"] not in {State.APPROVED, State.RUNNING}:
                return approval_of(row), False
            return approval_of(
                self._closed(connection, row, state, result=text, details=shown)
            ), True

        approval, ended = await self._store.run(work)
        if ended:
            self._told(approval)
        return approval

    async def void(self, approval_id: str, reason: str) -> None:
        """Close an open approval that can never be decided."""

        def work(connection: sqlite3.Connection) -> Approval:
            row = select(connection, approval_id)
            if row["state"] == State.OPEN:
                row = self._closed(connection, row, State.VOID, result=reason)
            return approval_of(row)

        self._told(await self._store.run(work))

    async def expire(self) -> list[Approval]:
        """Expire the approvals that nobody decided in time."""
        now = moment(self._clock())

        def work(connection: sqlite3.Connection) -> list[Approval]:
            late = connection.execute(
                "SELECT * FROM approvals WHERE state = 'open' AND expires_at <= ?", (now,)
            ).fetchall()
            return [
                approval_of(self._closed(connection, row, State.EXPIRED, result=TIMED_OUT))
                for row in late
            ]

        expired = await self._store.run(work)
        for approval in expired:
            self._told(approval)
        return expired

    def _written(self, sentences: Mapping[str, str]) -> str:
        told = {language: self._redact(sentence) for language, sentence in sentences.items()}
        return json.dumps(told, ensure_ascii=False)

    def _closed(
        self, connection: sqlite3.Connection, row: sqlite3.Row, state: ApprovalState, **values: Any
    ) -> sqlite3.Row:
        """Close an approval and mask what looks like a secret in its arguments."""
        arguments = masked(approval_of(row).arguments, self._redact)
        return changed(connection, row, state, arguments=canonical(arguments), **values)

    def _over(
        self, connection: sqlite3.Connection, row: sqlite3.Row, now: datetime
    ) -> Approval | None:
        """Close and return the approval if it has expired or is void; otherwise return None.

        Raises AlreadyDecided if it was decided before.
        """
        if row["state"] != State.OPEN:
            raise already_decided(approval_of(row))
        if row["expires_at"] <= moment(now):
            return approval_of(self._closed(connection, row, State.EXPIRED, result=TIMED_OUT))
        if not matches_digest(row):
            return approval_of(self._closed(connection, row, State.VOID, result=VOIDED))
        return None

    def _told(self, approval: Approval) -> Approval:
        shown = masked(approval.model_dump(mode="json"), self._redact)
        self._hub.publish("approval", approval.conversation, **shown)
        self.on_change(approval)
        self.changes.set()
        return approval
