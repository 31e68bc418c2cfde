"""Tell a question about the household from a general one, and a statement from an order. Pure.

A language model knows who wrote Faust, but can only invent where the spare key is. The patterns
are in `wording.yaml`. In doubt they choose the household, since "I don't know" misleads nobody.
"""

import re
from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from enum import StrEnum, auto
from functools import cache, lru_cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from agent_app.memory.glossary import glossary, parts_of
from fleet.base.messages import fold, word_pattern

_WORD = re.compile(r"[^\W_]+(?:['’](?!s\b)[^\W_]+)?")
_SENTENCE_END = re.compile(r"(?<=[.!?])\s+(?=\w)(?<!\d\. )(?<!\b[DM]r\. )(?<!\bMrs\. )|\n+")
_CLAUSE_END = re.compile(r"[,;:] | [–—-] ")
_JOINT = re.compile(rf"{_CLAUSE_END.pattern}| (?={word_pattern('memory-words-joints')} )")
_REASON = re.compile(rf"{_CLAUSE_END.pattern}| {word_pattern('memory-words-causes')} ")
_NAMED = re.compile(r"(?<!\?P)<(\w+)>")
_PERSON, _THING, _DETAIL, _PROPER = "PERSON", "THING", "DETAIL", "PROPER"
_HOUSEHOLD_GROUPS = ("people", "house", "things", "travel", "papers", "events")
_LONGEST_TEXT = 600
_FEWEST_WORDS, _LONGEST_FRAGMENT = 3, 3
# In a longer question, "it" mostly stands for nothing: "how long does it take to …".
_LONGEST_ABOUT_IT = 6


class Scope(StrEnum):
    """Whether a question is about the household or general. An `OPEN` one could be either."""

    HOUSEHOLD = auto()
    OPEN = auto()
    GENERAL = auto()


class Asked(NamedTuple):
    """A question without its opening words, and the household's people that it names."""

    text: str
    scope: Scope
    people: tuple[str, ...] = ()


class _Word(NamedTuple):
    said: str
    tag: str


@dataclass(frozen=True)
class _Language:
    code: str
    spellings: dict[str, str]
    about: str
    kin: re.Pattern[str]
    articles: re.Pattern[str]
    opening: re.Pattern[str]
    asking: re.Pattern[str]
    question: re.Pattern[str]
    order: re.Pattern[str]
    third_person: re.Pattern[str]
    third_thing: re.Pattern[str]
    subject: re.Pattern[str]
    telling: re.Pattern[str]
    lending: re.Pattern[str]
    exact: re.Pattern[str]
    when_last: re.Pattern[str]
    kinds: re.Pattern[str]
    forgetting: re.Pattern[str]
    fragment: re.Pattern[str]
    request: re.Pattern[str]
    continuing: re.Pattern[str]
    naming: re.Pattern[str]
    own_first: re.Pattern[str]
    general: re.Pattern[str]
    own: re.Pattern[str]


def question_in(text: str, names: Collection[str] = ()) -> Asked | None:
    """The question of a text, preferably one about the household; None if it asks nothing.

    `names` are further people and pets, folded. A text that gives an order asks nothing.
    """
    sentences = _SENTENCE_END.split(text.strip())
    if len(text) > _LONGEST_TEXT or _is_order(sentences[0]):
        return None
    found = [asked for each in sentences if (asked := _question(each, frozenset(names)))]
    return min(found, key=lambda asked: [*Scope].index(asked.scope), default=None)


@lru_cache(maxsize=4_096)
def statements_in(text: str, *, is_command: bool = False) -> tuple[str, ...]:
    """The sentences that tell something. What follows an order is its material, and no fact.

    Of a question or a command, only the reason counts: "Mia is ill, what helps?".
    """
    found = []
    sentences = _SENTENCE_END.split(text.strip())
    for sentence in sentences:
        if _is_order(sentence):
            last = _REASON.split(sentence)[1:][-1:] if is_command else ()
            found += filter(_tells_of_somebody, last)
            break
        if asks_to_forget(sentence) or any(_asking(sentence, each) for each in _languages()):
            continue
        if (reason := _before_request(sentence)) is not None:
            found += [reason] if is_telling(reason) else []
        elif is_command:
            found += [sentence] if sentences[1:] and _tells_of_somebody(sentence) else []
        elif not ("?" in sentence or _is_fragment(sentence)):
            found.append(sentence)
    return tuple(each for each in found if len(_WORD.findall(each)) >= _FEWEST_WORDS)


def is_about_the_household(statement: str) -> bool:
    """Whether a statement names a person, or a thing of the house."""
    tags = {word.tag for each in _languages() for word in _tagged(statement, each)}
    return not tags.isdisjoint({_PERSON, _THING, _DETAIL, _PROPER}) or is_telling(statement)


