"""Ask the guard again, under the lock."""

import time
from collections.abc import Collection

from prefect.logging import get_run_logger

from catalogue import guard
from catalogue.situation import observe
from clients.cluster.workload import Snapshot
from flows.runtime.runs import Run

_ELECTION_SECONDS = 45.0
_POLL_SECONDS = 2.0


def check(run: Run, disturbances: guard.Disturbances, accepted: Collection[str]) -> Snapshot | None:
    """Ask the guard. Returns the cluster's state, if it matters and jobs can move there.

    An election and other runs get time to end. Raises InvalidRequest.
    """
    began, told = time.monotonic(), None
    while True:
        situation = observe(run.settings, run.records.fleet(), disturbances, run.id)
        losses, waited = guard.losses(disturbances, situation), time.monotonic() - began
        awaited = {
            "quorum": situation.cluster is None and waited < _ELECTION_SECONDS,
            "run": "run" not in accepted and waited < run.settings.lock_timeout / 2,
        }
        waits = [loss for loss in losses if loss.is_passing and awaited[loss.kind]]
        guard.enforce([loss for loss in losses if loss not in waits], accepted)
        if not waits:
            is_lost = any(loss.kind == "quorum" and not loss.is_passing for loss in losses)
            return None if is_lost else situation.cluster
        if told != (told := waits[0].text.to("en")):
            get_run_logger().info("Waiting for this to pass: %s", told)
        time.sleep(_POLL_SECONDS)
