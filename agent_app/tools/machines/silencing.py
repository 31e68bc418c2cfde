"""Tools that dismiss failed requests, and mute and unmute machines and conditions."""

import asyncio
import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from agent_app.approvals.tool import FILLED_IN, MACHINE, Arguments, ToolSet, takes, tool
from agent_app.control_node import failed_requests_by_id
from agent_app.errors import ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from agent_app.tools.machines.conditions import covers
from agent_app.tools.machines.operations import submitted
from catalogue.health import alerts
from catalogue.operation import Risk
from clients.muster_api import MusterApi
from fleet.base.finding import id_of
from fleet.base.messages import LANGUAGES, localized, translate, word_list
from fleet.base.plain_text import one_line
from fleet.base.schedules import parse_until
from fleet.health.conditions import Condition
from fleet.home.settings import Settings
from fleet.home.todo import SEVERAL

_ID: dict[str, Any] = {"type": "string", "minLength": 1, "maxLength": 400}
_WHICH = {
    "machine": MACHINE,
    "condition": _ID | {"description": "Its id, or a word of it. Default: all of the machine's."},
}
_REQUESTS = {
    "requests": {"type": "array", "items": _ID, "minItems": 1, "maxItems": 1_000},
    "all": {"type": "boolean"},
    "machine": MACHINE,
    "machines": FILLED_IN,
}
_UNTIL = _ID | {"description": "2h, 7d or a time such as 'tomorrow at 8'. Default: 1d"}
# Settled arguments reach a model unmarked, so a machine's own words must not get into them.
_HARMLESS = re.compile(r"[\w./@:+-]{0,80}")


