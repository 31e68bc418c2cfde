"""Serve the owner's choice of a language model on one machine."""

from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from fleet.models.choices import ModelChoice
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.steps.models.choice import follow_choice, member_named


@lifecycle_flow(name="serve-model", flow_run_name="{machine}")
def serve_model(
    machine: Annotated[str, Field(min_length=1, max_length=253, examples=["node-1"])],
    model: Annotated[str, Field(min_length=1, max_length=63, examples=["qwen3-1.7b"])],
    check: bool = False,
    digest: str | None = None,
) -> str:
    """Start a language model on one machine of the cluster. Later placements keep the choice.

    Args:
        machine: The machine's name.
        model: The model's name; `auto` leaves the choice to Muster again.
        check: Change nothing, and only say what would happen.
        digest: Leave this out. Muster sets it to the SHA-256 of the plan that was approved.
    """
    run, choice = current_run(), ModelChoice(model=model.strip().lower())
    member = member_named(run, machine)
    return follow_choice(run, member, choice, get_run_logger(), check=check, digest=digest)
