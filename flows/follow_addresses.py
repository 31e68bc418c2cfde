"""Bring the cluster, its jobs and the machines' URLs of Muster to the registry's addresses."""

from contextlib import ExitStack

from prefect.logging import get_run_logger

from fleet.cluster import stale_addresses
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run
from flows.steps.cluster.former_agent import stop_former_agent
from flows.steps.cluster.readdress import AddressesChanged, Readdressing
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded


@lifecycle_flow(name="follow-addresses")
def follow_addresses() -> str:
    """Give Consul, Nomad and the jobs the machines' present addresses, and the machines Muster's.

    If the cluster can go on only without one of its servers, it is left as it is, and the run fails
    with that question.
    """
    run, log = current_run(), get_run_logger()
    with ExitStack() as held:
        if not _take_turn(run, held):
            return "Another run is about to follow the addresses."
        stop_former_agent(run)
        held.callback(stop_former_agent, run)  # the cluster may have a leader only by then
        work = Readdressing(run, log)
        while True:
            try:
                return _follow(work)
            except AddressesChanged:
                log.info("Another address has changed. Starting again.")


def _follow(work: Readdressing) -> str:
    work.look()
    work.wait_for_servers()
    work.restart_agents()
    work.move_jobs()
    work.update_files()
    work.verify()
    return work.finish()


def _take_turn(run: Run, held: ExitStack) -> bool:
    """Wait for the run before. False if another one waits already: many would fill the pool."""
    path, what = stale_addresses.lock_path(run.settings), "the addresses"
    with ExitStack() as queue:
        try:
            queue.enter_context(locks.hold(path.with_stem("follow-next"), what=what, timeout=0))
        except DeadlineExceeded:
            return False
        timeout, log = run.settings.lock_timeout, get_run_logger()
        held.enter_context(locks.hold(path, what=what, timeout=timeout, waiting=log.info))
    return True
