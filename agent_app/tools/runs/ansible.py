"""The tools `ansible` and `provision`: run a playbook after previewing its diff."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any

from agent_app.approvals.tool import MACHINE, Arguments, ToolSet, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.runs.playbooks import (
    LONGEST_LIMIT,
    PROVISION,
    RUN_PLAYBOOK,
    Playbooks,
    still_reached,
)
from catalogue.machines.previews.playbooks import check_playbook, settled_limit
from catalogue.operation import Risk
from clients.muster_api import MusterApi, chosen_machine
from fleet.base.messages import Text, translate, translations
from fleet.home.settings import Settings
from fleet.machines.records import Machine

_TAG = {"type": "string", "pattern": "^[A-Za-z0-9_][A-Za-z0-9_.-]*$", "maxLength": 100}

ANSIBLE_PARAMETERS = takes(
    {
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
    }
)


@dataclass(frozen=True)
class AnsibleTools(ToolSet):
    """Builds the tools `ansible` and `provision`."""

    playbooks: Playbooks
    api: MusterApi
    watcher: RunWatcher
    settings: Settings

    async def _settle_playbook(self, given: Arguments) -> Arguments:
        await asyncio.to_thread(check_playbook, given, self.settings)
        settled = settled_playbook(given, await self.api.machines())
        await self.playbooks.unreachable(settled["machine"])
        return settled

    async def _settle_machine(self, given: Arguments) -> Arguments:
        machine = chosen_machine(given["machine"], await self.api.machines())
        await self.playbooks.unreachable(machine.name)
        return {"machine": machine.name}

    def _started(self, run_id: str, what: str, machines: str, language: str) -> ToolResult:
        return ToolResult(
            ok=True,
            text=translate("run-started", language, kind=what, machines=machines),
            data={"run": run_id},
            link=self.settings.flow_run_url(run_id),
        )

    async def _preview_playbook(self, given: Arguments) -> Preview:
        return await self.playbooks.changes(playbook_parameters(given))

    async def _preview_provisioning(self, given: Arguments) -> Preview:
        machine = chosen_machine(given["machine"], await self.api.machines())
        playbook = self.settings.playbook.name
        plan = Preview.of(Text("provision-plan", machine=machine.name, playbook=playbook).to)
        if machine.can_be_managed:
            return (await self.playbooks.changes({"limit": machine.name})).above(plan.texts)
        return plan.above(translations("check-impossible", machine=machine.name))

    @tool(
        ANSIBLE_PARAMETERS,
        risk=lambda given: Risk.READ if given.get("check") is True else Risk.WRITE,
        preview=_preview_playbook,
        settle=_settle_playbook,
        idempotent=True,
    )
    async def ansible(self, given: Arguments, caller: Caller) -> ToolResult:
        """Run an Ansible playbook on machines. With check=true it only shows what would change;
        otherwise the owner sees that first and is asked.
        """
        machines = still_reached(given["machine"], await self.api.machines())
        parameters = playbook_parameters({**given, "machine": machines})
        check = " (check)" if parameters["check"] else ""
        name = f"{parameters['limit']}{check}"[:200]
        run = await self.playbooks.start(RUN_PLAYBOOK, parameters, name=name, key=caller.approval)
        await self.watcher.watch_for(caller, run)
        machines = parameters["limit"].replace(",", ", ")
        return self._started(run.id, "check" if check else "playbook", machines, caller.language)

    @tool(
        takes({"machine": MACHINE | {"description": "The machine's name."}}, "machine"),
        Risk.WRITE,
        preview=_preview_provisioning,
        settle=_settle_machine,
        idempotent=True,
    )
    async def provision(self, given: Arguments, caller: Caller) -> ToolResult:
        """Provision a machine: configure it with the whole playbook, verify it and call it
        ready.
        """
        machine = given["machine"]
        run = await self.playbooks.start(
            PROVISION, {"machine": machine}, name=machine, key=caller.approval
        )
        await self.watcher.watch_for(caller, run)
        return self._started(run.id, "provision", machine, caller.language)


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
