"""The arguments of `query_fleet`."""

import operator
import re
from collections.abc import Sequence
from typing import Any, Literal

from pydantic import Field

from agent_app.errors import ToolRefused
from agent_app.tools.query.attributes import ATTRIBUTES
from fleet.base.frozen import Frozen
from fleet.base.messages import Text, localized
from fleet.home.settings import Settings
from fleet.machines.readings.table import LIMITED, Value
from fleet.machines.records import Machine

Aggregate = Literal["list", "most", "least", "total", "average", "count", "any", "all"]
Operator = Literal[">", ">=", "<", "<=", "=", "has"]
FULL = "full"
"""As the value of a condition on disk, memory or temperature: each machine's limit."""
_WITH_LIMIT = ("disk_used", "memory_used", "temperature")
NEEDS: dict[str, dict[str, Any]] = {
    "update_machine": {"attribute": "updates"},
    "restart_machine": {"attribute": "reboot_required"},
    "free_disk_space": {"attribute": "disk_used", "operator": ">=", "value": FULL},
    "wake_machine": {"attribute": "status", "value": "online", "negate": True},
}
"""The condition under which a machine needs an operation."""
ARITHMETIC = ("most", "least", "total", "average")
_COMPARE = {">": operator.gt, ">=": operator.ge, "<": operator.lt, "<=": operator.le}
# Firmware and the kernel reserve memory: a PC with 8 GB reports about 7.6.
_USABLE_MEMORY = 0.9


class Condition(Frozen):
    """A filter. `has` matches words in the attribute or, with no value, tests for presence."""

    attribute: str
    operator: Operator = "has"
    value: float | str | None = None
    negate: bool = False
    limits: dict[str, float | None] = Field(default_factory=dict, exclude=True)
    """What FULL means for each machine, if their limits differ."""

    @property
    def is_at_limit(self) -> bool:
        return self.attribute in _WITH_LIMIT and (self.operator, self.value) == (">=", FULL)

    def with_limits(self, settings: Settings, machines: Sequence[Machine]) -> Condition:
        if not self.is_at_limit:
            return self
        limits = {
            m.name: LIMITED[self.attribute].limit(settings, m.health.limits) for m in machines
        }
        same = set(limits.values())
        return self.model_copy(
            update={"value": same.pop()} if len(same) == 1 else {"limits": limits}
        )

    def holds(self, found: Value, machine: str = "") -> bool | None:
        """Whether a machine's value passes; None if the value is unknown."""
        wanted = self.limits.get(machine, self.value)
        return None if found is None else self._matches(found, wanted) != self.negate

    def _matches(self, found: float | str, wanted: Value) -> bool:
        if wanted is None:
            return bool(found)
        if isinstance(found, str) or isinstance(wanted, str):
            words = (wanted if isinstance(wanted, str) else f"{wanted:g}").split()
            return all(re.search(rf"(?i)(?<!\w){re.escape(w)}(?!\w)", str(found)) for w in words)
        if self.attribute == "memory" and wanted * _USABLE_MEMORY <= found <= wanted:
            found = wanted
        if self.operator in {"=", "has"}:
            return wanted in {round(found), round(found, 1), found}
        return _COMPARE[self.operator](found, wanted)


class Query(Frozen):
    """A fleet query. The schema of the `query_fleet` tool documents the fields."""

    attributes: tuple[str, ...] = ()
    machine: str = "all"
    exclude: str = ""
    where: tuple[Condition, ...] = ()
    aggregate: Aggregate = "list"
    limit: int | None = None
    events: str | None = None
    about: str = ""
    since: str | None = None
    until: str | None = None
    ignored: tuple[str, ...] = ()

    @property
    def needed(self) -> list[str]:
        """The attributes that the query displays or filters by."""
        return [*dict.fromkeys((*self.attributes, *(each.attribute for each in self.where)))]

    @property
    def has_period(self) -> bool:
        return bool(self.since or self.until)

    def with_limits(self, settings: Settings, machines: Sequence[Machine]) -> Query:
        """Return the query with these machines' limits in place of FULL."""
        where = tuple(each.with_limits(settings, machines) for each in self.where)
        return self.model_copy(update={"where": where})

    def check(self) -> None:
        """Raise ToolRefused if one part of the query could not be applied."""
        if self.events or self.about:
            if self.needed or self.aggregate not in {"list", "count", "any"}:
                raise localized(ToolRefused, "query-events-alone")
            return
        ranks = self.aggregate in {"most", "least"}
        if (self.aggregate in ARITHMETIC and not self.attributes) or (self.limit and not ranks):
            raise localized(ToolRefused, "query-incomplete")
        for name in self.needed:
            label = Text("query-label", attribute=name)
            if self.has_period and not ATTRIBUTES[name].series:
                raise localized(ToolRefused, "query-no-history", label=label)
            if not self._can_compute(name):
                raise localized(ToolRefused, "query-not-computable", label=label)

    def _can_compute(self, name: str) -> bool:
        attribute = ATTRIBUTES[name]
        for each in (each for each in self.where if each.attribute == name):
            is_number = each.is_at_limit or (attribute.is_numeric and isinstance(each.value, float))
            is_word = attribute.unit == "text" and each.operator in {"=", "has"}
            if not (each.operator == "has" if each.value is None else is_number or is_word):
                return False
        if name not in self.attributes or self.aggregate not in ARITHMETIC:
            return True
        return attribute.is_additive if self.aggregate == "total" else attribute.is_numeric
