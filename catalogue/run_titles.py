"""What a flow run was asked to do, in words. Pure."""

from pathlib import Path

from catalogue.entries import all_operations
from catalogue.plans import PLAN_FLOW
from catalogue.requests import arguments_of, titles
from clients.prefect.responses import MACHINE_TAG, FlowRun
from fleet.base.messages import LANGUAGES, join_and
from fleet.home import flow_names


def run_titles(run: FlowRun, site: Path) -> dict[str, str]:
    """A title such as "Install ncdu on lab-1", in each language. It may hold a secret."""
    entries = all_operations(site)
    if run.deployment == PLAN_FLOW:
        by_tool = {each.tool: each for each in entries.values()}
        steps = (each for each in run.parameters.get("steps", ()) if each.get("tool") in by_tool)
        parts = [titles(by_tool[each["tool"]], each.get("arguments", {})) for each in steps]
    elif entry := entries.get(run.deployment):
        parts = [titles(entry, arguments_of(entry, run.parameters))]
    else:
        parts = []
    return {
        code: "; ".join(each.get(code, each["en"]) for each in parts) or _by_name(run, code)
        for code in LANGUAGES
    }


def _by_name(run: FlowRun, language: str) -> str:
    tagged = [tag.removeprefix(MACHINE_TAG) for tag in run.tags if tag.startswith(MACHINE_TAG)]
    name = flow_names.shown(run.deployment or run.flow)
    return f"{name} ({join_and(sorted(tagged), language) or run.name})"
