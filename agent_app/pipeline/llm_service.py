"""The pipeline's language model: pipecat's service on top of the router."""

import logging
import ssl
from collections.abc import AsyncGenerator, Awaitable, Callable, Mapping, Sequence
from contextlib import aclosing
from functools import cache
from types import MappingProxyType
from typing import Any

from openai import AsyncOpenAI, DefaultAsyncHttpxClient
from openai.types.chat import ChatCompletionChunk
from pipecat.frames.frames import FunctionCallFromLLM
from pipecat.processors.aggregators.llm_context import LLMContext
from pipecat.services.ollama.llm import OLLamaLLMService
from pipecat.utils.types import assert_given

from agent_app.llm.chunks import THOUGHTS, Answerer, calls_tools, content_of, finishes, thoughts_of
from agent_app.llm.text_tool_calls import TextToolCalls
from agent_app.llm.tool_json import as_typed, read_arguments
from agent_app.llm.tool_list import listed_names
from agent_app.pipeline.claim_guard import ClaimGuard
from agent_app.records import Reach
from agent_app.routing.llama_cache import Messages
from agent_app.routing.records import BrokenOff, NothingSaid, RoutingRecord
from agent_app.routing.router import Router
from standalone.base.errors import MusterError

_PLAIN = (str, int, float, bool, list, dict)
_SHOWN = 200
_UNREADABLE = (
    "(The model wanted to call a tool, but what it wrote cannot be read, so nothing was run. "
    "Say it again, or in other words.)"
)
_NOWHERE = "http://127.0.0.1:9/v1"

Calls = Sequence[FunctionCallFromLLM]

log = logging.getLogger(__name__)


