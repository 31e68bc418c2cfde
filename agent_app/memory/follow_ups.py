"""Read a statement that follows up on the previous turn: "also …", "it's 34 now". Pure."""

import re

from agent_app.memory.amendments import amended, any_of, correction_in, takes_back
from agent_app.memory.relevance import Question
from agent_app.memory.wording import (
    is_about_the_household,
    is_telling,
    names_in,
    statements_in,
    subject_in,
)
from fleet.base.messages import fold

_LONGEST = 300
_MOST_VALUE_WORDS = 5


def _compiled(expression: str) -> re.Pattern[str]:
    return re.compile(expression, re.IGNORECASE)


_ADDING = _compiled(rf"(?:{any_of('memory-words-adding')}[,:]? )+(?P<fact>.+)")
_CLAUSE_END = _compiled(
    rf"(?:[,;!]|(?<!\d)(?<!\b[DM]r)(?<!\bMrs)\.| [–—-]) |,? {any_of('memory-words-reasons')} "
)
_CHANGED = _compiled(any_of("memory-words-changed"))
_TRAILING = _compiled(rf",? {_CHANGED.pattern}(?=[.!]*$)")
_PRONOUN = _compiled(rf"{any_of('memory-words-it-is', 'memory-words-third-person')} ")
_HE_IS = _compiled(rf"{any_of('memory-words-he-is')} (?:\w+ )?\d")
_NO_LONGER = _compiled(
    rf"{any_of('memory-words-denying')}(.*) {any_of('memory-words-any-more')}"
    rf"|{any_of('memory-words-no-longer')}"
)
_AROUND_VALUE = _compiled(
    any_of(
        *("memory-words-having", "memory-words-changed", "memory-words-he-is"),
        *("memory-words-third-person", "memory-words-articles", "memory-words-copulas"),
    )
)
_BY_THE_WAY = _compiled(rf",? ?{any_of('memory-words-by-the-way')}[,:]?")
_NUMBER = re.compile(r"\b\d+\b")
_SIZE = _compiled(any_of("memory-words-sizes"))
_WEARS = _compiled(rf"{any_of('memory-words-he-wears')} (?P<size>\d+)")
_LIMITING = _compiled(any_of("memory-words-limiting"))
_MAY_FORGET = _compiled(
    rf"(?P<reason>.*?)[,;.! –—-]*(?:{any_of('memory-words-reasons', 'memory-words-please')},? )*"
    rf"(?:{any_of('memory-words-may-forget')}|(?P<order>{any_of('memory-words-forget-that')}))"
    rf"(?: {any_of('memory-words-changed', 'memory-words-please')})?(?P<after>[,;.!].*)?"
)
_IT_IS = _compiled(rf"{any_of('memory-words-answering')} (?P<value>.+)")
_WHAT_IS = _compiled(
    rf"(?:{any_of('memory-words-adding')} )?{any_of('memory-words-what-is')} (?P<subject>.+?)"
    rf"(?: {any_of('memory-words-after-subject')})*"
)


def added_fact(text: str) -> str | None:
    """The fact in "also Leo takes size 30"."""
    found = _ADDING.fullmatch(text.strip()) if len(text) <= _LONGEST else None
    # After "außerdem", the verb comes first, and the rest alone would be a question.
    facts = (found["fact"], found[0]) if found else ()
    whole = (each for each in facts if " ".join(statements_in(each)) == each)
    return next(filter(is_about_the_household, whole), None)


def fact_by_the_way(text: str) -> str | None:
    """The fact in "our vet is Dr Roy, by the way"."""
    fact = _BY_THE_WAY.sub("", text).strip() if len(text) <= _LONGEST else text
    is_told = fact != text.strip() and statements_in(fact) == (fact,) and is_telling(fact)
    return fact if is_told else None


def without_now(question: str) -> str:
    """A question without its closing "these days", which no fact repeats."""
    return _TRAILING.sub("", question)


def tells_a_change(text: str) -> bool:
    """Whether a statement says that something is different now, and asks for no forgetting."""
    is_telling_only = len(text) <= _LONGEST and "?" not in text and reason_to_forget(text) is None
    return is_telling_only and bool(
        _CHANGED.search(text) or _NO_LONGER.search(text) or correction_in(text)
    )


def leans_back(text: str) -> bool:
    """Whether one of its clauses begins with "he", "she" or "it"."""
    return any(_PRONOUN.match(each) for each in _clauses(correction_in(text) or text))


def updated(fact: str, said: str) -> str | None:
    """Like `_amended`, but the statement may add a reason: "she has grown, it's 31 now"."""
    if new := _amended(fact, said):
        return new
    clauses = _clauses(said)
    found = {each: new for each in clauses if (new := _amended(fact, each))}
    reasons = [each for each in clauses if each not in found]
    is_clear = len(found) == 1 and all(_is_reason(each, fact) for each in reasons)
    return (
        next(iter(found.values())) if is_clear and not re.search(r"\d", "".join(reasons)) else None
    )


