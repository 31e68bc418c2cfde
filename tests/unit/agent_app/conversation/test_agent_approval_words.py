"""Words that decide approvals, and words that only look so."""

import pytest

from agent_app.conversation.turns import Turn
from agent_app.errors import ChallengeFailed, ToolRefused
from agent_app.records import ApprovalState, Origin, Role
from fleet.home.keys import KeyRole
from tests.support.agent_gate import ME, Calls
from tests.support.agent_talk import Talk, within

State = ApprovalState


@pytest.mark.parametrize(
    ("text", "state"),
    [
        ("yes", State.APPROVED),
        ("Ja, mach das!", State.APPROVED),
        ("approve", State.APPROVED),
        ("approve 1", State.APPROVED),
        ("approve lab-1", State.APPROVED),
        ("approve lab one", State.APPROVED),
        ("approve lab-2", State.OPEN),
        ("approve 2", State.OPEN),
        ("what is waiting for me", State.OPEN),
        ("no, don't do it", State.DENIED),
        ("lehne ab", State.DENIED),
        ("deny lab-2", State.OPEN),
        ("don't approve it", State.OPEN),
        ("yes and no", State.OPEN),
        ("sure?", State.OPEN),
        ("Genehmigt?", State.OPEN),
        ("Really approve lab-1?", State.OPEN),
        ("approve lab-1?", State.OPEN),
    ],
)
def test_words_decide_the_one_that_waits(tmp_path, text: str, state: State):
    """Plain words decide; a number or a machine that is not the one that waits decides nothing."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.room.asked("provision", {"machine": "lab-1"})
        await talk.say(text)
        assert [state] == await talk.states()

    within(tmp_path, work)


def test_of_several_the_one_that_is_named_is_decided(tmp_path):
    """A bare yes to several asks which; a number or a machine says it."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.room.asked("provision", {"machine": "lab-1"})
        await talk.room.asked("provision", {"machine": "lab-2"})

        assert "say which number" in (await talk.say("yes") or "")
        assert [State.OPEN, State.OPEN] == await talk.states()

        await talk.say("approve lab-2")
        assert [State.OPEN, State.APPROVED] == await talk.states()
        await talk.say("deny number one")
        assert [State.DENIED, State.APPROVED] == await talk.states()

    within(tmp_path, work)


@pytest.mark.parametrize(
    ("first", "text", "states"),
    [
        ("yes", "2", [State.OPEN, State.APPROVED]),
        ("yes", "the first one", [State.APPROVED, State.OPEN]),
        ("ja", "Nummer zwei", [State.OPEN, State.APPROVED]),
        ("approve both", "lab-2", [State.OPEN, State.APPROVED]),
        ("no", "1", [State.DENIED, State.OPEN]),
        ("yes", "3", [State.OPEN, State.OPEN]),
        ("yes", "how is lab-2", [State.OPEN, State.OPEN]),
        ("yes", "no", [State.OPEN, State.OPEN]),
    ],
)
def test_which_one_is_answered_by_its_number(tmp_path, first: str, text: str, states: list[State]):
    """Or by its machine, and it is approved or denied as was said before."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.say("provision lab-1")
        await talk.say("provision lab-2")
        assert "lab-2" in (await talk.say(first) or "")
        await talk.say(text)
        assert states == await talk.states()
        assert None is await talk.say("2"), "a number alone answers only that question"

    within(tmp_path, work)


def test_a_yes_after_a_no_changes_what_the_number_is_for(tmp_path):
    async def work(talk: Talk, calls: Calls) -> None:
        await talk.say("provision lab-1")
        await talk.say("provision lab-2")
        for text in ("no", "yes", "1"):
            await talk.say(text)
        assert [State.APPROVED, State.OPEN] == await talk.states()

    within(tmp_path, work)


@pytest.mark.parametrize(
    ("text", "states"),
    [
        ("yes, provision it", [State.APPROVED]),
        ("ok, provision lab-1", [State.APPROVED]),
        ("ja, richte ihn ein", [State.APPROVED]),
        ("provision lab-1", [State.OPEN]),
        ("yes, provision lab-2", [State.OPEN]),
        ("ok, provision lab-2", [State.OPEN, State.OPEN]),
    ],
)
def test_what_waits_is_not_asked_twice(tmp_path, text: str, states: list[State]):
    """A yes may repeat what it is for; without one, what waits is shown again."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.say("provision lab-1")
        await talk.say(text)
        assert states == await talk.states()

    within(tmp_path, work)


