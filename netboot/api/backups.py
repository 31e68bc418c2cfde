"""API routes for backups: their state, their contents, and the recovery kit."""

from contextlib import suppress
from typing import Annotated

from fastapi import APIRouter, Path, Query
from pydantic import BaseModel, ConfigDict, Field
from starlette.convertors import StringConvertor, register_url_convertor

from fleet.backups import kit_copy, overview
from fleet.backups.overview import BackupContents, BackupOverview
from fleet.backups.repository import Repository
from fleet.backups.volume_backups import BackupFolder
from fleet.base.host.addresses import own_addresses
from fleet.base.host.listening import is_loopback
from fleet.machines.registry import machines
from netboot.access import ForOperators, HasOwnKey
from netboot.api.conditions import Name
from netboot.problems import KeyNeeded, documented
from netboot.services import Use
from standalone.base.errors import BackupFailed, InvalidRequest
from standalone.base.remote_text import sanitize


class _Hexadecimal(StringConvertor):
    """Keeps a backup's id from matching the routes beside it, such as `recovery-kit`."""

    regex = "[0-9a-f]+"


register_url_convertor("hex", _Hexadecimal())
router = APIRouter(prefix="/api/v1/backups", tags=["backups"], dependencies=[ForOperators])

_ALWAYS = (401, 408, 413, 422, 429, 500)
_OLDER = "Search its subfolders and the older backups too. A `search` with a slash is a path."


class KitRequest(BaseModel):
    """`by` is recorded with the download."""

    model_config = ConfigDict(extra="forbid", json_schema_extra={"examples": [{"by": "owner"}]})

    by: Name


class KitDownloadRequest(KitRequest):
    """A download `to` an address of this computer does not count: it would die with the home."""

    to: Annotated[str, Field(max_length=64)] = ""


@router.get("", responses=documented(*_ALWAYS))
def backups(services: Use, again: bool = False) -> BackupOverview:
    """The state of the backups. Their list is read every 15 minutes, or with `again` now."""
    settings = services.settings
    with services.registry.read() as session:
        fleet = machines.listing(session)
    return overview.read(settings, services.backups.listing(settings, again=again), fleet)


@router.get("/{backup:hex}/files", responses=documented(404, 503, *_ALWAYS))
def backup_files(
    backup: Annotated[str, Path(pattern=r"^[0-9a-f]{8}$", examples=["4f2a9c1e"])],
    services: Use,
    path: Annotated[str, Query(max_length=4096)] = "",
    search: Annotated[str, Query(max_length=4096)] = "",
    *,
    recursive: Annotated[bool, Query(description="Include its subfolders.")] = False,
    older: Annotated[bool, Query(description=_OLDER)] = False,
) -> BackupFolder:
    """A folder of a volume's backup: the first 500 entries whose names contain `search`."""
    depth = {"recursive": recursive, "older": older}
    try:
        return services.backups.folder(services.settings, backup, path, search, **depth)
    except BackupFailed as error:
        raise InvalidRequest(error.detail, remedy=error.remedy) from None


@router.get("/{backup:hex}", responses=documented(404, 503, *_ALWAYS))
def backup_contents(
    backup: Annotated[str, Path(pattern=r"^[0-9a-f]{8}$", examples=["4f2a9c1e"])], services: Use
) -> BackupContents:
    """What one backup of the home holds."""
    try:
        return services.backups.contents(services.settings, backup)
    except BackupFailed as error:
        raise InvalidRequest(error.detail, remedy=error.remedy) from None


@router.post("/recovery-kit", responses=documented(400, *_ALWAYS))
def recovery_kit(body: KitDownloadRequest, services: Use, has_own_key: HasOwnKey) -> Repository:
    """The recovery kit. Only the key in the home is accepted: its holder can read the kit there."""
    settings = services.settings
    if not has_own_key:
        raise KeyNeeded(
            "Only Muster's own agent may fetch the recovery kit.",
            remedy="Download it in Mission Control, under Backups.",
        )
    kit = _present_kit(services)
    if not (is_loopback(body.to) or body.to in own_addresses()):
        with suppress(OSError):  # a full disk is a good reason to want the kit
            kit_copy.record(settings.home, kit, sanitize(body.by))
    return kit


@router.post("/kit-kept", responses=documented(400, *_ALWAYS))
def kit_kept(body: KitRequest, services: Use) -> BackupOverview:
    """Note that the owner has put the present recovery kit on another device."""
    kit_copy.record(services.settings.home, _present_kit(services), sanitize(body.by))
    return backups(services)


def _present_kit(services: Use) -> Repository:
    try:
        return kit_copy.present_kit(services.settings)
    except BackupFailed as error:
        raise InvalidRequest(error.detail, remedy=error.remedy) from None
