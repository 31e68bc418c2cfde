"""`./muster bench`: measure, and print the table with the machine's description."""

import argparse
import sys
import traceback
from collections.abc import Callable, Iterable, Sequence
from datetime import UTC, datetime
from importlib import import_module

from bench import memory, playbook_run
from bench.figures import Figure, markdown
from bench.host import describe
from bench.plane import control_plane, stop_in_order_on_signals


def _rest() -> list[Figure]:
    with control_plane() as plane:
        return memory.measure(plane)


def _playbook() -> list[Figure]:
    with control_plane("--lab", "1") as plane:
        return playbook_run.measure(plane)


def _module(name: str, *arguments: str, **options: bool) -> Callable[[], Iterable[Figure]]:
    # Imported on use, because large imports would affect the other figures.
    return lambda: import_module(f"bench.{name}").measure(*arguments, **options)


VOICE = {
    "voice-latency": _module("voice.latency"),
    "voice-accuracy": _module("voice.accuracy", "base"),
    "voice-accuracy-small": _module("voice.accuracy", "small"),
    "voice-safety": _module("voice.safety"),
}
BENCHMARKS: dict[str, Callable[[], Iterable[Figure]]] = {
    "features": _module("features.timing"),
    "waits": _module("waits"),
    "volume-backup": _module("volume_backup"),
    "frequent-backups": _module("frequent_backups"),
    "large-volume": _module("large_volume"),
    "compose": _module("compose"),
    "playbook": _playbook,
    "operation": _module("operation"),
    "operation-one": _module("operation", with_many=False),
    "memory": _rest,
    "idle": _module("idle"),
    "idle-fleet": _module("idle_fleet"),
    "recall": _module("recall"),
    "relevance": _module("relevance"),
    "intents": _module("intents"),
    "understanding": _module("understanding"),
    "routing": _module("routing"),
    "first-token": _module("first_token"),
    "turns": _module("turns"),
    "page": _module("page"),
    "calls": _module("tool_calls"),
    **VOICE,
    "room": _module("voice.room"),
    "clone": _module("fresh_clone"),
}
GROUPS = {
    "speed": ("features", "waits", "clone", "large-volume", "compose", "idle"),
    "voice": tuple(VOICE),
}


def main() -> None:
    parser = argparse.ArgumentParser(prog="muster bench", description=__doc__)
    parser.add_argument("only", nargs="*", choices=[*BENCHMARKS, *GROUPS, []], help="some, not all")
    parser.add_argument("--against", metavar="COMMIT", help="also measure its features")
    given = parser.parse_args()
    chosen = [part for name in given.only or BENCHMARKS for part in GROUPS.get(name, [name])]
    if given.against:
        if "features" not in chosen:
            parser.error("--against needs the benchmark features, or speed")
        BENCHMARKS["features"] = _module("features.timing", given.against)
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
