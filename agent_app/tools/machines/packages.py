"""Whether a package is installed."""

from agent_app.models import ToolResult
from agent_app.tools.machines.ssh import run_on_machine
from fleet.messages import translate
from fleet.models import Machine
from fleet.operations import apt
from fleet.settings import Settings


async def installed(settings: Settings, machine: Machine, name: str, language: str) -> ToolResult:
    """Whether a package is installed, with its `version` in the result's data."""
    package = apt.package_named(name)
    ran = await run_on_machine(settings, machine, apt.states(package), seconds=30)
    state = apt.report_in(ran.data["stdout"]).state(package)
    version = state.version if state.works else None
    key = "package-version" if version else "package-absent"
    text = translate(key, language, package=package, version=version, machine=machine.name)
    return ToolResult(ok=True, text=text, data={"version": version}, untrusted=True)
