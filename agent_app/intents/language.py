"""Loads and validates the intent data files, once.

`actions.yaml` maps each intent to a tool, and its slots to the tool's arguments. One file per
language (`en.yaml`, `de.yaml`) holds the sentence templates. `subjects.py` adds those of the
catalogue's operations and facts.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from hassil import Intents
from hassil.errors import HassilError
from hassil.expression import Expression, Group, ListReference, RuleReference, Sentence, TextChunk
from hassil.parse_expression import parse_sentence
from hassil.parser import ParseError

from agent_app.intents.formats import (
    Action,
    Actions,
    CommandForms,
    LanguageFile,
    Replies,
    Wording,
    file_error,
    listed,
    read_file,
)
from agent_app.intents.names import Nouns
from agent_app.intents.normalize import Fillers, fold, number_words, phrase
from agent_app.intents.selections import nouns_of, words
from agent_app.intents.subjects import read_subjects
from agent_app.intents.typos import Speller, words_of
from fleet.messages import LOCALES

FOLDER = Path(__file__).parent
ACTIONS = "actions.yaml"
SLOTS = frozenset(
    {
        "machine",
        "number",
        "run",
        "playbook",
        "tags",
        "program",
        "product",
        "name",
        "schedule",
        "until",
        "text",
    }
)
WILDCARDS = frozenset({"text"})
_DEEPEST = 20


@dataclass(frozen=True)
class Language:
    """A compiled language. A text to remember cannot start with `never_first`, `never_programs` are
    not package names, and `pronouns` refer to the last mentioned machine. `times` matches
    expressions such as "tonight".
    """

    code: str
    fillers: Fillers
    nouns: Nouns
    never_first: frozenset[str]
    never_programs: frozenset[str]
    pronouns: frozenset[str]
    common_words: frozenset[str]
    and_words: frozenset[str]
    command_forms: CommandForms
    tag_words: frozenset[str]
    agreeing: frozenset[str]
    ordinals: tuple[str, ...]
    answer_words: frozenset[str]
    times: re.Pattern[str]
    replies: Replies
    wordings: Mapping[str, Wording]
    intents: Intents
    speller: Speller


def load(
    folder: Path = FOLDER, locales: Path = LOCALES
) -> tuple[Mapping[str, Action], tuple[Language, ...]]:
    """Load a folder's actions and languages: English first, the rest sorted by code.

    Raises SetupFailed, naming file and intent, when a file is unreadable, has unknown or missing
    keys, a template does not parse, or a language lacks an intent of `actions.yaml`.
    """
    actions, files = read_files(folder, locales)
    for name, action in actions.items():
        if stray := (action.slots - SLOTS - action.typed.keys()) | (
            (action.optional | action.implied | {*action.defaults}) - action.slots
        ):
            raise file_error(folder / ACTIONS, name, f"no such slot: {listed(stray)}")
    # A word that no name has in one language has none in another: people mix them.
    never = _folded(word for file in files.values() for word in file.never_names)
    never |= words("conjunctions")
    sources = read_subjects(locales).sources
    languages = [_language(path, file, actions, never, sources) for path, file in files.items()]
    return actions, tuple(sorted(languages, key=lambda found: (found.code != "en", found.code)))


def read_files(
    folder: Path = FOLDER, locales: Path = LOCALES
) -> tuple[Mapping[str, Action], Mapping[Path, LanguageFile]]:
    """Parse a folder's files, without cross-checking them. Raises SetupFailed."""
    paths = sorted(path for path in folder.glob("*.yaml") if path.name != ACTIONS)
    own, subjects = read_file(folder / ACTIONS, Actions).actions, read_subjects(locales)
    for name in own.keys() & subjects.actions.keys():
        raise file_error(subjects.sources["en", name], name, f"{ACTIONS} has this intent too")
    files = {}
    for path in paths:
        file = read_file(path, LanguageFile)
        if differ := own.keys() ^ file.intents.keys():
            raise file_error(path, listed(differ), f"not in both this file and {ACTIONS}")
        intents = file.intents | subjects.wordings.get(file.language, {})
        # The help lists them in this order: the agent's own come last.
        ordered = sorted(intents, key=lambda name: name in own and own[name].tool is None)
        files[path] = file.model_copy(update={"intents": {name: intents[name] for name in ordered}})
    return own | subjects.actions, files


def with_intents(language: Language, wordings: Mapping[str, Wording]) -> Language:
    """The language with further intents."""
    added = Intents.from_dict({"language": language.code, "intents": _templates(wordings)})
    intents = replace(language.intents, intents=language.intents.intents | added.intents)
    return replace(language, wordings={**language.wordings, **wordings}, intents=intents)


