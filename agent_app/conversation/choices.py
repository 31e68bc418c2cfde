"""Numbered choices that the agent offers, and the answer that picks one. Pure."""

import shlex
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from agent_app.intents.language import Language
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.normalize import phrase, tokenize, with_digits
from agent_app.intents.results import Match
from fleet.messages import fold, translate, word_list
from fleet.selection import ALL


@dataclass(frozen=True)
class Choice:
    """A command offered to the user. If chosen, `example` becomes intent training data."""

    label: str
    match: Match
    example: Binding | None = None


def label_of(binding: Binding, language: str) -> str:
    """Describe a parsed command with all slots: "Restart all machines except lab-2 tonight"."""
    slots = defaultdict(str, binding.slots)
    if slots["machine"] == ALL:
        slots["machine"] = translate("meaning-all-machines", language)
    if slots["exclude"]:
        slots["machine"] = translate(
            "meaning-except", language, machines=slots["machine"], excluded=slots["exclude"]
        )
    slots["command"] = f"`{shlex.join(slots['command'])}`"
    slots |= dict.fromkeys(binding.missing, "…")
    labels = binding.intent.labels
    label = labels.get(language, labels["en"]).format_map(slots)
    return " ".join(f"{label} {slots['when']}".split())


def picked(text: str, choices: Sequence[Choice], language: Language) -> Choice | None:
    """Return the choice that the user's reply selects by number, ordinal or label."""
    words = tokenize(text, language.fillers).text.split()
    padding = language.answer_words.union(map(fold, word_list("meaning-choice-words")))
    essential = [word for word in words if word not in padding] or words[-1:]
    for number, (choice, ordinal) in enumerate(zip(choices, language.ordinals, strict=False), 1):
        is_named = with_digits(essential, language.code) in {(str(number),), (ordinal,)}
        if is_named or phrase(text) == phrase(choice.label):
            return choice
    return None
