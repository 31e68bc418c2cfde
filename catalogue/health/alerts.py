"""What the owner is told about: mutes, dismissed requests and limits."""
# ruff: noqa: PLC0415 - the registry is slow to import

from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING, Annotated

from catalogue.operation import Change, StateSteps, Values
from catalogue.own_state import LINES, adapted, line, rehearse, written
from catalogue.parameters import Arg
from catalogue.state import State, StateActor
from fleet.base.messages import Text, Worded
from fleet.base.plain_text import one_line

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from fleet.health.current import Snapshot

By = Annotated[str, line("Whom the list names for it.")]
Reading = Annotated[str, line("A reading, such as disk.")]
Targets = Annotated[str, line("Machines or groups, with commas, or all.")]
_UNITS = {"percent": " %", "celsius": " °C", "hours": " h"}
_SOMEBODY = "an operator"


def targets_in_words(targets: Sequence[str]) -> Worded:
    """What is muted. A condition's id is given by its machine and subject."""

    def one(target: str, language: str) -> str:
        where = one_line(" ".join(target.split(":", 2)[1:]), 80)
        return (
            Text("state-muted-condition", where=where).to(language)
            if where
            else one_line(target, 80)
        )

    return Worded(lambda language: ", ".join(one(each, language) for each in targets))


@adapted(
    "alert mute",
    is_harmless=True,
    title_words=lambda given: {"names": targets_in_words([given["target"]])},
)
def mute(
    state: State,
    target: Annotated[str, line("A machine, a kind of condition, or a condition's id.")],
    until: Annotated[str, line("A duration such as 2h, or a time.")] = "1d",
    by: By = _SOMEBODY,
) -> StateSteps:
    """Keep a machine or a condition out of the status and notifications for a while."""
    from fleet.base.schedules import parse_until
    from fleet.health import silencing
    from fleet.health.conditions import Mute

    end = parse_until(until, datetime.now(state.settings.zone))
    wanted, found = Mute(target=target, until=end, by=one_line(by)), _findings(state)

    def write(session: Session, _: StateActor) -> Mute:
        silencing.mute(session, found, wanted)
        return wanted

    return written(state, Change(Text("state-plan-mute", until=f"{end:%F %H:%M}")), write)


@adapted(
    "alert unmute",
    is_harmless=True,
    title_words=lambda given: {"names": targets_in_words(given["targets"])},
)
def unmute(
    state: State, targets: Annotated[list[str], Arg("What is muted.", schema=LINES)]
) -> StateSteps:
    """End mutes early."""
    from fleet.health.stored import mutes

    def write(session: Session, _: StateActor) -> list[str]:
        return [each for each in targets if mutes.remove(session, each)]

    is_needed = bool(rehearse(state, write))
    preview = Text("state-plan-unmute" if is_needed else "silencing-no-mute")
    return written(state, Change(preview, is_needed=is_needed), write)


@adapted(
    "alert dismiss",
    is_harmless=True,
    title_words=lambda given: {"count": len(given.get("requests") or ())},
)
def dismiss(
    state: State,
    requests: Annotated[list[str] | None, Arg("Their ids. Default: all", schema=LINES)] = None,
    by: By = _SOMEBODY,
) -> StateSteps:
    """Tick failed requests that nobody will retry."""
    from fleet.health import silencing

    found = _findings(state)
    titles = [one_line(e.title) for e in silencing.named_requests(state.settings, found, requests)]
    actor = yield Change(Worded(lambda _: "\n".join(titles)))
    with actor.registry.write() as session:
        actor.value = silencing.dismiss(session, state.settings, found, requests, one_line(by))
    return actor.result("Muster", "state-changed")


def limit_words(given: Values) -> Values:
    """The variables of the sentences about a limit."""
    from fleet.machines.limits import ALL, reading_named

    reading, target = reading_named(given["reading"]), given.get("machine", ALL)
    return {
        "reading": Text("query-label", attribute=reading.name),
        "value": f"{given.get('value', 0):g}{_UNITS.get(reading.unit, '')}",
        "side": "high" if reading.sign > 0 else "low",
        "target": Text("titles-all-machines") if target == ALL else target,
    }


@adapted("limit set", is_harmless=True, needs_fleet=True, title_words=limit_words)
def set_limit(
    state: State,
    reading: Reading,
    value: Annotated[float, Arg("In the reading's unit.", schema={"type": "number"})],
    machine: Targets = "all",
    by: By = _SOMEBODY,
) -> StateSteps:
    """Warn the owner when a reading reaches a value."""
    from fleet.machines.limits import Limit, new_limit
    from fleet.machines.registry import limits

    new = [new_limit(reading, value, on, state.fleet, one_line(by)) for on in machine.split(",")]

    def write(session: Session, _: StateActor) -> list[Limit]:
        for each in new:
            limits.put(session, each)
        return new

    return written(state, Change(Text("state-plan-limit")), write)


@adapted("limit remove", is_harmless=True, title_words=limit_words)
def remove_limit(state: State, reading: Reading, machine: Targets = "all") -> StateSteps:
    """Remove a limit, so that the group's or the default applies again."""
    from fleet.machines.registry import limits

    return written(
        state,
        Change(Text("state-plan-limit")),
        lambda session, _: [limits.remove(session, reading, on) for on in machine.split(",")],
    )


def _findings(state: State) -> Snapshot:
    from fleet.health import current

    now = datetime.now(UTC)
    with state.registry.read() as session:  # with those that wait for the API's start
        return current.snapshot(session, state.settings, now, started_at=now - timedelta(days=1))
