"""A small agent behind the real web server: real parts throughout, with three tools to call and
a session that answers at once instead of a language model.
"""

import asyncio
import hashlib
import secrets
import threading
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager
from datetime import datetime
from pathlib import Path
from typing import Any, cast
from unittest.mock import patch

import httpx

from agent_app import web_server
from agent_app.approvals.gate import Gate
from agent_app.approvals.policy import Policy
from agent_app.approvals.queue import ApprovalQueue
from agent_app.approvals.runner import ApprovalRunner
from agent_app.approvals.tool import Arguments, Tool
from agent_app.conversation.conversations import Conversations
from agent_app.conversation.turns import Turn
from agent_app.events import Hub
from agent_app.intents.matcher import Matcher
from agent_app.lists.store import Lists
from agent_app.memory.conversation import ConversationLog
from agent_app.memory.embedder import LazyEmbedder
from agent_app.memory.facts import Memory
from agent_app.memory.snapshots import Snapshots
from agent_app.records import Caller, ToolResult
from agent_app.reminders.book import Reminders
from agent_app.routing.router import Router
from agent_app.runs.watched_runs import RunWatcher
from agent_app.services import Services
from agent_app.speech.engines import SpeechEngines
from agent_app.storage.debug import DebugRecord
from agent_app.storage.store import Store
from agent_app.tools.drawer.store import Drawer
from agent_app.web_server import WebServer
from catalogue.operation import Risk
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from fleet.home.settings import Settings
from standalone.base.redaction import Redactor
from tests.conftest import free_port

DIFF = "--- before\n+++ after\n@@ -1 +1 @@\n-muster_motd: old\n+muster_motd: new"


def digest(key: str) -> str:
    return hashlib.sha256(key.encode()).hexdigest()


class Tools:
    """Three tools: one reads, one changes something, one destroys something."""

    def __init__(self) -> None:
        self.ran: list[str] = []

    def all(self) -> list[Tool]:
        machine = {"machine": {"type": "string", "minLength": 1, "maxLength": 63}}
        schema: dict[str, Any] = {
            "type": "object",
            "properties": machine,
            "required": ["machine"],
            "additionalProperties": False,
        }
        return [
            Tool("look", "Say how a machine is.", schema, self._look),
            Tool(
                "change",
                "Change a machine.",
                schema,
                self._act("changed"),
                risk=lambda _: Risk.WRITE,
                preview=self._preview,
            ),
            Tool(
                "wipe",
                "Wipe a machine.",
                schema,
                self._act("wiped"),
                risk=lambda _: Risk.DESTRUCTIVE,
                challenge=lambda given: given["machine"],
            ),
        ]

    async def _look(self, given: Arguments, caller: Caller) -> ToolResult:
        return ToolResult(ok=True, text=f"{given['machine']} is ready.", untrusted=True)

    async def _preview(self, given: Arguments) -> str:
        return DIFF

    def _act(self, verb: str) -> Any:
        async def act(given: Arguments, caller: Caller) -> ToolResult:
            self.ran.append(f"{verb} {given['machine']}")
            return ToolResult(ok=True, text=f"{given['machine']} is {verb}.")

        return act


class QuickSession:
    """Answers in three pieces; `change NAME` and `wipe NAME` call the tool of that name, and
    `remind NAME` asks for the same as before.
    """

    def __init__(self, conversation: str, stage: WebStage) -> None:
        self._conversation = conversation
        self._stage = stage

    async def answer(self, turn: Turn) -> None:
        verb, _, rest = turn.text.partition(" ")
        if verb in self._stage.gate.tools:
            result = await self._stage.gate.call(verb, {"machine": rest}, turn.caller)
            pieces = [result.text]
        elif verb == "flood":
            pieces = ["x" * 200] * int(rest)
        elif verb == "remind":
            waiting = await self._stage.approval_queue.open()
            named = next(each for each in waiting if each.arguments == {"machine": rest})
            turn.meta |= {"again": True, "approval": named.id}
            pieces = ["It still waits."]
        elif verb == "wait":
            await self._stage.released.wait()
            pieces = ["At last."]
        else:
            pieces = ["You said: ", turn.text, "."]
        for piece in pieces:
            turn.parts.append(piece)
            self._stage.hub.publish("delta", turn.conversation, turn=turn.id, text=piece)

    async def interrupt(self) -> None:
        self._stage.released.set()

    async def close(self) -> None: ...


