"""Dialogue acts: how a turn relates to the last request. `examples/` teaches the classifier."""

from enum import StrEnum
from pathlib import Path

from agent_app.intents.formats import Strict, read_file
from fleet.messages import fold


class Act(StrEnum):
    WITHDRAW = "withdraw"
    UNDO = "undo"
    INSTEAD = "instead"
    ALSO = "also"
    WITHOUT = "without"
    COMPARE = "compare"
    KEEP = "keep"
    OTHER = "other"


class _File(Strict):
    acts: dict[Act, str]


def act_examples() -> list[tuple[str, str]]:
    """The (masked text, act) pairs of all languages."""
    paths = sorted(Path(__file__).with_name("examples").glob("*.yaml"))
    return [
        (fold(text.strip()), act.value)
        for path in paths
        for act, texts in read_file(path, _File).acts.items()
        for text in texts.split("|")
    ]
