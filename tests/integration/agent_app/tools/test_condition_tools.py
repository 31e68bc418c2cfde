"""The chat answers from the conditions, and changes them through the gate, with a real API."""

import asyncio
import uuid
from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from agent_app.approvals.policy import Policy, Rule
from agent_app.conversation.briefing import open_conditions
from agent_app.errors import ToolRefused
from agent_app.intents.results import Match
from agent_app.records import ApprovalState, Caller, ToolResult
from agent_app.tools.cluster.status import make_tools
from agent_app.tools.machines.limits import LimitTools
from agent_app.tools.machines.registry import RegistryTools
from agent_app.tools.machines.silencing import SilencingTools
from agent_app.tools.troubleshooting.tool import troubleshooting_tool
from clients.muster_api import MusterApi
from fleet.health.stored import alerts
from fleet.home import todo
from fleet.home.keys import Forbidden
from tests.conftest import free_port
from tests.integration.conftest import OPERATOR_KEY, Api
from tests.support.agent_gate import Room, open_room, until
from tests.support.agent_matcher import MATCHER
from tests.support.sample_fleet import add_machine

NAMES = ("lab-1", "lab-2", "lab-3")
ANNA, GUEST = "operator:anna", "viewer:guest"


@dataclass
class Chat:
    room: Room
    api: MusterApi

    async def say(self, text: str, requester: str = ANNA) -> ToolResult:
        found = MATCHER.match(text, machines=NAMES, groups=["lab"])
        assert isinstance(found, Match), text
        return await self.call(str(found.tool), found.arguments, requester, found.language)

    async def call(
        self, tool: str, given: Any, requester: str = ANNA, language: str = "en"
    ) -> ToolResult:
        turn = uuid.uuid4().hex
        caller = Caller(conversation="main", turn=turn, requester=requester, language=language)
        return await self.room.gate.call(tool, given, caller)

    async def approve(self, text: str) -> str:
        """Ask for a change and approve it; returns its title."""
        asked = (await self.say(text)).data["approval"]

        async def is_prepared() -> bool:
            return (await self.room.approval_queue.get(asked)).prepared

        await until("the preview", is_prepared)
        await self.room.approval_queue.approve(asked, by=ANNA)
        return (await self.room.state(asked, ApprovalState.DONE)).title


def run(api: Api, scene: Callable[[Chat], Awaitable[None]], **more: Any) -> None:
    """lab-2 has a full disk and lab-3 is offline. Two requests on lab-1 have failed."""
    api.settings.operator_key_file.write_text(OPERATOR_KEY)
    with api.registry.write() as session:
        add_machine(session, api.settings, "lab-1", hours=1)
        add_machine(session, api.settings, "lab-2", hours=1, disk_percent=95)
        add_machine(session, api.settings, "lab-3", hours=1, offline=True)
    for name in "hotp", "vlcc":
        at, flow, cause = datetime.now(UTC), f"install-packages:{name}", f"There is no {name}."
        entry = todo.Entry(at, flow, "lab-1", "apt", cause, str(uuid.uuid4()), 1, "", "")
        todo.update(api.settings.todo_file, [entry])

    async def go() -> None:
        options = {"api_port": api.settings.api_port} | more
        async with open_room(api.settings.home, (), **options) as room:
            client, settings = MusterApi(room.settings), room.settings
            sets = RegistryTools(client, settings), SilencingTools(client, settings)
            tools = [
                tool for each in (*sets, LimitTools(client, settings)) for tool in each.tools()
            ]
            tools += [*make_tools(client, settings), troubleshooting_tool(client, settings, str)]
            room.gate.offer("own", tools)
            try:
                await scene(Chat(room, client))
            finally:
                await client.close()

    asyncio.run(go())


