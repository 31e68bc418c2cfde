"""Resolve a selection such as `classroom,lab-7,!lab-2` to machines. Pure."""

import re
from collections.abc import Sequence

from fleet.base.messages import localized
from fleet.base.names import near_names, same_names
from fleet.machines.groups import group_of, members
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest, UnknownMachine

ALL = "all"
MOST_MACHINES = 1_000
_EVERY = frozenset({ALL, "machines"})
_TERM = re.compile(r"(!\s*)?([^\s,]+)")


def select(selection: str, machines: Sequence[Machine], exclude: str = "") -> list[Machine]:
    """The selected machines, sorted by name.

    Terms are separated by commas or spaces. Each is a machine name, an id, a group, a label
    (`rack=attic`) or `all`. Terms with a leading `!` and those in `exclude` are removed, whatever
    their position. Groups and `all` skip machines that have not joined.

    Raises UnknownMachine for an unknown term, even an excluded one, and InvalidRequest if the
    result is empty, too large, or has a machine that has not joined.
    """
    index = {key: machine for machine in machines for key in (machine.id, machine.name)}
    terms = _TERM.findall(selection.lower())
    terms += [("!", term) for _, term in _TERM.findall(exclude.lower())]
    included: set[str] = set()
    excluded: set[str] = set()
    for negated, term in terms:
        names = [index[term].name] if term in index else _expand(term, machines)
        (excluded if negated else included).update(names)
    chosen = [index[name] for name in sorted(included - excluded)]
    if not chosen:
        has_joined = any(machine.can_be_managed for machine in machines)
        raise localized(InvalidRequest, "selection-empty" if has_joined else "selection-none-yet")
    if len(chosen) > MOST_MACHINES:
        raise localized(InvalidRequest, "selection-too-large", most=MOST_MACHINES)
    for machine in chosen:
        if not machine.can_be_managed:
            raise localized(InvalidRequest, "selection-not-joined", machine=machine.name)
    return chosen


def group_names(machines: Sequence[Machine]) -> list[str]:
    """All groups that have a member, sorted."""
    return sorted({group for machine in machines for group in machine.groups})


def _expand(term: str, machines: Sequence[Machine]) -> Sequence[str]:
    """Expand a selection term other than an exact name or id into machine names."""
    key, _, value = term.partition("=")
    found = machines if term in _EVERY else members(group_of(key, value), machines)
    if found or term in _EVERY:
        return [machine.name for machine in found if machine.can_be_managed]
    names = [machine.name for machine in machines]
    # `lab-1*` must not pass as a spelling of lab-1.
    if re.fullmatch(r"[a-z0-9][a-z0-9_-]*", term) and len(same := same_names(term, names)) == 1:
        return same
    near = near_names(term, [*names, *group_names(machines)])
    message = "selection-misspelt" if near else "selection-unknown"
    raise localized(UnknownMachine, message, term=repr(term[:80]), near=", ".join(near))
