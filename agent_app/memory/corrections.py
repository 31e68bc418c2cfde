"""Detect whether a new fact supersedes an old one. Pure.

Only single-valued attributes, such as a location, are replaced: "node 3 is loud" and "node 3 is
old" are both true.
"""

import re

_LONGEST = 300
_STANDS = (
    "(?:is|are|hangs?|lies?|stands?|stays?|lives?|sits?"
    "|ist|sind|haengt|liegt|steht|stehen|befindet sich)"
)
_PLACE = (
    "(?:in|on|at|under|by|near|behind|beside|next to|above|below"
    "|im|am|an|auf|unter|neben|hinter|ueber|bei|beim) .+"
)
_ONLY = (
    "(?:password|passphrase|code|pin|number|address|ip|name|birthday|port|colour|color|owner"
    "|passwort|nummer|adresse|geburtstag|farbe|besitzer)"
)
# A fact in one of a group's forms corrects one in another: German turns the words after "dass".
_FORMS = tuple(
    tuple(re.compile(form) for form in group)
    for group in (
        (
            rf"(?P<subject>.+?) {_STANDS} (?P<value>{_PLACE})",
            rf"(?P<subject>.+?) (?P<value>{_PLACE}) {_STANDS}",
        ),
        (
            rf"(?P<subject>(?:.+ )?{_ONLY}(?: (?:of|for|von|fuer) .+?)?) (?:is|ist|lautet)"
            r" (?P<value>.+)",
        ),
    )
)
_AROUND = re.compile(r"\b(?:now|jetzt|kept|stored|the|my|our|der|die|das|mein|meine|unser|unsere) ")
# "A printer is in the office" leaves room for another in the cellar.
_ONE_OF_SEVERAL = re.compile(r"(?:there|here|es|an?|some|one|eine?|ich?|we|wir|it|he|she)\b")
# "under the mat, not in the shed" corrects what says "in the shed", and nothing else.
_DENIED = re.compile(r" (?:and |und )?(?:not|nicht|no longer|nicht mehr|instead of|statt) ")
# A memory that says more must not go because one part of it is outdated.
_SAYS_MORE = re.compile(r"[.;!?] |\b(?:and|but|because|und|aber|weil)\b")
_NO = re.compile(r"(?:no|nope|actually|nein|doch|eigentlich)\b[\s,:–-]+(?=\w)", re.IGNORECASE)
_UMLAUTS = str.maketrans({"ä": "ae", "ö": "oe", "ü": "ue", "ß": "ss"})


def contradiction(text: str) -> str | None:
    """The fact in a sentence that begins with a "no"; None if it begins otherwise."""
    text = text.strip()
    begun = _NO.match(text)
    return text[begun.end() :] if begun else None


def corrects(new: str, old: str) -> bool:
    """Whether both cannot be true at once."""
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
            return is_other and not _SAYS_MORE.search(outdated)
    return False


def _read(group: tuple[re.Pattern[str], ...], text: str) -> re.Match[str] | None:
    return next((found for form in group if (found := form.fullmatch(_plain(text)))), None)


def _plain(text: str) -> str:
    words = " ".join(text.casefold().translate(_UMLAUTS).replace(",", " ").split())
    words = words.strip(" .!")
    return _AROUND.sub("", contradiction(words) or words)
