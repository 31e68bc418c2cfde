"""The Prefect tasks of a provisioning run. A retry skips finished ones, except `verify`."""

import hashlib
import json
from collections.abc import Callable, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

from prefect import task
from prefect.context import TaskRunContext
from prefect.logging import get_run_logger
from prefect.results import ResultRecord
from pydantic import BaseModel

from clients.prefect.environment import results_dir
from clients.ssh import verification
from fleet.cluster import inventory
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from tasks.base.retry import retry_transient
from tasks.machines import ssh


def _done_once(context: TaskRunContext, parameters: dict[str, Any]) -> str:
    """The cache key of a finished step: its run, its name, and the machine's data at that time.

    A new address or new host keys change the key, so the step is done again.
    """
    machine: Machine = parameters["machine"]
    facts = [machine.id, machine.name, machine.address, machine.ssh_host_keys]
    digest = hashlib.sha256(json.dumps(facts).encode()).hexdigest()[:16]
    key = f"{context.task_run.flow_run_id}-{context.task.name.replace(' ', '-')}-{digest}"
    _expire_unless_loadable(results_dir(parameters["settings"]) / key)
    return key


def _expire_unless_loadable(stored: Path) -> None:
    """Delete a result that is damaged, or whose class has moved or changed; its step runs again."""
    with suppress(OSError, ValueError):
        # Prefect returns the raw mapping if it cannot import the class.
        if isinstance(ResultRecord.deserialize(stored.read_bytes()).result, BaseModel):
            return
    stored.unlink(missing_ok=True)


@task(
    name="pin host keys",
    persist_result=True,
    result_serializer="json",
    cache_key_fn=_done_once,
)
def pin_host_keys(settings: Settings, machine: Machine) -> ssh.Pinned:
    """Trust exactly the host keys that the machine called home with."""
    pinned = ssh.pin_host_keys(settings, machine)
    state = "pinned" if pinned.changed else "pinned already"
    get_run_logger().info(
        "%s: %d host keys %s", machine.name, len(machine.ssh_host_keys or ()), state
    )
    return pinned


@task(
    name="refresh inventory",
    persist_result=True,
    result_serializer="json",
    cache_key_fn=_done_once,
)
def refresh_inventory(
    settings: Settings,
    machine: Machine,  # noqa: ARG001 - its key tells when the step is done
    read: Callable[[], Sequence[Machine]],
) -> inventory.InventoryView:
    """Write the inventory of all machines that `read` returns."""
    view = inventory.refresh(settings, read)
    state = "changed" if view.changed else "unchanged"
    get_run_logger().info("inventory of %d machines %s", len(view.machines), state)
    return view


# No persisted result: every retry, even after Completed, must look at the machine again before it
# calls it ready.
@task(name="verify", persist_result=False)
def verify(settings: Settings, machine: Machine) -> verification.Verification:
    """Check on the machine itself that the playbook has configured it."""
    log = get_run_logger()
    seen = retry_transient(settings, log)(verification.verify, settings, machine)
    log.info("%s answers by its name and has the roles: %s", machine.name, ", ".join(seen.roles))
    return seen
