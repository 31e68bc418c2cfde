"""The drawer's reader: keeping a letter, a question about the letters, and a deadline."""

import asyncio
import re
from datetime import date, datetime

from babel.dates import format_date

from agent_app.conversation.checks import firm_command, meaning_of
from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.thread import LIFETIME, Choice, Question
from agent_app.conversation.guesses import is_question
from agent_app.conversation.household_reading import read_household, recollected
from agent_app.conversation.sentence import Sentence, once
from agent_app.conversation.topics import topic_of
from agent_app.intents.results import Match, Plan
from agent_app.markdown_text import literal
from agent_app.memory.wording import Scope, question_in
from agent_app.sandbox.workspaces import Workspace
from agent_app.tools.arithmetic import expression_in
from agent_app.tools.drawer.deadlines import Wish, deadlines_in, wish_in
from agent_app.tools.drawer.ranking import Hit, answering
from agent_app.tools.drawer.relevance import is_answer, scope_of
from agent_app.tools.drawer.sums import addends
from agent_app.tools.drawer.tool import KEEP, REMOVE, SEARCH, quote
from agent_app.tools.drawer.words import Asked, has, pattern, read_question, searchable
from agent_app.tools.recollection import RECALLED
from fleet.base.messages import fold

# A template for these takes any words, so it does not show that the turn is not about a letter.
_OPEN = frozenset({"recall", "where", "search_manual", "agenda", "list_reminders", "find_on_list"})
_LOOSE = _OPEN | {"count_days", "add_to_date", "current_time"}
_LONGEST_FRAGMENT = 5
_MOST_CHOICES = 4


@once
async def read_drawer(sentence: Sentence) -> Candidate | None:
    """Read a request about kept letters. Only for an operator, and never in a room."""
    if not (sentence.turn.caller.is_owner and sentence.is_short):
        return None
    if keeping := await asks_to_keep(sentence):
        return keeping
    if pattern("listing").fullmatch(searchable(sentence.text).strip()):
        is_plain = has("letter", sentence.text) or await sentence.sources.drawer.count()
        return _call(sentence, SEARCH) if is_plain else None
    if wish := wish_in(sentence.text, sentence.language):
        return await _reminder(sentence, wish)
    is_empty = not await sentence.sources.drawer.count()
    return None if is_empty else await _removal(sentence) or await _question(sentence)


@once
async def asks_to_keep(sentence: Sentence) -> Candidate | None:
    """Read a request to keep a letter.

    Every word must belong to that request, so "keep the shopping list" does not match.
    """
    if not (sentence.is_short and has("keeping", text := sentence.text)):
        return None
    workspace = Workspace(sentence.sources.gate.settings, sentence.turn.conversation)
    written, named = await asyncio.to_thread(workspace.written), []
    for name in sorted(written, key=len, reverse=True):
        text, count = re.subn(rf"(?i)(?<![\w.-]){re.escape(name)}(?![\w-])", " ", text)
        named += [name][:count]
    rest, is_ordered = pattern("keeping").subn(" ", searchable(text))
    for name in ("letter", "around_keeping"):
        rest = pattern(name).sub(" ", rest)
    is_of_a_letter = has("letter", text) or has("drawer", text)
    # "Keep this gas bill" describes the file, and names no other thing.
    if not is_ordered or len(rest.split()) > (is_of_a_letter and bool(written)):
        return None
    last = sentence.thread.last
    is_fresh = (
        not sentence.thread.exchanges or max(written.values(), default=0) > last.at.timestamp()
    )
    is_in_focus = is_fresh or any(step.tool == "read_attachment" for step in last.steps)
    if not (named or is_of_a_letter or (written and is_in_focus and not sentence.waiting)):
        return None
    names = named or ([*written] if has("several", text) else [])
    return _call(sentence, KEEP, **({"names": names} if names else {}))


async def _removal(sentence: Sentence) -> Candidate | None:
    """Read a request to delete a letter that is named, described or was just quoted.

    The approval shows which letter was chosen.
    """
    text, drawer = sentence.text, sentence.sources.drawer
    if not (has("removing", text) and has("drawer", text)) or is_question(text):
        return None
    names = [each.name for each in await drawer.letters() if fold(each.name) in fold(text)]
    subject = pattern("removing").sub(" ", searchable(text))
    if not names and read_question(subject).subjects and has("letter", text):
        hits = await drawer.search(subject, sentence.language)
        names = [each.letter.name for each in hits if not each.unknown][:1]
    elif not names and (last := _in_focus(sentence)) and not read_question(subject).subjects:
        hits = await drawer.search(subject, sentence.language, last[1][:1])
        names = [each.letter.name for each in hits]
    return _call(sentence, REMOVE, name=max(names, key=len)) if names else None


async def _question(sentence: Sentence) -> Candidate | None:
    text, drawer = sentence.text, sentence.sources.drawer
    asked = await asyncio.to_thread(read_question, text)
    is_named = asked.has("letter") or asked.has("drawer")
    is_lookup = (is_named and asked.begins("looking")) or asked.begins("adding")
    is_asking = is_lookup or is_question(text) or question_in(text)
    if not (is_asking or _is_fragment(asked)) or await _is_for_another(sentence, is_named=is_named):
        return None
    if is_asking and (letters := await _followed(sentence, asked)):
        return _call(sentence, SEARCH, question=text, letters=letters)
    if not is_named and await _is_stored(sentence):
        return None
    hits = answering(await drawer.search(text, sentence.language), asked)
    if not is_asking:
        found = [each for each in hits if each.named and each.has_value and not each.unknown]
    elif hits and is_answer(asked, hits[0], is_task=await _is_task(sentence)):
        found = hits
    else:
        found = await addends(drawer, text, sentence.language)
    if letters := [str(each.letter.id) for each in found]:
        return _call(sentence, SEARCH, question=text, letters=letters)
    if asked.has("kept") and (asked.subjects or is_lookup) and scope_of(text) is not Scope.GENERAL:
        move = Move(text=sentence.turn.translate("drawer-not-found"))
        return Candidate(Source.STORES, move=move, meta={"intent": SEARCH}) if is_asking else None
    return None


