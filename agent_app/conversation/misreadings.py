"""Tells where a template or the classifier seems to fit a sentence, but misses what it means."""

import re
from collections.abc import Sequence
from difflib import get_close_matches

from agent_app.conversation.dialogue.choices import subjects_of
from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.steps import terms
from agent_app.conversation.dialogue.words import form, has, pattern
from agent_app.conversation.guesses import ALIKE
from agent_app.conversation.sentence import Sentence, once
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.catalogue import NONE
from agent_app.intents.meaning.interpreter import SMALL_TALK, Interpreter
from agent_app.intents.normalize import phrase
from agent_app.intents.results import Ambiguity, Match
from agent_app.intents.tokens import Kind, values
from agent_app.memory.amendments import asks_for_memory
from agent_app.memory.glossary import glossary
from agent_app.tools.query.question import read_question
from catalogue.entries import is_like_ssh
from fleet.base.messages import fold, word_pattern
from fleet.machines.selection import ALL

# The score from which a reading needs no support from the parsers.
_CLEAR = 0.5
# Below the first score, a reading is a guess. From the second, an example says the same.
_LIKELY, _TYPICAL = 0.3, 0.75
_COMPLAINT = re.compile(rf"\b{word_pattern('meaning-complaint-words')}\b", re.IGNORECASE)


async def names_no_machine(sentence: Sentence) -> bool:
    """Whether a template took other words for a machine: "the wiki one" is no machine wiki-1."""
    found, site = sentence.command, sentence.site
    if not isinstance(found, Ambiguity):
        return False
    stem = re.fullmatch(r"(\w+)-\d+", found.said)
    is_unknown = found.unknown or bool(found.said and not site.machines)
    return is_unknown and (not stem or stem[1] in site.jobs)


async def names_no_job(sentence: Sentence) -> bool:
    found = sentence.command
    if not (isinstance(found, Match) and found.intent.endswith(("_job", "_logs"))):
        return False
    return (found.arguments.get("job") or found.arguments.get("name")) not in sentence.site.jobs


@once
async def names_no_memory(sentence: Sentence) -> bool:
    found, memory = sentence.command, sentence.sources.memory
    if not (isinstance(found, Match) and found.intent == "recall"):
        return False
    is_known = asks_for_memory(sentence.text) or await memory.about(found.arguments["text"])
    return not (sentence.turn.by_operator and is_known)


async def only_asks(sentence: Sentence) -> bool:
    """Whether the words of a change ask for a fact: "lab-1 needs a reboot?"."""
    found, text = sentence.command, sentence.text
    if not (isinstance(found, Match) and found.intent in {"restart", "update"}):
        return False
    is_subject = text.lower().startswith(str(found.arguments.get("machine")))
    return is_subject and text.rstrip().endswith("?")


async def is_forbidden(sentence: Sentence) -> bool:
    """Whether a viewer's question matches a template that needs SSH.

    The registry may be able to answer it instead.
    """
    found = sentence.command
    needs_ssh = isinstance(found, Match) and is_like_ssh(found.tool or "")
    return needs_ssh and not sentence.turn.by_operator


async def is_complaint(sentence: Sentence) -> bool:
    """Whether a question for a status asks for a diagnosis."""
    is_status = sentence.intent in {"machine", "processes", "uptime", "cluster_job"}
    is_whole = isinstance(sentence.command, Match)
    return is_whole and is_status and bool(_COMPLAINT.search(sentence.text))


async def names_no_program(sentence: Sentence) -> bool:
    return isinstance(sentence.command, Match) and await _has_common_word(sentence)


async def names_a_thing(sentence: Sentence) -> bool:
    """Whether even a loose template would take a common word for a name."""
    is_thing = sentence.intent == "where" and await _is_remembered(sentence, sentence.text)
    return is_thing or await _has_common_word(sentence)


@once
async def _has_common_word(sentence: Sentence) -> bool:
    """Whether a template took a common word for a program: "install failed on lab-3"."""
    found, text, site = sentence.command, sentence.text, sentence.site
    given = found.arguments if found else {}
    name, last = given.get("package") or given.get("service"), sentence.thread.last.steps
    is_repeated = name in [step.arguments.get("package", "") for step in last]
    if found is None or is_repeated or not (name or "group" in given):
        return False
    words = await sentence.words()
    is_rivalled = has_rival(sentence.sources.matcher, text, found, await sentence.gist())
    if is_rivalled or not name or name in words.catalogue.software:
        return is_rivalled
    is_noun = has(f"(?:<articles>|<indefinite>) {re.escape(name)}(?! <blanks>)", text)
    if words.respelt(name) != name or ("package" in given and is_noun):
        return True
    if not (meaning := words.knows(name) and await sentence.sources.model.interpret(text, site)):
        return name in site.jobs and found.tool in {"restart_service", "stop_service"}
    best, verbs = meaning.ranking[0], map(words.changes_named, await sentence.tokens())
    # "Install" takes nothing but programs, so "screen" is one. "Put" takes anything.
    if best.intent.name == NONE and {found.tool} in verbs and "package" in given:
        least = _LIKELY if words.knows(name, "query") else _TYPICAL
        return best.topic_score >= least
    is_stated = found.tool == "package_installed" and has("<installed>", text)
    return best.intent.name in {NONE, "troubleshoot", "query"} and not is_stated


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


