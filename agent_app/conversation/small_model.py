"""Replies with command suggestions when the model lacks tools and would invent facts."""

import re
from collections.abc import Awaitable, Callable, Mapping, Sequence

from agent_app.conversation.turns import Turn
from agent_app.conversation.unanswered import quoted_examples
from agent_app.intents.language import Wording
from agent_app.intents.matcher import Matcher
from agent_app.intents.word_overlap import IT, WordOverlap
from agent_app.llm.experts import split_mark
from agent_app.plain_text import one_line
from agent_app.routing.router import Router
from fleet.local_expert import LocalExpertStatus
from fleet.messages import Text, translate

_QUOTED = 80
_SUGGESTED = 3
# Nobody should destroy something because it was proposed.
_NEVER_SUGGESTED = frozenset({"remove", "install", "install_new"})
# Shared words below this are chance: on real sentences the right command has three and more.
_ALIKE = 2.5
_EXAMPLE_MACHINE = re.compile(r"\b\w+[- ]\d+\b")


def _without_machine(text: str, machines: Sequence[str]) -> tuple[str | None, str]:
    """Return the registry name of the machine in a text, and the text without that name."""
    for name in sorted(machines, key=len, reverse=True):
        spelt = r"[-_ ]?".join(re.escape(part) for part in re.split(r"[-_]", name))
        bare, found = re.subn(rf"(?<!\w){spelt}(?!\w)", IT, text, flags=re.IGNORECASE)
        if found:
            return name, bare
    return None, text


def _better(local: LocalExpertStatus | None) -> Text:
    """Suggest the smallest tool-capable model that this host can serve."""
    if local is not None and local.coming is not None:
        return Text("small-model-coming", model=local.coming)
    offers = [offer for offer in local.offers if offer.tools] if local is not None else []
    if not offers:
        return Text("small-model-choose")
    return Text("small-model-better", model=min(offers, key=lambda offer: offer.bytes).name)


class SmallModels:
    """Provides fallback replies when no available model supports tool calling.

    `names` returns the registry's machine names.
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
        """Return the fallback reply to a non-command turn, or None to let the model answer."""
        usable = [status.expert for status in self._router.experts() if status.usable]
        if not usable or any(expert.tools for expert in usable):
            return None
        if split_mark(turn.text, [status.expert for status in self._router.experts()])[0]:
            return None
        machines = await self._names()
        language = turn.language if turn.language in self._wordings else "en"
        return translate(
            "small-model-answer",
            language,
            said=one_line(turn.text, _QUOTED),
            model=usable[0].model or usable[0].name,
            name=usable[0].name,
            examples=self.near(turn.text, language, machines),
            advice=_better(self._router.local),
        )

    def near(self, text: str, language: str, machines: Sequence[str]) -> str:
        """Quote the commands most similar to the text, or common examples if none is close."""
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
    """Return the wordings, in one language, of the tool commands that may be suggested."""
    wordings = matcher.wordings(language)
    return {
        name: wordings[name]
        for name, action in matcher.actions.items()
        if action.tool and name not in _NEVER_SUGGESTED
    }