@dataclass(frozen=True)
class SilencingTools(ToolSet):
    api: MusterApi
    settings: Settings

    async def _requests(self, given: Arguments) -> Arguments:
        """Name each request, so that an approval does not cover one that fails later."""
        failed, status = await failed_requests_by_id(self.settings), await self.api.status()
        machine = (await self.api.machine(given["machine"])).name if "machine" in given else None
        ids = [each for each in failed if machine in {None, failed[each].machine}]
        ids = given.get("requests") or (ids if given.get("all") else ids[-1:])
        if not ids or not failed.keys() >= {*ids}:
            raise localized(ToolRefused, "silencing-no-request")
        # The same failure on other machines is dismissed with it.
        same = (
            i for c in (*status.attention, *status.muted) if c.id in ids for i in c.consequences
        )
        ids = [each for each in dict.fromkeys((*ids, *same)) if each in failed]
        machines = {failed[each].machine for each in ids}
        return {"requests": ids} | ({} if SEVERAL in machines else {"machines": sorted(machines)})

    async def _preview(self, given: Arguments) -> Preview:
        failed = await failed_requests_by_id(self.settings)
        titles = [one_line(failed[each].title) for each in given["requests"] if each in failed]
        return Preview.of(lambda _: "\n".join(titles))

    @tool(
        takes(_REQUESTS),
        Risk.WRITE,
        is_harmless=lambda _: alerts.dismiss.is_harmless,
        settle=_requests,
        preview=_preview,
        titled=lambda given, language: _title("dismiss", given.get("requests", ()), language),
    )
    async def dismiss(self, given: Arguments, caller: Caller) -> ToolResult:
        """Dismiss failed requests: by id, all of them, or else the newest."""
        await self.api.dismiss(given["requests"], caller.requester)
        return _result("dismiss", given["requests"], caller)

    async def _to_mute(self, given: Arguments) -> Arguments:
        end = parse_until(given.get("until", "1d"), datetime.now(self.settings.zone))
        settled = {"until": f"{end:%F %H:%M}"}
        machine = (await self.api.machine(given["machine"])).name if "machine" in given else None
        if "condition" in given:
            found = await self._find(given["condition"], machine)
            is_exact = given["condition"] == found.id or _HARMLESS.fullmatch(found.subject)
            machine = found.machine
            settled["condition"] = found.id if is_exact else id_of(found.kind, machine or "")
        elif machine is None:
            raise localized(ToolRefused, "silencing-nothing-named")
        return settled | ({"machine": machine} if machine else {})

    @tool(
        takes(_WHICH | {"until": _UNTIL}),
        Risk.WRITE,
        is_harmless=lambda _: alerts.mute.is_harmless,
        settle=_to_mute,
        titled=lambda given, language: _title(
            "mute", [_target(given)], language, until=given.get("until", "")
        ),
    )
    async def mute(self, given: Arguments, caller: Caller) -> ToolResult:
        """Keep a machine or a condition out of the status and notifications for a while."""
        await self.api.mute(_target(given), given["until"], caller.requester)
        return _result("mute", [_target(given)], caller, until=given["until"])

    async def _to_unmute(self, given: Arguments) -> Arguments:
        mutes, words = await self.api.mutes(), given.get("condition")
        machine = (await self.api.machine(given["machine"])).name if "machine" in given else None
        if named := given.get("targets") or [m.target for m in mutes if m.target == words]:
            mutes = [each for each in mutes if each.target in named]
        elif words:
            found = await self._find(words, machine, muted=True)
            mutes = [each for each in mutes if covers(each, found)]
        elif machine:
            mutes = [each for each in mutes if machine in each.target.split(":")[:2]]
        if not mutes:
            raise localized(ToolRefused, "silencing-no-mute")
        targets = [each.target for each in mutes]
        names = {each.name for each in await self.api.machines()}
        owners = [names.intersection(each.split(":")[:2]) for each in targets]
        is_one = len(owners[0]) == 1 and all(each == owners[0] for each in owners)
        return {"targets": targets} | ({"machine": min(owners[0])} if is_one else {})

    @tool(
        takes(_WHICH | {"targets": FILLED_IN}),
        Risk.WRITE,
        is_harmless=lambda _: alerts.unmute.is_harmless,
        settle=_to_unmute,
        titled=lambda given, language: _title("unmute", given.get("targets", ()), language),
    )
    async def unmute(self, given: Arguments, caller: Caller) -> ToolResult:
        """End the mutes of a machine or a condition, or else all mutes."""
        await submitted(self.api, alerts.unmute, {"targets": given["targets"]}, caller.language)
        return _result("unmute", given["targets"], caller)

    async def _find(self, words: str, machine: str | None, *, muted: bool = False) -> Condition:
        statuses = await asyncio.gather(*map(self.api.status, LANGUAGES))
        for pool in ("muted",) if muted else ("attention", "muted"):
            listed = [c for each in statuses for c in getattr(each, pool)]
            if found := matching(words, [c for c in listed if machine in {None, c.machine}]):
                break
        else:
            raise localized(ToolRefused, "silencing-no-condition", words=one_line(words, 80))
        if found[1:]:
            names = dict.fromkeys(id_of(each.kind, each.machine or "") for each in found[:8])
            raise localized(ToolRefused, "silencing-several", names=", ".join(names))
        return found[0]


def matching(words: str, conditions: Sequence[Condition]) -> list[Condition]:
    """The condition with this id, or else those whose id or text has the word. Pure."""
    word = words.casefold()
    for ending in word_list("silencing-endings"):  # "Plattenwarnung"
        word = word.removesuffix(ending) or word
    synonyms = dict(each.split("=") for each in word_list("silencing-synonyms"))
    wanted = {word, synonyms.get(word, word)}
    found = [each for each in conditions if each.id == words] or [
        each
        for each in conditions
        if any(one in f"{each.id} {each.text}".casefold() for one in wanted)
    ]
    return [*{each.id: each for each in found}.values()]


def _target(given: Mapping[str, Any]) -> str:
    return given.get("condition") or given.get("machine", "")


def _text(key: str, names: Iterable[str], language: str, **values: str) -> str:
    words = alerts.targets_in_words(listed := list(names)).to(language)
    return translate(key, language, count=len(listed), names=words, **values)


def _title(name: str, names: Iterable[str], language: str, **values: str) -> str:
    return _text(f"operation-{name}", names, language, **values)


def _result(name: str, names: Iterable[str], caller: Caller, **values: str) -> ToolResult:
    text = _text(f"silencing-done-{name}", names, caller.language, **values)
    return ToolResult(ok=True, text=text, untrusted=True)
