"""The plans in docs/guides/split-models.md are those that Muster makes."""

import os
import re

from fleet.models.pool_offer import minutes, offer_of
from fleet.models.pooling import CODER, Pool, Site, arrange
from fleet.models.splitting import split_model
from standalone.base.product import PRODUCT
from tests.unit.models.test_model_placement import MODELS, SMALL, machine

WANTS_UPDATE = bool(os.environ.get("MUSTER_TEST_UPDATE"))
PAGE = PRODUCT / "docs/guides/split-models.md"
HEAD = """\
| PCs | best model | on PCs | short answer | action | download | start | the other PCs serve |
|---|---|---|---|---|---|---|---|
"""
# The kernel keeps some for itself.
_USABLE = 0.96


def row(count: int, gigabytes: int) -> str:
    hardware = {"memory_bytes": int(gigabytes * _USABLE * 2**30), "cores": 4, "x86_64_level": 3}
    site = Site([machine(f"pc-{number}", **hardware) for number in range(count)])
    places, pool = arrange(site, MODELS, SMALL)
    served = [each.model for each in places if each.model]
    if pool is None:
        best = max((each for each in served if CODER not in each.domains), key=lambda m: m.rank)
        shape = best.shape.model_dump() if best.shape else {"layers": 1}
        pool = Pool(team=split_model(site.machines, best, **shape))
    best = pool.team.model
    offer = offer_of(site, pool, download_bytes=best.download_bytes, compile_seconds=0)
    if best in served:
        served.remove(best)
    cells = (
        f"{count} × {gigabytes} GB",
        f"`{best.name}`",
        str(len(offer.parts)),
        f"{offer.talk_seconds:.0f} s",
        f"{offer.action_seconds:.0f} s",
        f"{offer.download_bytes / 1e9:.1f} GB",
        f"{minutes(offer.start_seconds)} min",
        ", ".join(f"`{name}`" for name in sorted({each.name for each in served})),
    )
    return f"| {' | '.join(cells)} |\n"


def test_the_reference_plans_are_what_muster_proposes() -> None:
    table = HEAD + "".join(row(count, size) for size in (4, 8, 16) for count in (1, 2, 3, 5))
    text, found = re.subn(r"(?m)^\| PCs \|.*\n(\|.*\n)+", table, PAGE.read_text("utf-8"))
    if WANTS_UPDATE:
        PAGE.write_text(text, "utf-8")
    assert (1, text) == (found, PAGE.read_text("utf-8")), "Run it with MUSTER_TEST_UPDATE=1."
