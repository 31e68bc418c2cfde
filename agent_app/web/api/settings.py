"""Routes for the settings' forms. The changes themselves are tool calls."""

from typing import Annotated

from fastapi import APIRouter, Body

from agent_app.web.context import Use
from fleet.base.frozen import Frozen
from fleet.base.messages import translations
from fleet.home.editable.views import Edit, Proposal, Setting
from fleet.machines.limits import Limit
from fleet.machines.readings.table import LIMITED, Unit

router = APIRouter(tags=["settings"])


class LimitedReading(Frozen):
    """A reading that can have a limit. `default` applies where the owner has set none."""

    name: str
    label: dict[str, str]
    unit: Unit
    is_low_bad: bool
    default: float | None


class Limits(Frozen):
    readings: tuple[LimitedReading, ...]
    limits: tuple[Limit, ...]


@router.get("/api/settings")
async def editable_settings(services: Use) -> tuple[Setting, ...]:
    """The editable settings, with their values and what overrides them. Secrets are masked."""
    return await services.on_main(services.api.settings())


@router.post("/api/settings/proposals")
async def propose(edits: Annotated[list[Edit], Body(max_length=50)], services: Use) -> Proposal:
    """Check a form. Returns its problems, or the tool call that saves it, which has no secret."""
    return await services.on_main(services.api.propose_settings(edits))


@router.get("/api/limits")
async def limits(services: Use) -> Limits:
    """The owner's limits, and the readings that can have one."""
    readings = tuple(
        LimitedReading(
            name=name,
            label=translations("query-label", attribute=name),
            unit=reading.unit,
            is_low_bad=reading.sign < 0,
            default=reading.limit(services.settings),
        )
        for name, reading in LIMITED.items()
    )
    return Limits(readings=readings, limits=await services.on_main(services.api.limits()))
