"""Scripts that run on a machine as root and print JSON. They use only the standard library."""

import json
from pathlib import Path
from typing import Any

from catalogue.fact import output
from clients.ssh.shell import Shell


def command(script: str, *arguments: str, user: str) -> list[str]:
    """The command for `user`. The script goes through stdin, because sudo logs its arguments."""
    source = Path(__file__).with_name(f"{script}.py").read_text("utf-8")
    sudo = [] if user == "root" else ["sudo", "--non-interactive"]
    return ["sh", "-c", 'printf %s "$0" | "$@"', source, *sudo, "python3", "-I", "-", *arguments]


def probe(shell: Shell, script: str, *arguments: str) -> Any:
    """Run a script of this folder, and return its result."""
    printed = output(shell, *command(script, *arguments, user=shell.user))
    return json.loads(printed.rstrip().rpartition("\n")[2])  # a login script may print first
