"""The talk lane's fixed prompt, and the keywords with which a model leaves that lane."""

import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from agent_app.conversation.household import KEYWORDS
from agent_app.conversation.prompts import FixedPrompt
from agent_app.conversation.turns import Turn
from agent_app.intents.formats import read_file

OWN_COMPUTERS, ANY_ACTION = "SERVER", "ACTION"
# The answers with which a model asks for the action lane. Each is one token. With a single keyword
# for all subjects, a 3B hands over most plain talk too.
_KEYWORDS = (*dict.fromkeys(KEYWORDS.values()), OWN_COMPUTERS)
_HAND_OVER = re.compile(rf"(?:{'|'.join(_KEYWORDS)})\b")
# SmolLM3 tends to guess a number, and to take any device for one of the owner's computers.
_BIASES = {"NUMBER": 1.5, OWN_COMPUTERS: -1.0}
_BARRED = dict.fromkeys(_KEYWORDS, -100.0)

_PROMPT = read_file(Path(__file__).with_suffix(".yaml"), FixedPrompt)
TALK_PROMPT, TALK_PREFIX = _PROMPT.instruction, tuple(_PROMPT.prefix)


@dataclass(frozen=True)
class Talk:
    """The decision to let a model answer freely.

    It `is_final` if the action lane has had the turn already, or has nothing to add.
    """

    from_manual: bool = False
    stands_alone: bool = False
    is_final: bool = False


def is_hand_over(answer: str) -> bool | None:
    """Whether an answer that begins like this hands the turn over; None if it is too short."""
    start = answer.lstrip(' \n*["')
    if _HAND_OVER.match(start):
        return True
    return None if any(each.startswith(start) for each in _KEYWORDS) else False


def keyword_in(answer: str) -> str:
    """The keyword of a hand-over; ANY_ACTION for a claim, which has none."""
    found = _HAND_OVER.search(answer)
    return found[0] if found else ANY_ACTION


def talk_options(turn: Turn) -> dict[str, Any]:
    """A talk request's further fields. Sampling makes a small model's facts worse."""
    biases = _BIASES if turn.may_hand_over else _BARRED
    return {"temperature": 0, "logit_bias": [[*each] for each in biases.items()]}
