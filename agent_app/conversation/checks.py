"""The one check before a call, whichever reader found it. It changes nothing."""

import re
from collections.abc import Sequence
from dataclasses import replace
from difflib import get_close_matches

from agent_app.conversation.calls import Calls, is_incomplete
from agent_app.conversation.commands import Understood
from agent_app.conversation.decision import UNASKED, Candidate, Source
from agent_app.conversation.dialogue.choices import quoted
from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.planner import Dialogue, is_change
from agent_app.conversation.dialogue.references import HERE
from agent_app.conversation.dialogue.steps import QUERY, on, selection_of, terms
from agent_app.conversation.dialogue.thread import Pending, Thread
from agent_app.conversation.dialogue.words import form, has, pattern
from agent_app.conversation.guesses import ALIKE
from agent_app.conversation.turns import Turn
from agent_app.conversation.vetting import Vetter
from agent_app.intents.matcher import Matcher
from agent_app.intents.results import Ambiguity, Match, Plan
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Kind, values
from agent_app.tools.query.question import read_question
from fleet.machines.selection import ALL

_SURVEYS = frozenset({QUERY, "troubleshoot"})


async def checked(
    candidate: Candidate, turn: Turn, understood: Understood, calls: Calls, dialogue: Dialogue
) -> Candidate:
    """The candidate as it may be acted on: as it is, as a question or an offer, or with a doubt."""
    call, thread = candidate.call, calls.commands.thread(turn.conversation)
    is_answer = thread.pending or candidate.source is Source.CHOICE
    follows_vague = thread.is_vague and not is_answer
    if call is None or (candidate.is_exact and not follows_vague):
        return candidate
    site, steps, move = await calls.site(), Plan.of(call).steps, candidate.move
    gist = Gist(await calls.model.interpreter(), site, turn.language)
    _, said = await dialogue.with_names(turn, site)
    is_broad = any(_is_for_many(step, site) for step in steps)
    # "Them" may be fewer machines than the last look showed.
    is_unclear = follows_vague and is_broad and not _names_machines(said, gist)

    if not (changes := [step for step in steps if is_change(calls.gate, step)]):
        is_guess = candidate.source in {Source.CLASSIFIER, Source.MODEL}
        dropped = _dropped(said, call, gist) if is_broad and is_guess else []
        if kinds := [w for w in dropped if has(rf"{re.escape(w)}(?:\W?s)? <plurals>", said)]:
            question = turn.translate("dialogue-unclear", said=quoted(turn, kinds))
            return _asking(candidate, steps, site, question)
        is_vague = bool(dropped) or (is_unclear and not candidate.is_exact)
        return replace(candidate, move=replace(move, is_vague=is_vague))

    waits = bool(calls.last_approval(turn, understood))
    vetter = Vetter(gist, said, thread.last, _open_steps(candidate, thread, waits=waits))
    read = candidate.gist or turn.text
    asks_back = candidate.source is Source.CLASSIFIER and is_incomplete(call)
    ordered = (vetter.is_asked(s) and not has_rival(calls.matcher, read, s, gist) for s in changes)
    if not (candidate.is_exact or asks_back or all(ordered)):
        offer = replace(candidate, move=replace(move, is_guess=True))
        return offer if move.is_guess or move.withdraws else replace(candidate, doubt=UNASKED)
    if is_unclear:
        return _asking(candidate, steps, site, turn.translate("dialogue-which"))
    return candidate


def _open_steps(candidate: Candidate, thread: Thread, *, waits: bool) -> list[Match]:
    """The steps that a turn may complete or correct without ordering them again."""
    steps = thread.last.steps if waits or thread.last.is_withdrawn else []
    asked = (thread.asked.step,) if thread.asked else thread.pending.steps if thread.pending else ()
    return [*asked, *steps] if candidate.source is Source.DIALOGUE else steps


def _names_machines(said: str, gist: Gist) -> bool:
    """Whether a turn selects machines by itself. "All of them" does not."""
    named = {*values(gist.words.tokens(said, gist.site), Kind.SELECTION)}
    return bool(named - {ALL} if has("<several>|<plural_things>", said) else named)


def _is_for_many(step: Match, site: Site) -> bool:
    selection = selection_of(step) or ([ALL] if step.tool in _SURVEYS else [])
    return bool(selection[1:] or {*selection} & {ALL, *site.groups})


def _dropped(said: str, look: Match, gist: Gist) -> list[str]:
    """The unread words that may select machines: they qualify, or the look's examples lack them."""
    words, site = gist.words, gist.site
    intent = look.intent if look.intent in words.catalogue.intents else "query"
    unread = read_question(said, site.machines, site.groups).unknown
    used = [w for w in unread if words.is_phrasing(w, intent) or w in look.arguments.values()]
    return [w for w in unread if w not in used or words.catalogue.patterns["qualifiers"].match(w)]


def _asking(candidate: Candidate, steps: Sequence[Match], site: Site, question: str) -> Candidate:
    """A question for the machines, in place of the call."""
    steps = [on(step, [HERE]) if _is_for_many(step, site) else step for step in steps]
    pending = Pending(tuple(steps), "machine", tuple(site.machines))
    move = Move(text=question, withdraws=candidate.move.withdraws, pending=pending)
    return Candidate(Source.DIALOGUE, move=move)


def has_rival(matcher: Matcher, text: str, step: Match | Ambiguity, gist: Gist) -> bool:
    """Whether a new name may be a known one misspelt, or a user: "add mia to lab-2"."""
    given, site = step.arguments, gist.site
    known = site.groups if "group" in given else gist.words.catalogue.software
    names = {*terms(given.get("package") or given.get("group"))}.difference(known)
    new = [name for name in names if name.isalpha() and has(name, text)]
    people = () if step.tool == "remove_package" else new  # removing a non-package is harmless
    texts = (pattern(n).sub(form("user", gist.language, n), text) for n in people)
    typos = (get_close_matches(n, known, cutoff=ALIKE) for n in new if not gist.words.knows(n))
    return any(typos) or any(
        matcher.match(t, machines=site.machines, groups=site.groups) for t in texts
    )
