"""Decide what a home adopts from its cluster, after a restore or rollback made it older. Pure."""

import json
import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from fleet.applications.job import job_of
from fleet.applications.records import Record, Version
from fleet.base.messages import translate
from fleet.cluster import volumes
from fleet.cluster.jobs import variables
from fleet.cluster.status import Finding
from fleet.cluster.volumes import Folder, Placement, Volume
from fleet.home.settings import Settings
from fleet.machines.data_disk import BACKUPS
from standalone.base.errors import InvalidRequest
from standalone.base.remote_text import sanitize

_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,199}")
# No braces: Ansible would read them as a template.
_PATH = re.compile(r"(/(?!\.\.?(/|$))[\w .+@-]+)+/?")
_MUSTERS_OWN = re.compile(r"experts|muster-.*")


@dataclass(frozen=True)
class Reported:
    """The volumes that ready nodes offer, Consul's list of old copies, and what jobs ask for.

    Members cannot write to that list, so it is the only accepted proof of a move.
    """

    offers: Mapping[str, Mapping[str, Folder]]
    old_copies: Collection[tuple[str, str]] = ()
    requested: Collection[str] = ()


class Decision(NamedTuple):
    adopt: list[Volume]
    findings: list[Finding]


def finding(problem: str, machine: str, name: str, **words: str) -> Finding:
    machine, name = (x if _NAME.fullmatch(x) else "?" for x in (machine, name))
    words = {key: sanitize(value, 400) for key, value in words.items()}
    text = translate(f"adoption-{problem}", "en", machine=machine, name=name, **words)
    return Finding(topic=f"{problem}:{name}", where=machine, text=text)


def decide(
    settings: Settings, home: Placement, members: Collection[str], cluster: Reported
) -> Decision:
    """The volumes to record, and the differences that only the owner can settle."""
    adopt, findings = list[Volume](), list[Finding]()
    for offer in _unknown(home, cluster):
        neighbours = [x for x in (*home.volumes, *adopt) if x.machine == offer.machine]
        if offer.machine not in members:
            problem = "unknown-machine"
        elif not _is_safe(settings, offer, neighbours):
            problem = "unsafe-volume"
        elif volume := _with_history(offer, home, cluster):
            adopt.append(volume)
            continue
        else:
            problem = "two-copies"
        findings.append(finding(problem, offer.machine, offer.name, path=offer.path))
    offered = {name for each in cluster.offers.values() for name in each}
    for each in (x for x in home.volumes if x.name not in offered and home.is_applied(x.machine)):
        is_added = each.name in home.added.get(each.origin, {})
        if (each.machine, each.name) in cluster.old_copies:
            findings.append(finding("moved-away", each.machine, each.name))
        elif is_added and each.machine in cluster.offers and each.name not in cluster.requested:
            problem = "application-gone" if each.name in home.applications else "volume-gone"
            findings.append(finding(problem, each.machine, each.name))
    return Decision(adopt, findings)


def _unknown(home: Placement, cluster: Reported) -> Iterator[Volume]:
    for machine, folders in sorted(cluster.offers.items()):
        # `given` still has a volume whose move or removal was interrupted.
        known = {*home.given.get(machine, {}), *(each.name for each in home.on(machine))}
        for name in sorted(folders.keys() - known):
            if not _MUSTERS_OWN.fullmatch(name):
                yield Volume(**dict(folders[name]), name=name, machine=machine, origin=machine)


def _is_safe(settings: Settings, offer: Volume, neighbours: Collection[Volume]) -> bool:
    try:
        volumes.refuse_system_folder(settings, offer.path)
    except InvalidRequest:
        return False
    taken = (BACKUPS, *(each.path for each in neighbours))
    is_plain = bool(_NAME.fullmatch(offer.name)) and bool(_PATH.fullmatch(offer.path))
    return is_plain and not any(volumes.overlap(offer.path, each) for each in taken)


def _with_history(offer: Volume, home: Placement, cluster: Reported) -> Volume | None:
    """The volume with its former machines; None if another copy may be the current one."""
    left = {m for m, name in cluster.old_copies if name == offer.name and _NAME.fullmatch(m)}
    namesakes = [each for each in home.volumes if each.name == offer.name]
    sources = [each for each in namesakes if each.machine in left]
    if offer.machine in left:
        return None
    if namesakes and not sources:  # the inventory may give several machines a volume of one name
        is_single = offer.name in home.applications or any(each.former for each in namesakes)
        return None if is_single else offer
    if not left:
        return offer
    rivals = [x for x in _unknown(home, cluster) if x.name == offer.name and x.machine not in left]
    if len(sources) > 1 or len(rivals) > 1:
        return None
    source = sources[0] if sources else offer.model_copy(update={"origin": min(left)})
    paths = {**dict.fromkeys(left, source.path), **source.former}
    former = {machine: path for machine, path in paths.items() if machine != offer.machine}
    return source.model_copy(
        update={"machine": offer.machine, "path": offer.path, "former": former}
    )


def parse_copy(name: str, text: bytes) -> Record | None:
    """The record from an application's volume; None unless it is a valid one of that name."""
    try:
        record = Record.model_validate_json(text)
        way = record.way_back
        for file in (record.present.file, *([way.version.file] if way else ())):
            # With `folders`, a job file may read files on Muster's own computer.
            if not file.application or file.application.name != name or file.folders:
                return None
            job_of(file.application, 0)
            file.secrets()
    except ValueError, LookupError, TypeError, AttributeError, InvalidRequest:
        return None
    return None if way and not re.fullmatch("[0-9a-f]{8,64}", way.backup) else record


def is_newer(copy: Record, own: Record | None, deployed: int | None) -> bool:
    """Whether the volume's copy replaces the home's record. `deployed` is the job's revision."""
    if own is None:
        return True
    ours, theirs = own.present.revision, copy.present.revision
    return theirs > ours if deployed is None else theirs == deployed != ours


def changed_secrets(version: Version, release: str) -> list[str]:
    """The secret variables that the version uses, and whose values are not in `release`."""
    config = json.dumps(version.application.config)
    return [
        name
        for name, value in version.file.secrets().values.items()
        for text in [json.dumps(variables.plain(value).replace("$", "$$"))[1:-1]]
        if text in config and text not in release
    ]
