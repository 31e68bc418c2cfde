"""Drop other computers' connections to the containers of a closed application.

The rules are set before its containers start, and removed after they have stopped. They are in the
table `mangle`, because Docker puts its own rules first in `filter`.
"""

import shlex
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from engine import Failed

_IPV4, _IPV6 = "iptables", "ip6tables"
_BRIDGE = "com.docker.network.bridge.name"


def close(name: str, release: Any) -> None:
    """Add those of the release's rules that are missing. Raises Failed."""
    for program in _programs():
        for rule in _rules(name, release, program):
            if _run(program, "--check", *rule).returncode:
                _require(program, "--insert", *rule)


def reopen(name: str) -> None:
    """Remove an application's rules. Raises Failed."""
    for program in _programs():
        for line in _run(program, "--list-rules", "FORWARD").stdout.splitlines():
            if _comment(name) in line.replace('"', "").split():
                _require(program, "--delete", *shlex.split(line)[1:])


def _rules(name: str, release: Any, program: str) -> Iterator[list[str]]:
    """Rules for each of its bridges, so they cover every port, protocol and route. Pure.

    Answers to the containers' own connections pass, and so does the machine itself.
    """
    if not (closed := release.get("closed")):
        return
    conditions: list[tuple[str, ...]] = [()]
    if closed == "name":  # only the ports that are published on the network pass
        conditions = [("!", "--ctstate", "DNAT")]
        conditions += [("--ctorigdst", "127.0.0.0/8")] if program == _IPV4 else []
    networks = release["compose"].get("networks", {}).values()
    for bridge in filter(None, (x.get("driver_opts", {}).get(_BRIDGE) for x in networks)):
        inbound = ["!", "-i", bridge, "-o", bridge, "-m", "conntrack", "--ctdir", "ORIGINAL"]
        drop = ["-m", "comment", "--comment", _comment(name), "-j", "DROP"]
        for condition in conditions:
            yield ["FORWARD", *inbound, *condition, *drop]


def _comment(name: str) -> str:
    return f"muster-closed-{name}"


def _programs() -> list[str]:
    has_ipv6 = Path("/proc/net/if_inet6").exists()
    return [_IPV4, _IPV6] if has_ipv6 else [_IPV4]


def _require(program: str, *arguments: str) -> None:
    if (done := _run(program, *arguments)).returncode:
        raise Failed(f"{program} cannot change its firewall rule: {done.stderr.strip()}")


def _run(program: str, *arguments: str) -> subprocess.CompletedProcess[str]:
    command = [program, "--wait=30", "--table=mangle", *arguments]
    try:
        return subprocess.run(command, capture_output=True, errors="replace", check=False)
    except OSError as error:  # an open application needs no such program
        return subprocess.CompletedProcess(command, 1, "", str(error))
