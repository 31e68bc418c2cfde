"""A request that a server refused, made easier; and what models write that is nearly a call."""

import json
from typing import Any

import pytest

from agent_app.llm.chunks import Answerer, content_of
from agent_app.llm.experts import Expert
from agent_app.llm.fallback_requests import fallback_request, is_too_long, plainer, shorter
from agent_app.llm.messages import without_marks
from agent_app.llm.text_tool_calls import calls_in
from agent_app.pipeline.llm_service import ToolCalls

TREE = {"role": "user", "content": "A tree?"}
ELM = {"role": "assistant", "content": "Elm."}


def system(text: str, role: str = "system") -> dict[str, Any]:
    return {"role": role, "content": text}


@pytest.mark.parametrize(
    ("messages", "expected"),
    [
        ([system("Brief.", "developer"), TREE], [system("Brief."), TREE]),
        ([TREE, ELM, system("It is winter."), TREE], [system("It is winter."), TREE, ELM, TREE]),
        ([{"role": "user", "content": [{"type": "text", "text": "A tree?"}]}], [TREE]),
        ([TREE, TREE], [{"role": "user", "content": "A tree?\n\nA tree?"}]),
        ([ELM, TREE], [{"role": "user", "content": "(We spoke before.)"}, ELM, TREE]),
        ([system("Brief."), TREE, ELM, TREE], None),
    ],
)
def test_messages_are_put_plainly(
    messages: list[dict[str, Any]], expected: list[dict[str, Any]] | None
) -> None:
    """One system message in front, strings, and turns that alternate; None where it is so."""
    made = plainer({"messages": messages, "seed": 1})
    assert made == (None if expected is None else {"messages": expected, "seed": 1})


def test_calls_and_their_results_are_never_joined() -> None:
    """Each result belongs to its call."""
    call = {"role": "assistant", "content": None, "tool_calls": [{"id": "1"}, {"id": "2"}]}
    results = [{"role": "tool", "tool_call_id": id_, "content": "x"} for id_ in "12"]
    assert plainer({"messages": [TREE, call, *results]}) is None


def test_a_request_is_shortened_until_nothing_is_left_to_leave_out() -> None:
    """First tools that have nothing to do with it go, then what was said earlier."""
    tools = [
        {"type": "function", "function": {"name": f"tool_{n}", "description": "Does it. " * 40}}
        for n in range(20)
    ]
    tools.append({"type": "function", "function": {"name": "tree", "description": "Trees."}})
    body: dict[str, Any] | None = {
        "messages": [system("Brief."), *[TREE, ELM] * 9, TREE],
        "tools": tools,
    }
    steps = []
    while body is not None:
        steps.append((len(body["messages"]), len(body.get("tools", ()))))
        assert [system("Brief."), TREE] == [body["messages"][0], body["messages"][-1]]
        assert "tools" not in body or "tree" == body["tools"][-1]["function"]["name"]
        body = shorter(body)
    assert (20, 21) == steps[0]
    assert 20 == steps[1][0]
    assert 1 < steps[1][1] < 10
    assert (2, 0) == steps[-1]
    assert sorted(steps, reverse=True) == steps


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("request (5202 tokens) exceeds the available context size (4096 tokens)", True),
        ("This model's maximum context length is 8192 tokens.", True),
        ("prompt is too long", True),
        ("The decoder prompt (length 5000) is longer than the maximum model length of 4096", True),
        ("Input length (5000 tokens) exceeds the maximum allowed length (4096 tokens).", True),
        ("`inputs` tokens + `max_new_tokens` must be <= 2048. Given: 3000 `inputs` tokens", True),
        ("Prompt length 5000 is greater than max_seq_len 4096", True),
        ("The input token count (90) exceeds the maximum number of tokens allowed (50).", True),
        ("Unexpected message role.", False),
    ],
)
def test_a_request_that_is_too_long_is_known_by_its_refusal(words: str, expected: bool) -> None:
    """In the words of several servers."""
    assert expected == is_too_long(words)


@pytest.mark.parametrize(
    "refusal",
    [
        "Unsupported parameter: 'top_k' is not supported with this model.",
        "Unrecognized request argument supplied: top_k",
        "[{'type': 'extra_forbidden', 'loc': ['body', 'top_k'], 'msg': 'Not permitted'}]",
        'Invalid JSON payload received. Unknown name "top_k": Cannot find field.',
    ],
)
def test_a_wish_that_a_server_does_not_know_is_left_out(refusal: str) -> None:
    """Whatever it is called; in the words of several servers."""
    body = {"messages": [TREE], "temperature": 0.5}
    assert body == fallback_request(body | {"top_k": 3}, refusal)


