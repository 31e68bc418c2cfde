"""Back up the cluster's state to one file, and restore it.

The file is a tar archive, sealed with the key of `fleet/home/pki/encryption.py`; an older one is
not sealed:

- `consul.snapshot`, `nomad.snapshot`: what the servers agreed on, as their programs write it
- `nomad.keys`: a tar archive of the keys that open Nomad's variables; empty from Nomad 1.9 on
- `secrets/…`: the cluster's own secrets, as `fleet/cluster/credentials.py` names them
- `versions/…`: the versions of Consul and Nomad; missing in older backups
"""

import asyncio
import io
import logging
import tarfile
import time
from collections.abc import Awaitable, Callable, Collection, Mapping, Sequence
from contextlib import ExitStack, suppress
from datetime import UTC, datetime
from pathlib import Path

from clients.cluster.connection import (
    accepts_token,
    ensure_agent_tokens,
    led,
    present,
    reached,
    read_status,
)
from clients.errors import Refused, ServiceUnreachable
from clients.ssh import client as ssh
from fleet.backups.overview import cluster_folder
from fleet.cluster import credentials, servers
from fleet.home.pki import encryption
from fleet.home.settings import Settings
from fleet.home.state.reading import warn_if_damaged
from fleet.machines.records import Machine
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest

logger = logging.getLogger(__name__)

_CONSUL, _NOMAD, _KEYS = "consul.snapshot", "nomad.snapshot", "nomad.keys"
_SECRETS, _VERSIONS = "secrets/", "versions/"
# From Nomad 1.9 on the keys are in the snapshot, and the folder is empty, missing or left over.
_SAVE_KEYS = "tar --create --ignore-failed-read --directory=/var/lib/nomad/server keystore"
_PUT_KEYS = "tar --extract --directory=/var/lib/nomad/server"
_LIST_KEYS = "find /var/lib/nomad/server -maxdepth 2 -path '*/keystore/*' -printf '%P\\n'"
_RESTART_SECONDS = 120.0
_LOSS_SECONDS = 30.0
_REGISTER_SECONDS = 90.0
_MOST_BYTES = 2 * 1024**3 - 1024**2
_KEPT_FOR_ROLLBACK = 5
_KEPT_RECENT = 3
_NO_CLUSTER = "Make one: muster cluster create"


async def save(settings: Settings, machines: Sequence[Machine], file: Path) -> None:
    """Write a backup of the cluster's state. Raises InvalidRequest or ServiceUnreachable."""
    if not servers.members(machines):
        raise InvalidRequest("There is no cluster.", remedy=_NO_CLUSTER)
    parts = {_SECRETS + name: text for name, text in credentials.shared(settings).items()}
    parts |= {
        _VERSIONS + name: text.encode() for name, text in credentials.versions(settings).items()
    }
    async with led(settings, machines) as neighbours:
        parts[_CONSUL] = await neighbours.consul.snapshot()
        if await neighbours.consul.has_nomad():
            parts[_NOMAD] = await asyncio.to_thread(neighbours.nomad.snapshot)
            parts[_KEYS] = await ssh.run(settings, neighbours.server, _SAVE_KEYS)
    copy = await asyncio.to_thread(encryption.seal, _packed(parts), encryption.backup_key(settings))
    atomic_write(file, copy, 0o600)


async def save_for_rollback(settings: Settings, machines: Sequence[Machine]) -> Path:
    """Back up the state that a restore is about to replace. Raises like `save`."""
    file = cluster_folder(settings) / f"before-restore-{datetime.now(UTC):%Y-%m-%d-%H%M%S}.backup"
    file.parent.mkdir(mode=0o700, exist_ok=True)
    await save(settings, machines, file)
    return file


def prune_rollbacks(settings: Settings) -> None:
    """Delete all but the newest files of `save_for_rollback`."""
    files = sorted(cluster_folder(settings).glob("before-restore-*.backup"))
    for old in files[:-_KEPT_FOR_ROLLBACK]:
        old.unlink()


def keep_recent(settings: Settings, snapshot: Path) -> None:
    """Copy a backup's snapshot into the home, and delete all but the newest of these copies."""
    folder = cluster_folder(settings)
    folder.mkdir(mode=0o700, exist_ok=True)
    file = folder / f"cluster-{datetime.now(UTC):%F-%H%M%S}-auto.backup"
    atomic_write(file, snapshot.read_bytes(), 0o600)
    others = sorted({*folder.glob("cluster-*-auto.backup")} - {file}, reverse=True)
    for old in others[_KEPT_RECENT - 1 :]:
        old.unlink(missing_ok=True)


