"""Typed parameters: read from a function's signature, checked, and described as JSON schema."""

import inspect
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from types import NoneType, UnionType
from typing import Annotated, Any, Literal, get_args, get_origin

from fleet.base.messages import localized
from standalone.base.errors import InvalidRequest

REQUIRED = inspect.Parameter.empty
_JSON_TYPES = {str: "string", int: "integer", bool: "boolean", list: "array", dict: "object"}


@dataclass(frozen=True)
class Arg:
    """Describes a parameter: `zone: Annotated[str, Arg("A time zone.", example="UTC")]`.

    The type is str, int, bool, list[str], dict[str, str] or a Literal of texts, and may allow None.
    """

    help: str
    example: str = ""
    pattern: str = r"[^\x00-\x1f\x7f]{1,4096}"
    """What a text, or each text of a list, must match as a whole."""
    least: int = 0
    most: int = 1000
    """The limits of a number. `most` also limits a list's length."""
    clean: Callable[[str], str] = str
    """Normalises a text before it is checked."""
    read: Callable[[str], str] | None = None
    """Turns a word of the command line, such as a file's name, into the text."""
    lookup: Callable[[str], str] | None = None
    """The value that words of a chat's sentence stand for, or an empty text."""
    option: str = ""
    """Its name on the command line. By default a required parameter is an argument."""
    joined_as: str = ""
    """Tools take this list as one text with commas, under this name."""
    internal: bool = False
    """Only the flow takes it."""
    rule: str = ""
    """The pattern in words, for a refusal."""
    filled: bool = False
    """With `internal`: tools have it too, because `Change.pins` fills it."""
    schema: Mapping[str, Any] | None = field(default=None, hash=False)
    """The JSON schema of a value of any other type. The operation checks such a value itself."""


FILLED_IN = "Leave this out: it is filled in."
FILLED = Arg(FILLED_IN, internal=True, filled=True)
Pinned = Annotated[str, FILLED]


@dataclass(frozen=True)
class Parameter:
    name: str
    annotation: Any
    arg: Arg
    default: Any = REQUIRED

    @property
    def is_required(self) -> bool:
        return self.default is REQUIRED

    @property
    def tool_name(self) -> str:
        return self.arg.joined_as or self.name

    @property
    def choices(self) -> tuple[str, ...]:
        return get_args(self.annotation) if get_origin(self.annotation) is Literal else ()

    @property
    def kind(self) -> type:
        bare = self.annotation
        if isinstance(bare, UnionType):
            [bare] = set(get_args(bare)) - {NoneType}
        return str if self.choices else get_origin(bare) or bare

    def schema(self, *, for_tool: bool = False) -> dict[str, Any]:
        """Its JSON schema. A tool's has no default, so an approval shows only what was said."""
        if self.arg.schema is not None:
            return {"description": self.arg.help, **self.arg.schema}
        arg, kind = self.arg, str if for_tool and self.arg.joined_as else self.kind
        limits: dict[type, dict[str, Any]] = {
            int: {"minimum": arg.least, "maximum": arg.most},
            list: {"items": {"type": "string"}, "maxItems": arg.most},
            dict: {"additionalProperties": {"type": "string"}},
        }
        text = f"{arg.help.rstrip('.')}, with commas." if kind is not self.kind else arg.help
        schema = {"type": _JSON_TYPES[kind], "description": text, **limits.get(kind, {})}
        schema |= {"enum": list(self.choices)} if self.choices else {}
        if for_tool or self.is_required:
            return schema
        nullable = {"type": [schema["type"], "null"]} if self.default is None else {}
        return schema | nullable | {"default": self.default}

    def checked(self, value: Any) -> Any:
        """The value, normalised. Raises InvalidRequest."""
        arg, kind = self.arg, self.kind
        if value == self.default or arg.schema is not None:
            return value
        if isinstance(value, str) and arg.joined_as:
            value = list(dict.fromkeys(arg.clean(each.strip()) for each in value.split(",")))
        if type(value) is not kind:
            raise self._invalid(value)
        if kind is str:
            return self._text(value)
        size = len(value) if isinstance(value, list | dict) else int(value)
        least = int(self.is_required) if kind is list else arg.least
        if kind in {int, list} and not least <= size <= arg.most:
            unit = " entries" if kind is list else ""
            raise self._invalid(value, f"Give {least} to {arg.most}{unit}.")
        return [self._text(each) for each in value] if kind is list else value

    def rules_out(self, text: str) -> bool:
        """Whether the pattern alone makes `checked` refuse a text, as the value or a list item."""
        is_unchecked = self.arg.schema is not None or self.default in (text, [text])
        return not (is_unchecked or re.fullmatch(self.arg.pattern, self.arg.clean(text)))

    def _text(self, value: object) -> str:
        text = self.arg.clean(value) if isinstance(value, str) else None
        if text is None or not re.fullmatch(self.arg.pattern, text):
            raise self._invalid(value)
        if self.choices and text not in self.choices:
            raise self._invalid(value)
        return text

    def _invalid(self, value: object, rule: str = "") -> Exception:
        example = " | ".join(self.choices) or self.arg.example
        parts = (self.arg.help, rule or self.arg.rule, example and f"For example: {example}")
        remedy = " ".join(filter(None, parts))
        shown = repr(value)[:80]
        return localized(
            InvalidRequest, "argument-invalid", name=self.tool_name, value=shown, help=remedy
        )


def parameters_of(function: Callable[..., object]) -> tuple[Parameter, ...]:
    """The parameters of a declaration, without its first, which is the machine or the cluster."""
    found = list(inspect.signature(function).parameters.values())[1:]
    return tuple(Parameter(p.name, *get_args(p.annotation), default=p.default) for p in found)


def values_in(parameters: Sequence[Parameter], given: Mapping[str, Any]) -> dict[str, Any]:
    """The checked value of each parameter, from a tool's arguments or a flow's parameters."""
    return {
        each.name: each.checked(given.get(each.name, given.get(each.tool_name, each.default)))
        for each in parameters
    }


def as_arguments(parameters: Sequence[Parameter], values: Mapping[str, Any]) -> dict[str, Any]:
    """The values as a tool's arguments, without those that are at their default."""
    return {
        each.tool_name: ",".join(value) if each.arg.joined_as else value
        for each in parameters
        if not each.arg.internal and (value := values.get(each.name, each.default)) != each.default
    }
