"""The cluster's secrets, made once and kept in `<home>/cluster`, which only its owner can read.

- `ca.crt`, `ca.key`: the cluster's own certificate authority, which excludes revoked names
- `consul.gossip`, `nomad.gossip`: encrypt what the members tell each other
- `consul.token`: may do everything in Consul; its servers have it too
- `nomad.token`: may do everything in Nomad; no member has it
- `consul.pending`, `nomad.pending`: tokens from backups whose restore has not finished
- `consul.version`, `nomad.version`: the versions that new members install
- `consul.upgrade`, `nomad.upgrade`: the version that an upgrade's current step installs
- `<machine id>/`: a member's `node.crt`, `node.key` and `node.token`; the markers `given-up` and
  those of `_ROLE_CHANGES`; `runner` (runners.py); and `consul.offer` and `nomad.offer`, the
  versions that it can be upgraded to
- `formed`: there is a cluster
- `rebuilds`: how often its only server was replaced
- `servers`: how many servers its owner wants, if they said so

The roles `consul` and `nomad` copy to each machine what it needs, and nothing of the others.
"""

import base64
import json
import secrets
import shutil
import uuid
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from typing import Any

from fleet.cluster import certificate_names, servers
from fleet.home.settings import Settings
from fleet.home.state.reading import intact, warn_if_damaged
from fleet.machines.cluster_label import LABEL
from fleet.machines.readings.records import Watched
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed

DATACENTER = certificate_names.DATACENTER
PROGRAMS = ("consul", "nomad")
_GOSSIP_BYTES = 32
_KNOWS_REVOKED = "role-revocations"
# One marker for each change of the roles that the hourly check must bring to existing members.
_ROLE_CHANGES = (
    "pinned",
    "etc-copied",
    "volumes-recorded",
    "dns-in-place",
    "dns-for-compose",
    "role-start-check",
    "catalog-pruned",
    "role-pool-volume",
    "role-timezone-file",
    _KNOWS_REVOKED,
)
_SHARED = (
    "ca.crt",
    "ca.key",
    "consul.gossip",
    "nomad.gossip",
    "consul.token",
    "nomad.token",
)


def folder_of(settings: Settings) -> Path:
    return settings.home / "cluster"


def token_of(settings: Settings, program: str) -> str:
    """The management token of `consul` or `nomad`. Raises SetupFailed if it is lost."""
    return _read(settings, folder_of(settings) / f"{program}.token")


def pending_tokens(settings: Settings, program: str) -> list[str]:
    """The management tokens that an unfinished restore may have made valid."""
    warn_if_damaged(settings.home, path := folder_of(settings) / f"{program}.pending")
    try:
        return path.read_text("ascii").split()
    except FileNotFoundError:
        return []


def stage_token(settings: Settings, program: str, token: str) -> None:
    """Store a backup's management token beside the current one, before the snapshot upload."""
    tokens = sorted({*pending_tokens(settings, program), token})
    atomic_write(folder_of(settings) / f"{program}.pending", "\n".join(tokens), 0o600)


def adopt_token(settings: Settings, program: str, token: str) -> None:
    """Replace the management token with one that the cluster has just accepted."""
    atomic_write(folder_of(settings) / f"{program}.token", token, 0o600)


def clear_pending(settings: Settings, program: str) -> None:
    (folder_of(settings) / f"{program}.pending").unlink(missing_ok=True)


def versions(settings: Settings) -> dict[str, str]:
    """Return the Consul and Nomad versions that the `hashicorp` role recorded."""
    paths = {program: folder_of(settings) / f"{program}.version" for program in PROGRAMS}
    return {program: _read(settings, path) for program, path in paths.items() if path.exists()}


def record_version(settings: Settings, program: str, version: str) -> None:
    atomic_write(folder_of(settings) / f"{program}.version", f"{version}\n", 0o644)


def stage_version(settings: Settings, program: str, version: str) -> None:
    """Set the version that the `hashicorp` role installs when it runs with the tag `upgrade`."""
    atomic_write(folder_of(settings) / f"{program}.upgrade", f"{version}\n", 0o644)


def offers(settings: Settings, machine: Machine) -> dict[str, dict[str, Any]]:
    """What `cluster_versions.yaml` found out about a member, by program."""
    files = (folder_of(settings) / machine.id).glob("*.offer")
    return {file.stem: json.loads(_read(settings, file)) for file in files}


def forget_offers(settings: Settings, machine: Machine) -> None:
    for file in (folder_of(settings) / machine.id).glob("*.offer"):
        file.unlink()


def is_given_up(settings: Settings, machine: Machine | Watched) -> bool:
    """Whether a recovery went on without this server, and it must not return with its old data."""
    return (folder_of(settings) / machine.id / "given-up").exists()


def mark_as_given_up(settings: Settings, machine: Machine, *, given_up: bool = True) -> None:
    marker = folder_of(settings) / machine.id / "given-up"
    if given_up:
        marker.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        atomic_write(marker, "", 0o600)
    else:
        marker.unlink(missing_ok=True)


def is_up_to_date(settings: Settings, machine: Machine) -> bool:
    """False for a member that was last configured by a release without one of `_ROLE_CHANGES`."""
    return all((folder_of(settings) / machine.id / name).exists() for name in _ROLE_CHANGES)


def mark_as_up_to_date(settings: Settings, machine: Machine) -> None:
    for name in _ROLE_CHANGES:
        (folder_of(settings) / machine.id / name).touch(0o600)


def node_token(settings: Settings, machine: Machine) -> str:
    """Return a member's ACL token, creating it on first use."""
    path = folder_of(settings) / machine.id / "node.token"
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    _once(settings, path, _token)
    return _read(settings, path)


