"""The dialogue's word classes, and the pure functions that use them."""

import pytest
import yaml

from agent_app.conversation.dialogue import nicknames
from agent_app.conversation.dialogue.clauses import Clauses, in_order
from agent_app.conversation.dialogue.words import languages, pattern
from agent_app.intents.selections import Site
from standalone.base.product import PRODUCT

SITE = Site(machines=("lab-1", "lab-2"))


def test_each_language_has_the_same_classes_and_forms() -> None:
    folder = PRODUCT / "agent_app/conversation/dialogue/words"
    files = {code: yaml.safe_load((folder / f"{code}.yaml").read_bytes()) for code in languages()}
    for code, file in files.items():
        assert {part: file[part].keys() for part in file} == {
            part: names.keys() for part, names in files["en"].items()
        }
        assert [] == [name for name in file["classes"] if pattern(f"<{name}>", code).match("")]


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("update lab-1 and lab-2, then wake it", ["update lab-1 and lab-2", "wake it"]),
        ('run "a, b and c" on lab-1', ['run "a, b and c" on lab-1']),
        ("Erst aufwecken und danach neu starten.", ["aufwecken", "neu starten"]),
    ],
)
def test_clauses_keep_lists_of_machines_and_quotes_whole(text: str, parts: list[str]) -> None:
    clauses = Clauses.of(text, SITE)
    assert parts == [clauses.part(at, at + 1) for at in range(len(clauses))]


def test_before_and_after_give_the_order() -> None:
    assert "drain lab-1; stop it" == in_order("drain lab-1 before stopping it")
    assert "drain lab-1; stop it" == in_order("stop it after you drain lab-1")


@pytest.mark.parametrize(
    ("fact", "said", "expected"),
    [
        ("lab-1 is the old Dell under the desk", "wake the Dell", "wake lab-1"),
        ("lab-1 is the old Dell under the desk", "wake the one under the desk", "wake lab-1"),
        ("lab-1 is the old Dell under the desk", "move the desk", "move the desk"),
        ("lab-2 der alte Turm ist", "weck den alten Turm auf", "weck lab-2 auf"),
        ("the printer is next to lab-1", "restart the printer", "restart the printer"),
    ],
)
def test_only_what_a_machine_is_called_names_it(fact: str, said: str, expected: str) -> None:
    sources = [nicknames.remembered([fact], SITE.machines)]
    found = nicknames.nicknames(said, sources, SITE.machines)
    assert (expected, None) == nicknames.with_names(said, found)
