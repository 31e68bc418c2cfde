"""`./muster talk`: speak to the agent with this computer's microphone and speaker."""

from contextlib import suppress
from enum import StrEnum
from pathlib import Path
from typing import Annotated

import typer

from runtime.opening import settings


class WakeWord(StrEnum):
    """The models bundled with pymicro-wakeword."""

    OKAY_NABU = "okay_nabu"
    HEY_JARVIS = "hey_jarvis"
    HEY_MYCROFT = "hey_mycroft"
    ALEXA = "alexa"


def talk(
    *,
    wake: Annotated[bool, typer.Option("--wake", help="Listen only after the wake word.")] = False,
    wake_word: Annotated[
        WakeWord | None, typer.Option(help="Implies --wake.", show_default="okay_nabu")
    ] = None,
    headset: Annotated[
        bool, typer.Option("--headset", help="Keep listening while Muster speaks.")
    ] = False,
    inputs: Annotated[
        list[Path] | None,
        typer.Option("--input", help="Send this WAV file and exit. Repeat it for more turns."),
    ] = None,
    output: Annotated[
        Path | None, typer.Option(help="With --input: save the answers as a WAV file.")
    ] = None,
    language: Annotated[str, typer.Option(help="The language you speak, such as de.")] = "en",
    conversation: Annotated[
        str, typer.Option("--conversation", "-c", help="The conversation; the page uses main.")
    ] = "main",
    url: Annotated[
        str | None, typer.Option(help="The agent's URL.", show_default="this host's")
    ] = None,
    key_file: Annotated[Path | None, typer.Option(help="A file with your key.")] = None,
    ca_file: Annotated[Path | None, typer.Option(help="The remote Muster's ca.crt.")] = None,
) -> None:
    """Speak to the agent and hear it answer. It reconnects by itself; Ctrl-C ends it."""
    import asyncio

    from clients.agent_tls import own_ca_file
    from clients.voice.connection import Endpoint
    from clients.voice.devices import open_devices
    from clients.voice.probe import require_wake_word
    from clients.voice.session import talk_from_files, talk_live
    from fleet.home.local_keys import read_key
    from fleet.rooms.gate import Gate, wake_word_detector

    word = wake_word or (WakeWord.OKAY_NABU if wake else None)
    if output and not inputs:
        raise typer.BadParameter("it needs --input", param_hint="--output")
    if word and inputs:
        raise typer.BadParameter("it cannot be used with --input", param_hint="--wake")
    loaded = settings()
    endpoint = Endpoint(
        url=(url or loaded.agent_url).rstrip("/"),
        key=read_key(key_file or loaded.chat_key_file),
        ca_file=ca_file or own_ca_file(loaded),
        conversation=conversation,
        language=language,
    )
    if inputs:
        asyncio.run(talk_from_files(endpoint, inputs, output))
        return
    if word:
        require_wake_word()
    gate = Gate(wake_word_detector(word) if word else None, headset=headset)
    with suppress(KeyboardInterrupt), open_devices() as devices:
        if word:
            typer.echo(f'Say "{word.replace("_", " ")}", then your command.')
        asyncio.run(talk_live(endpoint, devices, gate))