def asks_who_has(text: str) -> bool:
    """Whether a text asks who has a thing of the house, which sounds like "who is logged in"."""
    languages = _languages() if len(text) <= _LONGEST_TEXT else ()
    return any(each.lending.match(_line(_asking(text, each))) for each in languages)


def asks_when_last(text: str) -> bool:
    """Whether a text asks when something last happened, which no reminder knows."""
    languages = _languages() if len(text) <= _LONGEST_TEXT else ()
    return any(each.when_last.match(_line(_asking(text, each))) for each in languages)


def asks_for_a_detail(question: str) -> bool:
    """Whether a question asks for a name, a date or the like, unlike "can Mia have Nutella?"."""
    return any(each.exact.search(fold(question)) for each in _languages())


def without_kinds(question: str) -> str:
    """A question without the words that its answer need not repeat: "which city … again"."""
    question = fold(question)
    for language in _languages():
        question = language.kinds.sub("", question)
    return question


def asks_to_forget(text: str) -> bool:
    """Whether a clause asks Muster to forget something, unlike "I always forget the code"."""
    clauses = _CLAUSE_END.split(text[:_LONGEST_TEXT])
    lines = ((each, _line(_tagged(clause, each))) for each in _languages() for clause in clauses)
    return any(language.forgetting.search(line) for language, line in lines)


def names_own_things(text: str) -> bool:
    """Whether a text names a person of the household, or a thing of the house."""
    tags = {word.tag for each in _languages() for word in _tagged(text[:_LONGEST_TEXT], each)}
    return not tags.isdisjoint({_PERSON, _THING, _DETAIL})


def subject_in(text: str) -> str:
    """The last person that a text names, such as "Mia", "my sister" or "Mrs Weber"; or ""."""
    for language in _languages():
        words = _tagged(text[:_LONGEST_TEXT], language)
        if hits := [*language.subject.finditer(line := _line(words))]:
            start = line.count(" ", 0, hits[-1].start())
            named = words[start : start + hits[-1][0].count(" ") + 1]
            return " ".join(_people(named) or (word.said for word in named))
    return ""


def refers_back(question: str) -> bool:
    """Whether a question names nobody, and has a pronoun in that place."""
    for language in _languages():
        words = _asking(question, language)
        if words and not language.subject.search(line := _line(words)):
            is_it = len(words) <= _LONGEST_ABOUT_IT and language.third_thing.search(line)
            if is_it or language.third_person.search(line):
                return True
    return False


def names_in(texts: Iterable[str]) -> set[str]:
    """The people and pets that stored texts introduce, folded: "the cat is called Biscuit"."""
    found = set()
    for text in texts:
        for language in _languages():
            words = _tagged(
                f"so {text[:_LONGEST_TEXT]}", language
            )  # its first word may be a name too
            for hit in language.naming.finditer(line := _line(words)):
                group = next((key for key, name in hit.groupdict().items() if name), None)
                start = hit.start(group) if group else line.index(_PROPER, hit.start())
                at = line.count(" ", 0, start)
                found.add(fold(words[at].said))
    return {name for name in found if not any(_is_common(name, each) for each in _languages())}


def other_name(text: str) -> set[str]:
    """The name in "and Tjark?", folded: one word that is no known noun."""
    for language in _languages() if len(text) <= _LONGEST_TEXT else ():
        words = _tagged(text, language)
        rest = [word for word in _after(language.continuing, words) if word.tag != "s"]
        if len(rest) == 1 and language.continuing.match(_line(words)):
            name = fold(rest[0].said)
            patterns = (language.question, language.third_person, language.third_thing)
            if not (_is_common(name, language) or any(each.match(name) for each in patterns)):
                return {name}
    return set()


def completed(text: str, before: str, *, was_recalled: bool) -> str:
    """A follow-up as a whole question: "can she have nuts?", or after an answer "and Leo?"."""
    names = names_in([before]) | other_name(text) if was_recalled else ()
    for language in _languages() if len(text + before) <= _LONGEST_TEXT else ():
        people, words = _people(_tagged(before, language, names)), _tagged(text, language, names)
        lead = language.continuing.match(line := _line(words))
        rest = words[lead[0].count(" ") + 1 :] if lead else []
        is_fragment = 0 < len(rest) <= _LONGEST_FRAGMENT and not language.question.match(
            _line(rest)
        )
        if was_recalled and is_fragment and not language.third_person.search(line):
            if people and (others := _people(rest)):
                return before.replace(people[0], others[0])
            topic = " ".join(word.said for word in rest)
            return f"{language.about} {' '.join(people)} {topic}?"
    reason = _before_request(text) if len(text) <= _LONGEST_TEXT else None
    if reason and (subject := subject_in(reason)):
        return reason + with_subject(text.removeprefix(reason), subject)
    return with_subject(text, subject_in(before))


