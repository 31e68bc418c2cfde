"""Read-only tools: machines, provisionings, timelines, conditions, model servers, Consul."""

import asyncio
from collections import Counter
from collections.abc import Callable, Sequence
from datetime import datetime
from typing import Any

from pydantic import BaseModel

from agent_app.approvals.tool import Arguments, Tool, takes
from agent_app.control_node import todo_entries
from agent_app.records import Caller, ToolResult
from agent_app.storage.secrets import cleaned
from agent_app.tools.machines.conditions import Conditions
from agent_app.tools.machines.registry_text import (
    events_text,
    experts_text,
    health_text,
    machine_text,
    machines_text,
    provisionings_text,
    todo_text,
    why_failing,
)
from agent_app.tools.machines.sentences import machine_sentence, machines_sentence
from clients.cluster.consul import Consul
from clients.errors import ServiceUnreachable
from clients.muster_api import MusterApi
from fleet.base.messages import translate
from fleet.home.settings import Settings
from fleet.machines.records import Provisioning
from standalone.base.errors import MusterError

_MACHINE = {
    "type": "string",
    "minLength": 1,
    "maxLength": 253,
    "description": "The machine's name or id.",
}
_EVENTS_SHOWN = 30
_EVENTS_WITH_MACHINE = 8
Experts = Callable[[], Sequence[BaseModel]]