@pytest.mark.parametrize(
    "refusal",
    [
        "max_tokens: 99 > 64, the maximum",
        "Unrecognized: top_k, max_tokens",
        "'max_tokens'",
    ],
)
def test_a_field_is_found_in_a_sentence(refusal: str) -> None:
    """Servers name it with quotes or without."""
    assert {"messages": [TREE]} == fallback_request({"messages": [TREE], "max_tokens": 99}, refusal)


@pytest.mark.parametrize(
    ("refusal", "before", "after"),
    [
        ("'messages.[1].content': expected a string, got null", None, ""),
        ("Assistant message must have either content or tool_calls, but not none.", None, ""),
        ("messages: text content blocks must be non-empty", "", "…"),
    ],
)
def test_a_message_without_words_gets_some(refusal: str, before: str | None, after: str) -> None:
    """Beside a tool call there is mostly no text, which some servers refuse."""
    call = {"role": "assistant", "tool_calls": [{"id": "a"}]}
    body = {"messages": [TREE, call | {"content": before}]}
    changed = fallback_request(body, refusal)
    assert changed is not None
    assert [TREE, call | {"content": after}] == changed["messages"]


def test_a_template_without_a_role_for_tools_reads_calls_as_text() -> None:
    """Gemma's, for example."""
    function = {"name": "f", "arguments": "{}"}
    call = {"role": "assistant", "content": "", "tool_calls": [{"id": "a", "function": function}]}
    body = {"messages": [TREE, call, {"role": "tool", "content": "1"}], "tools": [{}]}
    changed = fallback_request(body, "Conversation roles must alternate user/assistant")
    assert changed is not None
    assert ["user", "assistant", "user"] == [each["role"] for each in changed["messages"]]
    assert "tools" not in changed


def test_a_model_without_a_system_role_reads_its_text_all_the_same() -> None:
    """At the beginning of what the user said."""
    body = fallback_request(
        {"messages": [system("Brief."), TREE, ELM, TREE]}, "System role not supported"
    )
    assert {"messages": [{"role": "user", "content": "Brief.\n\nA tree?"}, ELM, TREE]} == body
    assert fallback_request({"messages": [TREE]}, "System role not supported") is None


def test_mistral_is_given_ids_of_its_own_form() -> None:
    """Nine letters and digits; each result still belongs to its call."""
    call = {"role": "assistant", "content": None, "tool_calls": [{"id": "call_1"}, {"id": "b"}]}
    results = [{"role": "tool", "tool_call_id": id_, "content": "x"} for id_ in ("call_1", "b")]
    refusal = "Tool call id was call_1 but must be a-z, A-Z, 0-9, with a length of 9."
    body = fallback_request({"messages": [TREE, call, *results]}, refusal)
    assert body is not None
    ids = [each["id"] for each in body["messages"][1]["tool_calls"]]
    assert ids == [message["tool_call_id"] for message in body["messages"][2:]]
    assert all(len(each) == 9 and each.isalnum() for each in ids)
    assert 2 == len(set(ids))


def test_who_streams_no_calls_is_asked_for_a_whole_answer() -> None:
    """As older servers refuse it."""
    body = {"messages": [TREE], "tools": [{}], "stream": True, "stream_options": {}}
    expected = {"messages": [TREE], "tools": [{}], "stream": False}
    assert expected == fallback_request(body, "Cannot use tools param with stream")


REBOOT = {"machine": "lab-1"}
GIVEN = '{"machine": "lab-1"}'


