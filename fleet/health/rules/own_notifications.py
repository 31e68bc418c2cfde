"""Rules for Muster's notifications and heartbeat. Pure."""

from collections.abc import Iterator

from fleet.base.finding import Finding
from fleet.health.rule import Before, known, rule
from fleet.health.rules.own_state import Own


@rule("warning")
def notification_failing(own: Own, _: Before) -> Iterator[Finding]:
    """A notification URL is invalid, hangs or has failed twice in a row; ends on a delivery."""
    for each in own.routes:
        if each.is_failing:
            values = {"number": each.number, "recipient": each.recipient, "service": each.service}
            yield Finding(subject=each.id, values=values)


@rule("warning")
def heartbeat_failing(own: Own, _: Before) -> Iterator[Finding]:
    """Two calls of `heartbeat_url` in a row have failed; ends when one succeeds."""
    if error := known(own.heartbeat_error):
        yield Finding(values={"reason": error})


@rule("warning", hold=300)
def watcher_failing(own: Own, _: Before) -> Iterator[Finding]:
    """No other machine is ready to report the control node's death; ends when one is."""
    if error := known(own.watcher_error):
        yield Finding(evidence=error)
