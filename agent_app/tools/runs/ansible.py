"""The tools `ansible` and `provision`: run a playbook after previewing its diff."""

import asyncio
from collections.abc import Mapping, Sequence
from functools import partial
from typing import Any

from agent_app.errors import ToolRefused
from agent_app.models import Caller, Preview, Risk, ToolResult
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.model import Arguments, Tool
from agent_app.tools.runs.playbooks import (
    LONGEST_LIMIT,
    PLANNED,
    PROVISION,
    RUN_PLAYBOOK,
    Playbooks,
    check_playbook,
    settled_limit,
    still_reached,
)
from clients.muster_api import MusterApi, chosen_machine
from fleet.messages import Text, translate, translations
from fleet.models import Machine
from fleet.settings import Settings

_TAG = {"type": "string", "pattern": "^[A-Za-z0-9_][A-Za-z0-9_.-]*$", "maxLength": 100}

ANSIBLE_PARAMETERS: dict[str, Any] = {
    "type": "object",
    "properties": {
        "machine": {
            "type": "string",
            "minLength": 1,
            "maxLength": LONGEST_LIMIT,
            "description": "A machine's name, or a group's, or several with commas between.",
        },
        "limit": {
            "type": "string",
            "minLength": 1,
            "maxLength": LONGEST_LIMIT,
            "description": "Instead of `machine`: names with commas, or `machines` for all.",
        },
        "playbook": {
            "type": "string",
            "minLength": 1,
            "maxLength": 255,
            "description": "Path of a playbook in the checkout; left out: the usual one.",
        },
        "tags": {
            "anyOf": [
                {"type": "array", "items": _TAG, "maxItems": 20},
                {"type": "string", "maxLength": 400},
            ],
            "description": "Run only tasks with one of these tags.",
        },
        "check": {
            "type": "boolean",
            "default": False,
            "description": "Only show what would change, and change nothing.",
        },
    },
    "additionalProperties": False,
}
PROVISION_PARAMETERS: dict[str, Any] = {
    "type": "object",
    "properties": {
        "machine": {
            "type": "string",
            "minLength": 1,
            "maxLength": 253,
            "description": "The machine's name.",
        }
    },
    "required": ["machine"],
    "additionalProperties": False,
}


class AnsibleTools:
    """Builds the tools `ansible` and `provision`."""

    def __init__(
        self, playbooks: Playbooks, api: MusterApi, watcher: RunWatcher, settings: Settings
    ) -> None:
        self._playbooks = playbooks
        self._api = api
        self._watcher = watcher
        self._settings = settings

    def tools(self) -> list[Tool]:
        return [
            Tool(
                name="ansible",
                description="Run an Ansible playbook on machines. With check=true it only shows "
                "what would change; otherwise the owner sees that first and is asked.",
                parameters=ANSIBLE_PARAMETERS,
                run=self._run_playbook,
                risk=lambda given: Risk.READ if given.get("check") is True else Risk.WRITE,
                preview=self._preview_playbook,
                settle=self._settle_playbook,
                idempotent=True,
            ),
            Tool(
                name="provision",
                description="Provision a machine: configure it with the whole playbook, verify "
                "it and call it ready.",
                parameters=PROVISION_PARAMETERS,
                run=self._provision,
                risk=lambda _: Risk.WRITE,
                preview=self._preview_provisioning,
                settle=self._settle_machine,
                idempotent=True,
            ),
        ]

    async def _settle_playbook(self, given: Arguments) -> Arguments:
        await asyncio.to_thread(check_playbook, given, self._settings)
        settled = settled_playbook(given, await self._api.machines())
        await self._playbooks.silent(settled["machine"])
        return settled

    async def _settle_machine(self, given: Arguments) -> Arguments:
        machine = chosen_machine(given["machine"], await self._api.machines())
        await self._playbooks.silent(machine.name)
        return {"machine": machine.name}

    async def _run_playbook(self, given: Arguments, caller: Caller) -> ToolResult:
        machines = still_reached(given["machine"], await self._api.machines())
        parameters = playbook_parameters({**given, "machine": machines})
        check = " (check)" if parameters["check"] else ""
        name = f"{parameters['limit']}{check}"[:200]
        run = await self._playbooks.start(RUN_PLAYBOOK, parameters, name=name, key=caller.approval)
        await self._watcher.watch(
            run, caller.conversation, requester=caller.requester, language=caller.language
        )
        machines = parameters["limit"].replace(",", ", ")
        return self._started(run.id, "check" if check else "playbook", machines, caller.language)

    async def _provision(self, given: Arguments, caller: Caller) -> ToolResult:
        machine = given["machine"]
        run = await self._playbooks.start(
            PROVISION, {"machine": machine}, name=machine, key=caller.approval
        )
        await self._watcher.watch(
            run, caller.conversation, requester=caller.requester, language=caller.language
        )
        return self._started(run.id, "provision", machine, caller.language)

    def _started(self, run_id: str, what: str, machines: str, language: str) -> ToolResult:
        return ToolResult(
            ok=True,
            text=translate("run-started", language, kind=what, machines=machines),
            data={"run": run_id},
            link=self._settings.flow_run_url(run_id),
        )

    async def _preview_playbook(self, given: Arguments) -> Preview:
        return await self._playbooks.changes(playbook_parameters(given))

    async def _preview_provisioning(self, given: Arguments) -> Preview:
        machine = chosen_machine(given["machine"], await self._api.machines())
        playbook = self._settings.playbook.name
        plan = Preview.of(Text("provision-plan", machine=machine.name, playbook=playbook).to)
        if machine.can_be_managed:
            return (await self._playbooks.changes({"limit": machine.name})).above(plan.texts)
        return plan.above(translations("check-impossible", machine=machine.name))


def settled_playbook(given: Arguments, known: Sequence[Machine]) -> dict[str, Any]:
    """Resolve the `machine` argument, including "all", to explicit machine names. Pure.

    Raises ToolRefused unless just one of `machine` and `limit` is set; see also `settled_limit`.
    """
    asked = [given[name] for name in ("machine", "limit") if given.get(name)]
    if len(asked) != 1:
        raise ToolRefused(
            "ansible: exactly one of machine and limit is needed.",
            remedy="Pass machine=NAME for one machine, or limit=machines for all machines.",
        )
    rest = {name: given[name] for name in ("playbook", "check") if name in given}
    if tags := tags_of(given.get("tags")):
        rest["tags"] = tags
    return {"machine": settled_limit(asked[0], known), **rest}


def playbook_parameters(given: Arguments) -> dict[str, Any]:
    """Convert resolved `ansible` arguments to `run-playbook` parameters. Pure."""
    parameters: dict[str, Any] = {
        "limit": given["machine"],
        "check": given.get("check") is True,
    }
    if given.get("playbook"):
        parameters["playbook"] = given["playbook"]
    if tags := tags_of(given.get("tags")):
        parameters["tags"] = tags
    return parameters


def tags_of(tags: Any) -> list[str]:
    """Parse tags from a list, or from a comma- or space-separated string. Pure."""
    if isinstance(tags, str):
        tags = tags.replace(",", " ").split()
    return list(tags) if isinstance(tags, Sequence) else []


def previews(playbooks: Playbooks) -> Mapping[str, Any]:
    """Return the preview functions for Prefect deployment tools, keyed by `flow/deployment`."""
    plans = {deployment: partial(playbooks.plan, deployment) for deployment in PLANNED}
    return {RUN_PLAYBOOK: playbooks.changes, **plans}
