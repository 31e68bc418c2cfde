"""The catalogue's operations, from which the page makes its buttons and forms."""

import asyncio
import re
from typing import Annotated, Literal

from fastapi import APIRouter, Query

from agent_app.intents.matcher import Matcher
from agent_app.web.context import Use
from catalogue.entries import operations
from catalogue.operation import Operation
from catalogue.parameters import Parameter
from catalogue.site import own_operations
from fleet.base.frozen import Frozen
from fleet.base.messages import has_message, translate

router = APIRouter(tags=["tools"])
Kind = Literal["text", "number", "flag", "list", "names", "command", "pairs", "file", "files"]
Group = Literal["software", "power", "services", "users", "storage", "jobs", "system", "own"]
# By the name of the operation's module in the catalogue.
_GROUPS: dict[str, Group] = {
    "packages": "software",
    "power": "power",
    "services": "services",
    "users": "users",
    "ssh_keys": "users",
    "disks": "storage",
    "space": "storage",
    "jobs": "jobs",
    "lifecycle": "jobs",
}


class FormField(Frozen):
    """An argument of a tool. `names` is one text with commas, and `command` an argument list.

    `file` is the text of a file with all its lines, and `files` a list of such texts.
    """

    name: str
    label: str
    kind: Kind
    required: bool
    default: str | int | bool | None
    example: str
    choices: tuple[str, ...]
    least: int
    most: int


class OperationForm(Frozen):
    """An operation. Its tool takes `when` if it `can_wait`, and `machine` unless `on_cluster`.

    `button` says whether the page shows it for a machine or job that is on, or off, or in a menu.
    If it `is_broken`, the title says what is wrong with the owner's file.
    """

    name: str
    tool: str
    title: str
    group: Group
    on_cluster: bool
    can_wait: bool
    is_broken: bool
    button: Literal["on", "off"] | None
    parameters: list[FormField]


@router.get("/api/operations")
async def listing(
    services: Use, language: Annotated[str, Query(max_length=16)] = "en"
) -> list[OperationForm]:
    """List Muster's operations and the owner's. `POST /api/tools/{tool}` starts one."""
    own = await asyncio.to_thread(own_operations, services.settings.site, operations().values())
    return [form_of(each, services.matcher, language) for each in (*operations().values(), *own)]


def form_of(operation: Operation, matcher: Matcher, language: str) -> OperationForm:
    """An operation's form in a language. Pure."""
    subject = operation.steps.__module__.rpartition(".")[2]
    return OperationForm(
        name=operation.name,
        tool=operation.tool,
        title=_label(operation, "action", operation.name, language)
        or _help(operation, matcher, language),
        group="own" if operation.is_own else _GROUPS.get(subject, "system"),
        on_cluster=operation.on_cluster,
        can_wait=operation.can_wait,
        is_broken=operation.is_broken,
        button=operation.button,
        parameters=[
            field_of(each, _label(operation, "parameter", each.name, language))
            for each in operation.public
        ],
    )


def _label(operation: Operation, group: str, name: str, language: str) -> str:
    key = f"page-{group}_{name.replace('_', '-')}"
    return translate(key, language) if has_message(key) and not operation.is_own else ""


def _help(operation: Operation, matcher: Matcher, language: str) -> str:
    """The help of its first intent, which is translated, without "(asks first)"."""
    if operation.is_own:
        return operation.summary.rstrip(".")
    return re.sub(r" \(.*\)$", "", matcher.wording_of(operation, language).help)


def field_of(parameter: Parameter, label: str) -> FormField:
    """The field for a parameter. Without a label, it shows the parameter's help. Pure."""
    arg, default = parameter.arg, parameter.default
    kinds: dict[type, Kind] = {
        str: "file" if arg.read else "text",
        int: "number",
        bool: "flag",
        list: "files" if arg.read else "list",
        dict: "pairs",
    }
    kind = "names" if arg.joined_as else kinds[parameter.kind]
    return FormField(
        name=parameter.tool_name,
        label=(label or arg.help).rstrip("."),
        kind="command" if (kind, parameter.name) == ("list", "command") else kind,
        required=parameter.is_required,
        default=default if isinstance(default, str | int) else None,
        example=arg.example,
        choices=parameter.choices,
        least=arg.least,
        most=arg.most,
    )
