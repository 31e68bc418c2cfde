"""Which machines are on, in words."""

import pytest

from agent_app.tools.machines.ssh_reach import awake_text


@pytest.mark.parametrize(
    ("on", "off", "new", "english", "german"),
    [
        (["a", "b"], [], [], "Yes, all 2 are on.", "Ja, alle 2 sind an."),
        (["a"], [], [], "a is on.", "a ist an."),
        (
            ["a"],
            ["b"],
            [],
            "1 of 2 are on. b does not answer: probably off, or without network.",
            "1 von 2 sind an. b antwortet nicht: wohl aus oder ohne Netz.",
        ),
        (["a"], [], ["n"], "a is on. n has not joined yet.", "a ist an. n ist noch nicht dabei."),
        (
            [],
            [],
            [],
            "There is no computer yet. Say “add my new PC”.",
            "Es gibt noch keinen Computer. Sag „füge meinen neuen PC hinzu“.",
        ),
    ],
)
def test_which_machines_are_on(
    on: list[str], off: list[str], new: list[str], english: str, german: str
) -> None:
    assert english == awake_text(on, off, new)
    assert german == awake_text(on, off, new, "de")
