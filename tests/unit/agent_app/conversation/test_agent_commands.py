"""Commands: what is said goes to a tool, or is left to a model."""

import asyncio
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest

from agent_app.conversation.machine_names import MachineNames
from agent_app.conversation.parsing import parse
from agent_app.conversation.turns import Turn
from agent_app.errors import UnknownTool
from agent_app.records import ApprovalState, Caller, Origin, ToolResult
from catalogue.operation import Risk
from clients.errors import ServiceUnreachable
from fleet.home.keys import KeyRole
from standalone.base.errors import Unreachable as MachineUnreachable
from tests.support.agent_gate import Calls, open_room, tool, until
from tests.support.agent_talk import Talk, within

State = ApprovalState


def test_a_reading_command_is_answered_at_once(tmp_path):
    """A command that looks runs, and its text is the answer."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert "done" == await talk.say("how is lab-1")
        assert "lab-1" == calls.made[0][0]["machine"]

    within(tmp_path, work)


def test_what_is_no_command_is_left_to_the_model(tmp_path):
    """None for everything that no intent fits, with an approval open or not."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert None is await talk.say("why is the sky blue")
        await talk.room.asked("provision", {"machine": "lab-1"})
        assert None is await talk.say("yes, but only after lunch")
        assert not calls.made

    within(tmp_path, work)


def test_while_the_registry_is_away_no_machine_is_said_to_be_none(tmp_path):
    """The tool is asked about the name as it was said, and tells what is wrong."""

    async def away() -> tuple[str, ...]:
        raise ServiceUnreachable("The API does not answer.")

    async def hangs() -> tuple[str, ...]:
        await asyncio.Event().wait()
        return ()

    async def work(talk: Talk, calls: Calls) -> None:
        for names in (MachineNames(away), MachineNames(hangs, 0.01, 0.01)):
            assert "done" == await Talk(talk.room, names).say("how is node three")
            assert "node-3" == calls.made[-1][0]["machine"]

    within(tmp_path, work)


def test_only_the_first_list_of_names_is_worth_a_long_wait(monkeypatch):
    """A busy PC is slow to answer. Without names, a question about the fleet would become talk."""
    monkeypatch.setattr("agent_app.conversation.machine_names._NAMES_SECONDS", -1)
    answers = iter([None, ("lab-1",), ("lab-1", "lab-2")])

    async def slow() -> tuple[str, ...]:
        if (names := next(answers)) is None:
            raise ServiceUnreachable("The API is still starting.")
        await asyncio.sleep(0.01)
        return names

    async def turns() -> list[tuple[str, ...]]:
        names = MachineNames(slow, patience=0)
        return [await names() for _ in range(3)]

    assert [(), ("lab-1",), ("lab-1",)] == asyncio.run(turns())


def test_a_question_about_the_machine_is_answered_in_the_next_turn(tmp_path):
    """ "Which one?" is answered by a part of the name; another command drops the question."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert "db-node-7 or web-node-7" in (await talk.say("how is node 7") or "")
        assert None is await talk.say("the web one", conversation="kitchen")
        assert "done" == await talk.say("the web one")
        assert "web-node-7" == calls.made[-1][0]["machine"]

        await talk.say("provision node 7")
        assert "done" == await talk.say("how is lab-1")
        assert None is await talk.say("the web one")
        assert [] == await talk.states()

    within(tmp_path, work)


@pytest.mark.parametrize(
    ("text", "part"),
    [
        ("hello", "I look after your computers"),
        ("hallo", "Ich kümmere mich"),
        ("Thanks!", "You are welcome"),
        ("danke", "Gern geschehen"),
        ("wer bist du?", "Ich bin Muster"),
        ("what can you do?", "“how is lab-1”"),
        ("Hilfe", "„wie geht es lab-1“"),
    ],
)
def test_small_talk_needs_no_model(tmp_path, text: str, part: str):
    """It is answered in the language it is said in, with the name of a machine that there is."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert part in (await talk.say(text) or "")
        assert [] == calls.made

    within(tmp_path, work)


def test_help_names_five_things_and_offers_more(tmp_path):
    """Whoever asks what can be done is not met with a list of everything, unless they want it."""

    async def work(talk: Talk, calls: Calls) -> None:
        for asked, more in (("what can you do", "more"), ("was kannst du", "mehr")):
            short = await talk.say(asked) or ""
            assert 5 == short.count("\n- ")
            assert more in short
            assert 30 < (await talk.say(more) or "").count("\n- ")

    within(tmp_path, work)


def test_a_word_of_both_languages_is_answered_in_the_one_that_is_spoken(tmp_path):
    """ "Ok, status?" after German is German; the first turn of all is English."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert "There is no zebra-9" in (await talk.say("status zebra-9") or "")
        await talk.say("wer bist du")
        assert "zebra-9 gibt es nicht" in (await talk.say("status zebra-9") or "")

    within(tmp_path, work)


def test_without_a_machine_a_greeting_says_how_to_begin(tmp_path):
    """The first words of a new installation lead on."""

    async def nobody() -> tuple[str, ...]:
        return ()

    async def work(talk: Talk, calls: Calls) -> None:
        assert "add my new PC" in (await Talk(talk.room, nobody).say("hello") or "")

    within(tmp_path, work)


def test_it_is_the_machine_spoken_of_last(tmp_path):
    """Also when a model was told of it; "what about …" asks the same of another one."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert "Which one do you mean" in (await talk.say("provision it") or "")
        await talk.say("no")
        assert None is await talk.say("write a poem about lab-2")
        await talk.say("how is it")
        await talk.say("und lab-1?")
        assert ["lab-2", "lab-1"] == [given["machine"] for given, _ in calls.made]
        await talk.say("provision it")
        (asked,) = await talk.room.approval_queue.open()
        assert "lab-1" == asked.arguments["machine"]

    within(tmp_path, work)


