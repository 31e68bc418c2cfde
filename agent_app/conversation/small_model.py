"""Replies with example commands when the model lacks tools and would invent facts."""

from collections.abc import Sequence

from agent_app.conversation.turns import Turn
from agent_app.conversation.unanswered import quoted_examples
from agent_app.llm.experts import split_mark
from agent_app.plain_text import one_line
from agent_app.routing.router import Router
from fleet.local_expert import LocalExpertStatus
from fleet.messages import Text, translate

_QUOTED = 80


def _better(local: LocalExpertStatus | None) -> Text:
    """Suggest the smallest tool-capable model that this host can serve."""
    if local is not None and local.coming is not None:
        return Text("small-model-coming", model=local.coming)
    offers = [offer for offer in local.offers if offer.tools] if local is not None else []
    if not offers:
        return Text("small-model-choose")
    return Text("small-model-better", model=min(offers, key=lambda offer: offer.bytes).name)


class SmallModels:
    """Provides fallback replies when no available model supports tool calling."""

    def __init__(self, router: Router) -> None:
        self._router = router
        self._advised: set[str] = set()

    def answer(
        self, turn: Turn, *, is_classified: bool = False, nearest: Sequence[str] = ()
    ) -> str | None:
        """Return the fallback reply to a non-command turn, or None to let the model answer.

        Without the classifier there are no plans to choose from, so a small model calls tools too.
        `nearest` are requests to suggest. A conversation gets the advice on models only once.
        """
        usable = [status.expert for status in self._router.experts() if status.usable]
        if not usable or any(each.calls_tools if is_classified else each.tools for each in usable):
            return None
        if split_mark(turn.text, [status.expert for status in self._router.experts()])[0]:
            return None
        is_short = turn.conversation in self._advised or any(each.plans for each in usable)
        self._advised.add(turn.conversation)
        examples = ", ".join(translate("quoted", turn.language, text=text) for text in nearest)
        return translate(
            "planner-not-understood" if is_short else "small-model-answer",
            turn.language,
            said=one_line(turn.text, _QUOTED),
            model=usable[0].model or usable[0].name,
            name=usable[0].name,
            examples=examples or quoted_examples(turn.language),
            advice=_better(self._router.local),
        )
