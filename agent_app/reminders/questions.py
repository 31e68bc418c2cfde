"""A question of the reminders' tools, and what the next turn's answer adds to the call. Pure.

A result's `data["reminder"]` is either what it stored, or `{"pending": Question}`.
"""

from typing import Any, Literal

from agent_app.intents.normalize import phrase
from agent_app.reminders.names import asks_for_all, has_words, is_listed, listed, name_in
from agent_app.reminders.reminder import Reminder
from fleet.base.frozen import Frozen
from fleet.base.messages import fold, word_list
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
        if not (read(said) or read_length(said)):
            return {}
        # An answer adds to a time that lacked a part, and replaces any other.
        earlier, whole = read(before), f"{before} {said}"
        is_addition = self.asks == "when" and earlier and not earlier.is_complete and read(whole)
        return {self.asks: whole if is_addition else said}

    def _choice_in(self, said: str) -> str:
        """The words that narrow the choice: a name, a time or a place in the list."""
        name = name_in(said)
        places = dict(fold(item).split("=") for item in word_list("reminder-places"))
        if 0 < (place := int(places.get(" ".join(name), 0))) <= len(self.choices):
            return f"#{self.choices[place - 1].id}"
        if not name or read(said):
            return said if name else ""
        telling = " ".join(word for word in said.split() if not is_listed(word, "vague"))
        is_name = any(has_words(each.text, name, each.language) for each in self.choices)
        return telling if is_name or read(telling) or read(" ".join(name)) else ""


def as_length(said: str) -> str:
    """A timer's length in words, with a bare number such as "12" read as minutes."""
    length = None if read_length(said) else read_length(said, unit="minutes")
    return f"{length.total_seconds() / 60:g} minutes" if length else said
