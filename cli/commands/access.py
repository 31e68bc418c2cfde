"""`muster job exec`, `muster job cp` and `muster machine ssh`."""

import os
import re
import shlex
from typing import Annotated

import typer

from cli.command import AFTER_DASHES
from cli.options import Reference
from runtime.opening import settings_for_machines
from standalone.base.remote_text import show_command

_REMOTE = re.compile(r"([A-Za-z0-9][\w-]*):(.*)", re.DOTALL)


def execute(
    context: typer.Context,
    name: Annotated[str, typer.Argument(help="The application.")],
    words: Annotated[
        list[str] | None,
        typer.Argument(metavar="COMMAND", help="[SERVICE] -- COMMAND. The default is a shell."),
    ] = None,
    user: Annotated[str, typer.Option("--user", "-u", help="Run it as this user.")] = "",
) -> None:
    """Run a command in a container of a Compose application.

    It gets your terminal and standard input, and its exit code is Muster's. Without a service, it
    runs in the one with the web page, or in the only one.
    """
    from cli import access
    from clients.ssh.application_files import deployed, sudo_on, volume_of
    from fleet.applications.commands import exec_command, service_and_command

    settings, name = settings_for_machines(), name.lower()
    version, holder = deployed(settings, name), volume_of(settings, name).machine
    words = service_and_command(version.application, words or [], context.meta.get(AFTER_DASHES))
    shown = show_command([*map(version.file.secrets().hider(), words[1:])])
    command = exec_command(name, has_terminal=access.has_terminal())
    if user:
        command.append(f"--user={user}")
    command += words
    title = {"job": name, "service": words[0], "command": shown}
    with access.access(settings, holder, "job_exec", **title) as machine:
        access.log_in(settings, machine, shlex.join([*sudo_on(settings, machine), *command]))


def ssh(
    machine: Reference,
    command: Annotated[
        list[str] | None, typer.Argument(help="After --. As with ssh, a shell interprets it.")
    ] = None,
) -> None:
    """Open a shell on a machine, or run a command with your terminal and standard input."""
    from cli import access

    settings, command = settings_for_machines(), command or []
    with access.access(settings, machine, "machine_ssh", command=" ".join(command) or "-") as found:
        access.log_in(settings, found, *command)


def copy(
    sources: Annotated[list[str], typer.Argument(metavar="SOURCE", help="Files or folders.")],
    destination: Annotated[str, typer.Argument(help="Where they go.")],
    service: Annotated[str, typer.Option(help="Whose path it is, if several have it.")] = "",
) -> None:
    """Copy files into a Compose application, or out of it.

    One side is NAME:PATH, with a mounted path as the container sees it. As with rsync, FOLDER/
    means the folder's content, and files of the same name are replaced. After an interruption, the
    same command resumes.
    """
    from cli import access
    from fleet.home import privileges

    paths = [*sources, destination]
    remote = [found for each in paths if (found := _REMOTE.fullmatch(each))]
    is_upload = bool(_REMOTE.fullmatch(destination))
    if len(remote) != 1 or not all(paths) or (len(sources) > 1 and not is_upload):
        raise typer.BadParameter(
            "give local paths and then NAME:PATH, or NAME:PATH and then one local path. "
            "Begin a local name that has a colon with ./"
        )
    name, path = remote[0][1].lower(), remote[0][2]
    *sources, destination = (os.path.join(os.getcwd(), each) for each in paths)
    access.ensure_rsync()
    privileges.drop()
    if is_upload:
        access.copy_in(settings_for_machines(), sources, name, path, service)
    else:
        access.copy_out(settings_for_machines(), name, path, service, destination)
