"""Chunks as other servers write them: read as they are meant."""

import json
from typing import Any

import pytest
from openai.types.chat import ChatCompletionChunk

from agent_app.llm.chunks import (
    Answerer,
    EventReader,
    MalformedStream,
    content_of,
    finishes,
    message_of,
    thoughts_of,
)
from agent_app.llm.dialects import CallNumbers
from agent_app.llm.thoughts import ThoughtTags, split_thoughts


def read(choice: dict[str, Any], **more: Any) -> ChatCompletionChunk:
    return Answerer().read(json.dumps({"choices": [choice]} | more), model="m")


@pytest.mark.parametrize(
    ("reason", "expected"),
    [
        ("", None),
        (None, None),
        ("stop", "stop"),
        ("eos_token", "stop"),
        ("max_tokens", "length"),
        ("STOP", "stop"),
        ("abort", "stop"),
        ("LENGTH", "length"),
        ("tool_calls", "tool_calls"),
    ],
)
def test_a_reason_is_told_by_its_meaning(reason: str | None, expected: str | None) -> None:
    """LocalAI says "" until the end, where OpenAI says null; others have words of their own."""
    chunk = read({"delta": {"role": "", "content": "x"}, "finish_reason": reason})
    assert expected == chunk.choices[0].finish_reason
    assert (expected is not None) == finishes(chunk)


def test_pieces_in_parts_are_text_and_thoughts() -> None:
    """Mistral's thinking models send lists of parts."""
    thinking = {"type": "thinking", "thinking": [{"type": "text", "text": "Hm."}]}
    chunk = read({"delta": {"content": [thinking, {"type": "text", "text": "Green."}]}})
    assert ("Hm.", "Green.") == (thoughts_of(chunk), content_of(chunk))


@pytest.mark.parametrize(
    "choice",
    [
        {"message": {"role": "assistant", "content": "Elm."}},
        {"delta": {"content": "Elm."}, "message": {"content": "A whole Elm."}},
        {"delta": {"content": {"type": "text", "text": "Elm."}}},
        {"delta": {"content": None, "refusal": "Elm."}},
        {"delta": {"content": "Elm."}, "finish_reason": {"type": "stop"}},
    ],
)
def test_the_text_is_found_where_it_stands(choice: dict[str, Any]) -> None:
    """In a message instead of a delta, in one part, or in place of the content."""
    assert "Elm." == content_of(read(choice))


@pytest.mark.parametrize(
    ("usage", "total"),
    [
        ({"prompt_tokens": 1, "completion_tokens": 2}, 3),
        ({"prompt_tokens": 1, "completion_tokens": 2, "total_tokens": None}, 3),
        ({"prompt_tokens": None, "completion_tokens": 2}, 2),
        ({"prompt_tokens": "many"}, None),
        ({}, None),
        (None, None),
    ],
)
def test_usage_is_summed_up(usage: Any, total: int | None) -> None:
    """A sum that was left out is made; no counts are none."""
    chunk = read({"delta": {"content": "x"}}, usage=usage, service_tier="on_demand")
    assert total == (chunk.usage.total_tokens if chunk.usage else None)


def piece(index: int | None, call: str | None, name: str | None, arguments: Any) -> dict[str, Any]:
    function = {"arguments": arguments} | ({"name": name} if name else {})
    return (
        {"function": function}
        | ({"id": call} if call else {})
        | ({} if index is None else {"index": index})
    )


TWO_CALLS: dict[str, list[dict[str, Any]]] = {
    "as OpenAI does": [
        piece(0, "a", "f", ""),
        piece(0, None, None, "1"),
        piece(1, "b", "g", ""),
        piece(1, None, None, "2"),
    ],
    "all with the number 0": [
        piece(0, "a", "f", "1"),
        piece(0, "b", "g", ""),
        piece(0, "", "", "2"),
    ],
    "without numbers": [piece(None, "a", "f", "1"), piece(None, "b", "g", "2")],
    "without numbers and ids": [piece(None, None, "f", "1"), piece(None, None, "g", "2")],
    "without ids": [piece(0, None, "f", ""), piece(0, None, None, "1"), piece(1, None, "g", "2")],
    "with a new id for each piece": [
        piece(0, "a", "f", ""),
        piece(0, "b", None, "1"),
        piece(1, "c", "g", "2"),
    ],
    "with the id in each piece": [
        piece(0, "a", "f", ""),
        piece(0, "a", None, "1"),
        piece(1, "b", "g", "2"),
    ],
    "numbered from 1": [piece(1, "a", "f", ""), piece(1, None, None, "1"), piece(2, "b", "g", "2")],
}


