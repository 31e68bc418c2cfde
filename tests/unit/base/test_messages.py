"""The message catalogue is consistent across languages, and with the code that uses it."""

import ast
import re
import subprocess
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
from fluent.syntax import ast as ftl
from fluent.syntax import parse
from fluent.syntax.visitor import Visitor

from agent_app.approvals.tool import titled
from agent_app.errors import ToolRefused, translated
from fleet.base.messages import LANGUAGES, LOCALES, Text, join_and, localized, translate, word_list
from standalone.base.product import PRODUCT

PACKAGES = "agent_app catalogue cli clients fleet flows lab monitor netboot tasks".split()  # noqa: SIM905
SOURCES = sorted(path for name in PACKAGES for path in (PRODUCT / name).rglob("*.py"))
KEY_POSITION = {"localized": 1} | dict.fromkeys(
    (
        "translate",
        "translations",
        "Text",
        "word_list",
        "word_pattern",
        "titled",
        "_tell",
        "refusal",
    ),
    0,
)


class Variables(Visitor):
    """Collects a message's variables, including those of the messages that it refers to."""

    def __init__(self, messages: dict[str, ftl.Message], key: str) -> None:
        self.messages = messages
        self.names: set[str] = set()
        self.visit(messages[key])

    def visit_VariableReference(self, node: ftl.VariableReference) -> None:  # noqa: N802
        self.names.add(node.id.name)

    def visit_MessageReference(self, node: ftl.MessageReference) -> None:  # noqa: N802
        assert node.id.name in self.messages, "a reference must stay within its file"
        self.visit(self.messages[node.id.name])


@cache
def variables_by_key(language: str) -> dict[str, set[str]]:
    found: dict[str, set[str]] = {}
    for path in (LOCALES / language).glob("*.ftl"):
        entries = parse(path.read_text("utf-8-sig"), with_spans=False).body
        assert [] == [entry.content for entry in entries if isinstance(entry, ftl.Junk)], path
        messages = [(e.id.name, e) for e in entries if isinstance(e, ftl.Message)]
        for key, _ in messages:
            assert key not in found, f"{path} defines {key} again"
            found[key] = Variables(dict(messages), key).names
    return found


def literals(node: ast.expr) -> list[str]:
    if isinstance(node, ast.IfExp):
        return literals(node.body) + literals(node.orelse)
    return [node.value] if isinstance(node, ast.Constant) and isinstance(node.value, str) else []


def used_keys(path: Path) -> Iterator[tuple[str, set[str | None]]]:
    """A file's literal keys with the variables passed. None stands for unknown variables."""
    source = path.read_text()
    if not re.search(r"fleet\.messages|localized\(|titled\(|refusal\(", source):
        return
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Call):
            name = getattr(node.func, "id", None) or getattr(node.func, "attr", "")
            if name in KEY_POSITION and node.args:
                passed = {None} if name == "titled" else {each.arg for each in node.keywords}
                keys = literals(node.args[KEY_POSITION[name]])
                yield from ((key, {*passed}) for key in keys if re.fullmatch(r"[a-z][\w-]+", key))
        elif isinstance(node, ast.Assign) and getattr(node.targets[0], "id", "") == "key":
            yield from ((key, {None}) for key in literals(node.value) if "-" in key)


@pytest.mark.parametrize("language", LANGUAGES[1:])
def test_languages_have_the_same_keys_and_variables(language: str) -> None:
    assert variables_by_key("en") == variables_by_key(language)


def test_keys_in_the_code_exist_and_get_their_variables() -> None:
    known = variables_by_key("en")
    used = [(path.name, *use) for path in SOURCES for use in used_keys(path)]

    assert len(used) > 100
    assert [] == [(file, key) for file, key, _ in used if key not in known]
    assert [] == [(file, key) for file, key, got in used if None not in got and known[key] - got]


@pytest.mark.parametrize(
    ("value", "shown"),
    [
        (8000, "8000"),
        (10**40, str(10**40)),
        (1.5, "1,5"),
        (None, ""),
        (Path("/etc"), "/etc"),
        ("{ $text } {0}", "{ $text } {0}"),
        (Text("list-and", first="a", last="b"), "a und b"),
        pytest.param("x" * 10_000, "x" * 10_000, id="long"),
    ],
)
def test_values_are_formatted(value: object, shown: str) -> None:
    assert f"„{shown}“" == translate("quoted", "de", text=value)


def test_fluent_still_needs_its_limit_lifted() -> None:
    """In a new process, because this one has the patch. If this fails, delete the patch."""
    script = """
from fluent.runtime import FluentBundle, FluentResource
bundle = FluentBundle(["en"])
bundle.add_resource(FluentResource("quoted = a { $text }"))
print(bundle.format_pattern(bundle.get_message("quoted").value, {"text": "x" * 10_000})[0])
"""
    assert "{???}\n" == subprocess.check_output([sys.executable, "-c", script], text=True)


@pytest.mark.parametrize("language", ["xx", "", "../locales/de"])
def test_unknown_language_falls_back_to_english(language: str) -> None:
    assert "a and b" == translate("list-and", language, first="a", last="b")


def test_unknown_key_is_an_error() -> None:
    with pytest.raises(KeyError, match="no-such-key"):
        translate("no-such-key", "de")


def test_lists() -> None:
    assert ["", "a", "a und b", "a, b und c"] == [join_and("abc"[:n], "de") for n in range(4)]
    assert () == word_list("words-letters", "en")
    assert {"yes", "ja"} <= set(word_list("words-yes"))


def test_errors_are_english_until_translated() -> None:
    error = localized(ToolRefused, "approval-no-preview")

    assert "Approve it once it is shown." == error.remedy
    assert "Stimm zu, sobald es dasteht." == translated(error, "de").remedy


def test_titles_come_from_a_key_or_from_templates() -> None:
    assert "„a“" == titled("quoted")({"text": "a", "key": 1, "language": 2}, "de")
    title = titled("Add {name}", "{name} dazu")
    assert ["Add a", "a dazu", "Add a"] == [title({"name": "a"}, to) for to in ("en", "de", "fr")]


def test_no_german_in_python() -> None:
    """Looks at string literals; docstrings may give examples."""
    german = re.compile(r"^de$|[äöüßÄÖÜ]|„[\w{]|\b(nicht|nichts|und|oder|ist|auf|keine?|nein)\b")
    found = []
    for path in SOURCES:
        nodes = list(ast.walk(ast.parse(path.read_text())))
        docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
        found += [
            f"{path.relative_to(PRODUCT)}:{node.lineno}"
            for node in nodes
            if isinstance(node, ast.Constant) and node not in docstrings
            if any(map(german.search, literals(node)))
        ]
    assert not found, " ".join(found)
