"""Has llama.cpp read a fixed prompt prefix once, and keep the result in a file on its host.

The file is restored into a request's slot, unless that would replace a cached history. That is a
copy from the page cache, and it covers an unload, a restart and another client's prompt alike. A
server without `--slot-save-path` still reads ahead, but has only its cache in memory.
"""

import asyncio
import hashlib
import json
import logging
from collections.abc import Callable, Mapping, Sequence
from typing import Any

import httpx

from agent_app.llm.experts import Expert
from agent_app.llm.json_requests import headers_for
from agent_app.routing.slots import MOST_SLOTS, Prompt, Slots

log = logging.getLogger(__name__)

Messages = Sequence[Mapping[str, str]]
_TEMPLATE_OPTIONS = ("tools", "chat_template_kwargs")
_MARK = "[end of the prefix]"
# A restore may have to load the model, and a Core 2 reads about one token a second.
_SECONDS = 2 * 3600.0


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
        self._ahead: dict[tuple[str, str], asyncio.Task[None]] = {}
        self._loads: dict[tuple[str, str], asyncio.Task[None]] = {}
        self._contents: dict[tuple[str, str], Mapping[str, Any] | None] = {}
        self._without_files: set[tuple[str, str]] = set()
        self._suspect_files: set[str] = set()

    def read_ahead(self, expert: Expert, prefix: Messages, **options: Any) -> None:
        """Start to load the prefix, unless this server has been given it before."""
        key = _key(expert, prefix, options)
        if expert.llama_cpp and key not in self._ahead and key not in self._loads:
            self._ahead[key] = asyncio.create_task(self.restore(expert, prefix, **options))

    async def restore(self, expert: Expert, prefix: Messages, **options: Any) -> None:
        """Wait until the server holds the prefix. If cancelled, the server still reads on."""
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

        The slot is kept while `is_busy`. Without a prefix, this works on any loop.
        """
        if not expert.llama_cpp or "id_slot" in body:
            return {}
        options = {name: body[name] for name in _TEMPLATE_OPTIONS if name in body}
        key, messages = _key(expert, prefix, options), body["messages"]
        has_history = len(messages) > len(prefix) + 1
        prompt = Prompt(_digest(messages[:1]), None if prefix and not has_history else conversation)
        load: asyncio.Task[None] | None = None
        slot, is_cached = None, key in self._loads
        await self._loaded(key)  # without blocking a second slot
        if expert.slots and expert.slots <= MOST_SLOTS:
            slot, held = await self._slots(expert).take(
                expert.slots, prompt, lambda: is_busy() or not (load is None or load.done())
            )
            is_cached = held is not None and held.start == prompt.start
            await self._loaded(key)
        if prefix and not (has_history and is_cached) and key not in self._without_files:
            load = asyncio.create_task(self._load(expert, prefix, slot or 0, options))
            self._loads[key] = load
            await asyncio.shield(load)
        return {} if slot is None else {"id_slot": slot}

    async def stop(self) -> None:
        tasks = [*self._ahead.values(), *self._loads.values()]
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    async def _loaded(self, key: tuple[str, str]) -> None:
        """Wait while the server loads this prefix for another request."""
        while (load := self._loads.get(key)) and not load.done():
            await asyncio.wait([load])

    async def _load(
        self, expert: Expert, prefix: Messages, slot: int, options: Mapping[str, Any]
    ) -> None:
        root, name = key = _key(expert, prefix, options)
        headers = headers_for(self._keys.get(expert.name))
        content = {"prefix": prefix, **options} if options else None

        async def post(path: str, **body: Any) -> httpx.Response:
            timeout = httpx.Timeout(5.0, read=_SECONDS, pool=None)
            return await self._client().post(
                f"{root}/{path}", json=body, headers=headers, timeout=timeout
            )

        try:
            if name not in self._suspect_files:
                try:
                    restored = await post(f"slots/{slot}?action=restore", filename=name)
                    if restored.is_success and self._contents.get(key) == content:
                        return
                except (httpx.RemoteProtocolError, httpx.ReadError):
                    # llama.cpp aborts at a truncated file, as a power cut leaves it.
                    self._suspect_files.add(name)
                    raise
            marked = [*prefix, {"role": "user", "content": _MARK}]
            whole = (
                (await post("apply-template", messages=marked, **options)).raise_for_status().json()
            )
            # Recurrent models cannot take a token back, so read only what every prompt starts with.
            prompt = str(whole["prompt"]).partition(_MARK)[0].rstrip(" ")
            (await post("completion", prompt=prompt, n_predict=1, id_slot=slot)).raise_for_status()
            if not (await post(f"slots/{slot}?action=save", filename=name)).is_success:
                self._without_files.add(key)
            self._contents[key] = content
            self._suspect_files.discard(name)
        except (httpx.HTTPError, ValueError, LookupError, TypeError) as error:
            log.warning("%s did not read the prompt ahead (%s).", expert.name, type(error).__name__)


def _key(expert: Expert, prefix: Messages, options: Mapping[str, Any]) -> tuple[str, str]:
    """The server's root URL, and the file's name.

    Tools can change with every turn, and llama.cpp deletes no files, so their prompts share one.
    """
    digest = _digest([expert.model, "tools" if prefix and "tools" in options else prefix])
    return expert.health_url.removesuffix("/health"), f"muster-{digest}.bin"


def _digest(value: object) -> str:
    return hashlib.sha256(json.dumps(value).encode()).hexdigest()[:16]
