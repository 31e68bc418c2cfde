"""Stop the language model of one machine."""

from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from fleet.models import choices
from fleet.models.choices import ModelChoice
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.steps.models.choice import follow_choice, member_named


@lifecycle_flow(name="stop-model", flow_run_name="{machine}")
def stop_model(
    machine: Annotated[str, Field(min_length=1, max_length=253, examples=["node-1"])],
    check: bool = False,
    digest: str | None = None,
) -> str:
    """Stop the language model of one machine. It gets none until you start one on it.

    Args:
        machine: The machine's name.
        check: Change nothing, and only say what would happen.
        digest: Leave this out. Muster sets it to the SHA-256 of the plan that was approved.
    """
    run = current_run()
    member = member_named(run, machine)
    before = choices.read(run.settings).get(member.id, ModelChoice())
    choice = ModelChoice(model=before.model, is_stopped=True)
    return follow_choice(run, member, choice, get_run_logger(), check=check, digest=digest)
