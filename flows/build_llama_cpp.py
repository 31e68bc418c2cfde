"""Build llama.cpp once for all x86 machines, from a Core 2 to the newest."""

from prefect.logging import get_run_logger

from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.steps.models.engines import build_engine


@lifecycle_flow(name="build-llama-cpp")
def build_llama_cpp() -> str:
    """Build llama.cpp, which serves language models, for all machines of the cluster.

    The build takes minutes to an hour at the lowest priority, and is skipped if it exists.
    """
    run, log = current_run(), get_run_logger()
    folder = build_engine(run, log)
    log.info("llama.cpp is in %s", folder)
    return str(folder)