def test_a_bare_yes_is_for_its_own_conversation(tmp_path):
    """What waits elsewhere is not approved by a yes said here, which may answer a model."""

    async def work(talk: Talk, calls: Calls) -> None:
        elsewhere = ME.model_copy(update={"conversation": "kitchen"})
        await talk.room.asked("provision", {"machine": "lab-1"}, elsewhere)

        assert None is await talk.say("yes")
        assert None is await talk.say("nein")
        assert [State.OPEN] == await talk.states()
        await talk.say("approve lab-1")
        assert [State.APPROVED] == await talk.states()

    within(tmp_path, work)


@pytest.mark.parametrize("text", ["approve", "genehmigt", "approve 1", "deny"])
def test_what_was_asked_elsewhere_is_shown_before_it_is_decided(tmp_path, text: str):
    """Nobody decides by a word what they have not seen; its number then says it."""

    async def work(talk: Talk, calls: Calls) -> None:
        elsewhere = ME.model_copy(update={"conversation": "mcp"})
        await talk.room.asked("provision", {"machine": "lab-1"}, elsewhere)

        assert "lab-1" in (await talk.say(text) or "")
        again = await talk.say("ok") or ""
        assert "say its number" in again or "sag die Nummer" in again
        assert [State.OPEN] == await talk.states()
        await talk.say("approve 1")
        assert [State.APPROVED] == await talk.states()

    within(tmp_path, work)


def test_a_number_is_that_of_the_list_that_was_shown(tmp_path):
    """Whatever else waits, was decided or came since: the list said what "2" is."""

    async def work(talk: Talk, calls: Calls) -> None:
        asked = [
            await talk.room.asked("provision", {"machine": machine, "text": text})
            for machine, text in (("lab-2", "a"), ("lab-1", "b"), ("lab-1", "c"), ("lab-1", "d"))
        ]
        assert "say which number" in (await talk.say("approve 1") or "")
        assert "say which number" in (await talk.say("approve lab-1") or "")
        await talk.room.approval_queue.deny(asked[1].id, by="the page")

        assert "no number 1" in (await talk.say("approve 1") or "")
        assert "say which number" in (await talk.say("approve lab-1") or "")
        await talk.room.approval_queue.deny(asked[2].id, by="the page")
        await talk.say("approve 2")
        assert [State.OPEN, State.DENIED, State.DENIED, State.APPROVED] == await talk.states()

    within(tmp_path, work)


@pytest.mark.parametrize(("text", "state"), [("ok", State.APPROVED), ("nein", State.DENIED)])
@pytest.mark.parametrize("role", [Role.ASSISTANT, Role.NOTICE])
def test_a_yes_to_other_news_decides_nothing(tmp_path, text: str, state: State, role: Role):
    """An "ok" to "lab-2 is ready" is none to what waits; said again once that is shown, it is."""

    async def work(talk: Talk, calls: Calls) -> None:
        asked = await talk.room.asked("provision", {"machine": "lab-1"})
        talk.tell("Set up lab-1?", {"approval": asked.id}, Role.ASSISTANT)
        talk.tell("lab-2 is ready.", {}, role)
        assert "lab-1" in (await talk.say(text) or "")
        assert [State.OPEN] == await talk.states()
        await talk.say(text)
        assert [state] == await talk.states()

    within(tmp_path, work)


