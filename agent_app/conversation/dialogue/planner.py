"""Decides what a turn means in its conversation: a plan, a question back, or nothing new."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, replace

from agent_app.approvals.gate import Gate
from agent_app.approvals.queue import ApprovalQueue
from agent_app.conversation.dialogue import nicknames
from agent_app.conversation.dialogue.amendments import MARKERS
from agent_app.conversation.dialogue.clauses import ORDERING, Clauses
from agent_app.conversation.dialogue.context import Context
from agent_app.conversation.dialogue.moves import Move, Mover
from agent_app.conversation.dialogue.references import HERE, REFERRING, Reference, has_reference
from agent_app.conversation.dialogue.revisions import Reviser
from agent_app.conversation.dialogue.sentences import SentenceReader
from agent_app.conversation.dialogue.steps import Abilities, on
from agent_app.conversation.dialogue.thread import INSTEAD, LIFETIME, SAME, Question, Thread
from agent_app.conversation.dialogue.undo import Undoer
from agent_app.conversation.dialogue.words import form, has
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.turns import Turn
from agent_app.intents.matcher import Matcher
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.selections import Site
from agent_app.intents.subjects import takes_text
from agent_app.intents.tokens import clean
from agent_app.memory.facts import Memory
from agent_app.records import Approval
from catalogue.operation import Risk
from fleet.machines.records import Machine

_SPECIAL = "<undo>|<wanting>|<blanks>|<somethings>|<daemons>|<relatives>|<open_heads>|" + ORDERING
_MOST_FACTS = 500

Nicknames = Sequence[tuple[tuple[int, int], Reference]]
"""Where a text calls machines by another name, and which ones it means."""


def is_change(gate: Gate, step: Match) -> bool:
    tool = gate.tools.get(step.tool or "")
    return tool is not None and tool.risk(step.arguments) is not Risk.READ


@dataclass(frozen=True)
class Dialogue:
    """Plans turns on the agent's loop. `machines` are the registry's, as last fetched."""

    matcher: Matcher
    model: MeaningModel
    gate: Gate
    approval_queue: ApprovalQueue
    memory: Memory
    machines: Callable[[], Sequence[Machine]]
    undoer: Undoer

    async def move(
        self,
        turn: Turn,
        thread: Thread,
        found: Match | Ambiguity | None,
        site: Site,
        waiting: Sequence[Approval],
        find_nicknames: Callable[[], Awaitable[Nicknames]],
        *,
        by_meaning: bool = False,
    ) -> Move | None:
        """Plan a turn; None if it is one plain request, or is not understood in full.

        `found` is what the templates made of it. `by_meaning` also asks the classifier how the turn
        relates to the last request. Raises the MusterError of a tool that checks a condition.
        """
        pending = _pending(thread.question)
        is_order = not waiting and thread.last.next_steps and found and found.intent == "yes"
        if not is_order and _is_settled(turn.text, found, pending):
            return None
        abilities = Abilities(self.matcher.actions)
        said = clean(turn.text)
        text, named = nicknames.with_names(said, await find_nicknames())
        exchanges = [e for e in reversed(thread.exchanges) if turn.said_at - e.at <= LIFETIME]
        has_context = pending or any(each.steps for each in exchanges[:1]) or text != said
        is_special = has(_SPECIAL, text) or has_reference(text, site) or len(Clauses.of(text)) > 1
        if not (has_context or is_special):
            return None
        words = await self.model.interpreter()
        subject = exchanges[0].subject if exchanges else None
        reader = SentenceReader(
            self.matcher,
            self.model,
            words,
            abilities,
            lambda step: is_change(self.gate, step),
            site,
            turn.language,
            named,
            subject,
        )
        context = Context(self.machines(), exchanges, thread.machine)
        mover = Mover(
            self.gate, self.approval_queue, self.undoer, turn, thread, reader, context, waiting
        )
        if is_order:
            return await mover.next_step(text)
        move = await mover.move(text, pending)
        if move is None and isinstance(found, Match) and found.intent in SAME and found.arguments:
            wording = form("instead" if found.intent in INSTEAD else "and", turn.language)
            move = await mover.move(f"{wording} {found.arguments['machine']}", pending)
        if move is None and by_meaning and named is None:
            return await Reviser(mover, text, pending).move()
        return move

    async def nicknames_in(self, turn: Turn, site: Site) -> Nicknames:
        text = clean(turn.text)
        facts = (
            await self.memory.listing(kind="fact", limit=_MOST_FACTS) if turn.by_operator else []
        )
        sources = (
            nicknames.remembered([each.text for each in facts], site.machines),
            nicknames.registered(self.machines()),
        )
        return [*nicknames.nicknames(text, sources, {*site.machines, *site.groups, *site.jobs})]


def _pending(question: Question) -> Question | None:
    """A list, a group or a nickname answers the templates' question for a machine too."""
    if not question.text:
        return question if question.steps else None
    [step] = question.steps
    return replace(question, steps=(on(step, [HERE]),)) if step.tool else None


def _is_settled(text: str, found: Match | Ambiguity | None, pending: Question | None) -> bool:
    """Whether the templates' reading holds whatever was said before."""
    if not isinstance(found, Match):
        return False
    if found.tool is None:
        is_answer = pending is not None and found.intent == "no"
        is_about_subject = found.intent == "no" and has("<stops>", text)
        return found.intent not in {*SAME, "later"} and not (is_answer or is_about_subject)
    is_completed = pending and pending.text and found.intent == pending.steps[0].intent
    if takes_text(found.tool) or is_completed:
        return True
    is_open = pending is not None or found.intent == "named" or "when" in found.arguments
    return not (is_open or has(f"<blanks>|{REFERRING}|^(?:{MARKERS})|<sequels>", text))
