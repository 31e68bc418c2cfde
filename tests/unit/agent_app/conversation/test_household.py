"""A small model's calls of the household's tools admit only the owner's words."""

import pytest

from agent_app.conversation.household import NOTATIONS, read_call
from tests.support import interfaces

SAID = "remind me at 5, to run print(1); print(2)"


@pytest.fixture
def tools(settings):
    return {each.name: each for each in interfaces.unconnected_tools(settings)}


def test_each_notation_fits_its_tool(tools):
    for each in NOTATIONS.values():
        schema, given = tools[each.tool].parameters, {*each.spans, each.whole} - {""}
        assert {*schema.get("required", ())} <= given <= schema["properties"].keys(), each


@pytest.mark.parametrize(
    ("reply", "call"),
    [
        ("remind(at 5; run)", ("set_reminder", {"when": "at 5", "text": "run"})),
        ("remind(; run)", ("set_reminder", {"text": "run"})),
        ("python(print(1); print(2))", ("code_runner", {"code": "print(1); print(2)"})),
        ("file()", ("read_attachment", {"question": SAID})),
        ("remind(at 6; run)", None),
        ("put()", None),
        ("agenda(run)", None),
        ("reboot(me)", None),
    ],
)
def test_an_argument_is_a_span_of_the_turn(tools, reply, call):
    assert call == read_call(reply, tools, SAID)


@pytest.mark.parametrize(
    ("said", "reply", "when"),
    [
        ("Morgen um 8 muss der Müll raus, erinner mich", "remind(8; Müll raus)", "Morgen um 8"),
        ("bins on Friday at 7 pm, nudge me", "remind(at 7; bins)", "on Friday at 7 pm"),
        ("tomorrow, nudge me at 5 about Eva", "remind(at 5; Eva)", "tomorrow at 5"),
        ("nudge me at 5 about Friday lunch", "remind(at 5; Friday lunch)", "at 5"),
    ],
)
def test_a_time_is_taken_whole(tools, said, reply, when):
    call = read_call(reply, tools, said)
    assert call is not None
    assert when == call[1]["when"]
