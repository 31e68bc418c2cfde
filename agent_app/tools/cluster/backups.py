"""Tools that browse an application's backups, and fill in the page's form for a restore."""

import asyncio
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from urllib.parse import urlencode

from agent_app.approvals.tool import APPLICATION, MACHINE, Arguments, ToolSet, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, ToolResult
from agent_app.tools.query.history import time_of
from catalogue.backups.previews.volume_placing import history
from catalogue.restores import shown_time
from clients.muster_api import MusterApi
from fleet.backups.choice import cautions
from fleet.backups.overview import StoredBackup
from fleet.backups.volume_backups import BackupEntry, inner_path
from fleet.base.messages import localized, translate
from fleet.base.plain_text import one_line
from fleet.base.sizes import size_text
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings

_SECONDS, _LISTING_SECONDS = 120.0, 30
_MOST_ENTRIES = 80
_WHICH = {
    "application": APPLICATION | {"description": "An application, or a job's volume."},
    "backup": {
        "type": "string",
        "maxLength": 40,
        "description": "Its id, or its day: yesterday, monday, 3d, 2025-06-30. Default: newest",
    },
    "path": {"type": "string", "maxLength": 4096, "description": "A file or folder in it."},
    "machine": MACHINE | {"description": "Only if several have such a volume."},
}
_SEARCH = {"type": "string", "maxLength": 255, "description": "Part of a name, at any depth."}


@dataclass(frozen=True)
class RestoreTools(ToolSet):
    api: MusterApi
    settings: Settings

    @tool(takes(_WHICH | {"search": _SEARCH}, "application"), timeout=_SECONDS)
    async def browse_backups(self, given: Arguments, caller: Caller) -> ToolResult:
        """List an application's backups. With `backup` or `path`, list the files in one, to find
        a lost file or an older version. An application's own files are below volumes/ and files/.
        """
        volume, backups = await self._backups(given)
        language, now = caller.language, datetime.now(self.settings.zone)
        if any(map(given.get, ("backup", "path", "search"))):
            backup = pick(backups, given.get("backup", ""), now)
            path = inner_path(given.get("path", ""))
            search = given.get("search", "")
            folder = await self.api.backup_files(backup.id, path, search, recursive=bool(search))
            words = {"backup": self._named(backup), "path": f"/{path}", "count": folder.count}
            key = "browse-matches" if search else "browse-files"
            lines = [translate(key, language, search=one_line(search), **words)]
            lines += map(self._entry, folder.entries[:_MOST_ENTRIES])
            if folder.count > _MOST_ENTRIES:
                lines.append(translate("list-more", language, count=folder.count - _MOST_ENTRIES))
        else:
            lines = [translate("browse-backups", language, name=volume.name, count=len(backups))]
            for each in backups:
                flaws = (text.to(language) for text in cautions(each.id, [each], now))
                lines.append(" ".join(["-", self._named(each), *flaws]))
        return ToolResult(ok=True, text="\n".join(lines), untrusted=True)

    @tool(takes(_WHICH, "application"), timeout=_SECONDS)
    async def prepare_restore(self, given: Arguments, caller: Caller) -> ToolResult:
        """Get a deleted file or folder back from a backup; without `path`, all of an application's
        data. Returns a link for the owner, who confirms the restore there; read_history shows it.
        """
        volume, backups = await self._backups(given)
        language, now = caller.language, datetime.now(self.settings.zone)
        backup = pick(backups, given.get("backup", ""), now)
        if (path := inner_path(given.get("path", ""))) and not given.get("backup"):
            found = await self.api.backup_files(backup.id, "", f"./{path}", older=True)
            having = {each.backup for each in found.entries}
            backup = next((each for each in backups if each.id in having), backup)
        form = {"restore": volume.id, "backup": backup.id}
        if path:
            await self.api.backup_files(backup.id, path)  # raises if the backup lacks it
            form["only"] = path
        words = {"name": volume.name, "backup": self._named(backup), "path": one_line(path)}
        lines = [
            translate("prepared-part" if path else "prepared-whole", language, **words),
            *(each.to(language) for each in cautions(backup.id, backups, now)),
        ]
        link = f"{self.settings.agent_page_url}/#/backups?{urlencode(form)}"
        return ToolResult(ok=True, text=" ".join(lines), link=link)

    async def _backups(self, given: Arguments) -> tuple[Volume, list[StoredBackup]]:
        state = await self.api.backups()
        if state.repository is None:
            unset = localized(ToolRefused, "backup-unset")
            raise ToolRefused(state.problem) if state.problem else unset
        for _ in range(_LISTING_SECONDS):  # the API reads the repository in the background
            if state.listing.read_at or state.listing.error:
                break
            await asyncio.sleep(1)
            state = await self.api.backups()
        _, known = history(state, given["application"], given.get("machine", ""))
        volume = known.volume(known.default[0])
        if found := [each for each in state.listing.backups if each.volume == volume.id]:
            return volume, found
        if state.listing.error:
            raise ToolRefused(state.listing.error)
        key = "restore-volume-no-backup" if state.listing.read_at else "backup-still-reading"
        raise localized(ToolRefused, key, volume=volume.name)

    def _named(self, backup: StoredBackup) -> str:
        return f"{backup.id} ({shown_time(self.settings, backup.time)})"

    def _entry(self, entry: BackupEntry) -> str:
        path = one_line(entry.path, 4096)
        if entry.kind == "folder":
            return f"- {path}/"
        changed = shown_time(self.settings, entry.changed_at)
        return f"- {path} ({size_text(entry.size or 0)}, {changed})"


def pick(best_first: Sequence[StoredBackup], wanted: str, now: datetime) -> StoredBackup:
    """The backup with this id, or the best of this day; never another day's. Pure."""
    days = {each.id: each.time.astimezone(now.tzinfo).date() for each in best_first}
    try:
        day = None if wanted in days else time_of(wanted, now).date()
    except ToolRefused:
        day = None
    for each in best_first:
        if wanted in {"", "newest", each.id} or days[each.id] == day:
            return each
    known = ", ".join(f"{name} ({day})" for name, day in days.items())
    raise localized(ToolRefused, "browse-no-such-backup", wanted=one_line(wanted), known=known)
