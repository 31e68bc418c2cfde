"""Add a language model from the model hub to the owner's models."""

from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from clients import hub_gguf
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.progress import logged_progress
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from tasks.models.add_model import add


@lifecycle_flow(name="add-model")
def add_model(source: Annotated[str, Field(min_length=3, max_length=250)]) -> str:
    """Download a GGUF language model from the Hugging Face Hub, and list it without serving it.

    Args:
        source: Its name on the hub: OWNER/REPO, or OWNER/REPO:QUANT.
    """
    run, log = current_run(), get_run_logger()
    hub_gguf.parse(source)  # paths and other servers are only for the command line
    name = run_step("download model", lambda: add(run.settings, source, logged_progress(log)).name)
    told = f"{name} is in the list of models."
    log.info(told)
    return told
