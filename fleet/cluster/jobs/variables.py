"""Values for a job file's HCL variables, with the precedence of `nomad job run`."""

import json
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Literal

from fleet.base.frozen import Frozen
from fleet.base.names import near_names
from fleet.base.written import read_written
from fleet.cluster.jobs import hcl
from standalone.base.errors import InvalidRequest

_PREFIX = "NOMAD_VAR_"
_SECRET_NAME = re.compile(
    r"(password(_hash)?|passwd|passphrase|secret|token|credentials?|(?<!by)(?<!com)pass"
    r"|^salt|[_-](pwd?|psk|salt|key|key_base)|(api|app|access|master|secret|private|encryption)key)$",
    re.IGNORECASE,
)
_PLAIN_KEY = re.compile(
    r"(\b|_)(pub|public|authorized|cache|sort|partition|routing|object|kv)[_-]key$", re.IGNORECASE
)
_STRING = re.compile(r'"(?:[^"\\\n]|\\.)*"')

Kind = Literal["string", "number", "bool", "expression"]
_SIMPLE: dict[str, Kind] = {"string": "string", "number": "number", "bool": "bool"}


class Variable(Frozen):
    """A variable as a form shows it. An expression is a list, a map or an object in HCL.

    `value` is the one that is deployed. A secret has neither that nor `default`; `is_kept` says
    that Muster has its value.
    """

    name: str
    kind: Kind = "string"
    description: str = ""
    default: str = ""
    is_required: bool = False
    is_secret: bool = False
    value: str | None = None
    is_kept: bool = False

    def set_to(self, values: Mapping[str, str], secrets: Collection[str]) -> Variable:
        """The variable of a deployed job, which has these expressions and secrets."""
        if self.name in secrets:
            return self.model_copy(update={"is_secret": True, "is_kept": True, "default": ""})
        is_shown = self.name in values and not self.is_secret
        return self.model_copy(update={"value": plain(values[self.name]) if is_shown else None})


def is_secret_name(name: str) -> bool:
    return bool(_SECRET_NAME.search(name)) and not _PLAIN_KEY.search(name)


def declared(text: str) -> dict[str, bool]:
    """Map a job's variables to whether their values are expressions, like lists and maps. Pure."""
    return {each.name: each.kind == "expression" for each in described(text)}


def described(text: str) -> list[Variable]:
    """A job's variables, in their order. Pure."""
    found = []
    for name, given in _declarations(text).items():
        default = given.get("default", "")
        kind = _kind(given.get("type"), default)
        is_secret = is_secret_name(name) and kind != "bool"
        found.append(
            Variable(
                name=name,
                kind=kind,
                description=plain(given.get("description", "")),
                default="" if is_secret else plain(default),
                is_required="default" not in given,
                is_secret=is_secret,
            )
        )
    return found


def defaults(text: str) -> dict[str, str]:
    """The expressions of the defaults of a job's variables. Pure."""
    return {name: v["default"] for name, v in _declarations(text).items() if "default" in v}


def expressions(variables: str) -> dict[str, str]:
    """The expressions of an HCL variable file by name, up to its first mistake. Pure."""
    found: dict[str, str] = {}
    with suppress(ValueError):
        for item in hcl.items(variables):
            found[item.name] = item.text
    return found


def plain(expression: str) -> str:
    """The text of a string literal; any other expression as it is. Pure."""
    with suppress(ValueError):
        return json.loads(expression) if _STRING.fullmatch(expression) else expression
    return expression


def texts_in(expression: str) -> Iterator[str]:
    """The strings of an expression, or the expression itself if it has none. Pure."""
    return map(plain, _STRING.findall(expression) or [expression])


def _declarations(text: str) -> dict[str, dict[str, str]]:
    """The attributes of each variable's block, as expressions."""
    found: dict[str, dict[str, str]] = {}
    # Nomad reports syntax errors, with better words.
    with suppress(ValueError, AttributeError, RecursionError):
        if text.lstrip().startswith("{"):
            for name, given in json.loads(text).get("variable", {}).items():
                found[name] = {key: json.dumps(value) for key, value in given.items()}
            return found
        for block in hcl.items(text):
            if block.label is not None and block.name in {"variable", "variables"}:
                inner = {item.name: item.text for item in hcl.items(block.text)}
                if block.name == "variable":
                    found[block.label] = inner
                else:
                    found |= {name: {"default": value} for name, value in inner.items()}
    return found


def _kind(declared_type: str | None, default: str) -> Kind:
    if declared_type:
        return _SIMPLE.get(declared_type.strip('"'), "expression")
    if default.startswith(("[", "{")):
        return "expression"
    if default in {"true", "false"}:
        return "bool"
    return "number" if re.fullmatch(r"-?[\d.]+", default) else "string"


def assignments(
    known: Mapping[str, bool],
    values: Mapping[str, object],
    files: Sequence[Path] = (),
    environment: Mapping[str, str] = {},
) -> tuple[str, list[str]]:
    """Merge the values of `known` variables into one variable file; return it and any warnings.

    `values` win over the files, a later file over an earlier one, and all over `NOMAD_VAR_name`.
    Raises InvalidRequest or SetupFailed for a file that cannot be read.
    """

    def written(given: Mapping[str, object]) -> dict[str, str]:
        return {
            name: value if known[name] and isinstance(value, str) else hcl.literal(value)
            for name, value in given.items()
            if name in known
        }

    own = {k.removeprefix(_PREFIX): v for k, v in environment.items() if k.startswith(_PREFIX)}
    merged, warnings = written(own), list[str]()
    for path in files:
        found = _read(path)
        merged |= {name: value for name, value in found.items() if name in known}
        if unknown := sorted(found.keys() - known):
            warnings.append(f"{path.name} sets what the job does not declare: {', '.join(unknown)}")
    merged |= written(values)
    return "".join(f"{name} = {value}\n" for name, value in merged.items()), warnings


def require_declared(known: Mapping[str, bool], values: Mapping[str, object]) -> None:
    """Raise InvalidRequest for a value that would have no effect."""
    for name in values.keys() - known:
        near = near_names(name, list(known)) or sorted(known)
        raise InvalidRequest(
            f"The job declares no variable {name[:100]!r}.",
            remedy=f"It has: {', '.join(near)}" if near else "Declare it in a `variable` block.",
        )


def _read(path: Path) -> dict[str, str]:
    """The expressions of a variable file in HCL or JSON, by name."""
    try:
        text = read_written(path)
        if text.lstrip().startswith("{"):
            return {name: hcl.literal(value) for name, value in json.loads(text).items()}
        found = list(hcl.items(text))
        if block := next((item.name for item in found if item.label is not None), None):
            raise ValueError(f"it has a block `{block}`")
        if len({item.name for item in found}) < len(found):
            raise ValueError("it sets a variable twice")
    except FileNotFoundError:
        raise InvalidRequest(f"There is no variable file {path}.") from None
    except ValueError as error:
        raise InvalidRequest(
            f"{path} cannot be read: {error}.", remedy='Write one `name = "value"` per variable.'
        ) from None
    return {item.name: item.text for item in found}
