"""Whole responses as other servers send them, read by what asks an expert."""

import asyncio
import gzip
import json
from codecs import BOM_UTF8
from typing import Any

import httpx
import pytest

from agent_app.llm.chunks import Answerer
from agent_app.llm.errors import ExpertFailed
from agent_app.llm.experts import Expert
from agent_app.llm.messages import body_for
from agent_app.llm.relay import Upstream
from agent_app.llm.stop_tokens import StopTokens
from agent_app.routing.completion import Completion, CompletionBuilder

EXPERT = Expert(name="a", base_url="http://a.example/v1")
HELLO = {"messages": [{"role": "user", "content": "A tree?"}]}


def chunk(delta: dict[str, Any], reason: str | None = None) -> str:
    return json.dumps({"choices": [{"index": 0, "delta": delta, "finish_reason": reason}]})


def events(*data: str) -> bytes:
    return "".join(f"data: {each}\n\n" for each in data).encode()


def answered(
    content: bytes, status: int = 200, headers: dict[str, str] | None = None
) -> Completion:
    """The completion that a response gives. Raises ExpertFailed."""
    response = httpx.Response(status, headers=headers, content=content)

    async def work() -> Completion:
        async with httpx.AsyncClient(transport=httpx.MockTransport(lambda _: response)) as http:
            upstream = Upstream(http, EXPERT, HELLO, Answerer())
            await upstream.begin(last=True)
            whole = CompletionBuilder()
            while (piece := await upstream.next(5)) is not None:
                whole.take(piece)
            await upstream.close()
            return Completion(whole.completion(), None)

    return asyncio.run(work())


ELM, STOP = chunk({"content": "Elm."}), chunk({}, "stop")
GOOD = events(ELM, STOP, "[DONE]")
MESSAGE = {"choices": [{"message": {"role": "assistant", "content": "Elm."}}]}


@pytest.mark.parametrize(
    ("content", "headers"),
    [
        (GOOD, {"content-type": "application/json"}),
        (GOOD, {"content-type": "text/plain"}),
        (gzip.compress(GOOD, mtime=0), {"content-encoding": "gzip"}),
        (b": PROCESSING\n\n:\n\nretry: 3000\nid: 1\nevent: message\n" + GOOD, {}),
        (b"data:\n\n" + GOOD, {}),
        (GOOD.replace(b"\n\n", b"\n"), {}),
        (GOOD.replace(b"\n", b"\r"), {}),
        (BOM_UTF8 + GOOD, {}),
        (BOM_UTF8 + json.dumps(MESSAGE).encode(), {}),
        (events(ELM, STOP).rstrip(), {}),
        (events(ELM), {}),
        (json.dumps(MESSAGE, indent=1).encode(), {"content-type": "text/event-stream"}),
        (b"\n\n\n" + json.dumps(MESSAGE).encode(), {"content-type": "application/json"}),
        (events('{"choices": [{"text": "Elm."}]}', '{"choices": [{"text": ""}]}', "[DONE]"), {}),
        (events(chunk({"content": "Elm.<|im"}), chunk({"content": "_end|>"}), STOP), {}),
    ],
)
def test_a_whole_answer_is_one_in_every_form(content: bytes, headers: dict[str, str]) -> None:
    """Whatever type it declares, compressed, without blank lines, or without its usual end."""
    assert "Elm." == answered(content, headers=headers).text


def test_a_success_is_one_by_any_number() -> None:
    assert "Elm." == answered(GOOD, status=201).text


@pytest.mark.parametrize(
    ("content", "status", "headers", "words"),
    [
        (b'event: error\ndata: {"message": "no room"}\n\n', 200, {}, "no room"),
        (b"event: error\ndata: no room\n\n", 200, {}, "no room"),
        (b'error: {"code": 500, "message": "no room"}\n\n', 200, {}, "no room"),
        (b'{"error": {"message": "no room"}}', 200, {}, "no room"),
        (
            gzip.compress(b'{"error": "no room"}', mtime=0),
            500,
            {"content-encoding": "gzip"},
            "no room",
        ),
        (b"", 308, {"location": "https://a.example/v1"}, "has moved to https://a.example/v1"),
        (b"<!DOCTYPE html><html>", 200, {}, "not a server-sent event"),
        (b'data: {"choices": [{"del', 200, {}, "ended in the middle"),
    ],
)
def test_a_failure_keeps_its_reason(
    content: bytes, status: int, headers: dict[str, str], words: str
) -> None:
    """Servers report it in an event of its own, in a field, or by an address."""
    with pytest.raises(ExpertFailed, match=words):
        answered(content, status, headers)