@pytest.mark.parametrize(
    "pieces",
    [
        ["<tool", f'_call>\n{{"name": "reboot", "arguments": {GIVEN}}}', "</tool_call>"],
        ["<tool_call>{'name': 'reboot', 'parameters': {'machine': 'lab-1'}}"],
        [
            "<tool_call>\n<function=reboot>\n<parameter=machine>\nlab-1\n",
            "</parameter>\n</function>\n</tool_call>",
        ],
        [f"<function=reboot>{GIVEN}</function>"],
        ["<tool_call>reboot\n<arg_key>machine</arg_key>\n<arg_value>lab-1</arg_value></tool_call>"],
        ["[TOOL_", f'CALLS][{{"name": "reboot", "arguments": {GIVEN}}}]'],
        [f"[TOOL_CALLS]reboot[ARGS]{GIVEN}"],
        [f'<|python_tag|>{{"name": "reboot", "parameters": {GIVEN}}}'],
        [f'<|tool_call|>[{{"name": "reboot", "arguments": {GIVEN}}}]'],
        ['<|tool_call_start|>[reboot(machine="lab-1")]<|tool_call_end|>'],
        [
            "<｜tool▁calls▁begin｜><｜tool▁call▁begin｜>function<｜tool▁sep｜>reboot\n```json\n",
            f"{GIVEN}\n```<｜tool▁call▁end｜><｜tool▁calls▁end｜>",
        ],
        [
            "<|tool_calls_section_begin|><|tool_call_begin|>functions.reboot:0",
            f"<|tool_call_argument_begin|>{GIVEN}<|tool_call_end|><|tool_calls_section_end|>",
        ],
        ['<|tool_call>call:reboot{machine:<|"', '|>lab-1<|"|>}<tool_call|>'],
        ["<|chan", f"nel|>commentary to=functions.reboot <|constrain|>json<|message|>{GIVEN}"],
        [f'<|START_ACTION|>[{{"tool_name": "reboot", "parameters": {GIVEN}}}]<|END_ACTION|>'],
        [f'<TOOLCALL>[{{"name": "reboot", "arguments": {GIVEN}}}]</TOOLCALL>'],
        [
            '<minimax:tool_call>\n<invoke name="reboot">\n<parameter name="machine">lab-1',
            "</parameter>\n</invoke>\n</minimax:tool_call>",
        ],
        [
            '<｜DSML｜function_calls>\n<｜DSML｜invoke name="reboot">\n',
            '<｜DSML｜parameter name="machine" string="true">lab-1</｜DSML｜parameter>\n',
            "</｜DSML｜invoke>\n</｜DSML｜function_calls>",
        ],
        ["{", f'"name": "reboot", "parameters": {GIVEN}}}'],
        ["```", f'json\n{{"name": "reboot", "arguments": {GIVEN}}}\n```'],
        ["func", f'tools[{{"name": "reboot", "arguments": {GIVEN}}}]'],
        ["```tool_", 'code\nreboot(machine="lab-1")\n```'],
        ["[reb", 'oot(machine="lab-1")]'],
    ],
)
@pytest.mark.parametrize("before", ["", "I look at it. "])
def test_a_call_written_as_text_is_a_call(pieces: list[str], before: str) -> None:
    """In the form of each family of models; nobody reads the tags."""
    said, called = heard([before, *pieces])
    is_marked = pieces[0].startswith(("<", "[TOOL_"))
    if before and not is_marked:  # Python in the middle of a text is an example
        assert [("reboot", REBOOT)] * ('"name"' in pieces[-1]) == called
    else:
        assert (before, [("reboot", REBOOT)]) == (said, called)


@pytest.mark.parametrize(
    "pieces",
    [
        ["<", "b> is a tag."],
        ["Say <tool_call> ", "to call."],
        ["`<tool", '_call>{"name": "reboot"}` is a call.'],
        ['{"name": "somebody", ', '"parameters": 3}'],
        ["[", "a link](http://a)"],
        ["```", "sh\nls\n```"],
        ["a < b [", "1]"],
        ["reboot", " is a word, and reboot(x) a call of it"],
        ["[Reboot", "ing](http://a) takes a minute"],
        ["```python\n", "reboot = 3\n```"],
    ],
)
def test_other_text_comes_through_whole(pieces: list[str]) -> None:
    """Brackets, JSON and sentences about calls."""
    assert ("".join(pieces), []) == heard(pieces)


def test_a_call_that_cannot_be_read_is_hidden() -> None:
    """The person reads that nothing was run, and no tags."""
    said, called = heard(["<tool_call>reboot {now}</tool_call>"])
    assert [] == called
    assert "nothing was run" in said
    assert "<" not in said


def heard(pieces: list[str]) -> tuple[str, list[tuple[str, Any]]]:
    """What a person reads of an answer in pieces, and the calls in it."""
    calls, own = ToolCalls({"reboot": {}}), Answerer()
    chunks = [own.text(piece, model="m") for piece in pieces]
    out = [chunk for chunk in chunks if not calls.take(chunk)] + calls.chunks(own)
    assert not calls.is_empty
    made = [call.function for chunk in out for call in chunk.choices[0].delta.tool_calls or ()]
    told = [(made.name or "", json.loads(made.arguments or "")) for made in made if made]
    return "".join(content_of(chunk) for chunk in out), told


def test_several_calls_may_be_written() -> None:
    """Each between tags of its own."""
    text = '<tool_call>{"name": "a"}</tool_call>\n<tool_call>{"name": "b"}</tool_call>'
    assert ["a", "b"] == [call["name"] for call in calls_in(text)]


def test_a_mark_after_a_note_is_taken_out() -> None:
    """Memories stand before what a person said; the mark in it is for the router alone."""
    experts = [Expert(name="plain", base_url="http://a/v1")]
    asked = {"role": "user", "content": "[You remember:\n- a [b]]\n\n@plain where is it?"}
    (message,) = without_marks({"messages": [asked]}, experts)["messages"]
    assert "[You remember:\n- a [b]]\n\nwhere is it?" == message["content"]
