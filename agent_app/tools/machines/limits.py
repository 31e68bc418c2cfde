"""Tools for the owner's limits: "warn me above 70 % disk on lab-1"."""

from dataclasses import dataclass

from agent_app.approvals.tool import FILLED_IN, MACHINE, Arguments, ToolSet, takes, tool
from agent_app.records import Caller, ToolResult
from agent_app.tools.machines.operations import submitted
from catalogue.health import alerts
from catalogue.operation import Risk
from clients.muster_api import MusterApi
from fleet.base.messages import translate, word_list
from fleet.home.settings import Settings
from fleet.machines.limits import ALL, new_limit, reading_named
from fleet.machines.readings.table import LIMITED, Reading

_WHICH = {
    "reading": {"type": "string", "maxLength": 63, "description": ", ".join(LIMITED)},
    "machine": MACHINE | {"description": "Machines or groups, with commas. Default: all"},
    "machines": FILLED_IN,
}


def _reading(given: Arguments) -> Reading:
    words = dict(each.split("=") for each in word_list("limits-readings"))
    name: str = given["reading"].casefold()
    return reading_named(words.get(name, name))


def _sentence(key: str, given: Arguments, language: str) -> str:
    words = alerts.limit_words({**given, "reading": _reading(given).name})
    return translate(key, language, **words)


@dataclass(frozen=True)
class LimitTools(ToolSet):
    api: MusterApi
    settings: Settings

    async def _settled(self, given: Arguments) -> Arguments:
        """Check the limit, and name a group's machines for the policy."""
        reading = _reading(given).name
        known, targets = await self.api.machines(), given.get("machine", ALL).lower()
        if "value" in given:  # a limit that is removed may be for a machine that is gone
            for target in targets.split(","):
                new_limit(reading, given["value"], target, known, by="")
        members = [each.name for each in known if {*targets.split(",")} & {*each.groups}]
        settled = {key: value for key, value in given.items() if key != "machines"}
        settled |= {"reading": reading, "machine": targets}
        return settled | ({"machines": members} if members else {})

    @tool()
    async def list_limits(self, _: Arguments, caller: Caller) -> ToolResult:
        """List the limits that the owner has set for readings, and the defaults."""
        limits = [each.model_dump(exclude={"by"}) for each in await self.api.limits()]
        lines = [
            _sentence("operation-set-limit", each | {"machine": each["target"]}, caller.language)
            for each in limits
        ]
        text = "\n".join(f"- {each}" for each in lines) or translate("limits-none", caller.language)
        usual = {
            n: LIMITED[n].limit(self.settings) for n in ("disk_used", "memory_used", "temperature")
        }
        text += "\n\n" + translate("limits-default", caller.language, **usual)
        return ToolResult(ok=True, text=text, data={"limits": limits})

    @tool(
        takes(_WHICH | {"value": {"type": "number"}}, "reading", "value"),
        Risk.WRITE,
        settle=_settled,
        is_harmless=lambda _: alerts.set_limit.is_harmless,
        titled=lambda given, language: _sentence("operation-set-limit", given, language),
    )
    async def set_limit(self, given: Arguments, caller: Caller) -> ToolResult:
        """Warn the owner when a reading reaches a value, in percent, °C or as a count."""
        limit = {name: given[name] for name in ("reading", "value", "machine")}
        await submitted(
            self.api, alerts.set_limit, limit | {"by": caller.requester}, caller.language
        )
        return ToolResult(ok=True, text=_sentence("limits-set", given, caller.language))

    @tool(
        takes(_WHICH, "reading"),
        Risk.WRITE,
        settle=_settled,
        is_harmless=lambda _: alerts.remove_limit.is_harmless,
        titled=lambda given, language: _sentence("operation-remove-limit", given, language),
    )
    async def remove_limit(self, given: Arguments, caller: Caller) -> ToolResult:
        """Remove one of the owner's limits, so that the default applies again."""
        limit = {name: given[name] for name in ("reading", "machine")}
        await submitted(self.api, alerts.remove_limit, limit, caller.language)
        return ToolResult(ok=True, text=_sentence("limits-removed", given, caller.language))
