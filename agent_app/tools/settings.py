"""Tools for the settings that owners change while Muster runs."""

from dataclasses import dataclass
from functools import partial

from agent_app.approvals.tool import FILLED_IN, Arguments, ToolSet, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from agent_app.tools.machines.operations import examined, preview_of, submitted
from catalogue.confirmation import harm_of
from catalogue.home.settings import change_settings
from catalogue.requests import title
from catalogue.schemas import ACCEPTANCE
from clients.muster_api import MusterApi
from fleet.base.messages import localized, translate
from fleet.home.editable.views import Change
from fleet.home.settings import EDITABLE

_ARGUMENTS = {
    "changes": {
        "type": "object",
        "description": "New values by name. An empty one restores the default.",
        "propertyNames": {"enum": [name for name, mark in EDITABLE.items() if not mark.is_secret]},
        "additionalProperties": {"type": ["string", "number", "boolean"], "maxLength": 8_192},
    },
    "draft": {"type": "string", "pattern": "^[0-9a-f-]{36}$", "description": "Only for the page."},
    "settings": FILLED_IN,
    **ACCEPTANCE,
}


def _change(given: Arguments) -> Change:
    changes = {name: str(value) for name, value in given.get("changes", {}).items()}
    return Change(changes=changes, draft=given.get("draft"))


@dataclass(frozen=True)
class SettingTools(ToolSet):
    api: MusterApi

    async def _settled(self, given: Arguments) -> Arguments:
        """Check the values, and name the settings that change, for the title and the policy."""
        wanted = _change(given).model_dump(exclude_defaults=True)
        exact = (await examined(self.api, change_settings, wanted)).exact
        if not exact["settings"]:
            raise localized(ToolRefused, "settings-unchanged")
        return exact

    async def _preview(self, given: Arguments) -> Preview:
        return preview_of(await examined(self.api, change_settings, given))

    @tool(
        takes(_ARGUMENTS),
        lambda given: harm_of(change_settings, given).risk,
        # A secret that was removed cannot be put back from the page.
        is_harmless=lambda given: (
            "draft" not in given and harm_of(change_settings, given).is_harmless
        ),
        settle=_settled,
        preview=_preview,
        challenge=change_settings.challenge,
        titled=partial(title, change_settings),
    )
    async def change_settings(self, given: Arguments, caller: Caller) -> ToolResult:
        """Change Muster's own settings. Secret ones, such as notification URLs, need the page."""
        made = await self.api.preview_settings(_change(given))
        await submitted(self.api, change_settings, given, caller.language)
        lines = [each.words[caller.language] for each in made]
        text = translate("settings-saved", caller.language, changes="; ".join(lines))
        return ToolResult(ok=True, text=text)
