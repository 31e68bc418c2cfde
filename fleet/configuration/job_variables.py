"""Values for a job file's HCL variables, with the precedence of `nomad job run`."""

import json
from collections.abc import Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from fleet.configuration import hcl
from fleet.configuration.written import read_written
from fleet.errors import InvalidRequest
from fleet.names import near_names

_PREFIX = "NOMAD_VAR_"
_SIMPLE = {"string", "number", "bool"}


def declared(text: str) -> dict[str, bool]:
    """Map a job's variables to whether their values are expressions, like lists and maps. Pure."""
    found: dict[str, bool] = {}
    # Nomad reports syntax errors, with better words.
    with suppress(ValueError, AttributeError):
        if text.lstrip().startswith("{"):
            for name, given in json.loads(text).get("variable", {}).items():
                found[name] = _is_complex(given.get("type"), json.dumps(given.get("default")))
            return found
        for block in hcl.items(text):
            if block.label is not None and block.name in {"variable", "variables"}:
                inner = {item.name: item.text for item in hcl.items(block.text)}
                if block.name == "variable":
                    found[block.label] = _is_complex(inner.get("type"), inner.get("default", ""))
                else:
                    found |= {name: _is_complex(None, value) for name, value in inner.items()}
    return found


def _is_complex(kind: str | None, default: str) -> bool:
    return kind.strip('"') not in _SIMPLE if kind else default.startswith(("[", "{"))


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
