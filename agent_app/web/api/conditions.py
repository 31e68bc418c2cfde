"""What needs the owner. The tools `dismiss`, `mute` and `unmute` change it."""

import asyncio
import socket
from contextlib import suppress
from typing import Annotated

from fastapi import APIRouter, Query

from agent_app.control_node import failed_requests_by_id
from agent_app.tools.machines.conditions import concerned, covers, is_approval
from agent_app.web.api.todo import TodoEntry, described
from agent_app.web.context import Use
from agent_app.web.remedies import Remedies, remedies_of, without_ssh_output
from fleet.base.frozen import Frozen
from fleet.health.conditions import Condition, Mute
from fleet.home import control_node
from standalone.base.errors import MusterError

router = APIRouter(tags=["status"])


class ShownCondition(Condition):
    """`concerns` has the machines and subjects that it affects. A failed request has an `entry`.

    `summary` is its text without the output of ssh.
    """

    summary: str
    remedies: Remedies
    concerns: list[str]
    entry: TodoEntry | None


class NeedsYou(Frozen):
    """The conditions, most severe first. `idle_mutes` are the mutes that cover none of them."""

    attention: list[ShownCondition]
    muted: list[ShownCondition]
    idle_mutes: list[Mute]


@router.get("/api/conditions")
async def conditions(
    services: Use, language: Annotated[str, Query(pattern="^[a-z]{2}$")] = "en"
) -> NeedsYou:
    """List what needs the owner, except approvals, which `/api/approvals` lists."""
    status, mutes, failed = await asyncio.gather(
        services.on_main(services.api.status(language)),
        services.on_main(services.api.mutes()),
        failed_requests_by_id(services.settings),
    )
    listed = [failed[c.id] for c in (*status.attention, *status.muted) if c.id in failed]
    entries = {each.request: each for each in await described(services, listed)}
    own = ""
    if any(not each.machine for each in status.attention) and control_node.addresses():
        with suppress(MusterError):  # a control node need not be one of its own machines
            own = (await services.on_main(services.api.machine(socket.gethostname()))).name

    def shown(condition: Condition) -> ShownCondition:
        texts = {key: services.gate.redact(getattr(condition, key)) for key in ("text", "evidence")}
        more = {
            "concerns": sorted(concerned(condition)),
            "entry": entries.get(condition.id),
            "summary": without_ssh_output(texts["text"]),
            "remedies": remedies_of(condition, language, own),
        }
        return ShownCondition.model_validate(vars(condition) | texts | more)

    return NeedsYou(
        attention=[shown(each) for each in status.attention if not is_approval(each)],
        muted=[shown(each) for each in status.muted if not is_approval(each)],
        idle_mutes=[each for each in mutes if not any(covers(each, c) for c in status.muted)],
    )
