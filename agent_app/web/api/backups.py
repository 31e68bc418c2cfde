"""The state of the backups, and their runs. No secret passes here."""

from typing import Annotated

from fastapi import APIRouter, Path, Query

from agent_app.storage.secrets import cleaned
from agent_app.web.api.runs import Run, summaries
from agent_app.web.context import Use, UseWeb
from fleet.backups.overview import BackupContents, BackupOverview
from fleet.backups.volume_backups import BackupFolder

router = APIRouter(tags=["backups"])
_FLOWS = (
    "backup-home",
    "check-backup",
    "backup-cluster",
    "backup-volume",
    "restore-volume",
    "restore-cluster",
)
_RUNS = 5


@router.get("/api/backups")
async def backups(services: Use) -> BackupOverview:
    """The newest backup and check, the stored backups, the volumes and the cluster's backups."""
    found = await services.on_main(services.api.backups())
    # The redactor would hide the whole address, which comes without its credentials.
    return cleaned(found, services.gate.redact).model_copy(update={"repository": found.repository})


@router.post("/api/backups/refresh", status_code=204)
async def refresh(web: UseWeb) -> None:
    """Read the repository's list of backups again."""
    await web.services.on_main(web.services.api.backups(again=True))
    web.feeds.refresh()


@router.get("/api/backups/runs")
async def backup_runs(services: Use) -> list[Run]:
    """The newest runs that back up, check or restore."""
    found = await services.on_main(services.prefect.recent_runs(limit=_RUNS, flows=_FLOWS))
    return await services.on_main(summaries(services, list(found)))


@router.get("/api/backups/{backup}")
async def contents(
    backup: Annotated[str, Path(pattern=r"^[0-9a-f]{8}$")], services: Use
) -> BackupContents:
    """What one backup of the home holds."""
    return await services.on_main(services.api.backup_contents(backup))


@router.get("/api/backups/{backup}/files")
async def files(
    backup: Annotated[str, Path(pattern=r"^[0-9a-f]{8}$")],
    services: Use,
    path: Annotated[str, Query(max_length=4096)] = "",
    search: Annotated[str, Query(max_length=4096)] = "",
    older: bool = False,
) -> BackupFolder:
    """A folder of a volume's backup: the first 500 entries whose names contain `search`.

    With `older`, the search covers its subfolders and the older backups, and also takes a path.
    """
    return await services.on_main(services.api.backup_files(backup, path, search, older=older))
