"""An application as a deployment leaves it in the home."""

from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from tests.support.cluster import ready_machine


def online(name: str, address: str) -> Machine:
    machine = ready_machine(name, address, [f"ssh-ed25519 {name}"])
    health = machine.health.model_copy(update={"status": "online"})
    return machine.model_copy(update={"health": health})


def file_of(name: str) -> JobFile:
    web = {"image": f"{name}:1", "ports": [{"published": "8096", "target": 8096}]}
    return JobFile(text="", application=Application(name=name, config={"services": {"web": web}}))


def record(settings: Settings, name: str, machine: str, pin: str = "old") -> volumes.Volume:
    version = records.Version(file=file_of(name), images=(pin,), revision=1)
    records.write(settings.home, records.Record(present=version))
    folder_of(settings).mkdir(parents=True, exist_ok=True)
    others = volumes.read(settings).given.get(machine, {})
    volumes.set_given(settings, machine, {**others, name: volumes.Folder(path=f"/srv/{name}")})
    return volumes.read(settings).choose(name)
