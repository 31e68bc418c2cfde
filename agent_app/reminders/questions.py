"""A question of the reminders' tools, and what the next turn's answer adds to the call. Pure.

A result's `data["reminder"]` is either what it stored, or `{"pending": Question}`.
"""

from typing import Any, Literal

from agent_app.intents.normalize import phrase
from agent_app.reminders.names import asks_for_all, has_words, is_listed, listed, name_in
from agent_app.reminders.reminder import Reminder
from fleet.base.frozen import Frozen
from fleet.base.messages import fold, word_list
from fleet.base.times.doubts import ANSWER, read_answer
from fleet.base.times.reading import read, read_length


class Question(Frozen):
    """A call that waits for the argument that it `asks` for.

    If it `may_agree`, a "yes" runs it as it is. `choices` are those of "which one?".
    """

    tool: str
    arguments: dict[str, Any]
    asks: Literal["when", "duration", "day", "which"] | None = None
    may_agree: bool = False
    choices: tuple[Reminder, ...] = ()

    def agreement_in(self, text: str) -> dict[str, Any]:
        """The call's arguments if the text is a plain yes; otherwise none."""
        words, agreeing = {*phrase(text)}, listed("words-agreement") | listed("words-yes")
        is_yes = words & agreeing and words <= agreeing | listed("reminder-agreeing-fillers")
        return self.arguments if self.may_agree and is_yes and "?" not in text else {}

    def answer_in(self, said: str) -> dict[str, Any]:
        """The argument that these words supply; none if they are no answer."""
        if self.asks is None:
            return {}
        before = self.arguments.get(self.asks, "")
        if self.asks == "which":
            if asks_for_all(said) and not name_in(said):
                return {"which": f"{said} {before}".strip()}
            choice = self._choice_in(said)
            return {"which": f"{before} {choice}".strip()} if choice else {}
        if self.asks == "duration":
            said = as_length(said)
        if self.asks == "when" and not self.may_agree and (when := _continued(before, said)):
            return {"when": when}
        return {self.asks: said} if read(said) or read_length(said) else {}

    def _choice_in(self, said: str) -> str:
        """The words that narrow the choice: a name, a time or a place in the list."""
        name = name_in(said)
        if 0 < (place := _place_in(said)) <= len(self.choices):
            return f"#{self.choices[place - 1].id}"
        if not name or read(said):
            return said if name else ""
        telling = " ".join(word for word in said.split() if not is_listed(word, "vague"))
        is_name = any(has_words(each.text, name, each.language) for each in self.choices)
        return telling if is_name or read(telling) or read(" ".join(name)) else ""


def _continued(before: str, said: str) -> str:
    """A time with the answer that supplies a missing part or settles a doubt.

    Empty if the answer does neither, such as a whole new time.
    """
    if (earlier := read(before.partition(ANSWER)[0])) is None:
        return ""
    answer, whole = read_answer(said), f"{before} {said}"
    if not earlier.is_complete and ANSWER not in before and read(whole) != earlier:
        return whole if answer and read(whole) else ""
    if place := _place_in(said):
        return f"{before}{ANSWER}#{place}"
    if answer is None or answer.is_length or answer.repeats:
        return ""
    return "" if answer.has_day and answer.has_clock else f"{before}{ANSWER}{said}"


def _place_in(said: str) -> int:
    """2 for "the second one"; 0 for words that name no place in a list."""
    places = dict(fold(item).split("=") for item in word_list("reminder-places"))
    return int(places.get(" ".join(name_in(said)), 0))


def as_length(said: str) -> str:
    """A timer's length in words, with a bare number such as "12" read as minutes."""
    length = None if read_length(said) else read_length(said, unit="minutes")
    return f"{length.total_seconds() / 60:g} minutes" if length else said
