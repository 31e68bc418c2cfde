"""Tools for the settings that owners change while Muster runs."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from agent_app.errors import ToolRefused
from agent_app.models import Caller, Preview, Risk, ToolResult
from agent_app.tools.model import FILLED_IN, Arguments, ToolSet, takes, tool
from agent_app.tools.runs.flows import MakePreview
from clients.muster_api import MusterApi
from fleet.editable.editing import REPOSITORY
from fleet.editable.listing import label
from fleet.editable.models import Change, Difference
from fleet.messages import Text, has_message, join_and, localized, translate
from fleet.settings import EDITABLE

# The kind of loss of a shorter retention, and the word that the owner types to approve it.
_BACKUPS = "backups"
_ARGUMENTS = {
    "changes": {
        "type": "object",
        "description": "New values by name. An empty one restores the default.",
        "propertyNames": {"enum": [name for name, mark in EDITABLE.items() if not mark.is_secret]},
        "additionalProperties": {"type": ["string", "number", "boolean"], "maxLength": 8_192},
    },
    "draft": {"type": "string", "pattern": "^[0-9a-f-]{36}$", "description": "Only for the page."},
    "settings": FILLED_IN,
    "accept": FILLED_IN,
}


def _change(given: Arguments) -> Change:
    changes = {name: str(value) for name, value in given.get("changes", {}).items()}
    return Change(changes=changes, draft=given.get("draft"))


def _title(given: Arguments, language: str) -> str:
    labels = [label(name).to(language) for name in given.get("settings", ()) if name in EDITABLE]
    return translate(
        "settings-title", language, count=len(labels), names=join_and(labels, language)
    )


def _described(differences: Sequence[Difference], language: str) -> str:
    """Each old and new value, and then what else follows from them."""
    notes = (f"{label(each.name).key}-effect" for each in differences)
    effects = [translate(key, language) for key in notes if has_message(key)]
    if any(each.deletes_backups for each in differences):
        effects.append(translate("settings-delete-backups", language))
    return "\n".join([*(each.words[language] for each in differences), *dict.fromkeys(effects)])


@dataclass(frozen=True)
class SettingTools(ToolSet):
    api: MusterApi

    async def _settled(self, given: Arguments) -> Arguments:
        """Check the values, and name the settings that change, for the title and the policy."""
        found = await self.api.preview_settings(_change(given))
        if not found:
            raise localized(ToolRefused, "settings-unchanged")
        own = {key: value for key, value in given.items() if key != "accept"}
        own |= {"accept": [_BACKUPS]} if any(each.deletes_backups for each in found) else {}
        return own | {"settings": sorted(each.name for each in found)}

    async def _preview(self, given: Arguments) -> Preview:
        return Preview.of(partial(_described, await self.api.preview_settings(_change(given))))

    @tool(
        takes(_ARGUMENTS),
        lambda given: Risk.DESTRUCTIVE if "accept" in given else Risk.WRITE,
        settle=_settled,
        preview=_preview,
        challenge=lambda given: _BACKUPS if "accept" in given else None,
        titled=_title,
    )
    async def change_settings(self, given: Arguments, caller: Caller) -> ToolResult:
        """Change Muster's own settings. Secret ones, such as notification URLs, need the page."""
        made = await self.api.change_settings(_change(given))
        lines = [each.words[caller.language] for each in made]
        text = translate("settings-saved", caller.language, changes="; ".join(lines))
        return ToolResult(ok=True, text=text)


def previews(api: MusterApi) -> dict[str, MakePreview]:
    """The preview of the flow that sets the backup repository."""

    async def preview(given: Arguments) -> Preview:
        if given.get("draft"):
            found = await api.preview_settings(Change(draft=given["draft"]))
            same = partial(translate, "setting-repository-same")
            return Preview.of(partial(_described, found) if found else same)
        machine = await api.machine(given.get("machine") or "")
        old = next(each.words for each in await api.settings() if each.name == REPOSITORY)

        def text(language: str) -> str:
            values = {"label": label(REPOSITORY), "old": old[language], "new": machine.name}
            lines = (
                Text("setting-difference", **values),
                Text("setting-repository-account", machine=machine.name),
                Text("setting-backup-repository-effect"),
            )
            return "\n".join(each.to(language) for each in lines)

        return Preview.of(text)

    return {"setup-backup/setup-backup": preview}
