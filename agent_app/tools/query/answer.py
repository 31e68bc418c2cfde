"""Evaluates a query over a table of values. The first sentence is the answer. Pure."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from statistics import fmean

from agent_app.models import ToolResult
from agent_app.tools.query.attributes import ATTRIBUTES
from agent_app.tools.query.model import ARITHMETIC, Condition, Query
from agent_app.tools.query.wording import SHOWN, listed, value_text
from fleet.health.readings import Value
from fleet.messages import join_and, translate

Table = Mapping[str, Mapping[str, Value]]
"""Values by machine and attribute."""


class TableAnswer:
    """The answer to one query. For a past period, `labels` says what each value stands for."""

    def __init__(
        self, query: Query, table: Table, now: datetime, language: str, labels: Mapping[str, str]
    ) -> None:
        self._query, self._table, self._now, self._language = query, table, now, language
        self._labels = labels
        verdicts = {
            machine: {each.holds(values[each.attribute], machine) for each in query.where}
            for machine, values in table.items()
        }
        self._matching = [machine for machine, found in verdicts.items() if found <= {True}]
        self._failing = [machine for machine, found in verdicts.items() if False in found]

    def result(self) -> ToolResult:
        query, table = self._query, self._table
        if query.attributes and len(self._matching) == 1 and query.aggregate == "list":
            sentences = [self._sentence(self._matching[0], query.attributes)]
        elif query.attributes and self._matching and query.aggregate in {"list", *ARITHMETIC}:
            sentences = [self._column(name) for name in query.attributes]
        else:
            sentences = [self._filtered()]
        for name in query.needed:
            unknown = [m for m in table if table[m][name] is None and m not in self._failing]
            if unknown:
                names = self._list(unknown)
                sentences.append(self._say("unknown", label=self._label(name), machines=names))
        rows = [self._entry(machine, query.needed) for machine in self._matching]
        return ToolResult(
            ok=True,
            text=" ".join(filter(None, sentences)),
            details="\n".join(rows) if rows[SHOWN:] else None,
            data={"machines": {machine: table[machine] for machine in self._matching}},
        )

    def _column(self, name: str) -> str:
        values = {m: value for m in self._matching if (value := self._table[m][name]) is not None}
        aggregate, label, count = self._query.aggregate, self._label(name), len(values)
        if count <= 1:
            return "".join(self._sentence(machine, [name]) for machine in values)
        entries = self._list([self._entry(machine, [name]) for machine in values])
        if aggregate == "list":
            return f"{label}: {entries}."
        numbers = {machine: float(value) for machine, value in values.items()}
        if aggregate in {"most", "least"}:
            return self._ranking(name, numbers)
        value = self._value(name, (sum if aggregate == "total" else fmean)(numbers.values()))
        return self._say(aggregate, label=label, value=value, machines=entries)

    def _ranking(self, name: str, numbers: Mapping[str, float]) -> str:
        most, limit = self._query.aggregate == "most", self._query.limit
        ranked = sorted(numbers, key=numbers.__getitem__, reverse=most)
        best = self._value(name, numbers[ranked[0]])
        top = (
            ranked[:limit]
            if limit
            else [m for m in ranked if self._value(name, numbers[m]) == best]
        )
        self._matching = [*ranked, *(m for m in self._matching if m not in numbers)]
        if len(top) == 1:
            return self._say("best", fact=self._fact(top[0], [name]), most=most, count=len(ranked))
        entries = self._list([self._entry(machine, [name]) for machine in top])
        return self._say("ranking", label=self._label(name), most=most, machines=entries)

    def _filtered(self) -> str:
        query, matching, failing = self._query, self._matching, self._failing
        checked = [*matching, *failing]
        if not checked:
            return ""
        if not query.where:
            entries = [self._entry(machine, query.needed) for machine in matching]
            return self._say("machines", count=len(matching), machines=self._list(entries))
        if query.aggregate == "all" and failing:
            facts = self._list([self._fact(machine, query.needed) for machine in failing])
            return self._say("verdict", yes=False, text=f"{facts}.")
        shown = checked if len(self._table) == 1 and query.aggregate == "any" else matching
        if len(shown) == 1 and query.aggregate != "count":
            text = f"{self._fact(shown[0], query.needed)}."
        else:
            text = self._say(
                "matching",
                count=len(matching),
                of=len(checked),
                conditions=self._list([self._condition(each) for each in query.where]),
                machines=self._list([self._entry(machine, query.needed) for machine in matching]),
            )
        # A machine without data could turn "none" into "one", and "all" into "not all".
        is_certain = len(checked) == len(self._table) or (query.aggregate == "any" and matching)
        if query.aggregate in {"any", "all"} and is_certain:
            return self._say("verdict", yes=bool(matching), text=text)
        return text

    def _condition(self, condition: Condition) -> str:
        name, value = condition.attribute, condition.value
        if value is None:
            text = self._say("word", word="no" if condition.negate else "yes")
            return f"{self._label(name)}: {text}"
        if condition.is_at_limit:
            return self._say("at-limit", label=self._label(name), negate=condition.negate)
        return self._say(
            "condition",
            label=self._label(name),
            negate=condition.negate,
            operator={">": "gt", ">=": "ge", "<": "lt", "<=": "le"}.get(condition.operator, "is"),
            value=value if name == "last_seen" else self._value(name, value),
        )

    def _sentence(self, machine: str, names: Sequence[str]) -> str:
        is_known = any(self._table[machine][name] is not None for name in names)
        return f"{self._fact(machine, names)}." if is_known else ""

    def _fact(self, machine: str, names: Sequence[str]) -> str:
        """A clause such as "lab-1 has 4 cores and is online"."""
        values = {
            name: value for name in names if (value := self._table[machine][name]) is not None
        }
        if self._labels:
            parts = [f"{self._label(name)} {self._value(name, v)}" for name, v in values.items()]
            return f"{machine}: {', '.join(parts)}"
        parts = [
            self._say(
                "lacks" if ATTRIBUTES[name].optional and not value else "fact",
                attribute=name,
                value=self._value(name, value),
                count=int(value) if ATTRIBUTES[name].unit == "count" else 0,
            )
            for name, value in values.items()
        ]
        return f"{machine} {join_and(parts, self._language)}"

    def _entry(self, machine: str, names: Sequence[str]) -> str:
        values = ", ".join(self._value(name, self._table[machine][name]) for name in names)
        return f"{machine} ({values})" if values else machine

    def _label(self, name: str) -> str:
        return self._labels.get(name) or self._say("label", attribute=name)

    def _value(self, name: str, value: Value) -> str:
        return value_text(name, value, self._now, self._language)

    def _list(self, items: Sequence[str]) -> str:
        return listed(items, self._language)

    def _say(self, key: str, **values: object) -> str:
        return translate(f"query-{key}", self._language, **values)
