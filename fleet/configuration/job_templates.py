"""Nomad job templates: `nomad/<name>.nomad.j2` in the site folder, else built in.

Jinja variables use `[[ ]]` and statements `[% %]`, because Nomad itself uses `{{ }}`.
"""

import re
import traceback
from collections.abc import Mapping, Sequence
from pathlib import Path

from fleet.cluster import servers
from fleet.configuration.file_names import as_saved
from fleet.configuration.product import PRODUCT
from fleet.configuration.written import read_written
from fleet.errors import InvalidRequest, SetupFailed
from fleet.models import Machine

_SUFFIX = ".nomad.j2"
# Windows appends and hides the last part.
_ENDING = re.compile(r"(?P<name>.+)\.nomad\.j2(\.txt)?", re.IGNORECASE)


def names(site: Path) -> list[str]:
    """Return the names of the Nomad job templates that the site can deploy."""
    found = map(_ENDING.fullmatch, (path.name for path in (site / "nomad").glob("*")))
    return sorted({each["name"] for each in found if each})


def render_own(site: Path, name: str, variables: Mapping[str, object]) -> str:
    """Render one of Muster's own jobs; a site template of the same name overrides it."""
    is_own = name not in names(site) and name in names(PRODUCT)
    return render(PRODUCT if is_own else site, name, variables)


def render_for(
    machines: Sequence[Machine], site: Path, name: str, variables: Mapping[str, object]
) -> str:
    """Render a job with the variable `members`: the addresses of the cluster's machines by name."""
    members = {machine.name: machine.address for machine in servers.members(machines)}
    return render_own(site, name, {"members": members, **variables})


def render(site: Path, name: str, variables: Mapping[str, object]) -> str:
    """Render a job file. Raises InvalidRequest, for example for an undefined variable."""
    # Imported here, because most commands render no template.
    from jinja2 import Environment, FunctionLoader, StrictUndefined, TemplateError  # noqa: PLC0415

    # Errors of Python come from what stands in the brackets.
    mistakes = (TemplateError, TypeError, ValueError, ArithmeticError, LookupError, RecursionError)

    if name not in (known := names(site)):
        raise InvalidRequest(
            f"There is no job {name!r}.",
            remedy=f"Write {site / 'nomad' / name}{_SUFFIX}"
            + (f", or choose one of: {', '.join(known)}" if known else ""),
        )
    environment = Environment(
        loader=FunctionLoader(lambda file: _read(site / "nomad", file)),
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
    try:
        return environment.get_template(f"{name}{_SUFFIX}").render(variables)
    except SetupFailed as error:
        raise InvalidRequest(error.detail, remedy=error.remedy) from error
    except mistakes as error:
        raise InvalidRequest(
            f"The template of {name} cannot be rendered: {_where(error)}{error}",
            remedy=f"Correct {site / 'nomad' / name}{_SUFFIX}, or set the variable. Nested lists "
            f"need a space: [ [1], [2] ].",
        ) from error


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
