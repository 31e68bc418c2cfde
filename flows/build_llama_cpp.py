"""Build llama.cpp once for all x86 machines, from a Core 2 to the newest."""

from pathlib import Path

from prefect.logging import get_run_logger

from flows.build_netboot_assets import logged_progress
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run
from flows.runtime.step import step
from tasks.llama_cpp import build_cache
from tasks.llama_cpp.llama_recipe import Target
from tasks.retry import Log

ENGINE_BUILT = "engine-built"


@lifecycle_flow(name="build-llama-cpp")
def build_llama_cpp() -> str:
    """Build llama.cpp, which serves language models, for all machines of the cluster.

    The build takes minutes to an hour at the lowest priority, and is skipped if it exists.
    """
    run, log = current_run(), get_run_logger()
    folder = build_engine(run, log)
    log.info("llama.cpp is in %s", folder)
    return str(folder)


@step("build llama.cpp")
def build_engine(run: Run, log: Log, target: Target = "every") -> Path:
    """Build llama.cpp for `target` and return its folder. Records a new build's hash."""
    before = build_cache.find_build(run.settings, target)
    server = build_cache.build(run.settings, logged_progress(log), target=target)
    if server != before:
        made = build_cache.read_made(server)
        cpus = "CPUs with SSSE3" if target == "ssse3" else "all machines"
        said = f"{made.engine} was built for {cpus} (SHA-256 {made.sha256})."
        run.records.note_fleet(ENGINE_BUILT, said, made.model_dump())
    return server.parent
