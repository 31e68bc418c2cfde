"""Read-only apt and dpkg queries: installed packages and simulated changes."""

import re
from collections.abc import Sequence
from contextlib import suppress

from agent_app.errors import ToolRefused
from agent_app.models import ToolResult
from agent_app.plain_text import one_line
from agent_app.tools.machines.ssh import run_on_machine
from fleet.errors import Unreachable
from fleet.messages import Text, localized, translate
from fleet.models import Machine
from fleet.operations import apt
from fleet.operations.models import Operation
from fleet.settings import Settings

_SECONDS = 30.0
_MOST_PACKAGES = 50
_SHOWN = 6
# apt lists the packages last, so a cut simulation would look like "nothing to do".
_OUTPUT_LIMIT = 1 << 20
_PLANNED = re.compile(r"^Inst (\S+)", re.MULTILINE)
_ERRORS = re.compile(r"^E: (.+)$", re.MULTILINE)
_UNKNOWN = re.compile(r"^E: Unable to locate package (\S+)", re.MULTILINE)


def package_names(text: str) -> list[str]:
    """Map comma-separated program names to Debian package names. Raises ToolRefused. Pure."""
    names = [*dict.fromkeys(apt.package_named(name.strip()) for name in text.lower().split(","))]
    if len(names) > _MOST_PACKAGES or not all(re.search(apt.PACKAGE, name) for name in names):
        raise localized(ToolRefused, "package-bad-name", name=repr(text[:80]), most=_MOST_PACKAGES)
    return names


async def installed(settings: Settings, machine: Machine, name: str, language: str) -> ToolResult:
    """Whether a package is installed, with its `version` in the result's data."""
    package = apt.package_named(name)
    version = apt.version_in(await _output(settings, machine, apt.installed_version(package)))
    key = "package-version" if version else "package-absent"
    text = translate(key, language, package=package, version=version, machine=machine.name)
    return ToolResult(ok=True, text=text, data={"version": version}, untrusted=True)


async def simulate(
    settings: Settings, machine: Machine, operation: Operation, names: Sequence[str]
) -> str:
    """The output of `apt-get -s` for an installation, a removal or an update."""
    commands = {
        Operation.INSTALL: apt.planned_install(*names),
        Operation.REMOVE: apt.planned_removal(*names),
        Operation.UPDATE: apt.planned_upgrade(),
    }
    return await _output(settings, machine, commands[operation])


async def check_removal(
    settings: Settings, machines: Sequence[Machine], names: Sequence[str]
) -> None:
    """Raise ToolRefused if the removal affects a required package or would do nothing.

    The removal is simulated only for a single machine; for several, the flow reports on each.
    """
    removals = names
    if len(machines) == 1 and apt.NEEDED.isdisjoint(names):
        with suppress(Unreachable):
            output = await simulate(settings, machines[0], Operation.REMOVE, names)
            removals = apt.removals_in(output)
    if needed := ", ".join(sorted(apt.NEEDED.intersection(removals))):
        raise localized(ToolRefused, "package-needed", needed=needed)
    # A remembered package can be forgotten although it is not installed.
    if len(names) == 1 and not removals and names[0] not in machines[0].packages:
        raise localized(
            ToolRefused, "package-not-there", package=names[0], machine=machines[0].name
        )


def plan_text(output: str) -> Text:
    """A summary of apt's simulation. Removals are listed in full. Pure."""
    if unknown := _UNKNOWN.search(output):
        return Text("package-plan-unknown", package=one_line(unknown[1], 100))
    if errors := _ERRORS.findall(output):
        return Text("package-plan-fails", reason=one_line(errors[-1], 300))
    added, removed = _PLANNED.findall(output), apt.removals_in(output)
    shown = ", ".join(added[:_SHOWN]) + (", …" if added[_SHOWN:] else "")
    adds = Text("package-plan-install", count=len(added), names=one_line(shown, 300))
    gone = one_line(", ".join(removed), 2_000)
    removes = Text("package-plan-remove", count=len(removed), names=gone)
    if added and removed:
        return Text("package-plan-both", adds=adds, removes=removes)
    return adds if added else removes if removed else Text("package-plan-nothing")


async def _output(settings: Settings, machine: Machine, argv: list[str]) -> str:
    in_english = ["env", "LC_ALL=C.UTF-8", *argv]
    ran = await run_on_machine(settings, machine, in_english, seconds=_SECONDS, limit=_OUTPUT_LIMIT)
    return f"{ran.data['stdout']}\n{ran.data['stderr']}"
