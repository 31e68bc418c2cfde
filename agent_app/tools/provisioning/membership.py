"""Tools for who belongs to the cluster: how a new PC joins, add a machine, remove one."""

from collections.abc import Sequence

from agent_app.errors import ToolFailed
from agent_app.models import Caller, Preview, Risk, ToolResult
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.model import MACHINE, THIS_MACHINE, Arguments, Tool, takes, titled
from agent_app.tools.provisioning.installation import resolve_machine, waiting_among
from agent_app.tools.provisioning.installation_text import pc_line
from agent_app.tools.runs.playbooks import Playbooks
from clients.muster_api import MusterApi
from fleet.cluster import servers
from fleet.models import Machine
from fleet.names import check_name

_SHOWN = 5
_RETIRE = "retire-machine/retire-machine"


class MemberTools:
    def __init__(self, api: MusterApi, playbooks: Playbooks, watcher: RunWatcher) -> None:
        self._api = api
        self._playbooks = playbooks
        self._watcher = watcher

    def tools(self) -> list[Tool]:
        return [
            Tool(
                name="new_pc",
                description="How a new PC joins, and which ones wait to do so.",
                parameters=takes({}),
                run=self._new_pc,
            ),
            Tool(
                name="add_machine",
                description="Make a name known for a machine that runs Debian already.",
                parameters=takes({"name": {**MACHINE, "maxLength": 63}}, "name"),
                run=self._add,
                risk=lambda _: Risk.WRITE,
                titled=titled("Add {name}", "{name} hinzufügen"),
                settle=self._settle_name,
            ),
            Tool(
                name="remove_machine",
                description="Take a machine out of the cluster. Its disk is not touched.",
                parameters=takes(THIS_MACHINE, "machine"),
                run=self._remove,
                risk=lambda _: Risk.DESTRUCTIVE,
                challenge=lambda given: given["machine"],
                titled=titled(
                    "Remove {machine} from the cluster", "{machine} aus dem Cluster nehmen"
                ),
                settle=self._settle,
                preview=self._preview,
            ),
        ]

    async def _new_pc(self, given: Arguments, caller: Caller) -> ToolResult:
        del given
        waiting = waiting_among(await self._api.machines())
        text = joining_text(waiting, caller.language)
        return ToolResult(
            ok=True, text=text, data={"waiting": [m.name for m in waiting]}, untrusted=bool(waiting)
        )

    async def _settle_name(self, given: Arguments) -> Arguments:
        name = check_name(given["name"].strip().lower())
        if any(machine.name == name for machine in await self._api.machines()):
            raise ToolFailed(f"There is a machine {name} already.", remedy=f"Ask “how is {name}”.")
        return {"name": name}

    async def _add(self, given: Arguments, caller: Caller) -> ToolResult:
        name = (await self._api.add(given["name"])).name
        # The token in that line is a secret, which no conversation may hold.
        command = f"./muster machine token {name}"
        german = (
            f"{name} ist angelegt. Damit der Computer dazukommt, gib hier im Terminal "
            f"`{command}` ein und führe die Zeile, die es zeigt, auf {name} als root aus."
        )
        english = (
            f"{name} is added. To let that computer join, type `{command}` in a terminal here, and "
            f"run the line that it shows on {name}, as root."
        )
        text = german if caller.language == "de" else english
        return ToolResult(ok=True, text=text, data={"machine": name})

    async def _settle(self, given: Arguments) -> Arguments:
        machine = await self._meant(given)
        return {"machine": machine.name, "machine_id": machine.id}

    async def _preview(self, given: Arguments) -> Preview:
        machine = await self._meant(given)
        return Preview.of(lambda language: leaving_text(machine, language))

    async def _remove(self, given: Arguments, caller: Caller) -> ToolResult:
        machine = await self._meant(given)
        if servers.LABEL in machine.labels:
            return await self._leave(machine, caller)
        await self._api.retire(machine.id)
        german = f"{machine.name} gehört nicht mehr dazu. Auf seiner Platte ist alles, wie es war."
        english = f"{machine.name} is removed. Its disk is as it was."
        return ToolResult(ok=True, text=german if caller.language == "de" else english)

    async def _leave(self, machine: Machine, caller: Caller) -> ToolResult:
        """Start the run that takes a member out of the cluster, which can take minutes."""
        run = await self._playbooks.start(
            _RETIRE, {"machine": machine.name}, name=machine.name, key=caller.approval
        )
        await self._watcher.watch(
            run, caller.conversation, requester=caller.requester, language=caller.language
        )
        german = (
            f"{machine.name} verlässt den Cluster, sobald seine Aufgaben woanders laufen. Ich sage "
            "hier, wenn es fertig ist."
        )
        english = (
            f"{machine.name} leaves the cluster once its jobs run elsewhere. I tell you here when "
            "it is done."
        )
        text = german if caller.language == "de" else english
        return ToolResult(ok=True, text=text, data={"run": run.id})

    async def _meant(self, given: Arguments) -> Machine:
        known = await self._api.machines()
        return resolve_machine(given["machine"], given.get("machine_id"), known)


def leaving_text(machine: Machine, language: str) -> str:
    """Describe the consequences of removing a machine from the cluster. Pure."""
    if language == "de":
        return (
            f"{machine.name} ({machine.address or 'ohne Adresse'}) verlässt den Cluster: Sein "
            "Token gilt nicht mehr, Muster konfiguriert ihn nicht mehr, und sein Name wird frei. "
            "Was auf seiner Platte ist, bleibt."
        )
    return (
        f"{machine.name} ({machine.address or 'without an address'}) is {machine.state.value}. It "
        "leaves the cluster: its token stops working, Muster no longer configures it, and its name "
        "is free again. What is on its disk stays."
    )


def joining_text(waiting: Sequence[Machine], language: str = "en") -> str:
    """Instructions for adding a PC, after a list of those already discovered. Pure."""
    german = language == "de"
    if waiting:
        lines = [f"- {machine.name}: {pc_line(machine)}" for machine in waiting[:_SHOWN]]
        first = waiting[0].name
        told = (
            f"{len(waiting)} neue{'r' * (len(waiting) == 1)} PC{'s' * (len(waiting) > 1)} "
            f"{'warten' if len(waiting) > 1 else 'wartet'} schon:"
            if german
            else f"{len(waiting)} new PC{'s' * (len(waiting) > 1)} "
            f"{'wait' if len(waiting) > 1 else 'waits'} already:"
        )
        then = (
            f"Sag „untersuche {first}“, um zu sehen, was darin steckt, oder „installiere Debian "
            f"auf {first}“. Ich frage, bevor ich etwas lösche."
            if german
            else f"Say “inspect {first}” to see what is in it, or “install Debian on {first}”. I "
            "ask before I erase anything."
        )
        return "\n".join([told, *lines, "", then])
    if german:
        return (
            "Es gibt zwei Wege:\n"
            "- Der PC ist leer oder darf gelöscht werden: Verbinde ihn per Kabel und starte ihn "
            "vom Netzwerk. Er erscheint hier, und ich frage dich, bevor ich etwas installiere.\n"
            "- Auf ihm läuft schon Debian: Sag „füge einen Rechner namens lab-7 hinzu“."
        )
    return (
        "There are two ways:\n"
        "- The PC is empty, or may be erased: connect it by cable and let it start from the "
        "network. It appears here, and I ask you before I install anything.\n"
        "- It runs Debian already: say “add a machine called lab-7”."
    )
