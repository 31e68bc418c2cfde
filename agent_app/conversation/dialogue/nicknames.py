"""Finds machines by what the owner calls them: "the Dell", "the one under the desk". Pure."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass

from agent_app.conversation.dialogue.references import THOSE, Reference
from agent_app.conversation.dialogue.words import has, pattern, without
from agent_app.intents.tokens import unquoted
from fleet.base.messages import fold
from fleet.machines.records import Machine

_LONGEST = 6
_WORD = re.compile(r"[\w'’-]+")
_GRAMMAR = "<articles>|<quantifiers>|<locatives>|<indefinite>|<additions>"
_OWNER = re.compile(r"\w+['’]s |[A-Z]\w+s ")
_ENDING = re.compile(r"(?<=\w{3})(?:['’]?s|e[nmrs]?)$")


@dataclass(frozen=True)
class Description:
    """Words that describe a machine. Those of its `name` identify it even without a noun."""

    machine: str
    name: frozenset[str]
    words: frozenset[str]


def remembered(facts: Iterable[str], names: Collection[str]) -> list[Description]:
    """The facts that say what a machine is. "The printer hangs on lab-1" does not name lab-1."""
    found = []
    for fact in map(_bare, facts):
        if nickname := _nickname(fact, names):
            found.append(nickname)
            continue
        called = without("<callings>", fact)
        is_calling = has("<callings>", fact)
        parts = without("^<articles>", called).split(" ", 1) if is_calling else _sides(called)
        for name, text in (parts, parts[::-1]) if parts[1:] else ():
            if (machine := without("<articles>", name).lower()) in names:
                head = pattern("<locatives>").split(text, maxsplit=1)[0]
                # "lab-1 is slow" describes it, but "the slow" is no name.
                is_name = (
                    is_calling or has("<articles>|<indefinite>|\\w+'s", head) or name != parts[0]
                )
                is_name |= head.strip().istitle() or has("<named>", fact)
                found.append(Description(machine, _stems(head if is_name else ""), _stems(text)))
    return found


def is_note(text: str, names: Collection[str]) -> bool:
    """Whether a statement tells what a machine is called, or asks to note what or where it is."""
    fact = _bare(text)
    if has("^<question_words>|<negators>", fact) or ("?" in text and not has("<requests>", text)):
        return False
    is_placed = has("<identities> (?:<locatives>|<articles>|\\w+'s)", fact)
    is_noted = has("<noting>", text) and is_placed and "," not in fact
    return bool(_nickname(fact, names) or (is_noted and remembered([fact], names)))


def _bare(fact: str) -> str:
    return without(
        "^(?:(?:<interjections>|<padding>)\\b\\W*)+|<padding>$", without("<noting>", fact)
    )


def _nickname(fact: str, names: Collection[str]) -> Description | None:
    """Read "we call lab-2 the window PC". The groups m1, m2, … are machines, n1, n2, … names."""
    hit = pattern("<nicknaming>").match(fact)
    said = {key[0]: text for key, text in hit.groupdict().items() if text} if hit else {}
    if said.get("m", "").lower() not in names:
        return None
    return Description(said["m"].lower(), _stems(said["n"]), _stems(said["n"]))


def registered(machines: Iterable[Machine]) -> list[Description]:
    """Each machine's vendor, product and labels' values."""
    found = []
    for machine in machines:
        sources = [machine, *filter(None, [machine.hardware])]
        texts = [text or "" for each in sources for text in (each.vendor, each.product)]
        words = _stems(" ".join([*texts, *machine.labels.values()]))
        found.append(Description(machine.name, frozenset(filter(str.isalpha, words)), words))
    return found


def nicknames(
    text: str, sources: Sequence[Sequence[Description]], taken: Collection[str]
) -> Iterator[tuple[tuple[int, int], Reference]]:
    """Each nickname's span. The first source that knows it decides; `taken` are real names."""
    words, at = [*_WORD.finditer(unquoted(text))], 0
    while at < len(words):
        for last in reversed(words[at : at + _LONGEST]):
            said = text[words[at].start() : last.end()]
            if _is_phrase(said, taken) and (names := _described(said, sources)):
                is_plural = has("<quantifiers>|(?!<nouns>\\b)<plurals>", said) or (
                    said.endswith("s") and len(names) > 1
                )
                reference = Reference("named", said, names=names, is_one=not is_plural)
                # "Vom" is a preposition too.
                first = words[at + 1] if has("<contractions>", words[at][0]) else words[at]
                yield (first.start(), last.end()), reference
                at = words.index(last)
                break
        at += 1


def with_names(
    text: str, found: Iterable[tuple[tuple[int, int], Reference]]
) -> tuple[str, Reference | None]:
    """Replace nicknames by names. One that fits several machines becomes the placeholder."""
    several = None
    for (start, end), reference in reversed([*found]):
        if len(reference.names) == 1:
            text = text[:start] + reference.names[0] + text[end:]
        elif several is None:
            text, several = text[:start] + THOSE + text[end:], reference
    return text, several


def _sides(fact: str) -> list[str]:
    hit = pattern("<identities>").search(fact)
    if hit and not fact[hit.end() :].strip(" ."):  # German puts the verb last after "dass"
        first, _, rest = fact[: hit.start()].strip().partition(" ")
        is_name_first = not has("<articles>", first)
        return [first, rest] if is_name_first else [*fact[: hit.start()].strip().rsplit(" ", 1)]
    return [fact[: hit.start()], fact[hit.end() :]] if hit else [fact]


def _is_phrase(said: str, taken: Collection[str]) -> bool:
    words = said.lower().split()
    is_whole = not has(_GRAMMAR, words[-1]) and (
        has("<articles>", words[0]) or not has("<locatives>", words[0])
    )
    return is_whole and not any(word in taken for word in words) and "," not in said


def _described(said: str, sources: Sequence[Sequence[Description]]) -> tuple[str, ...]:
    wanted = _stems(without("<nouns>|<plurals>", said))
    has_noun = has("<nouns>|<plurals>", said)
    # "Ben's laptop" needs no article.
    has_article = has("^(?:<articles>|<quantifiers>)", said) or (has_noun and _OWNER.match(said))
    if not wanted:  # "the laptop"
        wanted, has_noun = _stems(without("<generic>", said)), False

    def fits(each: Description) -> bool:
        if has_article:
            return has_noun or bool(wanted & each.name)
        return wanted | _stems(said) == each.name

    for source in sources if wanted else ():
        if names := [each.machine for each in source if wanted <= each.words and fits(each)]:
            return tuple(dict.fromkeys(names))
    return ()


def _stems(text: str) -> frozenset[str]:
    words = _WORD.findall(fold(without(_GRAMMAR, text)))
    return frozenset(_ENDING.sub("", word) for word in words)
