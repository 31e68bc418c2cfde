"""Which answers repeat themselves without end: a table of both kinds, made from fixed seeds."""

import random
import time
from collections.abc import Callable

import pytest

from agent_app.llm.repetition import before_repetition

WORDS = [
    "machine",
    "disk",
    "network",
    "power",
    "supply",
    "update",
    "kernel",
    "module",
    "window",
    "river",
    "copper",
    "lamp",
    "garden",
    "answer",
    "question",
    "morning",
    "little",
    "quiet",
    "because",
    "between",
    "nothing",
    "always",
    "carry",
    "build",
    "open",
    "write",
    "green",
    "heavy",
    "paper",
    "letter",
    "market",
    "simple",
    "yellow",
    "travel",
    "winter",
    "number",
    "system",
    "memory",
    "router",
    "cable",
    "printer",
]
STEP = 40
"""How many characters come at once: the place where it ends must not depend on it."""

SEEDS = 8

Make = Callable[[random.Random], str]


def sentence(dice: random.Random, shortest: int = 5, longest: int = 14) -> str:
    words = dice.choices(WORDS, k=dice.randint(shortest, longest))
    return " ".join(words).capitalize() + dice.choice(".!?")


def prose(dice: random.Random, sentences: int = 12) -> str:
    return " ".join(sentence(dice) for _ in range(sentences))


def heard(text: str) -> int | None:
    """What the guard says while an answer comes in piece by piece."""
    for end in range(STEP, len(text) + STEP, STEP):
        found = before_repetition(text[:end])
        if found is not None:
            return found
    return None


def table(dice: random.Random) -> str:
    rows = [
        f"| lab-{n} | {dice.choice(('ready', 'failed'))} | {dice.randint(0, 3)} |"
        for n in range(30)
    ]
    return "\n".join(["| name | state | runs |", "|------|-------|------|", *rows])


def empty_table(dice: random.Random) -> str:
    return "| a | b | c |\n|---|---|---|\n" + "| yes | no | |\n" * dice.randint(5, 12)


def code(dice: random.Random) -> str:
    names = dice.sample(WORDS, 12)
    body = "\n".join(f"    if {name} is None:\n        return None" for name in names)
    zeros = "    [0, 0, 0, 0, 0, 0, 0, 0],\n" * 8
    return f"Like this:\n```python\ndef check(x):\n{body}\n\nBOARD = [\n{zeros}]\n```\nThat is all."


def poem(dice: random.Random) -> str:
    refrain = "\n".join(sentence(dice) for _ in range(2))
    verses = ["\n".join(sentence(dice) for _ in range(4)) for _ in range(6)]
    return "\n\n".join(f"{verse}\n{refrain}" for verse in verses)


def song(dice: random.Random) -> str:
    return f"{sentence(dice)}\n{'la ' * 12}\n{sentence(dice)}\n{'na ' * 16}hey!\n{sentence(dice)}"


def log_lines(dice: random.Random) -> str:
    lines = [
        f"12:{n // 60:02}:{n % 60:02} sshd[{dice.randint(900, 999)}]: Connection closed"
        for n in range(35)
    ]
    return "The log says:\n" + "\n".join(lines) + "\nNothing else."


def same_log_lines(dice: random.Random) -> str:
    return "It says:\n" + "usb 1-2: reset high-speed device\n" * dice.randint(3, 9) + prose(dice, 2)


def machines(dice: random.Random) -> str:
    return "\n".join(f"- node-{n} has {dice.randint(1, 64)} GB of memory." for n in range(1, 36))


def counting(dice: random.Random) -> str:
    return dice.choice((" ", ", ", "\n")).join(str(n) for n in range(1, 101))


def rules(dice: random.Random) -> str:
    return f"Title\n{'=' * 78}\n{prose(dice, 3)}\n{'-' * 120}\n{prose(dice, 3)}"


def steps(dice: random.Random) -> str:
    return "\n".join(f"{n}. {sentence(dice)}" for n in range(1, 25))


HONEST: list[Make] = [
    prose,
    table,
    empty_table,
    code,
    poem,
    song,
    log_lines,
    same_log_lines,
    machines,
    counting,
    rules,
    steps,
]


def same_sentence(dice: random.Random) -> str:
    return f"{sentence(dice)} " * 30


def same_words(dice: random.Random) -> str:
    return f"{' '.join(dice.choices(WORDS, k=dice.randint(1, 4)))} " * 60


def same_step(dice: random.Random) -> str:
    text = sentence(dice)
    return "\n".join(f"{n}. {text}" for n in range(1, 40))


def same_paragraph(dice: random.Random) -> str:
    return f"{prose(dice, dice.randint(3, 6))}\n\n" * 8


def same_line(dice: random.Random) -> str:
    return f"- {sentence(dice)[:-1]}\n" * 30


def taking_turns(dice: random.Random) -> str:
    three = [sentence(dice) for _ in range(3)]
    return " ".join(three + [dice.choice(three) for _ in range(40)])


def counting_on(dice: random.Random) -> str:
    return "\n".join(str(n) for n in range(1, 600))


def year_by_year(dice: random.Random) -> str:
    text = sentence(dice, 8)
    return " ".join(f"In {year}, {text}" for year in range(1950, 2020))


LOOPS: list[Make] = [
    same_sentence,
    same_words,
    same_step,
    same_paragraph,
    same_line,
    taking_turns,
    counting_on,
    year_by_year,
]


@pytest.mark.parametrize("make", HONEST)
def test_honest_texts_are_never_cut(make: Make) -> None:
    """At no moment of an honest answer does it look like a loop."""
    for seed in range(SEEDS):
        text = make(random.Random(seed))
        assert heard(text) is None, text


@pytest.mark.parametrize("make", LOOPS)
def test_a_loop_is_ended_and_what_was_new_is_kept(make: Make) -> None:
    """It is found before all is said; what came before it and its first round are kept."""
    for seed in range(SEEDS):
        dice = random.Random(seed)
        before = prose(dice, 2)
        loop = make(dice)
        text = f"{before}\n\n{loop}"
        kept = heard(text)
        assert kept is not None, text
        assert len(before) <= kept < len(text)
        assert text[:kept].startswith(before)


def test_the_first_round_ends_with_its_sentence() -> None:
    """What is kept reads as if the model had stopped there."""
    text = "Sure. I am here to help. " + "I can look at the disk. " * 9
    assert "Sure. I am here to help. I can look at the disk." == text[: heard(text)]
    text = "Steps:\n" + "".join(f"{n}. Check the power supply.\n" for n in range(1, 14))
    assert "Steps:\n1. Check the power supply." == text[: heard(text)]


def test_looking_takes_no_time() -> None:
    """A look at a long answer costs far less than a token."""
    text = prose(random.Random(1), 200)
    began = time.process_time()
    for _ in range(20):
        before_repetition(text)
    assert (time.process_time() - began) / 20 < 0.02
