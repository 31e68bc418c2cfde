"""Loads and validates the intent data files, once.

`actions.yaml` maps each intent to a tool, and its slots to the tool's arguments. One file per
language (`en.yaml`, `de.yaml`) holds the sentence templates. `subjects.py` adds those of the
catalogue's operations and facts.
"""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import cached_property
from pathlib import Path
from typing import Any

from hassil import Intents
from hassil.errors import HassilError
from hassil.expression import Expression, Group, ListReference, RuleReference, Sentence, TextChunk
from hassil.intents import Intent, WildcardSlotList
from hassil.parser import ParseError
from pydantic import InstanceOf

from agent_app.intents.formats import (
    Action,
    Actions,
    LanguageFile,
    TextIntent,
    file_error,
    listed,
    read_file,
    template,
)
from agent_app.intents.names import Nouns
from agent_app.intents.normalize import Fillers, number_words, phrase
from agent_app.intents.selections import nouns_of, words
from agent_app.intents.subjects import Subjects, read_subjects
from agent_app.intents.typos import Speller, words_of
from fleet.base.messages import LOCALES

FOLDER = Path(__file__).parent
ACTIONS = "actions.yaml"
WILDCARDS = frozenset({"text"})
SLOTS = {"machine", "text", "number", "playbook", "tags", "product", "until"}
SLOTS |= {"run", "schedule", "program", "name"}
_DEEPEST = 20


class Language(LanguageFile, arbitrary_types_allowed=True):
    """A checked language file, with the subjects' intents and what is derived from its words."""

    nouns: Nouns
    speller: Speller
    expansions: dict[str, InstanceOf[Sentence]]
    text_intents: tuple[InstanceOf[TextIntent], ...]

    @cached_property
    def fillers(self) -> Fillers:
        openings, closings = tuple(map(phrase, self.openings)), tuple(map(phrase, self.closings))
        return Fillers(self.filler_words, openings, closings)

    @property
    def intents(self) -> Intents:
        intents = {name: Intent(name, each.templates) for name, each in self.wordings.items()}
        return Intents(self.code, intents, {"text": WildcardSlotList("text")}, self.expansions)

    @property
    def help(self) -> str:
        """A Markdown list of commands with examples, without small talk, in file order."""
        lines = [
            f"- {each.help}: {', '.join(f'“{example}”' for example in each.examples)}"
            for each in (*self.wordings.values(), *(one.wording for one in self.text_intents))
            if each.reply is None
        ]
        return "\n".join([self.replies.help, "", *lines])


def load(
    folder: Path = FOLDER, locales: Path = LOCALES
) -> tuple[Mapping[str, Action], tuple[Language, ...]]:
    """Load a folder's actions and languages: English first, the rest sorted by code.

    Raises SetupFailed, naming file and intent, when a file is unreadable, has unknown or missing
    keys, a template does not parse, or a language lacks an intent of `actions.yaml`.
    """
    own, subjects = read_file(folder / ACTIONS, Actions).actions, read_subjects(locales)
    for name in own.keys() & {name for code, name in subjects.sources if code == "en"}:
        raise file_error(subjects.sources["en", name], name, f"{ACTIONS} has this intent too")
    actions = own | subjects.actions
    for name, action in actions.items():
        undeclared = (action.optional | action.implied | {*action.defaults}) - action.slots
        if stray := undeclared | (action.slots - SLOTS - action.typed.keys()):
            raise file_error(folder / ACTIONS, name, f"no such slot: {listed(stray)}")
    paths = sorted(path for path in folder.glob("*.yaml") if path.name != ACTIONS)
    files = {path: read_file(path, LanguageFile) for path in paths}
    # A word that no name has in one language has none in another: people mix them.
    never = words("conjunctions").union(*(file.never_names for file in files.values()))
    languages = [_language(path, file, actions, subjects, never) for path, file in files.items()]
    return actions, tuple(sorted(languages, key=lambda found: (found.code != "en", found.code)))


