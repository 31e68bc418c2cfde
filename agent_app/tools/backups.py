"""Tools that restore a volume or the cluster, and release the recovery kit. No model gets them."""

import asyncio
import time
import uuid
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from typing import Any

from agent_app.errors import ToolRefused
from agent_app.models import Caller, Preview, Risk, ToolResult
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.machines.operations import preview_of
from agent_app.tools.model import (
    FILLED_IN,
    MACHINE,
    THIS_MACHINE,
    Arguments,
    ToolSet,
    takes,
    titled,
    tool,
)
from catalogue import restores
from catalogue.guard import Disturbances
from catalogue.operation import Disturbance
from catalogue.requests import Request, acceptance, assess
from catalogue.schemas import ACCEPTANCE
from clients.cluster import volume_jobs
from clients.cluster.connection import on_nomad
from clients.muster_api import MusterApi, chosen_machine
from clients.prefect.client import AsyncPrefect
from clients.prefect.models import machine_tags
from fleet.backup import volume_status
from fleet.backup.overview import BackupOverview, StoredBackup
from fleet.backup.repository import repository_of
from fleet.backup.volume_backups import inner_path
from fleet.backup.volume_problems import is_only_on
from fleet.cluster import servers
from fleet.cluster.volumes import Placement, Volume, refuse_system_folder
from fleet.data_disk import moved_folder
from fleet.errors import BackupFailed
from fleet.messages import Text, localized, translate
from fleet.models import Machine
from fleet.settings import Settings

KIT_TOOL = "download_recovery_kit"
KIT_SECONDS = 300.0
_NAME = {"type": "string", "minLength": 1, "maxLength": 200}
_FILLED = {"type": "string", "description": FILLED_IN["description"]}
_VOLUME = THIS_MACHINE | {
    "volume": _NAME,
    "source": MACHINE | {"description": "Its machine, if several have such a volume."},
    "machine": MACHINE | {"description": "The machine to restore it on. Default: its own"},
    "path": _NAME | {"description": "Its folder on another machine. Default: the same"},
    "backup": _NAME | {"description": "The id of a backup. Default: the newest"},
    "only": _NAME | {"maxLength": 4096, "description": "One file or folder. Default: all"},
    "time": _FILLED,
    "machines": FILLED_IN,
}
_CLUSTER = {
    "backup": _NAME | {"description": "A file in backups/ of Muster's home."},
    "time": _FILLED,
    "machines": FILLED_IN,
}


@dataclass
class KitGrants:
    """Approved downloads of the recovery kit. A restart drops them, so none is used twice."""

    _open: dict[tuple[str, str], float] = field(default_factory=dict)

    def grant(self, approval: str, requester: str) -> None:
        self._open[approval, requester] = time.monotonic() + KIT_SECONDS

    def redeem(self, approval: str, requester: str) -> bool:
        """Use up a grant; whether there was one. Safe from any thread."""
        return self._open.pop((approval, requester), 0.0) > time.monotonic()


async def require_repository(api: MusterApi, given: Arguments) -> Arguments:
    """A `settle` for work that needs a backup repository."""
    _check_repository(await api.backups())
    return given


def _volume_title(given: Arguments, language: str) -> str:
    key = "restore-volume-title" + ("-elsewhere" if given.get("machines") else "")
    key = "restore-volume-title-only" if given.get("only") else key
    return translate(key, language, **given)


