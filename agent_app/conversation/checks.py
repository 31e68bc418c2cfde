"""The one check before a call, whichever reader found it. It changes nothing."""

import re
from collections.abc import Sequence
from dataclasses import replace
from difflib import get_close_matches

from agent_app.conversation.calls import Calls, is_incomplete
from agent_app.conversation.choices import quoted
from agent_app.conversation.commands import Understood
from agent_app.conversation.decision import (
    Candidate,
    Source,
)
from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.planner import Dialogue, is_change
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.steps import QUERY, on, selection_of, terms
from agent_app.conversation.dialogue.words import form, has, pattern
from agent_app.conversation.guesses import ALIKE
from agent_app.conversation.thread import Pending
from agent_app.conversation.turns import Turn
from agent_app.conversation.vetting import Vetter
from agent_app.intents.meaning.interpreter import Interpreter
from agent_app.intents.meaning.sentence import Kind, Site, values
from agent_app.intents.results import Ambiguity, Match, Plan
from agent_app.tools.query.question import read_question
from fleet.selection import ALL

UNASKED = "the turn does not order this change"
_SURVEYS = frozenset({QUERY, "troubleshoot"})


async def checked(
    candidate: Candidate, turn: Turn, understood: Understood, calls: Calls, dialogue: Dialogue
) -> Candidate:
    """The candidate as it may be acted on: as it is, as a question or an offer, or with a doubt."""
    call, move, thread = candidate.call, candidate.move, calls.commands.thread(turn.conversation)
    is_after_vague = (
        thread.is_vague and not thread.pending and candidate.source is not Source.CHOICE
    )
    if call is None or (candidate.is_exact and not is_after_vague):
        return candidate
    site, steps = await calls.site(), Plan.of(call).steps
    gist = Gist(await calls.model.interpreter(), site, turn.language)
    _, said = await dialogue.with_names(turn, site)
    changes = [step for step in steps if is_change(calls.gate, step)]
    named = {*values(gist.words.tokens(said, site), Kind.SELECTION)}
    named -= {ALL} if has("<several>|<plural_things>", said) else set()
    many = [step for step in steps if _is_for_many(step, site)]
    inherits = is_after_vague and bool(many) and not named
    if not changes:
        is_guess = many and candidate.source in {Source.CLASSIFIER, Source.MODEL}
        unknown = read_question(said, site.machines, site.groups).unknown if is_guess else ()
        unknown = [word for word in unknown if _may_narrow(word, call, gist.words)]
        if kinds := [w for w in unknown if has(rf"{re.escape(w)}(?:\W?s)? <plurals>", said)]:
            question = turn.translate("dialogue-unclear", said=quoted(turn, kinds))
            return _asking(candidate, steps, site, question)
        is_vague = bool(unknown) or (inherits and not candidate.is_exact)
        return replace(candidate, move=replace(move, is_vague=is_vague))
    asked = (thread.asked.step,) if thread.asked else thread.pending.steps if thread.pending else ()
    asked = asked if candidate.source is Source.DIALOGUE else ()
    if calls.last_approval(turn, understood) or thread.last.is_withdrawn:
        asked += tuple(thread.last.steps)
    vetter, read = (
        Vetter(gist, said, thread.last, asked),
        replace(turn, text=candidate.gist or turn.text),
    )
    is_asked = candidate.is_exact or (candidate.source is Source.CLASSIFIER and is_incomplete(call))
    if is_asked or all(vetter.is_asked(s) and not has_rival(calls, read, s, gist) for s in changes):
        return (
            _asking(candidate, steps, site, turn.translate("dialogue-which"))
            if inherits
            else candidate
        )
    offer = replace(candidate, move=replace(move, is_guess=True))
    return offer if move.is_guess or move.withdraws else replace(candidate, doubt=UNASKED)


def _is_for_many(step: Match, site: Site) -> bool:
    selection = selection_of(step) or [ALL] * (step.tool in _SURVEYS)
    return bool(selection[1:] or {*selection} & {ALL, *site.groups})


def _may_narrow(word: str, look: Match, words: Interpreter) -> bool:
    """Whether a word may select machines: it qualifies, or the look's examples lack it."""
    intent = look.intent if look.intent in words.catalogue.intents else "query"
    is_used = words.is_phrasing(word, intent) or word in look.arguments.values()
    return bool(words.catalogue.patterns["qualifiers"].match(word)) or not is_used


def _asking(candidate: Candidate, steps: Sequence[Match], site: Site, question: str) -> Candidate:
    """A question for the machines, in place of the call."""
    steps = [on(step, [HERE]) if _is_for_many(step, site) else step for step in steps]
    pending = Pending(tuple(steps), "machine", tuple(site.machines))
    move = Move(text=question, withdraws=candidate.move.withdraws, pending=pending)
    return Candidate(Source.DIALOGUE, move=move)


def has_rival(calls: Calls, turn: Turn, step: Match | Ambiguity, gist: Gist) -> bool:
    """Whether a new name may be a known one misspelt, or a user: "add mia to lab-2"."""
    given, site = step.arguments, gist.site
    known = site.groups if "group" in given else gist.words.catalogue.software
    names = {*terms(given.get("package") or given.get("group"))}.difference(known)
    new = [name for name in names if name.isalpha() and has(name, turn.text)]
    people = () if step.tool == "remove_package" else new  # removing a non-package is harmless
    texts = (pattern(n).sub(form("user", turn.language, n), turn.text) for n in people)
    typos = (get_close_matches(n, known, cutoff=ALIKE) for n in new if not gist.words.knows(n))
    return any(typos) or any(
        calls.matcher.match(t, machines=site.machines, groups=site.groups) for t in texts
    )
