"""Has llama.cpp read a fixed prompt prefix once, and keep the result in a file on its host.

The file is restored into a request's slot, unless that would replace a cached history. That is a
copy from the page cache, and it covers an unload, a restart and another client's prompt alike. A
server without `--slot-save-path` still reads ahead, but has only its cache in memory.
A conversation is never saved: llama.cpp cannot delete a file, so it could not be forgotten.

llama.cpp ends an abandoned request only between batches, by default of 2,048 tokens. So whatever
may have to give way is sent in short pieces, each of which extends the one before.
"""

import asyncio
import hashlib
import json
import logging
import os
import re
import time
from collections import defaultdict
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any

import httpx

from agent_app.llm.experts import Expert
from agent_app.routing.llama_cache import END, FAILURES, LlamaCache, Messages
from agent_app.routing.pace import longest_pause
from agent_app.routing.slots import MOST_SLOTS, Prompt, Slots, Urgency
from fleet.base.processes.async_tasks import cancel_all

log = logging.getLogger(__name__)

_TEMPLATE_OPTIONS = ("tools", "chat_template_kwargs")
_PIECE_SECONDS, _LEAST_TOKENS = 0.5, 16
_DRAFT_PIECE = re.compile(r".{40}\S*", re.DOTALL)
# A turn may ask the model several times in a row.
_QUIET_SECONDS = 1.0
# A pool copies a prefix to or from its parts: 200 MB take 16 s at 100 Mbit/s.
_COPY_SECONDS = 20.0


@dataclass
class _Prefix:
    """One prefix on one server. `read` counts its tokens in `file`, or in the slot that has it."""

    messages: Messages
    options: Mapping[str, Any]
    file: str
    tokens: list[int] | None = None
    read: int = 0
    piece: int = _LEAST_TOKENS
    is_ready: bool = False
    has_file: bool = True
    loading: asyncio.Lock = field(default_factory=asyncio.Lock)


