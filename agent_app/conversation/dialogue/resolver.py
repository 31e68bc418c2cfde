"""Replaces the placeholders in a sentence's steps by the names of machines."""

from collections.abc import Awaitable, Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from agent_app.conversation.dialogue.context import Choices, Context
from agent_app.conversation.dialogue.reader import Draft
from agent_app.conversation.dialogue.references import HERE, THOSE, Reference
from agent_app.conversation.dialogue.steps import QUERY, Abilities, joined, on, selection_of, terms
from agent_app.conversation.dialogue.thread import Exchange, found_in, holds
from agent_app.conversation.dialogue.words import has
from agent_app.intents.results import Match, edited
from agent_app.records import ToolResult
from agent_app.tools.query.arguments import NEEDS
from agent_app.tools.query.question import parse_question
from fleet.base.messages import join_and, translate

_ROLL_CALLS = (["awake"], ["machines"])
Look = Callable[[str, Mapping[str, Any]], Awaitable[ToolResult]]
"""Calls a read-only tool."""


class Unresolved(Exception):
    """A selection is empty or unclear. With `choices`, the answer completes `steps`."""

    def __init__(self, text: str, choices: Sequence[str] = ()) -> None:
        super().__init__(text)
        self.choices = tuple(choices)
        self.steps: tuple[Match, ...] = ()


@dataclass
class Resolver:
    """Resolves one sentence. `notes` name the machines that a condition could not be checked on."""

    context: Context
    abilities: Abilities
    look: Look
    is_change: Callable[[Match], bool]
    language: str
    continues: bool = False
    """Whether the sentence continues the last request, and so implies all of its machines."""
    notes: list[str] = field(default_factory=list)

    async def steps(self, drafts: Sequence[Draft]) -> list[Match]:
        """The drafts' steps with names. Raises Unresolved, and a look's MusterError."""
        result: list[Match] = []
        if any(map(_refers, drafts)):
            await self._narrow_roll_call()
        for at, draft in enumerate(drafts):
            draft = self._sharing(draft, drafts[at + 1 :]) if not result else draft  # noqa: PLW2901
            try:
                steps = await self._named(draft, result)
            except Unresolved as question:
                later = [step for each in drafts[at:] for step in each.steps]
                if not any(each.reference for each in drafts[at + 1 :] if _is_own(each)):
                    question.steps = (*result, *later)
                raise
            result += steps
            if steps:
                exchange = Exchange("", steps, is_change=self.is_change(steps[-1]))
                if drafts[at + 1 :] and _refers(drafts[at + 1]) and not exchange.is_change:
                    data = (await self.look(steps[-1].tool or "", steps[-1].arguments)).data
                    exchange = replace(exchange, found=found_in(steps[-1], data, draft.text))
                self.context = Context(self.context.machines, [exchange, *self.context.exchanges])
        return self.abilities.merged([each for step in result for each in self._spread(step)])

    async def _narrow_roll_call(self) -> None:
        """After a roll call that answered "which are offline", "them" are only those machines."""
        last = next(iter(self.context.exchanges), None)
        if last and last.found is None and [step.tool for step in last.steps] in _ROLL_CALLS:
            query = parse_question(last.text, self.context.fleet) or {}
            if query.get("where"):
                asked = Match(intent="", tool=QUERY, arguments=query, language=self.language)
                found = found_in(asked, (await self.look(QUERY, query)).data)
                exchanges = [replace(last, steps=[asked], found=found), *self.context.exchanges[1:]]
                self.context = replace(self.context, exchanges=exchanges)

    def _sharing(self, draft: Draft, later: Sequence[Draft]) -> Draft:
        """In "update and reboot lab-1", the first clause has the machines of the next."""
        source = next((each for each in later if HERE not in selection_of(each.steps[0])), None)
        is_implied = HERE in selection_of(draft.steps[0]) if draft.steps else False
        if not is_implied or source is None or has("<one>", draft.text):
            return draft
        first = source.steps[0]
        selection, excluded = selection_of(first), terms(first.arguments.get("exclude"))
        steps = tuple(on(step, selection or [HERE], excluded) for step in draft.steps)
        return replace(draft, steps=steps, reference=source.reference)

    async def _named(self, draft: Draft, before: Sequence[Match]) -> list[Match]:
        steps = [*draft.steps]
        if draft.reference is not None:
            names = await self._machines(draft.reference, draft, before)
            steps = [_filled(step, THOSE, names) for step in steps]
            is_each = names[1:] and not has("<among>|<fleetwide>", draft.text)  # "are they on?"
            if is_each and steps[0].arguments.get("aggregate") == "any":
                steps[0] = edited(steps[0], aggregate="all")
        if any(HERE in selection_of(step) for step in steps):
            is_read = not any(map(self.is_change, steps))
            is_plural = before or self.continues or is_read or has("<several>", draft.text)
            is_all = is_plural and not has("<one>", draft.text)
            names = await self._machines(Reference("there" if is_all else "one", ""), draft, before)
            steps = [_filled(step, HERE, names) for step in steps]
        return steps

    async def _machines(
        self, reference: Reference, draft: Draft, before: Sequence[Match]
    ) -> tuple[str, ...]:
        if reference.kind == "needing":
            reference = _need(reference, draft.steps[0])
        if reference.kind == "condition":
            found = await self._matching(reference, [*draft.steps, *reversed(before)])
        else:
            found = self.context.resolved(reference)
        said = translate("quoted", self.language, text=reference.said)
        if not found.names:
            key = "dialogue-none" if reference.said else "dialogue-nobody"
            raise Unresolved(" ".join([translate(key, self.language, said=said), *self.notes]))
        is_survey = reference.kind == "several" and not any(map(self.is_change, draft.steps))
        if not (found.is_clear or (is_survey and not self.context.exchanges)):
            key = "dialogue-unclear" if reference.kind == "unclear" else "dialogue-which"
            raise Unresolved(translate(key, self.language, said=said), found.names)
        return found.names

    async def _matching(self, reference: Reference, steps: Sequence[Match]) -> Choices:
        arguments = dict(reference.arguments)
        if reference.among:
            arguments["machine"] = joined(self.context.resolved(Reference("several", "")).names)
        earlier = [step for each in self.context.exchanges for step in reversed(each.steps)]
        for key in [key for key, value in arguments.items() if value == ""]:  # "that lack it"
            subjects = (
                each for step in (*steps, *earlier) for each in self.abilities.subjects(step)
            )
            subject = next((s for s in subjects if s.kind in {"package", "service"}), None)
            if subject is None or "," in subject.value:
                return Choices(self.context.fleet, is_clear=False)
            arguments[key] = subject.value
        asked = Match(intent="", tool=reference.tool, arguments=arguments, language=self.language)
        data = (await self.look(reference.tool, arguments)).data
        if reference.tool == QUERY:
            names = found_in(asked, data) or ()
        else:
            scope = self.context.names(asked)
            each = data.get("machines") or dict.fromkeys(scope[:1], data)
            names = tuple(name for name, found in each.items() if _fits(found, reference))
            if unknown := [name for name in scope if name not in each or holds(each[name]) is None]:
                machines = join_and(unknown, self.language)
                self.notes.append(translate("dialogue-unchecked", self.language, machines=machines))
        names = tuple(name for name in names if name in self.context.fleet)
        return Choices(names, not (reference.is_one and names[1:]))

    def _spread(self, step: Match) -> list[Match]:
        """A step for each machine, if the tool takes only one."""
        names = self.context.names(step)
        if self.abilities.selects(step) or not names or selection_of(step) == [*names[:1]]:
            is_single = step.tool == QUERY and len(names) == 1
            return [_of_one(step) if is_single else step]
        return [on(step, [name]) for name in names]


