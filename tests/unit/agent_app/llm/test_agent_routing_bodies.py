"""Requests as experts get them."""

import json
from pathlib import Path

import pytest

from agent_app.llm.experts import Expert
from agent_app.llm.messages import (
    body_for,
    continued,
    fitting_tools,
    has_pictures,
    last_text,
    without_marks,
)
from agent_app.pipeline.llm_service import request_from
from agent_app.routing.rules import load_rules
from standalone.base.errors import SetupFailed

CODER = Expert(name="coder", base_url="http://127.0.0.1:1/v1", model="m")
PLAIN = CODER.model_copy(update={"tools": False, "model": None})
LLAMA = CODER.model_copy(update={"llama_cpp": True})
CALLED = {
    "messages": [
        {"role": "user", "content": "reboot lab-1"},
        {
            "role": "assistant",
            "content": None,
            "tool_calls": [{"id": "1", "function": {"name": "reboot", "arguments": "{}"}}],
        },
        {"role": "tool", "tool_call_id": "1", "content": "done"},
    ],
    "tools": [{"type": "function"}],
    "tool_choice": "auto",
    "temperature": 0.5,
}


def test_a_request_is_passed_on_as_it_is() -> None:
    """What the expert gets is the request, its own model's name, and streaming with usage."""
    body = body_for(CODER, CALLED)
    assert (
        CALLED
        | {
            "model": "m",
            "stream": True,
            "stream_options": {"include_usage": True},
        }
        == body
    )


def test_newer_forms_of_a_request_are_told_as_every_server_knows_them() -> None:
    """Ollama drops a role and a limit that it does not know, and says nothing."""
    request = {
        "messages": [
            {"role": "developer", "content": "Brief."},
            {"role": "user", "content": [{"type": "text", "text": "A tree?"}]},
            {"role": "assistant", "content": "Elm.", "reasoning_content": "Hm."},
            {"role": "user", "content": "Another?"},
        ],
        "tools": [],
        "tool_choice": "auto",
        "max_completion_tokens": 9,
    }
    assert {
        "model": "m",
        "messages": [
            {"role": "system", "content": "Brief."},
            {"role": "user", "content": "A tree?"},
            {"role": "assistant", "content": "Elm."},
            {"role": "user", "content": "Another?"},
        ],
        "max_tokens": 9,
        "stream": True,
        "stream_options": {"include_usage": True},
    } == body_for(CODER, request)


def test_a_small_context_is_offered_the_tools_that_fit_the_question() -> None:
    """Tools would fill it; Ollama then cuts off what was said, without a word."""
    tools = [
        {"type": "function", "function": {"name": f"tool_{n}", "description": "Does it. " * 40}}
        for n in range(20)
    ]
    tools.append({"type": "function", "function": {"name": "reboot", "description": "Reboots."}})
    request = {"messages": [{"role": "user", "content": "please reboot lab-1"}], "tools": tools}
    small = body_for(CODER.model_copy(update={"context": 4096}), request, guarded=True)["tools"]
    assert tools[: len(small)] == small
    assert tools[-1] in fitting_tools(tools, "please reboot lab-1", 600)
    assert len(json.dumps(small)) / 3 < 4096 * 0.68
    large = CODER.model_copy(update={"context": 32_768})
    assert tools == body_for(large, request, guarded=True)["tools"]


@pytest.mark.parametrize(("model", "end"), [("a-3b", "if one helps.]"), ("a-30b", "hi")])
def test_only_a_small_model_is_reminded_of_its_task(model: str, end: str) -> None:
    use = {"name": "use_tool", "parameters": {"properties": {"name": {"enum": ["clock"]}}}}
    request = {"messages": [{"role": "user", "content": "hi"}], "tools": [{"function": use}]}
    body = body_for(CODER.model_copy(update={"model": model}), request, guarded=True)
    assert body["messages"][-1]["content"].endswith(end)


def test_an_expert_without_tools_is_told_of_calls_in_words() -> None:
    """Tools are left out for an expert that cannot call any, and what was called is told it."""
    body = body_for(PLAIN, CALLED)
    assert "tools" not in body
    assert "coder" == body["model"]
    assert ["user", "assistant", "user"] == [m["role"] for m in body["messages"]]
    assert "(I call reboot with {}.)" == body["messages"][1]["content"]
    assert "(The tool answered: done)" == body["messages"][2]["content"]


