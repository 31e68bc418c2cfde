"""`muster look FACT`: a command for each fact of the catalogue."""

from collections.abc import Callable
from typing import Any

import typer

from catalogue.entries import facts
from catalogue.fact import Fact
from cli.commands.operations import Exclude, On, arguments_in, keyword, set_parameters, signature_of
from cli.options import AsJson

app = typer.Typer(help="Look at machines, without changing anything.")


def _command_of(fact: Fact) -> Callable[..., None]:
    def command(*, as_json: bool, **given: Any) -> None:
        _show(fact, arguments_in(fact.parameters, given), as_json=as_json)

    common = [
        keyword("on", On),
        keyword("exclude", Exclude, None),
        keyword("as_json", AsJson, False),
    ]
    command.__doc__ = fact.help
    set_parameters(command, [*map(signature_of, fact.parameters), *common])
    return command


def _show(fact: Fact, given: dict[str, Any], *, as_json: bool) -> None:
    """Print one table for all machines and a line for each. Exit with 1 if any failed."""
    import asyncio

    from agent_app.storage.secrets import AgentRedactor
    from catalogue.look import contents, look, plain_rows, table
    from catalogue.parameters import values_in
    from fleet.base.messages import translate
    from fleet.machines.selection import select
    from runtime.opening import known_machines, settings_for_machines
    from runtime.terminal.render import print_json, print_table

    values, settings = values_in(fact.parameters, given), settings_for_machines()
    known = known_machines(settings)
    chosen = select(given["machine"], known, given["exclude"])
    answers = asyncio.run(look(fact, values, settings, chosen, known, AgentRedactor(settings)))
    lines = [each.summary.to("en").splitlines()[0] for each in answers]
    if as_json:
        print_json(
            [
                {
                    "machine": each.machine,
                    "summary": line,
                    "error": each.error and each.error.slug,
                    "rows": plain_rows(fact, each),
                    "cut": each.cut,
                }
                for each, line in zip(answers, lines, strict=True)
            ]
        )
    else:
        headings, *rows = table(fact, answers, settings.zone)
        if rows:
            print_table(headings, rows)
            typer.echo("\n".join([*contents(fact, answers), ""]))
        for each, line in zip(answers, lines, strict=True):
            more = f" {translate('fact-cut', 'en', machine=each.machine)}" if each.cut else ""
            typer.echo(line + more, err=each.error is not None)
    if any(each.error for each in answers):
        raise typer.Exit(1)


for _fact in facts().values():
    app.command(_fact.name)(_command_of(_fact))