class WebStage:
    """The agent's parts on an event loop of their own, as the agent's process has them."""

    def __init__(self, settings: Settings, key: str) -> None:
        self.settings = settings
        self.key = key
        self.tools = Tools()
        self._loop = asyncio.new_event_loop()
        self._thread = threading.Thread(target=self._loop.run_forever, name="agent")

    @property
    def url(self) -> str:
        return self.settings.agent_url

    def do[T](self, work: Coroutine[Any, Any, T], seconds: float = 20.0) -> T:
        """Await something on the agent's loop, from the test."""
        return asyncio.run_coroutine_threadsafe(work, self._loop).result(seconds)

    def client(self, *, key: str | None = "", **headers: str) -> httpx.Client:
        """An HTTP client with the right key, another one, or none."""
        sent = self.key if key == "" else key
        if sent is not None:
            headers["Authorization"] = f"Bearer {sent}"
        return httpx.Client(base_url=self.url, headers=headers, trust_env=False, timeout=20)

    def sign_in_link(self) -> str:
        """A link that signs a browser in, once."""
        with self.client() as client:
            return client.post("/api/sign-in-links").raise_for_status().json()["url"]

    def start(self) -> None:
        self._thread.start()
        try:
            self.do(self._assemble(), 120.0)
            self.server = WebServer(self.services)
            self.server.start()
        except BaseException:
            self.stop()
            raise

    def stop(self) -> None:
        if hasattr(self, "server"):
            self.server.stop()
        if hasattr(self, "services"):
            self.do(self._take_down())
        self._loop.call_soon_threadsafe(self._loop.stop)
        self._thread.join(10)
        self._loop.close()

    async def _assemble(self) -> None:
        settings, redact = self.settings, Redactor()
        self.released = asyncio.Event()
        self.store = Store(settings.agent_dir / "agent.db")
        self.hub = Hub(redact)
        self.approval_queue = ApprovalQueue(self.store, self.hub, settings, redact=redact)
        self.debug = DebugRecord(self.store, settings.agent_dir / "debug", redact, hub=self.hub)
        self.gate = Gate(
            self.tools.all(),
            Policy(),
            self.approval_queue,
            self.store,
            self.hub,
            settings,
            self.debug,
        )
        self.log = ConversationLog(self.store)

        async def open_session(conversation: str) -> QuickSession:
            return QuickSession(conversation, self)

        self.conversations = Conversations(self.hub, self.log, open_session)
        self.runner = ApprovalRunner(self.gate, self.approval_queue, self.conversations.tell)
        await self.runner.start()
        embedder = LazyEmbedder("off", settings.cache_dir, settings.agent_dir)
        self.memory = Memory(self.store, embedder, settings.agent_dir / "memory")
        await self.memory.start()
        self.services = self._services()
        await self.services.journal.start()

    def _services(self) -> Services:
        settings = self.settings
        prefect = AsyncPrefect(settings)
        return Services(
            settings=settings,
            loop=self._loop,
            store=self.store,
            hub=self.hub,
            api=MusterApi(settings),
            prefect=prefect,
            approval_queue=self.approval_queue,
            gate=self.gate,
            log=self.log,
            memory=self.memory,
            snapshots=Snapshots(
                self.store,
                settings.agent_dir / "snapshots",
                open_approvals=self.approval_queue.open,
                loaded=self.memory.reload,
            ),
            router=Router(settings, self.hub),
            matcher=Matcher.load(),
            watcher=RunWatcher(self.store, self.hub, prefect, self.conversations.tell, settings),
            debug=self.debug,
            conversations=self.conversations,
            speech=SpeechEngines(settings),
            lists=Lists(self.store, self.hub),
            reminders=Reminders(self.store, self.hub, lambda: datetime.now(settings.zone)),
            drawer=Drawer(self.store, self.memory.embedder, settings),
            # Only voice calls use these, and their tests run the whole agent.
            pipelines=cast("Any", None),
            machine_names=cast("Any", None),
        )

    async def _take_down(self) -> None:
        await self.runner.stop()
        self.services.speech.close()
        await self.conversations.close()
        await self.gate.close(1.0)
        await self.memory.close()
        await self.services.router.stop()
        await self.services.api.close()
        await self.services.prefect.close()
        self.debug.close()
        self.store.close()


@contextmanager
def web_stage(home: Path, **changes: Any) -> Iterator[WebStage]:
    """A running agent with one key, on a free port, unless `changes` of its settings say else."""
    key = secrets.token_urlsafe(32)
    values = {
        "home": home,
        "agent_port": free_port(),
        "agent_keys": (digest(key),),
        "api_port": free_port(),
        "prefect_port": free_port(),
        "local_expert": False,
    }
    stage = WebStage(Settings(**(values | changes)), key)
    # A test that reads slowly on purpose is not gone.
    with patch.object(web_server, "_SOCKET_PING_SECONDS", 600.0):
        stage.start()
    try:
        yield stage
    finally:
        stage.stop()
