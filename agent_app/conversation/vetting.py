"""The evidence that an inferred change needs, in the whole turn as it was said. Pure.

The classifier, the gist, the dialogue rules and a small model each see only a part of a turn, or a
rewritten one. A change without this evidence is offered as a choice, and never proposed.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from agent_app.conversation.dialogue.amendments import MARKERS
from agent_app.conversation.dialogue.clauses import ORDERING
from agent_app.conversation.dialogue.gist import Clause, Gist
from agent_app.conversation.dialogue.references import DESCRIPTION, REFERRING, THOSE, rewritings
from agent_app.conversation.dialogue.steps import selection_of
from agent_app.conversation.dialogue.thread import Exchange
from agent_app.conversation.dialogue.words import has, without
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Match
from agent_app.intents.tokens import Kind, values
from fleet.base.messages import fold

_DESCRIBED = "<nouns>|<plurals>|<open_heads>|<places>"
_REPORT = "^(?!<articles> )<declaratives>|^<personal>"
# "The kids need gimp" asks for it. "The kids want to install gimp" tells of their own plan.
_BENEFICIARY = "^.+? <needs>(?! to |.* <final_verbs>$)"
_GRAMMAR = (
    f"<conditionals> .+|(?<=. )<wishes>|<requests>|<order>|{ORDERING}|{MARKERS}|<most>|<purposes>"
    f"|{REFERRING}|{_DESCRIBED}|(?!<blanks>)<glue>|<harmless>|<particles>|^<light_verbs>"
    "|<rejections>|<again>"
)
_OTHER_THING = r"^(?!<things>\b)<articles> (?!<nouns>)\w+"  # "the projector is on, turn it off"
_SCOPE = frozenset({"machine", "exclude", "when"})
_POWER = frozenset({"restart_machine", "power_off", "wake_machine"})
_OF_OTHER_THINGS = frozenset({"list_processes", "remember"})
_REMOVALS = frozenset({"remove_machine", "remove_user", "remove_job"})


@dataclass(frozen=True)
class Vetter:
    """`last` is the exchange before the turn. `open_steps` wait for an approval or a value."""

    gist: Gist
    text: str
    clauses: Sequence[Clause]
    last: Exchange
    open_steps: Sequence[Match]

    def is_asked(self, step: Match) -> bool:
        """Whether a clause orders the step, or the turn carries on with an earlier one."""
        words, clauses = self.gist.words, self.clauses
        if (intent := words.catalogue.intents.get(step.intent)) and not intent.is_change:
            return True  # a look that needs an approval
        asking = [each for each in clauses if not self.gist.is_aside(each)]
        orders = [each for each in asking if words.names(step.tool, each.tokens)]
        if not self._is_as_said(step, clauses):
            return False
        earlier = {s.tool for s in (*self.open_steps, *self.last.steps, *self.last.next_steps)}
        if step.intent == "undo" or (step.tool in earlier and (self.open_steps or not orders)):
            # It amends, repeats or undoes a request. A report does not: "it's back".
            parts = [each.body for each in clauses] if clauses[1:] else [self.text]
            is_wish = has("<wishes>|<requests>|<replacing>|<undo>|<regrets>", self.text)
            return bool(self.open_steps) or is_wish or not all(has(_REPORT, p) for p in parts)
        has_time = "when" not in step.arguments or self.open_steps or _name(asking, Kind.TIME)
        return bool(has_time) and any(
            self._is_order(step, each) and self._has_object(step, each, clauses[:at])
            for at, each in enumerate(clauses)
            if each in (orders or asking or clauses) and not (self.open_steps and each.is_statement)
        )

    def _is_as_said(self, step: Match, clauses: Sequence[Clause]) -> bool:
        """Whether no name comes from a corrected typo, and no description narrows a group."""
        words, site = self.gist.words, self.gist.site
        guessed = {*phrase(self.gist.respelt(self.text))} - {*phrase(self.text)}
        names = phrase(" ".join(str(v) for key, v in step.arguments.items() if key != "when"))
        many = {*selection_of(step)} - {*site.machines} or has("(?<=, )<open_heads>", self.text)
        rest = [without(MARKERS, c.body) for c in clauses[1:] if not _name([c], Kind.SELECTION)]
        is_narrowed = many and any(has(rf"^(?:{DESCRIPTION}|{THOSE})\W*$", each) for each in rest)
        return guessed & {*names} <= words.catalogue.software and not is_narrowed

    def _is_order(self, step: Match, clause: Clause) -> bool:
        """Whether each word is grammar, a value, or used as in the tool's own examples."""
        words, site = self.gist.words, self.gist.site
        is_polite = words.catalogue.patterns["wishes"].search(fold(self.text))
        if "?" in clause.joint and (not is_polite or has(r"^(\S+ ){1,2}<wishes>", clause.text)):
            return False  # "lab-1 needs a reboot?" has the words of a wish, but asks
        selections = [each.said for _, each in rewritings(clause.body, site, self.gist.language)]
        given = phrase(" ".join([THOSE, *selections, *map(str, step.arguments.values())]))
        own = f"{_BENEFICIARY}|<blanks>|" if step.arguments.keys() - _SCOPE else ""
        content = {*phrase(without(own + _GRAMMAR, clause.body))} - {*given}
        both = (clause.tokens, words.tokens(without("<order>", clause.body), site))
        parts = [
            each for one in both for each in words.clauses(one) if words.names(step.tool, each)
        ]
        return any(
            content.isdisjoint(phrase(" ".join(words.unfamiliar(step.tool, each))))
            for each in parts or [clause.tokens]
        )

    def _has_object(self, step: Match, order: Clause, before: Sequence[Clause]) -> bool:
        """Whether an order names its object, or its pronoun can stand for nothing else."""
        is_named = _name([order], Kind.SELECTION, Kind.JOB) or has(_DESCRIBED, order.body)
        if is_named or not has("(?:<things>|<personal>)(?! <blanks>)", order.body):
            return True
        is_last = bool(self.open_steps) and has(r"<things>\W*$", self.text)
        if step.tool in _REMOVALS or (is_last and str(step.tool).startswith("remove_")):
            # "Delete it" may mean much less, and "scrap that" the request that waits.
            return has("<machine_verbs>", order.body) or (self.last.is_change and not is_last)
        if step.tool not in _POWER and not has("<machine_verbs>", order.body):
            return bool(step.arguments) or not self.last.steps  # some tools take no subject
        if _name(before, Kind.SELECTION, Kind.JOB):
            return has("<machine_verbs>", order.body) or not _name(before, Kind.SOFTWARE)
        said = self.gist.words.tokens(self.last.text, self.gist.site)
        is_other = values(said, Kind.SOFTWARE, Kind.JOB) or any(
            "service" in each.arguments or each.tool in _OF_OTHER_THINGS for each in self.last.steps
        )
        if has("<machine_verbs>", order.body):
            is_other = is_other and step.tool in {"power_off", "update_machine"}
        else:  # an unclear turn may have had any subject
            is_other = is_other or (self.last.subject or [""])[0] in {"service", "job"}
            is_other = is_other or not self.last.steps or has("<failed>|<blanks>", self.last.text)
        return not (is_other or any(has(_OTHER_THING, each.body) for each in before))


def _name(clauses: Sequence[Clause], *kinds: Kind) -> bool:
    return any(values(each.tokens, *kinds) for each in clauses)