@dataclass(frozen=True)
class BackupTools(ToolSet):
    api: MusterApi
    prefect: AsyncPrefect
    watcher: RunWatcher
    settings: Settings
    kit_grants: KitGrants

    async def _volume_request(self, given: Arguments) -> Request:
        """The flow looks at the folders themselves, and asks the guard again under its lock."""
        state, known = await self.api.backups(), await self.api.machines()
        placement, before = _chosen(state, given)
        backup = _backup_of(before, state, given.get("backup"))
        target = _target(before, given.get("machine", before.machine), known)
        after = placement.destination(
            before, target.name, given.get("path") or moved_folder(before, target)
        )
        if after.path != before.path:
            refuse_system_folder(self.settings, after.path)
        mounts = await on_nomad(
            self.settings,
            known,
            partial(volume_jobs.mounts, machine=before.machine, volume=before.name),
        )
        jobs = sorted({each.job for each in mounts})
        exact = {"volume": before.name, "source": before.machine, "backup": backup.id}
        exact |= {"machine": target.name, "machine_id": target.id, "time": self._time(backup.time)}
        words = exact | {"path": after.path, "old_path": before.path}
        lines = [Text("restore-volume-replaces", **words), Text("restore-volume-keeps", **words)]
        moved: dict[str, Any] = {}
        if after != before:
            moved = {"path": after.path, "machines": [before.machine]}
            lines = [Text("restore-volume-moves", **words), Text("restore-volume-leaves", **words)]
            if self._is_beside_backup(before, target):
                lines.append(Text("restore-volume-beside-backup", **words))
        if only := inner_path(given.get("only", "")):
            if moved:
                raise localized(ToolRefused, "restore-volume-only-here")
            exact["only"] = only
            lines[0] = Text("restore-volume-replaces-only", **words, only=only)
        lines.append(Text("restore-volume-jobs", count=len(jobs), jobs=", ".join(jobs)))
        changes = {before.machine: Disturbance(interrupts=tuple(jobs))}
        return await self._guarded(known, changes, exact | moved, lines)

    def _is_beside_backup(self, volume: Volume, machine: Machine) -> bool:
        with suppress(BackupFailed):  # an agent on another computer has no kit
            last = volume_status.read(self.settings).get(volume.id, volume_status.Latest())
            return is_only_on(repository_of(self.settings), last.copied_to, machine)
        return False

    async def _settle_volume(self, given: Arguments) -> Arguments:
        return (await self._volume_request(given)).exact

    async def _preview_volume(self, given: Arguments) -> Preview:
        return preview_of(await self._volume_request(given))

    @tool(
        takes(_VOLUME | ACCEPTANCE, "volume"),
        Risk.DESTRUCTIVE,
        settle=_settle_volume,
        preview=_preview_volume,
        challenge=lambda given: given.get("machine"),
        titled=_volume_title,
        idempotent=True,
        by_hand=True,
    )
    async def restore_volume(self, given: Arguments, caller: Caller) -> ToolResult:
        """Replace a host volume's files with a backup, on its own machine or on another."""
        parameters = {"name": given["volume"], "source": given["source"], "backup": given["backup"]}
        if given["machine"] != given["source"]:
            parameters |= {"to": given["machine"], "path": given["path"]}
        parameters |= {"only": given.get("only"), "accept": acceptance(given)["accept"]}
        return await self._start("restore-volume", parameters, given, caller)

    async def _settle_as_is(self, given: Arguments) -> Arguments:
        _, volume = _chosen(await self.api.backups(), given)
        return {"volume": volume.name, "source": volume.machine}

    async def _preview_as_is(self, _: Arguments) -> Preview:
        return Preview.of(Text("backup-volume-as-is-preview").to)

    @tool(
        takes({"volume": _NAME, "source": _VOLUME["source"]}, "volume"),
        Risk.WRITE,
        settle=_settle_as_is,
        preview=_preview_as_is,
        titled=titled("backup-volume-as-is-title"),
        idempotent=True,
        by_hand=True,
    )
    async def backup_volume_as_is(self, given: Arguments, caller: Caller) -> ToolResult:
        """Back up a host volume although it is almost empty, or a mount has gone."""
        parameters = {"name": given["volume"], "source": given["source"], "as_is": True}
        return await self._start("backup-volume", parameters, given, caller)

    async def _cluster_request(self, given: Arguments) -> Request:
        state, known = await self.api.backups(), await self.api.machines()
        backup = next((each for each in state.cluster if each.name == given["backup"]), None)
        if backup is None:
            raise localized(ToolRefused, "restore-cluster-unknown", backup=given["backup"])
        if not (names := [each.name for each in servers.members(known)]):
            raise localized(ToolRefused, "flow-needs-cluster")
        changes = await asyncio.to_thread(restores.of_cluster, self.settings, known)
        exact = {"backup": backup.name, "time": self._time(backup.time), "machines": names}
        lines = [Text(f"restore-cluster-{each}", **exact) for each in ("replaces", "keeps")]
        return await self._guarded(known, changes, exact, lines)

    async def _settle_cluster(self, given: Arguments) -> Arguments:
        return (await self._cluster_request(given)).exact

    async def _preview_cluster(self, given: Arguments) -> Preview:
        return preview_of(await self._cluster_request(given))

    @tool(
        takes(_CLUSTER | ACCEPTANCE, "backup"),
        Risk.DESTRUCTIVE,
        settle=_settle_cluster,
        preview=_preview_cluster,
        challenge=lambda _: "cluster",
        titled=titled("restore-cluster-title"),
        idempotent=True,
        by_hand=True,
    )
    async def restore_cluster(self, given: Arguments, caller: Caller) -> ToolResult:
        """Replace the cluster's jobs, variables, settings and tokens with a backup."""
        parameters = {"backup": given["backup"], "accept": acceptance(given)["accept"]}
        return await self._start("restore-cluster", parameters, given, caller)

    async def _settle_kit(self, given: Arguments) -> Arguments:
        return await require_repository(self.api, given)

    async def _preview_kit(self, _: Arguments) -> Preview:
        return Preview.of(Text("recovery-kit-preview").to)

    @tool(
        takes({}),
        Risk.WRITE,
        settle=_settle_kit,
        preview=_preview_kit,
        titled=titled("recovery-kit-title"),
        by_hand=True,
    )
    async def download_recovery_kit(self, _: Arguments, caller: Caller) -> ToolResult:
        """Allow the caller one download of the recovery kit: POST /api/recovery-kit/APPROVAL."""
        if caller.approval is None:
            raise localized(ToolRefused, "recovery-kit-unapproved")
        self.kit_grants.grant(caller.approval, caller.requester)
        return ToolResult(ok=True, text=translate("recovery-kit-released", caller.language))

    async def _guarded(
        self,
        known: Sequence[Machine],
        changes: Disturbances,
        exact: dict[str, Any],
        lines: Sequence[Text],
    ) -> Request:
        found = await asyncio.to_thread(assess, self.settings, known, changes)
        accepted = {"force": True, "accept": ",".join(found.kinds)} if found.kinds else {}
        return Request(exact | accepted, found.losses, lines)

    async def _start(
        self, flow: str, parameters: Arguments, given: Arguments, caller: Caller
    ) -> ToolResult:
        run = await self.prefect.create_run(
            f"{flow}/{flow}",
            dict(parameters),
            idempotency_key=caller.approval or uuid.uuid4().hex,
            name=given.get("volume", flow),
            tags=machine_tags([given["machine"]] if "machine" in given else ()),
        )
        await self.watcher.watch_for(caller, run)
        return ToolResult(
            ok=True,
            text=translate("operation-started", caller.language),
            data={"run": run.id, "deployment": f"{flow}/{flow}"},
            link=self.settings.flow_run_url(run.id),
        )

    def _time(self, at: datetime) -> str:
        return f"{at.astimezone(self.settings.zone):%F %H:%M %Z}"