class PrefixCache:
    """Prepares llama.cpp servers, on the agent's loop. A failure only makes a request slower.

    `options` are further fields of a request that its chat template reads, such as `tools`.
    """

    def __init__(
        self,
        client: Callable[[], httpx.AsyncClient],
        keys: Mapping[str, str],
        slots: Callable[[Expert], Slots] = lambda _: Slots(),
    ) -> None:
        self._client = client
        self._keys = keys
        self._slots = slots
        self._prefixes: dict[tuple[str, str], _Prefix] = {}
        self._ahead: dict[tuple[str, str], tuple[str, asyncio.Task[None]]] = {}
        self._background = defaultdict[str, asyncio.Lock](asyncio.Lock)
        self._suspect_files: set[str] = set()
        self._last_draft = ""

    def read_ahead(self, expert: Expert, prefix: Messages, **options: Any) -> None:
        """Load the prefix whenever the server is idle, unless it has been given it before."""
        key, content = _key(expert, prefix, options), _digest([prefix, options])
        given, task = self._ahead.get(key, ("", None))
        if expert.llama_cpp and given != content:
            if task:
                task.cancel()
            reading = self._read_ahead(expert, self._prefix(expert, prefix, options))
            self._ahead[key] = content, asyncio.create_task(reading)

    async def restore(self, expert: Expert, prefix: Messages, **options: Any) -> None:
        """Wait until the server holds the prefix."""
        is_busy = True
        try:
            await self.prepare(expert, {"messages": prefix, **options}, prefix, lambda: is_busy)
        finally:
            is_busy = False

    async def prepare(
        self,
        expert: Expert,
        body: Mapping[str, Any],
        prefix: Messages,
        is_busy: Callable[[], bool],
        conversation: str | None = None,
    ) -> dict[str, int]:
        """Wait for a slot that holds the prefix; return the fields that send `body` there.

        The slot is kept while `is_busy`. If cancelled, the next request continues the prefix.
        Without a prefix, this works on any loop.
        """
        if not expert.llama_cpp:
            return {}
        slots, messages = self._slots(expert), body["messages"]
        slots.claim(Urgency.ANSWER, is_busy)
        if "id_slot" in body:
            return {}
        options = {name: body[name] for name in _TEMPLATE_OPTIONS if name in body}
        prompt = Prompt(_lane(messages, options), conversation)
        known = self._prefix(expert, prefix, options) if prefix else None
        if known:
            async with known.loading:  # wait without blocking a second slot
                has_draft = expert.slots == MOST_SLOTS and slots.holds(prompt)
                if len(messages) <= len(prefix) + 1 and not has_draft:
                    prompt = Prompt(prompt.start)
        slot = await self._take(expert, prompt, known, is_busy)
        # llama.cpp swaps a single slot with its cache in memory only if the request names no slot.
        return {} if slot is None or expert.slots == 1 else {"id_slot": slot}

    async def read_draft(
        self, expert: Expert, messages: Messages, text: str, prefix: Messages, conversation: str
    ) -> None:
        """Read the messages up to the end of `text`, which is in the last one, into their slot.

        This gives way to any answer, and takes no slot from another lane.
        """
        before, found, _ = messages[-1]["content"].rpartition(text)
        if not (found and expert.llama_cpp and expert.slots == MOST_SLOTS):
            return
        slots, server = self._slots(expert), self._server(expert)
        known, prompt = self._prefix(expert, prefix, {}), Prompt(_lane(prefix, {}), conversation)

        async def read() -> None:
            last = {**messages[-1], "content": f"{before}{text}{END}"}
            whole = await server.prompt([*messages[:-1], last], {})
            if not (borrowed := slots.borrow(MOST_SLOTS, prompt)):
                return
            slot, held = borrowed
            await self._fill(expert, slot, held, prompt, known)
            start = len(os.path.commonprefix([self._last_draft, whole]))  # noqa: RUF071 - texts
            for piece in draft_pieces(whole, max(start, len(whole) - len(text))):
                await server.read(slot, piece)
                self._last_draft = piece

        try:
            await slots.unless_outranked(Urgency.DRAFT, read)
        except FAILURES as error:
            log.debug("%s did not read a draft (%s).", expert.name, type(error).__name__)

    async def stop(self) -> None:
        await cancel_all(*(task for _, task in self._ahead.values()))

    async def _read_ahead(self, expert: Expert, known: _Prefix) -> None:
        slots, prompt = self._slots(expert), Prompt(_lane(known.messages, known.options))
        load = partial(self._take, expert, prompt, known, lambda: False)
        async with self._background[_root(expert)]:
            while not (known.is_ready or await slots.unless_outranked(Urgency.PREFIX, load)):
                await slots.until_quiet(Urgency.PREFIX, _QUIET_SECONDS)

    async def _take(
        self, expert: Expert, prompt: Prompt, known: _Prefix | None, is_busy: Callable[[], bool]
    ) -> int | None:
        """Get a slot that has what is known of the prompt; None if the server chooses slots."""
        if not expert.slots or expert.slots > MOST_SLOTS:
            if known:  # assume that the server still has what it has read
                held = Prompt(prompt.start, file=known.file) if known.read else None
                await self._fill(expert, 0, held, prompt, known)
            return None
        slot, held = await self._slots(expert).take(expert.slots, prompt, is_busy)
        if held and held.file and held.start != prompt.start:  # keep a half-read prefix
            await self._save(expert, slot, held.file)
        if known:
            await self._fill(expert, slot, held, prompt, known)
        return slot

    async def _save(self, expert: Expert, slot: int, file: str) -> None:
        try:
            await self._server(expert).save(slot, file)
        except FAILURES as error:
            log.warning("%s did not save a prompt (%s).", expert.name, type(error).__name__)

    async def _fill(
        self, expert: Expert, slot: int, held: Prompt | None, prompt: Prompt, known: _Prefix
    ) -> None:
        """Give a slot that has `held` the prompt's prefix, unless it has its history."""
        slots, server = self._slots(expert), self._server(expert)
        is_kept = held is not None and held.start == prompt.start
        has_history = is_kept and prompt.conversation
        try:
            async with known.loading:
                if not known.is_ready:
                    is_begun = bool(is_kept and held and held.file == known.file)
                    await self._load(expert, slot, known, is_begun=is_begun)
                elif known.has_file and not (
                    has_history or await self._restore(server, slot, known.file)
                ):
                    known.is_ready = False
                    await self._load(expert, slot, known, is_begun=False)
        except FAILURES as error:
            log.warning("%s did not read the prompt ahead (%s).", expert.name, type(error).__name__)
        slots.set(slot, prompt)

    async def _load(self, expert: Expert, slot: int, known: _Prefix, *, is_begun: bool) -> None:
        """Read what neither the slot nor the file has of a prefix, and save it."""
        server = self._server(expert)
        if known.tokens is None:
            marked = [*known.messages, {"role": "user", "content": END}]
            known.tokens = await server.tokens(await server.prompt(marked, known.options))
        if not is_begun:
            known.read = await self._restore(server, slot, known.file)
        # All lists of tools share a file, so only the server knows how much of it still fits.
        if is_begun or known.read != len(known.tokens) or known.options:
            lane = _lane(known.messages, known.options)
            self._slots(expert).set(slot, Prompt(lane, file=known.file))
            await _read_in_pieces(server, slot, known, known.tokens)
            known.has_file = await server.save(slot, known.file)
        known.is_ready = True
        self._suspect_files.discard(known.file)

    async def _restore(self, server: LlamaCache, slot: int, file: str) -> int:
        try:
            return 0 if file in self._suspect_files else await server.restore(slot, file)
        except httpx.RemoteProtocolError, httpx.ReadError:
            # llama.cpp aborts at a truncated file, as a power cut leaves it.
            self._suspect_files.add(file)
            raise

    def _server(self, expert: Expert) -> LlamaCache:
        pause = longest_pause(expert)  # a pool that has lost a part may never reply
        seconds = pause and pause + _COPY_SECONDS
        return LlamaCache(self._client(), _root(expert), self._keys.get(expert.name), seconds)

    def _prefix(self, expert: Expert, messages: Messages, options: Mapping[str, Any]) -> _Prefix:
        _, file = key = _key(expert, messages, options)
        known = self._prefixes.get(key)
        if known is None or [[*known.messages], known.options] != [[*messages], options]:
            known = self._prefixes[key] = _Prefix(messages, options, file)
        return known


