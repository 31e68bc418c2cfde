"""Numbered choices that the agent offers, and the answer that picks one."""

import asyncio
import shlex
from collections import defaultdict
from collections.abc import Sequence

from agent_app.approvals.titles import machines_in
from agent_app.conversation.thread import Choice
from agent_app.conversation.turns import Turn
from agent_app.intents.language import Language
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.binding import Binding
from agent_app.intents.meaning.interpreter import Interpretation, Interpreter
from agent_app.intents.meaning.sentence import Site
from agent_app.intents.normalize import phrase, tokenize, with_digits
from agent_app.intents.results import Match
from agent_app.tools.manual.search import manual
from catalogue.operation import Risk
from fleet.messages import fold, join_and, translate, word_list
from fleet.selection import ALL

_EXAMPLE_MACHINE = "lab-1"
_NEAREST = 2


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


async def specific_label(binding: Binding, match: Match, site: Site) -> str | None:
    """Describe a choice as a complete request; None if it would only name a place to look."""
    given, language = match.arguments, match.language
    if match.tool == "query_fleet":
        names = [*given.get("attributes", ()), *(c["attribute"] for c in given.get("where", ()))]
        labels = [translate("query-label", language, attribute=name) for name in names]
        machines = machines_in({"machine": given.get("machine", ALL)}, language)
        values = {"attributes": join_and(labels, language), "machines": machines}
        return translate("dialogue-choice-query", language, **values) if labels else None
    if match.tool == "troubleshoot":
        is_known = given.get("target") in (*site.machines, *site.jobs)
        return translate("dialogue-choice-troubleshoot", language, **given) if is_known else None
    if match.tool == "search_manual":
        found = await asyncio.to_thread(lambda: manual().search(given["question"], limit=1))
        return (
            translate("dialogue-choice-manual", language, title=found[0].title) if found else None
        )
    return label_of(binding, language)


def nearest_requests(
    turn: Turn,
    meaning: Interpretation,
    matcher: Matcher,
    words: Interpreter,
    machines: Sequence[str],
) -> list[str]:
    """Example sentences of the intents nearest to a turn; none if it is not about the fleet."""
    named = matcher.machine_in(turn.text, machines)
    if not (named or words.catalogue.patterns["topics"].search(fold(turn.text))):
        return []
    examples = {
        action.tool: wording.examples[0]
        for name, wording in reversed([*matcher.wordings(turn.language).items()])
        if (action := matcher.actions[name]).risk in {Risk.READ, Risk.WRITE}
    }
    machine = named or next(iter(machines), _EXAMPLE_MACHINE)
    found = [examples[tool] for tool in meaning.related if tool in examples]
    return [text.replace(_EXAMPLE_MACHINE, machine) for text in found[:_NEAREST]]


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