async def has_respelt_a_thing(sentence: Sentence) -> bool:
    """Whether spelling correction may have changed a real word: "ladder" to "leader"."""
    words, things = await sentence.words(), glossary().words.get(sentence.language, ())
    respelt = [word for word in phrase(sentence.text) if words.respelt(word) != word]
    is_a_thing = any(word in things for word in respelt)
    return is_a_thing or (bool(respelt) and await _is_remembered(sentence, " ".join(respelt)))


@once
async def is_vague(sentence: Sentence) -> bool:
    """Whether the classifier's sure reading is of a kind that is often wrong."""
    if not ((meaning := await sentence.classified()) and (best := meaning.sure)):
        return False
    text, site, name = sentence.text, sentence.site, best.intent.name
    is_named = bool(values(best.tokens, Kind.SELECTION, Kind.JOB))
    objects = not best.intent.is_change and has("^(?:<objections>|<rejections>)", text)
    if sentence.last_approval and (objects or name in SMALL_TALK):
        return name != "thanks"  # "Sorry, not so" objects to the request that waits.
    match name:
        case "forget" | "recall":
            return True
        case "troubleshoot" | "manual":
            is_weak = best.score < _LIKELY and bool(best.unknown)
            return is_weak or (name == "troubleshoot" and not is_named)
        case "query" if read_question(text, site.machines, site.groups).arguments is None:
            # A topic's attributes answer "how hot is …", but not "which is …".
            is_one = not {*values(best.tokens, Kind.SELECTION)}.isdisjoint(site.machines)
            is_open = is_one != bool(best.topic) or best.score < _CLEAR
            return is_open or await _is_remembered(sentence, text)
    # Any word fits the package's place in "where do we get toner".
    is_guess = best.is_guess and not (is_named or best.intent.is_change)
    is_clear = best.score >= _CLEAR and has("<installed>|<running>", text)
    return is_guess and (not is_clear or await _is_remembered(sentence, text))


async def leaves_out_a_word(sentence: Sentence) -> bool:
    return bool(await left_out(sentence))


@once
async def left_out(sentence: Sentence) -> Sequence[str]:
    """The words of the request that the classifier's sure reading does not account for."""
    if not ((meaning := await sentence.classified()) and (best := meaning.sure)):
        return ()
    intent, text, ignored = best.intent, best.slots["text"], meaning.ignored
    words, site, model = await sentence.words(), sentence.site, sentence.sources.model
    foreign = {w for w in best.unknown if words.knows(fold(w), NONE) and not intent.is_change}
    readable = [w for w in best.unknown if w == best.tokens[0].raw or not intent.is_change]
    if intent.name == "query":
        arguments, ignored = read_question(text, site.machines, site.groups)
        parsed, readable = {*subjects_of(arguments or {})}, []
        # The classifier accounts for words that the parser skips, unless their topics differ.
        if not parsed or parsed & {*best.topic.split("+")}:
            free = [w for w in ignored if not _decides(w, text, words, is_parsed=bool(parsed))]
            readable = [w for w in free if not words.is_phrasing(w, "query")]
            ignored = [w for w in ignored if w in readable or w not in free]
    used = await model.supporting(best, [each for each in readable if each not in foreign])
    # A statement beside the request gives its reason. After one for many, it may be an exception.
    clauses = Gist(words, site, "en").clauses(text)
    many = {ALL, *(site.groups if has("<restrictions>|(?!<plurals>)<nouns>", text) else ())}
    free = clauses[:-1] if intent.is_change and best.slots.get("machine") in many else clauses
    asides = [c.text for c in free if clauses[1:] and (c.is_statement or has(r"^\S+\d", c.body))]
    asides += [hit[0] for hit in pattern("^[^,]+? <needs>").finditer(text)]
    reason = phrase(" ".join([*used, *asides]))
    return [w for w in ignored if not ({*phrase(w)} <= {*reason} or has("<harmless>", w))]


def _decides(word: str, text: str, words: Interpreter, *, is_parsed: bool) -> bool:
    """Whether a word alters a query: "the OLD PCs", "WHEN did I buy the RAM", "it SHOULD be on"."""
    patterns, is_first = words.catalogue.patterns, fold(text).startswith(word)
    is_mood = patterns["remarks"].match(word) if is_first else has("<obligations>", word)
    is_mood = is_mood or has("<question_words> .*<using>", word)
    is_kind = re.search(rf"(?i)\b{re.escape(word)} {pattern('<plurals>').pattern}", text)
    return bool(patterns["qualifiers"].match(word) or is_kind or (is_parsed and is_mood))


async def _is_remembered(sentence: Sentence, text: str) -> bool:
    return sentence.turn.by_operator and bool(await sentence.sources.memory.recall(text, limit=1))
