"""How good a model is, and how long it takes. Pure."""

import math
import re
from enum import StrEnum

from agent_app.llm.experts import Expert
from fleet.models.sizes import ANSWERS_FROM, PLANNER_TURN, TALK_START, TOOL_TURN, billions_in

# Muster's servers report progress once per batch, and hold back the start of a tool call.
_BATCH_TOKENS, _HELD_TOKENS = 64, 32
# By this factor, other work may slow a machine down.
_MARGIN = 3
# As in "smollm2:135m". "1M" in a name is the length of a context.
_MILLIONS = re.compile(r"(?<![a-z0-9.])(\d{2,3})m\b", re.IGNORECASE)


class Lane(StrEnum):
    TALK = "talk"
    ACTION = "action"


def size_of(expert: Expert) -> float:
    """A model's billions of parameters. A provider does not tell them, and counts as largest."""
    name = expert.model or ""
    by_millions = int(found[1]) / 1e3 if (found := _MILLIONS.search(name)) else None
    return billions_in(name) or expert.billions or by_millions or math.inf


def is_able(expert: Expert, lane: Lane) -> bool:
    """Whether a model can do a lane's work, unlike the stand-in."""
    if lane is Lane.TALK:
        return size_of(expert) >= ANSWERS_FROM
    return expert.plans or (expert.calls_tools and size_of(expert) >= ANSWERS_FROM)


def measured_wait(expert: Expert, lane: Lane) -> float | None:
    """The seconds of a warm turn until talk begins, or a call is complete; None if unmeasured."""
    action = PLANNER_TURN if expert.plans else TOOL_TURN
    return _seconds(expert, *(TALK_START if lane is Lane.TALK else action))


def longest_pause(expert: Expert) -> float | None:
    """The seconds for which a working server may send nothing; None if unmeasured."""
    return _seconds(expert, _MARGIN * _BATCH_TOKENS, _HELD_TOKENS)


def _seconds(expert: Expert, read: int, written: int) -> float | None:
    if not (expert.read_per_second and expert.tokens_per_second):
        return None
    return read / expert.read_per_second + written / expert.tokens_per_second
