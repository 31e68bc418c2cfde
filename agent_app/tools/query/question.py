"""Turns a question into the arguments of `query_fleet`. Pure.

Each parsing step consumes the tokens it recognises. Leftover tokens are reported as not understood,
so no part of a question is dropped.
"""

from collections.abc import Collection
from itertools import pairwise
from typing import Any, NamedTuple

from agent_app.errors import ToolRefused
from agent_app.intents.lexicon import Token, lexicons, tokenize
from agent_app.tools.query.arguments import ARITHMETIC, FULL, Query
from agent_app.tools.query.attributes import ATTRIBUTES
from fleet.machines.readings.table import BUSY_PERCENT

_LONGEST = 300
_ALL_RANKS = 1000
_QUESTION_WORDS = {"ask", "which", "count", "who", "when", "overview"}
# These shape a question, but add nothing that an answer could leave out.
_GRAMMAR = {
    "-",
    "ask",
    "which",
    "is",
    "machines",
    "all",
    "any",
    "and",
    "on",
    "with",
    "runs",
    "amount",
}
# The attribute that a noun stands for with each modifier.
_MODIFIED = {
    "memory": {"free": "memory_free", "used": "memory_used", "size": "memory"},
    "disks": {"free": "disk_free", "used": "disk_used", "size": "disk_size", "bad": "disk_failing"},
    "disk_free": {"free": "disk_free", "used": "disk_used", "size": "disk_size"},
    "disk_size": {"free": "disk_free", "used": "disk_used", "size": "disk_size"},
    "memory_free": {"free": "memory_free"},
    "cpu": {"used": "cpu_usage"},
    "load": {"used": "load"},
    "power": {"used": "power"},
    "energy": {"used": "energy"},
    "battery": {"free": "battery", "used": "battery"},
    "updates": {"free": "updates"},
    "os": {"used": "os"},
    "kernel": {"used": "kernel"},
    "address": {"used": "address"},
}
_AS_NUMBER = {"disks": "disk_size", "cpu": "cores"}
_AS_PERCENT = {
    "load": "cpu_used",
    "cpu": "cpu_usage",
    "disks": "disk_used",
    "memory": "memory_used",
}
# What "full", "high" and "low" mean. The answer states the value or the limit.
_DISK_FULL, _MEMORY_FULL = ("disk_used", ">=", FULL), ("memory_used", ">=", FULL)
_BUSY = ("cpu_used", ">=", BUSY_PERCENT)
_LEVELS = {
    "high": {
        **dict.fromkeys(("disks", "disk_used", "disk_size"), _DISK_FULL),
        **dict.fromkeys(("memory", "memory_used"), _MEMORY_FULL),
        **dict.fromkeys(("load", "cpu_used"), _BUSY),
        **dict.fromkeys(("cpu", "cpu_usage"), ("cpu_usage", ">=", BUSY_PERCENT)),
        "temperature": ("temperature", ">=", FULL),
    },
    "low": {
        **dict.fromkeys(("disks", "disk_free", "disk_size"), _DISK_FULL),
        **dict.fromkeys(("memory", "memory_free"), _MEMORY_FULL),
        "load": ("cpu_used", "<", 10),
        "battery": ("battery", "<", 20),
    },
}


class Reading(NamedTuple):
    """A parse result: the tool arguments, and the words that were not understood."""

    arguments: dict[str, Any] | None
    unknown: tuple[str, ...]


def parse_question(
    text: str, names: Collection[str], groups: Collection[str] = ()
) -> dict[str, Any] | None:
    """Return `query_fleet` arguments (`{}`: overview); None if any word is not understood."""
    reading = read_question(text, names, groups)
    return None if reading.unknown else reading.arguments


def read_question(text: str, names: Collection[str], groups: Collection[str] = ()) -> Reading:
    """Parse a question in each language; return the result with the fewest unparsed words."""
    if len(text) > _LONGEST:
        return Reading(None, ())
    readings = [_Parser(tokenize(text, each, names, groups)).read() for each in lexicons("query")]
    return min(readings, key=lambda each: (len(each.unknown), each.arguments is None))


