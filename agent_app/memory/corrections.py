"""Detect whether a new fact supersedes an old one. Pure.

Only single-valued attributes, such as a location, can be at odds: "node 3 is loud" and "node 3 is
old" are both true. Even then, only the owner's own "now" or "not …" replaces the old fact.
"""

import re

from agent_app.memory.amendments import parts_of_value
from fleet.base.messages import fold, word_pattern

_LONGEST = 300
_STANDS = fold(word_pattern("words-located"))
_PLACE = fold(word_pattern("words-prepositions")) + " .+"
_FAVOURITE = fold(word_pattern("words-favourite")) + r" ?\w+"
_ONLY = rf"(?:{fold(word_pattern('words-attributes'))}|{_FAVOURITE})"
_OF, _IS = fold(word_pattern("words-of")), fold(word_pattern("words-is"))
# A fact in one of a group's forms corrects one in another: German turns the words after "dass".
_FORMS = tuple(
    tuple(re.compile(form) for form in group)
    for group in (
        (
            rf"(?P<subject>.+?) {_STANDS} (?P<value>{_PLACE})",
            rf"(?P<subject>.+?) (?P<value>{_PLACE}) {_STANDS}",
        ),
        (
            rf"(?P<subject>(?:.+[ -])?{_ONLY}(?: {_OF} .+?)?) {_IS} (?P<value>.+)",
            rf"(?P<subject>(?:.+[ -])?{_ONLY}(?: {_OF} \S+)?) (?P<value>.+) {_IS}",
        ),
    )
)
_AROUND = re.compile(fold(rf"\b{word_pattern('words-ignored')} "))
# "A printer is in the office" leaves room for another in the cellar.
_ONE_OF_SEVERAL = re.compile(fold(rf"{word_pattern('words-indefinite')}\b"))
# "under the mat, not in the shed" corrects what says "in the shed", and nothing else.
_DENIED = re.compile(fold(f" (?:{word_pattern('words-and')} )?{word_pattern('words-instead')} "))
# A memory that says more must not go because one part of it is outdated.
_SAYS_MORE = re.compile(fold(rf"[.;!?] |\b{word_pattern('words-conjunctions')}\b"))
_CHANGED = re.compile(fold(rf"\b{word_pattern('memory-words-changed')}\b"))
# "In love" and "on holiday" are no places.
_STATE = re.compile(
    fold(rf"{word_pattern('words-prepositions')} {word_pattern('memory-words-states')}\b")
)
_NO = re.compile(rf"{word_pattern('words-contradiction')}\b[\s,:–-]+(?=\w)", re.IGNORECASE)


def contradiction(text: str) -> str | None:
    """Return the text after a leading "no"; None if the text does not start with one."""
    text = text.strip()
    begun = _NO.match(text)
    return text[begun.end() :] if begun else None


def corrects(new: str, old: str) -> bool:
    """Whether the fact `new` says that it replaces `old`: "the key is now in the shed"."""
    is_marked = contradiction(new) or _CHANGED.search(fold(new)) or _DENIED.search(fold(new))
    return bool(is_marked) and rivals(new, old)


def rivals(new: str, old: str) -> bool:
    """Whether two facts seem unable to be true at once."""
    if max(len(new), len(old)) > _LONGEST:
        return False
    for group in _FORMS:
        one, other = _read(group, new), _read(group, old)
        if one is None or other is None or _ONE_OF_SEVERAL.match(one["subject"]):
            continue
        if one["subject"] == other["subject"]:
            value, *denied = _DENIED.split(one["value"], maxsplit=1)
            outdated = _DENIED.split(other["value"], maxsplit=1)[0]
            is_other = outdated == denied[0] if denied else outdated != value
            return is_other and _is_same_kind(value, outdated) and not _SAYS_MORE.search(outdated)
    return False


def _is_same_kind(new: str, old: str) -> bool:
    """A party's place does not replace its date, nor its hour its day."""
    is_state = _STATE.match(new) or _STATE.match(old)
    return not is_state and parts_of_value(new) == parts_of_value(old)


def _read(group: tuple[re.Pattern[str], ...], text: str) -> re.Match[str] | None:
    return next((found for form in group if (found := form.fullmatch(_plain(text)))), None)


def _plain(text: str) -> str:
    words = " ".join(fold(text).replace(",", " ").split())
    words = words.strip(" .!")
    return _AROUND.sub("", contradiction(words) or words)
