"""List the routes and tools of Muster without starting it."""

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
        **dict.fromkeys(("lists", "reminders", "journal", "speakers", "chimes", "drawer")),
        **dict.fromkeys(("log", "snapshot_loader")),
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
