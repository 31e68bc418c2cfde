"""Conversations: each has its own pipeline, and answers its turns in the order of `TurnQueue`.

`say` is the only entry point for typed, spoken and API messages. A message is committed before it
is answered, and the answer is committed before the turn ends.
"""

import asyncio
import logging
from collections import OrderedDict
from collections.abc import AsyncIterator, Awaitable, Callable
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any, Protocol

from agent_app.conversation.turn_queue import TurnQueue
from agent_app.conversation.turns import UNEXPECTED_ERROR, Turn, fold_details
from agent_app.conversation.unanswered import empty_answer_text
from agent_app.errors import translated
from agent_app.events import Hub
from agent_app.llm.experts import mention
from agent_app.memory.conversation import ConversationLog
from agent_app.records import Message, Origin, Reach, Role
from agent_app.stop_words import is_stop
from fleet.base.plain_text import one_line
from fleet.home.keys import KeyRole
from standalone.base.errors import InvalidRequest, MusterError
from standalone.base.redaction import Redactor

MAIN = "main"
CONTINUES = "continues"
"""In the meta of a turn that Muster began: what the model reads in place of a user's message."""
LONGEST_TEXT = 20_000
_LIVE_SESSIONS = 16
_WAITING_TURNS = 50
_RECENT_MESSAGES = 200
TURN_SECONDS = 900.0
RESTARTED = "I was restarted before I had answered “{said}”. Say it again if you still want it."
_QUOTED = 80

log = logging.getLogger(__name__)


class Session(Protocol):
    """A running pipeline of one conversation."""

    async def answer(self, turn: Turn) -> None:
        """Put a turn through the pipeline; returns when `turn.answered` is set."""
        ...

    async def interrupt(self) -> None:
        """Stop the current answer."""
        ...

    async def speak(self, text: str) -> None:
        """Say a text that has not passed the pipeline, in a voice call."""
        ...

    async def close(self) -> None: ...


class DraftReader(Protocol):
    """Prepares for messages that are being typed."""

    def read(self, draft: Turn) -> None: ...

    async def drop(self) -> None: ...