class RegistryTools:
    """Builds the registry tools. `experts` returns the model servers, each with a `name`."""

    def __init__(
        self,
        api: MusterApi,
        settings: Settings,
        *,
        experts: Experts | None = None,
        consul: Consul | None = None,
        redact: Callable[[str], str] = lambda text: text,
    ) -> None:
        self._redact = redact
        self._api = api
        self._settings = settings
        self._experts = experts
        self._consul = consul

    def tools(self) -> list[Tool]:
        made = [
            Tool(
                name="machines",
                description="What needs the owner, and all machines with states and addresses.",
                parameters=takes({}),
                run=self._machines,
            ),
            Tool(
                name="machine",
                description="One machine: state, health, conditions, why it fails, last jobs and "
                "newest events.",
                parameters=takes({"machine": _MACHINE}, "machine"),
                run=self._machine,
            ),
            Tool(
                name="timeline",
                description="What happened to a machine, newest last.",
                parameters=takes(
                    {
                        "machine": _MACHINE,
                        "newest": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 200,
                            "default": _EVENTS_SHOWN,
                        },
                    },
                    "machine",
                ),
                run=self._timeline,
            ),
            Tool(
                name="jobs",
                description="The newest provisioning jobs of machines; not applications.",
                parameters=takes(
                    {
                        "machine": _MACHINE,
                        "newest": {
                            "type": "integer",
                            "minimum": 1,
                            "maximum": 100,
                            "default": 15,
                        },
                    }
                ),
                run=self._provisionings,
            ),
            Tool(
                name="todo",
                description="What needs the owner: outages, warnings and failed requests, with "
                "their remedies. `all` adds the history in TODO.md.",
                parameters=takes({"all": {"type": "boolean", "default": False}}),
                run=self._todo,
            ),
        ]
        if self._experts is not None:
            made.append(
                Tool(
                    name="experts",
                    description="The language models that can answer, and their health.",
                    parameters=takes({}),
                    run=self._show_experts,
                )
            )
        if self._consul is not None:
            made.append(
                Tool(
                    name="consul_health",
                    description="The health checks of nodes and services, as Consul has them.",
                    parameters=takes({"all": {"type": "boolean", "default": False}}),
                    run=self._consul_health,
                )
            )
        return made

    async def _machines(self, given: Arguments, caller: Caller) -> ToolResult:
        del given
        known, status = await asyncio.gather(
            self._api.machines(), self._api.status(caller.language)
        )
        states = Counter(machine.state.value for machine in known)
        rows = [
            {
                "name": m.name,
                "state": m.state.value,
                "address": m.address,
                "health": m.health.status,
            }
            for m in known
        ]
        conditions = Conditions.of(status, caller)
        result = ToolResult(
            ok=True,
            text=machines_sentence(known, caller.language, conditions.said),
            details=machines_text(known) if known else None,
            data={"machines": rows, "states": dict(states)},
        )
        return conditions.added_to(result, first=bool(known))

    async def _machine(self, given: Arguments, caller: Caller) -> ToolResult:
        machine = await self._api.machine(given["machine"])
        status, provisionings, timeline, entries = await asyncio.gather(
            self._api.status(caller.language),
            self._api.provisionings(machine=machine.name, limit=3),
            self._api.timeline(machine.name),
            todo_entries(self._settings),
        )
        open_entries = [e for e in entries if e.open and e.machine == machine.name]
        newest = [cleaned(event, self._redact) for event in timeline[-_EVENTS_WITH_MACHINE:]]
        machine, provisionings = (
            cleaned(machine, self._redact),
            self._clean_provisionings(provisionings),
        )
        conditions = Conditions.of(status, caller, [machine.name])
        why = why_failing(machine, provisionings, open_entries)
        result = ToolResult(
            ok=True,
            text=machine_sentence(machine, why, caller.language, conditions.said),
            details=machine_text(machine, provisionings, newest, open_entries),
            data={
                "machine": machine.model_dump(mode="json", exclude={"ssh_host_keys"}),
                "jobs": [_provisioning(each) for each in provisionings],
                "todo": [entry.title for entry in open_entries],
            },
            link=self._link(provisionings),
            untrusted=True,
        )
        return conditions.added_to(result)

    async def _timeline(self, given: Arguments, caller: Caller) -> ToolResult:
        machine = await self._api.machine(given["machine"])
        found = (await self._api.timeline(machine.name))[-given["newest"] :]
        events = [cleaned(event, self._redact) for event in found]
        data = {"events": [event.model_dump(mode="json", exclude={"data"}) for event in events]}
        text = events_text(events, caller.language, datetime.now(self._settings.zone))
        return ToolResult(ok=True, text=text, data=data, untrusted=True)

    async def _provisionings(self, given: Arguments, caller: Caller) -> ToolResult:
        name = None
        if "machine" in given:
            name = (await self._api.machine(given["machine"])).name
        provisionings = self._clean_provisionings(
            await self._api.provisionings(machine=name, limit=given["newest"])
        )
        data = {"jobs": [_provisioning(each) for each in provisionings]}
        text = provisionings_text(provisionings, caller.language, datetime.now(self._settings.zone))
        return ToolResult(ok=True, text=text, data=data, untrusted=True)

    async def _todo(self, given: Arguments, caller: Caller) -> ToolResult:
        entries = [
            entry for entry in await todo_entries(self._settings) if entry.open or given["all"]
        ]
        data = {
            "entries": [{"open": e.open, "title": e.title, "run": e.flow_run_id} for e in entries]
        }
        listed = todo_text(entries, caller.language)
        try:
            status = await self._api.status(caller.language)
        except MusterError as error:
            unknown = translate("needs-you-unknown", caller.language, error=error.detail)
            text = f"{unknown}\n\n{listed}" if entries else unknown
            return ToolResult(ok=True, text=text, data=data, untrusted=True)
        result = ToolResult(ok=True, text=listed if given["all"] else "", data=data, untrusted=True)
        return Conditions.of(status, caller).added_to(result, first=True)

    async def _show_experts(self, given: Arguments, caller: Caller) -> ToolResult:
        del given
        rows = [expert.model_dump(mode="json") for expert in (self._experts or list)()]
        return ToolResult(ok=True, text=experts_text(rows, caller.language), data={"experts": rows})

    async def _consul_health(self, given: Arguments, caller: Caller) -> ToolResult:
        del caller
        if self._consul is None:
            raise ServiceUnreachable(
                "There is no Consul here.", remedy="See the setting consul_url."
            )
        checks = [cleaned(check, self._redact) for check in await self._consul.checks()]
        data = {"checks": [check.model_dump(mode="json") for check in checks]}
        text = health_text(checks, whole=given["all"])
        return ToolResult(ok=True, text=text, data=data, untrusted=True)

    def _clean_provisionings(self, provisionings: Sequence[Provisioning]) -> list[Provisioning]:
        return [cleaned(each, self._redact) for each in provisionings]

    def _link(self, provisionings: Sequence[Provisioning]) -> str | None:
        runs = [each.flow_run_id for each in provisionings if each.flow_run_id]
        return self._settings.flow_run_url(runs[0]) if runs else None


def _provisioning(provisioning: Provisioning) -> dict[str, Any]:
    return provisioning.model_dump(mode="json", exclude={"machine_id", "boot_id"})
