"""Evaluates a query over a table of values. The first sentence is the answer. Pure."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from statistics import fmean

from agent_app.records import ToolResult
from agent_app.tools.query.arguments import ARITHMETIC, Query
from agent_app.tools.query.attributes import ATTRIBUTES
from agent_app.tools.query.predicates import Past, Predicates
from agent_app.tools.query.wording import SHOWN, listed, value_text
from fleet.base.messages import translate
from fleet.machines.readings.table import Value

Table = Mapping[str, Mapping[str, Value]]
"""Values by machine and attribute."""
_MOST_CLAUSES = 2


class TableAnswer:
    """The answer to one query. For a past period, `past` says what each value stands for."""

    def __init__(
        self, query: Query, table: Table, now: datetime, language: str, past: Past
    ) -> None:
        self._query, self._table, self._now, self._language = query, table, now, language
        self._words = Predicates(now, language, past)
        verdicts = {
            machine: {each.holds(values[each.attribute], machine) for each in query.where}
            for machine, values in table.items()
        }
        self._matching = [machine for machine, found in verdicts.items() if found <= {True}]
        self._failing = [machine for machine, found in verdicts.items() if False in found]

    def result(self) -> ToolResult:
        query, table = self._query, self._table
        if query.attributes and len(self._matching) == 1 and query.aggregate == "list":
            sentences = [self._sentence(self._matching, query.attributes)]
        elif query.attributes and self._matching and query.aggregate in {"list", *ARITHMETIC}:
            sentences = [self._column(name) for name in query.attributes]
        else:
            sentences = [self._filtered()]
        for name in query.needed:
            unknown = [m for m in table if table[m][name] is None and m not in self._failing]
            if unknown:
                sentences.append(self._words.say("unknown", name, machines=self._list(unknown)))
        rows = [self._entry(machine, query.needed) for machine in self._matching]
        return ToolResult(
            ok=True,
            text=" ".join(filter(None, sentences)),
            details="\n".join(rows) if rows[SHOWN:] else None,
            data={"machines": {machine: table[machine] for machine in self._matching}},
        )

    def _column(self, name: str) -> str:
        values = {m: value for m in self._matching if (value := self._table[m][name]) is not None}
        aggregate, machines = self._query.aggregate, [*values]
        is_short = len(self._clauses(machines, [name])) <= _MOST_CLAUSES
        if len(machines) <= 1 or (aggregate == "list" and is_short):
            return self._sentence(machines, [name])
        entries = self._entries(machines, [name])
        if aggregate == "list":
            return f"{self._words.label(name)}: {entries}."
        numbers = {machine: float(value) for machine, value in values.items()}
        if aggregate in {"most", "least"}:
            return self._ranking(name, numbers)
        value = (sum if aggregate == "total" else fmean)(numbers.values())
        claim = self._words.fact(name, value, plural=True, how=aggregate)
        return self._say(aggregate, count=len(machines), claim=claim, machines=entries)

    def _ranking(self, name: str, numbers: Mapping[str, float]) -> str:
        most, limit = self._query.aggregate == "most", self._query.limit
        ranked = sorted(numbers, key=numbers.__getitem__, reverse=most)
        best = self._value(name, numbers[ranked[0]])
        tied = [m for m in ranked if self._value(name, numbers[m]) == best]
        top = ranked[:limit] if limit else tied
        self._matching = [*ranked, *(m for m in self._matching if m not in numbers)]
        if len(top) > len(tied):
            entries = self._entries(top, [name])
            return self._words.say("ranking", name, count=len(top), most=most, machines=entries)
        if len(top) == len(ranked):
            return self._sentence(top, [name])
        return self._say("best", fact=self._clauses(top, [name])[0], most=most, count=len(ranked))

    def _filtered(self) -> str:
        query, matching, failing = self._query, self._matching, self._failing
        checked = [*matching, *failing]
        if not checked:
            return ""
        if not query.where:
            entries = self._entries(matching, query.needed)
            return self._say("machines", count=len(matching), machines=entries)
        if query.aggregate == "all" and failing:
            facts = self._list(self._clauses(failing, query.needed))
            return self._say("verdict", yes=False, text=f"{facts}.")
        shown = checked if len(checked) == 1 else matching
        is_short = 0 < len(self._clauses(shown, query.needed)) <= _MOST_CLAUSES
        by_name = len(checked) == 1 or (is_short and query.aggregate not in {"count", "all"})
        text = self._sentence(shown, query.needed) if by_name else self._counted(len(checked))
        # A machine without data could turn "none" into "one", and "all" into "not all".
        is_certain = len(checked) == len(self._table) or (query.aggregate == "any" and matching)
        if query.aggregate in {"any", "all"} and is_certain:
            return self._say("verdict", yes=bool(matching), text=text)
        return text if by_name else text[:1].upper() + text[1:]

    def _counted(self, of: int) -> str:
        """How many machines meet the conditions, such as "both are up to date"."""
        where, count = self._query.where, len(self._matching)
        key, plural = "some" if 0 < count < of else "all" if count else "none", count > 1
        # "Both are online" is easier to read than "neither is not online".
        if not count and not where[1:] and self._words.prefers_opposite(where[0]):
            key, plural = "all", True
            where = [where[0].model_copy(update={"negate": not where[0].negate})]
        claim = self._words.conditions(where, plural=plural)
        text = self._say(key, count=count, of=of, partial=of < len(self._table), claim=claim)
        if not count:
            return f"{text}."
        is_alike = len(self._clauses(self._matching, self._query.needed)) == 1
        is_implied = is_alike and claim == self._facts(
            self._matching[0], self._query.needed, plural=plural
        )
        return f"{text}: {self._entries(self._matching, () if is_implied else self._query.needed)}."

    def _sentence(self, machines: Sequence[str], names: Sequence[str]) -> str:
        clauses = self._clauses(machines, names)
        return f"{'; '.join(clauses)}." if clauses else ""

    def _clauses(self, machines: Sequence[str], names: Sequence[str]) -> list[str]:
        """A clause for each set of machines with equal values: "a and b each have 4 cores"."""
        alike: dict[str, list[str]] = {}
        for machine in machines:
            if facts := self._facts(machine, names):
                alike.setdefault(facts, []).append(machine)
        clauses = []
        for first, *others in alike.values():
            subject, values = self._list([first, *others]), self._table[first]
            each = bool(others) and any(ATTRIBUTES[n].is_additive and values[n] for n in names)
            facts = self._facts(first, names, plural=bool(others), how="each" if each else "is")
            clauses.append(f"{self._say('each', machines=subject) if each else subject} {facts}")
        return clauses

    def _facts(
        self, machine: str, names: Sequence[str], *, plural: bool = False, how: str = "is"
    ) -> str:
        values = {name: self._table[machine][name] for name in names}
        return self._words.facts(values, plural=plural, how=how)

    def _entries(self, machines: Sequence[str], names: Sequence[str]) -> str:
        return self._list([self._entry(machine, names) for machine in machines])

    def _entry(self, machine: str, names: Sequence[str]) -> str:
        values = ", ".join(self._value(name, self._table[machine][name]) for name in names)
        return f"{machine} ({values})" if values else machine

    def _value(self, name: str, value: Value) -> str:
        return value_text(name, value, self._now, self._language)

    def _list(self, items: Sequence[str]) -> str:
        return listed(items, self._language)

    def _say(self, key: str, **values: object) -> str:
        return translate(f"query-{key}", self._language, **values)
