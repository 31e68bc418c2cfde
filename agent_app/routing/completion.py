"""Assemble streamed chunks into a non-streaming OpenAI response."""

import copy
from collections.abc import AsyncIterable
from dataclasses import dataclass
from typing import Any, Protocol

from openai.types.chat import ChatCompletion, ChatCompletionChunk

from agent_app.llm.chunks import THOUGHTS, thoughts_of
from agent_app.llm.thoughts import split_thoughts
from agent_app.routing.records import RoutingRecord


class _Recorded(Protocol):
    record: RoutingRecord | None

    def __aiter__(self) -> Any: ...


@dataclass(frozen=True)
class Completion:
    """A response in OpenAI's format, with its routing record."""

    completion: ChatCompletion
    record: RoutingRecord | None

    @property
    def text(self) -> str:
        return self.completion.choices[0].message.content or ""

    @property
    def logprobs(self) -> list[float]:
        """Each token's log probability, if the request asked and the server reports them."""
        reported = self.completion.choices[0].logprobs
        return [token.logprob for token in reported.content or ()] if reported else []


class CompletionBuilder:
    """Collects one answer's chunks."""

    def __init__(self) -> None:
        self._content: list[str] = []
        self._thoughts: list[str] = []
        self._calls: dict[int, dict[str, Any]] = {}
        self._logprobs: list[Any] = []
        self._finish = "stop"
        self._top: dict[str, Any] = {}

    async def of(self, answer: AsyncIterable[ChatCompletionChunk] | _Recorded) -> Completion:
        """Assemble a completion from all chunks of an answer."""
        async for chunk in answer:
            self.take(chunk)
        if overrun := getattr(answer, "overrun", 0):
            self._content = ["".join(self._content)[:-overrun]]
        return Completion(self.completion(), getattr(answer, "record", None))

    def take(self, chunk: ChatCompletionChunk) -> None:
        if not self._top:
            self._top = {"id": chunk.id, "created": chunk.created, "model": chunk.model}
        if chunk.usage is not None:
            self._top["usage"] = chunk.usage.model_dump()
        if not chunk.choices:
            return
        choice = chunk.choices[0]
        delta = choice.delta
        self._content.append(delta.content or "")
        self._thoughts.append(thoughts_of(chunk))
        for call in delta.tool_calls or ():
            self._take_call(call)
        if choice.logprobs and choice.logprobs.content:
            self._logprobs += [token.model_dump() for token in choice.logprobs.content]
        self._finish = choice.finish_reason or self._finish

    def completion(self) -> ChatCompletion:
        text, thoughts = split_thoughts("".join(self._content))
        message: dict[str, Any] = {"role": "assistant", "content": text or None}
        if self._calls:
            message["tool_calls"] = [copy.deepcopy(self._calls[i]) for i in sorted(self._calls)]
        elif message["content"] is None:
            message["content"] = ""
        if thoughts := "".join([*self._thoughts, thoughts]):
            message[THOUGHTS] = thoughts
        choice: dict[str, Any] = {"index": 0, "finish_reason": self._finish, "message": message}
        choice["logprobs"] = (
            {"content": self._logprobs, "refusal": None} if self._logprobs else None
        )
        return ChatCompletion.model_validate(
            {**self._top, "object": "chat.completion", "choices": [choice]}
        )

    def _take_call(self, call: Any) -> None:
        known = self._calls.setdefault(
            call.index,
            {"id": "", "type": "function", "function": {"name": "", "arguments": ""}},
        )
        known |= call.model_extra or {}
        known["id"] = call.id or known["id"]
        if call.function is not None:
            known["function"]["name"] += call.function.name or ""
            known["function"]["arguments"] += call.function.arguments or ""
