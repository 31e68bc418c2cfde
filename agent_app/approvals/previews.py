"""Generates previews of what a call would change while its approval is pending."""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine, Mapping
from dataclasses import dataclass
from typing import Any, Protocol, TypeVar

from agent_app.approvals.canonical import canonical
from agent_app.approvals.queue import PREVIEW_SECONDS, ApprovalQueue
from agent_app.approvals.validation import truncated
from agent_app.errors import translated
from agent_app.models import Approval, ApprovalState, Preview
from agent_app.plain_text import written_out
from agent_app.tools.model import Arguments, Tool
from fleet.errors import MusterError
from fleet.messages import translate

T = TypeVar("T")


class Limited(Protocol):
    """Awaits work with a timeout in seconds. Raises MusterError."""

    def __call__(
        self, work: Awaitable[T], seconds: float, what: str, remedy: str
    ) -> Coroutine[Any, Any, T]: ...


@dataclass
class Previews:
    """Makes the previews of open approvals, one task each.

    `tools` is the gate's live mapping of tools. `begin` starts a task that outlives its caller.
    """

    tools: Mapping[str, Tool]
    approval_queue: ApprovalQueue
    begin: Callable[[Coroutine[Any, Any, None]], "asyncio.Task[None]"]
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
        finally:
            self._making.pop(approval.id, None)

    def _shown(self, text: str) -> str:
        return truncated(self.redact(text), self.longest)

    async def _made(self, tool: Tool, approval: Approval) -> Preview:
        given = approval.arguments
        try:
            if tool.preview is None:
                return Preview(text=plan_of(given))
            made = await self.limited(tool.preview(given), PREVIEW_SECONDS, "The preview", "")
            found = made if isinstance(made, Preview) else Preview(text=made)
            unsaid = plan_of(given, approval.title)
            return found.below(unsaid) if unsaid else found
        except MusterError as error:
            return unchecked(plan_of(given), error)


def unchecked(plan: str, error: MusterError) -> Preview:
    """Build the fallback preview for a call whose changes could not be determined. Pure."""

    def text(language: str) -> str:
        reason = translated(error, language)
        return f"{plan}\n{translate('approval-preview-failed', language, reason=reason)}"

    return Preview.of(text)


def plan_of(given: Arguments, title: str = "") -> str:
    """List the arguments that the title does not show in full, one per line. Omits options that are
    off, and a machine's id if its name is present.
    """
    hidden = {"digest", "machine_id"} if "machine" in given else {"digest"}
    shown = {name: value for name, value in given.items() if name not in hidden}
    return "\n".join(
        f"{name.replace('_', ' ')}: {_short(value)}"
        for name, value in shown.items()
        if not (value is False or (isinstance(value, str) and written_out(value) in title))
    )


def _short(value: Any) -> str:
    text = value if isinstance(value, str) else canonical({"v": value})[5:-1]
    return truncated(written_out(text), 2_000)