@pytest.mark.parametrize(
    ("text", "part"),
    [
        ("provision lab-1 tonight at ten", "I can schedule only"),
        ("Provision lab-1 every Sunday, please", "I can schedule only"),
        ("provision lab-1 as soon as lab-2 is ready", "I can schedule only"),
        ("richte lab-1 heute Abend um halb zehn ein", "Planen kann ich nur"),
        ("richte lab-1 in zwei Stunden ein", "Planen kann ich nur"),
    ],
)
def test_what_is_wanted_later_is_not_asked_for_now(tmp_path, text: str, part: str):
    """A yes would do it at once."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert part in (await talk.say(text) or "")
        assert [] == await talk.states()
        assert None is await talk.say("how is lab-1 at night")

    within(tmp_path, work)


def test_what_waits_already_is_asked_for_again(tmp_path):
    """It alone, and a terminal learns that it has a question to ask."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.say("provision lab-1")
        await talk.say("provision lab-2")
        assert "lab-2" not in (await talk.say("provision lab-1") or "lab-2")
        first, second = await talk.room.approval_queue.open()
        assert (True, first.id) == (talk.told[0].meta["again"], talk.told[0].meta["approval"])
        assert "Approved" in (await talk.say("yes, provision lab-1") or "")
        assert [second.id] == [each.id for each in await talk.room.approval_queue.open()]
        await talk.say("what is waiting for me?")
        assert "again" not in talk.told[0].meta

    within(tmp_path, work)


def test_a_bare_name_answers_a_models_question(tmp_path):
    """After “Shall I go on?” of a model, "lab-1" is its answer, and no command."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert "done" == await talk.say("lab-1")
        talk.model_says()
        assert None is await talk.say("lab-1")
        assert 1 == len(calls.made)

    within(tmp_path, work)


def test_details_show_the_output_behind_the_last_answer(tmp_path):
    """In a terminal, too, where nothing can be clicked."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert "no further details" in (await talk.say("details") or "")
        talk.model_says(expert=None, details="$ uptime\n up 3 days")
        assert "```\n$ uptime\n up 3 days\n```" == await talk.say("zeig die Details")

    within(tmp_path, work)


def test_what_an_approved_call_printed_is_kept_below_its_result(tmp_path):
    """A conversation is told how it ended in a sentence; pages of output are the details."""

    async def install(given: Mapping[str, Any], caller: Caller) -> ToolResult:
        del given, caller
        return ToolResult(ok=True, text="vlc is there.", details="Unpacking vlc …")

    async def go() -> None:
        async with open_room(tmp_path, [tool("install", install, Risk.WRITE)]) as room:
            asked = await room.asked("install", {"machine": "lab-1"})
            await room.approval_queue.approve(asked.id, by="me", digest=asked.digest)
            done = await room.state(asked.id, State.DONE)
            assert ("vlc is there.", "Unpacking vlc …") == (done.result, done.details)

            async def told() -> bool:
                return bool(room.told)

            await until("the notice", told)
            ((_, text, meta),) = room.told
            assert "Unpacking" not in text
            assert "Unpacking vlc …" == meta["details"]

    asyncio.run(go())


def test_a_machine_that_is_off_is_said_to_be_off(tmp_path):
    """What ssh said of it is in the details."""

    async def away(given: Mapping[str, Any], caller: Caller) -> ToolResult:
        del given, caller
        raise MachineUnreachable("lab-1 did not answer over SSH at 10.0.0.2: No route to host")

    async def go() -> None:
        async with open_room(tmp_path, [tool("machine", away)], running=False) as room:
            turn = Turn(
                conversation="main",
                text="wie geht es lab-1",
                requester="local",
                role=KeyRole.OPERATOR,
            )
            told = await Talk(room).answer(turn) or ""
            assert told.startswith("lab-1 antwortet nicht.")
            assert "No route to host" in turn.meta["details"]

    asyncio.run(go())


def test_a_contradiction_is_remembered(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Where it corrects what is known; any other "no" keeps its meaning."""

    async def corrects(_memory: object, text: str) -> bool:
        return "key" in text

    monkeypatch.setattr("agent_app.conversation.parsing.is_news", corrects)

    async def work(talk: Talk, calls: Calls) -> None:
        del calls

        async def heard(text: str) -> tuple[str, Any] | None:
            turn = Turn(
                conversation="main",
                text=text,
                requester="local",
                role=KeyRole.OPERATOR,
                origin=Origin.CHAT,
            )
            found = (await parse(turn, talk.threads["main"], talk.sources)).command
            return None if found is None else (found.intent, found.arguments)

        fact = "the key is under the mat, not in the shed"
        assert ("amend_memory", {"text": f"No, {fact}"}) == await heard(f"No, {fact}")
        assert ("amend_memory", {"text": "nein der key liegt hier"}) == await heard(
            "nein der key liegt hier"
        )
        assert await heard("no, the lamp is in the shed") is None
        assert await heard("the key is in the shed") is None
        assert ("no", {}) == await heard("no")

    within(tmp_path, work)


def test_a_command_whose_flow_is_missing_names_no_tool(tmp_path):
    async def work(talk: Talk, calls: Calls) -> None:
        with pytest.raises(UnknownTool, match=r"^This command is not available[^_]*$"):
            await talk.say("make a cluster of them")

    within(tmp_path, work)