def remedy(step: Match) -> str | None:
    """The change that a query asked about the need for: a reboot after "does it need one?"."""
    asked = [each["attribute"] for each in step.arguments.get("where", ()) if "negate" not in each]
    tools = {(need["attribute"],): tool for tool, need in NEEDS.items() if "negate" not in need}
    return tools.get(tuple(asked))


def _need(reference: Reference, step: Match) -> Reference:
    """The condition under which a machine needs a step."""
    scope = reference.arguments
    if where := NEEDS.get(step.tool or ""):
        arguments = {**scope, "where": [where]}
        return replace(reference, kind="condition", tool=QUERY, arguments=arguments)
    if step.tool == "install_package":
        tool, arguments = "package_installed", {**scope, "package": ""}
        return replace(reference, kind="condition", tool=tool, arguments=arguments, negate=True)
    return replace(reference, kind="unclear")


def _fits(found: Mapping[str, Any], reference: Reference) -> bool:
    """Whether a fact's answer meets a condition. A service that does not exist is not stopped."""
    if reference.tool == "list_logins":
        return any(row["user"] in reference.names for row in found.get("rows", ()))
    states = {row["state"] for row in found.get("rows", ())}
    if has("<failed>", reference.said):
        return bool(states & {"failed", "restarting"})
    return holds(found) is (not reference.negate) and "missing" not in states


def _is_own(draft: Draft) -> bool:
    """Whether a clause selects machines of its own, and not those of the clause before."""
    return draft.reference is not None and draft.reference.kind not in {"one", "several", "there"}


def _refers(draft: Draft) -> bool:
    is_implied = any(HERE in selection_of(step) for step in draft.steps)
    return is_implied or (draft.reference is not None and not _is_own(draft))


def _filled(step: Match, placeholder: str, names: Sequence[str]) -> Match:
    def replaced(selection: Sequence[str]) -> list[str]:
        return [each for term in selection for each in (names if term == placeholder else [term])]

    selection, excluded = selection_of(step), terms(step.arguments.get("exclude"))
    if placeholder not in (*selection, *excluded):
        return step
    return on(step, replaced(selection), replaced(excluded))


def _of_one(query: Match) -> Match:
    """A ranking of one machine is just its value, and a filter on it a yes or no."""
    if query.arguments.keys() & {"events", "since"}:
        return query
    is_filter = query.arguments.get("where") and not query.arguments.get("attributes")
    return edited(query, aggregate="any" if is_filter else None, limit=None)
