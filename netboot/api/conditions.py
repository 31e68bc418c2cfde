"""API routes for what needs the owner: the status, mutes, and dismissing failed requests."""

from typing import Annotated

from fastapi import APIRouter, Query
from pydantic import BaseModel, ConfigDict, Field

from catalogue.health import alerts
from fleet.health import current
from fleet.health.conditions import Mute, Status
from fleet.health.stored import mutes
from netboot.access import ForOperators
from netboot.api.changes import By, submit
from netboot.problems import documented
from netboot.services import Use, utc_now

router = APIRouter(prefix="/api/v1", tags=["monitoring"], dependencies=[ForOperators])

_ALWAYS = (401, 408, 413, 422, 429, 500)
_MAX_NAME = 400
_PRINTABLE = r"^[^\x00-\x1f]+$"
Name = Annotated[str, Field(max_length=_MAX_NAME, pattern=_PRINTABLE)]


class MuteRequest(BaseModel):
    """`target` is a machine, a kind of condition or a condition's id; `until` a time or "2h"."""

    model_config = ConfigDict(
        extra="forbid", json_schema_extra={"examples": [{"target": "node-3", "until": "2h"}]}
    )

    target: Name
    until: Name
    by: Name = "an operator"


class Dismissal(BaseModel):
    """`ids` are those of conditions or runs. Without them, all failed requests are dismissed."""

    model_config = ConfigDict(
        extra="forbid", json_schema_extra={"examples": [{"ids": ["5f1c4f0e"]}]}
    )

    ids: list[Name] | None = Field(max_length=1_000)
    by: Name = "an operator"


@router.get("/status", responses=documented(*_ALWAYS))
def show_status(
    services: Use,
    language: Annotated[str, Query(pattern="^[a-z]{2}$")] = "en",
    machines: Annotated[int | None, Query(ge=0, le=10_000)] = None,
) -> Status:
    """What needs you, and the fleet. `machines` limits the list to the most urgent ones."""
    with services.registry.read() as session:
        found = current.snapshot(
            session, services.settings, utc_now(), started_at=services.started_at
        )
        return current.status(session, services.settings, found, language, machines)


@router.get("/mutes", responses=documented(*_ALWAYS))
def list_mutes(services: Use) -> list[Mute]:
    """The mutes that are in force."""
    with services.registry.read() as session:
        return mutes.listing(session, utc_now())


@router.post("/mutes", responses=documented(400, *_ALWAYS))
def mute(body: MuteRequest, services: Use, by: By) -> Mute:
    """Keep a machine's conditions, a kind or one condition out of the status and notifications."""
    return submit(services, by, alerts.mute, body.model_dump()).value


@router.delete("/mutes", status_code=204, responses=documented(*_ALWAYS))
def unmute(
    target: Annotated[str, Query(max_length=_MAX_NAME, pattern=_PRINTABLE)], services: Use, by: By
) -> None:
    """End a mute, if there is one."""
    submit(services, by, alerts.unmute, {"targets": [target]})


@router.post("/dismissals", responses=documented(400, *_ALWAYS))
def dismiss(body: Dismissal, services: Use, by: By) -> list[str]:
    """Tick failed requests in TODO.md; returns their entries' titles."""
    done = submit(services, by, alerts.dismiss, {"requests": body.ids, "by": body.by})
    return [each.title for each in done.value]
