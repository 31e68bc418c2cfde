"""Which questions only the stores may answer. The sentences are model-written."""

import random

import pytest

from agent_app.memory.wording import Scope, completed, names_in, question_in, statements_in

HOUSEHOLD = """
can Mia have Nutella?
can mia have nutella
Can Zoltan eat peanuts?
is it ok? Does Leo like olives?
when is grandma's birthday
whens grandmas birthday
When is Aunt Rosa's birthday?
what's Priyanka's shoe size
what's in the freezer
is there any bread left in the pantry?
where is the spare key
hey, where's the thermometer?
do you know where the passports are
I forgot where I parked
tell me about Mia
what's the wifi password
what is the code for the garage
what's the plumber's number
when is my dentist appointment
what time does the plumber come
which day does the paper bin go out
who has our tent at the moment
did I lock the back door?
have we paid the rent
I'm at the shop, do we have milk
what am I doing on Friday
how old is my daughter
is my son allergic to anything
why is Tom late
who is picking up Mia today
wer holt Leo ab
what's for dinner tonight
did the parcel arrive
how much did we spend on the holiday?
wo ist der Ersatzschlüssel?
wo ist der ersatzschlüssel
darf Mia Nutella essen?
Darf Zoltan Nüsse essen?
wann hat Oma Geburtstag
wann ist Omas Geburtstag?
was ist noch im Gefrierschrank
wie lautet das WLAN-Passwort?
wie ist die Nummer vom Kinderarzt
welche Schuhgröße hat Leo
wann kommt der Klempner
wo habe ich geparkt
haben wir noch Milch?
weißt du, wo mein Pass ist
wann ist mein Zahnarzttermin
mag meine Tochter Pilze
wogegen ist Mia allergisch
ist die Haustür abgeschlossen
""".strip().splitlines()

TALK = """
who wrote Faust
how do I boil an egg
what should I cook for my kids
what can I cook tonight with rice, eggs and peas?
what's a good present for my mum
how do I descale my kettle
why is my bread so dense
can my dog eat grapes
can dogs eat chocolate
can I freeze cooked rice
is it normal that my knee clicks
do I need a visa for Japan
when do I add the eggs?
who is Tom Hanks
who wrote Emma
where is the Mona Lisa
wer hat die Mona Lisa gemalt
how old is tom hanks
when was Albert Einstein born
when was the telephone invented
how does the fridge work
where is the Eiffel tower
where is the sahara
Where was he from?
what is the capital of Chile?
who is the father of Zeus
what is the atomic number of gold
when does the sun set in June
My son is doing volcanoes for homework. Which one buried Pompeii?
write a poem about my ladder
tell me a joke about my cat
can you write a card for grandma?
wer hat Faust geschrieben
wie koche ich ein Ei
was soll ich für meine Kinder kochen
was schenke ich meiner Mutter
wie kriege ich den Kalk aus dem Wasserkocher?
warum ist der Himmel blau
wo steht der Eiffelturm
wo stand die Berliner Mauer
wer war Thomas Mann
wer ist Angela Merkel
wie hoch ist die Zugspitze?
darf mein Hund Trauben fressen
wann wurde das Telefon erfunden
was ist die Hauptstadt von Peru
schreib ein Gedicht für Oma
""".strip().splitlines()


def is_own(text: str, *names: str) -> bool:
    asked = question_in(text, names)
    return asked is not None and asked.scope is Scope.HOUSEHOLD


def test_a_question_about_the_household_is_recognised() -> None:
    assert [] == [text for text in HOUSEHOLD if not is_own(text)]


def test_any_other_question_is_left_to_talk() -> None:
    assert [] == [text for text in TALK if is_own(text)]


def test_a_greeting_or_a_sign_changes_no_verdict() -> None:
    rng = random.Random(1)
    for text in HOUSEHOLD + TALK:
        opening, end = rng.choice(["hey ", "Okay, ", "Muster, "]), rng.choice(["", "?", " ?!"])
        assert is_own(text) == is_own(f"{opening}{text.rstrip('?')}{end}"), text


def test_any_text_can_be_read() -> None:
    rng, words = random.Random(2), [*" ".join(HOUSEHOLD + TALK).split(), "", "\n", "’s", "½", "("]
    for _ in range(300):
        one, other = (" ".join(rng.choices(words, k=rng.randrange(7))) for _ in range(2))
        question_in(completed(one, other, was_recalled=True), names_in([other]))
        assert all(each in one for each in statements_in(one))


def test_a_stored_name_makes_a_question_the_households() -> None:
    names = names_in(["the cat is called Waffles", "Paris is lovely", "Quirin mag keinen Fisch"])
    assert {"waffles", "quirin"} == names
    assert (False, True) == (is_own("how old is Waffles"), is_own("how old is Waffles", *names))


@pytest.mark.parametrize(
    ("before", "text", "whole"),
    [
        ("Mia is allergic to hazelnuts", "can she have Nutella?", "can Mia have Nutella?"),
        ("Oma kommt am Freitag", "wie alt ist sie?", "wie alt ist Oma?"),
        ("when is Mia's birthday", "and Leo's?", "when is Leo's birthday"),
        ("can Mia have Nutella", "what about peanuts?", "tell me about Mia peanuts?"),
        ("who painted the Water Lilies", "where was he from?", "where was he from?"),
    ],
)
def test_a_follow_up_keeps_its_person(before: str, text: str, whole: str) -> None:
    assert whole == completed(text, before, was_recalled=True)


@pytest.mark.parametrize(
    ("text", "statements"),
    [
        ("Mia is allergic to hazelnuts", ["Mia is allergic to hazelnuts"]),
        ("Dr. Okafor is our dentist. Is that a common name?", ["Dr. Okafor is our dentist."]),
        ("Oma hat am 3. Juni Geburtstag", ["Oma hat am 3. Juni Geburtstag"]),
        ("Write a story. Mia is a pirate.", []),
        ("imagine Mia is a pirate", []),
        ("is Mia allergic to nuts", []),
        ("übersetze: der Schlüssel liegt im Flur", []),
    ],
)
def test_only_a_statement_tells_something(text: str, statements: list[str]) -> None:
    assert statements == [*statements_in(text)]