def verify(settings: Settings, file: Path, key: Path | None = None) -> None:
    """Raise InvalidRequest unless `restore` can read the file."""
    _read(file, key or encryption.backup_key(settings))


async def restore(
    settings: Settings, machines: Sequence[Machine], file: Path, key: Path | None = None
) -> None:
    """Replace a running cluster's state with a backup. Safe to interrupt and to repeat.

    Raises InvalidRequest if the file is not a backup or there is no cluster, and ServiceUnreachable
    without a leader.
    """
    parts = _read(file, key or encryption.backup_key(settings))
    secrets = {
        name.removeprefix(_SECRETS): content
        for name, content in parts.items()
        if name.startswith(_SECRETS)
    }
    credentials.restore_missing(settings, secrets)
    if not servers.members(machines):
        for program in credentials.PROGRAMS:
            if version := parts.get(_VERSIONS + program):
                credentials.record_version(settings, program, version.decode())
        raise InvalidRequest(
            "The cluster's secrets are in place, but there is no cluster yet.",
            remedy="Create the cluster, then restore this backup again: muster cluster create",
        )
    online = await present(settings, servers.members(machines))
    with ExitStack() as held:  # also tells the cluster's watch that this is planned
        for machine in sorted(online, key=lambda each: each.id):
            path, timeout = (
                locks.machine_lock_path(settings.locks_dir, machine.id),
                settings.lock_timeout,
            )
            held.enter_context(
                locks.hold(path, what=machine.name, timeout=timeout, waiting=logger.warning)
            )
        await _restore_snapshot(settings, machines, "consul", parts)
        # The current members may differ from those in the backup.
        await _retry(lambda: ensure_agent_tokens(settings, machines))
        await _rebuild_catalog(settings, machines, online)
        if _NOMAD in parts:
            await _restore_nomad(settings, machines, online, parts)
            await _wait_until_registered(settings, machines, {each.name for each in online})


async def _rebuild_catalog(
    settings: Settings, machines: Sequence[Machine], online: Sequence[Machine]
) -> None:
    """Replace the members' entries in Consul's restored catalog with what runs now.

    The agents cannot: a reinstalled member's name is reserved for its old node id, and an
    agent's token may not deregister a service that has ended since the backup.
    """

    async def deregister() -> None:
        async with led(settings, machines) as neighbours:
            for member in servers.members(machines):
                await neighbours.consul.deregister_node(member.name)

    async def check_registered() -> None:
        async with led(settings, machines) as neighbours:
            found = {node.name for node in await neighbours.consul.nodes() if "nomad" in node.meta}
        if missing := sorted({each.name for each in online} - found):
            raise ServiceUnreachable(f"{', '.join(missing)} did not register with Consul.")

    await _retry(deregister)
    for machine in online:  # a running agent would notice only after minutes
        await ssh.run(settings, machine, "systemctl restart consul")
    try:
        await _retry(check_registered)
    except ServiceUnreachable as error:
        logger.warning("%s Repair that: muster cluster repair", error)


async def _restore_nomad(
    settings: Settings,
    machines: Sequence[Machine],
    online: Sequence[Machine],
    parts: Mapping[str, bytes],
) -> None:
    # Nomad reads key files only when it starts. An offline server gets the keys from the others.
    keys = _unpacked(parts[_KEYS]).keys()
    for server in filter(servers.is_server, online) if keys else ():
        if keys - (await ssh.run(settings, server, _LIST_KEYS)).decode(errors="replace").split():
            await ssh.run(settings, server, _PUT_KEYS, parts[_KEYS])
            await ssh.run(settings, server, "systemctl restart nomad")
    await _retry(lambda: _check_token(settings, machines, "nomad"))
    running: set[str] = set()

    async def find_running() -> None:
        async with led(settings, machines) as neighbours:
            running.update(await asyncio.to_thread(neighbours.nomad.running_allocations))

    await _retry(find_running)
    # After an interrupted restore the servers report the backup's allocations, so what they
    # reported before it is kept.
    record = credentials.folder_of(settings) / "allocations.pending"
    warn_if_damaged(settings.home, record)
    alive = running.intersection(record.read_text().split()) if record.exists() else running
    atomic_write(record, "\n".join(sorted(alive)), 0o600)
    await _restore_snapshot(settings, machines, "nomad", parts)
    await _retry(lambda: _replace_ended(settings, machines, alive))
    record.unlink()
    # A client that is not in the snapshot registers again only when it starts.
    for machine in online:
        await ssh.run(settings, machine, "systemctl restart nomad")
    await _retry(lambda: _check_token(settings, machines, "nomad"))


