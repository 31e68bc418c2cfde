"""Facts about a machine's network: its open ports, and what it can reach."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import Annotated, Literal

from catalogue.fact import Rows, fact, output, some
from catalogue.machines.probes import probe
from catalogue.operation import Risk
from catalogue.panel import Panel
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text

_SOCKET = re.compile(r"^(tcp|udp) +\S+ +\d+ +\d+ +(\S+):(\d{1,5}) +\S+(.*)$", re.MULTILINE)
_PROCESS = re.compile(r'\("(.*?)",pid=\d+')
_LOOPBACK = re.compile(r"(::ffff:)?127\..*|::1|.*%lo")
_HOST = r"[\w:][\w.:%-]{0,252}"


@dataclass(frozen=True)
class Port:
    """A listening socket. `local_only` means that other machines cannot connect to it."""

    port: int
    protocol: str
    address: str
    process: str
    local_only: bool


@fact(Port, tool="list_ports", panel=Panel("ports", main=["port", "protocol", "process"]))
def ports(shell: Shell, port: Annotated[int, Arg("Only this port.", most=65_535)] = 0) -> Rows:
    """The TCP and UDP ports that programs listen on."""
    found = parse_ports(output(shell, "ss", "-Htulnp", as_root=True))
    return Rows([each for each in found if port in {0, each.port}], partial(_ports_summary, port))


def parse_ports(text: str) -> list[Port]:
    """Parse `ss`, which has no JSON output."""
    found = set[Port]()
    for protocol, bracketed, port, users in _SOCKET.findall(text):
        address, process = re.sub(r"[][]", "", bracketed), some(_PROCESS.findall(users))
        found.add(Port(int(port), protocol, address, process, bool(_LOOPBACK.fullmatch(address))))
    return sorted(found, key=lambda each: (each.port, each.protocol, each.address, each.process))


def _ports_summary(port: int, machine: str, rows: Sequence[Port]) -> Text:
    exposed = [each for each in rows if not each.local_only]
    if port:
        state = "open" if exposed else "local" if rows else "closed"
        names = some([f"{each.process or '?'} ({each.protocol})" for each in rows])
        return Text("ports-one", machine=machine, port=port, state=state, names=names)
    by_port = {each.port: f"{each.port} ({each.process or '?'})" for each in exposed}
    return Text(
        "ports-summary", machine=machine, count=len(by_port), names=some([*by_port.values()])
    )


@dataclass(frozen=True)
class Attempt:
    address: str | None
    result: Literal[
        "reached", "refused", "timeout", "unreachable", "no-route", "unknown-name", "no-dns"
    ]
    milliseconds: float | None = None


# A name lookup can carry data out of the network, so the agent asks, as it does for `ping`.
@fact(Attempt, tool="check_reach", risk=Risk.WRITE)
def reach(
    shell: Shell,
    host: Annotated[
        str,
        Arg(
            "A machine, a host name or an address.",
            "nas.lan",
            _HOST,
            rule="Give no URL, and the port separately.",
            clean=lambda host: host.strip("[]"),
        ),
    ],
    port: Annotated[int, Arg("A TCP port to connect to, instead of a ping.", most=65_535)] = 0,
) -> Rows:
    """Whether machines can resolve a host's name, and ping it or connect to a port."""
    return Rows(probe(shell, "reach", host, str(port)), partial(_reach_summary, host, port))


def _reach_summary(host: str, port: int, machine: str, rows: Sequence[Attempt]) -> Text:
    # Without IPv6, "no route" for that address says the least.
    best = min(rows, key=lambda each: (each.result != "reached", each.result == "no-route"))
    return Text(
        "reach-summary",
        machine=machine,
        host=host if best.address in {None, host} else f"{host} ({best.address})",
        port=port,
        result=best.result,
        milliseconds=round(best.milliseconds or 0, 1),
    )
