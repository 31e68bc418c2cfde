"""Measure a cluster of three laboratory machines: how fast it forms, and how fast it heals."""

import signal
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from bench.figures import Figure
from lab import machine as laboratory
from standalone.base.polling import wait_until
from tests.support.cluster import Cluster, cluster_of
from tests.support.laboratory import inside

NAMES = ("a", "b", "c")
_LIMIT = 300.0
_POLL_SECONDS = 0.1


def measure() -> list[Figure]:
    """Form a cluster, kill its leader three times, a machine with a job, and cut all power."""
    with (
        tempfile.TemporaryDirectory(prefix="muster-bench-") as folder,
        cluster_of(Path(folder) / "home") as three,
    ):
        three.boot(*NAMES)
        formed = _seconds(three.form)
        leaders = tuple(_new_leader(three) for _ in range(3))
        three.deploy()
        moved = _moved(three)
        once, each = zip(*(_memory(three, name) for name in NAMES), strict=True)
        for name in NAMES:
            laboratory.crash(three.settings, name)
        begun = time.monotonic()
        for name in NAMES:
            laboratory.boot(three.settings, name)
        _wait(three.is_whole)
        back = time.monotonic() - begun
    return [
        Figure("three machines become a cluster", (formed,), "s", "≤ 240 s", 0, "programs at hand"),
        Figure("leader killed → a new one", leaders, "s", "≤ 5 s", 1, "kill -9 of Consul"),
        Figure("machine dead → its job runs elsewhere", (moved,), "s", "≤ 35 s", 0),
        Figure("all power lost → whole again", (back,), "s", "≤ 120 s", 0, "with the boot"),
        Figure("Consul and Nomad on a server (PSS)", once, "MiB", "≤ 250 MB", 0, "with a job"),
        Figure("Consul and Nomad on a server (RSS)", each, "MiB", "≤ 250 MB", 0, "the same"),
    ]


def _new_leader(three: Cluster) -> float:
    leader = three.look().leader
    assert leader is not None
    address = three.machines[leader.name].address
    other = next(name for name in NAMES if name != leader.name)
    inside(three.settings, leader.name, "pkill", f"-{signal.SIGKILL:d}", "consul")

    def is_replaced() -> bool:
        answer = str(three.ask(other, "status/leader"))
        return ":8300" in answer and f"{address}:" not in answer

    seconds = _seconds(lambda: _wait(is_replaced))
    _wait(three.is_whole)
    return seconds


def _moved(three: Cluster) -> float:
    victim = next(iter(three.hosts("web")))
    laboratory.crash(three.settings, victim)
    begun = time.monotonic()

    def has_moved() -> bool:
        hosts = three.hosts("web") if three.is_reachable() else set()
        return len(hosts) > 1 and victim not in hosts

    _wait(has_moved)
    seconds = time.monotonic() - begun
    laboratory.boot(three.settings, victim)
    _wait(three.is_whole)
    return seconds


def _memory(three: Cluster, name: str) -> tuple[float, float]:
    """What their processes have in memory: what they share counted once, and for each of them."""
    script = "cat $(pidof consul nomad | sed -E 's#([0-9]+)#/proc/\\1/smaps_rollup#g')"
    told = [line.split() for line in inside(three.settings, name, "sh", "-c", script).splitlines()]
    shared_once, each = (
        sum(int(words[1]) for words in told if words[0] == f"{kind}:") / 1024
        for kind in ("Pss", "Rss")
    )
    return shared_once, each


def _seconds(work: Callable[[], object]) -> float:
    begun = time.monotonic()
    work()
    return time.monotonic() - begun


def _wait(condition: Callable[[], bool]) -> None:
    wait_until(condition, timeout=_LIMIT, what="the cluster to heal", pause=_POLL_SECONDS)
