"""`python -m tests.runner.nightly`: the nightly workflow's jobs, each as `.ci/run`'s arguments."""

import json
import sys
from collections.abc import Sequence

from standalone.base.product import PRODUCT
from tests.runner import entries, long_run
from tests.runner.selection import Standing
from tests.runner.stages import LONG, METAL

# Half of the workflow's limit, since a job starts with empty caches.
JOB_MINUTES = 120
# It needs 20 GB of memory and 40 GB of disk, which GitHub's runners do not have.
LEFT_OUT = "pool"


def jobs(standings: Sequence[Standing]) -> dict[str, float]:
    """One job for each shard, or for each entry of a shard that is too long; and its minutes."""
    found = {}
    for shard in sorted({each.entry.shard for each in standings} - {LEFT_OUT}):
        own = [each for each in standings if each.entry.shard == shard]
        minutes = sum(each.minutes for each in own)
        if shard and minutes <= JOB_MINUTES:
            found[f"{LONG} --fresh --shard {shard}"] = minutes
        else:
            stage = LONG if shard else METAL
            found |= {f"{stage} --fresh {each.entry.name}": each.minutes for each in own}
    return found


if __name__ == "__main__":
    standings = long_run.standings(PRODUCT, entries.read(PRODUCT).entries)
    json.dump(["", *jobs(standings)], sys.stdout)
