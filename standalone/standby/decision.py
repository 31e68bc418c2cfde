"""When a standby takes over, and when a control node that is cut off stops acting. Pure.

The control node stops after half of the silence that its standby waits for. Both measure from their
last contact or their own start, never by the wall clock.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Literal

Verdict = Literal["following", "waiting", "planned", "by_hand", "take_over"]
"""`following`: the control node answers. `waiting`: it has not been silent for long enough.
`planned`: it is off on purpose. `by_hand`: it seems dead, but only its owner can be sure."""
Licence = Literal["granted", "withdrawn", "no_majority"]
"""What a majority of Consul's servers says: whether the standby's copy is the latest."""


@dataclass(frozen=True)
class Look:
    """What a standby observes. `silence` is the seconds since any sign of life or its own start.

    `is_followed`: Muster kept sending heartbeats for as long as its PC was reachable. `has_router`:
    the standby reaches the household's network, not only the other servers.
    """

    silence: float
    patience: float
    is_answering: bool = False
    is_planned: bool = False
    is_followed: bool = True
    has_router: bool = True
    licence: Licence = "no_majority"


def verdict(look: Look) -> Verdict:
    if look.is_answering:
        return "following"
    if look.is_planned:
        return "planned"
    if look.silence < look.patience:
        return "waiting"
    is_sure = look.licence == "granted" and look.is_followed and look.has_router
    return "take_over" if is_sure else "by_hand"


def must_give_way(
    *, silence: float, patience: float, may_be_licensed: bool, is_alone: bool
) -> bool:
    """Whether a control node stops acting. `is_alone`: it reaches neither router nor majority.

    One that still reaches its router goes on, since the other PCs are probably off.
    """
    return may_be_licensed and is_alone and silence >= patience / 2
