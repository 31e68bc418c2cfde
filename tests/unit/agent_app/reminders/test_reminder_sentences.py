"""Sentences about timers and reminders, without a model. Model-written and model-labelled."""

import pytest

from agent_app.reminders.questions import Question
from agent_app.reminders.reminder import Reminder
from agent_app.reminders.request import split, timer_name
from tests.support.household_reader import call_in

# A question mark stands for words that are asked about.
REMINDERS = """
    ok remind me in 9 minutes | in 9 minutes |
    Remind me at 5pm to call Mum. | at 5pm | call Mum
    and remind me to call mum at five please | at five | call mum
    remind me tomorrow to call mum at five | tomorrow at five | call mum
    remind me at ten to two to leave | at ten to two | leave
    remind me to take bus 42 at 7 | at 7 | take bus 42
    remind me to buy eggs and milk in two hours | in two hours | buy eggs and milk
    remind me to restart lab-1 tonight at 8 | tonight at 8 | restart lab-1
    remind me to water the roses tomorrow at 8 at home | tomorrow at 8 | water the roses at home
    remind me tomorrow at 9 to book for Friday at 7 | tomorrow at 9 | book for Friday at 7
    in 20 minutes remind me to take the cake out | in 20 minutes | take the cake out
    set a reminder for tomorrow at 9 to call the bank | for tomorrow at 9 | call the bank
    create a reminder for Friday at 9 pm: call Jo | for Friday at 9 pm | call Jo
    don't let me forget to call Bob at 6 | at 6 | call Bob
    remind me about movie night on Friday at 8 pm | on Friday at 8 pm | movie night
    remind me to call Jo tomorrow evening at 6 | tomorrow evening at 6 | call Jo
    remind me not to eat at 5 | at 5 | not to eat
    wake me up at half six | at half six |
    remind me to check room 12 | | check room 12
    remind me to book a table for Friday at 7 | ? | book a table for Friday at 7
    remind me to cook on Christmas Eve at 9 | on Christmas Eve at 9 | cook
    remind me to pay every other Tuesday at 7 | every other Tuesday at 7 | pay
    remind me to eat at 5 or 6 | at 5? | eat or 6
    remind me at 8 if it rains to pack | at 8? | if it rains to pack
    remind me at 8 unless it rains to row | at 8 unless it rains | row
    remind me at 8 not to talk to Jo | at 8 | not to talk to Jo
    remind me later to row | | row
    remind me at 5 pm EST to eat | at 5 pm EST | eat
    remind me when I get home to feed the cat | when I get home | feed the cat
    bitte erinnere mich in einer Viertelstunde an den Tee | in einer Viertelstunde | an den Tee
    erinnere mich morgen um 18:30 Uhr daran, Oma anzurufen | morgen um 18:30 Uhr | Oma anzurufen
    erinnere mich daran morgen um acht Brot zu kaufen | morgen um acht | Brot zu kaufen
    erinnere mich in einer Stunde einen Kuchen zu backen | in einer Stunde | einen Kuchen zu backen
    und erinnere mich morgen an den Müll um 8 | morgen um 8 | an den Müll
    kannst du mich um halb acht an die Tabletten erinnern | um halb acht | an die Tabletten
    erinnere mich jeden zweiten Montag um 8 an die Tonne | jeden zweiten Montag um 8 | an die Tonne
    kannst du mich um 9 daran erinnern Jo anzurufen | um 9 | Jo anzurufen
    erinnere mich täglich um 8 an Jo, aber nur bis Freitag | täglich um 8 aber nur bis Freitag | Jo
    erinnere mich täglich um 8 an Jod, aber erst ab Montag | täglich um 8 aber erst ab Montag | Jod
    remind me daily at 8 to row, but only until Friday | daily at 8 but only until Friday | row
    remind me daily at 8 to row, but only for 5 days | daily at 8 but only for 5 days | row
    weck mich morgen um halb sieben | morgen um halb sieben |"""