@dataclass(eq=False)
class Conversations:
    """All conversations of this agent; used on its event loop only.

    `open_session` starts a conversation's pipeline. Beyond sixteen, the least recently used
    pipelines are closed and start again from stored messages when needed. `prefetch` starts
    read-only lookups for a turn while its message is being committed. `after_turn` does background
    work, which the conversation's next turn cancels. A bare "stop" is answered by `dismiss` if
    something rings, or else by `answer_stop`; if both return None, it is an ordinary turn. A turn
    that `is_command` does not wait for an older one that is with a model. `redact` masks
    errors; all else is stored as said.
    """

    hub: Hub
    conversation_log: ConversationLog
    open_session: Callable[[str], Awaitable[Session]]
    prefetch: Callable[[Turn], object] | None = None
    after_turn: Callable[[Turn], Awaitable[None]] | None = None
    save_thread: Callable[[str], Awaitable[None]] | None = None
    answer_stop: Callable[[Turn], Awaitable[str | None]] | None = None
    dismiss: Callable[[Turn], Awaitable[str | None]] | None = None
    drafts: DraftReader | None = None
    is_command: Callable[[Turn], Awaitable[bool]] | None = None
    redact: Callable[[str], str] = field(default_factory=Redactor)

    def __post_init__(self) -> None:
        self._background: dict[str, asyncio.Task[None]] = {}
        self._sessions: OrderedDict[str, Session] = OrderedDict()
        self._attached: dict[str, Session] = {}
        self._attached_tasks: set[asyncio.Task[Any]] = set()
        self._answering: dict[str, Session] = {}  # by turn
        self._queues: dict[str, TurnQueue] = {}
        self._workers: dict[str, asyncio.Task[None]] = {}

    async def report_interrupted_turns(self) -> None:
        """Report the turns that an earlier process left without an answer."""
        for said in await self.conversation_log.unanswered():
            text = RESTARTED.format(said=one_line(said.text, _QUOTED))
            await self._store(said.conversation, said.turn, Role.ASSISTANT, text, {"error": text})

    async def warm_up(self) -> None:
        """Start the main conversation's pipeline early, so the first message is not delayed."""
        await self._session(MAIN)

    @asynccontextmanager
    async def attach(self, conversation: str, session: Session) -> AsyncIterator[None]:
        """Route the conversation's turns to `session`, the pipeline of a voice call.

        Exiting the context waits for the current turn. `close` cancels the calling task.
        """
        if task := asyncio.current_task():
            self._attached_tasks.add(task)
            task.add_done_callback(self._attached_tasks.discard)
        self._attached[conversation] = session
        try:
            yield
        finally:
            if self._attached.get(conversation) is session:
                del self._attached[conversation]
            for turn in self._running(conversation):
                if self._answering.get(turn.id) is session:
                    await turn.answered.wait()

    async def say(
        self,
        conversation: str,
        text: str,
        *,
        requester: str,
        role: KeyRole = KeyRole.VIEWER,
        outside: bool = False,
        origin: Origin = Origin.CHAT,
        read_back: frozenset[str] | None = None,
    ) -> str:
        """Start a turn for a user message and return its id. The answer arrives as hub events.

        A bare "stop" first ends the running answer, and drops the turns that wait.
        Raises InvalidRequest for an empty or overlong text, or if too many turns wait.
        """
        text = text.strip()
        if not text:
            raise InvalidRequest("The message is empty.", remedy="Enter some text.")
        if len(text) > LONGEST_TEXT:
            raise InvalidRequest(
                f"This text has {len(text)} characters; the limit is {LONGEST_TEXT}.",
                remedy="Send the part that matters, or attach it as a file.",
            )
        if is_stop(text):
            await self._drop_turns(conversation)
        waiting = [each for each in self._waiting(conversation) if not each.answered.is_set()]
        if len(waiting) >= _WAITING_TURNS:
            raise InvalidRequest(
                f"{_WAITING_TURNS} messages are already queued in this conversation.",
                remedy="Wait for their answers.",
            )
        running = self._running(conversation)
        if any(each.is_answered_by and each.is_answered_by(text) for each in running):
            await self.interrupt(conversation)
        if self.drafts:
            await self.drafts.drop()
        turn = Turn(conversation, text, requester, origin, role=role, read_back=read_back)
        # A misspelt name, or that of a server that has left, also keeps the turn in the house.
        turn.reach = Reach(outside=outside, model=mention(text), is_spoken=origin is Origin.VOICE)
        # We do not know what a program has read before it speaks.
        turn.tainted = origin is Origin.MCP
        committing = asyncio.ensure_future(
            self._store(conversation, turn.id, Role.USER, text, {"requester": requester})
        )
        if self.prefetch is not None and conversation not in self._workers:
            self.prefetch(turn)
        turn.message_id = (await committing).id
        if turn.lookups is not None and conversation in self._workers:
            turn.lookups = None  # another turn came first, so the lookups are stale
        self._enqueue(turn)
        return turn.id

    async def draft(self, conversation: str, text: str, *, role: KeyRole, outside: bool) -> None:
        """Prepare for a message that is still being typed, unless a turn needs the CPU."""
        if self.drafts and not self._workers and len(text) <= LONGEST_TEXT:
            reach = Reach(outside=outside, model=mention(text))
            self.drafts.read(Turn(conversation, text, "", role=role, reach=reach))

    async def resume(self, turn: Turn) -> None:
        """Answer a turn that no user began, once for the `key` in its meta; wait for its end."""
        if not await self._is_posted(turn.conversation, turn.meta["key"]):
            self._enqueue(turn)
            await asyncio.wait([self._workers[turn.conversation]])

    def _enqueue(self, turn: Turn) -> None:
        if turn.conversation not in self._workers:
            self._queues[turn.conversation] = TurnQueue(self._run, self._may_overtake)
            self._workers[turn.conversation] = asyncio.create_task(self._work(turn.conversation))
        self._queues[turn.conversation].add(turn)

    def model_asked(self, conversation: str) -> None:
        """Let commands overtake the running turn. A tool's request is `CONVERSATION/PURPOSE`."""
        if queue := self._queues.get(conversation.partition("/")[0]):
            queue.model_asked()

    async def _may_overtake(self, turn: Turn) -> bool:
        if not self.is_command or turn.answered.is_set() or CONTINUES in turn.meta:
            return False
        try:
            return await self.is_command(turn)
        except Exception:  # the turn reports it when it runs
            log.debug("a waiting turn could not be read", exc_info=True)
            return False

    def _waiting(self, conversation: str) -> list[Turn]:
        return [*self._queues[conversation].waiting] if conversation in self._queues else []

    def _running(self, conversation: str) -> list[Turn]:
        return [*self._queues[conversation].running] if conversation in self._queues else []

    async def _is_posted(self, conversation: str, key: str) -> bool:
        latest = await self.conversation_log.messages(conversation, limit=_RECENT_MESSAGES)
        return any(message.meta.get("key") == key for message in latest)

    async def tell(self, conversation: str, text: str, meta: dict[str, Any] | None = None) -> None:
        """Post a notice: progress, a run's end, an approval's outcome.

        A message with a `key` in its meta is posted once, even if it is repeated after a crash.
        """
        key = (meta or {}).get("key")
        if key is not None and await self._is_posted(conversation, key):
            return
        await self._store(conversation, "", Role.NOTICE, text, meta or {})

    async def interrupt(self, conversation: str) -> None:
        """Stop the current answer and speech. Tools that have started continue."""
        turns = [each for each in self._running(conversation) if not each.answered.is_set()]
        answering = (self._answering.get(each.id) for each in turns)
        for session in {*answering, self._attached.get(conversation)}:
            if session is not None:
                await session.interrupt()
        for turn in turns:
            _abandon(turn)

    async def _drop_turns(self, conversation: str) -> None:
        for turn in self._waiting(conversation):
            if not is_stop(turn.text):  # it may deny an approval
                _abandon(turn)
        if not any(is_stop(each.text) for each in self._running(conversation)):
            await self.interrupt(conversation)

    async def close(self) -> None:
        """Stop all pipelines. Their messages remain in the conversation log."""
        tasks = [*self._workers.values(), *self._background.values(), *self._attached_tasks]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)
        if self.drafts:
            await self.drafts.drop()
        for session in self._sessions.values():
            await session.close()
        self._sessions.clear()

    async def _work(self, conversation: str) -> None:
        queue = self._queues[conversation]
        while queue.waiting:  # a turn may arrive just as the work ends
            await queue.work()
        del self._queues[conversation], self._workers[conversation]

    async def _run(self, turn: Turn) -> None:
        await self._cancel_background(turn.conversation)
        self.hub.publish("turn-start", turn.conversation, turn=turn.id, text=turn.text)
        try:
            async with asyncio.timeout(TURN_SECONDS):
                await self._answer(turn)
        except MusterError as error:
            turn.error = str(translated(error, turn.language))
        except TimeoutError:
            turn.error = f"No answer within {TURN_SECONDS:.0f} s."
            _abandon(turn)  # its session has stopped the model
        except Exception:
            log.exception("a turn failed")
            turn.error = UNEXPECTED_ERROR
        finally:
            turn.answered.set()
            self._answering.pop(turn.id, None)
        turn.error = turn.error and self.redact(turn.error)
        await self._store_answer(turn)
        ok = turn.error is None and not turn.failed
        self.hub.publish("turn-end", turn.conversation, turn=turn.id, ok=ok, error=turn.error)
        if self.after_turn is not None and self._running(turn.conversation) == [turn]:
            task = asyncio.create_task(self._run_background(self.after_turn, turn))
            self._background[turn.conversation] = task

    async def _answer(self, turn: Turn) -> None:
        if turn.answered.is_set():
            return
        if self.answer_stop and is_stop(turn.text):
            reply = await self.answer_stop(turn)
            if self.dismiss:
                reply = await self.dismiss(turn) or reply
            if reply:
                turn.parts, turn.meta["intent"] = [reply], "stop"
                self.hub.publish("delta", turn.conversation, turn=turn.id, text=reply)
                if call := self._attached.get(turn.conversation):
                    await call.speak(reply)
                return
        if self._running(turn.conversation)[0] is not turn:
            await self._answer_aside(turn)
            return
        session = self._answering[turn.id] = await self._session(turn.conversation)
        await session.answer(turn)

    async def _answer_aside(self, turn: Turn) -> None:
        """Answer in a pipeline of the turn's own, since the conversation's is busy."""
        session = self._answering[turn.id] = await self.open_session(turn.conversation)
        try:
            await session.answer(turn)
        finally:
            await session.close()
        call = self._attached.get(turn.conversation)
        if call and turn.answer and "approval" not in turn.meta:  # a call reads those back itself
            await call.speak(turn.answer)

    async def _store_answer(self, turn: Turn) -> None:
        """Commit the answer. If that fails, this turn fails but later ones may succeed."""
        text = turn.answer or turn.error or empty_answer_text(turn)
        if turn.answer and turn.error:
            text = f"{turn.answer}\n\n{turn.error}"
        meta = turn.meta | ({"error": turn.error} if turn.error else {})
        meta.pop(CONTINUES, None)
        if turn.tainted:
            meta["untrusted"] = True
        saving = [self.save_thread(turn.conversation)] if self.save_thread else []
        storing = self._store(turn.conversation, turn.id, Role.ASSISTANT, text, meta)
        try:
            await asyncio.gather(*saving, storing)  # in this order, they share one commit
        except Exception:
            log.exception("an answer could not be stored")
            turn.error = (
                "The answer could not be stored in the agent's database. Check whether its disk is "
                "full; the agent's log says more."
            )

    async def _run_background(
        self, after_turn: Callable[[Turn], Awaitable[None]], turn: Turn
    ) -> None:
        try:
            await after_turn(turn)
        except MusterError as error:
            log.info("after a turn: %s", error)
        except Exception:
            log.exception("background work after a turn failed")
        finally:
            self._background.pop(turn.conversation, None)

    async def _cancel_background(self, conversation: str) -> None:
        """Cancel the previous turn's background work, to free the model server."""
        if task := self._background.get(conversation):
            task.cancel()
            await asyncio.gather(task, return_exceptions=True)

    async def _session(self, conversation: str) -> Session:
        if conversation in self._attached:
            return self._attached[conversation]
        session = self._sessions.get(conversation)
        if session is None:
            session = await self.open_session(conversation)
            self._sessions[conversation] = session
        self._sessions.move_to_end(conversation)
        while len(self._sessions) > _LIVE_SESSIONS:
            idle = next((c for c in self._sessions if c not in self._workers), None)
            if idle is None:
                break
            await self._sessions.pop(idle).close()
        return session

    async def _store(
        self, conversation: str, turn: str, role: Role, text: str, meta: dict[str, Any]
    ) -> Message:
        if role is not Role.USER:
            text, meta = fold_details(text, meta)
        message = await self.conversation_log.append(conversation, turn, role, text, meta)
        self.hub.publish("message", conversation, **message.model_dump(mode="json"))
        return message


def _abandon(turn: Turn) -> None:
    turn.meta["interrupted"] = True
    turn.answered.set()
