"""The fleet that the labelled sentences refer to, and the real embedding model."""

from datetime import UTC, datetime
from pathlib import Path

from agent_app.memory.reference import compare
from fleet.home.settings import load_settings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from tasks.models.export_embedder import export_embedder, installed


def ready_machine(name: str, *groups: str) -> Machine:
    now = datetime.now(UTC)
    return Machine(
        id=f"id-{name}",
        name=name,
        state=MachineState.READY,
        reason=None,
        address="127.0.0.1",
        mac=None,
        boot_id=None,
        ssh_host_keys=("ssh-ed25519 AAAA",),
        hardware=None,
        created_at=now,
        updated_at=now,
        ready_at=now,
        labels=dict.fromkeys(groups, ""),
    )


FLEET = (
    *(ready_machine(f"lab-{number}", "classroom") for number in (1, 2, 3)),
    *(ready_machine(f"node-{number}", "office") for number in (4, 5)),
    ready_machine("nas"),
    ready_machine("kitchen"),
)
JOBS = ("web", "wiki", "coder")


def embedding_cache() -> Path:
    """The usual cache folder, after installing the embedding model there if it is missing."""
    settings = load_settings()
    if not installed(settings.cache_dir):
        export_embedder(settings.cache_dir, settings, report=print, check=compare)
    return settings.cache_dir