def test_a_yes_to_a_model_that_asked_nothing_shows_what_waits(tmp_path):
    """After "what would that do?" a yes is for the question before it."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.say("provision lab-1")
        talk.model_says("It installs packages.")
        assert "This still waits" in (await talk.say("yes") or "")
        await talk.say("yes")
        assert [State.APPROVED] == await talk.states()

    within(tmp_path, work)


def test_a_refused_yes_is_answered_in_its_language(tmp_path):
    async def work(talk: Talk, calls: Calls) -> None:
        await talk.room.asked("wipe", {"machine": "lab-1"})
        with pytest.raises(ToolRefused, match="mehr als die Stimme"):
            await talk.say("genehmige lab-1", origin=Origin.VOICE)

    within(tmp_path, work)


def test_a_name_wipes_only_where_it_was_asked_for_last(tmp_path):
    """After news of another machine, "lab-1" asks how that one is."""

    async def work(talk: Talk, calls: Calls) -> None:
        asked = await talk.room.asked("wipe", {"machine": "lab-1"})
        talk.tell("Type lab-1.", {"approval": asked.id}, Role.ASSISTANT)
        await talk.say("how is lab-2")
        assert "done" == await talk.say("lab-1")
        assert ["lab-2", "lab-1"] == [given["machine"] for given, _ in calls.made]
        assert [State.OPEN] == await talk.states()
        assert "type 'lab-1' exactly" in (await talk.say("approve") or "")
        assert "type 'lab-1' exactly" in (await talk.say("Lab-1") or "")
        await talk.say("lab-1")
        assert [State.APPROVED] == await talk.states()

    within(tmp_path, work)


def test_a_yes_that_comes_too_late_is_told_so(tmp_path):
    """No model is asked, which would agree as if it had been done; nor does a no stop it."""

    async def work(talk: Talk, calls: Calls) -> None:
        asked = await talk.room.asked("provision", {"machine": "lab-1"})
        talk.tell("Set up lab-1?", {"approval": asked.id}, Role.ASSISTANT)
        await talk.room.approval_queue.deny(asked.id, by="the page")
        assert "Nothing was done" in (await talk.say("yes") or "")
        await talk.room.asked("provision", {"machine": "lab-1"})
        assert "Approved" in (await talk.say("approve") or "")
        assert "Nothing waits" in (await talk.say("yes") or "")
        assert "cancel the run" in (await talk.say("stop") or "")

    within(tmp_path, work)


@pytest.mark.parametrize(("tool", "text"), [("provision", "yes"), ("wipe", "lab-1")])
def test_the_answer_to_a_models_question_approves_nothing(tmp_path, tool: str, text: str):
    """A yes, or a name, is for whoever asked last; the question of a model's tool is ours."""

    async def work(talk: Talk, calls: Calls) -> None:
        asked = await talk.room.asked(tool, {"machine": "lab-1"})
        talk.model_says()
        assert None is await talk.say(text)
        assert [State.OPEN] == await talk.states()
        talk.model_says(approval=asked.id)
        await talk.say(text)
        assert [State.APPROVED] == await talk.states()

    within(tmp_path, work)


@pytest.mark.parametrize(
    ("tool", "text"),
    [
        ("provision", "yes"),
        ("provision", "approve"),
        ("provision", "genehmige lab-1"),
        ("wipe", "lab-1"),
        ("wipe", "approve lab-1"),
    ],
)
def test_words_that_were_said_before_the_question_approve_nothing(tmp_path, tool: str, text: str):
    """What waited for its turn while something was asked did not mean that; said again it does."""

    async def work(talk: Talk, calls: Calls) -> None:
        early = Turn(conversation="main", text=text, requester="local", role=KeyRole.OPERATOR)
        await talk.room.asked(tool, {"machine": "lab-1"})
        told = await talk.answer(early)
        assert told in {None, "done"} or "lab-1" in str(told)
        assert [State.OPEN] == await talk.states()
        await talk.say(text)
        assert [State.APPROVED] == await talk.states()

    within(tmp_path, work)


