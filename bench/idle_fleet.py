"""Measure an idle control node and an idle member with one application, by service.

`python -m bench.idle_fleet HOME [MACHINE…]` measures the running machines of the laboratory in that
home. Laboratory machines have no kernel of their own, and share the pages of common files.
"""

import argparse
import re
import time
from collections.abc import Iterator, Sequence
from pathlib import Path

import psutil

from bench.figures import Figure, markdown
from bench.usage import Tree, total, watch
from fleet.home.settings import Settings
from lab.machine import list_machines

SETTLE_SECONDS = 300
SECONDS = 600
"""Two of PostgreSQL's checkpoints."""


def measure() -> list[Figure]:
    """The control node is the cluster's server and has no models. The application is BusyBox."""
    from tests.support.household import events  # noqa: PLC0415
    from tests.support.household.house import KEEPER, House  # noqa: PLC0415
    from tests.support.laptop import new_laptop  # noqa: PLC0415

    with new_laptop() as laptop:
        events.buy_pcs(house := House(laptop), members=[KEEPER])
        events.enrol(house)
        events.set_up(house, "--on", KEEPER)
        events.deploy(house, "wiki", KEEPER)
        events.move_muster(house)
        house.on(KEEPER, "systemctl stop docker-registry")
        time.sleep(SETTLE_SECONDS)
        return list(measure_running(house.lab, house.pcs, SECONDS))


def measure_running(lab: Settings, names: Sequence[str], seconds: float) -> Iterator[Figure]:
    """Without names, all running machines. Nothing is started on them."""
    running = {each.name: each.leader_pid for each in list_machines(lab) if each.leader_pid}
    if not running or set(names) - running.keys():
        raise LookupError(f"running in {lab.home}: {', '.join(running) or 'no machine'}")
    trees = {name: Tree([running[name]], _service) for name in names or running}
    for (name, tree), used in zip(trees.items(), watch([*trees.values()], seconds), strict=True):
        yield total(f"idle {name}: CPU", [used.cpu_percent], "% of a core", digits=1)
        yield total(f"idle {name}: memory (PSS)", [tree.mebibytes()], "MiB")
        yield total(f"idle {name}: of it, not backed by files", [tree.mebibytes("Pss_Anon")], "MiB")
        yield total(f"idle {name}: written", [used.megabytes_a_day], "MB a day")


def _service(process: psutil.Process) -> str:
    """Its systemd service, or else its program. Services that have ended count as `systemd`."""
    groups = Path(f"/proc/{process.pid}/cgroup").read_text()
    unit = re.search(r"/payload/(?:.*/)?([^/\n]+)\.service", groups)
    return unit[1] if unit else process.name()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("home", type=Path)
    parser.add_argument("machines", nargs="*")
    parser.add_argument("--seconds", type=float, default=SECONDS)
    asked = parser.parse_args()
    print(markdown([*measure_running(Settings(home=asked.home), asked.machines, asked.seconds)]))
