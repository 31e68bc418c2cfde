"""Applies a phrase without a verb to earlier steps: "on lab-2", "jq too", "and memory?". Pure.

Every word of the phrase must be used, so negations and remarks amend nothing.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from agent_app.conversation.dialogue.steps import QUERY, Abilities, on, selection_of, terms
from agent_app.conversation.dialogue.words import form, has, languages, pattern, without
from agent_app.intents.results import Match, edited
from agent_app.intents.tokens import Kind, Tokens, unquoted, values
from agent_app.tools.query.attributes import ATTRIBUTES
from agent_app.tools.query.question import parse_question
from fleet.machines.selection import ALL

MARKERS = "<corrections>|<additions>|<repeats>|<narrowing>|<padding>"
AGGREGATES = ("most", "least", "total", "average")
_REJECTION = r"<rejections> (?P<rejected>(?:(?!\b<contrasts>\b)[^,;])+)"
_LEFT_OUT = r"(?:<leaving> |^(?=.* <negators>\W*$))(?P<rejected>[^,]+?) <left_out>"
_VALUES = (Kind.WORD, Kind.SOFTWARE, Kind.JOB, Kind.NUMBER, Kind.MODEL)


@dataclass(frozen=True)
class Phrase:
    """A phrase's machines, time and other words. `when` is "" for now, and None if not said."""

    selection: tuple[str, ...] = ()
    when: str | None = None
    words: Tokens = ()
    text: str = ""
    rejected: Phrase | None = None

    @property
    def names(self) -> list[str]:
        return [t.value if t.kind is Kind.NUMBER else t.raw for t in self.words]


def phrase_of(text: str, tokenize: Callable[[str], Tokens]) -> Phrase | None:
    """Parse a phrase such as "on lab-2, not lab-1". None if it has several selections."""
    rejected = None
    forms = [pattern(_REJECTION), pattern(_LEFT_OUT)]
    if hit := next(filter(None, (each.search(unquoted(text)) for each in forms)), None):
        rejected = _parts(text[slice(*hit.span("rejected"))], tokenize)
        text = f"{text[: hit.start()]} {text[hit.end() :]}"
    found = _parts(text, tokenize)
    return None if found is None or (hit and not rejected) else replace(found, rejected=rejected)


def _parts(text: str, tokenize: Callable[[str], Tokens]) -> Phrase | None:
    times = " ".join(token.raw for token in tokenize(text) if token.kind is Kind.TIME)
    is_now = has("<now>", text)
    tokens = [
        t for t in tokenize(without(f"{MARKERS}|<now>|<adders>", text)) if t.kind is not Kind.TIME
    ]
    selections = values(tuple(tokens), Kind.SELECTION)
    rest = [t for t in tokens if t.kind not in {Kind.SELECTION, Kind.COMMA}]
    if ALL in selections and selections[1:]:
        return None
    said = " ".join(token.raw for token in rest)
    kept = without("<glue>", said).split()
    return Phrase(
        selection=tuple(terms(",".join(selections))),
        when=times or ("" if is_now else None),
        words=tuple(token for token in rest if token.raw.split()[0] in kept),
        text=said,
    )


@dataclass(frozen=True)
class Amender:
    """Applies phrases. With `extends`, machines and packages are added to the steps' own."""

    abilities: Abilities
    extends: bool = False

    def amended(self, steps: Sequence[Match], phrase: Phrase) -> list[Match] | None:
        """The steps after the phrase; None if a part of it fits no step."""
        result: list[Match] | None = [*steps]
        rejected = phrase.rejected or Phrase()
        if phrase.when is None and (hour := self._hour(steps, phrase)):
            phrase = replace(phrase, when=hour, words=())
        if phrase.words or rejected.words:
            result = self._with_value(steps, phrase, rejected)
        if result and (phrase.selection or rejected.selection):
            result = self._with_machines(result, phrase.selection, rejected.selection)
        if result and phrase.when is not None:
            result = self._with_time(result, phrase.when)
        return None if rejected.when is not None and phrase.when is None else result

    def _hour(self, steps: Sequence[Match], phrase: Phrase) -> str:
        """A bare hour, as in "make it 4", for a step that has a time."""
        said = " ".join(phrase.names)
        is_hour = pattern("<hour>").fullmatch(said) and "when" in steps[-1].arguments
        return form("at", steps[-1].language, said) if is_hour else ""

    def _with_value(
        self, steps: Sequence[Match], phrase: Phrase, rejected: Phrase
    ) -> list[Match] | None:
        if any(token.kind not in _VALUES for token in phrase.words):
            return None
        old, edits = {name.lower() for name in rejected.names}, {}
        for at, step in enumerate(steps):
            for subject in self.abilities.subjects(step):
                own = terms(subject.value)
                if not old <= {each.lower() for each in own}:
                    continue
                keeps = self.abilities.is_list(step, subject.key) and (old or self.extends)
                kept = [each for each in own if keeps and each.lower() not in old]
                value = self.abilities.value(step, subject.key, [*kept, *phrase.names])
                if value is not None:
                    edits[at] = (subject.value, edited(step, **{subject.key: value}))
                    break
        # Of "install htop on lab-1 and jq on lab-2", only the machine tells which is meant.
        if len({value for value, _ in edits.values()}) != 1:
            return None
        return [edits[at][1] if at in edits else step for at, step in enumerate(steps)]

    def _with_machines(
        self, steps: Sequence[Match], chosen: Sequence[str], rejected: Sequence[str]
    ) -> list[Match] | None:
        if not all(map(self.abilities.takes_machine, steps)):
            return None
        own = {tuple(selection_of(step)) for step in steps}
        if len(own) > 1 and not rejected:
            narrowed = [step for step in steps if {*selection_of(step)} == {*chosen}]
            if narrowed or len({step.tool for step in steps}) > 1 or self.extends:
                return narrowed or None
        result = [self._moved(step, chosen, rejected) for step in steps]
        return [s for at, s in enumerate(result) if selection_of(s) and s not in result[:at]]

    def _moved(self, step: Match, chosen: Sequence[str], rejected: Sequence[str]) -> Match:
        own, excluded = selection_of(step), terms(step.arguments.get("exclude"))
        kept = [term for term in own if term not in rejected]
        if ALL in chosen:
            return on(step, [ALL], rejected)
        if rejected and kept != own:
            return on(step, [*kept, *chosen], excluded)
        if not chosen:
            return on(step, own, [*excluded, *rejected])
        if self.extends:
            return on(step, [*own, *chosen], [term for term in excluded if term not in chosen])
        return on(step, chosen, rejected)

    def _with_time(self, steps: Sequence[Match], when: str) -> list[Match] | None:
        if not when:
            return [edited(step, when=None) for step in steps]
        if not all(map(self.abilities.schedules, steps)):
            return None
        return [
            edited(step, when=_moved_time(step.arguments.get("when", ""), when)) for step in steps
        ]


