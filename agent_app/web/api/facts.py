"""The catalogue's facts, from which a machine's page makes its tabs. Only for operators."""

from collections.abc import Mapping
from datetime import datetime
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Query, Request

from agent_app.approvals.policy import Verdict
from agent_app.errors import UnknownTool
from agent_app.web.api.machines import Name
from agent_app.web.api.operations import FormField, field_of
from agent_app.web.context import UseWeb
from agent_app.web.live import POLL_SECONDS
from catalogue.entries import facts, operation_of_tool
from catalogue.fact import Fact
from catalogue.look import Answer, ColumnKind, Redact, columns, plain_rows
from catalogue.panel import Button, Tone
from catalogue.parameters import values_in
from fleet.base.frozen import Frozen
from fleet.base.messages import LANGUAGES, has_message, translate, translations
from standalone.base.errors import InvalidRequest, MusterError

router = APIRouter(tags=["machines"])


class FactColumn(Frozen):
    """`values` has the words for a column's known values."""

    name: str
    label: str
    kind: ColumnKind
    is_main: bool
    values: dict[str, str]


class FactField(FormField):
    suggestions: tuple[str, ...]


class FactPanel(Frozen):
    """A fact with a `tab` is read from `/api/facts/{name}/{machine}`, any other with its tool.

    `tools` and `buttons` have the labels of the operations above the table and in its rows.
    """

    name: str
    tool: str
    tab: str
    title: str
    is_log: bool
    columns: list[FactColumn]
    parameters: list[FactField]
    tools: dict[str, str]
    buttons: dict[str, str]


class RowCall(Frozen):
    """A tool and its arguments. With `column`, it is a fact that this column links to."""

    tool: str
    arguments: dict[str, Any]
    column: str | None


class FactRow(Frozen):
    cells: dict[str, Any]
    tone: Tone
    calls: list[RowCall]


class FactReading(Frozen):
    """`text` is the summary, or why there are no rows, by language.

    `asks` means that the policy wants an approval, so only the fact's tool can read it. `at` is
    the time of a reading that may be older than a few seconds.
    """

    state: Literal["read", "off", "failed", "asks", "denied"]
    text: dict[str, str]
    rows: tuple[FactRow, ...] = ()
    cut: bool = False
    at: datetime | None = None


@router.get("/api/facts")
async def panels(language: Annotated[str, Query(max_length=16)] = "en") -> list[FactPanel]:
    """List the facts, with their columns, filters and buttons, in the order of their tabs."""
    ordered = sorted(facts().values(), key=lambda each: each.panel.place)
    return [panel_of(each, language) for each in ordered]


@router.get("/api/facts/{name}/{machine}")
async def reading(name: str, machine: Name, request: Request, web: UseWeb) -> FactReading:
    """Read a fact that has a tab. The query holds its parameters."""
    fact = facts().get(name)
    if fact is None or not fact.panel.tab:
        raise UnknownTool("No tab shows this fact.", remedy="GET /api/facts lists the facts.")
    found = await web.services.on_main(web.services.api.machine(machine))
    try:
        values = values_of(fact, request.query_params)
    except InvalidRequest as error:
        return FactReading(state="failed", text=_explained(error, web.services.gate.redact))
    decision = await web.facts.judged(fact, values, found)
    if decision.verdict is not Verdict.ALLOW:
        state = "asks" if decision.verdict is Verdict.ASK else "denied"
        return FactReading(state=state, text=dict.fromkeys(LANGUAGES, decision.why))
    if (status := found.health.status) in {"off", "offline"}:
        text = translations("fact-down", machine=found.name, status=status)
        return FactReading(state="off", text=text)
    answer, at = await web.facts.read(fact, values, found)
    return reading_of(fact, answer, at if fact.panel.every > POLL_SECONDS else None)


def values_of(fact: Fact, query: Mapping[str, str]) -> dict[str, Any]:
    """The checked values of a query, over the page's presets. Raises InvalidRequest. Pure."""
    given = dict(fact.panel.presets)
    for each in fact.parameters:
        if text := query.get(each.tool_name):
            is_number = each.kind is int and text.isdecimal() and len(text) < 10  # noqa: PLR2004
            flags = {"true": True, "false": False} if each.kind is bool else {}
            given[each.name] = int(text) if is_number else flags.get(text, text)
    return values_in(fact.parameters, given)


def reading_of(fact: Fact, answer: Answer, at: datetime | None) -> FactReading:
    """An answer with each row's colour and buttons. Pure."""
    text = {code: answer.summary.to(code).partition("\n")[0] for code in LANGUAGES}
    if answer.error:
        return FactReading(state="failed", text=text)
    rows = [
        FactRow(
            cells=cells,
            tone=fact.panel.tone(row),
            calls=[c for b in fact.panel.buttons if b.when(row) and (c := _call(b, cells))],
        )
        for row, cells in zip(answer.rows, plain_rows(fact, answer), strict=True)
    ]
    return FactReading(state="read", text=text, rows=tuple(rows), cut=answer.cut, at=at)


def _call(button: Button, cells: Mapping[str, Any]) -> RowCall | None:
    """None if the tool would refuse the row's values."""
    operation = operation_of_tool(button.tool)
    entry = operation or next(each for each in facts().values() if each.tool == button.tool)
    arguments = {name: cells[column] for name, column in button.columns.items()}
    try:
        values = values_in([p for p in entry.parameters if p.name in arguments], arguments)
    except InvalidRequest:
        return None
    column = None if operation else next(iter(button.columns.values()))
    # A value that was normalised, such as "Anna" to "anna", would name something else.
    is_same = values == arguments
    return RowCall(tool=button.tool, arguments=arguments, column=column) if is_same else None


def panel_of(fact: Fact, language: str) -> FactPanel:
    """A fact's panel in a language. Whatever has no message is shown by its name. Pure."""
    panel, parameters = fact.panel, {each.name: each for each in fact.parameters}

    def said(group: str, name: str, otherwise: str = "") -> str:
        key = f"{group}-{name.replace('_', '-')}"
        words = otherwise or name.replace("_", " ").capitalize()
        return translate(key, language) if has_message(key) else words

    def field(name: str) -> FactField:
        own = field_of(parameters[name], said("filter", name, parameters[name].arg.help))
        preset = {"default": panel.presets[name]} if name in panel.presets else {}
        return FactField(**vars(own) | preset, suggestions=tuple(panel.filters.get(name, ())))

    return FactPanel(
        name=fact.name,
        tool=fact.tool,
        tab=panel.tab,
        title=said("panel", fact.name),
        is_log=panel.is_log,
        columns=[
            FactColumn(
                name=each.name,
                label=said("column", each.name),
                kind=each.kind,
                is_main=each.name in panel.main or not panel.main,
                values={value: said("value", value) for value in each.values},
            )
            for each in columns(fact)
        ],
        parameters=[field(name) for name in (panel.filters if panel.tab else parameters)],
        tools={tool: said("panel-button", tool) for tool in panel.tools},
        buttons={each.tool: said("row-button", each.tool) for each in panel.buttons},
    )


def _explained(error: MusterError, redact: Redact) -> dict[str, str]:
    english = error.detail, error.remedy
    return {code: redact(" ".join(error.translations.get(code, english))) for code in LANGUAGES}
