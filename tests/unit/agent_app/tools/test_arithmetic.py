"""The calculator."""

import asyncio
import random
from contextlib import suppress

import pytest

from agent_app.conversation.turns import Turn
from agent_app.errors import ToolRefused
from agent_app.tools.arithmetic import calculate, evaluate, expression_in


def answer(expression: str, language: str = "en") -> str:
    caller = Turn("main", "", "local", language=language).caller
    return asyncio.run(calculate.run({"expression": expression}, caller)).text


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ("0.1 + 0.2", "0.1 + 0.2 = 0.3"),
        ("45/1000*24*365*0.30", "45/1000×24×365×0.30 = 118.26"),
        ("2^100", f"2^100 = {2**100}"),
        ("-2/3", "-2/3 ≈ -0.6666667"),
        ("5 - 5", "5 - 5 = 0"),
    ],
)
def test_a_result_is_exact_or_marked_as_rounded(expression: str, expected: str) -> None:
    assert expected == answer(expression)


@pytest.mark.parametrize("text", ["1/0", "0^-1", "9^9^9", "(-1)^0.5", "abs(1)", "1,5", "...", ""])
def test_what_has_no_result_is_refused(text: str) -> None:
    with pytest.raises(ToolRefused, match="cannot calculate"):
        evaluate(text)


def test_numbers_are_read_in_the_owners_language() -> None:
    assert ["1500 * 2", "1.500 * 2"] == [expression_in("1,500 x 2?", each) for each in ("en", "de")]
    assert expression_in("1,5 * 2", "en") is None


@pytest.mark.parametrize("text", ["2", "2026-12-31", "1-3", "10.0.0.0/24", "31/12/26", "lab 1+2"])
def test_choices_dates_and_networks_are_no_calculations(text: str) -> None:
    assert expression_in(text) is None


def test_random_input_gives_a_result_or_a_refusal() -> None:
    dice = random.Random(75)
    for _ in range(500):
        a, b, c = (dice.randint(-(10**9), 10**9) for _ in range(3))
        assert a * (b - c) + a == evaluate(f"{a} × ({b} - {c}) + {a}")
        with suppress(ToolRefused):
            assert answer("".join(dice.choices("0129.,+-*/^() ", k=dice.randint(1, 7))))
