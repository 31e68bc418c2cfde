"""API routes for the owner's limits, such as "warn me when a disk of pc-1 is 70 % full"."""

from typing import Annotated

from fastapi import APIRouter, Query
from pydantic import BaseModel, ConfigDict, Field

from catalogue.health import alerts
from fleet.machines.limits import ALL, Limit
from fleet.machines.registry import limits
from netboot.access import ForOperators
from netboot.api.changes import By, submit
from netboot.api.conditions import Name
from netboot.problems import documented
from netboot.services import Use

router = APIRouter(prefix="/api/v1/limits", tags=["monitoring"], dependencies=[ForOperators])

_ALWAYS = (401, 408, 413, 422, 429, 500)


class LimitRequest(BaseModel):
    """`target` is a machine, a group or "all". `value` is in the reading's unit."""

    model_config = ConfigDict(
        extra="forbid",
        json_schema_extra={"examples": [{"reading": "disk_used", "value": 70, "target": "all"}]},
    )

    reading: Name
    value: float = Field(strict=True, allow_inf_nan=False)
    target: Name = ALL
    by: Name = "an operator"


@router.get("", responses=documented(*_ALWAYS))
def list_limits(services: Use) -> list[Limit]:
    """The limits that you have set. A machine's `health.limits` has those that apply to it."""
    with services.registry.read() as session:
        return limits.listing(session)


@router.post("", responses=documented(400, 404, *_ALWAYS))
def set_limit(body: LimitRequest, services: Use, by: By) -> Limit:
    """Set a limit. It applies from the next health check on."""
    given = body.model_dump() | {"machine": body.target}
    return submit(services, by, alerts.set_limit, given).value[0]


@router.delete("", responses=documented(*_ALWAYS))
def remove_limit(
    reading: Annotated[Name, Query()], services: Use, by: By, target: Annotated[Name, Query()] = ALL
) -> Limit:
    """Remove a limit, and return it."""
    given = {"reading": reading, "machine": target}
    return submit(services, by, alerts.remove_limit, given).value[0]