def expert_key(settings: Settings) -> Path:
    """Return the API key file for the cluster's language models, creating it on first use."""
    path = settings.home / "keys" / "cluster_experts"
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    _once(settings, path, lambda: secrets.token_urlsafe(32))
    return path


def is_formed(settings: Settings) -> bool:
    """Whether there is a cluster that machines can join."""
    return (folder_of(settings) / "formed").exists()


def has_joined_all(settings: Settings, machines: Sequence[Machine]) -> bool:
    """Whether there is a cluster, and this release has made each ready machine a member."""
    return is_formed(settings) and all(
        LABEL in machine.labels and is_up_to_date(settings, machine)
        for machine in servers.candidates(machines)
    )


def mark_as_formed(settings: Settings) -> None:
    atomic_write(folder_of(settings) / "formed", "")


def mark_as_forming(settings: Settings) -> None:
    """Mark the cluster as not formed, so that all servers may be configured at once."""
    (folder_of(settings) / "formed").unlink(missing_ok=True)


def rebuilds(settings: Settings) -> int:
    path = folder_of(settings) / "rebuilds"
    return int(_read(settings, path)) if path.exists() else 0


def count_rebuild(settings: Settings) -> None:
    """Servers' certificates from now on prove to an earlier only server that it was replaced."""
    atomic_write(folder_of(settings) / "rebuilds", f"{rebuilds(settings) + 1}\n", 0o600)


def want_servers(settings: Settings, number: int | None) -> None:
    """Record how many servers the owner wants; None leaves it to Muster."""
    path = folder_of(settings) / "servers"
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    if number is None:
        path.unlink(missing_ok=True)
    else:
        atomic_write(path, f"{number}\n".encode("ascii"), 0o600)


def wanted_servers(settings: Settings, machines: int) -> int | None:
    """The server count that the owner requested, limited by the number of machines."""
    path = folder_of(settings) / "servers"
    wanted = int(_read(settings, path)) if path.exists() else None
    return wanted if wanted and wanted <= machines else None


def prepare(settings: Settings, members: list[Machine], now: datetime) -> bool:
    """Create missing credentials and renew expiring certificates; return whether any changed.

    Raises SetupFailed.
    """
    # Its library is slow to import, and most who look for a token need no certificate.
    from fleet.home.pki.authority import Authority, Pair, ensure, excluded_names  # noqa: PLC0415

    folder = folder_of(settings)
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    for program in PROGRAMS:
        _once(settings, folder / f"{program}.gossip", _gossip_key)
        _once(settings, folder / f"{program}.token", _token)
    renewed, revoked = False, excluded_names(Authority(folder))
    for machine in members:
        node_token(settings, machine)
        own = folder / machine.id
        pair = Pair(own / "node.crt", own / "node.key", subject=machine.name, as_client=True)
        names = certificate_names.of(machine, rebuilds(settings), revoked)
        renewed |= ensure(Authority(folder), names, now, pair)
    return renewed


def has_certificate(settings: Settings, machine: Machine) -> bool:
    return (folder_of(settings) / machine.id / "node.crt").exists()


def revoke(settings: Settings, machine: Machine) -> None:
    """Revoke a machine's present certificate. Each member refuses it once configured again."""
    from fleet.home.pki.authority import Authority, exclude, read_facts  # noqa: PLC0415

    folder, names = folder_of(settings), (machine.name,)
    with suppress(SetupFailed):  # an earlier release has retired it, and deleted the file
        names = read_facts(folder / machine.id / "node.crt").names
    if exclude(Authority(folder), certificate_names.own(names)):
        for marker in folder.glob(f"*/{_KNOWS_REVOKED}"):
            marker.unlink()


def expired(settings: Settings, members: Sequence[Machine], now: datetime) -> list[str]:
    """Return the names of members with expired certificates; skip unreadable certificates."""
    from fleet.home.pki.authority import read_facts  # noqa: PLC0415

    found = list[str]()
    for machine in members:
        with suppress(SetupFailed):
            if read_facts(folder_of(settings) / machine.id / "node.crt").ends <= now:
                found.append(machine.name)
    return found


def shared(settings: Settings) -> dict[str, bytes]:
    """The cluster-wide secrets, by file name."""
    folder = folder_of(settings)
    return {name: (folder / name).read_bytes() for name in _SHARED if (folder / name).exists()}


def restore_missing(settings: Settings, secrets: Mapping[str, bytes]) -> None:
    """Restore missing secrets from a backup. Keep existing secrets, which may be in use."""
    folder = folder_of(settings)
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    for name in _SHARED:
        if name in secrets and not (folder / name).exists():
            atomic_write(folder / name, secrets[name], 0o600)


def forget(settings: Settings, machine: Machine) -> None:
    """Delete the secrets of a member that has left."""
    shutil.rmtree(folder_of(settings) / machine.id, ignore_errors=True)


def _read(settings: Settings, path: Path) -> str:
    try:
        return intact(settings.home, path).read_text(encoding="ascii").strip()
    except (OSError, UnicodeDecodeError) as error:
        raise SetupFailed(
            f"The cluster's secret {path} cannot be read: {error}.",
            remedy="Restore its folder from a backup of Muster's home: docs/guides/backup.md",
        ) from error


def _once(settings: Settings, path: Path, make: Callable[[], str]) -> None:
    if not intact(settings.home, path).exists():
        atomic_write(path, make().encode("ascii"), 0o600)


def _gossip_key() -> str:
    return base64.b64encode(secrets.token_bytes(_GOSSIP_BYTES)).decode("ascii")


def _token() -> str:
    return str(uuid.uuid4())
