"""Suggest the command to run after `up` has failed."""

import os
import shlex
import shutil
import sys
from collections.abc import Sequence

from standalone.base.errors import MusterError, SetupFailed

UP = "{up}"


class UpFailed(SetupFailed):
    """A failure of `up` after which the user should run `command` instead of retrying.

    `{up}` in `command` stands for the `./muster up …` that failed.
    """

    def __init__(self, detail: str, *, remedy: str, command: str) -> None:
        super().__init__(detail, remedy=remedy)
        self.command = command


def next_command(arguments: Sequence[str], error: BaseException | None = None) -> str:
    """The command to suggest after `muster <arguments>` failed; empty unless that was `up`."""
    command = arguments[2:] if arguments[:1] == ["--site"] else arguments
    if command[:1] != ["up"]:
        return ""
    # Starting again cannot help. By its slug, because importing NotActive slows every command.
    if isinstance(error, MusterError) and error.slug == "not-active":
        return ""
    again = shlex.join(["./muster", *arguments])
    return error.command.replace(UP, again) if isinstance(error, UpFailed) else again


def suggest_next_command(error: BaseException | None = None) -> None:
    """Print the suggested next command to stderr, as the last line of a failed `up`."""
    command = next_command(sys.argv[1:], error)
    if command:
        print(f"→ {command}", file=sys.stderr)  # noqa: T201


def as_root(command: str) -> str:
    """The command, prefixed with sudo unless the user is root."""
    if os.geteuid() == 0:
        return command
    return f"sudo {command}" if shutil.which("sudo") else f"su -c {shlex.quote(command)}"