async def _replace_ended(
    settings: Settings, machines: Sequence[Machine], alive: Collection[str]
) -> None:
    """Replace the allocations that ran at the time of the backup, but are not among `alive`.

    Their clients neither start them nor report their end again, so they would count as running
    for ever. Only the loss of their node ends them.
    """
    async with led(settings, machines) as neighbours:
        running = await asyncio.to_thread(neighbours.nomad.running_allocations)
        await asyncio.to_thread(neighbours.nomad.mark_lost, running.keys() - alive, _LOSS_SECONDS)


async def _restore_snapshot(
    settings: Settings, machines: Sequence[Machine], program: str, parts: Mapping[str, bytes]
) -> None:
    """Upload a snapshot; keep the current ACL token until the backup's token is accepted."""
    saved = parts.get(f"{_SECRETS}{program}.token", b"").decode().strip()
    async with led(settings, machines) as neighbours:
        credentials.stage_token(settings, program, saved)
        if program == "consul":
            await neighbours.consul.restore(parts[_CONSUL])
        else:
            await asyncio.to_thread(neighbours.nomad.restore, parts[_NOMAD])
    await _retry(lambda: _check_token(settings, machines, program, saved))
    credentials.clear_pending(settings, program)


async def _check_token(
    settings: Settings, machines: Sequence[Machine], program: str, expected: str = ""
) -> None:
    """Raise Refused unless the stored token works and matches the expected token, if given."""
    async with reached(settings, machines) as neighbours:  # adopts a pending token that works
        works = await accepts_token(neighbours.consul if program == "consul" else neighbours.nomad)
    if not works or expected not in ("", credentials.token_of(settings, program)):
        raise Refused(
            f"{program.capitalize()} does not accept the management token.",
            remedy="No token was discarded. See `muster cluster status`, then restore again.",
        )


async def _wait_until_registered(
    settings: Settings, machines: Sequence[Machine], missing: set[str]
) -> None:
    """Wait until Nomad has these members. One that stays away does not undo the restore."""
    deadline = time.monotonic() + _REGISTER_SECONDS
    while time.monotonic() < deadline:
        with suppress(ServiceUnreachable, Refused):
            status = await read_status(settings, machines)
            missing = missing - {each.name for each in status.members if each.runs_jobs}
        if not missing:
            return
        await asyncio.sleep(1)
    names = ", ".join(sorted(missing))
    logger.warning("%s did not register with Nomad. Repair that: muster cluster repair", names)


async def _retry(step: Callable[[], Awaitable[object]]) -> None:
    """Retry a step during a leader election. Raises ServiceUnreachable or Refused."""
    deadline = time.monotonic() + _RESTART_SECONDS
    while True:
        try:
            await step()
            return
        except ServiceUnreachable, Refused:  # a starting server has not loaded its tokens yet
            if time.monotonic() > deadline:
                raise
        await asyncio.sleep(1)


def _unpacked(content: bytes) -> dict[str, bytes]:
    with tarfile.open(fileobj=io.BytesIO(content), mode="r:") as archive:
        return {
            entry.name: file.read() for entry in archive if (file := archive.extractfile(entry))
        }


def _packed(parts: Mapping[str, bytes]) -> bytes:
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as archive:
        for name, content in parts.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(content), 0o600
            archive.addfile(entry, io.BytesIO(content))
    return packed.getvalue()


def _read(file: Path, key: Path) -> dict[str, bytes]:
    try:
        if file.stat().st_size > _MOST_BYTES:
            raise InvalidRequest(f"{file} is larger than 2 GB, so it is not a cluster backup.")
        content = file.read_bytes()
        if encryption.is_sealed(content):
            content = encryption.unseal(content, key)
        parts = _unpacked(content)
    except (OSError, tarfile.TarError) as error:
        raise InvalidRequest(f"{file} cannot be read: {error}") from error
    if _CONSUL not in parts or (_NOMAD in parts) != (_KEYS in parts):
        raise InvalidRequest(
            f"{file} is not a cluster backup.", remedy="Make one: muster cluster backup"
        )
    return parts
