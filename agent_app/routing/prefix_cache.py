"""Has llama.cpp read a fixed prompt prefix once, and keep the result in a file on its host.

The file is restored before every request. That is a copy from the page cache, and it covers an
unload, a restart and another client's prompt alike. A server without `--slot-save-path` still
reads ahead, but has only its cache in memory.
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

log = logging.getLogger(__name__)

Messages = Sequence[Mapping[str, str]]
# llama.cpp gives other requests the last slot first.
_SLOT = 0
_MARK = "[end of the prefix]"
# A restore may have to load the model, and a Core 2 reads about one token a second.
_SECONDS = 2 * 3600.0


class PrefixCache:
    """Prepares llama.cpp servers, on the agent's loop. A failure only makes a request slower.

    `options` are further fields of a request that its chat template reads, such as `tools`.
    """

    def __init__(self, client: Callable[[], httpx.AsyncClient], keys: Mapping[str, str]) -> None:
        self._client = client
        self._keys = keys
        self._tasks: dict[tuple[str, str], asyncio.Task[None]] = {}
        self._without_files: set[tuple[str, str]] = set()
        self._suspect_files: set[str] = set()

    def read_ahead(self, expert: Expert, prefix: Messages, **options: Any) -> None:
        """Start to load the prefix, unless this server has been given it before."""
        key = _key(expert, [*prefix, *options.values()])
        if expert.llama_cpp and key not in self._tasks:
            self._tasks[key] = asyncio.create_task(self._load(expert, prefix, key, **options))

    async def restore(self, expert: Expert, prefix: Messages, **options: Any) -> None:
        """Wait until the server holds the prefix. If cancelled, the server still reads on."""
        key = _key(expert, [*prefix, *options.values()])
        if not expert.llama_cpp or key in self._without_files:
            return
        if key in self._tasks and self._tasks[key].done():
            del self._tasks[key]
        self.read_ahead(expert, prefix, **options)
        await asyncio.shield(self._tasks[key])

    async def stop(self) -> None:
        for task in self._tasks.values():
            task.cancel()
        await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def _load(
        self, expert: Expert, prefix: Messages, key: tuple[str, str], **options: Any
    ) -> None:
        (root, name), headers = key, headers_for(self._keys.get(expert.name))

        async def post(path: str, **body: Any) -> httpx.Response:
            timeout = httpx.Timeout(5.0, read=_SECONDS, pool=None)
            return await self._client().post(
                f"{root}/{path}", json=body, headers=headers, timeout=timeout
            )

        try:
            if name not in self._suspect_files:
                try:
                    if (await post(f"slots/{_SLOT}?action=restore", filename=name)).is_success:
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
            (await post("completion", prompt=prompt, n_predict=1, id_slot=_SLOT)).raise_for_status()
            if not (await post(f"slots/{_SLOT}?action=save", filename=name)).is_success:
                self._without_files.add(key)
            self._suspect_files.discard(name)
        except (httpx.HTTPError, ValueError, LookupError, TypeError) as error:
            log.warning("%s did not read the prompt ahead (%s).", expert.name, type(error).__name__)


def _key(expert: Expert, prefix: Messages) -> tuple[str, str]:
    """The server's root URL, and the file's name."""
    digest = hashlib.sha256(json.dumps([expert.model, prefix]).encode()).hexdigest()
    return expert.health_url.removesuffix("/health"), f"muster-{digest[:16]}.bin"
