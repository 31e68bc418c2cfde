"""Ask a machine what a cancelled manual provisioning has left."""

from datetime import UTC, datetime, timedelta

from clients.prefect.responses import FlowRun
from clients.ssh.verification import verify
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import manual_provisioning
from fleet.machines.registry.database import Registry
from standalone.base.errors import MusterError, Unreachable

# The playbook may have been rebooting it.
_RETURNS_WITHIN = timedelta(minutes=5)


def settle(settings: Settings, registry: Registry, machine: Machine, run: FlowRun) -> None:
    """Keep a machine ready if it was, and still passes its check. Otherwise it fails."""
    with registry.read() as session:
        was_ready = manual_provisioning.was_ready(session, machine.id)
    reason = "cancelled before its configuration was complete"
    if was_ready:
        try:
            verify(settings, machine)
            reason = ""
        except MusterError as error:
            is_recent = run.state and datetime.now(UTC) - run.state.timestamp < _RETURNS_WITHIN
            if isinstance(error, Unreachable) and is_recent:
                return
            reason = f"cancelled, and its check then failed: {error.detail}"
    with registry.write() as session:
        now = datetime.now(UTC)
        if reason:
            manual_provisioning.ended(session, machine.id, run.id, now=now, reason=reason)
        else:
            manual_provisioning.still_ready(session, machine.id, run.id, now=now)
