"""Language models: where they run, how busy they are, and the placement plan."""

import asyncio
from datetime import datetime

from fastapi import APIRouter

from agent_app.routing.roster import ExpertStatus
from agent_app.web.context import Use
from fleet.local_expert import LocalExpertStatus, read_status
from fleet.models import Frozen

router = APIRouter(tags=["models"])


class Models(Frozen):
    """All model servers, and the state and download progress of this host's own model."""

    experts: list[ExpertStatus]
    local: LocalExpertStatus | None


class PlacementPlan(Frozen):
    """The plan from a place-experts run. `applied` is false after a dry run or a failure."""

    at: datetime
    run: str
    applied: bool
    reasons: list[str]


@router.get("/api/models")
async def served_models(services: Use) -> Models:
    """The models that the agent can use."""
    local = await asyncio.to_thread(read_status, services.settings.home)
    return Models(experts=list(services.router.experts()), local=local)


@router.get("/api/models/plan")
async def placement_plan(services: Use) -> PlacementPlan | None:
    """Return the newest model placement plan, or null if there is none yet."""
    plan = await services.on_main(services.prefect.latest_artifact("plan"))
    if plan is None:
        return None
    run = (await services.on_main(services.prefect.runs([plan.flow_run_id]))).get(plan.flow_run_id)
    return PlacementPlan(
        at=plan.updated,
        run=plan.flow_run_id,
        applied=bool(run and run.state_type == "COMPLETED" and not run.parameters.get("check")),
        reasons=[line.removeprefix("- ") for line in str(plan.data).splitlines()],
    )
