"""Sentences that are meant for a person."""

import pytest

from agent_app.household.addressing import addressed
from agent_app.tools.people import in_parts

NAMES = ["anna", "anna lena", "ben", "jürgen", "owner"]
CASES = """
    tell Anna dinner is ready => message anna: dinner is ready
    Please tell Anna that dinner is ready. => message anna: dinner is ready
    can you tell Ben to feed the cat => message ben: feed the cat
    tell Anna that was great => message anna: that was great
    let Anna Lena know I'm late => message anna lena: I'm late
    tell Anna and Ben dinner's at 7 => message anna+ben: dinner's at 7
    tell the owner the printer is broken, restart it => message owner: the printer is broken, restart it
    send Anna a message saying where are you? => message anna: where are you?
    message for Ben: call Grandma => message ben: call Grandma
    tell Anna tomorrow is a holiday => message anna: tomorrow is a holiday
    tell Anna at 5 to feed the cat => reminder anna: remind me at 5 to feed the cat
    sag Anna, dass das Essen fertig ist => message anna: dass das Essen fertig ist
    Sag mal dem Juergen Bescheid, wir fahren los => message jürgen: wir fahren los
    kannst du Ben sagen, dass ich später komme => message ben: dass ich später komme
    richte Anna aus: Oma hat angerufen => message anna: Oma hat angerufen
    sag dem Besitzer, ich bin unterwegs => message owner: ich bin unterwegs
    sag Anna um 5, dass sie losmuss => reminder anna: erinnere mich um 5, dass sie losmuss
    send me the shopping list => list : the shopping list
    could you send the shopping list to my phone, please? => list : the shopping list
    send Ben and me the packing list => list ben+: the packing list
    schick mir bitte die Einkaufsliste aufs Handy => list : die Einkaufsliste
    kannst du Anna den Einkaufszettel schicken? => list anna: den Einkaufszettel
    remind Anna at 5 to call Ben => reminder anna: remind me at 5 to call Ben
    tomorrow at 8 remind Anna and Ben about the bins => reminder anna+ben: tomorrow at 8 remind me about the bins
    set a reminder for Anna at 5 to go => reminder anna: set a reminder at 5 to go
    erinnere Anna um 5 an den Müll => reminder anna: erinnere mich um 5 an den Müll
    kannst du Ben morgen an Sport erinnern => reminder ben: kannst du mich morgen an Sport erinnern
    ask Anna if she wants pizza => message anna: if she wants pizza
    frag Ben mal, ob er mitisst => message ben: ob er mitisst
    tell everyone dinner is ready => message :: dinner is ready
    sag allen, dass wir essen => message :: dass wir essen
    erinnere alle um 5 ans Packen => reminder :: erinnere mich um 5 ans Packen
    wake Anna at 7 => reminder anna: wake me at 7
    weck Ben morgen um 7 => reminder ben: weck mich morgen um 7
    and tell Ben too => again ben:
    send it to me => again :
    schick sie mir aufs Handy => again :
    sag das auch Anna => again anna:
    any messages for me? => inbox :
    hab ich Nachrichten? => inbox :
    tell Anna we eat and remind her at 8 to wash => unclear anna:
    erinnere alle zwei Stunden ans Trinken =>
    wake me at 6 to wake Anna =>
    tell Anna => unclear anna:
    sag Anna Bescheid => unclear anna:
    tell Anna and Tom to come => unclear anna:
    remind Anna and Tom at 5 to come => unclear anna:
    tell Anna I'm late and set a timer for 5 minutes => unclear anna:
    remind me at 4 to cook and remind Anna at 5 to eat => unclear anna:
    remind me at 5 to remind Anna about the bins =>
    remind me to tell Anna about the party =>
    set a reminder for Anna's birthday on Friday =>
    tell Anna's mother we are late =>
    don't tell Anna about the present =>
    tell me about Anna =>
    tell Tom dinner is ready =>
    tell Benjamin hello =>
    send me the logs of pc-1 =>
    schreib Anna Geschenk auf die Liste =>
    sag mir die Uhrzeit =>
"""  # noqa: E501 - a table


@pytest.mark.parametrize("case", CASES.strip().splitlines())
def test_a_sentence_is_read(case: str) -> None:
    said, _, expected = case.partition("=>")
    found = addressed(said, NAMES)
    read = f"{found.wish.name.lower()} {'+'.join(found.people)}: {found.text}" if found else ""
    assert expected.strip() == read.strip()


def test_a_long_list_is_sent_in_parts_without_losing_an_item() -> None:
    items = [f"item number {number}" for number in range(60)]
    parts = in_parts("List", items)
    assert (3, True) == (len(parts), all(len(part) <= 400 for part in parts))
    assert items == [each for part in parts for each in part.removeprefix("List: ").split(", ")]
