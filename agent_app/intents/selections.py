"""Find several machines in a sentence: "lab-1 and lab-2", "the classroom except lab-3". Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from agent_app.intents.language import Language
from agent_app.intents.names import Fit, Mention
from agent_app.intents.normalize import Phrase, Utterance, phrase
from agent_app.intents.slots import QUOTED
from fleet.selection import ALL

_LONGEST_TERM = 14


@dataclass(frozen=True)
class Selections:
    """A sentence without its "except" clause, its machine selections, and the exclusions."""

    rest: Utterance
    mentions: tuple[Mention, ...]
    exclude: str


def find_selections(
    spoken: Utterance, language: Language, mentions: Sequence[Mention], groups: Sequence[str]
) -> Selections:
    """Find machine selections by exact name; a misspelt exclusion matches no template."""
    names = {
        tuple(each.text.split()): each.names[0]
        for each in mentions
        if each.fit is Fit.NAME and len(each.names) == 1
    }
    terms = _group_terms(groups, language) | dict.fromkeys(language.all_machines, ALL) | names
    quoted = [range(*hit.span()) for hit in QUOTED.finditer(spoken.source)]
    words = tuple(
        "" if any(word.start in span for span in quoted) else word.text for word in spoken.words
    )
    excluded: list[str] = []
    for start in range(len(words)):
        if marker := _term_at(words, start, dict.fromkeys(language.except_words, "")):
            excluded, end = _list_at(words, start + len(marker), terms, language)
            if excluded:
                spoken = replace(spoken, words=spoken.words[:start] + spoken.words[end:])
                # The gap keeps "a except b c" from being read as the list "a c".
                words = (*words[:start], "", *words[end:])
                terms |= {(word,): ALL for word in language.all_words}
            break
    found = []
    for start in range(len(words)):
        listed, end = _list_at(words, start, terms, language)
        # "All classroom PCs" must never become the list "all, classroom".
        if listed and words[start:end] not in names and (ALL not in listed or listed == [ALL]):
            selection = ",".join(listed)
            found.append(Mention(" ".join(words[start:end]), selection, (selection,), Fit.NAME))
    return Selections(spoken, tuple(found), ",".join(excluded))


def _group_terms(groups: Sequence[str], language: Language) -> dict[Phrase, str]:
    terms = {phrase(form.format(group)): group for group in groups for form in language.group_forms}
    # "The server" is one machine, even if a group has that name.
    common = {(word,) for word in language.pronouns | language.nouns.generic | language.nouns.never}
    return {words: group for words, group in terms.items() if words not in common}


def _term_at(words: Phrase, start: int, terms: Mapping[Phrase, str]) -> Phrase:
    """Return the longest term that begins at index `start`; empty if there is none."""
    ends = range(min(len(words), start + _LONGEST_TERM), start, -1)
    return next((words[start:end] for end in ends if words[start:end] in terms), ())


def _list_at(
    words: Phrase, start: int, terms: Mapping[Phrase, str], language: Language
) -> tuple[list[str], int]:
    """The terms of a list such as "a, b and c", and the index after its last word."""
    listed: list[str] = []
    end, has_and = start, False
    while term := _term_at(words, start, terms):
        listed.append(terms[term])
        has_and |= start > end
        end = start + len(term)
        start = end + (not language.and_words.isdisjoint(words[end : end + 1]))
    # Without "and", "classroom lab-1" may mean one machine of that group.
    is_list = has_and or len(listed) == 1 or all(name[-1].isdigit() for name in listed)
    return (listed if is_list else []), end
