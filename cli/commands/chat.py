"""`./muster chat`: the conversation with the agent, in a terminal."""

from pathlib import Path
from typing import Annotated

import typer

from runtime.opening import settings


def chat(
    text: Annotated[
        list[str] | None,
        typer.Argument(help="Send only this, and exit when it is done."),
    ] = None,
    conversation: Annotated[
        str, typer.Option("--conversation", "-c", help="Which conversation; the page's is main.")
    ] = "main",
    url: Annotated[
        str | None, typer.Option("--url", help="Where the agent is.", show_default="this host's")
    ] = None,
    key_file: Annotated[
        str | None, typer.Option("--key-file", help="A file with your key.")
    ] = None,
    ca_file: Annotated[Path | None, typer.Option(help="The remote Muster's ca.crt.")] = None,
) -> None:
    """Talk with the agent, and approve what it wants to change.

    With TEXT, the exit code is 0 if the request succeeded, 1 if it failed or was denied, and 3 if
    it still waits for an approval. Ctrl-C stops an answer, Ctrl-D ends the chat.
    """
    from cli.chat.link import Link
    from cli.chat.session import ChatSession
    from clients.agent_tls import own_ca_file
    from fleet.home.local_keys import read_key
    from runtime.lab_access import pass_on

    loaded = settings()
    if url is None and key_file is None:
        pass_on(loaded, "muster", "chat", "--conversation", conversation, "--", *(text or ()))
    key = read_key(Path(key_file).expanduser() if key_file else loaded.chat_key_file)
    url = (url or loaded.agent_url).rstrip("/")
    with Link(url, key, conversation, ca_file or own_ca_file(loaded)) as link:
        talk = ChatSession(link, patience=loaded.run_timeout + loaded.lock_timeout)
        raise typer.Exit(talk.once(" ".join(text)) if text else talk.interactive())
