"""The interfaces that users rely on, and their record for each release in `tests/data/`."""

import inspect
import json
import pkgutil
import re
from collections.abc import Iterable, Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast

import yaml

from agent_app.approvals.tool import Tool
from agent_app.assembly import own_tools
from agent_app.tools.runs.flows import FlowTools
from catalogue.deployments import deployment_of
from catalogue.entries import deployed
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from clients.prefect.responses import Deployment
from fleet.home.settings import Settings
from tests.support.stored_homes import DATA


def recorded(what: str) -> set[str]:
    """One list, such as `commands`, of all releases together."""
    records = [json.loads(path.read_bytes()) for path in DATA.glob("released-*.json")]
    found = {entry for record in records for entry in record.get(what, ())}
    assert found, f"no release records {what}"
    return found


def commands(command: Any, path: str = "muster") -> Iterator[str]:
    """Every command of a typer application, and each of its options: `muster todo --json`."""
    yield path
    options = [name for each in command.params for name in (*each.opts, *each.secondary_opts)]
    for name in options:
        if name.startswith("-"):
            yield f"{path} {name}"
    for number in range(1, 1 + sum(not name.startswith("-") for name in options)):
        yield f"{path} <argument {number}>"
    for name, inner in getattr(command, "commands", {}).items():
        yield from commands(inner, f"{path} {name}")


def routes(found: Iterable[Any]) -> Iterator[str]:
    """`METHOD path` of each route of an application; WS is a WebSocket."""
    for route in found:
        if (included := getattr(route, "original_router", None)) is not None:
            yield from routes(included.routes)
        else:
            for method in getattr(route, "methods", None) or {"WS"}:
                yield f"{method} {re.sub('{[^}]*}', '{}', route.path)}"


def listed(prefect_yaml: Path) -> list[dict[str, Any]]:
    """The deployments of prefect.yaml and of the catalogue."""
    written = yaml.safe_load(prefect_yaml.read_text(encoding="utf-8"))["deployments"]
    return [*written, *map(deployment_of, deployed().values())]


def deployments(prefect_yaml: Path) -> Iterator[str]:
    """Each deployment, and each of its tags that says who may start it."""
    for each in listed(prefect_yaml):
        yield f"{pkgutil.resolve_name(each['entrypoint']).name}/{each['name']}"
        yield from (f"{each['name']} {tag}" for tag in each["tags"])


def parameters(prefect_yaml: Path, *, required: bool = False) -> Iterator[str]:
    """`deployment parameter` for each parameter, or for those without a default."""
    for each in listed(prefect_yaml):
        flow = pkgutil.resolve_name(each["entrypoint"])
        for name, parameter in inspect.signature(flow.fn).parameters.items():
            if not required or parameter.default is parameter.empty:
                yield f"{each['name']} {name}"


def role_variables(roles: Path) -> Iterator[str]:
    """The variables that the roles document, by their defaults or their argument specs."""
    for path in roles.glob("*/defaults/main.yml"):
        yield from yaml.safe_load(path.read_text(encoding="utf-8")) or {}
    for path in roles.glob("*/meta/argument_specs.yml"):
        for entry in yaml.safe_load(path.read_text(encoding="utf-8"))["argument_specs"].values():
            yield from entry.get("options") or {}


def unconnected_tools(settings: Settings) -> list[Tool]:
    """The agent's own tools, to read their definitions. They cannot run."""
    parts = SimpleNamespace(
        settings=settings,
        api=MusterApi(settings),
        prefect=AsyncPrefect(settings),
        router=SimpleNamespace(experts=list),
        gate=SimpleNamespace(redact=str, steps_in=lambda _: []),
        watcher=SimpleNamespace(reports={}),
        memory=SimpleNamespace(embedder=None),
        **dict.fromkeys(("snapshots", "debug", "hub", "kit_grants", "approval_queue", "store")),
        **dict.fromkeys(("lists", "reminders", "speakers", "chimes")),
    )
    return own_tools(cast("Any", parts))


def flow_tools(prefect_yaml: Path, settings: Settings) -> list[Tool]:
    """The tools that the agent makes of the deployments. They cannot run."""
    found = []
    for each in listed(prefect_yaml):
        flow = pkgutil.resolve_name(each["entrypoint"])
        schema = flow.parameters.model_dump_for_openapi()
        stored = {"id": each["name"], "flow": flow.name, "parameter_openapi_schema": schema}
        found.append(Deployment(name=each["name"], tags=each["tags"], **stored))
    absent = cast("Any", None)
    return FlowTools(absent, absent, absent, settings).made_of(found)


def arguments(tools: Iterable[Tool]) -> Iterator[str]:
    """`tool`, `tool argument`, and `tool argument=value` for each value of an enumeration."""
    for tool in tools:
        yield tool.name
        for name, schema in tool.parameters.get("properties", {}).items():
            yield f"{tool.name} {name}"
            for value in schema.get("items", schema).get("enum", ()):
                yield f"{tool.name} {name}={value}"


def required_arguments(tools: Iterable[Tool]) -> Iterator[str]:
    """`tool argument` for each argument that a call must have."""
    for tool in tools:
        yield from (f"{tool.name} {name}" for name in tool.parameters.get("required", ()))
