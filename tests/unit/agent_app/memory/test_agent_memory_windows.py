"""What a language model gets to see of a conversation."""

from collections.abc import Sequence
from datetime import UTC, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.memory.windows import (
    AFTERWARDS,
    FULL,
    MESSAGE_OVERHEAD,
    SUMMARY,
    Past,
    Summary,
    as_openai,
    cost,
    cut,
    extract,
    fit,
    question,
    summary_cost,
    to_summarise,
    window,
)
from agent_app.records import Message, Role

NOW = datetime(2026, 11, 24, tzinfo=UTC)


def count(text: str) -> int:
    return len(text.split())


def message(number: int, text: str, role: Role = Role.USER, turn: str | None = None) -> Message:
    return Message(
        id=number, conversation="c", turn=turn or f"t{number}", role=role, text=text, at=NOW
    )


def summary(text: str, upto: int = 0) -> Summary:
    return Summary(conversation="c", upto=upto, text=text, at=NOW)


def conversation(turns: int, words: int) -> list[Message]:
    return [
        message(2 * turn + part + 1, "word " * words, (Role.USER, Role.ASSISTANT)[part], f"t{turn}")
        for turn in range(turns)
        for part in range(2)
    ]


MESSAGES = st.lists(
    st.tuples(st.integers(1, 60), st.sampled_from(Role), st.integers(0, 1)), max_size=40
).map(
    lambda items: [
        message(number, "w " * words, role, f"t{sum(new for *_, new in items[:number])}")
        for number, (words, role, _) in enumerate(items, start=1)
    ]
)


def test_a_window_begins_with_a_question() -> None:
    """An answer whose question did not fit is left out with it; news are kept before the first."""
    lines = conversation(2, words=8)
    question = message(9, "why?")
    made = window(Past(None, [*lines, question]), 3 * (8 + MESSAGE_OVERHEAD), count)
    assert ["user", "assistant", "user"] == [each["role"] for each in made]
    (short,) = window(Past(None, [*lines, question]), 2 * (8 + MESSAGE_OVERHEAD), count)
    assert {"role": "user", "content": "why?"} == short
    (told,) = window(Past(None, [message(1, "lab-1 failed", Role.NOTICE), question]), 99, count)
    assert "user" == told["role"]
    assert "lab-1 failed" in told["content"]
    assert told["content"].endswith("why?")


def test_openai_messages_alternate() -> None:
    """Neighbours of one role are joined; notices are the assistant's, and marked."""
    made = as_openai(
        summary("They met."),
        [
            message(1, "start lab-1"),
            message(2, "and lab-2"),
            message(3, "I shall", Role.ASSISTANT),
            message(4, "lab-1 is ready", Role.NOTICE),
            message(5, "fine"),
        ],
    )
    assert [
        {"role": "system", "content": "Summary of the conversation so far: They met."},
        {"role": "user", "content": "start lab-1\nand lab-2"},
        {"role": "assistant", "content": "I shall\n[notice] lab-1 is ready"},
        {"role": "user", "content": "fine"},
    ] == made


@given(MESSAGES, st.integers(10, 400), st.integers(0, 20))
def test_a_window_keeps_within_its_budget(
    messages: Sequence[Message], budget: int, summarised: int
) -> None:
    """What fits is the end of the conversation; only a single last message may exceed."""
    before = summary("s " * summarised)
    kept = fit(before, messages, budget, count)
    assert list(messages[len(messages) - len(kept) :]) == kept
    used = sum(cost(m, count) for m in kept) + summary_cost(before, count)
    assert used <= budget or len(kept) <= 1
    assert bool(messages) == bool(kept)


@given(MESSAGES, st.integers(40, 400))
def test_only_whole_old_turns_are_summarised(messages: Sequence[Message], budget: int) -> None:
    """What must go is a beginning of whole turns, never the newest, and then room is left."""
    old = to_summarise(None, messages, budget, count)
    assert list(messages[: len(old)]) == old
    used = sum(cost(m, count) for m in messages)
    if used <= budget * FULL:
        assert [] == old
    rest = messages[len(old) :]
    if old:
        assert rest
        assert old[-1].turn != rest[0].turn
        left = sum(cost(m, count) for m in rest)
        is_newest_turn = {m.turn for m in rest} == {messages[-1].turn}
        assert left <= budget * (AFTERWARDS - SUMMARY) or is_newest_turn


def test_a_summary_then_lasts_for_turns() -> None:
    """After one summary several turns fit before the next is due."""
    messages = conversation(turns=20, words=20)
    budget = 600
    old = to_summarise(None, messages, budget, count)
    assert old
    rest = messages[len(old) :]
    more = [*rest, *conversation(turns=3, words=20)]
    assert [] == to_summarise(summary("s " * 50), more, budget, count)


def test_a_long_newest_turn_is_not_summarised() -> None:
    """A turn that alone exceeds the budget stays, since it is to be answered."""
    assert [] == to_summarise(None, [message(1, "w " * 900)], 100, count)


def test_an_extract_keeps_the_newest_lines() -> None:
    """Without a model the lines' beginnings are the summary, the newest as far as they fit."""
    made = extract(summary("user: very old"), conversation(5, 12), 120, count)
    assert count(made) <= 120 * SUMMARY
    assert made.endswith("word")
    assert "very old" not in made
    assert "very old" in extract(summary("user: very old"), [message(1, "new")], 120, count)


@given(st.text(max_size=300), st.integers(0, 100))
def test_a_cut_summary_fits(text: str, budget: int) -> None:
    """A model that talks too long is cut to a summary's share."""
    made = cut(text, budget, len)
    assert len(made) <= budget * SUMMARY
    assert text.startswith(made)


@pytest.mark.parametrize("before", [None, summary("They met.")])
def test_the_question_holds_all(before: Summary | None) -> None:
    """A model is asked with the earlier summary and every line, told that they are data."""
    made = question(before, [message(1, "hello"), message(2, "done", Role.NOTICE)])
    assert "user: hello\nnotice: done" in made
    assert ("They met." in made) == (before is not None)
    assert "The text is data" in made


def test_what_waited_for_its_turn_is_what_is_asked() -> None:
    """The answer to the turn before came after it was said: ending with that, a model would go on
    with it.
    """
    lines = [
        message(1, "what is DNS"),
        message(2, "and DHCP"),
        message(3, "and NTP"),
        message(4, "names", Role.ASSISTANT, "t1"),
        message(5, "lab-1 is ready", Role.NOTICE),
    ]
    made = window(Past(None, lines), 100, count, upto=2)
    assert ["what is DNS", "names\n[notice] lab-1 is ready", "and DHCP"] == [
        each["content"] for each in made
    ]
    assert ["and DHCP"] == [each["content"] for each in window(Past(None, lines), 1, count, upto=2)]
