"""The files of the control node that the agent uses: TODO.md, the SSH key and pinned host keys.

Everything else comes through APIs. To run the agent on a different host from the registry, copy or
mount these files at the configured paths, or replace this module.
"""

import asyncio
from collections.abc import Sequence
from pathlib import Path

from fleet.health.rules.requests import failed_requests
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.home.todo import Listed
from fleet.machines.records import Machine
from fleet.machines.ssh_options import known_hosts_path
from standalone.base.errors import StorageFailed


async def read_todo(settings: Settings) -> Sequence[Listed]:
    """Return TODO.md's entries. Raises StorageFailed if the file is unreadable."""
    try:
        return await asyncio.to_thread(todo.read, settings.todo_file)
    except OSError as error:
        raise StorageFailed(
            f"{settings.todo_file} cannot be read: {error.strerror}.",
            remedy="Make it readable for the user who runs the agent.",
        ) from error


async def todo_entries(settings: Settings, run: str | None = None) -> Sequence[Listed]:
    """Return TODO.md's entries, optionally for one flow run; empty if it is unreadable."""
    try:
        entries = await read_todo(settings)
    except StorageFailed:
        return ()
    return [entry for entry in entries if run in {None, entry.flow_run_id}]


def request_id(entry: Listed) -> str | None:
    """The id of an entry's condition, if it is a failed request that can be dismissed. Pure."""
    found = [] if entry.is_finding else failed_requests([entry])
    return found[0].id if found else None


async def failed_requests_by_id(settings: Settings) -> dict[str, Listed]:
    """The newest open entry of each failed request by its condition's id, the newest last."""
    found: dict[str, Listed] = {}
    for entry in await todo_entries(settings):
        if name := request_id(entry):
            found.pop(name, None)
            found[name] = entry
    return found


def pinned_host_keys(settings: Settings, machine: Machine) -> frozenset[str]:
    """Return a machine's pinned SSH host key lines; empty before provisioning."""
    try:
        text = known_hosts_path(settings, machine).read_text(encoding="utf-8")
    except OSError:
        return frozenset()
    return frozenset(line for line in text.splitlines() if line.strip())


def ssh_key(settings: Settings) -> Path:
    """The private SSH key that the machines accept."""
    return settings.ssh_key_file
