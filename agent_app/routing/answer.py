"""Streams one answer: selects and queries experts, with mid-stream failover."""

import asyncio
import math
import time
from collections.abc import AsyncGenerator, AsyncIterator, Callable, Mapping
from dataclasses import dataclass, replace
from functools import cached_property

import httpx
from openai.types.chat import ChatCompletionChunk

from agent_app.llm.chunks import Answerer, calls_tools, content_of, finishes
from agent_app.llm.continuation import Continuation
from agent_app.llm.errors import ExpertFailed, Fault
from agent_app.llm.experts import Expert
from agent_app.llm.loop_guard import LoopGuard
from agent_app.llm.masking import Mask, masked_request
from agent_app.llm.messages import Request, body_for, can_be_continued, prefilled
from agent_app.llm.portable import portable
from agent_app.llm.relay import Prepare, Upstream
from agent_app.routing.choose import Choice, balanced
from agent_app.routing.deadlines import STALL_SECONDS
from agent_app.routing.failover_errors import broken_off, nobody_answers, nobody_continues
from agent_app.routing.pace import Lane, is_able, longest_pause
from agent_app.routing.progress import Progress
from agent_app.routing.race import RaceCallbacks, first_to_begin
from agent_app.routing.records import AllFailed, Attempt, BrokenOff, RoutingRecord
from agent_app.routing.roster import Roster
from fleet.home.settings import Settings
from fleet.models.local_expert import LocalExpertStatus

# Answers longer than this, in characters, are not continued by another expert.
LONGEST_SAID = 200_000
LONGEST_ANSWER_SECONDS = 900.0
LONGEST_ANSWER = 4_000_000
# Seconds to wait for an expert that worked a moment ago: it is probably restarting.
REVIVE_SECONDS = 4.0
REVIVE_EVERY = 0.25
ALIVE_LATELY = 30.0
OWN_SECONDS = 300.0
# The share of the first-token timeout that a cold expert gets; the rest is for others.
_COLD_SHARE = 0.6


@dataclass(frozen=True)
class AnswerRequest:
    """Everything needed to answer one request.

    A `guarded` answer stops when it begins to repeat itself. `longest_silence` is how long a
    healthy server may take that reports no progress. All that goes outside passes the `mask`.
    """

    settings: Settings
    roster: Roster
    http: httpx.AsyncClient
    keys: Mapping[str, str]
    request: Request
    conversation: str
    choice: Choice
    mask: Mask
    local_status: Callable[[], LocalExpertStatus | None] = lambda: None
    excluded: frozenset[str] = frozenset()
    guarded: bool = True
    longest_silence: float = STALL_SECONDS
    loads: Callable[[Upstream, asyncio.Task[None]], bool] = lambda *_: False
    prepare: Prepare | None = None