def _language(
    path: Path,
    file: LanguageFile,
    actions: Mapping[str, Action],
    subjects: Subjects,
    never: frozenset[str],
) -> Language:
    if differ := (actions.keys() - subjects.actions.keys()) ^ file.wordings.keys():
        raise file_error(path, listed(differ), f"not in both this file and {ACTIONS}")
    wordings, rules = file.wordings | subjects.wordings.get(file.code, {}), {}
    for name, text in file.rules.items():
        with _reporting(path, f"rules.{name}", text):
            [rules[name]] = template(text).sentences
    for name, wording in wordings.items():
        for text, each in zip(wording.sentences, wording.templates, strict=True):
            with _reporting(subjects.sources.get((file.code, name), path), name, text):
                _check([*_parts(each.sentences[0].expression, rules)], actions[name], file)
    text_intents = tuple(subjects.text_intents.get(file.code, ()))
    for intent in text_intents:
        for text, each in zip(intent.wording.sentences, intent.wording.templates, strict=True):
            with _reporting(subjects.sources[file.code, intent.name], intent.name, text):
                _check_texts([*_parts(each.sentences[0].expression, rules)], intent)
    number_words(file.code)  # so that the first request is not delayed
    vocabulary = [
        *(*file.rules.values(), *file.filler_words, *file.openings, *file.closings),
        *(*file.common_words, *file.never_names, *file.never_programs, *file.pronouns),
        *(text for each in wordings.values() for text in each.sentences),
    ]
    derived: dict[str, Any] = {
        # The help lists them in this order: the agent's own come last.
        "wordings": dict(sorted(wordings.items(), key=lambda each: actions[each[0]].tool is None)),
        "never_programs": file.never_programs | never,
        "nouns": nouns_of(file.code, never),
        "speller": Speller(words_of(vocabulary)),
        "expansions": rules,
        "text_intents": text_intents,
    }
    return Language.model_construct(**dict(file) | derived)


@contextmanager
def _reporting(path: Path, where: str, text: str) -> Iterator[None]:
    try:
        yield
    except (ParseError, HassilError, AssertionError, ValueError) as error:
        raise file_error(path, where, f"{text!r} is not a valid template: {error}") from error


def _check(parts: Sequence[Expression], action: Action, file: LanguageFile) -> None:
    slots = {part.slot_name for part in parts if isinstance(part, ListReference)}
    said = {w for part in parts if isinstance(part, TextChunk) for w in part.text.split()}
    if missing := action.required - slots:
        raise ValueError(f"it lacks {listed(missing)}")
    if stray := slots - action.slots:
        raise ValueError(f"it has slots that its action lacks: {listed(stray)}")
    wild = slots & WILDCARDS - action.typed.keys()
    if wild and not (isinstance(last := parts[-1], ListReference) and last.slot_name in wild):
        raise ValueError(f"it has {listed(wild)} before its end")
    if unheard := said & file.filler_words:
        raise ValueError(f"it has the filler {listed(unheard)}")


def _check_texts(parts: Sequence[Expression], intent: TextIntent) -> None:
    slots = {part.slot_name for part in parts if isinstance(part, ListReference)}
    if stray := slots - intent.texts.keys():
        raise ValueError(f"it has slots that `texts` lacks: {listed(stray)}")


def _parts(
    expression: Expression, rules: Mapping[str, Sentence], depth: int = 0
) -> Iterator[Expression]:
    """A template's text chunks and slots in order, with its rules expanded."""
    if isinstance(expression, Group):
        for item in expression.items:
            yield from _parts(item, rules, depth)
    elif isinstance(expression, RuleReference):
        if expression.rule_name not in rules or depth > _DEEPEST:
            raise ValueError(f"<{expression.rule_name}> is an unknown or recursive rule")
        yield from _parts(rules[expression.rule_name].expression, rules, depth + 1)
    else:
        yield expression
