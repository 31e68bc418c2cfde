"""The machines that a conversation's last answers were about. Pure."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass

from agent_app.conversation.dialogue.references import Reference
from agent_app.conversation.dialogue.steps import joined, selection_of, terms
from agent_app.conversation.dialogue.thread import Exchange
from agent_app.intents.results import Match
from fleet.machines.records import Machine
from fleet.machines.selection import select
from standalone.base.errors import MusterError

_ORDINALS = {"first": 0, "second": 1, "third": 2, "last": -1}
_PAIR = 2
_RECENT = 3


@dataclass(frozen=True)
class Choices:
    """The machines of a reference. If it is not `is_clear`, the owner must choose among them."""

    names: tuple[str, ...]
    is_clear: bool = True


@dataclass(frozen=True)
class Context:
    """`exchanges` are the newest first. `mentioned` is the machine that was named last."""

    machines: Sequence[Machine]
    exchanges: Sequence[Exchange]
    mentioned: str | None = None

    @property
    def fleet(self) -> tuple[str, ...]:
        return tuple(machine.name for machine in self.machines if machine.can_be_managed)

    def names(self, step: Match) -> tuple[str, ...]:
        """The machines that a step selects; none for a job or an unknown name."""
        selection, exclude = selection_of(step), step.arguments.get("exclude", "")
        if not exclude and {*selection} <= {machine.name for machine in self.machines}:
            return tuple(selection)
        with suppress(MusterError):
            return tuple(each.name for each in select(joined(selection), self.machines, exclude))
        return ()

    def scope(self, exchange: Exchange) -> tuple[str, ...]:
        """All machines that an exchange asked about or changed."""
        if any(
            step.tool in {"machines", "awake"} and not selection_of(step) for step in exchange.steps
        ):
            return self.fleet
        return tuple(terms(joined(*map(self.names, exchange.steps))))

    @property
    def focus(self) -> tuple[str, ...]:
        """The machines that the last answer named."""
        last = next((each for each in self.exchanges if self.scope(each)), None)
        found = () if last is None else self.scope(last) if last.found is None else last.found
        is_newer = self.mentioned in self.fleet and self.mentioned not in found
        return (self.mentioned,) if self.mentioned and is_newer else found

    @property
    def pool(self) -> tuple[str, ...]:
        """The last machines spoken of, as few as make more than one, in the order of the talk."""
        names = self.focus
        for exchange in self.exchanges[:_RECENT]:
            for some in (exchange.found or (), self.scope(exchange)):
                names = names if names[1:] else tuple(terms(joined(some, names)))
        return names

    @property
    def series(self) -> tuple[str, ...]:
        """The machines of the last request and of its repetitions: "and lab-2?"."""
        names = self.focus
        for exchange in self.exchanges:
            is_same = _tools(exchange) == _tools(self.exchanges[0])
            if not is_same or exchange.found is not None or exchange.is_withdrawn:
                break
            if self.scope(exchange) == self.fleet:
                break
            names = tuple(terms(joined(self.scope(exchange), names)))
        return names

    def resolved(self, reference: Reference) -> Choices:
        """The machines of a pronoun or a nickname."""
        kind, focus, pool = reference.kind, self.focus, self.pool
        if kind == "named":
            return Choices(reference.names, not reference.is_one)
        # A turn that was not understood may have selected other machines.
        is_in_doubt = self.exchanges and not self.exchanges[0].steps
        if is_in_doubt and (focus[1:] or kind not in {"one", "there"}):
            return Choices(self.fleet, is_clear=False)
        if kind in _ORDINALS:
            chosen = pool[_ORDINALS[kind] :][:1] if pool[1:] else ()
            return Choices(chosen or self.fleet, bool(chosen))
        if kind in {"other", "others"}:
            return self._others(is_one=kind == "other")
        if kind in {"every", "both"}:
            names = pool if kind == "both" else focus
            names = names if names[1:] else self.fleet
            return Choices(names, kind == "every" or len(names) == _PAIR)
        return self._pronoun(kind)

    def _pronoun(self, kind: str) -> Choices:
        focus = self.focus
        if kind == "unclear":
            return Choices(self.fleet, is_clear=False)
        if self.exchanges and self.exchanges[0].found == () and not focus:
            return Choices(())
        names = self.series if kind == "several" and not focus[1:] else focus
        names = names or self.fleet
        return Choices(names, len(names) == 1 or (bool(focus) and kind != "one"))

    def _others(self, *, is_one: bool) -> Choices:
        done, pool = self.series, self.pool
        rest = [name for name in pool if name not in done]
        sets = [some for e in self.exchanges[:_RECENT] for some in (e.found, self.scope(e)) if some]
        if not is_one or not rest:
            whole = next((some for some in sets if {*done} < {*some}), self.fleet)
            rest = [name for name in whole if name not in done]
        return Choices(tuple(rest), bool(done) and not (is_one and rest[1:]))


def _tools(exchange: Exchange) -> list[str | None]:
    return [step.tool for step in exchange.steps]
