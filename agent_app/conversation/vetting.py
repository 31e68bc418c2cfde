"""The one check of every inferred change, against the whole turn as it was said. Pure.

The classifier, the gist, the dialogue rules and a small model each see only a part of a turn, or a
rewritten one. A change that fails here is offered as a choice, and never proposed.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from agent_app.conversation.dialogue.gist import Clause, Gist
from agent_app.conversation.dialogue.words import has
from agent_app.conversation.thread import Exchange
from agent_app.intents.meaning.sentence import Kind, values
from agent_app.intents.results import Match

_DESCRIBED = "<nouns>|<plurals>|<open_heads>|<places>|<blanks>"
_REPORT = "^(?!<articles> )<declaratives>|^<personal>"
_POWER = frozenset({"restart_machine", "power_off", "wake_machine"})
_REMOVALS = frozenset({"remove_machine", "remove_user", "remove_job"})


@dataclass(frozen=True)
class Vetter:
    """`last` is the exchange before the turn. `open_steps` wait for an approval or a value."""

    gist: Gist
    text: str
    last: Exchange
    open_steps: Sequence[Match]

    def is_asked(self, step: Match) -> bool:
        """Whether the turn is an order, and the step's verb, time and object come from it."""
        words, clauses = self.gist.words, [c for c in self.gist.clauses(self.text) if c.body]
        if (intent := words.catalogue.intents.get(step.intent)) and not intent.is_change:
            return True  # a look that needs an approval
        asking = [each for each in clauses if not self.gist.is_aside(each)]
        orders = [each for each in asking if words.names(step.tool, each.tokens)]
        earlier = {s.tool for s in (*self.open_steps, *self.last.steps, *self.last.next_steps)}
        if not orders and (step.tool in earlier or step.intent == "undo"):
            # A report repeats or undoes nothing: "it's back".
            parts = [each.body for each in clauses] if clauses[1:] else [self.text]
            is_report = all(has(_REPORT, each) for each in parts)
            is_wish = has("<wishes>|<requests>|<replacing>|<undo>|<regrets>", self.text)
            return bool(self.open_steps) or is_wish or not is_report
        is_new_removal = (step.tool or "").startswith("remove_") and step.tool not in earlier
        if is_new_removal and self.open_steps and has(r"<things>\W*$", self.text):
            return False  # "Scrap that" may mean the request that waits.
        wishes = [each for each in clauses if words.is_polite(each.text, ())]
        order = next(iter(orders or asking or wishes), None)
        if order is None or ("?" in order.joint and not words.is_polite(self.text, order.tokens)):
            return False
        if "when" in step.arguments and not (self.open_steps or _name([order, *asking], Kind.TIME)):
            return False  # "add mia, she starts at 9"
        is_named = _name([order], Kind.SELECTION, Kind.JOB) or has(_DESCRIBED, order.body)
        is_pronoun = has("<things>|<personal>", order.body) and not is_named
        return not is_pronoun or self._is_meant(step, order, clauses[: clauses.index(order)])

    def _is_meant(self, step: Match, order: Clause, before: list[Clause]) -> bool:
        """Whether a pronoun can stand for nothing but the step's object."""
        if step.tool not in _POWER | _REMOVALS:  # a tool without arguments takes no subject
            return bool(step.arguments) or not self.last.steps
        if _name(before, Kind.SELECTION, Kind.JOB):
            return has("<machine_verbs>", order.body) or not _name(before, Kind.SOFTWARE)
        if step.tool in _REMOVALS:  # "Kick him off" and "delete it" may mean much less.
            return self.last.is_change
        if any(has("^(?!<things>\\b)<articles> (?!<nouns>)\\w+", each.body) for each in before):
            return False  # "the projector is on, turn it off"
        said = self.gist.words.tokens(self.last.text, self.gist.site)
        is_program = values(said, Kind.SOFTWARE, Kind.JOB) or any(
            "service" in each.arguments or each.tool == "list_processes" for each in self.last.steps
        )
        if has("<machine_verbs>", order.body):
            return not (is_program and step.tool == "power_off")
        is_program = is_program or (self.last.subject or [""])[0] in {"service", "job"}
        return bool(self.last.steps) and not is_program  # an unclear turn may have had any subject


def _name(clauses: Sequence[Clause], *kinds: Kind) -> bool:
    return any(values(each.tokens, *kinds) for each in clauses)
