"""Loads and validates the intent data files, once.

`actions.yaml` maps each intent to a tool, and its slots to the tool's arguments. One file per
language (`en.yaml`, `de.yaml`) holds the sentence templates.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypeVar

import yaml
from hassil import Intents
from hassil.errors import HassilError
from hassil.expression import Expression, Group, ListReference, RuleReference, Sentence, TextChunk
from hassil.parse_expression import parse_sentence
from hassil.parser import ParseError
from pydantic import BaseModel, ConfigDict, Field, ValidationError

from agent_app.intents.names import Nouns
from agent_app.intents.normalize import Fillers, Phrase, fold, number_words, phrase
from agent_app.intents.typos import Speller, words_of
from fleet.configuration.written import yaml_loader
from fleet.errors import SetupFailed
from fleet.models import Frozen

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
        "name",
        "command",
        "schedule",
        "text",
    }
)
WILDCARDS = frozenset({"text"})
_REMEDY = "Correct the file; docs/agent-developing.md says what belongs into it."
_DEEPEST = 20

F = TypeVar("F", bound=BaseModel)


def slot_of(value: object) -> str | None:
    """Return the slot name if the argument is a "{slot}" placeholder."""
    if isinstance(value, str) and value.startswith("{") and value.endswith("}"):
        return value[1:-1]
    return None


def slots_in(value: object) -> frozenset[str]:
    """The slot names that an argument refers to, directly or in its list items."""
    items = value if isinstance(value, list) else [value]
    return frozenset(slot for item in items if (slot := slot_of(item)) is not None)


class _Strict(Frozen):
    model_config = ConfigDict(frozen=True, extra="forbid")


class Action(_Strict):
    """An intent's tool call. An argument written as "{slot}" takes that slot's value. If an
    `optional` slot is missing, its argument comes from `defaults` or is omitted. A missing
    `implied` slot means the last mentioned machine. The agent answers intents without a tool
    itself.
    """

    tool: str | None
    operation: bool = False
    arguments: dict[str, Any] = Field(default_factory=dict)
    optional: frozenset[str] = frozenset()
    implied: frozenset[str] = frozenset()
    defaults: dict[str, Any] = Field(default_factory=dict)

    @property
    def slots(self) -> frozenset[str]:
        """The slot names that the arguments refer to."""
        return frozenset(slot for value in self.arguments.values() for slot in slots_in(value))

    @property
    def required(self) -> frozenset[str]:
        return self.slots - self.optional - self.implied


class Actions(_Strict):
    actions: dict[str, Action] = Field(min_length=1)


class Wording(_Strict):
    """An intent's description, help examples and sentence templates in one language.

    `reply` is a fixed answer, in which `{machine}` is an existing machine. `reply_at_first`
    replaces it while there are no machines.
    """

    help: str = Field(min_length=1)
    reply: str | None = None
    reply_at_first: str | None = None
    examples: tuple[str, ...] = Field(min_length=1)
    sentences: tuple[str, ...] = Field(min_length=1)


class Replies(_Strict):
    """The matcher's reply templates, with the placeholders `{said}` and `{choices}`."""

    which: str
    meant: str
    unknown: str
    nobody: str
    either: str
    help: str


class LanguageFile(_Strict):
    """The schema of a language file: filler words, words around machine names, and intents."""

    language: str = Field(pattern=r"[a-z]{2}")
    fillers: tuple[str, ...]
    openings: tuple[str, ...]
    closings: tuple[str, ...]
    generic_nouns: tuple[str, ...]
    unwritten: tuple[str, ...]
    never_names: tuple[str, ...]
    never_first: tuple[str, ...]
    never_programs: tuple[str, ...]
    pronouns: tuple[str, ...]
    common_words: tuple[str, ...]
    and_words: tuple[str, ...]
    all_words: tuple[str, ...] = ()
    all_nouns: tuple[str, ...] = ()
    except_words: tuple[str, ...] = ()
    group_forms: tuple[str, ...] = ()
    tag_words: tuple[str, ...]
    agreeing: tuple[str, ...]
    ordinals: tuple[str, ...]
    answer_words: tuple[str, ...]
    times: tuple[str, ...] = Field(min_length=1)
    replies: Replies
    rules: dict[str, str]
    intents: dict[str, Wording]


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
    all_words: frozenset[str]
    all_machines: tuple[Phrase, ...]
    except_words: tuple[Phrase, ...]
    group_forms: tuple[str, ...]
    tag_words: frozenset[str]
    agreeing: frozenset[str]
    ordinals: tuple[str, ...]
    answer_words: frozenset[str]
    times: re.Pattern[str]
    replies: Replies
    wordings: Mapping[str, Wording]
    intents: Intents
    speller: Speller


