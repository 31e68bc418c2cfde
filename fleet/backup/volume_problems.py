"""Conditions about where volumes and their backups are."""

import re
from collections.abc import Iterator, Sequence
from contextlib import suppress

from fleet.backup import volume_status
from fleet.backup.repository import Repository
from fleet.cluster import volumes
from fleet.conditions.finding import Finding
from fleet.errors import SetupFailed
from fleet.host.addresses import own_addresses
from fleet.models import Machine
from fleet.settings import Settings

_HOST = re.compile(r"(?:sftp|rest|s3):(?:\w*:?//)?(?:[^/]*@)?([^:/]+)")


def is_on(repository: Repository, machine: Machine) -> bool:
    """Whether the repository would be lost with this machine, as far as the kit shows."""
    host = found[1].lower() if (found := _HOST.match(repository.name)) else ""
    if repository.folder or host in {"localhost", "127.0.0.1"}:
        return machine.address in own_addresses()
    if repository.sftp and {*repository.sftp.host_keys} & {*(machine.ssh_host_keys or ())}:
        return True
    return bool({host, host.partition(".")[0]} & {machine.name, machine.address})


def is_only_on(repository: Repository, copied_to: str | None, machine: Machine) -> bool:
    """Whether all backups of a volume are on this machine. `copied_to` is from its record."""
    second = repository.second
    has_copy = second and second.name == copied_to and not is_on(second, machine)
    return is_on(repository, machine) and not has_copy


def with_restores(settings: Settings, findings: Sequence[Finding]) -> list[Finding]:
    """Let the item of a machine that is offline offer the restore of its volumes."""
    with suppress(SetupFailed):  # a damaged record has its own item
        if any(each.kind == "offline" for each in findings):
            return list(_offering(settings, findings))
    return list(findings)


def _offering(settings: Settings, findings: Sequence[Finding]) -> Iterator[Finding]:
    saved = {key for key, last in volume_status.read(settings).items() if last.saved_at}
    known = [each for each in volumes.read(settings).volumes if each.id in saved]
    for finding in findings:
        if commands := [
            f"muster volume restore {each.name} --from {each.machine} --to MACHINE"
            for each in known
            if (finding.kind, finding.machine) == ("offline", each.machine)
        ]:
            values = {**finding.values, "commands": "; ".join(commands)}
            yield finding.model_copy(update={"values": values, "remedy_variant": "volumes"})
        else:
            yield finding
