"""Load and check this package's data files: actions, examples and word classes."""

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from pydantic import BaseModel, Field

from agent_app.intents.formats import Action, read_file
from agent_app.intents.selections import WordLists, word_classes
from agent_app.intents.subjects import read_subjects
from catalogue.operation import Risk
from fleet.base.messages import LOCALES, fold
from standalone.base.errors import SetupFailed

FOLDER = Path(__file__).parent
NONE = "none"
TALK = "talk"
"""The class of open conversation: a topic of NONE, so that both count against any command."""


class _ActionsFile(BaseModel, extra="forbid"):
    actions: dict[str, Action]
    read_only: frozenset[str]
    destructive: frozenset[str]
    software: frozenset[str]
    commands: frozenset[str]
    model_families: tuple[str, ...]


class _Examples(BaseModel, extra="forbid"):
    label: str
    cue: tuple[str, ...] = ()
    words: dict[str, dict[str, str]] = Field(default_factory=dict)
    examples: tuple[str, ...] = Field(min_length=1)
    topics: dict[str, tuple[str, ...]] = Field(default_factory=dict)


class _ExamplesFile(BaseModel, extra="forbid"):
    intents: dict[str, _Examples]


@dataclass(frozen=True)
class Intent:
    """An action with its examples in all languages. `labels` are format strings by language.

    `words` are, for each slot, the phrases that stand for its values. `examples` map each sentence
    to its topic, if any: a question's attributes joined by "+", a symptom, or what to look up.
    """

    name: str
    action: Action
    is_change: bool
    is_destructive: bool
    cue: re.Pattern[str] | None
    labels: Mapping[str, str]
    examples: Mapping[str, str]
    words: Mapping[str, Mapping[str, Any]]


class Catalogue:
    """All intents, and the word classes of all languages. Raises SetupFailed for a bad file."""

    def __init__(
        self, template_actions: Mapping[str, Action], folder: Path = FOLDER, locales: Path = LOCALES
    ) -> None:
        own = read_file(folder / "actions.yaml", _ActionsFile)
        self.software, self.commands = own.software, own.commands
        self.model_families = own.model_families
        self.intents = _intents(folder, locales, own, {**template_actions, **own.actions})
        self.lists: dict[str, list[str]] = {}
        files = [read_file(path, WordLists).root for path in sorted(folder.glob("words/*.yaml"))]
        for file in (*files, *word_classes().values()):
            for name, items in file.items():
                self.lists.setdefault(name, []).extend(items)
        self.words = {name: frozenset(map(fold, items)) for name, items in self.lists.items()}
        self.patterns = {name: _any_of(items) for name, items in self.lists.items()}


def _intents(
    folder: Path, locales: Path, own: _ActionsFile, actions: Mapping[str, Action]
) -> dict[str, Intent]:
    found: dict[str, dict[str, _Examples]] = {}
    for path in sorted(folder.glob("examples/*.yaml")):
        for name, examples in read_file(path, _ExamplesFile).intents.items():
            if name not in actions:
                raise SetupFailed(
                    f"examples/{path.name}: the intent {name} has no action.",
                    remedy=f"Add it to {folder / 'actions.yaml'}.",
                )
            found.setdefault(name, {})[path.stem] = examples
    for code, wordings in read_subjects(locales).wordings.items():
        for name, each in wordings.items():
            if each.paraphrases:
                examples = _Examples(label=each.label, cue=each.cue, examples=each.paraphrases)
                found.setdefault(name, {})[code] = examples
    intents = {}
    for name, languages in found.items():
        cues = [cue for each in languages.values() for cue in each.cue]
        words = {
            slot: {each: each for each in typed.parameter.choices} | dict(typed.words)
            for slot, typed in actions[name].typed.items()
        }
        for each in languages.values():
            words |= {slot: words.get(slot, {}) | more for slot, more in each.words.items()}
        intents[name] = Intent(
            name=name,
            action=actions[name],
            is_change=name not in own.read_only and actions[name].risk is not Risk.READ,
            is_destructive=name in own.destructive or actions[name].risk is Risk.DESTRUCTIVE,
            cue=_any_of(cues) if cues else None,
            labels={code: each.label for code, each in languages.items()},
            examples={
                text: topic
                for each in languages.values()
                for topic, texts in {"": each.examples, **each.topics}.items()
                for text in texts
            },
            words=words,
        )
    return intents


def _any_of(expressions: Iterable[str]) -> re.Pattern[str]:
    return re.compile(rf"(?<!\w)(?:{fold('|'.join(expressions))})(?!\w)", re.IGNORECASE)
