"""The formats of the intents' data files."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, TypeVar

import yaml
from pydantic import BaseModel, ConfigDict, Field, InstanceOf, ValidationError

from catalogue.operation import Risk
from catalogue.parameters import Parameter
from fleet.configuration.written import yaml_loader
from fleet.errors import SetupFailed
from fleet.models import Frozen

_REMEDY = "Correct the file; docs/agent-developing.md says what belongs into it."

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


class Strict(Frozen):
    model_config = ConfigDict(frozen=True, extra="forbid")


@dataclass(frozen=True)
class TypedSlot:
    """A slot that fills a parameter of the catalogue. `words` are other names for its values."""

    parameter: Parameter
    words: Mapping[str, Any]


class Action(Strict):
    """An intent's tool call. An argument written as "{slot}" takes that slot's value. If an
    `optional` slot is missing, its argument comes from `defaults` or is omitted. A missing
    `implied` slot means the last mentioned machine. The agent answers intents without a tool
    itself. The intents in `also` look too, and add to the answer if they find something.

    The other fields are for the catalogue's entries. With `selects`, `machine` may be several
    machines or groups, with exceptions. With `schedules`, a time becomes `when`. The intents that
    it `includes` are no second request in the same sentence.
    """

    tool: str | None
    also: tuple[str, ...] = ()
    arguments: dict[str, Any] = Field(default_factory=dict)
    optional: frozenset[str] = frozenset()
    implied: frozenset[str] = frozenset()
    defaults: dict[str, Any] = Field(default_factory=dict)
    typed: dict[str, InstanceOf[TypedSlot]] = Field(default_factory=dict)
    selects: bool = False
    schedules: bool = False
    risk: Risk | None = None
    includes: frozenset[str] = frozenset()

    @property
    def slots(self) -> frozenset[str]:
        """The slot names that the arguments refer to."""
        return frozenset(slot for value in self.arguments.values() for slot in slots_in(value))

    @property
    def required(self) -> frozenset[str]:
        return self.slots - self.optional - self.implied


class Actions(Strict):
    actions: dict[str, Action] = Field(min_length=1)


class Wording(Strict):
    """An intent's description, help examples and sentence templates in one language.

    `reply` is a fixed answer, in which `{machine}` is an existing machine. `reply_at_first`
    replaces it while there are no machines.
    """

    help: str = Field(min_length=1)
    reply: str | None = None
    reply_at_first: str | None = None
    examples: tuple[str, ...] = Field(min_length=1)
    sentences: tuple[str, ...] = Field(min_length=1)


class SubjectWording(Wording):
    """An intent in a subject's file. `label`, `cue` and `paraphrases` are for the classifier."""

    tool: str = ""
    arguments: dict[str, Any] = Field(default_factory=dict)
    defaults: dict[str, Any] = Field(default_factory=dict)
    slots: frozenset[str] = frozenset()
    includes: frozenset[str] = frozenset()
    words: dict[str, dict[str, Any]] = Field(default_factory=dict)
    label: str = ""
    cue: tuple[str, ...] = ()
    paraphrases: tuple[str, ...] = ()


class SubjectFile(Strict):
    rules: dict[str, str] = Field(default_factory=dict)
    intents: dict[str, SubjectWording]


class Replies(Strict):
    """The matcher's reply templates, with the placeholders `{said}` and `{choices}`."""

    which: str
    meant: str
    unknown: str
    nobody: str
    either: str
    help: str


class CommandForms(Strict):
    """Templates for an entry without sentences, from its command `{words}` and its `{values}`."""

    machines: tuple[str, ...] = ("{words} {values} {machine}",)
    cluster: tuple[str, ...] = ("{words} {values}",)
    before_value: str = ""
    example: str = "{words} {values} {machine}"


class LanguageFile(Strict):
    """The schema of a language file: filler words, words around machine names, and intents."""

    language: str = Field(pattern=r"[a-z]{2}")
    fillers: tuple[str, ...]
    openings: tuple[str, ...]
    closings: tuple[str, ...]
    never_names: tuple[str, ...]
    never_first: tuple[str, ...]
    never_programs: tuple[str, ...]
    pronouns: tuple[str, ...]
    common_words: tuple[str, ...]
    command_forms: CommandForms = CommandForms()
    tag_words: tuple[str, ...]
    agreeing: tuple[str, ...]
    ordinals: tuple[str, ...]
    answer_words: tuple[str, ...]
    times: tuple[str, ...] = Field(min_length=1)
    replies: Replies
    rules: dict[str, str]
    intents: dict[str, Wording]


def read_file(path: Path, model: type[F]) -> F:
    try:
        text = path.read_text(encoding="utf-8")
        return model.model_validate(yaml.load(text, Loader=yaml_loader()))  # noqa: S506 - it is safe
    except ValidationError as error:
        first = error.errors()[0]
        where = ".".join(str(part) for part in first["loc"])
        raise file_error(path, where or "the file", first["msg"]) from error
    except (OSError, UnicodeDecodeError, yaml.YAMLError) as error:
        raise file_error(path, "the file", str(error)) from error


def listed(names: Iterable[str]) -> str:
    return ", ".join(sorted(names))


def file_error(path: Path, where: str, what: str) -> SetupFailed:
    return SetupFailed(f"{path.parent.name}/{path.name}: {where}: {what}.", remedy=_REMEDY)