class Answer(AsyncIterator[ChatCompletionChunk]):
    """An answer's chunks, to be iterated over once and closed (`aclose`) if abandoned.

    Raises AllFailed if no expert begins in time, and BrokenOff if the answer stops in the middle
    and cannot be continued. `record` exists once the answer is over.
    """

    def __init__(self, asking: AnswerRequest, ended: Callable[[RoutingRecord], None]) -> None:
        self._asking = asking
        self._ended = ended
        self._progress = Progress()
        self._answerer = Answerer()
        self._callbacks = RaceCallbacks(
            hedge_delay=self._hedge_delay,
            unhealthy_for=asking.roster.unhealthy_for,
            begins=asking.roster.begins,
            lost=self._lost,
            verdict=self._verdict,
            loads=asking.loads,
            is_full=asking.roster.is_full,
            is_replaceable=self._is_replaceable,
        )
        self._chunks: AsyncGenerator[ChatCompletionChunk] = self._all()
        is_free = asking.guarded and can_be_continued(asking.request)
        self._guard = LoopGuard() if is_free else None
        self.record: RoutingRecord | None = None

    def __aiter__(self) -> Answer:
        return self

    async def __anext__(self) -> ChatCompletionChunk:
        return await anext(self._chunks)

    async def aclose(self) -> None:
        """Stop the answer and close the connection."""
        await self._chunks.aclose()
        if self.record is None:
            self._end("it was never begun")

    @property
    def expert(self) -> Expert | None:
        """The expert that is answering; None before the first token."""
        return self._progress.expert

    @property
    def choices(self) -> tuple[str, ...]:
        """The names of the experts that were chosen for the request, and may answer it."""
        asking = self._asking
        return tuple(name for name in asking.choice.experts if name not in asking.excluded)

    @property
    def overrun(self) -> int:
        """The number of repeated characters at the end of the answer."""
        return self._guard.overrun if self._guard is not None else 0

    async def _all(self) -> AsyncGenerator[ChatCompletionChunk]:
        error: str | None = "it was left before its end"
        left = set(self._asking.excluded)
        self._balance()
        try:
            while True:
                upstream = await self._begun(left)
                continuation = self._continuation()
                try:
                    while (
                        chunk := await upstream.next(self._wait(), self._is_working)
                    ) is not None:
                        fitted = self._fitted(chunk, continuation)
                        if fitted is None:
                            continue
                        yield fitted
                        if self._is_looping(fitted):
                            yield self._answerer.stop("length")
                            break
                    error = None
                    return
                except ExpertFailed as failure:
                    self._left(upstream, failure)
                    left.add(upstream.expert.name)
                finally:
                    await upstream.close()
        except (AllFailed, BrokenOff) as failure:
            error = failure.detail
            raise
        finally:
            self._end(error)

    def _balance(self) -> None:
        """Consider the load only now: nothing is awaited until this request adds to it."""
        asking, roster = self._asking, self._asking.roster
        able = [one for one in roster.candidates() if one.expert.name not in asking.excluded]
        choice = balanced(asking.choice, able, roster.sticky(asking.conversation))
        self._asking = replace(asking, choice=choice)

    def _is_looping(self, chunk: ChatCompletionChunk) -> bool:
        """Whether the answer is in a repetition loop and must be stopped."""
        return self._guard is not None and self._guard.feed(chunk) and not finishes(chunk)

    def _continuation(self) -> Continuation | None:
        said = self._progress.said
        before = prefilled(self._asking.request["messages"])
        return (
            Continuation(said, before="" if said.startswith(before) else before) if said else None
        )

    def _wait(self) -> float:
        """The timeout for the next chunk."""
        progress = self._progress
        rest = progress.began + LONGEST_ANSWER_SECONDS - time.monotonic()
        if rest <= 0:
            raise BrokenOff(
                f"The answer took longer than {LONGEST_ANSWER_SECONDS:.0f} s.",
                remedy="Split the request into smaller ones.",
            )
        if progress.size > LONGEST_ANSWER:
            raise BrokenOff("The answer exceeded the maximum length.", remedy="Set max_tokens.")
        pause = (progress.expert and longest_pause(progress.expert)) or 0
        return min(max(self._idle_timeout(self._asking.settings.token_timeout), pause), rest)

    def _is_working(self, silent_for: float) -> bool:
        """Whether a healthy server has a reason to pause. Ollama sends a tool call only when it is
        complete, and llama.cpp writes nothing while it reads another request's prompt.
        """
        roster, name = self._asking.roster, self.expert.name if self.expert else ""
        reports = self.expert is not None and self.expert.llama_cpp
        return (
            (self._is_shared(name) or bool(self._asking.request.get("tools")))
            and not self._is_replaceable(name)
            and not roster.unhealthy_for(name)
            and silent_for < (STALL_SECONDS if reports else self._asking.longest_silence)
            and time.monotonic() < self._progress.began + LONGEST_ANSWER_SECONDS
        )

    def _is_shared(self, name: str) -> bool:
        return any(c.active > 1 for c in self._asking.roster.candidates() if c.expert.name == name)

    def _is_replaceable(self, name: str) -> bool:
        """Whether an expert's longest pause is known, and a real model could take over from it."""
        roster, allowed = self._asking.roster, {*self._asking.choice.experts} - {name}
        others = (one for one in roster.candidates() if one.usable and one.expert.name in allowed)
        return (
            any(map(longest_pause, roster.named([name])))
            and not self._is_shared(name)
            and any(is_able(one.expert, Lane.TALK) for one in others)
        )

    def _fitted(
        self, chunk: ChatCompletionChunk, continuation: Continuation | None
    ) -> ChatCompletionChunk | None:
        """Remove already delivered text from a chunk; None if nothing remains."""
        progress = self._progress
        if continuation is not None and chunk.choices:
            delta = chunk.choices[0].delta
            delta.role = None
            new = continuation.take(content_of(chunk))
            if finishes(chunk) or calls_tools(chunk):
                new += continuation.end()
            delta.content = new or None
            if not new and not finishes(chunk) and not calls_tools(chunk):
                return None
        progress.take(chunk)
        if progress.ttft is None:
            progress.ttft = time.monotonic() - progress.began
        return chunk

    async def _begun(self, left: set[str]) -> Upstream:
        """Return the next stream to produce a token; add failed experts to `left`.

        Raises AllFailed, or BrokenOff if part of the answer was already delivered.
        """
        asking = self._asking
        began = time.monotonic()
        timeout = self._idle_timeout(asking.settings.first_token_timeout)
        while True:
            upstream = await first_to_begin(
                self._lineup(left),
                self._callbacks,
                timeout=timeout,
                longest_silence=asking.longest_silence,
                deadline=self._progress.began + LONGEST_ANSWER_SECONDS,
            )
            if upstream is not None:
                self._progress.seams += bool(self._progress.said)
                return upstream
            if time.monotonic() >= began + min(timeout, REVIVE_SECONDS) or not self._revivable():
                raise await self._nobody()
            await asyncio.sleep(REVIVE_EVERY)
            left.clear()
            left.update(asking.excluded)

    def _lineup(self, left: set[str]) -> list[Upstream]:
        asking = self._asking
        names = [name for name in asking.choice.experts if name not in left]
        requests = [
            Upstream(
                asking.http,
                expert,
                self._body(expert),
                self._answerer,
                key=asking.keys.get(expert.name),
                prepare=asking.prepare,
            )
            for expert in asking.roster.named(names)
        ]
        return asking.roster.track(requests)

    def _body(self, expert: Expert) -> Request:
        asking = self._asking
        body = body_for(expert, asking.request, said=self._progress.said, guarded=asking.guarded)
        body = portable(body, expert, asking.settings.answer_tokens) if asking.guarded else body
        return masked_request(body, asking.mask) if expert.outside else body

    def _idle_timeout(self, timeout: float) -> float:
        """Return the idle timeout. If the local expert is the only one, allow minutes: it is slow
        and has no fallback.
        """
        return max(timeout, OWN_SECONDS) if self._is_own else timeout

    @cached_property
    def _is_own(self) -> bool:
        experts = self._asking.roster.named(self._asking.choice.experts)
        return [expert.source for expert in experts] == ["local"]

    def _hedge_delay(self, name: str) -> float:
        """How long to wait for an expert before asking the next one too. An expert that was asked
        for by name may have to load its model first, and a measured one gets the limit for waiting.
        """
        asking = self._asking
        longest = asking.settings.first_token_timeout
        wanted = asking.choice.named and name == asking.choice.experts[0]
        if wanted and asking.roster.is_cold(name):
            return longest * _COLD_SHARE
        usual, limit = asking.roster.hedge_delay(name, longest), asking.choice.limit
        usable = (
            c.expert for c in asking.roster.candidates() if c.usable and c.expert.name == name
        )
        return max(usual, limit) if limit < math.inf and any(map(longest_pause, usable)) else usual

    def _lost(self, name: str) -> None:
        self._asking.roster.released(name)
        self._progress.overtaken.append(name)

    def _revivable(self) -> bool:
        """Whether a failed expert worked a moment ago and may recover by itself."""
        curable = {Fault.REFUSED, Fault.LOADING, Fault.CUT}
        names = {tried.expert for tried in self._progress.attempts if tried.fault in curable}
        return self._asking.roster.alive_within(names, ALIVE_LATELY)

    def _verdict(self, upstream: Upstream, seconds: float, failure: ExpertFailed | None) -> None:
        name = upstream.expert.name
        if failure is not None:
            self._note(name, seconds, failure)
            self._asking.roster.failed(upstream.expert, failure, self._asking.conversation)
            return
        self._progress.expert = upstream.expert
        self._progress.attempts.append(Attempt(expert=name, seconds=round(seconds, 4)))
        self._asking.roster.answered(upstream.expert, seconds, knows_tools=upstream.knows_tools)
        self._asking.roster.stick(self._asking.conversation, name)

    def _left(self, upstream: Upstream, failure: ExpertFailed) -> None:
        """Handle an expert that failed after its first token.

        Raises BrokenOff if the answer cannot be continued.
        """
        self._note(upstream.expert.name, time.monotonic() - self._progress.began, failure)
        self._asking.roster.failed(upstream.expert, failure, self._asking.conversation)
        progress = self._progress
        progress.breaks += 1
        can_continue = (
            len(progress.said) <= LONGEST_SAID and can_be_continued(self._asking.request)
        ) or not progress.said
        broken = broken_off(
            f"{upstream.expert.name} left in the middle of its answer: {failure.words}.",
            calling=progress.calling,
            breaks=progress.breaks,
            can_continue=can_continue,
        )
        if broken is not None:
            raise broken from failure

    def _note(self, name: str, seconds: float, failure: ExpertFailed) -> None:
        tried = Attempt(
            expert=name,
            seconds=round(seconds, 4),
            fault=failure.fault,
            words=failure.words,
            status=failure.status,
        )
        if tried.model_copy(update={"seconds": 0}) not in [
            known.model_copy(update={"seconds": 0}) for known in self._progress.attempts
        ]:
            self._progress.attempts.append(tried)

    async def _nobody(self) -> AllFailed | BrokenOff:
        attempts, choice = self._progress.attempts, self._asking.choice
        if self._progress.said:
            return nobody_continues(attempts)
        local = await asyncio.to_thread(self._asking.local_status)
        return nobody_answers(choice, attempts, local)

    def _end(self, error: str | None) -> None:
        asking = self._asking
        self.record = self._progress.record(asking.choice, asking.conversation, error)
        self._ended(self.record)
