"""Counts tokens with a model server's tokenizer, or estimates the count.

llama.cpp's server counts at `/tokenize`. For other servers the count is estimated from the number
of characters, erring on the high side.
"""

import time
from collections import OrderedDict
from collections.abc import Awaitable, Callable, Iterable
from dataclasses import dataclass, field

import httpx

from agent_app.llm.experts import Expert

COUNT_TIMEOUT = 1.0
# Of all experts together: counts, and characters of the texts that were counted.
KEPT = 4_096
KEPT_CHARACTERS = 4_000_000
_MOST_EXPERTS = 64
_CHARACTERS_PER_TOKEN = 3
# What an estimate adds to the mean of what was counted.
_CAUTION = 1.15
# An expert that does not count is not asked again for so many seconds.
_UNABLE_SECONDS = 600.0
_SILENT_SECONDS = 30.0
_MOST_BYTES = 4_000_000

Ask = Callable[[Expert, str], Awaitable["int | None"]]


class CannotCount(Exception):
    """This server has no `/tokenize`."""


async def count_tokens(
    http: httpx.AsyncClient, expert: Expert, text: str, key: str | None = None
) -> int | None:
    """Count a text's tokens with llama.cpp's `/tokenize`; None after a temporary failure.

    Raises CannotCount if the server lacks that endpoint.
    """
    url = expert.health_url.removesuffix("health") + "tokenize"
    headers = {"Authorization": f"Bearer {key}"} if key else {}
    body = {"content": text, "add_special": False}
    try:
        answer = await http.post(url, json=body, headers=headers, timeout=COUNT_TIMEOUT)
        if answer.status_code in {404, 405, 501}:
            raise CannotCount
        if not answer.is_success or len(answer.content) > _MOST_BYTES:
            return None
        found = answer.json()
    except httpx.HTTPError, ValueError, RecursionError:
        return None
    tokens = found.get("tokens") if isinstance(found, dict) else None
    if not isinstance(tokens, list):
        raise CannotCount
    return len(tokens)


@dataclass
class _Known:
    """One model server's cached token counts. `quiet_until` is a time.monotonic value."""

    characters: int = 0
    tokens: int = 0
    quiet_until: float = 0.0
    counts: OrderedDict[str, int] = field(default_factory=OrderedDict)

    def ratio(self) -> float:
        """A conservative estimate of tokens per character."""
        ratio = 1 / _CHARACTERS_PER_TOKEN
        if self.characters:
            ratio = max(ratio, _CAUTION * self.tokens / self.characters)
        return ratio


class TokenCounts:
    """Caches token counts per model server, on one event loop. `ask` is `count_tokens`."""

    def __init__(self, ask: Ask, *, clock: Callable[[], float] = time.monotonic) -> None:
        self._ask = ask
        self._clock = clock
        self._known: OrderedDict[tuple[str, str | None, int], _Known] = OrderedDict()
        self._kept = 0

    def counter(self, expert: Expert | None) -> Callable[[str], int]:
        """A non-blocking token counter, which uses cached counts or estimates."""
        known = self._of(expert)
        counts, ratio = known.counts, known.ratio()

        def count(text: str) -> int:
            found = counts.get(text)
            return int(len(text) * ratio) + 1 if found is None else found

        return count

    async def learn(self, expert: Expert | None, texts: Iterable[str]) -> None:
        """Fetch counts for uncached texts, stopping at the first timeout."""
        known = self._of(expert)
        for text in texts:
            if not text or text in known.counts:
                continue
            if expert is None or self._clock() < known.quiet_until:
                return
            try:
                found = await self._ask(expert, text)
            except CannotCount:
                known.quiet_until = self._clock() + _UNABLE_SECONDS
                return
            if found is None:
                known.quiet_until = self._clock() + _SILENT_SECONDS
                return
            known.characters += len(text)
            known.tokens += found
            known.counts[text] = found
            self._kept += len(text)
            self._trim()

    def _of(self, expert: Expert | None) -> _Known:
        if expert is None:
            return _Known()
        key = (expert.base_url, expert.model, expert.generation)
        known = self._known.setdefault(key, _Known())
        self._known.move_to_end(key)
        while len(self._known) > _MOST_EXPERTS:
            _, gone = self._known.popitem(last=False)
            self._kept -= sum(map(len, gone.counts))
        return known

    def _trim(self) -> None:
        """Limit the cache's size, keeping the most recently used model servers."""
        while (
            self._kept > KEPT_CHARACTERS
            or sum(len(known.counts) for known in self._known.values()) > KEPT
        ):
            oldest = next(iter(self._known.values()))
            if oldest.counts:
                self._kept -= len(oldest.counts.popitem(last=False)[0])
            else:
                self._known.popitem(last=False)
