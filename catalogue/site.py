"""The owner's operations: playbooks in `operations/` of the site folder, with a header of comments.

docs/guides/operations.md describes the header.
"""

import keyword
import re
from collections.abc import Collection
from dataclasses import replace
from itertools import takewhile
from pathlib import Path
from typing import Annotated, Any, Literal, NoReturn

from pydantic import BaseModel, Field, ValidationError

from catalogue.disturbance import Disturbance
from catalogue.machines.previews.stored_data import deletion
from catalogue.operation import Change, Operation, Risk, Steps
from catalogue.parameters import REQUIRED, Arg, Parameter
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.base.written import UndecodableText, read_written, read_yaml, yaml_value
from standalone.base.errors import MusterError, SetupFailed
from standalone.base.product import PRODUCT

_NAME = re.compile(r"[a-z][a-z0-9]*(-[a-z0-9]+)*")
_TAKEN = re.compile(
    r"machines?|machine_ids?|exclude|except|when|force|accept|basis|requested_by|on|plan|yes|json|as_json"
    r"|help|shell|action|reboot|limit|hosts?|nodes?|ansible_.*"
)
_KINDS = {"text": str, "number": int, "flag": bool}
_BAD_NAME = "its name is taken, or has more than letters, digits and -"
_REMEDY = "Correct the file: see docs/guides/operations.md#add-an-operation-of-your-own"


class _Parameter(BaseModel, extra="forbid"):
    help: str = Field(min_length=1)
    type: Literal["text", "number", "flag"] = "text"
    choices: tuple[str, ...] = ()
    default: str | int | bool | None = None


class _Disturbs(BaseModel, extra="forbid"):
    reboots: bool = False
    removes: tuple[str, ...] = ()
    stops: tuple[str, ...] = ()
    restarts: tuple[str, ...] = ()
    deletes: tuple[Annotated[str, Field(pattern="^/")], ...] = ()


class _Header(BaseModel, extra="forbid"):
    help: str = Field(min_length=1, max_length=1000)
    parameters: dict[str, _Parameter] = {}
    disturbs: _Disturbs = _Disturbs()
    destructive: bool = False


def read_operations(
    site: Path, built_in: Collection[Operation]
) -> tuple[dict[str, Operation], dict[str, MusterError]]:
    """The owner's operations, and the error for each file that is none; both by name."""
    if not (site / "operations").is_dir():
        return {}, {}
    taken = {word for each in built_in for word in (each.name, each.tool.replace("_", "-"))}
    taken |= {each.command.split()[0] for each in built_in}
    # In the chat, "reboot lab-1" must mean Muster's own operation.
    on_machines = (each for each in built_in if not (each.on_cluster or each.in_process))
    taken |= {each.command.removeprefix("machine ") for each in on_machines}
    taken |= {each["name"] for each in read_yaml(PRODUCT / "prefect.yaml")["deployments"]}
    found, errors = {}, {}
    for path in sorted((site / "operations").glob("[!.]*")):
        name = path.stem.lower().replace("_", "-")
        if path.suffix.lower() not in {".yaml", ".yml"}:
            continue
        try:
            if not _NAME.fullmatch(name) or name in taken or name in found:
                raise _wrong(path, _BAD_NAME)
            found[name] = _operation(name, path, _header(path))
        except MusterError as error:
            errors[name] = error
    return found, errors


def own_operations(site: Path, built_in: Collection[Operation]) -> list[Operation]:
    """The owner's operations, and for each broken file one that only says what is wrong."""
    found, errors = read_operations(site, built_in)
    return [*found.values(), *(_broken(*each) for each in errors.items())]


def _broken(name: str, error: MusterError) -> Operation:
    def refuse(*_: object) -> NoReturn:
        raise error

    name = re.sub("[^a-z0-9]+", "-", name).strip("-")
    name = f"own-{name}" if _BAD_NAME in error.detail else name
    text = Parameter("text", str, Arg("Ignored."), "")  # so that a sentence with a value fits too
    names = name, name, name.replace("-", "_")
    return Operation(
        *names, error.detail, (text,), refuse, check=refuse, is_own=True, is_broken=True
    )


def _header(path: Path) -> _Header:
    lines = [line for line in read_written(path).splitlines() if line.strip() not in {"", "---"}]
    comments = [line[1:] for line in takewhile(lambda line: line.startswith("#"), lines)]
    start = next((n for n, line in enumerate(comments) if line.strip().lower() == "muster:"), None)
    if start is None:
        raise _wrong(path, "it does not begin with the comment `# muster:`")
    indent = len(comments[start]) - len(comments[start].lstrip())
    inner = takewhile(lambda line: not line[: indent + 1].strip(), comments[start + 1 :])
    try:
        return _Header.model_validate(yaml_value("\n".join(inner)))
    except UndecodableText as error:
        raise _wrong(path, f"in its header, {error}") from None
    except ValidationError as error:
        first = error.errors()[0]
        place = ".".join(map(str, first["loc"])) or "its header"
        raise _wrong(path, f"{place}: {first['msg']}") from None


def _operation(name: str, path: Path, header: _Header) -> Operation:
    def steps(shell: Shell, **values: Any) -> Steps:
        shell.run(["true"], as_root=False)
        found = deletion(shell, *disturbance.deletes) if disturbance.deletes else disturbance
        disturbs = replace(disturbance, deletes=found.deletes, mounts=found.mounts)
        actor = yield Change(Text("own-preview", playbook=f"operations/{path.name}"), disturbs)
        with actor.out_of_service():
            changed = actor.play(path, values)
        return actor.result("played", detail=name, count=changed)

    named = header.disturbs.model_dump(exclude={"reboots"})
    disturbance = Disturbance(outage="reboot" if header.disturbs.reboots else None, **named)
    return Operation(
        name=name,
        command=name,
        tool=name.replace("-", "_"),
        help=header.help,
        parameters=tuple(_parameter(path, *each) for each in header.parameters.items()),
        steps=steps,
        risk=Risk.DESTRUCTIVE if header.destructive else Risk.WRITE,
        disturbs=lambda _: disturbance,
        rolling=header.disturbs.reboots,
        is_own=True,
    )


def _parameter(path: Path, name: str, given: _Parameter) -> Parameter:
    if (
        not re.fullmatch(r"[a-z][a-z0-9_]*", name)
        or _TAKEN.fullmatch(name)
        or keyword.iskeyword(name)
    ):
        raise _wrong(path, f"the parameter {name!r} needs another name")
    kind, default = _KINDS[given.type], given.default
    if default is None:
        default = False if kind is bool else REQUIRED
    elif type(default) is not kind:
        raise _wrong(path, f"the default of {name} is no {given.type}")
    annotation: Any = Literal[given.choices] if given.choices else kind  # pyrefly: ignore[invalid-literal]
    return Parameter(name, annotation, Arg(given.help, least=-(2**31), most=2**31), default)


def _wrong(path: Path, cause: str) -> SetupFailed:
    return SetupFailed(f"{path} is no operation: {cause}.", remedy=_REMEDY)
