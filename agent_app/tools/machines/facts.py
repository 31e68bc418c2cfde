"""A tool for each fact of the catalogue."""

import asyncio
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from agent_app.approvals.titles import machines_in
from agent_app.approvals.tool import Arguments, Tool, takes
from agent_app.records import Caller, ToolResult
from agent_app.tools.machines.ssh import check_pinned
from catalogue.entries import facts
from catalogue.fact import Fact
from catalogue.look import Answer, Redact, contents, failed, look, plain_rows, table
from catalogue.operation import Risk
from catalogue.parameters import as_arguments, values_in
from catalogue.requests import selected
from catalogue.schemas import SELECTION
from clients.muster_api import MusterApi
from fleet.base.messages import translate
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

_SECONDS = 180


@dataclass(frozen=True)
class FactTools:
    api: MusterApi
    settings: Settings
    redact: Redact

    def tools(self) -> list[Tool]:
        return [self._tool(fact) for fact in facts().values()]

    def _tool(self, fact: Fact) -> Tool:
        own = {each.tool_name: each.schema(for_tool=True) for each in fact.parameters}
        required = [each.tool_name for each in fact.parameters if each.is_required]
        return Tool(
            name=fact.tool,
            description=fact.help,
            parameters=takes(SELECTION | own, "machine", *required),
            run=partial(self._run, fact),
            risk=lambda given: Risk.WRITE if fact.asks(_values(fact, given)) else fact.risk,
            titled=lambda given, language: translate(
                f"fact-{fact.name}",
                language,
                machines=machines_in({"machine": given["machine"]}, language),
                **_values(fact, given),
            ),
            settle=partial(self._settle, fact),
            timeout=_SECONDS,
        )

    async def _settle(self, fact: Fact, given: Arguments) -> Arguments:
        exact = as_arguments(fact.parameters, _values(fact, given))
        chosen = selected(given, await self.api.machines())
        return exact | {
            "machine": ",".join(machine.name for machine in chosen),
            "machine_id": ",".join(machine.id for machine in chosen),
        }

    async def _run(self, fact: Fact, given: Arguments, caller: Caller) -> ToolResult:
        known = await self.api.machines()
        chosen = selected(given, known)
        refused = await asyncio.to_thread(self._unpinned, chosen if fact.uses_ssh else ())
        rest = [machine for machine in chosen if machine.name not in refused]
        answers = await look(fact, _values(fact, given), self.settings, rest, known, self.redact)
        answers = sorted([*answers, *refused.values()], key=lambda each: each.machine)
        if len(answers) == 1 and answers[0].error:
            raise answers[0].error
        read = [each for each in answers if not each.error]
        result = self._result(fact, answers, caller.language).suggesting(
            (tool, {"machine": each.machine, **arguments})
            for each in read
            for tool, arguments in fact.next_steps(each.rows, _values(fact, given))
        )
        return result.about(subject for each in read for subject in fact.subject(each.rows))

    def _unpinned(self, machines: Sequence[Machine]) -> dict[str, Answer]:
        refused = {}
        for machine in machines:
            try:
                check_pinned(self.settings, machine)
            except MusterError as error:
                refused[machine.name] = failed(machine.name, error, self.redact)
        return refused

    def _result(self, fact: Fact, answers: Sequence[Answer], language: str) -> ToolResult:
        texts = [each.summary.to(language) for each in answers]
        data = {each.machine: _data(fact, each) for each in answers}
        cells = table(fact, answers, self.settings.zone)
        widths = [max(map(len, column)) for column in zip(*cells, strict=True)]
        details = [
            "  ".join(map(str.ljust, row, widths, strict=False)).rstrip()
            for row in cells
            if cells[1:]
        ]
        details += contents(fact, answers)
        details += [translate("fact-cut", language, machine=a.machine) for a in answers if a.cut]
        # Of several machines, each has one line.
        lines = "\n".join(f"- {text.splitlines()[0]}" for text in texts)
        return ToolResult(
            ok=not any(each.error for each in answers),
            text=lines if answers[1:] else texts[0],
            details="\n".join(details) or None,
            data={"machines": data} if answers[1:] else data[answers[0].machine],
            untrusted=True,
        )


def _values(fact: Fact, given: Arguments) -> Mapping[str, Any]:
    return values_in(fact.parameters, given)


def _data(fact: Fact, answer: Answer) -> dict[str, Any]:
    if answer.error:
        return {"error": answer.error.slug}
    rows = plain_rows(fact, answer)
    return rows[0] if fact.is_single else {"rows": rows, "cut": answer.cut}
