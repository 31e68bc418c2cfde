"""The earlier turns that each lane shows to its model. Pure.

Each request extends the lane's last one, so the server reads only what is new: a CPU takes about
0.1 s for each token that is not in its cache. A turn's notes are therefore stored with its answer.
"""

import json
from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from itertools import zip_longest
from typing import Any, NamedTuple

from agent_app.conversation.household import KEYWORDS
from agent_app.intents.meaning.catalogue import TALK
from agent_app.records import Message

ACTION_LANE = "action"
# In characters. Both histories must fit beside both prompts in the server's one context.
_LONGEST_TALK, _LONGEST_ACTIONS, _LONGEST_ANSWER = 5_000, 3_000, 200
_KEPT_SHARE = 0.3
# By then the server may have unloaded the model, and would have to read everything again.
_PAUSE = timedelta(hours=1)


class Pair(NamedTuple):
    question: Message
    answer: Message

    @property
    def is_talk(self) -> bool:
        return self.answer.meta.get("intent") == TALK

    @property
    def is_action(self) -> bool:
        return self.answer.meta.get("lane") == ACTION_LANE

    @property
    def keyword(self) -> str | None:
        """The hand-over that stands for the turn, if a household tool answered it."""
        return KEYWORDS.get(self.answer.meta.get("tool", ""))

    @property
    def said(self) -> str:
        """The answer without the choices below it."""
        return self.answer.text.removesuffix(self.answer.meta.get("aside", "")).rstrip()


class Asked(NamedTuple):
    """A sentence with its notes. `standing` ones, such as the date, hold until they change."""

    text: str
    standing: Sequence[str] = ()
    notes: Sequence[str] = ()


class Entry(NamedTuple):
    """A turn in a lane's history. `call` is the tool call whose result was the answer."""

    pair: Pair
    asked: Asked
    answer: str
    call: dict[str, Any] | None = None


def talk_history(earlier: Sequence[Pair], now: datetime) -> list[Entry]:
    """The talk, and as a hand-over each household action that talk followed: "also butter"."""
    entries: list[Entry] = []
    for pair, following in zip_longest(earlier, earlier[1:]):
        if pair.answer.meta.get("tool") == "forget":  # the notes may hold what was forgotten
            entries.clear()
        elif pair.is_talk:
            entries.append(Entry(pair, _asked(pair), pair.said))
        elif pair.keyword and (following is None or following.is_talk):
            entries.append(Entry(pair, Asked(shortened(pair.question.text)), pair.keyword))
    return _latest(entries, now, _LONGEST_TALK)


def action_history(earlier: Sequence[Pair], now: datetime) -> list[Entry]:
    """The turns of a tool-calling model, without what it has looked at."""
    entries: list[Entry] = []
    for pair in earlier:
        if pair.answer.meta.get("tool") == "forget":
            entries.clear()
        elif pair.is_action:
            call = pair.answer.meta.get("call")
            entries.append(Entry(pair, _asked(pair), shortened(pair.said), call))
    return _latest(entries, now, _LONGEST_ACTIONS)


def as_messages(history: Sequence[Entry], asked: Asked) -> list[dict[str, Any]]:
    """The history and the new sentence. Only notes that are known beforehand precede a sentence."""
    messages: list[dict[str, Any]] = []
    known: Sequence[str] = ()
    for each, entry in zip_longest([*(e.asked for e in history), asked], history):
        before = [f"[{note}]" for note in each.standing if note not in known]
        lines = [*before, each.text, *(f"[{note}]" for note in each.notes)]
        messages += [{"role": "user", "content": "\n".join(lines)}, *_answer(entry)]
        known = each.standing or known
    return messages


def shortened(text: str, most: int = _LONGEST_ANSWER) -> str:
    """A text without its middle, since an answer often ends with a question."""
    return text if len(text) <= most else f"{text[: most * 2 // 3]} … {text[-(most // 3) :]}"


def _asked(pair: Pair) -> Asked:
    meta = pair.answer.meta
    return Asked(pair.question.text, meta.get("standing", ()), meta.get("notes", ()))


def _answer(entry: Entry | None) -> Iterator[dict[str, Any]]:
    """Without its call, a confirmation would teach the model to confirm and call nothing."""
    if entry and entry.call:
        name = f"{entry.pair.answer.id:09}"  # Mistral's templates demand nine characters
        arguments = json.dumps(entry.call["arguments"], ensure_ascii=False)
        function = {"name": entry.call["name"], "arguments": arguments}
        calls = [{"id": name, "type": "function", "function": function}]
        yield {"role": "assistant", "content": "", "tool_calls": calls}
        yield {"role": "tool", "tool_call_id": name, "content": "ok"}
    if entry:
        yield {"role": "assistant", "content": entry.answer}


def _latest(entries: Sequence[Entry], now: datetime, most: int) -> list[Entry]:
    """Cut a history seldom and deeply: each cut loses the cache."""
    kept: list[Entry] = []
    times = [*(each.pair.question.at for each in entries[1:]), now]
    for entry, following in zip(entries, times, strict=False):
        kept.append(entry)
        if _length(kept) > most or following - entry.pair.answer.at > _PAUSE:
            while _length(kept) > (most * _KEPT_SHARE if kept[1:] else most):
                del kept[0]
    return kept


def _length(entries: Sequence[Entry]) -> int:
    return sum(len("".join([e.asked.text, *e.asked.notes, e.answer])) for e in entries)
