"""Suggests commands in place of a model that cannot call tools and would invent facts."""

import re
from collections.abc import Awaitable, Callable, Mapping, Sequence

from agent_app.conversation.turns import Turn
from agent_app.conversation.unanswered import quoted_examples
from agent_app.intents.language import Wording
from agent_app.intents.matcher import Matcher
from agent_app.intents.word_overlap import IT, WordOverlap
from agent_app.plain_text import one_line
from agent_app.routing.choose import split_mark
from agent_app.routing.router import Router
from fleet.local_expert import LocalExpertStatus

_QUOTED = 80
_SUGGESTED = 3
# Nobody should destroy something because it was proposed.
_NEVER_SUGGESTED = frozenset({"remove", "install", "install_new"})
# Shared words below this are chance: on real sentences the right command has three and more.
_ALIKE = 2.5
_EXAMPLE_MACHINE = re.compile(r"\b\w+[- ]\d+\b")

_WORDS: Mapping[str, Mapping[str, str]] = {
    "en": {
        "unknown": "I did not understand “{said}”. The model {model} cannot use tools, so it "
        "answers only messages that start with @{name}.",
        "near": "I understand, for example: {examples}. “more” lists everything.",
        "better": "A better model understands free sentences: `./muster expert use {better}`.",
        "coming": "A better model, {better}, is being fetched and takes over by itself.",
        "choose": "A better model understands free sentences: `./muster expert list` names some, "
        "and `./muster expert use NAME` takes one.",
    },
    "de": {
        "unknown": "„{said}“ habe ich nicht verstanden. Das Modell {model} kann keine Werkzeuge "
        "benutzen und antwortet nur auf Nachrichten, die mit @{name} beginnen.",
        "near": "Ich verstehe zum Beispiel: {examples}. „mehr“ zeigt alles.",
        "better": "Ein besseres Modell versteht freie Sätze: `./muster expert use {better}`.",
        "coming": "Ein besseres Modell, {better}, wird gerade geholt und übernimmt von selbst.",
        "choose": "Ein besseres Modell versteht freie Sätze: `./muster expert list` nennt welche, "
        "`./muster expert use NAME` nimmt eines.",
    },
}


def _without_machine(text: str, machines: Sequence[str]) -> tuple[str | None, str]:
    """The machine that a text names, as the registry writes it, and the text without its name."""
    for name in sorted(machines, key=len, reverse=True):
        spelt = r"[-_ ]?".join(re.escape(part) for part in re.split(r"[-_]", name))
        bare, found = re.subn(rf"(?<!\w){spelt}(?!\w)", IT, text, flags=re.IGNORECASE)
        if found:
            return name, bare
    return None, text


def _better(local: LocalExpertStatus | None, words: Mapping[str, str]) -> str:
    """How to get a model that can use tools: the smallest one that this host could serve."""
    if local is not None and local.coming is not None:
        return words["coming"].format(better=local.coming)
    offers = [offer for offer in local.offers if offer.tools] if local is not None else []
    if not offers:
        return words["choose"]
    return words["better"].format(better=min(offers, key=lambda offer: offer.bytes).name)


class SmallModels:
    """Answers in place of the model where none of the experts can use tools.

    `names` gives the registry's machines.
    """

    def __init__(
        self, matcher: Matcher, router: Router, names: Callable[[], Awaitable[Sequence[str]]]
    ) -> None:
        self._router = router
        self._names = names
        self._wordings = {code: _suggested(matcher, code) for code in matcher.languages}
        self._likeness = {
            code: WordOverlap(
                {name: [wording] for name, wording in wordings.items()},
                ignored=matcher.function_words(code),
            )
            for code, wordings in self._wordings.items()
        }

    async def answer(self, turn: Turn) -> str | None:
        """What to say to a turn that is no command; None where a model is to answer."""
        usable = [status.expert for status in self._router.experts() if status.usable]
        if not usable or any(expert.tools for expert in usable):
            return None
        if split_mark(turn.text, [status.expert for status in self._router.experts()])[0]:
            return None
        machines = await self._names()
        language = turn.language if turn.language in _WORDS else "en"
        words, near = _WORDS[language], self.near(turn.text, language, machines)
        model = usable[0].model or usable[0].name
        return "\n".join(
            (
                words["unknown"].format(
                    said=one_line(turn.text, _QUOTED), model=model, name=usable[0].name
                ),
                words["near"].format(examples=near),
                _better(self._router.local, words),
            )
        )

    def near(self, text: str, language: str, machines: Sequence[str]) -> str:
        """The commands that a text has most in common with, quoted; some common ones for none."""
        machine, bare = _without_machine(text, machines)
        machine = machine or next(iter(machines), None)
        alike = self._likeness[language].of(bare)
        best = sorted(alike, key=lambda name: -alike[name])[:_SUGGESTED]
        said = [
            self._wordings[language][name].examples[0] for name in best if alike[name] >= _ALIKE
        ]
        found = [_EXAMPLE_MACHINE.sub(machine, one) if machine else one for one in said]
        return quoted_examples(language, found)


def _suggested(matcher: Matcher, language: str) -> Mapping[str, Wording]:
    """The commands that are worth proposing: those of a tool, each in one language."""
    wordings = matcher.wordings(language)
    return {
        name: wordings[name]
        for name, action in matcher.actions.items()
        if action.tool and name not in _NEVER_SUGGESTED
    }
