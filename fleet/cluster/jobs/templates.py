"""Nomad job templates: `nomad/<name>.nomad.j2` in the site folder, else built in.

Jinja variables use `[[ ]]` and statements `[% %]`, because Nomad itself uses `{{ }}`.
"""

import re
import traceback
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import TYPE_CHECKING

from fleet.base.loose_names import as_saved
from fleet.base.telemetry import TELEMETRY_OFF
from fleet.base.written import read_written
from fleet.cluster import servers
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.base.product import PRODUCT

if TYPE_CHECKING:
    from jinja2 import Environment

_SUFFIX = ".nomad.j2"
# Windows appends and hides the last part.
_ENDING = re.compile(r"(?P<name>.+)\.nomad\.j2(\.txt)?", re.IGNORECASE)
_TEMPLATE = re.compile(r"\.j2(\.txt)?$", re.IGNORECASE)
_SHELL_VARIABLE = re.compile(r"\$[\w{(?#@*]")
_NESTED_LIST = re.compile(r"\S(.*\S)?", re.DOTALL)


def names(site: Path) -> list[str]:
    """Return the names of the Nomad job templates that the site can deploy."""
    found = map(_ENDING.fullmatch, (path.name for path in (site / "nomad").glob("*")))
    return sorted({each["name"] for each in found if each})


def is_template(path: Path) -> bool:
    return bool(_TEMPLATE.search(path.name))


def path_of(site: Path, name: str) -> Path:
    """The file of one of `names(site)`, also if it was saved in another letter case."""
    return as_saved(site / "nomad" / f"{name}{_SUFFIX}")


def names_used(path: Path) -> list[str]:
    """The names of the values that a template uses; none if it cannot be parsed."""
    from jinja2 import TemplateError, meta  # noqa: PLC0415

    try:
        found = meta.find_undeclared_variables(_environment().parse(read_written(path)))
    except TemplateError:
        return []
    return sorted(found - {"members"})


def with_members(machines: Sequence[Machine], variables: Mapping[str, object]) -> dict[str, object]:
    """Add the variable `members`: the addresses of the cluster's machines by name."""
    return {"members": {each.name: each.address for each in servers.members(machines)}, **variables}


def render_own(site: Path, name: str, variables: Mapping[str, object]) -> str:
    """Render one of Muster's own jobs; a site template of the same name overrides it."""
    is_own = name not in names(site) and name in names(PRODUCT)
    return render(PRODUCT if is_own else site, name, variables)


def render(site: Path, name: str, variables: Mapping[str, object]) -> str:
    """Render a template by its name. Raises InvalidRequest."""
    if name not in (known := names(site)):
        raise InvalidRequest(
            f"There is no job {name!r}.",
            remedy=f"Write {site / 'nomad' / name}{_SUFFIX}"
            + (f", or choose one of: {', '.join(known)}" if known else ""),
        )
    return render_file(site / "nomad" / f"{name}{_SUFFIX}", variables)


def render_file(path: Path, variables: Mapping[str, object]) -> str:
    """Render a template. Raises InvalidRequest, for example for an undefined variable."""
    # Imported here, because most commands render no template.
    from jinja2 import FunctionLoader, TemplateError  # noqa: PLC0415

    # Errors of Python come from what stands in the brackets.
    mistakes = (TemplateError, TypeError, ValueError, ArithmeticError, LookupError, RecursionError)

    def load(name: str) -> str | None:
        text = _read(path.parent, name)
        _refuse_foreign_brackets(environment, text or "")
        return text

    environment = _environment()
    environment.loader = FunctionLoader(load)
    try:
        return environment.get_template(path.name).render(variables, telemetry_off=TELEMETRY_OFF)
    except SetupFailed as error:
        raise InvalidRequest(error.detail, remedy=error.remedy) from error
    except mistakes as error:
        cause = str(getattr(error, "message", error)).rstrip(".")
        raise InvalidRequest(
            f"{path} cannot be rendered: {_where(error)}{cause}.",
            remedy="If it is a variable, set it with --set. If the brackets belong to a script, "
            "TOML or a nested list, put that text between [% raw %] and [% endraw %], or rename "
            "the file to NAME.nomad.hcl, which is not a template.",
        ) from error


def _environment() -> Environment:
    from jinja2 import Environment, StrictUndefined  # noqa: PLC0415

    return Environment(
        undefined=StrictUndefined,
        autoescape=False,  # noqa: S701 - a job file is no HTML
        variable_start_string="[[",
        variable_end_string="]]",
        block_start_string="[%",
        block_end_string="%]",
        comment_start_string="[#",
        comment_end_string="#]",
        keep_trailing_newline=True,
    )


def _refuse_foreign_brackets(environment: Environment, text: str) -> None:
    """Raise a syntax error for brackets of another language that Jinja would silently evaluate."""
    from jinja2 import TemplateSyntaxError  # noqa: PLC0415

    source = ""
    for line, kind, value in environment.lex(text):
        source = "" if kind == "variable_begin" else source + value
        # A character class such as [#;] opens a comment, and a later [^#] closes it.
        if kind == "comment" and "]" in value.partition("[")[0]:
            raise TemplateSyntaxError("[# begins a template comment here", line)
        if kind == "variable_end" and _is_foreign(environment, source.removesuffix(value)):
            raise TemplateSyntaxError(
                f"[[{source.rstrip()[:80]} looks like a shell test or a nested list", line
            )


def _is_foreign(environment: Environment, expression: str) -> bool:
    """Whether the text between `[[` and `]]` is a shell's test or a nested list."""
    from jinja2 import TemplateSyntaxError, nodes  # noqa: PLC0415

    try:
        tree = environment.parse(f"[[{expression}]]")
    except TemplateSyntaxError:
        return False  # rendering reports it, with the right line

    def has_shell_variable(node: nodes.Node) -> bool:
        return any(_SHELL_VARIABLE.search(str(each.value)) for each in node.find_all(nodes.Const))

    if any(map(has_shell_variable, tree.find_all(nodes.Compare))):
        return True
    # A constant is legitimate if it computes something, or writes the brackets themselves.
    computes = any(tree.find(kind) for kind in (nodes.Name, nodes.Filter, nodes.BinExpr))
    if computes or re.search(r"[][]['\"]", expression):
        return False
    is_test = has_shell_variable(tree) or tree.find(nodes.Compare) is not None
    return is_test or bool(_NESTED_LIST.fullmatch(expression))


def _where(error: Exception) -> str:
    """Return the line of a template error, if known."""
    frames = reversed(traceback.extract_tb(error.__traceback__))
    inside = next((frame.lineno for frame in frames if frame.filename == "<template>"), None)
    line = getattr(error, "lineno", inside)
    return f"line {line}: " if line else ""


def _read(folder: Path, name: str) -> str | None:
    """A template's text; None if it does not exist, or lies outside of the folder."""
    if ".." in Path(name).parts or Path(name).is_absolute():
        return None
    path = as_saved(folder / name)
    return read_written(path) if path.is_file() else None
