"""Tools for web UI settings: snapshots, debug mode, API keys, notifications, renaming."""

import asyncio
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import datetime
from functools import partial
from typing import Any

from agent_app.approvals.tool import FILLED_IN, THIS_MACHINE, Arguments, Tool, takes, titled
from agent_app.errors import UnknownSnapshot
from agent_app.memory.snapshots import Snapshots, check_name
from agent_app.records import Caller, Preview, ToolResult
from agent_app.storage.debug import DebugRecord
from agent_app.tools.machines.schedules import schedule_text
from agent_app.tools.own_host import examine, submit
from agent_app.tools.snapshot_loader import SnapshotLoader, described
from catalogue.home import own_host
from catalogue.operation import Risk
from catalogue.requests import title
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from fleet.base.messages import Text, Worded, join_and, localized, paragraphs, translate
from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings
from standalone.base.errors import MusterError

_NAME = {"name": {"type": "string", "minLength": 1, "maxLength": 63}}
_NAMED = takes(_NAME, "name")
_SCHEDULES_SECONDS = 5  # a hung Prefect must not hold up a revocation


@dataclass(frozen=True)
class AdministrationTools:
    """Builds the admin tools. No tool creates API keys: the secret would stay in the chat."""

    api: MusterApi
    snapshots: Snapshots
    loader: SnapshotLoader
    debug: DebugRecord
    settings: Settings
    prefect: AsyncPrefect

    def tools(self) -> list[Tool]:
        switch = takes({"enabled": {"type": "boolean"}}, "enabled")
        renaming = takes(THIS_MACHINE | _NAME, "machine", "name")
        return [
            Tool(
                "list_snapshots",
                "List saved chats and memories; not backups.",
                takes({}),
                self._snapshots,
            ),
            Tool("list_keys", "List the API keys and their roles.", takes({}), self._keys),
            _change(
                "save_snapshot",
                "Save conversations and memory.",
                takes(_NAME),
                self._save,
                self._with_name,
            ),
            Tool(
                "load_snapshot",
                "Load saved chats and memories.",
                takes(_NAME | {"basis": FILLED_IN}, "name"),
                self._load,
                lambda _: Risk.WRITE,
                titled=_load_title,
                settle=self._with_people,
                preview=self._consequences,
                always_asks=True,
            ),
            _change(
                "delete_snapshot",
                "Delete saved chats and memories.",
                _NAMED,
                self._delete,
                self._existing,
            ),
            _change("set_debug", "Turn debug mode on or off.", switch, self._set_debug),
            Tool(
                "revoke_key",
                "Revoke an API key.",
                _NAMED,
                self._revoke,
                lambda _: own_host.revoke_key.risk,
                titled=partial(title, own_host.revoke_key),
                settle=self._revocable,
                preview=self._revocation,
            ),
            _change("test_notifications", "Send a test notification.", takes({}), self._notify),
            _change("rename_machine", "Rename a machine.", renaming, self._rename, self._with_id),
        ]

    async def _snapshots(self, _: Arguments, caller: Caller) -> ToolResult:
        lines = [
            f"- {each.name} ({each.created.astimezone(self.settings.zone):%Y-%m-%d %H:%M})"
            for each in await self.snapshots.list()
        ]
        return _result("admin-snapshots", caller, *lines, count=len(lines))

    async def _with_name(self, given: Arguments) -> Arguments:
        dated = f"{datetime.now(self.settings.zone):%Y-%m-%d-%H%M%S}"
        return {"name": check_name(given.get("name", dated))}

    async def _existing(self, given: Arguments) -> Arguments:
        for each in await self.snapshots.list():
            if each.name.casefold() == given["name"].strip().casefold():
                return {"name": each.name}
        raise localized(UnknownSnapshot, "admin-no-snapshot", name=given["name"])

    async def _save(self, given: Arguments, caller: Caller) -> ToolResult:
        saved = await self.snapshots.save(given["name"])
        return _result("admin-saved", caller, name=saved.name)

    async def _with_people(self, given: Arguments) -> Arguments:
        """The `basis` names whose data changes. If that differs later, the owner is asked again."""
        name = (await self._existing(given))["name"]
        return {"name": name, "basis": [*await self.loader.foresee(name)]}

    async def _consequences(self, given: Arguments) -> Preview:
        found = await self.loader.foresee(given["name"])
        lines = [Worded(partial(described, *each)) for each in found.items()]
        return Preview.of(paragraphs([*lines, Text("admin-load-preview", count=len(lines))]).to)

    async def _load(self, given: Arguments, caller: Caller) -> ToolResult:
        before = await self.loader.load(given["name"], caller.requester, given["basis"])
        return _result("admin-loaded", caller, name=given["name"], before=before.name)

    async def _delete(self, given: Arguments, caller: Caller) -> ToolResult:
        await self.snapshots.delete(given["name"])
        return _result("admin-deleted", caller, name=given["name"])

    async def _set_debug(self, given: Arguments, caller: Caller) -> ToolResult:
        await self.debug.switch(given["enabled"], by=caller.requester)
        return _result("admin-debug", caller, enabled=self.debug.enabled)

    async def _keys(self, _: Arguments, caller: Caller) -> ToolResult:
        keys = await asyncio.to_thread(Keyring(self.settings).listing)
        lines = [f"- {key.name} ({key.role})" for key in keys]
        return _result("admin-keys", caller, *lines, count=len(lines))

    async def _revocable(self, given: Arguments) -> Arguments:
        return (await examine(self.settings, own_host.revoke_key, **given)).exact

    async def _revocation(self, given: Arguments) -> Preview:
        key = await asyncio.to_thread(Keyring(self.settings).named, given["name"])
        left = await self._schedules_of(key.requester) if key.role is KeyRole.OPERATOR else []
        return Preview.of(paragraphs([Text("state-plan-revoke-key"), *left]).to)

    async def _schedules_of(self, requester: str) -> list[Text]:
        try:
            async with asyncio.timeout(_SCHEDULES_SECONDS):
                found = await self.prefect.schedules()
        except MusterError, TimeoutError:
            return [Text("admin-schedules-unknown")]
        own = [
            Worded(partial(schedule_text, each))
            for each in found
            if str(each.parameters.get("requested_by")).rpartition(" (")[0] == requester
        ]
        return [Text("admin-schedules-stay"), *own] if own else []

    async def _revoke(self, given: Arguments, caller: Caller) -> ToolResult:
        key = await submit(self.settings, own_host.revoke_key, **given)
        return _result("admin-revoked", caller, name=key.name)

    async def _notify(self, _: Arguments, caller: Caller) -> ToolResult:
        sent = await self.api.test_notifications()
        delivered = sum(each.delivered for each in sent)
        text = translate("admin-notified", caller.language, count=len(sent), delivered=delivered)
        if failed := ", ".join(f"{x.service} ({x.number})" for x in sent if not x.delivered):
            text += " " + translate("admin-not-notified", caller.language, targets=failed)
        return ToolResult(ok=0 < delivered == len(sent), text=text)

    async def _with_id(self, given: Arguments) -> Arguments:
        machine = await self.api.machine(given.get("machine_id") or given["machine"])
        return {**given, "machine": machine.name, "machine_id": machine.id}

    async def _rename(self, given: Arguments, caller: Caller) -> ToolResult:
        machine = await self.api.rename(given["machine_id"], given["name"])
        return _result("admin-renamed", caller, machine=given["machine"], name=machine.name)


def _change(
    name: str,
    description: str,
    parameters: dict[str, Any],
    run: Callable[[Arguments, Caller], Awaitable[ToolResult]],
    settle: Callable[[Arguments], Awaitable[Arguments]] | None = None,
) -> Tool:
    worded = titled(f"admin-title-{name}")
    return Tool(
        name, description, parameters, run, lambda _: Risk.WRITE, titled=worded, settle=settle
    )


def _load_title(given: Arguments, language: str) -> str:
    people = given.get("basis", ())
    values = {"name": given["name"], "count": len(people), "people": join_and(people, language)}
    return translate("admin-title-load_snapshot", language, **values)


def _result(key: str, caller: Caller, *lines: str, **values: object) -> ToolResult:
    return ToolResult(ok=True, text="\n".join([translate(key, caller.language, **values), *lines]))
