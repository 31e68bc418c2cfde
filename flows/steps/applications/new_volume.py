"""Give a new application its volume without a playbook, and without a restart of Nomad."""

from collections.abc import Mapping

from clients.cluster import new_volumes
from clients.cluster.nomad import Nomad
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications import runners
from fleet.cluster import volumes
from fleet.machines.records import Machine
from flows.runtime.runs import Run, machines_held
from flows.runtime.step import run_step
from flows.steps.cluster.jobs import ask_nomad
from standalone.base.errors import MusterError
from standalone.base.polling import attempts, wait_until
from tasks.base.retry import Log

_OFFER_SECONDS = 180.0
_CONNECTION_SECONDS, _POLL_SECONDS = 10.0, 0.2


def add(run: Run, machine: Machine, name: str, volume: Mapping[str, str], log: Log) -> bool:
    """Make and record the volume, which Nomad offers some seconds later. False if the role must."""
    settings, path = run.settings, volume["path"]

    def make() -> bool:
        if not Runner(Shell(settings, machine)).add_volume(name, path):
            return False
        return ask_nomad(run, lambda nomad: new_volumes.register(nomad, machine.name, name, path))

    with machines_held(run, [machine], log):
        placement = volumes.read(settings)
        for other in (x for x in placement.added if name in placement.unfinished(x)):
            if other != machine.name:  # or the role would give that one a namesake
                volumes.set_added(settings, other, name, None)
        if not runners.takes_volumes_live(settings, machine):
            return False
        # First, so that the next deployment, or the role, completes what a failure leaves.
        volumes.set_added(settings, machine.name, name, volume)
        is_made = False
        try:
            is_made = run_step("make the volume", make)
        except MusterError as error:
            log.warning("%s", error.detail)
        if is_made:
            given = volumes.read(settings).given.get(machine.name, {})
            volumes.set_given(settings, machine.name, {**given, name: volumes.Folder(path=path)})
    return is_made


def await_offer(run: Run, machine: Machine, name: str, *, is_offered: bool = True) -> None:
    """Wait until Nomad's servers know that the machine has the volume, or has it no more."""

    def agrees(nomad: Nomad) -> bool:
        return any(
            (name in node.volumes) == is_offered
            for _ in attempts(_CONNECTION_SECONDS, pause=_POLL_SECONDS)
            for node in nomad.nodes()
            if (node.name, node.status) == (machine.name, "ready")
        )

    def wait() -> None:
        wait_until(
            lambda: ask_nomad(run, agrees),
            timeout=_OFFER_SECONDS,
            problem=f"Nomad on {machine.name} has not taken up the change of the volume {name}",
            remedy="The run's log says why. See also: muster volume list",
            ignore=(MusterError,),
            pause=2,
        )

    run_step("verify", wait)
