"""Chunks from servers, seams between answers, and arguments from models."""

import json
from contextlib import suppress
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.llm.chunks import Answerer, EventReader, MalformedStream, is_token
from agent_app.llm.continuation import Continuation
from agent_app.llm.messages import continued
from agent_app.llm.tool_json import as_typed, read_arguments


@given(
    st.lists(st.binary(max_size=40), max_size=20),
    st.integers(1, 7),
    st.sampled_from(["\n", "\r\n", "\r"]),
    st.sampled_from(["", "\ufeff"]),
)
def test_events_are_the_same_however_the_bytes_come(
    payloads: list[bytes], size: int, end: str, mark: str
) -> None:
    """Cut anywhere, with any line end of the standard, behind a byte order mark or none, a stream
    gives the same events, each as soon as its last line ends; an empty one is none.
    """
    texts = [payload.hex() for payload in payloads]
    written = f"{mark}data: first{end}{end}" + "".join(f"data: {t}{end}{end}" for t in texts)
    raw = written.encode()
    reader = EventReader()
    found = [e for at in range(0, len(raw), size) for e in reader.feed(raw[at : at + size])]
    assert ["first", *filter(None, texts)] == found


@given(st.binary(max_size=400))
def test_any_bytes_are_events_or_garbage(raw: bytes) -> None:
    """Whatever comes is read or called garbage; nothing else happens."""
    answerer = Answerer()
    with suppress(MalformedStream):
        for data in EventReader().feed(raw + b"\n\n"):
            answerer.read(data, model="m")


json_values = st.recursive(
    st.none() | st.booleans() | st.integers() | st.text(max_size=5),
    lambda inner: (
        st.lists(inner, max_size=3)
        | st.dictionaries(st.sampled_from(["choices", "delta", "content", "index", "error"]), inner)
    ),
    max_leaves=12,
)


@given(json_values)
def test_any_json_is_a_chunk_or_garbage(value: Any) -> None:
    """A chunk of any form is understood or called garbage."""
    with suppress(MalformedStream):
        is_token(Answerer().read(json.dumps(value), model="m"))


def test_lean_chunks_are_filled_in() -> None:
    """Servers that leave out id, time or model are understood, and all chunks are made alike."""
    answerer = Answerer()
    chunk = answerer.read('{"choices": [{"delta": {"content": "x"}}]}', model="m")
    assert (answerer.id, "m", "x") == (chunk.id, chunk.model, chunk.choices[0].delta.content)


SEAMS: dict[str, tuple[str, list[str], str]] = {
    "goes on": ("one two ", ["three", " four"], "three four"),
    "tells it again": ("one two ", ["one", " two three"], "three"),
    "tells it again in one piece": ("one", ["one two"], " two"),
    "begins the same by chance": ("The answer", ["The", " end."], "The end."),
    "two blanks meet": ("one ", [" two"], "two"),
    "only repeats": ("one two", ["one two"], ""),
    "ends while it could repeat": ("Yes, yes", ["Yes"], "Yes"),
    "retells and strays": (
        "Machine lab-1 is ready and has four cores",
        ["Machine lab-1 is ready and ", "runs well"],
        " runs well",
    ),
}


@pytest.mark.parametrize("name", SEAMS)
def test_nothing_is_said_twice_at_the_seam(name: str) -> None:
    """The continuation joins the text so far without a repetition."""
    said, pieces, expected = SEAMS[name]
    continuation = Continuation(said)
    assert expected == "".join(continuation.take(piece) for piece in pieces) + continuation.end()


def test_a_beginning_of_the_clients_own_is_not_told_twice() -> None:
    """Where the client began the answer, a server that repeats all of it is still not heard."""
    continuation = Continuation("two ", before="one ")
    assert (
        "three"
        == "".join(continuation.take(piece) for piece in ["one", " two three"]) + continuation.end()
    )
    assert "three" == Continuation("two ", before="one ").take("two three")
    user, begun = {"role": "user", "content": "x"}, {"role": "assistant", "content": "one "}
    assert "one two " == continued([user, begun], "two ")[-1]["content"]
    assert "one two " == continued([user, begun], "one two ")[-1]["content"]


