"""Generates previews of what a call would change while its approval is pending."""

import asyncio
import logging
import sqlite3
from collections.abc import Awaitable, Callable, Coroutine, Mapping
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, Protocol

from agent_app.approvals.arguments_text import beyond_title, plain_preview
from agent_app.approvals.queue import PREVIEW_SECONDS, ApprovalQueue
from agent_app.approvals.tool import Tool
from agent_app.approvals.validation import truncated
from agent_app.errors import translated
from agent_app.records import Approval, ApprovalState, Preview
from fleet.base.messages import LANGUAGES, translate
from standalone.base.errors import MusterError

log = logging.getLogger(__name__)


class Limited(Protocol):
    """Awaits work with a timeout in seconds. Raises MusterError."""

    def __call__[T](
        self, work: Awaitable[T], seconds: float, what: str, remedy: str
    ) -> Coroutine[Any, Any, T]: ...


@dataclass
class Previews:
    """Makes the previews of open approvals, one task each.

    `tools` is the gate's live mapping of tools. `begin` starts a task that outlives its caller.
    """

    tools: Mapping[str, Tool]
    approval_queue: ApprovalQueue
    begin: Callable[[Coroutine[Any, Any, None]], asyncio.Task[None]]
    limited: Limited
    redact: Callable[[str], str]
    longest: int

    def __post_init__(self) -> None:
        self._making: dict[str, asyncio.Task[None]] = {}

    def prepare(self, approval: Approval) -> None:
        """Start generating the preview of an open approval that has none.

        Does nothing if generation is in progress or the tool is unavailable.
        """
        tool = self.tools.get(approval.tool)
        if tool is not None and approval.id not in self._making:
            self._making[approval.id] = self.begin(self._prepare(tool, approval))

    async def cancel_decided(self) -> None:
        """Cancel the previews of approvals that have been decided."""
        for approval_id, task in tuple(self._making.items()):
            if (await self.approval_queue.get(approval_id)).state is not ApprovalState.OPEN:
                task.cancel()

    def cancel(self) -> None:
        """Cancel all running previews."""
        for task in tuple(self._making.values()):
            task.cancel()

    async def _prepare(self, tool: Tool, approval: Approval) -> None:
        try:
            made = await self._made(tool, approval)
            text = made.texts.get(approval.language, made.text)
            others = {code: each for code, each in made.texts.items() if each != text}
            await self.approval_queue.prepare(
                approval.id,
                self._shown(text),
                previews={code: self._shown(each) for code, each in others.items()},
                preview_format=made.format,
                effects=made.effects,
            )
        except sqlite3.OperationalError as error:
            log.warning("a preview could not be stored, and will be made again: %s", error)
        except Exception as error:
            kind = type(error).__name__
            log.error("a preview failed unexpectedly: %s: %s", kind, self.redact(str(error))[:500])
            reason = translate("call-internal-error", approval.language, kind=kind)
            await self.approval_queue.void(approval.id, reason)
        finally:
            self._making.pop(approval.id, None)

    def _shown(self, text: str) -> str:
        return truncated(self.redact(text), self.longest)

    async def _made(self, tool: Tool, approval: Approval) -> Preview:
        given = approval.arguments
        try:
            if tool.preview is None:
                return Preview.of(partial(plain_preview, tool, given))
            made = await self.limited(tool.preview(given), PREVIEW_SECONDS, "The preview", "")
            found = made if isinstance(made, Preview) else Preview(text=made)
            unsaid = {code: beyond_title(tool, given, code) for code in LANGUAGES}
            return found.below(unsaid) if any(unsaid.values()) else found
        except MusterError as error:
            return unchecked(partial(plain_preview, replace(tool, preview=None), given), error)


def unchecked(plan: Callable[[str], str], error: MusterError) -> Preview:
    """Build the fallback preview for a call whose changes could not be determined. Pure."""

    def text(language: str) -> str:
        reason = translated(error, language)
        return f"{plan(language)}\n{translate('approval-preview-failed', language, reason=reason)}"

    return Preview.of(text)
