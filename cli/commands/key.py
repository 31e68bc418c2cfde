"""`./muster key`: keys for the API and for the agent."""

import os
import shlex
import sys
from functools import partial
from typing import TYPE_CHECKING, Annotated, Literal

import typer

from catalogue.home import own_host
from cli.options import AsJson, Plan, Yes
from cli.own_state import change
from runtime.opening import settings
from runtime.terminal.render import print_json, print_result, print_table

if TYPE_CHECKING:
    from fleet.home.settings import Settings


app = typer.Typer(help="Keys for the API and for the agent.")
Name = Annotated[str, typer.Argument(metavar="NAME", help="The key's name.")]
_READS_LOGS = "It reads logs, which can show passwords."
_READS_NO_LOGS = "It cannot read logs, which can show passwords. For a key that can, add --logs."


@app.command("create")
def create_key(
    name: Annotated[
        str | None, typer.Argument(metavar="NAME", help="Who or what gets the key.")
    ] = None,
    role: Annotated[
        Literal["models", "viewer", "household", "operator"] | None,
        typer.Option(
            case_sensitive=False,
            help="models: language models and speech. viewer (default): also sees the fleet. "
            "household: only the chat, lists, reminders and the day. operator: everything.",
        ),
    ] = None,
    as_json: AsJson = False,
    *,
    logs: Annotated[
        bool | None,
        typer.Option(
            "--logs/--no-logs",
            help="Whether a viewer reads logs, which can show passwords. By default it does not.",
            show_default=False,
        ),
    ] = None,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Create a key for the agent. It works immediately.

    Without NAME, only print an operator's key and its SHA-256 digest, for the settings.
    """
    if name is None:
        if role is not None or logs is False:
            raise typer.BadParameter(
                f"A key with a role needs a name: muster key create NAME --role {role or 'viewer'}"
            )
        _print_unnamed_key(as_json)
        return
    from fleet.home.keys import wants_logs

    settings, role = _settings(), role or "viewer"
    given = {"name": name, "role": role, "logs": wants_logs(role, logs)}
    key = change(own_host.create_key, given, plan, yes, as_json)
    if as_json:
        print_json(key)
    else:
        typer.echo(f"Created the {key.role} key {key.name}. It is shown only once:\n")
        typer.echo(f"  {key.key}\n")
        also = "" if key.role == "models" else ", or to sign in to the page"
        if key.role == "household":
            name = shlex.quote(key.name)
            typer.echo(f"Invite this person to the page: muster sign-in {name}")
            typer.echo(f"To send reminders and messages to their phone: muster key notify {name}")
        else:
            typer.echo(f"Use it as a client's API key{also}.")
        if key.role == "viewer":
            typer.echo(_READS_LOGS if key.logs else _READS_NO_LOGS)
        typer.echo(f"To let it use servers outside the house: muster key allow-outside {key.name}")
    if settings.agent_open_on_loopback and not settings.agent_keys:
        typer.echo("MUSTER_AGENT_OPEN_ON_LOOPBACK is set: local programs need no key.", err=True)


@app.command("list")
def list_keys(as_json: AsJson = False) -> None:
    """Show the agent's keys and their roles."""
    from fleet.home.keys import Keyring

    found = Keyring(_settings()).listing()
    if as_json:
        print_json(found)
    elif found:
        rows = [
            (
                key.name,
                "viewer, no logs" if key.role == "viewer" and not key.logs else key.role,
                key.created_at,
                key.created_by or "settings",
                "allowed" if key.outside else "denied",
            )
            for key in found
        ]
        print_table(("name", "role", "created", "by", "outside servers"), rows)
    else:
        typer.echo("There are no named keys. Create one: muster key create NAME --role viewer")


@app.command("revoke")
def revoke(
    name: Name,
    *,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Revoke a key, and sign out the browsers that use it."""
    _settings()
    key = change(own_host.revoke_key, {"name": name}, plan, yes, as_json)
    print_result(key, f"Revoked the key {key.name}.", as_json)


@app.command("notify")
def notify(
    name: Name,
    *,
    off: Annotated[bool, typer.Option("--off", help="Remove the address.")] = False,
    as_json: AsJson = False,
    plan: Plan = False,
    yes: Yes = False,
) -> None:
    """Send a household key's or a named operator's reminders and messages to their phone.

    Asks for an address such as ntfys://ntfy.example/TOPIC, or reads it from standard input, because
    it is a secret. It is saved once it has accepted a test message.
    """
    from catalogue.home.editable import phones
    from fleet.base.messages import language_of
    from fleet.home.keys import Keyring

    phones.require_person(key := Keyring(loaded := _settings()).named(name))
    if off or plan:
        work = partial(phones.disconnect, loaded, key)
    else:
        asks = partial(typer.prompt, "Notification address", hide_input=True, err=True)
        url = asks() if sys.stdin.isatty() else sys.stdin.readline()
        language = loaded.notify_language or language_of(os.environ)
        work = partial(phones.connect, loaded, key, url, language)
    address = change(own_host.change_phone, {"name": key.name, "work": work}, plan, yes, as_json)
    if as_json:
        print_json({"name": key.name, "address": address})
    elif address:
        typer.echo(f"Reminders and messages for {key.name} go to {address}. A test was sent.")
    else:
        typer.echo(f"Reminders and messages for {key.name} appear only on their page.")


@app.command("allow-outside")
def allow_outside(
    name: Name, *, as_json: AsJson = False, plan: Plan = False, yes: Yes = False
) -> None:
    """Let a key use model and speech servers outside the house."""
    _settings()
    key = change(own_host.allow_outside, {"name": name}, plan, yes, as_json)
    print_result(key, f"The key {key.name} may use servers outside the house.", as_json)


@app.command("deny-outside")
def deny_outside(
    name: Name, *, as_json: AsJson = False, plan: Plan = False, yes: Yes = False
) -> None:
    """Keep a key's requests in the house, like those of a new key."""
    _settings()
    key = change(own_host.deny_outside, {"name": name}, plan, yes, as_json)
    print_result(key, f"The key {key.name} may not use servers outside the house.", as_json)


def _settings() -> Settings:
    """Load the settings, or forward the command to the lab's control node if it is running."""

    from runtime.lab_access import pass_on

    loaded = settings()
    pass_on(loaded, "muster", *sys.argv[1:])
    return loaded


def _print_unnamed_key(as_json: bool) -> None:
    import secrets

    from fleet.machines.registry.tokens import TOKEN_BYTES, digest

    made = secrets.token_urlsafe(TOKEN_BYTES)
    if as_json:
        print_json({"key": made, "sha256": digest(made)})
        return
    typer.echo(f"key (shown this once)  {made}\nits SHA-256            {digest(made)}\n")
    typer.echo("Put the digest, beside others with commas between, where the key shall count:")
    typer.echo("  for the agent  PIECAT_API_KEYS, or agent_keys in muster.toml; restart the agent")
    typer.echo("  for the API    MUSTER_API_KEYS, or api_keys in muster.toml; restart the API")
    typer.echo("Like the owner's key, it may then use model servers outside the house.")
    typer.echo("The key goes into requests:")
    typer.echo(f"  Authorization: Bearer {made}")
