"""Short corrections of a fact. The sentences are model-written."""

import pytest

from agent_app.memory.amendments import amended, dictated

PLUMBER = "the plumber comes on Monday at 10"
KLEMPNER = "der Klempner am Montag um 10 Uhr kommt"
LADDER = "the ladder is in the garage"
TEA = "my favourite tea is peppermint"


@pytest.mark.parametrize(
    ("fact", "said", "expected"),
    [
        (PLUMBER, "no, he comes on Tuesday", "the plumber comes on Tuesday at 10"),
        (PLUMBER, "Actually it’s Friday.", "the plumber comes on Friday at 10"),
        (PLUMBER, "nein, am Dienstag", "the plumber comes on Tuesday at 10"),
        (PLUMBER, "sorry, at half past two", "the plumber comes on Monday at half past two"),
        (PLUMBER, "make that 11", "the plumber comes on Monday at 11"),
        (PLUMBER, "no, tomorrow at 9:30", "the plumber comes tomorrow at 9:30"),
        (PLUMBER, "Tuesday, not Monday", "the plumber comes on Tuesday at 10"),
        (PLUMBER, "no, not on Monday, on Friday", "the plumber comes on Friday at 10"),
        (PLUMBER, "the roofer, not the plumber", "the roofer comes on Monday at 10"),
        (PLUMBER, "no, the plumber comes on Friday", "the plumber comes on Friday at 10"),
        ("the vet is on Monday", "sorry, at 3pm", "the vet is on Monday at 3pm"),
        ("the vet is at 2pm", "no, at 4", "the vet is at 4pm"),
        (KLEMPNER, "nein, am Dienstag", "der Klempner am Dienstag um 10 Uhr kommt"),
        (KLEMPNER, "nee, er kommt erst um halb elf", "der Klempner am Montag um halb elf kommt"),
        (KLEMPNER, "nicht Montag, sondern Freitag", "der Klempner am Freitag um 10 Uhr kommt"),
        ("Oma hat am 3. Juni Geburtstag", "nein, am 4. Juli", "Oma hat am 4. Juli Geburtstag"),
        ("Tom's birthday is on 12 March", "no, 13", "Tom's birthday is on 13 March"),
        ("the bike lock code is 4711", "sorry, 4712", "the bike lock code is 4712"),
        ("lab-1 is in the cellar", "no, lab-2", "lab-2 is in the cellar"),
        ("the blue bin is for paper", "no, the green bin", "the green bin is for paper"),
        (LADDER, "no, it's behind the shed", "the ladder is behind the shed"),
        (LADDER, "I meant the shed", "the ladder is in the shed"),
        ("die Leiter in der Garage steht", "nein, im Keller", "die Leiter im Keller steht"),
        (TEA, "actually it's Earl Grey tea", "my favourite tea is Earl Grey tea"),
        ("the cat is called Pepper", "sorry, it's called Salt", "the cat is called Salt"),
        ("the code is Winter26!", "no, it's Sommer27!", "the code is Sommer27!"),
        ("the code is Winter26!", "no, it's Winter26", "the code is Winter26"),
        (f"{PLUMBER}.", "no, on Friday!", "the plumber comes on Friday at 10."),
        (TEA, "I meant rooibos", "my favourite tea is rooibos"),
        ("my son hates mushrooms", "no, he hates olives", "my son hates olives"),
        ("mein Sohn Pilze hasst", "nein, er hasst Oliven", "mein Sohn Oliven hasst"),
    ],
)
def test_a_correction_changes_its_part_and_keeps_the_rest(fact, said, expected) -> None:
    assert expected == amended(fact, said)


@pytest.mark.parametrize(
    ("fact", "said"),
    [
        ("the key is with Ann", "not with Ann, she moved away"),
        ("the key is with Ann", "it is not with Ann, never mind"),
        ("Leo hates olives", "not olives, forget that"),
        ("der Schlüssel bei Ann im Flur liegt", "er ist nicht mehr bei Ann, vergiss das bitte"),
    ],
)
def test_a_reason_or_an_order_takes_no_values_place(fact, said) -> None:
    assert amended(fact, said) is None


@pytest.mark.parametrize("fact", [PLUMBER, KLEMPNER, LADDER, TEA, "lab-1 is in the cellar"])
@pytest.mark.parametrize(
    "said",
    [
        "no thanks",
        "no, wait",
        "actually it's fine",
        "no, that's not right",
        "no, that's all",
        "nein, das ist egal",
        "no, restart lab-2",
        "actually, remind me on Tuesday",
        "no, the dentist is on Friday",
        "no, the dog barks",
        "sorry, the saw is in the shed",
        "no, he doesn't come on Monday",
        "actually, tell me a joke",
        "wait a minute",
        "no, in a minute",
    ],
)
def test_another_remark_changes_nothing(fact: str, said: str) -> None:
    assert amended(fact, said) is None


def test_one_of_two_days_is_not_guessed() -> None:
    assert amended("we are away from Monday to Friday", "no, Tuesday") is None


@pytest.mark.parametrize(
    ("said", "fact"),
    [
        ("the bins go out on Tuesdays, please remember that", "the bins go out on Tuesdays"),
        ("My son hates mushrooms. Remember that!", "My son hates mushrooms"),
        ("I am allergic to penicillin remember that", "I am allergic to penicillin"),
        ("Oma mag keinen Fisch, merk dir das bitte", "Oma mag keinen Fisch"),
        ("the password is Sommer27! Remember that", "the password is Sommer27!"),
        ("the password is Sommer27#, remember that", "the password is Sommer27#"),
        (f"remember that {'the way is long, ' * 30}so far!", f"{'the way is long, ' * 30}so far!"),
        ("we went to Rome, remember that?", None),
        ("I really can't remember that", None),
        ("how will my son remember that", None),
        ("ok, remember that", None),
    ],
)
def test_a_request_at_the_end_stores_what_precedes_it(said: str, fact: str | None) -> None:
    assert fact == dictated(said)