@cache
def _unasked_client() -> AsyncOpenAI:
    # Trusts no certificate: to read the usual ones takes longer than the answer to "hello".
    nobody = DefaultAsyncHttpxClient(verify=ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
    return AsyncOpenAI(base_url=_NOWHERE, api_key="none", http_client=nobody)


class ExpertLLM(OLLamaLLMService):
    """A pipecat LLM service that sends requests through the router.

    `conversation` is the conversation's id, or a callable that returns it. `said` returns the text
    to route by, without added notes; None means the last user message. Failures (no model server,
    an interrupted answer, a malformed tool call) become answer text, never exceptions; `in_words`
    formats a failure, given whether part of the answer was already sent. Tool calls are forwarded
    complete, with JSON arguments; `on_calls` receives them and returns those to run.
    `instruction` returns the system prompt, instead of the settings' fixed one. `excluded` returns
    the experts to skip, `options` further fields of the request, and `prefix` its fixed messages.
    `on_routed` receives each answer's routing record. `failure` is the last answer's error, or
    None; `overrun` counts the repeated characters at its end. `thoughts` holds the turn's reasoning
    until `forget` is called. `guard` returns the check for a response's claims, given its messages.
    """

    def __init__(
        self,
        router: Router,
        *,
        conversation: str | Callable[[], str],
        said: Callable[[], str | None] = lambda: None,
        reach: Callable[[], Reach] = Reach,
        on_calls: Callable[[Calls], Calls] = lambda calls: calls,
        on_routed: Callable[[RoutingRecord], None] | None = None,
        in_words: Callable[[MusterError, bool], Awaitable[str]] | None = None,
        instruction: Callable[[], str] | None = None,
        excluded: Callable[[], frozenset[str]] = frozenset,
        options: Callable[[], Mapping[str, Any]] = dict,
        prefix: Callable[[], Messages] = tuple,
        guard: Callable[[Messages], Awaitable[ClaimGuard | None]] | None = None,
        **kwargs: Any,
    ) -> None:
        super().__init__(base_url=_NOWHERE, api_key="none", **kwargs)
        self._router = router
        self._conversation = conversation
        self._said = said
        self._reach = reach
        self._excluded = excluded
        self._options = options
        self._prefix = prefix
        self._guard = guard
        self._on_calls = on_calls
        self._on_routed = on_routed
        self._in_words = in_words or plain_words
        self._instruction = instruction or (lambda: assert_given(self._settings.system_instruction))
        self.record: RoutingRecord | None = None
        self.failure: MusterError | None = None
        self.overrun = 0
        self.thoughts = ""
        self._thoughts_before: dict[str, str] = {}
        self._call_fields: dict[str, dict[str, Any]] = {}

    def create_client(self, *_: Any, **__: Any) -> AsyncOpenAI:
        """A shared placeholder client: pipecat requires one, but requests go through the router."""
        return _unasked_client()

    def forget(self) -> None:
        """Reset the failure, overrun and reasoning state for a new turn."""
        self.failure, self.overrun, self.thoughts = None, 0, ""
        self._thoughts_before.clear()
        self._call_fields.clear()

    async def get_chat_completions(  # type: ignore[override] - a generator closes as a stream does
        self, context: LLMContext
    ) -> AsyncGenerator[ChatCompletionChunk]:
        """Stream the answer's chunks from whichever model server responds."""
        params = await self.get_llm_adapter().get_llm_invocation_params(
            context,
            system_instruction=self._instruction(),
            convert_developer_to_user=not self.supports_developer_role,
        )
        request = {**request_from(self.build_chat_completion_params(params)), **self._options()}
        request = with_call_fields(request, self._call_fields)
        guard, own = await self._guard(request["messages"]) if self._guard else None, Answerer()
        chunks = self._answered(with_thoughts(request, self._thoughts_before), own)
        return self._guarded(chunks, guard, own) if guard else chunks

    async def run_function_calls(self, function_calls: Calls) -> None:
        await super().run_function_calls(self._on_calls(function_calls))

    async def _guarded(
        self, chunks: AsyncGenerator[ChatCompletionChunk], guard: ClaimGuard, own: Answerer
    ) -> AsyncGenerator[ChatCompletionChunk]:
        """The model's text as the guard lets it pass, and then our `own` calls and errors."""
        last = []
        async with aclosing(chunks):
            async for chunk in chunks:
                if chunk.id == own.id:
                    last.append(chunk)
                    continue
                if text := content_of(chunk):
                    chunk.choices[0].delta.content = guard.take(text) or None
                yield chunk
                if guard.is_over:
                    break
        has_calls, has_failed = any(map(calls_tools, last)), self.failure is not None
        if text := await guard.end(calls_tools=has_calls, has_failed=has_failed):
            yield own.text(text, model="muster")
        if guard.claims:
            self.overrun = 0  # the answer no longer ends with the repetition
        for chunk in last:
            yield chunk

    async def _answered(
        self, request: Mapping[str, Any], own: Answerer
    ) -> AsyncGenerator[ChatCompletionChunk]:
        conversation = self._conversation
        name = conversation() if callable(conversation) else conversation
        functions = [tool["function"] for tool in request.get("tools") or ()]
        tools = {each["name"]: each.get("parameters") or {} for each in functions}
        calls = ToolCalls({each: {} for each in listed_names(request)} | tools)
        self.failure, self.overrun = None, 0
        try:
            begun = len(self.thoughts)
            async with aclosing(self._streamed(request, name, calls)) as chunks:
                async for chunk in chunks:
                    yield chunk
            for chunk in calls.chunks(own):
                for call in chunk.choices[0].delta.tool_calls or ():
                    self._thoughts_before[call.id or ""] = self.thoughts[begun:]
                    self._call_fields[call.id or ""] = calls.fields[call.index]
                yield chunk
            if calls.is_empty:
                raise NothingSaid(thought=calls.thought)
        except MusterError as failure:
            self.failure = failure
            yield own.text(await self._in_words(failure, calls.spoke), model="muster")
        except Exception as failure:
            log.exception("an answer failed in a way that nobody foresaw")
            self.failure = MusterError(f"The answer failed ({type(failure).__name__}).")
            yield own.text(await self._in_words(self.failure, calls.spoke), model="muster")

    async def _streamed(
        self, request: Mapping[str, Any], conversation: str, calls: ToolCalls
    ) -> AsyncGenerator[ChatCompletionChunk]:
        """The chunks without the `calls`. Those are only buffered, so if an expert fails in the
        middle of one, the next writes it anew.
        """
        excluded = self._excluded()
        while True:
            answer = await self._router.stream(
                request,
                conversation=conversation,
                text=self._said(),
                reach=self._reach(),
                excluded=excluded,
                prefix=self._prefix(),
                as_agent=bool(request.get("tools")),
            )
            try:
                async for chunk in answer:
                    self.thoughts += thoughts_of(chunk)
                    if not calls.take(chunk):
                        yield chunk
                return
            except BrokenOff as broken:
                excluded |= {answer.expert.name if answer.expert else ""}
                if not broken.calling or excluded.issuperset(answer.choices):
                    raise
                calls.discard()
            finally:
                await self._over(answer)

    async def _over(self, answer: Any) -> None:
        await answer.aclose()
        self.record, self.overrun = answer.record, answer.overrun
        if self._on_routed is not None and self.record is not None:
            self._on_routed(self.record)


class ToolCalls:
    """Buffers an answer's tool call deltas, so that only complete calls are forwarded.

    Also parses calls that a model writes as text. `tools` maps the offered tools' names to schemas.
    `fields` holds what the provider has added to each forwarded call.
    """

    def __init__(self, tools: Mapping[str, Mapping[str, Any]] = MappingProxyType({})) -> None:
        self._tools = tools
        self._written = TextToolCalls(tools)
        self._calls: dict[int, dict[str, str]] = {}
        self._extras: dict[int, dict[str, Any]] = {}
        self.fields: list[dict[str, Any]] = []
        self._cut = False
        self.spoke = self.thought = False

    @property
    def is_empty(self) -> bool:
        """Whether the answer has neither text nor calls so far."""
        return not (self.spoke or self._calls)

    def discard(self) -> None:
        """Forget the unfinished calls of an expert that has failed."""
        self._written, self._calls, self._extras = TextToolCalls(self._tools), {}, {}

    def take(self, chunk: ChatCompletionChunk) -> bool:
        """Collect a chunk's tool call deltas; return whether it contained nothing else."""
        if chunk.choices and chunk.choices[0].finish_reason == "length":
            self._cut = True
        self.thought = self.thought or self._cut or bool(thoughts_of(chunk))  # perhaps unseen
        if text := content_of(chunk):
            chunk.choices[0].delta.content = self._written.take(text) or None
            self.spoke = self.spoke or bool(content_of(chunk))
        if not calls_tools(chunk):
            return bool(text) and not content_of(chunk) and not finishes(chunk)
        for piece in chunk.choices[0].delta.tool_calls or ():
            known = self._calls.setdefault(piece.index, {"id": "", "name": "", "arguments": ""})
            self._extras.setdefault(piece.index, {}).update(piece.model_extra or {})
            known["id"] = piece.id or known["id"]
            if piece.function is not None:
                known["name"] += piece.function.name or ""
                known["arguments"] += piece.function.arguments or ""
        return not chunk.choices[0].delta.content

    def chunks(self, answerer: Answerer) -> list[ChatCompletionChunk]:
        """Return a chunk per tool call, indexed from 0; malformed calls become error text."""
        made: list[ChatCompletionChunk] = []
        is_held = bool(self._written.held.strip())
        written, text = self._written.end()
        self._calls |= dict(enumerate(written, len(self._calls)))
        if is_held and not written:
            self.spoke = True
            made.append(answerer.text(text or _UNREADABLE, model="muster"))
        for number, call in sorted(self._calls.items()):
            arguments = read_arguments(call["arguments"], cut=self._cut)
            if arguments is None or not call["name"]:
                made.append(answerer.text(_unreadable(call), model="muster"))
                continue
            arguments = as_typed(arguments, self._tools.get(call["name"], {}))
            made.append(answerer.call(len(self.fields), call["id"], call["name"], arguments))
            self.fields.append(self._extras.get(number, {}))
        return made


def request_from(params: Mapping[str, Any]) -> dict[str, Any]:
    """Convert pipecat's parameters to a request, dropping its "not given" sentinels. Pure."""
    extra = params.get("extra_body")
    given = {**params, **(extra if isinstance(extra, dict) else {})}
    return {
        key: value
        for key, value in given.items()
        if isinstance(value, _PLAIN) and key not in {"model", "extra_body"}
    }


def with_thoughts(request: dict[str, Any], thoughts: Mapping[str, str]) -> dict[str, Any]:
    """Reattach the model's reasoning to its earlier tool calls, by call id. Reasoning models
    continue from it, and some servers require it. Pure.
    """
    messages = [
        {**message, THOUGHTS: before}
        if (before := thoughts.get((message.get("tool_calls") or [{}])[0].get("id", "")))
        else message
        for message in request["messages"]
    ]
    return {**request, "messages": messages}


def with_call_fields(
    request: dict[str, Any], fields: Mapping[str, Mapping[str, Any]]
) -> dict[str, Any]:
    """Return a provider's opaque fields, such as Gemini's thought signature, by call id. Pure."""
    messages = [
        {**message, "tool_calls": [{**fields.get(call.get("id"), {}), **call} for call in calls]}
        if (calls := message.get("tool_calls"))
        else message
        for message in request["messages"]
    ]
    return {**request, "messages": messages}


async def plain_words(failure: MusterError, begun: bool) -> str:
    """Format a failure as user-facing answer text."""
    return f" … ({failure})" if begun else str(failure)


def _unreadable(call: Mapping[str, str]) -> str:
    shown = call["arguments"][:_SHOWN]
    return (
        f"(The model wanted to call {call['name'] or 'a tool without a name'}, but what it wrote "
        f"cannot be read, so nothing was run: {shown!r}. Say it again, or in other words.)"
    )
