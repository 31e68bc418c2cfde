"""The formats of the intents' data files."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Annotated, Any

import yaml
from hassil.intents import IntentData
from pydantic import (
    AfterValidator,
    BaseModel,
    BeforeValidator,
    ConfigDict,
    Field,
    ImportString,
    InstanceOf,
    ValidationError,
)

from catalogue.operation import Risk
from catalogue.parameters import Parameter
from fleet.base.frozen import Frozen
from fleet.base.messages import fold
from fleet.base.written import yaml_loader
from standalone.base.errors import SetupFailed

_REMEDY = "Correct the file; docs/design/agent-developing.md says what belongs into it."
_CHOICES_SHOWN = 6

Folded = Annotated[str, AfterValidator(fold)]


def slot_of(value: object) -> str | None:
    """Return the slot name if the argument is a "{slot}" placeholder."""
    if isinstance(value, str) and value.startswith("{") and value.endswith("}"):
        return value[1:-1]
    return None


def template(text: str) -> IntentData:
    """A template, normalised like user input. hassil parses it on first use."""
    return IntentData([fold(text).replace("'", " ").replace("-", " ")])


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
        return frozenset(filter(None, map(slot_of, self.arguments.values())))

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

    @cached_property
    def templates(self) -> list[IntentData]:
        return [template(text) for text in self.sentences]

    def fixed_reply(self, machines: Sequence[str], machine: str | None) -> str | None:
        """The fixed answer, if any, with a machine's name filled into its examples."""
        if not machines and self.reply_at_first:
            return self.reply_at_first
        example = machine if machine in machines else next(iter(machines), "lab-1")
        return self.reply and self.reply.format(machine=example).strip()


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
    is_change: bool = False
    """For free text: whether the tool stores or deletes, so that only an order may match."""


class TextSlot(Strict):
    """A slot for the owner's own words. The whole value must match `pattern`, and pass `check`,
    which also gets the language. A `verbatim` value keeps its quotes, signs and line breaks.
    """

    pattern: re.Pattern[str] | None = None
    check: ImportString[Callable[[str, str], object]] | None = None
    verbatim: bool = False
    no_machine: bool = False
    """Whether a value that is a machine's name leaves the sentence to the fleet."""
    argument: str = ""
    """The tool's argument, if it is not the slot's name."""

    @property
    def is_open(self) -> bool:
        return self.pattern is None and self.check is None

    def fits(self, value: str, language: str) -> bool:
        if self.pattern and not re.fullmatch(
            self.pattern.pattern, value, re.IGNORECASE | re.DOTALL
        ):
            return False
        return self.check is None or bool(self.check(value, language))


@dataclass(frozen=True)
class TextIntent:
    """An intent of one of the agent's tools in one language, with its file's slots."""

    name: str
    tool: str
    arguments: Mapping[str, Any]
    wording: Wording
    texts: Mapping[str, TextSlot]
    is_change: bool = False


class SubjectFile(Strict):
    """With `texts`, the intents call the agent's tools instead of the catalogue's."""

    texts: dict[str, Annotated[TextSlot, BeforeValidator(lambda slot: slot or {})]] | None = None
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

    def question(self, said: str, choices: Sequence[str], *, unknown: bool) -> str:
        """The question to ask if it is unclear which machine `said` means."""
        if not choices:
            return self.unknown.format(said=said) if said else self.nobody
        *others, last = [*choices[:_CHOICES_SHOWN], "…"][: len(choices)]
        names = f"{', '.join(others)} {self.either} {last}" if others else last
        reply = self.which if others and not unknown else self.meant
        return reply.format(choices=names, said=said)


class CommandForms(Strict):
    """Templates for an entry without sentences, from its command `{words}` and its `{values}`."""

    machines: tuple[str, ...] = ("{words} {values} {machine}",)
    cluster: tuple[str, ...] = ("{words} {values}",)
    before_value: str = ""
    example: str = "{words} {values} {machine}"


def _whole_words(expressions: object) -> str:
    if not (isinstance(expressions, list) and expressions):
        raise ValueError("a list of regular expressions is needed")
    return rf"(?i)\b(?:{'|'.join(map(str, expressions))})(?!\w)"


class LanguageFile(Strict):
    """A language's words and intents. A text to remember cannot start with `never_first`,
    `never_programs` are not package names, and `pronouns` refer to the last mentioned machine.
    `times` matches expressions such as "tonight". Around free text, `connectives` may open a
    sentence, `asides` may stand anywhere but inside a value, and `placeholders` are no value.
    """

    code: str = Field(alias="language", pattern=r"[a-z]{2}")
    filler_words: frozenset[Folded] = Field(alias="fillers")
    openings: tuple[str, ...]
    closings: tuple[str, ...]
    connectives: tuple[str, ...] = ()
    asides: frozenset[Folded] = frozenset()
    placeholders: frozenset[Folded] = frozenset()
    never_names: frozenset[Folded]
    never_first: frozenset[Folded]
    never_programs: frozenset[Folded]
    pronouns: frozenset[Folded]
    common_words: frozenset[Folded]
    command_forms: CommandForms = CommandForms()
    tag_words: frozenset[Folded]
    agreeing: frozenset[Folded]
    ordinals: tuple[Folded, ...]
    answer_words: frozenset[Folded]
    times: Annotated[re.Pattern[str], BeforeValidator(_whole_words)]
    replies: Replies
    rules: dict[str, str]
    wordings: dict[str, Wording] = Field(alias="intents")


def read_file[F: BaseModel](path: Path, model: type[F]) -> F:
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