@pytest.mark.parametrize("how", TWO_CALLS)
def test_two_calls_stay_two(how: str) -> None:
    """However a server numbers its calls, each keeps its own arguments."""
    numbers, calls = CallNumbers(), {0: "", 1: ""}
    for each in TWO_CALLS[how]:
        chunk = read({"delta": {"tool_calls": [each]}})
        numbers.set(chunk)
        [told] = chunk.choices[0].delta.tool_calls or []
        assert told.function is not None
        calls[told.index] += (told.function.name or "") + (told.function.arguments or "")
    assert {0: "f1", 1: "g2"} == calls


def test_arguments_may_be_an_object() -> None:
    """Arguments that came as JSON, not as its text, are the same arguments."""
    chunk = read({"delta": {"tool_calls": [piece(0, "a", "f", {"machine": "lab-1"})]}})
    [call] = chunk.choices[0].delta.tool_calls or []
    assert call.function is not None
    assert '{"machine": "lab-1"}' == call.function.arguments


@pytest.mark.parametrize(
    "chunk",
    [
        {"delta": {"content": "Elm.", "role": "model", "tool_calls": None, "refusal": 3}},
        {"delta": {"content": "Elm."}, "index": None, "logprobs": {"content": "none"}},
        {"delta": {"content": "Elm.", "function_call": "none", "audio": {"id": 1}}, "safety": [1]},
    ],
)
def test_strange_fields_beside_the_text_are_no_fault(chunk: dict[str, Any]) -> None:
    """Nulls, extra fields, and known ones of another form."""
    read_as = read(chunk, system_fingerprint=7, usage={"prompt_tokens": 1, "cost": {"eur": None}})
    assert "Elm." == content_of(read_as)


@pytest.mark.parametrize(
    "data", [{"type": "ping"}, {"choices": None, "usage": None}, {"object": "x.progress", "n": 1}]
)
def test_news_of_the_servers_own_says_nothing(data: dict[str, Any]) -> None:
    """A chunk of another type is passed over."""
    assert [] == Answerer().read(json.dumps(data), model="m").choices


def test_an_error_is_told_by_its_object() -> None:
    """Older vLLM puts the error's words at the top."""
    with pytest.raises(MalformedStream, match="out of memory"):
        Answerer().read('{"object": "error", "message": "out of memory"}', model="m")


@pytest.mark.parametrize(
    "body",
    [
        [{"error": {"code": 429, "message": "no quota"}}],
        {"error": {"error": {"message": "no quota"}}},
        {"error": "no quota"},
    ],
)
def test_an_error_is_told_in_its_own_words(body: Any) -> None:
    """Google's stand in a list."""
    with pytest.raises(MalformedStream, match="answer: 'no quota'"):
        Answerer().read(json.dumps(body), model="m")
    assert "no quota" == message_of(body)


def test_the_end_may_have_blanks_around_it() -> None:
    assert ["[DONE]"] == list(EventReader().feed(b"data:  [DONE] \r\n\r\n"))


@pytest.mark.parametrize(
    ("answer", "said", "thought"),
    [
        ("Elm.", "Elm.", ""),
        ("<think>\nHm.\n</think>\n\nElm.", "Elm.", "\nHm.\n"),
        ("\n<thinking>a < b</thinking>Elm.", "Elm.", "a < b"),
        ("[THINK]Hm.[/THINK]Elm.", "Elm.", "Hm."),
        ("<think>Hm, so long", "", "Hm, so long"),
        ("<b> is a tag, <think> too", "<b> is a tag, <think> too", ""),
        ("<thi", "<thi", ""),
        ("<seed:think>Hm.</seed:think>Elm.", "Elm.", "Hm."),
        ("<think>Hm.</think>\n<response>Elm.</response>", "Elm.", "Hm."),
        ("<response>Elm.</response>", "<response>Elm.</response>", ""),
        ("<|channel>thought\nHm.<channel|>Elm.", "Elm.", "\nHm."),
        (
            "<|channel|>analysis<|message|>Hm.<|end|><|start|>assistant"
            "<|channel|>final<|message|>Elm.",
            "Elm.",
            "Hm.",
        ),
    ],
)
@pytest.mark.parametrize("size", [1, 3, 100])
def test_thoughts_between_tags_are_told_apart(
    answer: str, said: str, thought: str, size: int
) -> None:
    """However the answer is cut into pieces."""
    tags = ThoughtTags()
    pieces = [answer[at : at + size] for at in range(0, len(answer), size)]
    parts = [tags.split(piece) for piece in pieces] + [tags.split("", last=True)]
    assert (said, thought) == ("".join(p[0] for p in parts), "".join(p[1] for p in parts))


def test_the_template_may_open_the_thoughts() -> None:
    """The closing tag alone ends them."""
    assert ("Elm.", "Hm. ") == split_thoughts("Hm. </think>\nElm.")
    assert ("Elm.", "") == split_thoughts("Elm.")
