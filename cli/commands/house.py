"""`./muster house`: the Home Assistant that gets the assistant's sentences about the house."""

import sys
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson
from runtime.opening import settings
from runtime.terminal.render import print_result

if TYPE_CHECKING:
    from agent_app.conversation.house.link import HouseStatus

app = typer.Typer(help="Lights, heating and weather, through your Home Assistant.")

_ADDRESS = "Its address in your network, such as http://homeassistant.local:8123."
_NONE = "No Home Assistant is connected. Connect one: muster house connect ADDRESS"


@app.command("connect")
def connect(
    address: Annotated[str, typer.Argument(help=_ADDRESS)], as_json: AsJson = False
) -> None:
    """Try Home Assistant and, if it answers, use it from now on.

    Muster asks for a long-lived access token, which you create in your profile there, under
    Security. A script writes it to standard input.
    """
    import asyncio

    from agent_app.conversation.house import link
    from cli.auditing import audited
    from fleet.home.connections import store_connection

    own, is_asked = settings(), sys.stdin.isatty()
    token = typer.prompt("Token", hide_input=True, err=True) if is_asked else sys.stdin.readline()
    connection = link.connection_to(address, token)
    with audited(own, "connect_house", f"Connect Home Assistant at {connection.url}"):
        found = asyncio.run(link.examined(own, connection))
        store_connection(own, connection)
    print_result(found, _described(found), as_json)


@app.command("status")
def status(as_json: AsJson = False) -> None:
    """Ask Home Assistant for its devices. Fails if it is connected, but does not answer."""
    import asyncio

    from agent_app.conversation.house import link

    found = asyncio.run(link.status(settings()))
    print_result(found, _described(found), as_json)
    if found.problem:
        raise typer.Exit(1)


@app.command("disconnect")
def disconnect(as_json: AsJson = False) -> None:
    """Stop using Home Assistant, and delete its token here."""
    from agent_app.conversation.house import link
    from cli.auditing import audited

    with audited(own := settings(), "disconnect_house", "Disconnect Home Assistant"):
        was_connected = link.disconnect(own)
    text = "Disconnected. You can now delete the token in Home Assistant too."
    print_result(link.HouseStatus(), text if was_connected else _NONE, as_json)


def _described(found: HouseStatus) -> str:
    if found.problem or not found.url:
        return found.problem["en"] if found.problem else _NONE
    lines = [f"Connected to Home Assistant {found.version} at {found.url}."]
    lines.append(f"Devices that sentences reach: {found.devices}")
    if found.guarded:
        lines.append(f"Only for the owner, in writing: {', '.join(found.guarded)}")
    if found.rooms_without_area:
        lines.append(f"Rooms without an area of their name: {', '.join(found.rooms_without_area)}")
    return "\n".join(lines)