def with_subject(question: str, subject: str) -> str:
    """Put a person in the place of a question's "he" or "her", unless it names one."""
    for language in _languages() if subject and len(question) <= _LONGEST_TEXT else ():
        words = _asking(question, language)
        pronoun = language.third_person.search(line := _line(words))
        if pronoun and not language.subject.search(line):
            said = words[line.count(" ", 0, pronoun.start())].said
            is_owner = re.match(r"(?:is|was) (?:his|her) ", line.partition(" ")[2])
            name = f"{subject}'s" if is_owner else subject
            return name.join(re.split(rf"\b{re.escape(said)}\b", question, maxsplit=1))
    return question


def _before_request(sentence: str) -> str | None:
    """What stands before a later clause that asks or orders."""
    for hit in _JOINT.finditer(sentence):
        rest = sentence[hit.end() :]
        if any(each.request.match(_line(_tagged(rest, each))) for each in _languages()):
            return sentence[: hit.start()]
    return None


def is_telling(text: str) -> bool:
    """Whether a statement begins with a person, or a thing of the house."""
    lines = ((each, _line(_after(each.opening, _tagged(text, each)))) for each in _languages())
    return any(language.telling.match(line) for language, line in lines)


def _tells_of_somebody(text: str) -> bool:
    is_plain = "?" not in text and _before_request(text) is None
    return is_plain and is_telling(text) and bool(subject_in(text) or names_in([text]))


def _is_fragment(text: str) -> bool:
    return any(each.fragment.match(_line(_tagged(text, each))) for each in _languages())


def _question(sentence: str, names: frozenset[str]) -> Asked | None:
    """Find the question in a sentence, even after a reason: "I'm at the shop, do we have milk"."""
    starts = [0, *(hit.end() for hit in _CLAUSE_END.finditer(sentence))]
    for clause in (sentence[start:] for start in starts):
        readings = [(each, _asking(clause, each, names)) for each in _languages()]
        if found := [_classified(words, language) for language, words in readings if words]:
            return _clearest(found)
    if not sentence.endswith("?"):
        return None
    return _clearest([_classified(_tagged(sentence, each, names), each) for each in _languages()])


def _clearest(readings: list[Asked]) -> Asked:
    """Choose among a question's readings in each language, preferring one with a clear scope.

    Both languages have questions that begin with "was", but only one can parse the rest.
    """
    order = (Scope.GENERAL, Scope.HOUSEHOLD, Scope.OPEN)
    return min(readings, key=lambda asked: order.index(asked.scope))


def _classified(words: list[_Word], language: _Language) -> Asked:
    line, scope = _line(words), Scope.OPEN
    if language.own_first.search(line):
        scope = Scope.HOUSEHOLD
    elif language.general.search(line):
        scope = Scope.GENERAL
    elif language.own.search(line):
        scope = Scope.HOUSEHOLD
    return Asked(" ".join(word.said for word in words if word.said), scope, _people(words))


def _asking(text: str, language: _Language, names: Collection[str] = ()) -> list[_Word]:
    """The words of a question, without "hey" and "do you know"; none if it is no question."""
    words = _after(language.opening, _tagged(text, language, names))
    indirect = _after(language.asking, words)
    return indirect if indirect != words or language.question.match(_line(words)) else []


def _is_order(sentence: str) -> bool:
    for language in _languages():
        words = _after(language.opening, _tagged(sentence, language))
        if language.order.match(_line(words)) and not _asking(sentence, language):
            return True
    return False


def _after(start: re.Pattern[str], words: list[_Word]) -> list[_Word]:
    hit = start.match(_line(words))
    return words[len(hit[0].split()) :] if hit else words


def _line(words: Iterable[_Word]) -> str:
    return " ".join(word.tag for word in words)


def _people(words: Iterable[_Word]) -> tuple[str, ...]:
    return tuple(word.said for word in words if word.tag == _PERSON)


def _tagged(text: str, language: _Language, names: Collection[str] = ()) -> list[_Word]:
    """The words of a text, each with its class or else its folded spelling."""
    words = [*_split(text, language, {*_first_names(), *names})]
    for at, word in enumerate(words):
        is_second = language.code == "en" and _line(words[at - 1 : at]) == _PROPER  # Mona Lisa
        if word.tag == _PERSON and (is_second or _has_surname(words, at, language)):
            words[at] = _Word(word.said, _PROPER)
        elif language.articles.fullmatch(word.tag):
            _tag_thing(words, at + 1, language)
    return words


