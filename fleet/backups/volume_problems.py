"""Conditions about where volumes and their backups are."""

from collections.abc import Collection, Iterator, Sequence
from contextlib import suppress

from fleet.backups import volume_status
from fleet.backups.repository import Repository, is_on
from fleet.base.finding import Finding
from fleet.cluster import volumes
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import SetupFailed


def is_only_on(
    repository: Repository, copied_to: str | None, machine: Machine, lost: Collection[str] = ()
) -> bool:
    """Whether all backups of a volume are on this machine, or in the `lost` repositories.

    `copied_to` is from its record.
    """
    is_copied = copied_to in {each.name for each in repository.both}
    holders = repository.both if is_copied else [repository]
    left = [each for each in holders if each.name not in lost]
    return bool(left) and all(is_on(each, machine) for each in left)


def with_restores(settings: Settings, findings: Sequence[Finding]) -> list[Finding]:
    """Let the item of a machine that is offline offer the restore of its volumes."""
    with suppress(SetupFailed):  # a damaged record has its own item
        if any(each.kind == "offline" for each in findings):
            return list(_offering(settings, findings))
    return list(findings)


def _offering(settings: Settings, findings: Sequence[Finding]) -> Iterator[Finding]:
    saved = {
        key for key, last in volume_status.read(settings).items() if last.saved_at or last.saved_in
    }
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
