"""The one rule for how a change is confirmed, at every entrance. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass
from enum import Enum, auto

from catalogue.guard import Loss
from catalogue.operation import Operation, Risk, Values


class Source(Enum):
    CLICK = auto()
    """An operator's own click on the page."""
    AGENT = auto()
    """What the agent made of a sentence, or a model or an MCP client asks for."""
    TERMINAL = auto()
    SCRIPT = auto()
    """A command without a terminal. It may still pipe in an answer."""
    API = auto()


class Need(Enum):
    NOTHING = auto()
    YES = auto()
    NAME = auto()
    FORCE = auto()
    """It is refused until it comes with `force`."""


@dataclass(frozen=True)
class Harm:
    """What the rule knows about a request. `asks` is whether its command has a question."""

    risk: Risk
    is_harmless: bool = False
    asks: bool = True
    losses: Sequence[Loss] = ()


def needed(harm: Harm, source: Source, *, yes: bool = False, force: bool = False) -> Need:
    """What must happen before a change is submitted. The agent's policy applies on top of it."""
    is_final = harm.risk is Risk.DESTRUCTIVE
    if source in {Source.CLICK, Source.AGENT}:
        is_direct = harm.is_harmless and source is Source.CLICK
        return Need.NAME if is_final else Need.NOTHING if is_direct else Need.YES
    if source is Source.API:  # it has no place to show an interruption
        return Need.FORCE if harm.losses and not force else Need.NOTHING
    is_serious = not force and any(loss.needs_force for loss in harm.losses)
    if yes:
        return Need.FORCE if is_serious else Need.NOTHING
    has_data = any(loss.kind == "data" for loss in harm.losses)
    asks = harm.asks and not harm.is_harmless
    if source is Source.SCRIPT:
        plain = Need.YES if asks or is_serious else Need.NOTHING
        return Need.FORCE if has_data and not force else plain
    if has_data or (is_final and (asks or not force)):
        return Need.NAME
    return Need.YES if asks or (harm.losses and not force) else Need.NOTHING


def harm_of(operation: Operation, exact: Values, losses: Sequence[Loss] = ()) -> Harm:
    """The harm of a request, from the exact arguments that `examine` gave it."""
    risk = operation.risk_for(exact) if operation.risk_for else operation.risk
    if loses_data(exact):
        risk = Risk.DESTRUCTIVE
    is_plain = risk is not Risk.DESTRUCTIVE and not (consents(exact) or "when" in exact)
    asks = operation.selects if operation.asks is None else operation.asks
    if callable(asks):  # it names the exceptions of a harmless operation too
        asks = asks(exact)
        is_plain = is_plain and not asks
    return Harm(risk, operation.is_harmless and is_plain, asks, losses)


def name_to_type(operation: Operation, exact: Values) -> str:
    """What confirms a request that cannot be undone."""
    return operation.challenge(exact) or operation.command.partition(" ")[0]


def loses_data(exact: Values) -> bool:
    return any(each.partition(":")[0] == "data" for each in consents(exact))


def consents(exact: Values) -> list[str]:
    """The losses that the arguments accept."""
    accepted = exact.get("accept") or []
    return list(map(str, accepted)) if isinstance(accepted, list) else str(accepted).split(",")