@pytest.mark.parametrize("text", ["yes", "approve", "nein"])
def test_an_answer_to_what_is_decided_by_now_decides_nothing_else(tmp_path, text: str):
    """An older question that still waits is shown before the words are taken for it."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.room.asked("provision", {"machine": "lab-1"})
        newest = await talk.room.asked("provision", {"machine": "lab-2"})
        talk.model_says(expert=None, approval=newest.id)
        await talk.room.approval_queue.deny(newest.id, by="the page")

        assert "lab-1" in (await talk.say(text) or "")
        assert [State.OPEN, State.DENIED] == await talk.states()
        talk.model_says(expert=None)
        await talk.say("approve 1")
        assert [State.APPROVED, State.DENIED] == await talk.states()

    within(tmp_path, work)


def test_a_name_that_answers_another_question_wipes_nothing(tmp_path):
    """ "Which one?" is answered by the name that would approve, and so is a question elsewhere."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.room.asked("wipe", {"machine": "web-node-7"})
        await talk.say("how is node 7")
        assert "done" == await talk.say("web-node-7")
        assert "done" == await talk.say("web-node-7", conversation="kitchen")
        assert [State.OPEN] == await talk.states()

    within(tmp_path, work)


def test_without_anything_waiting_yes_is_the_models(tmp_path):
    """ "yes" answers the model's question; "approve" is told that nothing waits."""

    async def work(talk: Talk, calls: Calls) -> None:
        assert None is await talk.say("yes")
        assert "Nothing waits" in (await talk.say("approve") or "")
        assert "Nichts wartet" in (await talk.say("genehmigt") or "")

    within(tmp_path, work)


@pytest.mark.parametrize("text", ["yes", "approve", "approve lab one", "Lab-1", "ja, mach das"])
def test_what_destroys_wants_the_name_as_it_is_written(tmp_path, text: str):
    """Words, or a name that merely sounds so, do not approve what destroys."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.room.asked("wipe", {"machine": "lab-1"})
        await talk.say(text)
        assert [State.OPEN] == await talk.states()

    within(tmp_path, work)


def test_it_is_said_that_the_name_must_be_typed(tmp_path):
    """Nobody wipes a machine by a name that was meant for something else."""

    async def work(talk: Talk, calls: Calls) -> None:
        result = await talk.room.gate.call("wipe", {"machine": "lab-1"}, ME)
        assert "To approve it, type lab-1." in result.text
        result = await talk.room.gate.call("provision", {"machine": "lab-1"}, ME)
        assert "type" not in result.text

    within(tmp_path, work)


@pytest.mark.parametrize("text", ["lab-1", "approve lab-1"])
def test_the_typed_name_approves_what_destroys(tmp_path, text: str):
    """The machine's name alone, or after "approve", is the approval; spoken it is none."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.room.asked("wipe", {"machine": "lab-1"})
        with pytest.raises((ToolRefused, ChallengeFailed)):
            await talk.say(text, origin=Origin.VOICE)
        assert [State.OPEN] == await talk.states()
        await talk.say(text)
        assert [State.APPROVED] == await talk.states()

    within(tmp_path, work)


def test_a_yes_to_which_one_approves_nothing(tmp_path):
    """Nor does a no deny anything: they answer the question that was asked last."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.room.asked("provision", {"machine": "lab-1"})
        question = await talk.say("how is node 7")
        assert question == await talk.say("yes")
        assert "Then nothing was done." == await talk.say("no")
        assert [State.OPEN] == await talk.states()
        assert [] == calls.made
        assert "There is no" in (await talk.say("how is zebra-9") or "")
        assert "This still waits" in (await talk.say("yes") or "")
        assert [State.OPEN] == await talk.states()

    within(tmp_path, work)


def test_this_one_is_no_number(tmp_path):
    """Of several, "approve this one" says none."""

    async def work(talk: Talk, calls: Calls) -> None:
        for machine in ("lab-1", "lab-2"):
            await talk.room.asked("provision", {"machine": machine})
        for _ in range(2):
            assert "say which number" in (await talk.say("approve this one") or "")
        assert [State.OPEN, State.OPEN] == await talk.states()

    within(tmp_path, work)


def test_another_machine_takes_the_place_of_the_one_that_was_asked_about(tmp_path):
    """What was asked before is denied, so that the next yes is clear."""

    async def work(talk: Talk, calls: Calls) -> None:
        await talk.say("provision lab-1")
        await talk.say("No, provision lab-2")
        assert [State.DENIED, State.OPEN] == await talk.states()
        await talk.say("yes")
        (approved,) = await talk.room.approval_queue.in_state(State.APPROVED)
        assert "lab-2" == approved.arguments["machine"]

    within(tmp_path, work)
