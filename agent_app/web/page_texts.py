"""The web UI's messages from the catalogue, as templates for its scripts."""

import json
from pathlib import Path

from fluent.syntax import ast, parse

import fleet

LOCALES = Path(fleet.__file__).with_name("locales")


def read_texts(locales: Path = LOCALES) -> dict[str, dict[str, str]]:
    """Templates such as "Set up {machine}", by language and key."""
    texts: dict[str, dict[str, str]] = {}
    for path in sorted(locales.glob("*/page*.ftl")):
        texts.setdefault(path.parent.name, {}).update(_read(path))
    return texts


def text_modules(locales: Path = LOCALES) -> dict[str, bytes]:
    """The scripts with the languages' names, and with each one's texts. English fills the gaps."""
    texts = read_texts(locales)
    modules = {f"texts/{code}.js": texts["en"] | own for code, own in texts.items()}
    modules["catalogue.js"] = {code: own.get("language", code) for code, own in texts.items()}
    return {
        name: f"export default {json.dumps(content, ensure_ascii=False)};".encode()
        for name, content in modules.items()
    }


def _read(path: Path) -> dict[str, str]:
    texts = {}
    for entry in parse(path.read_text(encoding="utf-8-sig")).body:
        if isinstance(entry, ast.Message) and entry.value:
            key = entry.id.name.removeprefix("page-").replace("_", ".")
            where = f"{path}: {entry.id.name}"
            texts[key] = "".join(_template(each, where) for each in entry.value.elements)
    return texts


def _template(element: ast.PatternElement, where: str) -> str:
    match element:
        case ast.TextElement(value=text):
            return text
        case ast.Placeable(expression=ast.VariableReference(id=variable)):
            return f"{{{variable.name}}}"
    raise ValueError(f"{where} may contain only text and variables.")