def _is_fragment(asked: Asked) -> bool:
    """Whether a question is typed like a search: "tv licence cost"."""
    words = asked.text.split()
    is_bare = {*searchable(asked.text).split()} <= {each.word for each in asked.terms}
    is_short = 1 < len(words) <= _LONGEST_FRAGMENT and all(map(str.isalpha, words))
    return is_bare and is_short and bool(asked.kinds) and not asked.has("doing")


async def _is_for_another(sentence: Sentence, *, is_named: bool) -> bool:
    """Whether the question belongs to a template, the fleet, the house or a household tool."""
    is_elsewhere = has("elsewhere", sentence.text) and not is_named
    if is_elsewhere or expression_in(sentence.text, sentence.language):
        return True
    command = await firm_command(sentence)
    if (command and command.tool not in _OPEN | {"current_time"}) or sentence.query:
        return True
    own = await read_household(sentence)
    # The agenda has an `about` only if the calendar has such an event.
    if own and own.call and (own.call.tool not in _LOOSE or "about" in own.call.arguments):
        return not is_named
    return (await topic_of(sentence)).names_fleet


async def _is_stored(sentence: Sentence) -> bool:
    """Whether a stored fact, reminder or event answers the question. These outrank letters."""
    stored = await recollected(sentence)
    is_vague = stored and stored.move.text.startswith(sentence.turn.translate("memory-related"))
    return bool(stored and stored.meta.get("intent") == RECALLED and not is_vague)


async def _is_task(sentence: Sentence) -> bool:
    meaning = await meaning_of(sentence)
    return bool((await topic_of(sentence)).is_for_the_fleet and meaning and meaning.sure)


async def _followed(sentence: Sentence, asked: Asked) -> list[str]:
    """The id of the last answer's letter, if the question follows up on it: "and by when?"."""
    if not (last := _in_focus(sentence)):
        return []
    hits = await sentence.sources.drawer.search(sentence.text, sentence.language, last[1][:1])
    leans = asked.has("pointing") or asked.begins("continuing")
    is_bare = not asked.subjects and (asked.kinds or asked.has("letter"))
    is_own = hits and not hits[0].unknown and hits[0].known and leans
    if is_own:  # "and the water bill?" is about another letter, even if this one has the word
        best = await sentence.sources.drawer.search(sentence.text, sentence.language)
        is_own = not any(each.is_only_named and each.letter != hits[0].letter for each in best[:1])
    return [str(each.letter.id) for each in hits] if is_bare or is_own else []


async def _reminder(sentence: Sentence, wish: Wish) -> Candidate | None:
    """Read a request for a reminder of a letter's deadline.

    The letter supplies only the date. With several dates, the owner picks one.
    """
    turn, drawer = sentence.turn, sentence.sources.drawer
    question, letters = wish.subject, []
    if not wish.subject:
        if not (last := _in_focus(sentence)):
            return None
        question, letters = last[0], last[1][:1]
    hits = await drawer.search(question, turn.language, letters) if await drawer.count() else []
    hits = answering(
        [h for h in hits if letters or (h.known and not h.unknown)], read_question(question)
    )
    if not hits:
        return None
    now = datetime.now(drawer.settings.zone)
    found = [
        (hit, day, passage)
        for hit in hits
        for day, passage in deadlines_in(hit, now.date(), was_quoted=not wish.subject).items()
    ]
    if not found:
        text = turn.translate("drawer-no-deadline", name=literal(hits[0].letter.name))
        return Candidate(Source.STORES, move=Move(text=text), meta={"intent": SEARCH})
    choices = [_choice(sentence, wish, hit, day, now) for hit, day, _ in found[:_MOST_CHOICES]]
    if choices[1:]:
        return Candidate(Source.HOUSEHOLD, move=Move(question=Question.offering(choices)))
    call, (hit, _, passage) = choices[0].match, found[0]
    meta = {"tool": call.tool, "details": quote(hit.letter, [passage], turn.language)}
    return Candidate(Source.HOUSEHOLD, call, move=Move(Plan(steps=(call,))), meta=meta)


def _choice(sentence: Sentence, wish: Wish, hit: Hit, day: date, now: datetime) -> Choice:
    written = format_date(day, "long", sentence.language)
    text = sentence.turn.translate("drawer-reminder", name=hit.letter.name, day=written)
    arguments = {"when": wish.when(day, now), "text": text, "confirmed": [text]}
    return Choice(text, sentence.call("set_reminder", "set_reminder", **arguments))


def _in_focus(sentence: Sentence) -> tuple[str, list[int]] | None:
    """The last request's question and letters, if it was for the drawer."""
    last = sentence.thread.last
    if not last.steps or sentence.turn.said_at - last.at > LIFETIME:
        return None
    given = last.steps[-1].arguments if last.steps[-1].tool == SEARCH else {}
    letters = [int(each) for each in given.get("letters", ()) if str(each).isdecimal()]
    return (given.get("question", ""), letters) if letters else None


def _call(sentence: Sentence, tool: str, /, **arguments: object) -> Candidate:
    call: Match = sentence.call(tool, tool, **arguments)
    return Candidate(Source.STORES, call)