class _Parser:
    def __init__(self, tokens: list[Token]) -> None:
        self.tokens = [token for token in tokens if token.tag != "-"]
        self.left = [*self.tokens]
        self.tags = {token.tag for token in tokens}
        self.arguments: dict[str, Any] = {}
        self.conditions: dict[Token, dict[str, Any]] = {}
        opening = next((t.tag for t in self.tokens if t.tag not in {"and", "ask"}), "")
        self.is_yes_no = opening in {"is", "any"} and (
            "ask" not in self.tags or self._has_sequence("is", "any")
        )
        self.is_question = self.is_yes_no or bool(self.tags & _QUESTION_WORDS)
        self.counts_machines = self._has_sequence("count", "machines") or any(
            self._has_sequence("count", tag) for tag in ("group", "is", "status")
        )

    def read(self) -> Reading:
        if self._take("split-verb"):  # its particle at the end looks like a status
            self._use(*self._all("status")[-1:])
        self._selection()
        self._period()
        is_complete = self._events() or self._attributes()
        unknown = {token.at: token.text for token in self.left if token.tag not in _GRAMMAR}
        # Without its negation or exception, the rest would answer the opposite question.
        if self._first("not", "except") or self._has_sequence("not", "machines"):
            is_complete = False
        try:
            Query.model_validate(self.arguments).check()
        except ToolRefused:
            is_complete = False
        return Reading(self.arguments if is_complete else None, tuple(unknown.values()))

    def _selection(self) -> None:
        if excluded := self._all("excluded"):
            self.arguments["exclude"] = ",".join(token.value for token in excluded)
            self._use(*excluded)
        chosen = self._all("name", "group")
        if "group" in self.tags and "and" not in self.tags:
            chosen = chosen[:1]  # "servers in the attic" is an intersection, not a union
        if chosen:
            self.arguments["machine"] = ",".join(token.value for token in chosen)
            self._use(*chosen)
        if chosen[1:] and self.tags & {"most", "least", "more"}:
            self._use(*self._all("or"))

    def _period(self) -> None:
        if day := self._first("since"):
            is_open = bool(self._take("from"))
            if day.value == "yesterday" and not is_open:
                self.arguments["until"] = "today"
            elif not (is_open or self._take("whole")):
                return  # "on Monday" is not "since Monday"
            self._take("whole")
            self.arguments["since"] = day.value
            self._use(day)
            return
        for marker in self._all("last", "from"):
            number = self._next(marker, "number")
            unit = self._next(number or marker, "unit")
            if unit and unit.value.startswith("hours"):
                hours = (_number(number) if number else 1) * _factor(unit)
                self.arguments["since"] = f"{round(hours * 60)}m"
                self._use(marker, number, unit, self._first("from"))
                return

    def _events(self) -> bool:
        is_past = "past" in self.tags or "since" in self.arguments
        if self._first("attribute", "how-long") or not self.is_question:
            return False
        is_past |= "who" in self.tags and any(t.value == "off" for t in self._all("status"))
        event = self._first("event") or (self._first("verb", "status") if is_past else None)
        if event is None or not (is_past or event.value == "all" or "who" in self.tags):
            return False
        self.arguments["events"] = event.value
        self._use(event, *self._all("past", "who", "when", "times", "present"))
        words = self._all("word")
        if len(words) == 1 and event.value in {"installed", "removed", "restarted"}:
            self.arguments["about"] = words[0].value
            self._use(words[0])
        if self._take("count"):
            self.arguments["aggregate"] = "count"
        elif self.is_yes_no and "all" not in self.tags:
            self.arguments["aggregate"] = "any"
        if self._take("last") and self.tags & {"when", "who"} and "all" not in self.tags:
            self.arguments["limit"] = 1
        return True

    def _attributes(self) -> bool:
        if "since" in self.arguments:
            self._take("past")
        self._merge_nouns()
        self._modifiers()
        self._comparisons()
        self._states()
        aggregate = self._aggregate()
        self._presence(aggregate)
        self._negations()
        shown = self._shown(aggregate)
        if self.conditions:
            self.arguments["where"] = [*self.conditions.values()]
            if self.is_yes_no and not aggregate and not shown:
                several = "," in self.arguments.get("machine", "") or "all" in self.tags
                several |= "group" in self.tags and "any" not in self.tags
                aggregate = "all" if several else "any"
        if shown:
            self.arguments["attributes"] = shown
        if aggregate:
            self.arguments["aggregate"] = aggregate
        if not shown and not self.conditions:
            return "since" not in self.arguments and bool(self._take("overview") or aggregate)
        # Without a question word only a bare noun phrase counts: "lab-1 off" is a command.
        is_phrase = not self.conditions and not self.tags & {"is", "runs"}
        is_phrase &= "imperative" not in self.tags or bool(aggregate)
        self._use(*self._all("imperative", "overview"))
        return self.is_question or is_phrase

    def _merge_nouns(self) -> None:
        """Drop redundant nouns, as in "space on the disk" or "CPU temperature"."""
        if length := self._first("how-long"):
            state = self._first("status", "runs") or self._first("on")
            if state and state.value != "off":
                length.tag = "attribute"
                length.value = "last_seen" if state.value == "offline" else "uptime"
                self._use(state, *self._all("past"))
        implied = {
            "cpu": {"temperature", "load", "cores", "avx", "architecture"},
            "disks": {"disk_free", "disk_size", "disk_failing"},
            "model": {"cpu", "gpu", "disks"},
            "os": {"kernel", "updates"},
        }
        for noun in self._all("attribute"):
            others = {
                t.value for t in self._all("attribute") if t is not noun and self._together(t, noun)
            }
            if others & {noun.value, *implied.get(noun.value, ())}:
                self._use(noun)
        if self._first("attribute"):
            self._use(*self._all("qualifier"), *self._all("present"))
            if "present" in self.tags and "past" not in self.tags:
                self._take("event", "installed")
        for name, tags in (("last_seen", ("when", "past")), ("users", ("who",))):
            if any(noun.value == name for noun in self._all("attribute")):
                self._use(*self._all(*tags))

    def _modifiers(self) -> None:
        for modifier in self._all("modifier"):
            nouns = [
                t for t in self._all("attribute") if modifier.value in _MODIFIED.get(t.value, ())
            ]
            near = self._nearest(modifier, nouns)
            # "Free memory and disk space" applies the one modifier to both.
            shared = sum(t.tag in {"modifier", "number"} for t in self.tokens) == 1
            for noun in nouns if shared else filter(None, [near]):
                noun.value = _MODIFIED[noun.value][modifier.value]
                self._use(modifier)
        if self.tags & {"amount", "count", "number", "more", "sort", *ARITHMETIC}:
            is_percent = any(unit.value == "percent" for unit in self._all("unit"))
            for noun in self._all("attribute"):
                if not (
                    noun.value == "disks" and self._first("count") and not self.counts_machines
                ):
                    noun.value = (_AS_PERCENT if is_percent else _AS_NUMBER).get(
                        noun.value, noun.value
                    )

    def _comparisons(self) -> None:
        for word in self._all("text", "ip"):
            name, version = (
                word.value if word.tag == "text" else "address",
                self._next(word, "number"),
            )
            if name == "os" and not version and self._has_sequence("which", "text"):
                word.tag = "attribute"  # "which Debian"
                continue
            self._filter(word, name, "has", f"{word.text} {version.text}" if version else word.text)
            self._use(version, self._take("attribute", name))
        for number in self._all("number"):
            unit = self._next(number, "unit")
            sign = self._next(number, "compare", -1) or self._next(unit or number, "compare")
            kinds = {unit.value.partition("*")[0]} if unit else {"count", "number", "celsius"}
            nouns = [t for t in self._all("attribute") if ATTRIBUTES[t.value].unit in kinds]
            noun = self._nearest(number, nouns)
            value = _number(number) * (_factor(unit) if unit else 1)
            if noun and (unit or sign or self._next(number, "attribute") is noun):
                self._filter(noun, noun.value, sign.value if sign else "=", value)
                self._use(number, unit, sign)
                if noun.value in {"disk_used", "memory_used", "temperature"}:
                    self._take("level", "high")  # "over 80 % full"
            elif sign and kinds == {"celsius"}:
                self._filter(number, "temperature", sign.value, value)
                self._use(unit, sign)
            elif (
                sign
                and kinds == {"hours"}
                and (self._take("status", "online") or self._take("runs"))
            ):
                self._filter(number, "uptime", sign.value, value)
                self._use(unit, sign, *self._all("past", "from"))

    def _states(self) -> None:
        for level in self._all("level"):
            meanings = _LEVELS[level.value]
            if noun := self._nearest(
                level, [t for t in self._all("attribute") if t.value in meanings]
            ):
                self._filter(noun, *meanings[noun.value])
                self._use(level)
        for token in self._all("status"):
            self._filter(token, "status", "=", "online")
            if token.value != "online":
                self.conditions[token]["negate"] = True
        for token in self._all("state"):
            self._filter(token, "state", "=", token.value)
        is_bare = not self.conditions and not self._first("attribute")
        has_subject = "machines" in self.tags or (self.is_yes_no and "machine" in self.arguments)
        if is_bare and has_subject:
            verb = self.tokens[-1] if "on" in self.tags else self._first("runs")
            if verb and verb.tag in {"on", "runs"}:
                self._filter(verb, "status", "=", "online")

    def _aggregate(self) -> str | None:
        if self._take("count") and self.counts_machines:
            self._take("total")
            return "count"
        nouns, selection = self._all("attribute"), self.arguments.get("machine", "")
        if not nouns:
            is_roll_call = {"which", "machines", "group"} <= self.tags and not self.conditions
            return "count" if is_roll_call else None
        if self._take("sort"):
            self.arguments["limit"] = _ALL_RANKS
            return "most"
        token = self._first(*ARITHMETIC) or (self._first("more") if "," in selection else None)
        if token is None:
            is_sum = self.tags & {"amount", "count"} and not selection and "all" not in self.tags
            return (
                "total" if is_sum and all(ATTRIBUTES[t.value].is_additive for t in nouns) else None
            )
        aggregate = token.value or token.tag
        if aggregate in {"most", "least"}:
            is_one = "name" in self.tags and selection and "," not in selection
            if is_one and "since" not in self.arguments:
                return None  # "the most memory on lab-1" is about processes
            self._use(*self._all(aggregate, "who"))
            if (
                (top := self._first("number"))
                and top.value.isdigit()
                and 0 < int(top.value) <= _ALL_RANKS
            ):
                self.arguments["limit"] = int(top.value)
                self._use(top)
        self._use(token)
        return aggregate

    def _presence(self, aggregate: str | None) -> None:
        """Add presence filters for questions such as "which machines have a GPU"."""
        picks = self.is_yes_no or self.counts_machines or self._has_sequence("which", "machines")
        for noun in self._all("attribute"):
            attribute = ATTRIBUTES[noun.value]
            is_ranked = aggregate in ARITHMETIC and attribute.is_numeric
            is_filter = picks or self.tags & {"with", "not", "who"} or attribute.unit == "flag"
            if attribute.optional and is_filter and not is_ranked and self.is_question:
                self.conditions[noun] = {"attribute": noun.value}
                self._use(noun)
        if self.conditions:
            self._take("who")

    def _negations(self) -> None:
        for negation in self._all("not"):
            near = [token for token in self.conditions if self._together(token, negation)]
            following = [token for token in near if token.at >= negation.at]
            if token := self._nearest(negation, following or near):
                if not self.conditions[token].pop("negate", False):
                    self.conditions[token]["negate"] = True
                self._use(negation)

    def _shown(self, aggregate: str | None) -> list[str]:
        """Pick the attributes to show. Adjacent nouns, as in "disk temperature", are not a list."""
        nouns = [] if aggregate == "count" else self._all("attribute")
        chosen = nouns[:1] + [b for a, b in pairwise(nouns) if not self._together(a, b)]
        self._use(*chosen)
        for noun in chosen:
            if noun.value == "cpu_used" and "since" in self.arguments:
                noun.value = "load"  # the history has no value per core
        if any(ATTRIBUTES[noun.value].unit == "gb" for noun in chosen):
            self._take("unit", "gb")
        names = [name for t in self._all("bundle") for name in t.value.split(",")]
        self._use(*self._all("bundle"))
        return [*dict.fromkeys([*(noun.value for noun in chosen), *names])]

    def _filter(self, token: Token, name: str, operator: str, value: float | str) -> None:
        self.conditions[token] = {"attribute": name, "operator": operator, "value": value}
        self._use(token)

    def _all(self, *tags: str) -> list[Token]:
        return [token for token in self.left if token.tag in tags]

    def _first(self, *tags: str) -> Token | None:
        return next(iter(self._all(*tags)), None)

    def _take(self, tag: str, value: str | None = None) -> Token | None:
        token = next((each for each in self._all(tag) if value in {None, each.value}), None)
        self._use(token)
        return token

    def _use(self, *tokens: Token | None) -> None:
        self.left = [token for token in self.left if token not in tokens]

    def _next(self, token: Token, tag: str, step: int = 1) -> Token | None:
        at = self.tokens.index(token) + step
        return next((each for each in self._all(tag) if self.tokens.index(each) == at), None)

    def _has_sequence(self, first: str, second: str) -> bool:
        return any((a.tag, b.tag) == (first, second) for a, b in pairwise(self.tokens))

    def _together(self, one: Token, other: Token) -> bool:
        """Whether no "and" separates two tokens."""
        start, end = sorted((one.at, other.at))
        return not any(each.tag == "and" and start < each.at < end for each in self.tokens)

    def _nearest(self, token: Token, others: list[Token]) -> Token | None:
        return min(
            others, key=lambda t: (not self._together(t, token), abs(t.at - token.at)), default=None
        )


def _number(token: Token) -> float:
    return float(token.value.replace(",", "."))


def _factor(unit: Token) -> float:
    return float(unit.value.partition("*")[2] or 1)
