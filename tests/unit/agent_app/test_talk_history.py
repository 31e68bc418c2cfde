"""Which earlier turns a small model reads."""

from datetime import UTC, datetime, timedelta
from itertools import pairwise

from agent_app.conversation.lane_history import Asked, Pair, as_messages, talk_history
from agent_app.records import Message, Role

NOW = datetime(2026, 1, 1, tzinfo=UTC)


def pair(number: int, length: int = 100) -> Pair:
    same = {"id": number, "conversation": "main", "turn": str(number), "at": NOW}
    answer = Message(role=Role.ASSISTANT, text="a" * length, meta={"intent": "talk"}, **same)
    return Pair(Message(role=Role.USER, text="q" * 100, meta={}, **same), answer)


def history(pairs: list[Pair], now: datetime) -> list[Pair]:
    return [each.pair for each in talk_history(pairs, now)]


def test_the_history_is_bounded_and_seldom_cut() -> None:
    pairs = [*map(pair, range(100))]
    windows = [history(pairs[: at + 1], NOW) for at in range(100)]
    assert pairs == [each[-1] for each in windows]
    assert 25 == max(map(len, windows))
    assert 4 == sum(before != after[:-1] for before, after in pairwise(windows))


def test_a_pause_keeps_the_latest_turns() -> None:
    pairs, later = [*map(pair, range(20))], NOW + timedelta(days=1)
    assert pairs[-7:] == history(pairs, later)
    assert [pair(20, 3000)] == history([*pairs, pair(20, 3000)], later)


def test_a_standing_note_is_repeated_only_when_it_changes() -> None:
    pairs = [*map(pair, range(3))]
    for each, day in zip(pairs, ("Monday", "Tuesday", "Tuesday"), strict=True):
        each.answer.meta["standing"] = [day]
    asked = as_messages(talk_history(pairs, NOW), Asked("q", ["Monday"]))[::2]
    assert ["[Monday]", "[Tuesday]", "", "[Monday]"] == [m["content"].strip("q\n") for m in asked]