def _language(
    path: Path,
    file: LanguageFile,
    actions: Mapping[str, Action],
    never: frozenset[str],
    sources: Mapping[tuple[str, str], Path],
) -> Language:
    rules = {name: _parsed(path, f"rules.{name}", body) for name, body in file.rules.items()}
    for intent, wording in file.intents.items():
        source = sources.get((file.language, intent), path)
        for template in wording.sentences:
            _check(source, intent, template, actions[intent], rules, frozenset(file.fillers))
    return Language(
        code=file.language,
        fillers=Fillers(
            anywhere=_folded(file.fillers),
            openings=tuple(phrase(text) for text in file.openings),
            closings=tuple(phrase(text) for text in file.closings),
        ),
        nouns=nouns_of(file.language, never),
        never_first=_folded(file.never_first),
        never_programs=_folded(file.never_programs) | never,
        pronouns=_folded(file.pronouns),
        common_words=_folded(file.common_words),
        and_words=words("conjunctions", language=file.language),
        command_forms=file.command_forms,
        tag_words=_folded(file.tag_words),
        agreeing=_folded(file.agreeing),
        ordinals=tuple(fold(word) for word in file.ordinals),
        answer_words=_folded(file.answer_words),
        times=_searched(path, file.times),
        replies=file.replies,
        wordings=file.intents,
        intents=_compiled(file),
        speller=Speller(words_of(_texts(file))),
    )


def _searched(path: Path, expressions: Iterable[str]) -> re.Pattern[str]:
    """Compile a pattern that matches any of the expressions as whole words."""
    try:
        return re.compile(rf"\b(?:{'|'.join(expressions)})(?!\w)", re.IGNORECASE)
    except re.error as error:
        raise file_error(path, "times", str(error)) from error


def _texts(file: LanguageFile) -> Iterator[str]:
    """The texts from which the spelling corrector takes its vocabulary."""
    yield from (*file.rules.values(), *file.fillers, *file.openings, *file.closings)
    yield from (*file.common_words, *file.never_names, *file.never_programs, *file.pronouns)
    for wording in file.intents.values():
        yield from wording.sentences


def _compiled(file: LanguageFile) -> Intents:
    """Parse the templates up front, so that the first request is not delayed."""
    compiled = Intents.from_dict(
        {
            "language": file.language,
            "expansion_rules": {name: _plain(body) for name, body in file.rules.items()},
            "lists": {name: {"wildcard": True} for name in sorted(WILDCARDS)},
            "intents": _templates(file.intents),
        }
    )
    for intent in compiled.intents.values():
        for sentence in intent.data[0].sentences:
            sentence.get_required_clauses(compiled.expansion_rules)
    number_words(file.language)
    return compiled


def _templates(wordings: Mapping[str, Wording]) -> dict[str, object]:
    return {
        name: {"data": [{"sentences": [_plain(text) for text in wording.sentences]}]}
        for name, wording in wordings.items()
    }


def _check(
    path: Path,
    intent: str,
    template: str,
    action: Action,
    rules: Mapping[str, Sentence],
    fillers: frozenset[str],
) -> None:
    sentence = _parsed(path, intent, template)
    parts = list(_parts(path, intent, sentence.expression, rules))
    slots = {part.slot_name for part in parts if isinstance(part, ListReference)}
    said = {w for part in parts if isinstance(part, TextChunk) for w in part.text.split()}
    if missing := action.required - slots:
        raise file_error(path, intent, f"{template!r} lacks {listed(missing)}")
    if stray := slots - action.slots:
        raise file_error(
            path, intent, f"{template!r} has slots that its action lacks: {listed(stray)}"
        )
    if wild := slots & WILDCARDS - action.typed.keys():
        last = parts[-1]
        if not (isinstance(last, ListReference) and last.slot_name in wild):
            raise file_error(path, intent, f"{template!r} has {listed(wild)} before its end")
    if unheard := said & fillers:
        raise file_error(path, intent, f"{template!r} has the filler {listed(unheard)}")


def _parsed(path: Path, where: str, template: str) -> Sentence:
    try:
        return parse_sentence(_plain(template))
    except (ParseError, HassilError, AssertionError) as error:
        raise file_error(path, where, f"{template!r} is not a valid template: {error}") from error


def _parts(
    path: Path,
    intent: str,
    expression: Expression,
    rules: Mapping[str, Sentence],
    depth: int = 0,
) -> Iterator[TextChunk | ListReference]:
    """A template's text chunks and slots in order, with its rules expanded."""
    if isinstance(expression, TextChunk | ListReference):
        yield expression
    elif isinstance(expression, Group):
        for item in expression.items:
            yield from _parts(path, intent, item, rules, depth)
    elif isinstance(expression, RuleReference):
        rule = rules.get(expression.rule_name)
        if rule is None or depth > _DEEPEST:
            raise file_error(
                path, intent, f"<{expression.rule_name}> is an unknown or recursive rule"
            )
        yield from _parts(path, intent, rule.expression, rules, depth + 1)


def _plain(template: str) -> str:
    """Normalise a template like user input: case-folded, apostrophes and hyphens as spaces."""
    return fold(template).replace("'", " ").replace("-", " ")


def _folded(words: Iterable[str]) -> frozenset[str]:
    return frozenset(fold(word) for word in words)