def asked_about(step: Match, phrase: Phrase) -> Match | None:
    """A question about other attributes, another ranking or another period of the same machines."""
    last = step.arguments if step.tool == QUERY else {}
    said = f"{phrase.text} {phrase.when or ''}".strip()
    if last and (period := period_of(said)):
        return edited(step, since=period["since"], until=period.get("until"))
    aggregate = next((name for name in AGGREGATES if has(f"<{name}>", said)), None)
    topic = without("|".join(f"<{name}>" for name in AGGREGATES), said)
    asked: dict[str, Any] | None = {}
    if not aggregate or without("<asking>|<glue>|<articles>", topic):
        asked = parse_question(topic, ()) or _attributes(without("<asking>|<glue>", topic))
    if asked is None or asked.keys() & {"events", "since"} or phrase.when or phrase.rejected:
        return None
    compared = [*last.get("attributes", ()), *(c["attribute"] for c in last.get("where", ()))]
    attributes = _alike(asked.get("attributes", ()), compared)
    if asked.get("where"):
        if has("^<asking>", topic) and not phrase.selection:
            return None  # "and which are offline?" is about all
        arguments = asked
    elif attributes or (aggregate and compared):
        own = asked.get("aggregate") if asked.get("aggregate") != "total" else None
        aggregate = aggregate or own or (None if has("<asking>", topic) else last.get("aggregate"))
        attributes = attributes or [*dict.fromkeys(compared)]
        numbers = [name for name in attributes if ATTRIBUTES[name].is_numeric]
        arguments = {"attributes": attributes}
        if aggregate in AGGREGATES and numbers:  # "more" disk or memory means more that is free
            ranked = min(numbers, key=lambda name: not name.endswith("_free"))
            arguments = {"attributes": [ranked], "aggregate": aggregate}
    else:
        return None
    query = Match(intent="query", tool=QUERY, arguments=arguments, language=step.language)
    selection = phrase.selection or selection_of(step)
    excluded = () if phrase.selection else terms(step.arguments.get("exclude"))
    return on(query, selection, excluded) if selection else None


def _attributes(topic: str) -> dict[str, Any] | None:
    forms = (form("show", code, topic, "") for code in languages())
    return next(filter(None, (parse_question(text, ()) for text in forms)), None) if topic else None


def period_of(said: str) -> dict[str, Any] | None:
    found = (parse_question(form("changes", code, said), ()) or {} for code in languages())
    return next((each for each in found if "since" in each and each.get("events") == "all"), None)


def _alike(attributes: Sequence[str], before: Sequence[str]) -> list[str]:
    """After "free disk", "and memory?" asks for free memory too."""
    suffix = next((s for s in ("_free", "_used") for name in before if name.endswith(s)), "")
    result = []
    for name in attributes:
        alike = {"disks": "disk"}.get(name, name) + suffix
        if name == "disks":
            result += dict.fromkeys([alike if suffix else "disk_free", "disk_free", "disk_used"])
        else:
            result += [alike, name] if suffix and alike in ATTRIBUTES else [name]
    return result


def _moved_time(old: str, new: str) -> str:
    """Keep the hour when only the day changes, and the day when only the hour does."""
    new = without("<corrections>|<narrowing>", new)
    if has("^<durations>", old) or has("^<durations>", new):
        return new
    clock = pattern("<clock>").search(new) or pattern("<clock>").search(old)
    day = without("<clock>", new) or without("<clock>", old)
    return f"{day} {clock[0] if clock else ''}".strip()