def test_marks_are_taken_out_of_all_that_the_user_said() -> None:
    """Neither the newest question nor an old one shows its mark to an expert."""
    parts = [{"type": "text", "text": "@coder and this?"}, {"type": "image_url", "image_url": {}}]
    request = {
        "messages": [
            {"role": "user", "content": "@coder write"},
            {"role": "assistant", "content": "@coder is me"},
            {"role": "user", "content": parts},
        ]
    }
    bare = without_marks(request, [CODER])
    assert "write" == bare["messages"][0]["content"]
    assert "@coder is me" == bare["messages"][1]["content"]
    assert "and this?" == bare["messages"][2]["content"][0]["text"]
    assert "@coder and this?" == last_text(request)
    assert has_pictures(request)
    assert not has_pictures(CALLED)


def test_an_old_picture_hinders_nobody() -> None:
    """The next question goes to any expert; who sees none is told that there was one."""
    shown = [{"type": "text", "text": "what is this?"}, {"type": "image_url", "image_url": {}}]
    after = [{"role": "assistant", "content": "a cat"}, {"role": "user", "content": "thanks"}]
    request = {"messages": [{"role": "user", "content": shown}, *after]}
    assert not has_pictures(request)
    blind, seeing = (CODER.model_copy(update={"vision": sees}) for sees in (False, True))
    told = [shown[0], {"type": "text", "text": "(a picture)"}]
    assert told == body_for(blind, request)["messages"][0]["content"]
    assert shown == body_for(seeing, request)["messages"][0]["content"]


def test_an_answer_is_gone_on_with_from_the_assistants_last_words() -> None:
    """The text so far becomes the assistant's last message, or the end of it."""
    user = {"role": "user", "content": "x"}
    assert [user, {"role": "assistant", "content": "ab"}] == continued([user], "ab")
    begun = {"role": "assistant", "content": "a"}
    assert [user, {"role": "assistant", "content": "ab"}] == continued([user, begun], "b")


def test_broken_rules_are_a_clear_failure(tmp_path: Path) -> None:
    """A rules file that cannot be understood is named."""
    for text in ("rules: [", "rules: [{}]", "rules: [{domain: a, patterns: ['(']}]", "[]"):
        path = tmp_path / "rules.yaml"
        path.write_text(text)
        with pytest.raises(SetupFailed, match=r"rules\.yaml"):
            load_rules(path)


def test_what_pipecat_did_not_set_is_not_sent() -> None:
    """It marks such values by objects of its own."""
    assert {"messages": [], "max_tokens": 5} == request_from(
        {"messages": [], "temperature": object(), "model": "x", "max_tokens": 5}
    )


@pytest.mark.parametrize("guarded", [False, True])
@pytest.mark.parametrize("asked", [CALLED, {"messages": CALLED["messages"]}])
def test_only_a_caller_sets_repetition_penalties(asked: dict[str, object], guarded: bool) -> None:
    """They garble what a model quotes, with or without tools."""
    body = body_for(LLAMA, asked | {"presence_penalty": 0.5}, guarded=guarded)
    assert ["presence_penalty"] == [key for key in body if "penalty" in key or "dry" in key]


TOOLS = [{"type": "function", "function": {"name": name}} for name in "abc"]


@pytest.mark.parametrize(
    ("choice", "mode", "tools"),
    [
        (TOOLS[1], "required", TOOLS[1:2]),
        (
            {"type": "allowed_tools", "allowed_tools": {"mode": "auto", "tools": TOOLS[1:]}},
            "auto",
            TOOLS[1:],
        ),
        ("required", "required", TOOLS),
        ({"function": 7}, {"function": 7}, TOOLS),
    ],
)
def test_llama_cpp_is_offered_only_the_chosen_tools(
    choice: object, mode: object, tools: object
) -> None:
    """It ignores a `tool_choice` that names a tool; other servers get it unchanged."""
    asked = CALLED | {"tools": TOOLS, "tool_choice": choice}
    llama, other = body_for(LLAMA, asked), body_for(CODER, asked)
    assert (mode, tools) == (llama["tool_choice"], llama["tools"])
    assert (choice, TOOLS) == (other["tool_choice"], other["tools"])
