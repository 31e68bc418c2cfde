"""The reader of what is meant for a person: a message, a list to send, or a reminder."""

from collections.abc import Sequence
from dataclasses import replace

from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.dialogue.moves import Move
from agent_app.conversation.dialogue.thread import LIFETIME
from agent_app.conversation.sentence import Sentence, once
from agent_app.household.addressing import EVERYONE, ME, Addressed, Wish, addressed
from agent_app.household.reading import LIST_TOOLS, Before, call_of
from agent_app.intents.results import Match, Plan, edited
from agent_app.reminders.people import Person, owner_of
from agent_app.reminders.reminder import announcement, for_chat, is_untrusted
from fleet.base.messages import translate


@once
async def read_people(sentence: Sentence) -> Candidate | None:
    people = sentence.sources.household.reminders.people
    is_for_a_room = sentence.command and sentence.command.tool == "tell_room"
    if people is None or is_for_a_room or not sentence.turn.caller.is_of_the_house:
        return None
    known = people.all()
    found = addressed(sentence.text, [each.name for each in known])
    if found and EVERYONE in found.people:
        found = _for_everyone(sentence, found, known)
    return await _candidate_of(sentence, found) if found else None


def _for_everyone(
    sentence: Sentence, found: Addressed, known: Sequence[Person]
) -> Addressed | None:
    """Expand "everyone" to all people but the speaker.

    None for a command to the fleet, such as "tell everyone on pc-1".
    """
    own = owner_of(sentence.turn.requester)
    others = {each.owner: each.name for each in known if each.owner != own}
    machine = sentence.sources.matcher.machine_in(sentence.text, sentence.site.machines)
    is_another_command = sentence.command and sentence.command.tool != "set_reminder"
    is_ours = others and not (is_another_command or machine)
    return replace(found, people=[*others.values()]) if is_ours else None


async def _candidate_of(sentence: Sentence, found: Addressed) -> Candidate | None:
    language = found.language
    match found.wish:
        case Wish.MESSAGE:
            return _calling(found, [call_of("tell_person", language, text=found.text)])
        case Wish.LIST:
            return _calling(found, [call_of("send_list", language, list=found.text)])
        case Wish.REMINDER:
            return await _reminding(sentence, found)
        case Wish.AGAIN:
            return _again(sentence, found)
        case Wish.INBOX:
            return await _inbox(sentence, language)
        case Wish.UNCLEAR:
            return _unclear(found)


def _again(sentence: Sentence, found: Addressed) -> Candidate | None:
    last = sentence.thread.last
    is_recent = last.steps and last.has_result and sentence.turn.said_at - last.at <= LIFETIME
    call = last.steps[-1] if is_recent else None
    if call and call.tool == "tell_person" and ME not in found.people:
        return _calling(found, [call_of(call.tool, found.language, text=call.arguments["text"])])
    if call and call.tool in {*LIST_TOOLS, "send_list"}:
        name = call.arguments.get("list")
        return _calling(found, [call_of("send_list", found.language, list=name)])
    return None if found.people == [ME] else _unclear(found)


async def _inbox(sentence: Sentence, language: str) -> Candidate:
    """The messages that the speaker has not dismissed."""
    turn, book = sentence.turn, sentence.sources.household.reminders
    own = await book.listing(turn.requester)
    found = [each for each in own if each.is_message]
    texts = [announcement(for_chat(each), book.now(), language) for each in found]
    move = Move(text="\n\n".join(texts) or translate("people-no-messages", language))
    return Candidate(Source.HOUSEHOLD, move=move, meta={"untrusted": any(map(is_untrusted, found))})


async def _reminding(sentence: Sentence, found: Addressed) -> Candidate | None:
    """Read a reminder for other people, parsing its time and text as for the speaker's own."""
    turn = sentence.turn
    reading = await sentence.sources.household.read(
        found.text, found.language, Before(), requester=turn.requester
    )
    if reading is None or all(call.tool != "set_reminder" for call in reading.calls):
        return None
    # One call for all of them, so that a question about the time is asked once.
    together = replace(found, people=[", ".join(found.people)])
    return _calling(together, reading.calls, reading.question)


def _calling(found: Addressed, calls: Sequence[Match], question: str = "") -> Candidate:
    """Make a candidate of the calls, repeating each personal call for every addressee."""
    steps: list[Match] = []
    for call in calls:
        is_personal = call.tool in {"tell_person", "send_list", "set_reminder"}
        people = found.people if is_personal else [""]
        steps += [edited(call, person=name) if name else call for name in people]
    move = Move(Plan(steps=tuple(steps)), question)
    return Candidate(Source.HOUSEHOLD, steps[0], move=move, meta={"tool": steps[0].tool})


def _unclear(found: Addressed) -> Candidate:
    return Candidate(Source.HOUSEHOLD, move=Move(text=translate("people-unclear", found.language)))
