"""Which of the page's buttons and forms no browser test has pressed.

The controls are found in the source, so one that no test renders is listed too. The browser
reports what is pressed (tests/support/presses.js). A call in the source counts once, however many
buttons a loop makes of it.
"""

import re
from collections.abc import Collection, Iterator
from dataclasses import dataclass
from pathlib import Path

from standalone.base.product import PRODUCT

PAGE = PRODUCT / "agent_app/ui"
# Each match starts where V8's stack traces place the call.
_CALL = re.compile(
    r"(?<![\w.])(?<!function )(?:(?P<button>button|iconButton|action)|(?P<form>formAction))\("
    r"""|(?<![\w.])h\(\s*(?:(?P<onClick>"button"|\w*Button)|(?P<onSubmit>"form"|\w*Form)),"""
    r"|(?<=\bdialog\.)(?P<dialog>set)\("
)
_COMMENT = re.compile(r"/\*\*.*?\*/|(?<![:\w\\])// [^\n]*", re.DOTALL)
_TOKEN = re.compile(r""""(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|[()]""")
_QUOTED = 70


@dataclass(frozen=True)
class Control:
    """A call that makes a button or a form."""

    kind: str
    file: str
    line: int
    column: int
    code: str


def controls_in(file: str, source: str) -> Iterator[Control]:
    """The controls of one module. A form's submit button counts as the form. Pure."""
    source = _COMMENT.sub(lambda comment: re.sub(r".", " ", comment[0]), source)
    for match in _CALL.finditer(source):
        group, at = str(match.lastgroup), match.start()
        call = _call_at(source, at)
        handler = {"dialog": "onSubmit"}.get(group, group)
        if handler.startswith("on") and handler not in call:
            continue
        code = " ".join(call.split())[:_QUOTED].strip()
        kind = "button" if handler in {"button", "onClick"} else "form"
        # V8 counts UTF-16 code units.
        column = len(source[source.rfind("\n", 0, at) + 1 : at].encode("utf-16-le")) // 2 + 1
        yield Control(kind, file, source.count("\n", 0, at) + 1, column, code)


def _call_at(source: str, start: int) -> str:
    depth = 0
    for token in _TOKEN.finditer(source, start):
        depth += {"(": 1, ")": -1}.get(token[0], 0)
        if token[0] == ")" and not depth:
            return source[start : token.end()]
    return source[start:]


def controls(page: Path = PAGE) -> list[Control]:
    """The controls of all the page's own modules."""
    paths = sorted(path for path in page.rglob("*.js") if path.parent.name != "vendor")
    return [
        control
        for path in paths
        for control in controls_in(path.relative_to(page).as_posix(), path.read_text("utf-8"))
    ]


def report(pressed: Collection[Control], page: Path = PAGE) -> tuple[bool, str]:
    """Whether these are all of the page's controls, and a list of the others."""
    found = controls(page)
    missed = [each for each in found if each not in pressed]
    lines = [f"{each.file}:{each.line}: {each.kind} not pressed: {each.code}" for each in missed]
    lines.append(f"Tests pressed {len(found) - len(missed)} of {len(found)} buttons and forms.")
    return bool(found) and not missed, "\n".join(lines)