@pytest.mark.parametrize(
    "error",
    [
        {"message": "the request exceeds the available context size"},
        {"message": "Provider error", "code": 400, "metadata": {"raw": "maximum context length"}},
    ],
)
def test_an_error_within_a_success_is_a_refusal_too(error: dict[str, Any]) -> None:
    """A request that is too long is shortened, whichever way a server says so."""
    told = [{"role": "user", "content": f"{number}"} for number in range(4)]
    asked: list[int] = []

    def answer(request: httpx.Request) -> httpx.Response:
        asked.append(len(json.loads(request.content)["messages"]))
        refused = f"event: error\ndata: {json.dumps({'error': error})}\n\n".encode()
        return httpx.Response(200, content=refused if len(asked) == 1 else GOOD)

    async def work() -> None:
        async with httpx.AsyncClient(transport=httpx.MockTransport(answer)) as http:
            await Upstream(http, EXPERT, {"messages": told}, Answerer()).begin(last=True)

    asyncio.run(work())
    assert 2 == len(asked)
    assert asked[1] < asked[0]


def call(function: Any, **more: Any) -> str:
    return chunk({"tool_calls": [{"function": function} | more]})


NAMED = {"name": "f", "arguments": ""}


@pytest.mark.parametrize(
    "pieces",
    [
        [call(NAMED, index=0, id="c"), call({"name": "f", "arguments": '{"a": 1}'}, index=0)],
        [call({"name": "f", "arguments": '{"a": 1}'}, index=0, id="c")] * 2,
        [call({"name": "f", "arguments": '{"a": 1}'}, index=0)] * 2,
        [call({"name": "f", "arguments": {}}, id="c"), call({"arguments": '{"a": 1}'})],
        [call({"name": "functions.f", "arguments": '{"a": 1}'}, index=0, id=7)],
        [chunk({"tool_calls": [{"id": "c", "name": "f", "arguments": '{"a": 1}'}]})],
        [chunk({"tool_calls": {"id": "c", "function": {"name": "f", "arguments": '{"a": 1}'}}})],
        [chunk({"function_call": NAMED}), chunk({"function_call": {"arguments": '{"a": 1}'}})],
    ],
)
def test_a_call_is_made_once_with_its_arguments(pieces: list[str]) -> None:
    """Though its server repeats the name or the whole call, or has a form of its own."""
    choice = answered(events(*pieces, STOP)).completion.choices[0]
    functions = [each.function for each in choice.message.tool_calls or ()]  # type: ignore[union-attr]
    assert [("f", '{"a": 1}')] == [(each.name, each.arguments) for each in functions]
    assert "tool_calls" == choice.finish_reason


@pytest.mark.parametrize("arguments", ["", None, "{}", {}, []])
def test_a_call_without_arguments_has_empty_ones(arguments: Any) -> None:
    """Clients read them as JSON, which an empty text is not."""
    pieces = [call({"name": "f", "arguments": arguments}, index=0, id="c")]
    for ending in ([STOP], ["[DONE]"]):
        choice = answered(events(*pieces, *ending)).completion.choices[0]
        assert "{}" == choice.message.tool_calls[0].function.arguments  # type: ignore


def test_calls_of_one_number_without_ids_are_two() -> None:
    """A name after whole arguments begins another call."""
    pieces = [call({"name": "f", "arguments": f'{{"a": {n}}}'}, index=0) for n in (1, 2)]
    [choice] = answered(events(*pieces, STOP)).completion.choices
    assert 2 == len(choice.message.tool_calls or ())


def test_one_answer_is_asked_for() -> None:
    """The pieces of several would be mixed."""
    assert "n" not in body_for(EXPERT, {**HELLO, "n": 3})


@pytest.mark.parametrize("size", [1, 4, 99])
@pytest.mark.parametrize(
    ("answer", "said"),
    [
        ("Elm. \n<|eot_id|>\n<|eot_id|>", "Elm."),
        ("Elm.</s>", "Elm."),
        ("<s>Elm</s>", "<s>Elm</s>"),
        ("<|im_end|> ends it", "<|im_end|> ends it"),
        ("`<|im_end|>`", "`<|im_end|>`"),
        ("a <", "a <"),
    ],
)
def test_a_token_at_the_end_is_no_text(answer: str, said: str, size: int) -> None:
    """Unless it is what the answer is about."""
    marks = StopTokens()
    pieces = [marks.take(answer[at : at + size]) for at in range(0, len(answer), size)]
    assert said == "".join([*pieces, marks.take("", last=True)]).rstrip()