def _split(text: str, language: _Language, names: Collection[str]) -> Iterator[_Word]:
    text = re.sub(r"(?i)\b(what|where|when|who|how)['’]s\b", r"\1s", text)
    words = _WORD.findall(text)
    for at, said in enumerate(words):
        plain = re.sub("['’]", "", fold(said))
        if plain in names:
            yield _Word(said, _PERSON)
        elif plain.endswith("s") and (plain[:-1] in names or _owns(plain, words[at + 1 : at + 2])):
            yield from (_Word(said[:-1], _PERSON), _Word("", "s"))
        elif plain in language.spellings:
            yield from (_Word(word, word) for word in language.spellings[plain].split())
        elif at and said[0].isupper() and plain != "i" and not _is_common(plain, language):
            yield _Word(said, _PROPER)
        else:
            yield _Word(said, plain)


def _owns(word: str, following: list[str]) -> bool:
    """Whether a word ending in "s" is a possessive name, judging by the German noun after it."""
    is_owned = fold("".join(following)).endswith(tuple(_file()["belongings"].split()))
    return is_owned and word not in {"s", *_file()["no_owners"].split()}


def _is_common(word: str, language: _Language) -> bool:
    """Whether a capitalised word is no name: a weekday, or a German noun that patterns spell."""
    return bool(language.kin.fullmatch(word) or glossary().senses(word, language.code))


def _has_surname(words: list[_Word], at: int, language: _Language) -> bool:
    """Whether a first name is a stranger's, as in "who is Tom Hanks", unlike "mag Tom Pesto"."""
    before, following = words[:at], words[at + 1 : at + 2]
    if fold(words[at].said) in _file()["family"].split() or not following:
        return False
    last = before[-1].tag if before else ""
    if language.code == "en" and following[0].tag == _PROPER:
        return True
    if last not in _file()["before_full_names"].split():
        return False
    is_asking_who = _line(before[-2:-1]) in _file()["asking_who"].split() and not words[at + 2 :]
    is_unknown = following[0].tag != "s" and not _is_common(following[0].tag, language)
    is_capitalised = following[0].said[:1].isupper()
    return following[0].tag == _PROPER or (is_asking_who and (is_unknown or is_capitalised))


def _tag_thing(words: list[_Word], start: int, language: _Language) -> None:
    """Merge the words after an article into THING, if a household noun ends them."""
    end = None
    for at, word in enumerate(words[start : start + 3], start):
        is_thing = _is_thing(fold(word.said), language, may_be_compound=not end)
        if is_thing and not language.kin.fullmatch(word.tag):
            end = at + 1
        elif end or word.tag in {_PERSON, _PROPER} or at > start:
            break
    if end:
        said = " ".join(word.said for word in words[start:end])
        is_detail = fold(said).endswith(tuple(_file()["details"].split()))
        words[start:end] = [_Word(said, _DETAIL if is_detail else _THING)]


def _is_thing(word: str, language: _Language, *, may_be_compound: bool) -> bool:
    last_part = parts_of(word, language.code)[-1:] if may_be_compound else ()
    senses = glossary().senses(word, language.code).union(*last_part)
    return not _household_senses().isdisjoint(senses)


@cache
def _household_senses() -> frozenset[int]:
    return frozenset().union(*(glossary().groups[name] for name in _HOUSEHOLD_GROUPS))


@cache
def _file() -> dict[str, Any]:
    return yaml.safe_load(Path(__file__).with_suffix(".yaml").read_bytes())


@cache
def _first_names() -> frozenset[str]:
    return frozenset(f"{_file()['family']} {_file()['first_names']}".split())


@cache
def _languages() -> tuple[_Language, ...]:
    """The first call blocks."""
    return tuple(_language(code, entries) for code, entries in _file()["languages"].items())


def _language(code: str, entries: dict[str, Any]) -> _Language:
    words = entries["words"]

    def compiled(patterns: str | list[str]) -> re.Pattern[str]:
        text = patterns if isinstance(patterns, str) else "|".join(patterns)
        while (longer := _NAMED.sub(lambda hit: f"(?:{words[hit[1]]})", text)) != text:
            text = longer
        return re.compile(rf"\b(?:{text.replace('| ', '|')})\b")  # YAML folds lines with a space

    plain = {"words", "spellings", "about"}
    patterns = {key: compiled(entry) for key, entry in entries.items() if key not in plain}
    return _Language(code, entries["spellings"], entries["about"], compiled("<kin>"), **patterns)
