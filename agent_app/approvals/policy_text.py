"""Decodes and parses YAML or TOML policy text into rules with line numbers. Pure."""

import re
import tomllib
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

import yaml

from fleet.base import written


class Unreadable(Exception):
    """The text is invalid YAML or TOML, or has a duplicate key; `line` is 0 if unknown."""

    def __init__(self, why: str, line: int = 0) -> None:
        super().__init__(why)
        self.line = line


@dataclass(frozen=True)
class Entry:
    """An unvalidated rule: its list (deny, ask or allow), line number and raw field values."""

    section: str
    line: int
    fields: tuple[tuple[str, tuple[str, ...]], ...]


def decoded(raw: bytes) -> str:
    """Decode a file in UTF-8, UTF-16 or UTF-32, and normalise its line endings."""
    try:
        return written.decoded(raw).replace("\u00a0", " ")
    except written.UndecodableText as error:
        raise Unreadable(str(error)) from None


def entries(text: str, *, is_toml: bool) -> list[Entry]:
    """The rules of a policy. Raises Unreadable."""
    return list(_of_toml(text) if is_toml else _of_yaml(text))


def _of_yaml(text: str) -> Iterator[Entry]:
    loader = written.yaml_loader()(text)
    try:
        root = loader.get_single_node()
        if root is None or _is_null(root):
            return
        if not isinstance(root, yaml.MappingNode):
            raise Unreadable("it must hold the lists deny, ask and allow", written.line_of(root))
        for section, node in _pairs(loader, root):
            items = node.value if isinstance(node, yaml.SequenceNode) else [node]
            if not items or _is_null(node):
                # A misspelt list is as wrong without rules.
                yield Entry(section, written.line_of(node), ())
            for item in items if not _is_null(node) else ():
                if isinstance(item, yaml.MappingNode):
                    fields = tuple((key, _texts(value)) for key, value in _pairs(loader, item))
                else:
                    fields = (("tool", _texts(item)),)
                yield Entry(section, written.line_of(item), fields or (("tool", ()),))
    except yaml.MarkedYAMLError as error:
        fault = written.yaml_error(text, error)
        raise Unreadable(f"it {fault.args[0]}", fault.line) from None
    except yaml.YAMLError as error:
        raise Unreadable(" ".join(str(error).split())) from None
    finally:
        loader.dispose()


def _pairs(loader: yaml.SafeLoader, node: yaml.MappingNode) -> list[tuple[str, yaml.Node]]:
    """Return a mapping's items. Rejects duplicate keys, which would silently drop a rule."""
    seen: set[str] = set()
    for key, _ in node.value:
        name = str(key.value).strip().lower()
        if name in seen:
            raise Unreadable(f"“{name}” appears twice", written.line_of(key))
        seen.add(name)
    loader.flatten_mapping(node)
    return list({str(key.value): value for key, value in node.value}.items())


def _texts(node: yaml.Node) -> tuple[str, ...]:
    """A value's scalars as strings, without type conversion of `no` or `1`."""
    if isinstance(node, yaml.SequenceNode):
        return tuple(text for each in node.value for text in _texts(each))
    if isinstance(node, yaml.MappingNode):
        raise Unreadable("a name was expected here, not another mapping", written.line_of(node))
    return () if _is_null(node) else (str(node.value),)


def _is_null(node: yaml.Node) -> bool:
    return node.tag == "tag:yaml.org,2002:null"


def _of_toml(text: str) -> Iterator[Entry]:
    for section, value in _toml(text).items():
        items = value if isinstance(value, list) else [value]
        if not items:
            yield Entry(section, _line_with(text, section), ())
        for item in items:
            fields = item if isinstance(item, dict) else {"tool": item}
            told = tuple((name, _told(value)) for name, value in fields.items())
            words = [section, *(name for name, _ in told), *(t for _, texts in told for t in texts)]
            yield Entry(section, _line_with(text, words[-1]), told or (("tool", ()),))


def _toml(text: str) -> dict[str, Any]:
    try:
        return written.toml_value(text)
    except tomllib.TOMLDecodeError as error:
        found = re.search(r"line (\d+)", str(error))
        raise Unreadable(str(error), int(found[1]) if found else 0) from None


def _told(value: Any) -> tuple[str, ...]:
    return tuple(map(str, value)) if isinstance(value, list) else (str(value),)


def _line_with(text: str, word: str) -> int:
    """Find the first line that contains the word; tomllib does not report positions."""
    lines = (number for number, line in enumerate(text.split("\n"), 1) if word in line)
    return next(lines, 0)