TIMERS = """
    set a timer for ten minutes | ten minutes |
    oh and set a pasta timer for 9 minutes | 9 minutes | pasta
    start a timer for half an hour | half an hour |
    10 minute timer | 10 minute |
    set a 10-minute timer for the eggs | 10-minute | eggs
    start a timer called tea for three and a half minutes | three and a half minutes | tea
    set a timer | |
    Set a timer for 10 minutes? | 10 minutes |
    bitte Timer anderthalb Stunden | anderthalb Stunden |
    stell einen Eiertimer auf sieben Minuten | sieben Minuten | Eier
    kannst du einen Timer für 5 Minuten stellen | 5 Minuten |"""
OTHERS = {
    "list_reminders": """How long is left on the timer? | what reminders do I have | list my timers
        what's my next reminder | wie lange läuft der Timer noch | welche Erinnerungen habe ich""",
    "change_reminder": """move the dentist reminder to Friday | add 5 minutes to the tea timer
        snooze | remind me again in 10 minutes | verlängere den Timer um fünf Minuten""",
    "cancel_reminder": """stop the timer | cancel all timers and reminders | turn off the alarm
        cancel my reminder to call mum | Timer stoppen | lösche die Erinnerung an den Zahnarzt
        forget about the pasta timer | vergiss den Eiertimer | could you stop the timer?""",
    "other": """remind me what a VLAN is | remind me of the capital of Peru | what is a timer
        remind me which computers are in the office group | stop fstrim.timer on lab-1
        list the systemd timers | show timers on lab-1 | don't set a timer for 5 minutes
        how do I set a timer for 5 minutes | wake lab-1 at seven | wake me
        stop the alarm for lab-1 | stop muting nginx alarm
        should I set a timer for 10 minutes? | is a timer for 10 minutes?
        remind me, is lab-1 on? | kannst du dich an gestern erinnern
        remind me, does the backup run at 3 am? | delete all reminders? | Timer aus?
        Anna started a timer for 5 minutes | war der Wecker aus | wer hat Timer auf 5 Minuten
        forget the code for the alarm | vergiss den Code für den Alarm | silence the disk alarm""",
}


def rows(table: str) -> list[list[str]]:
    return [[*map(str.strip, line.split("|"))] for line in table.strip().splitlines()]


@pytest.mark.parametrize(("said", "when", "text"), rows(REMINDERS))
def test_a_reminders_time_is_taken_whole(said: str, when: str, text: str) -> None:
    found = call_in(said)
    assert found is not None
    request = split(found.arguments.get("text", ""), found.arguments.get("when", ""))
    asked = "?" if request.unused else ""
    assert ("set_reminder", when, text) == (found.tool, request.when + asked, request.text)


@pytest.mark.parametrize(("said", "length", "name"), rows(TIMERS))
def test_a_timer_has_a_length_and_a_name(said: str, length: str, name: str):
    found = call_in(said)
    assert found is not None
    parts = found.arguments.get("duration", ""), timer_name(found.arguments.get("name", ""))
    assert ("set_timer", length, name) == (found.tool, *parts)


@pytest.mark.parametrize("tool", OTHERS)
def test_other_sentences_reach_their_tool(tool: str) -> None:
    found = {
        said: getattr(call_in(said), "tool", None) or ""
        for row in rows(OTHERS[tool])
        for said in row
    }
    own = {said: t if "reminder" in t or "timer" in t else "other" for said, t in found.items()}
    assert dict.fromkeys(found, tool) == own


@pytest.mark.parametrize("answer", ["die mit der Werkstatt", "the one with the Werkstatt"])
def test_an_answer_picks_a_reminder_by_a_word_of_its_text(answer: str) -> None:
    own = {"kind": "reminder", "owner": "", "conversation": "main", "language": "de"}
    texts = enumerate(["an den Arzt", "an die Werkstatt"])
    choices = tuple(Reminder.model_validate(own | {"id": at, "text": text}) for at, text in texts)
    question = Question(tool="cancel_reminder", arguments={}, asks="which", choices=choices)
    assert {"which": "Werkstatt"} == question.answer_in(answer)
