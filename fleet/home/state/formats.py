"""The types of stored files. Classes are imported on first use, since their modules import this."""

import pkgutil
import re
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from pydantic import TypeAdapter

from fleet.base.written import read_yaml


@dataclass(frozen=True)
class Format:
    """`check` raises ValueError or MusterError for a damaged file."""

    name: str
    check: Callable[[Path], object] | None = None


def model(reference: str, container: type | None = None) -> Format:
    """JSON of the model `module:Class`, or of a list or dict of them."""

    def check(path: Path) -> object:
        one: Any = pkgutil.resolve_name(reference)
        kinds: dict[type | None, Any] = {None: one, list: list[one], dict: dict[str, one]}
        return TypeAdapter(kinds[container]).validate_json(path.read_bytes())

    return Format(
        f"{container.__name__} of `{reference}`" if container else f"`{reference}`", check
    )


def json_of(name: str, kind: Any) -> Format:
    return Format(name, lambda path: TypeAdapter(kind).validate_json(path.read_bytes()))


def yaml_of(kind: Any) -> Format:
    return Format(
        "YAML",
        lambda path: TypeAdapter(kind).validate_python(read_yaml(path, as_texts=True) or None),
    )


def text(name: str, pattern: str, *, strip: bool = True) -> Format:
    def check(path: Path) -> None:
        content = path.read_text(encoding="utf-8")
        if not re.fullmatch(pattern, content.strip() if strip else content):
            raise ValueError(name)

    return Format(name, check)


def read_by(name: str, reference: str) -> Format:
    """A file that the function `module:name` reads."""

    def check(path: Path) -> object:
        return pkgutil.resolve_name(reference)(path)

    return Format(name, check)


# Most parts of a YAML file are valid YAML, so only these comments show that it is whole.
YAML_START = '# Keep the line "# end": it shows Muster that this file is whole.\n'
YAML_END = "\n# end"

ANY = Format("various")
MARKER = Format("empty file")
TEXT = Format("text")
OBJECT = json_of("JSON object", dict[str, Any])
OBJECTS = json_of("JSON list", list[dict[str, Any]])
PEM = text("PEM", r"[^\0]*-----END [A-Z0-9 ]+-----")
UUID = text("UUID", r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
UUIDS = text("UUIDs", r"([0-9a-f-]{36}\s*)*")
LINE = text("one line", r".*\n\s*", strip=False)
API_KEY = text("API key", r"[!-~]{32,256}")
VERSION = text("version", r"\d+\.\d+\.\d+\S*")
