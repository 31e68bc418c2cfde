"""Turns the classifier's readings into calls and numbered choices, and finds the one picked."""

import re
import shlex
from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from agent_app.conversation.dialogue.amendments import period_of
from agent_app.conversation.dialogue.reader import BLANK
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.thread import Choice
from agent_app.conversation.turns import Turn
from agent_app.intents.formats import slot_of
from agent_app.intents.language import Language
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.normalize import phrase, tokenize, with_digits
from agent_app.intents.results import Match
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Kind, values
from agent_app.tools.query.question import read_question
from agent_app.tools.troubleshooting.question import SYMPTOMS, parse_complaint
from fleet.base.messages import fold, join_and, translate, word_list
from fleet.machines.selection import ALL

CANNOT, WITHDRAW = "cannot", "withdraw"
"""The intents of "None of these", and of taking back the request that waits."""


def call_of(turn: Turn, intent: str, tool: str | None, arguments: dict[str, Any]) -> Match:
    return Match(intent=intent, tool=tool, arguments=arguments, language=turn.language)


def command_of(turn: Turn, binding: Binding, site: Site) -> Match:
    """The call for a reading, with a placeholder for each missing argument."""
    intent, arguments, text = binding.intent, binding.arguments, binding.slots["text"]
    named = [name for name in values(binding.tokens, Kind.SELECTION) if name != ALL]
    if intent.name == "query":
        parsed = read_question(text, site.machines, site.groups).arguments or {}
        arguments = ({"machine": ",".join(named)} if named else {}) | parsed
        if binding.topic and not subjects_of(parsed):
            is_history = binding.topic == "events"
            arguments |= (
                {"events": "all"} if is_history else {"attributes": binding.topic.split("+")}
            )
    elif intent.name == "troubleshoot":
        arguments = parse_complaint(text, site.machines)
        if binding.topic:
            said = arguments.get("symptom", binding.topic)
            arguments["symptom"] = min(said, binding.topic, key=SYMPTOMS.index)
            if (
                not values(binding.tokens, Kind.SOFTWARE)
                and arguments.get("service") not in binding.unknown
            ):
                arguments.pop("service", None)  # "printing" names the symptom, and no unit
        targets = [*values(binding.tokens, Kind.JOB), *named]
        if targets or "job" not in values(binding.tokens, Kind.WORD):
            arguments.pop("target", None)
        arguments |= {"target": targets[0]} if targets else {}
    elif intent.name == "prepare_restore":
        days = (period["since"] for period in map(period_of, re.findall(r"\w+", text)) if period)
        arguments |= {"backup": day} if (day := next(days, None)) else {}
    elif intent.name == "manual":
        arguments["question"] = binding.topic or text
    missing = (
        k for k, value in intent.action.arguments.items() if slot_of(value) in binding.missing
    )
    arguments |= {key: HERE if key == "machine" else BLANK for key in missing}
    return call_of(turn, intent.name, intent.action.tool, arguments)


def label_of(binding: Binding, call: Match) -> str:
    """Describe a reading with all slots: "Restart all machines except lab-2 tonight"."""
    given, language = call.arguments, call.language
    if call.intent in {"query", "troubleshoot"}:
        names = subjects_of(given)
        labels = [translate("query-label", language, attribute=name) for name in names]
        about = "events" if "events" in given else "attributes" if names else call.intent
        machines = _machines(
            given.get("target") or given.get("machine", ALL), given.get("exclude"), language
        )
        listed = join_and(labels, language)
        return translate("doubt-look", language, about=about, attributes=listed, machines=machines)
    slots = defaultdict(str, binding.slots)
    label = binding.intent.labels.get(language) or binding.intent.labels["en"]
    after = label.partition(" {machine}")[0].rpartition(" ")[2]
    slots["machine"] = _machines(slots["machine"], slots["exclude"], language, after)
    slots["command"] = f"`{shlex.join(slots['command'])}`"
    slots |= dict.fromkeys(binding.missing, "…")
    return " ".join(f"{label.format_map(slots)} {slots['when']}".split())


def subjects_of(query: Mapping[str, Any]) -> list[str]:
    """The attributes that a query shows or filters by, or "events"."""
    filters = [each["attribute"] for each in query.get("where", ())]
    return [*dict.fromkeys([*query.get("attributes", ()), *filters, *query.keys() & {"events"}])]


def _machines(selection: str, excluded: str | None, language: str, after: str = "") -> str:
    every = translate("meaning-all-machines", language, after=after)
    names = every if selection == ALL else selection
    if excluded:
        names = translate("meaning-except", language, machines=names, excluded=excluded)
    return names.replace(",", ", ")


def menu(
    choices: Sequence[Choice],
    language: str,
    heading: str = "meaning-choose",
    *,
    by_ear: bool = False,
) -> str:
    """The question with its numbered choices; `by_ear`, a question about the first alone."""
    if by_ear:
        return translate("room-talk-choose", language, what=choices[0].label.rstrip(".?"))
    lines = [f"{number}. {choice.label}" for number, choice in enumerate(choices, 1)]
    return "\n".join([translate(heading, language, count=len(choices)), *lines])


def buttons(choices: Sequence[Choice]) -> list[dict[str, str]]:
    return [{"label": each.label, "say": each.label} for each in choices]


def quoted(turn: Turn, words: Sequence[str]) -> str:
    return ", ".join(translate("quoted", turn.language, text=word) for word in words)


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
