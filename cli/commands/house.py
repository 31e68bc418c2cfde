"""`./muster house`: the Home Assistant that gets the assistant's sentences about the house."""

import sys
from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

import typer

from cli.options import AsJson
from fleet.base.plain_text import one_line
from runtime.opening import settings
from runtime.terminal.render import print_result

if TYPE_CHECKING:
    from agent_app.conversation.house.link import HouseStatus

app = typer.Typer(help="Lights, heating and weather, through your Home Assistant.")

_ADDRESS = "Its address in your network, such as homeassistant.local."
_DEVICES = "Ids or names, as `muster house status` lists them."
_NONE = "No Home Assistant is connected. Connect one: muster house connect ADDRESS"
_LONGEST_LABEL = 300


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

    own, is_asked = settings(), sys.stdin.isatty()
    token = typer.prompt("Token", hide_input=True, err=True) if is_asked else sys.stdin.readline()
    candidates = link.connections_to(address, token)
    with audited(own, "connect_house", f"Connect Home Assistant at {candidates[-1].url}"):
        found = asyncio.run(link.connect(own, candidates))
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


@app.command("allow")
def allow(
    devices: Annotated[list[str], typer.Argument(help=_DEVICES)], as_json: AsJson = False
) -> None:
    """Let rooms and household keys switch these devices, or say these automations' sentences.

    Anybody whom a room's microphone hears can then do so, including a television.
    """
    _tick(f"Allow for the household: {', '.join(devices)}", as_json, allow=devices)


@app.command("deny")
def deny(
    devices: Annotated[list[str], typer.Argument(help=_DEVICES)], as_json: AsJson = False
) -> None:
    """Keep these devices or sentences for the owner again."""
    _tick(f"Deny to the household: {', '.join(devices)}", as_json, deny=devices)


def _tick(
    title: str, as_json: bool, *, allow: Sequence[str] = (), deny: Sequence[str] = ()
) -> None:
    import asyncio

    from agent_app.conversation.house import link
    from cli.auditing import audited

    with audited(own := settings(), "tick_devices", title):
        asyncio.run(link.tick(own, allow=allow, deny=deny))
    found = asyncio.run(link.status(own))
    print_result(found, "Saved." if found.problem else f"Saved.\n{_described(found)}", as_json)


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
    lines.append("Rooms and household keys reach lights, media, readings, and what is ticked.")
    for each in found.choices:
        label = each.name if each.name == each.id else f"{each.name} ({each.id})"
        lines.append(f"  [{'x' if each.allowed else ' '}] {one_line(label, _LONGEST_LABEL)}")
    if found.choices:
        lines.append("Change a tick: muster house allow DEVICE, or muster house deny DEVICE")
    if found.rooms_without_area:
        lines.append(f"Rooms without an area of their name: {', '.join(found.rooms_without_area)}")
    return "\n".join(lines)
