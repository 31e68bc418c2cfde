"""Words a value or a condition as a predicate, such as "have more than 8 GB of memory". Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from agent_app.tools.query.arguments import Condition
from agent_app.tools.query.attributes import ATTRIBUTES
from agent_app.tools.query.wording import value_text
from fleet.base.messages import join_and, translate
from fleet.machines.readings.table import Value

Past = Mapping[str, Mapping[str, str]]
"""The `statistic` and the `period` that each attribute's values stand for."""

_COMPARISONS = {">": "gt", ">=": "ge", "<": "lt", "<=": "le"}
_OPPOSITES = {"gt": "le", "ge": "lt", "lt": "ge", "le": "gt"}
# In these predicates, "has" is an auxiliary verb in some language.
_PERFECT_TENSE = frozenset({"uptime", "energy", "disk_used"})


@dataclass(frozen=True)
class Predicates:
    """Predicates in one language. With `plural`, they agree with several machines."""

    now: datetime
    language: str
    past: Past = field(default_factory=dict)

    def facts(self, values: Mapping[str, Value], *, plural: bool = False, how: str = "is") -> str:
        """The known values in one predicate; "" if all are unknown."""
        known = {name: value for name, value in values.items() if value is not None}
        parts = [(n, self.fact(n, value, plural=plural, how=how)) for n, value in known.items()]
        return self._joined(parts, plural=plural)

    def fact(self, name: str, value: float | str, *, plural: bool, how: str = "is") -> str:
        """`how` qualifies the value: a comparison, `each`, `total` or `average`."""
        attribute = ATTRIBUTES[name]
        if attribute.optional and not value and how not in _OPPOSITES:
            return self.say("lacks", name, plural=plural)
        text = value_text(name, value, self.now, self.language)
        return self.say(
            "past" if name in self.past else "fact",
            name,
            plural=plural,
            value=self.say("amount", name, how=how, value=text) if attribute.is_numeric else text,
            count=value if attribute.unit == "count" else 0,
        )

    def conditions(self, where: Sequence[Condition], *, plural: bool) -> str:
        parts = [(each.attribute, self._condition(each, plural=plural)) for each in where]
        return self._joined(parts, plural=plural)

    def prefers_opposite(self, condition: Condition) -> bool:
        """Whether "all are …" of the opposite reads better than "none is …"."""
        return condition.negate or (condition.attribute, condition.value) == ("updates", None)

    def label(self, name: str) -> str:
        return self.say("past-label" if name in self.past else "label", name)

    def say(self, key: str, name: str, **values: object) -> str:
        """A message about an attribute."""
        known = {"attribute": name, **self.past.get(name, {})}
        return translate(f"query-{key}", self.language, **known, **values)

    def _condition(self, condition: Condition, *, plural: bool) -> str:
        name, value, negate = condition.attribute, condition.value, condition.negate
        if value is None:
            present = "fact" if ATTRIBUTES[name].unit == "flag" else "present"
            return self.say("lacks" if negate else present, name, plural=plural)
        if condition.is_at_limit:
            return self.say("at-limit", name, plural=plural, negate=negate)
        if how := _COMPARISONS.get(condition.operator):
            return self.fact(name, value, plural=plural, how=_OPPOSITES[how] if negate else how)
        if not negate and name != "last_seen":  # whose value may be any part of a timestamp
            return self.fact(name, value, plural=plural)
        text = value if name == "last_seen" else value_text(name, value, self.now, self.language)
        return self.say("differs" if negate else "fact", name, plural=plural, value=text)

    def _joined(self, parts: Sequence[tuple[str, str]], *, plural: bool) -> str:
        """Join (attribute, predicate) pairs, with one verb in "has 4 cores and no GPU"."""
        has = translate("query-verb-has", self.language, plural=plural) + " "
        if all(text.startswith(has) and name not in _PERFECT_TENSE for name, text in parts):
            objects = [text.removeprefix(has) for _, text in parts]
            return has + join_and(objects, self.language) if objects else ""
        return join_and([text for _, text in parts], self.language)
