"""Detect clock skew between the cluster's machines. Pure.

Certificates, tokens and logs depend on correct clocks.
"""

from collections.abc import Mapping

from fleet.base.durations import duration
from fleet.cluster.status import Finding

TOLERATED_SECONDS = 60.0


def wrong(ahead: Mapping[str, float]) -> list[str]:
    """The machines with a wrong clock, given each one's offset from this host in seconds.

    If several machines agree with each other but not with this host, this host's clock is wrong.
    """
    off = [name for name, seconds in ahead.items() if abs(seconds) > TOLERATED_SECONDS]
    return [] if _is_own_fault(ahead) else off


def findings(ahead: Mapping[str, float]) -> list[Finding]:
    """A finding with a remedy for each wrong clock."""
    if _is_own_fault(ahead):
        told = _difference(-min(ahead.values(), key=abs))
        text = f"The clock of Muster's own host is {told} the cluster's. Let a time server set it."
        return [Finding(topic="clock", where="cluster", text=text)]
    return [
        Finding(
            topic="clock",
            where=name,
            text=f"The clock of {name} is {_difference(ahead[name])} this host's, and could not be "
            "set. See that it reaches a time server: timedatectl timesync-status",
        )
        for name in wrong(ahead)
    ]


def _is_own_fault(ahead: Mapping[str, float]) -> bool:
    seconds = ahead.values()
    return (
        len(seconds) > 1
        and min(map(abs, seconds)) > TOLERATED_SECONDS
        and max(seconds) - min(seconds) <= TOLERATED_SECONDS
    )


def _difference(seconds: float) -> str:
    where = "ahead of" if seconds > 0 else "behind"
    return f"{duration(abs(seconds))} {where}"
