"""Tools for the packages of machines: update, install, remove, and whether one is installed."""

import asyncio
from collections.abc import Sequence

from agent_app.errors import ToolRefused
from agent_app.models import LANGUAGES, Caller, Preview, Risk, Texts, ToolResult
from agent_app.tools.machines import shell_commands as commands
from agent_app.tools.machines.managed import (
    SHORT_SECONDS,
    SPARE_SECONDS,
    ManagedMachines,
    output_of,
)
from agent_app.tools.model import THIS_MACHINE, Arguments, Tool, takes, titled
from agent_app.tools.runs.playbooks import EVERY_MACHINE, LONGEST_LIMIT, settled_limit
from fleet.errors import MusterError

# An old PC with a slow line may take an hour for its first updates.
_PACKAGE_SECONDS = 3600.0
_SEVERAL = {**THIS_MACHINE, "machine": {**THIS_MACHINE["machine"], "maxLength": LONGEST_LIMIT}}
_PACKAGE = {"type": "string", "pattern": commands.PACKAGE, "description": "A Debian package."}
_ONE_PACKAGE = takes({**THIS_MACHINE, "package": _PACKAGE}, "machine", "package")


class PackageTools:
    """Makes the tools."""

    def __init__(self, machines: ManagedMachines) -> None:
        self._machines = machines

    def tools(self) -> list[Tool]:
        return [
            Tool(
                name="update_machine",
                description="Install the updates of all packages of a machine, or of several with "
                "commas between, or of all with `machines`.",
                parameters=takes(_SEVERAL, "machine"),
                run=self._update,
                risk=lambda _: Risk.WRITE,
                titled=titled(
                    "Install the updates on {machine}", "Die Updates auf {machine} einspielen"
                ),
                settle=self._settle_several,
                preview=self._planned_updates,
                timeout=_PACKAGE_SECONDS + SPARE_SECONDS,
                idempotent=True,
            ),
            Tool(
                name="install_package",
                description="Install a program on a machine, as a package of Debian.",
                parameters=_ONE_PACKAGE,
                run=self._install,
                risk=lambda _: Risk.WRITE,
                titled=titled(
                    "Install {package} on {machine}", "{package} auf {machine} installieren"
                ),
                settle=self._settle_package,
                preview=lambda given: self._planned(
                    given, commands.planned_install(given["package"])
                ),
                timeout=_PACKAGE_SECONDS + SPARE_SECONDS,
                idempotent=True,
            ),
            Tool(
                name="remove_package",
                description="Remove a program, which is a package of Debian, from a machine.",
                parameters=_ONE_PACKAGE,
                run=self._remove,
                risk=lambda _: Risk.WRITE,
                titled=titled(
                    "Remove the program {package} from {machine}",
                    "Das Programm {package} von {machine} entfernen",
                ),
                settle=self._settle_removal,
                preview=self._planned_removal,
                timeout=_PACKAGE_SECONDS + SPARE_SECONDS,
                idempotent=True,
            ),
            Tool(
                name="package_installed",
                description="Whether a program is installed on a machine, and in which version.",
                parameters=_ONE_PACKAGE,
                run=self._installed,
            ),
        ]

    async def _settle_several(self, given: Arguments) -> Arguments:
        names = given["machine"]
        if names == EVERY_MACHINE or "," in names:
            names = settled_limit(names, await self._machines.known())
        if "," not in names:
            return await self._machines.settle({**given, "machine": names})
        for name in names.split(","):
            await self._machines.settle({"machine": name})
        return {"machine": names}

    async def _settle_package(self, given: Arguments) -> Arguments:
        settled = await self._machines.settle(given)
        return {**settled, "package": commands.package_named(given["package"])}

    async def _settle_removal(self, given: Arguments) -> Arguments:
        """Refuses to remove what is not there, and what Muster needs to reach the machine."""
        settled = await self._settle_package(given)
        check_may_go(settled["machine"], settled["package"], await self._removals(settled))
        return settled

    async def _update(self, given: Arguments, caller: Caller) -> ToolResult:
        names = given["machine"].split(",")
        if len(names) == 1:
            return await self._update_one(given, caller.language)

        async def update(name: str) -> ToolResult:
            try:
                return await self._update_one({"machine": name}, caller.language)
            except MusterError as error:
                return ToolResult(ok=False, text=str(error), untrusted=True)

        ends = await asyncio.gather(*map(update, names))
        return ToolResult(
            ok=all(end.ok for end in ends),
            text="\n".join(f"- {end.text}" for end in ends),
            details="\n".join(end.details for end in ends if end.details) or None,
            untrusted=True,
        )

    async def _update_one(self, given: Arguments, language: str) -> ToolResult:
        machine = await self._machines.meant(given)
        ran = await self._machines.run(machine, commands.upgrade(), _PACKAGE_SECONDS)
        made = commands.updated_text if ran.ok else commands.failed_text
        return ran.model_copy(update={"text": made(machine.name, output_of(ran), language)})

    async def _install(self, given: Arguments, caller: Caller) -> ToolResult:
        machine, package = await self._machines.meant(given), given["package"]
        ran = await self._machines.run(machine, commands.install(package), _PACKAGE_SECONDS)
        output, language = output_of(ran), caller.language
        text = (
            commands.installed_text(machine.name, package, output, language)
            if ran.ok
            else commands.failed_text(machine.name, output, language)
        )
        return ran.model_copy(update={"text": text})

    async def _remove(self, given: Arguments, caller: Caller) -> ToolResult:
        machine, package = await self._machines.meant(given), given["package"]
        ran = await self._machines.run(machine, commands.remove(package), _PACKAGE_SECONDS)
        text = (
            commands.removed_text(machine.name, package, caller.language)
            if ran.ok
            else commands.failed_text(machine.name, output_of(ran), caller.language)
        )
        return ran.model_copy(update={"text": text})

    async def _installed(self, given: Arguments, caller: Caller) -> ToolResult:
        machine = await self._machines.meant(given)
        package = commands.package_named(given["package"])
        ran = await self._machines.run(machine, commands.installed_version(package), SHORT_SECONDS)
        version = commands.version_in(output_of(ran))
        text = commands.version_text(machine.name, package, version, caller.language)
        return ToolResult(ok=True, text=text, data={"version": version}, untrusted=True)

    async def _removals(self, given: Arguments) -> tuple[str, ...]:
        argv = commands.planned_removal(given["package"])
        ran = await self._machines.run(await self._machines.meant(given), argv, SHORT_SECONDS)
        return commands.removals_in(output_of(ran))

    async def _planned_removal(self, given: Arguments) -> Preview:
        removals = await self._removals(given)
        return Preview.of(lambda language: commands.removal_text(removals, language))

    async def _planned_updates(self, given: Arguments) -> Preview:
        """What changes on each machine. One that cannot be asked does not hold up the others."""

        async def planned(name: str) -> Texts:
            try:
                texts = (await self._planned({"machine": name}, commands.planned_upgrade())).texts
            except MusterError as error:
                texts = dict.fromkeys(LANGUAGES, str(error))
            return {language: f"{name}: {text}" for language, text in texts.items()}

        found = await asyncio.gather(*map(planned, given["machine"].split(",")))
        return Preview.of(lambda language: "\n".join(texts[language] for texts in found))

    async def _planned(self, given: Arguments, argv: list[str]) -> Preview:
        output = output_of(
            await self._machines.run(await self._machines.meant(given), argv, SHORT_SECONDS)
        )
        return Preview.of(lambda language: commands.plan_text(output, language))


def check_may_go(machine: str, package: str, removals: Sequence[str]) -> None:
    """Raise ToolRefused unless a package can be removed; `removals` go together with it. Pure."""
    if package not in removals:
        raise ToolRefused(
            f"{package} is not installed on {machine}: there is nothing to remove.",
            german=(f"{package} ist auf {machine} nicht installiert: nichts zu entfernen.", ""),
        )
    if needed := ", ".join(sorted(commands.NEEDED.intersection(removals))):
        raise ToolRefused(
            f"Removing {package} would also remove {needed}, and Muster could no longer manage "
            f"{machine}.",
            remedy="Remove it by hand if you mean it.",
            german=(
                f"Mit {package} ginge auch {needed}, und Muster könnte {machine} nicht mehr "
                "verwalten.",
                "Entferne es von Hand, wenn du es meinst.",
            ),
        )
