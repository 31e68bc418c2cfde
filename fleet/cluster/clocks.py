"""Whether the clocks of a cluster's machines agree. Pure.

Certificates, tokens and logs mean something only where they do.
"""

from collections.abc import Mapping

from fleet.cluster.status import Finding

TOLERATED_SECONDS = 60.0
_MINUTE, _HOUR, _DAY = 60, 3600, 86400


def wrong(ahead: Mapping[str, float]) -> list[str]:
    """The machines whose clocks are wrong, by the seconds that each is ahead of this host's.

    Where several agree with each other and not with this host, it is this host's clock that is.
    """
    off = [name for name, seconds in ahead.items() if abs(seconds) > TOLERATED_SECONDS]
    return [] if _is_own_fault(ahead) else off


def findings(ahead: Mapping[str, float]) -> list[Finding]:
    """What is wrong, and what to do about it."""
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
    size, unit = next(
        (abs(seconds) / length, unit)
        for length, unit in ((_DAY, "day"), (_HOUR, "hour"), (_MINUTE, "minute"))
        if abs(seconds) >= length or length == _MINUTE
    )
    count = round(size)
    where = "ahead of" if seconds > 0 else "behind"
    return f"{count} {unit}{'s' * (count != 1)} {where}"
