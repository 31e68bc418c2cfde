"""`./muster bench`: measure, and print the table with the machine's description."""

import argparse
import sys
import traceback
from collections.abc import Callable, Sequence
from datetime import UTC, datetime
from importlib import import_module

from bench import (
    boot_scripts,
    failover,
    fresh_clone,
    gateway,
    intents,
    large_site,
    latency,
    memory,
    playbook_run,
    recall,
    routing,
    scaling,
    throughput,
)
from bench.figures import Figure, markdown
from bench.host import describe
from bench.plane import control_plane, stop_in_order_on_signals

# These machines do not exist, so each run should end after one quick refusal.
_NO_RETRY = {"MUSTER_TRANSIENT_RETRIES": "0", "MUSTER_CONNECT_TIMEOUT": "2"}


def _rest() -> list[Figure]:
    with control_plane() as plane:
        return memory.measure(plane)


def _latency() -> list[Figure]:
    with control_plane(**_NO_RETRY) as plane:
        return latency.measure(plane)


def _throughput() -> list[Figure]:
    with control_plane(**_NO_RETRY) as plane:
        return throughput.measure(plane)


def _scaling() -> list[Figure]:
    return scaling.measure(**_NO_RETRY)


def _large_site() -> list[Figure]:
    # The machines' addresses are invented, so nothing may check their health.
    unchecked = {"MUSTER_API_KEYS": large_site.DIGEST, "MUSTER_HEALTH_EVERY": "0"}
    with control_plane(**unchecked, **_NO_RETRY) as plane:
        return large_site.measure(plane)


def _boot() -> list[Figure]:
    with control_plane() as plane:
        return boot_scripts.measure(plane)


def _playbook() -> list[Figure]:
    with control_plane("--lab", "1") as plane:
        return playbook_run.measure(plane)


def _slow_client() -> list[Figure]:
    from bench import slow_client  # noqa: PLC0415

    return slow_client.measure()


def _turns() -> list[Figure]:
    # Imported here, because its large imports would affect the other figures.
    from bench import turns  # noqa: PLC0415

    return turns.measure()


def _calls() -> list[Figure]:
    # Imported here for the same reason.
    from bench import tool_calls  # noqa: PLC0415

    return tool_calls.measure()


def _power_on() -> list[Figure]:
    # Imported here, because only this figure needs a laboratory of PCs.
    from bench import power_on  # noqa: PLC0415

    return power_on.measure()


def _cluster() -> list[Figure]:
    # Imported here, because only this figure needs a laboratory of three.
    from bench import cluster  # noqa: PLC0415

    return cluster.measure()


def _expert_job() -> list[Figure]:
    # Imported here, because only this figure needs a laboratory's cluster with an agent.
    from bench import expert_job  # noqa: PLC0415

    return expert_job.measure()


def _power_cuts() -> list[Figure]:
    # Imported here, because only this figure needs a laboratory's machines that lose their power.
    from bench import power_cuts  # noqa: PLC0415

    return power_cuts.measure()


def _voice(part: str, *arguments: str) -> Callable[[], list[Figure]]:
    # Imported on use, because the speech libraries are large.
    return lambda: import_module(f"bench.voice.{part}").measure(*arguments)


VOICE = {
    "voice-latency": _voice("latency"),
    "voice-accuracy": _voice("accuracy", "base"),
    "voice-accuracy-small": _voice("accuracy", "small"),
    "voice-safety": _voice("safety"),
}
BENCHMARKS: dict[str, Callable[[], list[Figure]]] = {
    "latency": _latency,
    "throughput": _throughput,
    "scaling": _scaling,
    "large-site": _large_site,
    "health": lambda: import_module("bench.health").measure(),
    "backup": lambda: import_module("bench.backup").measure(),
    "volume-backup": lambda: import_module("bench.volume_backup").measure(),
    "compose": lambda: import_module("bench.compose").measure(),
    "boot": _boot,
    "playbook": _playbook,
    "install": lambda: import_module("bench.package_install").measure(),
    "operation": lambda: import_module("bench.operation").measure(),
    "memory": _rest,
    "idle": lambda: import_module("bench.idle").measure(),
    "recall": recall.measure,
    "intents": intents.measure,
    "understanding": lambda: import_module("bench.understanding").measure(),
    "planning": lambda: import_module("bench.planning").measure(),
    "old-cpu": lambda: import_module("bench.old_cpu").measure(),
    "routing": routing.measure,
    "failover": failover.measure,
    "gateway": gateway.measure,
    "turns": _turns,
    "slow-client": _slow_client,
    "page": lambda: import_module("bench.page").measure(),
    "calls": _calls,
    **VOICE,
    "power-on": _power_on,
    "power-cuts": _power_cuts,
    "cluster": _cluster,
    "expert-job": _expert_job,
    "clone": fresh_clone.measure,
}


def main() -> None:
    parser = argparse.ArgumentParser(prog="muster bench", description=__doc__)
    parser.add_argument("only", nargs="*", choices=[*BENCHMARKS, "voice", []], help="some, not all")
    named = parser.parse_args().only or BENCHMARKS
    chosen = [part for name in named for part in (VOICE if name == "voice" else [name])]
    stop_in_order_on_signals()
    figures, failed = measure(chosen)
    print(f"\n{datetime.now(UTC):%F}, on: {describe()}\n\n{markdown(figures)}")
    if failed:
        sys.exit(f"\nNot measured, for the reasons above: {', '.join(failed)}")


def measure(names: Sequence[str]) -> tuple[list[Figure], list[str]]:
    """The figures, and the names of measurements that failed."""
    figures: list[Figure] = []
    failed: list[str] = []
    for name in names:
        print(f"measuring: {name}", flush=True)
        try:
            figures += BENCHMARKS[name]()
        except Exception:
            traceback.print_exc()
            failed.append(name)
    return figures, failed


if __name__ == "__main__":
    main()