@given(st.text(max_size=30), st.lists(st.text(max_size=6), max_size=12))
def test_a_seam_loses_nothing_that_is_new(said: str, pieces: list[str]) -> None:
    """What is passed on is the end of what came: only a beginning can be dropped."""
    continuation = Continuation(said)
    passed = "".join(continuation.take(piece) for piece in pieces) + continuation.end()
    assert "".join(pieces).endswith(passed)


ARGUMENTS: dict[str, tuple[str, dict[str, Any] | None]] = {
    "JSON": ('{"a": 1}', {"a": 1}),
    "nothing": ("", {}),
    "a fence": ('```json\n{"a": 1}\n```', {"a": 1}),
    "Python": ("{'a': True, 'b': None}", {"a": True, "b": None}),
    "a comma too many": ('{"a": [1, 2,], }', {"a": [1, 2]}),
    "a string around it": ('"{\\"a\\": 1}"', {"a": 1}),
    "an open end": ('{"a": {"b": 1', {"a": {"b": 1}}),
    "an open end after a comma": ('{"a": 1,', {"a": 1}),
    "an open string": ('{"machine": "lab-1', None),
    "a key without a value": ('{"a": 1, "b":', None),
    "a key alone": ('{"a": 1, "b"', None),
    "half a literal": ('{"force": tru', None),
    "a key twice": ('{"a": 1} {"a": 2}', None),
    "punctuation in a string": ('{"a": "x, ]\\n",}', {"a": "x, ]\n"}),
    "a missing comma": ('{"a": 1 "b": 2}', {"a": 1, "b": 2}),
    "a tuple": ("{'a': (1, 2)}", {"a": [1, 2]}),
    "a list": ("[1]", None),
    "an empty list": ("[]", {}),
    "null": ("null", {}),
    "a line end in a text": ('{"a": "b\nc"}', {"a": "b\nc"}),
    "a bracket too many": ('{"a": 1}}', {"a": 1}),
    "two values": ('{"a": 1} {"b": 2}', None),
    "words": ("provision lab-1", None),
    "code": ("__import__('os').system('id')", None),
    "not a number": ('{"a": NaN}', None),
    "a key that is no string": ("{1: 2}", None),
    "very deep": ("[" * 50_000, None),
    "very long": ('{"a": "' + "x" * 200_000 + '"}', None),
}


@pytest.mark.parametrize("name", ARGUMENTS)
def test_arguments_are_mended_but_never_guessed(name: str) -> None:
    """Nearly JSON is read as it was meant; what is cut off within a value is not."""
    text, expected = ARGUMENTS[name]
    assert expected == read_arguments(text)


def test_what_the_limit_cut_off_is_not_closed() -> None:
    """Arguments that end because the model had to stop may lack more than a bracket."""
    assert {"playbook": "x"} == read_arguments('{"playbook": "x"')
    assert read_arguments('{"playbook": "x"', cut=True) is None
    assert {"a": 1} == read_arguments("{'a': 1,}", cut=True)


def test_no_prefix_of_cut_off_arguments_is_accepted() -> None:
    whole = '{"command": "echo \\"}]\\" \'}\'", "on": ["lab-1", "lab-2"], "more": {"count": 120}}'
    assert read_arguments(whole, cut=True) is not None
    assert not any(read_arguments(whole[:end], cut=True) for end in range(len(whole)))


@pytest.mark.parametrize(
    ("kind", "written", "expected"),
    [
        ("integer", "5", 5),
        ("integer", "five", "five"),
        ("integer", "5.5", "5.5"),
        ("number", "5.5", 5.5),
        ("boolean", "True", True),
        ("boolean", "1", "1"),
        ("array", '["a", "b"]', ["a", "b"]),
        ("array", "a", ["a"]),
        ("object", '{"a": 1}', {"a": 1}),
        ("string", "5", "5"),
    ],
)
def test_an_argument_gets_the_type_that_its_tool_wants(
    kind: str, written: str, expected: Any
) -> None:
    """Small models write every value as a text; what is none of the type is left to the tool."""
    for schema in ({"type": kind}, {"anyOf": [{"type": kind}, {"type": "null"}]}):
        assert {"x": expected} == as_typed({"x": written}, {"properties": {"x": schema}})


@given(st.text(max_size=60))
def test_any_arguments_are_read_or_not(text: str) -> None:
    """Whatever a model writes, reading it fails by None alone."""
    assert isinstance(read_arguments(text), dict | None)
