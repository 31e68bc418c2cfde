"""`./muster key`: keys for the API and for the agent."""

from typing import Annotated

import typer

app = typer.Typer(help="Keys for the API and for the agent.", no_args_is_help=True)


@app.callback()
def keys() -> None:
    """Keys for the API and for the agent."""


@app.command("new")
def new_key(
    as_json: Annotated[bool, typer.Option("--json", help="Print JSON, for scripts.")] = False,
) -> None:
    """Generate an API key and its SHA-256 digest. Only the digest goes into the settings."""
    import secrets

    from cli.output.render import print_json
    from fleet.registry.tokens import TOKEN_BYTES, digest

    made = secrets.token_urlsafe(TOKEN_BYTES)
    if as_json:
        print_json({"key": made, "sha256": digest(made)})
        return
    typer.echo(f"key (shown this once)  {made}\nits SHA-256            {digest(made)}\n")
    typer.echo("Put the digest, beside others with commas between, where the key shall count:")
    typer.echo("  for the agent  PIECAT_API_KEYS, or agent_keys in muster.toml; restart the agent")
    typer.echo("  for the API    MUSTER_API_KEYS, or api_keys in muster.toml; restart the API")
    typer.echo("The key goes into requests:")
    typer.echo(f"  Authorization: Bearer {made}")
