"""The tool that releases the recovery kit. No model gets it."""

import time
from dataclasses import dataclass, field

from agent_app.approvals.tool import (
    Arguments,
    ToolSet,
    takes,
    titled,
    tool,
)
from agent_app.errors import ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from catalogue.operation import Risk
from clients.muster_api import MusterApi
from fleet.base.messages import Text, localized, translate

KIT_TOOL = "download_recovery_kit"
KIT_SECONDS = 300.0


@dataclass
class KitGrants:
    """Approved downloads of the recovery kit. A restart drops them, so none is used twice."""

    _open: dict[tuple[str, str], float] = field(default_factory=dict)

    def grant(self, approval: str, requester: str) -> None:
        self._open[approval, requester] = time.monotonic() + KIT_SECONDS

    def redeem(self, approval: str, requester: str) -> bool:
        """Use up a grant; whether there was one. Safe from any thread."""
        return self._open.pop((approval, requester), 0.0) > time.monotonic()


@dataclass(frozen=True)
class BackupTools(ToolSet):
    api: MusterApi
    kit_grants: KitGrants

    async def _settle_kit(self, given: Arguments) -> Arguments:
        if (state := await self.api.backups()).repository is None:
            unset = localized(ToolRefused, "backup-unset")
            raise ToolRefused(state.problem) if state.problem else unset
        return given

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
