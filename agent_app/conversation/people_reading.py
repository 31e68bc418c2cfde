"""The reader of what is meant for a person: a message, a list to send, or a reminder."""

from collections.abc import Sequence

from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.sentence import Sentence, once
from agent_app.household.addressing import Addressed, Wish, addressed
from agent_app.household.reading import Before, call_of
from agent_app.intents.results import Match, Plan, edited
from agent_app.reminders.book import owner_of
from fleet.base.messages import translate


@once
async def read_people(sentence: Sentence) -> Candidate | None:
    people = sentence.sources.household.people
    is_for_a_room = sentence.command and sentence.command.tool == "tell_room"
    if people is None or is_for_a_room or not sentence.turn.caller.is_of_the_house:
        return None
    if (found := addressed(sentence.text, [each.name for each in people.all()])) is None:
        return None
    language = found.language
    match found.wish:
        case Wish.MESSAGE:
            return _calling(found, [call_of("tell_person", language, text=found.text)])
        case Wish.LIST:
            return _calling(found, [call_of("send_list", language, list=found.text)])
        case Wish.REMINDER:
            return await _reminding(sentence, found)
        case Wish.UNCLEAR:
            return _unclear(found)


async def _reminding(sentence: Sentence, found: Addressed) -> Candidate | None:
    """The household's reader finds the time and the text, as for the speaker's own reminder."""
    turn = sentence.turn
    reading = await sentence.sources.household.read(
        found.text, found.language, Before(), owner=owner_of(turn.role, turn.requester)
    )
    if reading is None or all(call.tool != "set_reminder" for call in reading.calls):
        return None
    # A question for the time would be answered for only one of them.
    if found.people[1:] and not all(call.arguments.get("when") for call in reading.calls):
        return _unclear(found)
    return _calling(found, reading.calls, reading.question)


def _calling(found: Addressed, calls: Sequence[Match], question: str = "") -> Candidate:
    """Each call that can be for a person is made once for each."""
    steps: list[Match] = []
    for call in calls:
        is_personal = call.tool in {"tell_person", "send_list", "set_reminder"}
        people = found.people if is_personal else [""]
        steps += [edited(call, person=name) if name else call for name in people]
    move = Move(Plan(steps=tuple(steps)), question)
    return Candidate(Source.HOUSEHOLD, steps[0], move=move, meta={"tool": steps[0].tool})


def _unclear(found: Addressed) -> Candidate:
    return Candidate(Source.HOUSEHOLD, move=Move(text=translate("people-unclear", found.language)))
