"""A room's call to the whole agent, with real voice detection, Whisper and Piper."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import replace
from datetime import UTC, datetime, time, timedelta
from typing import Any
from unittest.mock import AsyncMock

import pytest

from agent_app.assembly import own_tools
from agent_app.conversation.calls import Calls
from agent_app.conversation.commit import Effects
from agent_app.conversation.dialogue.choices import call_of
from agent_app.conversation.dialogue.thread import Choice
from agent_app.conversation.turns import Turn
from agent_app.records import ApprovalState, Caller
from agent_app.reminders.ringing import RINGS_FOR, Ringer
from agent_app.voice.room import announce_urgent
from fleet.health.conditions import Condition
from fleet.home.keys import ROOM_TOKEN, Forbidden, room_secret
from fleet.rooms import records as rooms
from tests.integration.agent_app.voice.test_voice_calls import Agent, Play, play, spoken
from tests.support.voice_client import VoiceClient

__all__ = ["play"]
pytestmark = pytest.mark.filterwarnings("ignore:`AudioContextTTSService` is deprecated")


@asynccontextmanager
async def in_room(agent: Agent, name: str, **choices: Any) -> AsyncIterator[VoiceClient]:
    gate = agent.services.gate
    gate.offer("household", own_tools(agent.services))  # the fakes keep their names
    with rooms.editing(agent.services.settings) as stored:
        stored[name] = rooms.Room(name=name, **choices)
    agent.conversation = f"room-{name}"
    async with agent.call(room_secret(ROOM_TOKEN, name)) as client:
        yield client


async def answer(client: VoiceClient, text: str) -> str:
    client.events.clear()
    await client.stream(spoken(text))
    await client.until("speaking", "listening")
    return client.captions


def test_a_timer_rings_until_stop_and_nothing_else_is_kept(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        book, notify = agent.services.reminders, AsyncMock()
        async with in_room(agent, "kitchen") as client:
            assert "2 seconds" in await answer(client, "Set a timer for two seconds.")
            for _ in range(2):
                assert "ring" == (await client.until("voice-sound"))["sound"]
                await client.until("speaking", "listening")
                await client.stream(spoken("What a lovely day it is."))
                await client.until("voice-nothing-heard")
            assert "Your timer is up" in client.captions
            assert "lovely" not in str(client.received("user-transcription"))

            ringer = Ringer(book, AsyncMock(), notify, agent.services.speakers)
            starting = replace(ringer, rooms=(), expected={"kitchen": book.now() + RINGS_FOR})
            for heard in (ringer, starting):
                await heard.send_notifications()
            notify.assert_not_called()
            later = replace(book, now=lambda: datetime.now(UTC) + RINGS_FOR)
            overdue = replace(starting, expected={"kitchen": book.now()})
            for unheard in (overdue, replace(ringer, reminders=later)):
                await book.store.execute("UPDATE reminders SET owes_notification = 1")
                await unheard.send_notifications()
            assert 2 == notify.call_count

            await client.until("voice-sound", "speaking", "listening")
            assert "Dismissed" in await answer(client, "Stop.")
            assert [] == await book.listing("viewer:kitchen@room")
            assert 2 == len(await agent.user_messages())

    play(scene)


def test_a_room_keeps_the_lists_but_changes_nothing(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        async with in_room(agent, "hall") as client:
            assert "milk" in await answer(client, "Add milk to the shopping list.")
            assert "milk" in (await agent.stage.says("what is on the shopping list?", "main"))[0]
            assert "from this room" in await answer(client, "Provision lab one.")
            assert [] == await agent.approvals()
        for tool, requester in (("read_list", "viewer:anna"), ("recall", "viewer:hall@room")):
            caller = Caller(conversation="c", turn="t", requester=requester)
            with pytest.raises(Forbidden):
                await agent.services.gate.call(tool, {}, caller)

    play(scene)


def test_an_unclear_reply_only_repeats_the_question(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        async with in_room(agent, "office", may_approve=True) as client:
            question = await answer(client, "Provision lab one.")
            assert question.endswith("Is that what you want?")
            assert question == await answer(client, "Bananas are yellow.")
            assert 1 == len(await agent.user_messages())
            agent.finish_provisioning.set()
            await client.stream(spoken("Yes."))
            assert ["provision lab-1"] == await agent.changed()
            assert [ApprovalState.DONE] == await agent.approvals()

    play(scene)


def test_a_room_gets_one_question_instead_of_a_menu(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        understanding, effects = agent.services.pipelines.understanding, Effects()
        turn = Turn("room-den", "lab-1", "viewer:den@room")
        look = call_of(turn, "machine", "machine", {"machine": "lab-1"})
        choices = [Choice("Show lab-1", look), Choice("Something else", look)]
        async with in_room(agent, "den") as client:
            calls = Calls(await understanding.parse(turn), effects)
            assert "Do you mean: Show lab-1?" == calls.offer(choices)
            understanding.threads.commit(turn, effects)
            assert "Ready." == await answer(client, "Yes.")

    play(scene)


def test_a_message_is_confirmed_only_after_it_was_played(play: Play) -> None:
    async def scene(agent: Agent) -> None:
        async def tell(text: str) -> str:
            return (await agent.stage.says(text, "main"))[0]

        async with in_room(agent, "living-room") as client:
            assert "I have said it" in await tell("Tell the living room that dinner is ready")
            await client.until("voice-sound", "speaking", "listening")
            assert "that dinner is ready" in client.captions
            telling = asyncio.create_task(tell("Tell the living room to come down for a while"))
            await client.until("speaking")
            await client.control("interrupt")
            assert "not played" in await telling
            assert "kenne ich nicht" in await tell("Sag dem Keller, dass das Essen fertig ist")
        with rooms.editing(agent.services.settings) as stored:
            stored["kueche"] = rooms.Room(name="kueche", muted=True)
        assert "stummgeschaltet" in await tell("Sag der Küche, dass das Essen fertig ist")

    play(scene)


def test_an_urgent_condition_is_spoken_once_if_wanted(
    play: Play, monkeypatch: pytest.MonkeyPatch
) -> None:
    async def scene(agent: Agent) -> None:
        services, now = agent.services, agent.services.reminders.now()
        about = {"kind": "down", "machine": "lab-1", "subject": "", "since": now}
        found = [
            Condition(id=severity, severity=severity, text=f"It is {severity}.", **about)
            for severity in ("critical", "warning")
        ]
        status = (await services.api.status()).model_copy(update={"attention": found})
        monkeypatch.setattr(services.api, "status", AsyncMock(return_value=status))
        hours: list[time] = [(now + timedelta(hours=n)).time() for n in (-1, 1)]
        async with in_room(agent, "study") as client:
            for wanted, quiet, count in [(0, None, 0), (1, hours, 0), (1, None, 1), (1, None, 1)]:
                with rooms.editing(services.settings) as stored:
                    choices = {"announce_urgent": wanted, "quiet_hours": quiet}
                    stored["study"] = rooms.Room.model_validate({"name": "study"} | choices)
                await announce_urgent(services, "study")
                assert count == len(await agent.stage.messages("room-study"))
            await client.until("speaking", "listening")
            assert client.captions.endswith("lab 1: It is critical.")

    play(scene)