def _check_repository(state: BackupOverview) -> None:
    if state.repository is None:
        raise (
            ToolRefused(state.problem) if state.problem else localized(ToolRefused, "backup-unset")
        )


def _chosen(state: BackupOverview, given: Arguments) -> tuple[Placement, Volume]:
    placement = Placement(moves=tuple(each.volume for each in state.volumes))
    if all(each.name != given["volume"] for each in placement.moves):
        raise localized(ToolRefused, "restore-volume-unknown", volume=given["volume"])
    return placement, placement.choose(given["volume"], given.get("source"))


def _backup_of(volume: Volume, state: BackupOverview, wanted: str | None) -> StoredBackup:
    _check_repository(state)
    # A backup that was listed before will do: the flow wakes a backup machine that sleeps.
    if state.listing.error and all(each.id != wanted for each in state.listing.backups):
        raise ToolRefused(state.listing.error)
    if state.listing.read_at is None:
        raise localized(ToolRefused, "backup-still-reading")
    for each in state.listing.backups:
        if each.volume == volume.id and wanted in {None, each.id}:
            return each
    key = "restore-volume-unknown-backup" if wanted else "restore-volume-no-backup"
    raise localized(ToolRefused, key, volume=volume.name, backup=wanted)


def _target(volume: Volume, name: str, known: Sequence[Machine]) -> Machine:
    machine = chosen_machine(name, known)
    if machine.name != volume.machine and not servers.members([machine]):
        raise localized(ToolRefused, "restore-volume-no-member", machine=machine.name)
    if machine.health.status in {"off", "offline"}:
        raise localized(ToolRefused, "restore-volume-machine-down", machine=machine.name)
    return machine
