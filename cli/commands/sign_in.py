"""`./muster sign-in`: a link that signs a browser in to the agent's page."""

from typing import TYPE_CHECKING, Annotated

import typer

from runtime.opening import settings
from runtime.terminal.sign_in import prefect_lines, sign_in_lines
from standalone.base.errors import SetupFailed

if TYPE_CHECKING:
    pass

_OWNERS = "This signs in as the owner. For somebody else: ./muster sign-in KEY, or Settings, Keys."


def sign_in(
    key: Annotated[
        str,
        typer.Argument(
            metavar="[KEY]",
            help="The key to sign in with, for another person. Default: the owner's",
            show_default=False,
        ),
    ] = "",
    prefect: Annotated[
        bool, typer.Option("--prefect", help="Sign in to Prefect's UI instead, as the owner.")
    ] = False,
) -> None:
    """Print a link that signs a browser in to the web page. It works once, for ten minutes.

    It signs in as the owner, with all rights. For somebody else, create a key with
    `muster key create NAME --role household`, and name it here.
    If a phone can reach the page, QR codes lead it through trust and sign-in.
    """
    from runtime.lab_access import pass_on

    loaded = settings()
    if prefect:
        if key:
            raise typer.BadParameter("Prefect has one password for all", param_hint="KEY")
        typer.echo("\n".join(prefect_lines(loaded)))
        return
    if not loaded.agent:
        raise SetupFailed(
            "The agent is switched off, so there is no web page to sign in to.",
            remedy="Start it with `./muster up --agent`. For Prefect's UI, add --prefect.",
        )
    pass_on(loaded, "muster", "sign-in", *(["--", key] if key else []))
    for line in sign_in_lines(loaded, key):
        typer.echo(line)
    if not key:
        typer.echo(_OWNERS, err=True)