def superseded(fact: str, said: str) -> str | None:
    """The new fact, if a statement in other words gives it another number, or denies it.

    "Leo's feet have grown, he's a size 31 now"; "the key isn't with Ann any more, Jo has it".
    """
    first, *others = clauses = _clauses(_BY_THE_WAY.sub("", said))
    known = names_in([fact, first])
    named = (word for word in re.findall(r"\w+", first) if fold(word) in known)
    person = subject_in(first) or next(named, "")
    if not tells_a_change(said) or (person and not Question(person).names(fact)):
        return None
    if _NO_LONGER.search(first):
        denied = Question(_NO_LONGER.sub(lambda hit: hit[1] or "", first))
        return said if others and denied.is_covered_by(fact) else None
    old, new = _NUMBER.findall(fact), _NUMBER.findall(said)
    if len(old) != 1 or len(new) != 1 or old == new or len(old[0]) != len(new[0]):
        return None
    clause = next(each for each in clauses if new[0] in each)
    rest = _AROUND_VALUE.sub(" ", _NUMBER.sub("", clause).replace(person or "\0", ""))
    words = re.findall(r"\w\w+", rest)
    is_same = all(fold(each) in fold(fact) or _names(each, fact) for each in words)
    is_named = bool(words) if person else bool(words[1:]) and not subject_in(fact)
    return _NUMBER.sub(new[0], fact) if is_named and is_same else None


def reason_to_forget(text: str) -> str | None:
    """The reason, or "", in "it is back, so you can forget that"; None for other texts."""
    text = text.replace("’", "'").strip()
    found = _MAY_FORGET.fullmatch(text) if len(text) <= _LONGEST else None
    if found is None or takes_back(text) or _LIMITING.search(f"{found['after'] or ''}"):
        return None
    reason = found["reason"]
    # Without a break, the words before belong to the verb: "I always forget that".
    between = text[found.end("reason") : found.start("order")] if found["order"] else ","
    if reason and not between.strip():
        return None
    return f"{reason} {(found['after'] or '')[1:]}".strip(" .!")


def is_about(reason: str, fact: str) -> bool:
    """Whether a reason names something of a fact, or only points to it."""
    points = any_of("memory-words-it-is", "memory-words-third-person")
    return not reason or bool(re.search(f"(?i){points}", reason)) or _names(reason, fact)


def without_reason(wanted: str) -> str:
    """Strip the reason from what to forget: "the tyres, we have fetched them".

    An exception is not a reason, and is kept.
    """
    first, *rest = _clauses(wanted) if len(wanted) <= _LONGEST else [wanted]
    return wanted if any(_LIMITING.match(each) for each in rest) else first


def as_answer(fact: str, question: str, copula: str) -> str | None:
    """A fact with the subject of the question that it answers; None if it has its own."""
    fact, question = fact.replace("’", "'"), question.replace("’", "'").strip(" ?!.")
    if not _PRONOUN.match(fact) or len(fact + question) > _LONGEST:
        return None
    asked, said = _WHAT_IS.fullmatch(question), _IT_IS.fullmatch(fact)
    if asked and said and len(said["value"].split()) <= _MOST_VALUE_WORDS:
        return f"{asked['subject']} {copula} {said['value']}"
    return f"{question}? {fact}"


def is_bare_answer(text: str) -> bool:
    """Whether a text is only "it's" and a name or a number."""
    said = _IT_IS.fullmatch(text.replace("’", "'").strip())
    value = said["value"] if said and "?" not in text else ""
    is_short = len(value.split()) <= _MOST_VALUE_WORDS and not _clauses(value)[1:]
    return is_short and bool(re.search(r"\d|\b[A-Z][a-z]", value))


def _amended(fact: str, said: str) -> str | None:
    """The fact as a follow-up statement corrects it; None if the statement is no correction.

    After "Leo's size is 30", "he is 8" tells his age, and "he's a 31" his size.
    """
    bare = " ".join(_CHANGED.sub("", said.replace("’", "'")).replace(",", " ").split())
    wears, numbers = _WEARS.fullmatch(bare.rstrip(" .!")), _NUMBER.findall(fact)
    if wears and _SIZE.search(fact) and len(numbers) == 1 and numbers != [wears["size"]]:
        return _NUMBER.sub(wears["size"], fact)
    is_of_the_owner = _HE_IS.search(said.replace("’", "'")) and re.search(r"\w['’]s ", fact)
    owner = re.match(r"(\w+)['’]s ", fact)
    is_his_age = owner and re.search(
        rf"(?i)\b{owner[1]}(?: {any_of('memory-words-copulas')}|['’]s) (?:{_CHANGED.pattern} )?\d",
        said,
    )
    if is_his_age or (is_of_the_owner and not _names(said, fact)):
        return None
    return amended(fact, _TRAILING.sub("", said))


def _clauses(text: str) -> list[str]:
    return _CLAUSE_END.split(text.replace("’", "'").strip())


def _is_reason(clause: str, fact: str) -> bool:
    return correction_in(f"{clause}, x") == "x" or is_about(clause, fact)


def _names(text: str, fact: str) -> bool:
    return Question(text).is_mentioned_in(fact)
