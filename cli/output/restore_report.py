"""The end of `muster backup restore`: what came back, and what is left to do."""

import os
import shlex
import socket
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import typer

from fleet.backups import contents, recovery, repository
from fleet.backups.local import lacks_place
from fleet.cluster import credentials, volumes
from fleet.home import active, control_node
from fleet.home.configuration.files import read_config
from fleet.home.privileges import as_root
from fleet.home.settings import Settings
from fleet.machines.installation.assets import live_id
from fleet.machines.own_computer import own_machine
from runtime.opening import known_machines
from runtime.terminal.render import print_json
from standalone.base.errors import SetupFailed
from tasks.backups.access import SUPERSEDED
from tasks.backups.restore import Restored

_DATABASES = {
    "prefect": "Prefect's database: schedules, runs and their logs",
    "agent": "the agent's database: conversations, memories and sign-ins",
}


def report(settings: Settings, done: Restored, *, as_json: bool) -> None:
    is_node = bool(control_node.addresses())
    restored = [*_state(settings, done), *(_services if is_node else _site)(settings, done)]
    to_do = [*(_on_control_node if is_node else _under_up)(settings, done), *_superseded(done)]
    to_do += _to_do(settings, done)
    backup = done.plan.backup
    if as_json:
        print_json(
            {"backup": backup, "previous": done.previous, "restored": restored, "to_do": to_do}
        )
        return
    titles = f"Restored from backup {backup.id} of {backup.time.astimezone():%F %R}", "Left to do"
    for title, lines in zip(titles, (restored, to_do), strict=True):
        typer.secho(f"\n{title}", bold=True)
        typer.echo("\n".join(f"  {line}" for line in lines))


def _state(settings: Settings, done: Restored) -> Iterator[str]:
    yield f"the registry; machines: {len(known_machines(settings))}"
    yield from (text for name, text in _DATABASES.items() if name in done.plan.manifest.databases)
    yield f"the files in {settings.home}, such as keys, certificates and snapshots"


def _superseded(done: Restored) -> Iterator[str]:
    folder = done.folder / SUPERSEDED
    if names := ", ".join(str(Path(*each.parts[1:])) for each in contents.files_below(folder)):
        yield (
            f"These files grant access, so they keep their newest version: {names}. If you need "
            f"anything from the backup's, they are in {folder}"
        )


def _site(settings: Settings, done: Restored) -> Iterator[str]:
    if not (done.plan.manifest.is_partial or active.read(settings).is_trial):
        yield f"the site's files in {done.plan.site}"
    for move in done.plan.moves:
        if move.source and move.source.parts[0] == "files":
            yield str(move.target)


def _services(settings: Settings, done: Restored) -> Iterator[str]:
    fleet = known_machines(settings)
    if own := own_machine(fleet):
        has_keys = own.id == done.plan.manifest.control_node
        yield f"{own.name} as a machine{', with its former SSH host keys' if has_keys else ''}"
    for volume, _ in _own_volumes(settings):
        if volume.name in done.volumes:
            yield f"the volume {volume.name} in {volume.path}"
    if counts := Counter(machine.health.status for machine in fleet if machine.ready_at):
        yield f"monitoring: {', '.join(f'{n} {status}' for status, n in counts.most_common())}"
    if credentials.is_formed(settings):
        yield "the cluster and its hourly check: muster cluster status"


def _under_up(settings: Settings, done: Restored) -> Iterator[str]:
    plan = done.plan
    site = "" if plan.site == settings.site else f" --site {shlex.quote(str(plan.site))}"
    yield f"Start Muster: muster{site} up"
    for target, copy in plan.skipped.items():
        yield f"{target} was left as it is. Compare it with the backup's: {done.folder / copy}"
    if credentials.is_formed(settings):
        file = recovery.newest_cluster_backup(settings) or "FILE"
        command = f"muster cluster restore {file}"
        yield f"The cluster was not touched. Only if it has lost its state too: {command}"


def _on_control_node(settings: Settings, done: Restored) -> Iterator[str]:
    plan = done.plan
    if plan.manifest.is_partial:
        yield "These files hold no schedules or runs. Check yours: muster schedule list"
    for volume, exists in _own_volumes(settings):
        if not exists:
            yield f"The volume {volume} has no backup, so its jobs wait. See: muster volume list"
        elif done.is_new_disk and volume.name not in done.volumes:
            yield (
                f"The volume {volume.name} was already in {volume.path}, and was left as it is. "
                f"If you prefer its backup: muster volume restore {volume.name}"
            )
    if credentials.is_formed(settings) and not done.is_new_disk:
        yield "Jobs and volumes were not touched. To restore them too, see docs/guides/backup.md."
    for job in done.down:
        yield f"The job {job} is still down. Try: muster job start {job}"
    if copies := [str(copy) for copy in plan.skipped.values() if _differs(done, copy)]:
        yield (
            f"Site and settings that were here already were kept. In {done.folder}, the backup's "
            f"differ: {', '.join(copies)}"
        )
    if done.is_new_disk:
        yield (
            "If the old PC returns, it is fenced once it reaches another machine: it stops its "
            "jobs, names and DHCP."
        )
    if lacks_place(settings) or (
        settings.backup_repository is None
        and repository.is_read_only(settings, repository.repository_of(settings))
    ):
        yield "Choose where this control node keeps its backups: muster backup setup"


def _differs(done: Restored, copy: Path) -> bool:
    """Whether a skipped file matters. The inventory entry describes the old computer."""
    if copy == Path("site/muster.toml"):
        with suppress(SetupFailed):
            return read_config(done.folder / copy) != read_config(control_node.OWNER_SETTINGS)
    return not copy.match("site/inventory/installed-*")


def _own_volumes(settings: Settings) -> list[tuple[volumes.Volume, bool]]:
    """This control node's volumes, and whether each exists."""
    found = volumes.read(settings).on(socket.gethostname())
    with as_root():
        return [(volume, os.path.exists(volume.path)) for volume in found]


def _to_do(settings: Settings, done: Restored) -> Iterator[str]:
    if active.read(settings).is_trial:
        yield f"This trial changes no machine and makes no backup. Delete it later: {settings.home}"
        return
    manifest, host = done.plan.manifest, done.plan.backup.host
    if manifest.term is None and not manifest.is_partial and host != socket.gethostname():
        yield f"Keep Muster stopped on {host}: it may be too old to step down."
    if live_id(settings) is None:
        yield "Before PCs boot from the network, build their files: muster assets build"
    yield "Unused approvals to install, and runs that were due, were dropped. Repeat any you need."
    yield f"Once everything works, delete the replaced state: {done.folder}"
