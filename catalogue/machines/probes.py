"""Run the scripts of `standalone/member/probes/` on a machine."""

import json
from typing import Any

from catalogue.fact import output
from clients.ssh.shell import Shell
from standalone.base.product import PRODUCT


def command(script: str, *arguments: str, user: str) -> list[str]:
    """The command for `user`. The script goes through stdin, because sudo logs its arguments."""
    source = (PRODUCT / f"standalone/member/probes/{script}.py").read_text("utf-8")
    sudo = [] if user == "root" else ["sudo", "--non-interactive"]
    return ["sh", "-c", 'printf %s "$0" | "$@"', source, *sudo, "python3", "-I", "-", *arguments]


def probe(shell: Shell, script: str, *arguments: str) -> Any:
    """Run a script, and return its result."""
    printed = output(shell, *command(script, *arguments, user=shell.user))
    return json.loads(printed.rstrip().rpartition("\n")[2])  # a login script may print first
