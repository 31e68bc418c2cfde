"""Facts about Debian packages: whether one is installed, and the pending updates."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial
from typing import Annotated

from catalogue.fact import Rows, fact, output, some
from catalogue.panel import Panel
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.machines.operations.apt import PACKAGE, package_named, report_in, states

_UPGRADABLE = re.compile(
    r"^([^\s/]+)/(\S*) (\S+) (\S+) \[(?:\S+,)?upgradable from: ([^\s\]]+)\]$", re.MULTILINE
)
# A Release file's ctime is when apt last fetched a new one; its mtime is the server's.
_UPDATES = """
apt list --upgradable || exit
apt-mark showhold | sed 's/^/held /'
date '+now %s'
eval "$(apt-config shell lists Dir::State::lists/d)"
find "$lists" -maxdepth 1 '(' -name '*Release' -o -name '*Packages*' ')' -printf 'fetched %Cs\\n'
"""
_DAY = 86_400


@dataclass(frozen=True)
class Package:
    """`version` is None unless the package works. `state` is dpkg's."""

    package: str
    version: str | None
    state: str
    held: bool


@fact(
    Package,
    tool="package_installed",
    is_like_ssh=False,
    is_single=True,
    next_steps=lambda rows, _: [
        ("install_package", {"package": r.package}) for r in rows if not r.version
    ],
)
def package(
    shell: Shell,
    package: Annotated[str, Arg("A Debian package.", "htop", PACKAGE, clean=package_named)],
) -> Rows:
    """Whether a program is installed on machines, and in which version."""
    state = report_in(output(shell, *states(package), good=(0, 1))).state(package)
    status = "half-installed" if state.needs_reinstallation else state.status
    row = Package(package, state.version if state.works else None, status, state.is_held)
    return Rows([row], _package_summary)


def _package_summary(machine: str, rows: Sequence[Package]) -> Text:
    [row] = rows
    state = ("held" if row.held else "installed") if row.version else row.state
    return Text(
        "package-summary", machine=machine, package=row.package, version=row.version, state=state
    )


@dataclass(frozen=True)
class Update:
    package: str
    installed: str
    available: str
    security: bool
    held: bool


@fact(
    Update,
    tool="list_updates",
    next_steps=lambda rows, _: [] if all(row.held for row in rows) else [("update_machine", {})],
    panel=Panel(
        "updates", every=60, tools=["update_machine"], main=["package", "available", "security"]
    ),
)
def updates(shell: Shell) -> Rows:
    """Pending updates by name, with security updates and held packages marked."""
    text = output(shell, "sh", "-c", _UPDATES)
    return Rows(parse_updates(text), partial(updates_summary, days_since_refresh(text)))


def parse_updates(text: str) -> list[Update]:
    """Parse `apt list --upgradable` and the held packages. Security updates come first."""
    held = set(re.findall(r"^held (\S+)$", text, re.MULTILINE))
    found = [
        Update(
            name,
            installed,
            available,
            security=any(suite.endswith("-security") for suite in suites.split(",")),
            held=bool(held & {name, f"{name}:{architecture}"}),
        )
        for name, suites, available, architecture, installed in _UPGRADABLE.findall(text)
    ]
    return sorted(found, key=lambda each: (not each.security, each.package))


def days_since_refresh(text: str) -> int | None:
    """The age of the newest package list by the machine's clock; None if there is none."""
    now = re.findall(r"^now (\d{1,12})$", text, re.MULTILINE)
    fetched = re.findall(r"^fetched (\d{1,12})$", text, re.MULTILINE)
    return max(0, int(now[0]) - max(map(int, fetched))) // _DAY if now and fetched else None


def updates_summary(days: int | None, machine: str, rows: Sequence[Update]) -> Text:
    if days is None:
        return Text("updates-no-lists", machine=machine)
    return Text(
        "updates-summary",
        machine=machine,
        count=len(rows),
        names=some([each.package for each in rows]),
        security=sum(each.security for each in rows),
        held=sum(each.held for each in rows),
        days=days,
    )