async def _read_in_pieces(server: LlamaCache, slot: int, known: _Prefix, tokens: list[int]) -> None:
    while True:
        began, upto = time.monotonic(), min(known.read + known.piece, len(tokens))
        await server.read(slot, tokens[:upto])
        known.read = upto
        if upto == len(tokens):
            return
        fitting = int(known.piece * _PIECE_SECONDS / (time.monotonic() - began))
        known.piece = max(_LEAST_TOKENS, min(fitting, 2 * known.piece))


def draft_pieces(prompt: str, start: int) -> Iterator[str]:
    """Ever longer beginnings of a prompt, from a few words after `start` to the whole. Pure."""
    ends = [each.end() for each in _DRAFT_PIECE.finditer(prompt, start)]
    return (prompt[:end] for end in dict.fromkeys([*ends, len(prompt)]))


def _key(expert: Expert, prefix: Messages, options: Mapping[str, Any]) -> tuple[str, str]:
    """The server's root URL, and the file's name.

    llama.cpp deletes no files, so all prefixes with tools share one.
    """
    digest = _digest([expert.model, "tools" if "tools" in options else prefix])
    return _root(expert), f"muster-{digest}.bin"


def _lane(messages: Messages, options: Mapping[str, Any]) -> str:
    return _digest([[*messages[:1]], bool(options.get("tools"))])


def _root(expert: Expert) -> str:
    return expert.health_url.removesuffix("/health")


def _digest(value: object) -> str:
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()[:16]