def load(folder: Path = FOLDER) -> tuple[Mapping[str, Action], tuple[Language, ...]]:
    """Load a folder's actions and languages: English first, the rest sorted by code.

    Raises SetupFailed, naming file and intent, when a file is unreadable, has unknown or missing
    keys, a template does not parse, or a language lacks an intent that another has.
    """
    actions, files = read_files(folder)
    for name, action in actions.items():
        if stray := (action.slots - SLOTS) | (
            (action.optional | action.implied | {*action.defaults}) - action.slots
        ):
            raise _wrong(folder / ACTIONS, name, f"no such slot: {_listed(stray)}")
    # A word that no name has in one language has none in another: people mix them.
    never = _folded(
        word for file in files.values() for word in (*file.never_names, *file.and_words)
    )
    languages = [_language(path, file, actions, never) for path, file in files.items()]
    return actions, tuple(sorted(languages, key=lambda found: (found.code != "en", found.code)))


def read_files(folder: Path = FOLDER) -> tuple[Mapping[str, Action], Mapping[Path, LanguageFile]]:
    """Parse a folder's files, without cross-checking them. Raises SetupFailed."""
    paths = sorted(path for path in folder.glob("*.yaml") if path.name != ACTIONS)
    files = {path: read_file(path, LanguageFile) for path in paths}
    return read_file(folder / ACTIONS, Actions).actions, files


def read_file(path: Path, model: type[F]) -> F:
    try:
        text = path.read_text(encoding="utf-8")
        return model.model_validate(yaml.load(text, Loader=yaml_loader()))  # noqa: S506 - it is safe
    except ValidationError as error:
        first = error.errors()[0]
        where = ".".join(str(part) for part in first["loc"])
        raise _wrong(path, where or "the file", first["msg"]) from error
    except (OSError, UnicodeDecodeError, yaml.YAMLError) as error:
        raise _wrong(path, "the file", str(error)) from error


def _language(
    path: Path, file: LanguageFile, actions: Mapping[str, Action], never: frozenset[str]
) -> Language:
    if differ := actions.keys() ^ file.intents.keys():
        raise _wrong(path, _listed(differ), f"not in both this file and {ACTIONS}")
    rules = {name: _parsed(path, f"rules.{name}", body) for name, body in file.rules.items()}
    for intent, wording in file.intents.items():
        for template in wording.sentences:
            _check(path, intent, template, actions[intent], rules, frozenset(file.fillers))
    return Language(
        code=file.language,
        fillers=Fillers(
            anywhere=_folded(file.fillers),
            openings=tuple(phrase(text) for text in file.openings),
            closings=tuple(phrase(text) for text in file.closings),
        ),
        nouns=Nouns(
            generic=_folded(file.generic_nouns),
            unwritten=_folded(file.unwritten),
            never=never,
        ),
        never_first=_folded(file.never_first),
        never_programs=_folded(file.never_programs) | never,
        pronouns=_folded(file.pronouns),
        common_words=_folded(file.common_words),
        and_words=_folded(file.and_words),
        all_words=_folded(file.all_words),
        all_machines=tuple(
            phrase(f"{word} {noun}") for word in file.all_words for noun in file.all_nouns
        ),
        except_words=tuple(map(phrase, file.except_words)),
        group_forms=file.group_forms,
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
        raise _wrong(path, "times", str(error)) from error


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
            "intents": {
                name: {"data": [{"sentences": [_plain(text) for text in wording.sentences]}]}
                for name, wording in file.intents.items()
            },
        }
    )
    for intent in compiled.intents.values():
        for sentence in intent.data[0].sentences:
            sentence.get_required_clauses(compiled.expansion_rules)
    number_words(file.language)
    return compiled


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
    words = {w for part in parts if isinstance(part, TextChunk) for w in part.text.split()}
    if missing := action.required - slots:
        raise _wrong(path, intent, f"{template!r} lacks {_listed(missing)}")
    if stray := slots - action.slots:
        raise _wrong(
            path, intent, f"{template!r} has slots that its action lacks: {_listed(stray)}"
        )
    if wild := slots & WILDCARDS:
        last = parts[-1]
        if not (isinstance(last, ListReference) and last.slot_name in wild):
            raise _wrong(path, intent, f"{template!r} has {_listed(wild)} before its end")
    if unheard := words & fillers:
        raise _wrong(path, intent, f"{template!r} has the filler {_listed(unheard)}")


def _parsed(path: Path, where: str, template: str) -> Sentence:
    try:
        return parse_sentence(_plain(template))
    except (ParseError, HassilError, AssertionError) as error:
        raise _wrong(path, where, f"{template!r} is not a valid template: {error}") from error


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
            raise _wrong(path, intent, f"<{expression.rule_name}> is an unknown or recursive rule")
        yield from _parts(path, intent, rule.expression, rules, depth + 1)


def _plain(template: str) -> str:
    """Normalise a template like user input: case-folded, apostrophes and hyphens as spaces."""
    return fold(template).replace("'", " ").replace("-", " ")


def _folded(words: Iterable[str]) -> frozenset[str]:
    return frozenset(fold(word) for word in words)


def _listed(names: Iterable[str]) -> str:
    return ", ".join(sorted(names))


def _wrong(path: Path, where: str, what: str) -> SetupFailed:
    return SetupFailed(f"{path.name}: {where}: {what}.", remedy=_REMEDY)
