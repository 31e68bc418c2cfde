"""Assign each cluster machine the best language model that fits."""

from contextlib import nullcontext
from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from fleet.cluster import servers
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.steps.models.placing import at_work, models_lock, place_on
from flows.steps.models.plan import (
    Wish,
)
from standalone.base.errors import InvalidRequest


@lifecycle_flow(name="place-experts")
def place_experts(
    check: bool = False,
    model: Annotated[str, Field(max_length=100, examples=["qwen3-4b"])] = "",
    over: Annotated[int | None, Field(ge=1, le=64)] = None,
    digest: str | None = None,
    pool: bool | None = None,
) -> str:
    """Choose, copy and serve a language model for each machine in the cluster.

    If the machines can hold a better model together, they pool their memory for it. Run it again
    after machines were added. A machine keeps a model that you chose for it, and gets none while
    you have stopped its model.

    Args:
        check: Change nothing, and only say which machine would serve what.
        model: Serve this model too. If it fits on no machine, several serve it together.
        over: How many machines serve `model` together; by default, as few as it fits on.
        digest: Leave this out. Muster sets it to the SHA-256 of the plan that was approved.
        pool: Whether machines may pool their memory. Muster remembers your answer.
    """
    run, log = current_run(), get_run_logger()
    members = servers.members(run.records.fleet())
    if not members:
        raise InvalidRequest("There is no cluster.", remedy="Make one: muster cluster create")
    wish = Wish(model=model, over=over, asks=True, pool=pool)
    with nullcontext() if check else models_lock(run, log):
        return place_on(run, at_work(run.settings, members), wish, log, check=check, digest=digest)