def test_every_answer_about_health_names_the_conditions(sqlite_api: Api) -> None:
    async def scene(chat: Chat) -> None:
        questions = ("is everything ok?", "what needs me?", "status", "what's going on")
        for text in (*questions, "how is the cluster", "was ist los?", "ist alles in Ordnung?"):
            answer = await chat.say(text)
            listed = answer.text[answer.text.index("- lab-3: offline") :]
            assert listed.index("95") < listed.index("There is no hotp"), text
            assert answer.untrusted
        assert "Dinge brauchen dich" in answer.text
        for answer in (
            await chat.say("what is wrong with lab-2?"),
            await chat.call("troubleshoot", {"target": "lab-2"}),
        ):
            assert "lab-2: filesystem / is 95% full" in answer.text
            assert "muster machine clean lab-2" in answer.text
            assert "lab-3" not in answer.text
        told = open_conditions(await chat.api.status()).splitlines()
        assert {"lab-3", "lab-2"} <= {line.partition(":")[0] for line in told}

        with sqlite_api.registry.write() as session:
            ago = datetime.now(UTC) - timedelta(minutes=10)
            alerts.open_approval(session, "a" * 16, "Run walrus on lab-1", now=ago, seconds=900)
        assert "walrus" in (await chat.say("status")).text
        assert "walrus" not in (await chat.say("status", GUEST)).model_dump_json()

    run(sqlite_api, scene)


def test_without_the_api_nothing_is_called_well(sqlite_api: Api) -> None:
    async def scene(chat: Chat) -> None:
        answer = (await chat.say("what needs me?")).text
        assert answer.startswith("I cannot tell what needs you. The API is unreachable")
        assert "There is no hotp" in answer

    run(sqlite_api, scene, api_port=free_port())


def test_mute_and_dismiss_until_nothing_is_left(sqlite_api: Api) -> None:
    async def scene(chat: Chat) -> None:
        await chat.approve("dismiss that failure")
        left = (await chat.say("what needs me")).text
        assert ("hotp" in left, "vlcc" in left) == (True, False)
        await chat.approve("verwirf alle fehlgeschlagenen Aufträge")
        assert 2 == sqlite_api.settings.todo_file.read_text().count(f"by {ANNA}")
        with pytest.raises(ToolRefused, match="no such failed request"):
            await chat.say("dismiss all failed requests")

        await chat.approve("mute lab-3 until tomorrow")
        await chat.approve("schalte die Plattenwarnung für 2 Tage stumm")
        machine, disk = await chat.api.mutes()
        assert ("lab-3", "disk_full:lab-2:/", ANNA) == (machine.target, disk.target, disk.by)
        assert abs(disk.until - datetime.now(UTC) - timedelta(days=2)) < timedelta(hours=1)
        assert (await chat.say("status")).text.startswith("2 conditions are muted. Nothing else")
        await chat.approve("unmute the disk warning")
        assert "Nothing else" not in (await chat.say("how is lab-3")).text
        await chat.approve("unmute lab-3")
        assert () == await chat.api.mutes()

    run(sqlite_api, scene)


def test_limits_are_set_listed_and_removed(sqlite_api: Api) -> None:
    async def scene(chat: Chat) -> None:
        title = await chat.approve("warn me above 70 % disk on lab-1")
        assert "Warn at Disk usage 70 % or more on lab-1" == title
        await chat.approve("warne mich ab 75 °C")
        found = {(each.reading, each.value, each.target) for each in await chat.api.limits()}
        assert {("disk_used", 70, "lab-1"), ("temperature", 75, "all")} == found
        await chat.approve("remove the disk limit of lab-1")
        listed = await chat.say("show my limits", GUEST)
        own, default = listed.text.split("\n\n")
        assert "- Warn at Temperature 75 °C or more on all machines" == own
        assert "90 % of the memory" in default

    run(sqlite_api, scene)


def test_roles_and_the_policy_apply(sqlite_api: Api) -> None:
    async def scene(chat: Chat) -> None:
        await chat.api.mute("disk_full:lab-2", "1h", ANNA)
        for text in (
            "mute lab-3",
            "mute the disk warning",
            "unmute the disk warning",
            "dismiss that failure",
            "warn me above 70 % disk in the lab group",
        ):
            with pytest.raises(Forbidden):
                await chat.say(text, GUEST)
            with pytest.raises(ToolRefused, match="policy denies"):
                await chat.say(text)

    run(sqlite_api, scene, policy=Policy(deny=(Rule(machine="lab-*"),)))
