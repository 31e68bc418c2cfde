"""The agent's shared services, created once and injected where needed.

All services run on the agent's event loop; the web server's thread uses `on_main`.
"""

import asyncio
from collections.abc import Awaitable, Callable, Coroutine
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import cached_property
from typing import Any

from agent_app.approvals.gate import Gate
from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.conversations import Conversations
from agent_app.conversation.machine_names import MachineNames
from agent_app.events import Hub
from agent_app.intents.matcher import Matcher
from agent_app.lists.store import Lists
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.pipeline.builder import PipelineBuilder
from agent_app.reminders.book import Reminders
from agent_app.routing.router import Router
from agent_app.runs.watched_runs import RunWatcher
from agent_app.speech.engines import SpeechEngines
from agent_app.storage.debug import DebugRecord
from agent_app.storage.store import Store
from agent_app.tools.backups import KitGrants
from agent_app.tools.drawer.store import Drawer
from agent_app.tools.intercom import Speakers
from agent_app.tools.snapshot_loader import SnapshotLoader
from agent_app.tools.undo_household import household_journal
from agent_app.undo.journal import Journal
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from fleet.home.keys import Keyring
from fleet.home.settings import Settings


@dataclass(frozen=True)
class Services:
    """The agent's shared services. `loop` is the event loop that they run on."""

    settings: Settings
    loop: asyncio.AbstractEventLoop
    store: Store
    hub: Hub
    api: MusterApi
    prefect: AsyncPrefect
    approval_queue: ApprovalQueue
    gate: Gate
    log: ConversationLog
    memory: Memory
    snapshots: Snapshots
    router: Router
    matcher: Matcher
    watcher: RunWatcher
    debug: DebugRecord
    conversations: Conversations
    pipelines: PipelineBuilder
    machine_names: MachineNames
    speech: SpeechEngines
    reminders: Reminders
    lists: Lists
    drawer: Drawer
    speakers: Speakers = field(default_factory=dict)
    chimes: dict[str, Callable[[], None]] = field(default_factory=dict)
    """For each connected room, a function that plays a sound there at once."""
    kit_grants: KitGrants = field(default_factory=KitGrants)
    started_at: datetime = field(default_factory=lambda: datetime.now(UTC))

    @cached_property
    def journal(self) -> Journal:
        return household_journal(self.reminders, self.memory, Keyring(self.settings))

    @cached_property
    def snapshot_loader(self) -> SnapshotLoader:
        keys = Keyring(self.settings)
        return SnapshotLoader(self.snapshots, keys, self.hub, self.conversations.tell)

    async def stop(self, conversation: str, *, by: str) -> None:
        """Interrupt a conversation's answer and deny approvals whose previews are pending."""
        await self.conversations.interrupt(conversation)
        await self.approval_queue.deny_unprepared(conversation, by=by)

    def on_main[T](self, work: Coroutine[Any, Any, T]) -> Awaitable[T]:
        """Run `work` on the agent's loop, from any loop.

        If the caller is cancelled, even before it awaits the result, the work still finishes.
        """
        if asyncio.get_running_loop() is self.loop:
            return work
        future = asyncio.run_coroutine_threadsafe(work, self.loop)
        return asyncio.shield(asyncio.wrap_future(future))
