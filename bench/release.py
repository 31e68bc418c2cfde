"""Compare the last commit with an earlier release, in turns, by the commands that owners type."""

import json
import shutil
import time
from collections.abc import Callable, Iterator
from contextlib import closing
from datetime import datetime
from uuid import uuid4

from bench.figures import Figure
from bench.fresh_clone import TIMEOUT_SECONDS, Clone, cloned, first_start
from bench.plane import wait_for
from clients.prefect.client import Prefect
from clients.prefect.responses import FINAL_STATES
from fleet.home.settings import load_settings

RELEASE = "cce39396"
REPEATS = 3


def measure() -> Iterator[Figure]:
    """Each step builds on the caches and the machine of those before it."""
    steps: tuple[tuple[str, Callable[[Clone], float]], ...] = (
        ("fresh clone → ready", first_start),
        ("the playbook on a new machine", lambda clone: _plays(clone)[0][0]),
        ("the playbook again, without changes", _play_again),
        ("`up --lab 3 --cluster --check`", _form_cluster),
        ("`./muster test`", _test),
    )
    with cloned(RELEASE) as old, cloned("HEAD") as new:
        for what, step in steps:
            before, now = step(old), step(new)
            note = f"{now:.1f} s; {RELEASE}: {before:.1f} s"
            print(f"  {what}: {note}", flush=True)
            yield Figure(what, (now / before,), "×", "≤ 1.1 ×", 2, note)


def _plays(clone: Clone) -> list[tuple[float, int]]:
    """The seconds and changed tasks of each run of the playbook, from lab-1's timeline."""
    clone.run("machine", "show", "lab-1", "--json")
    events = json.loads(clone.output.read_bytes())["timeline"]
    starts = [each for each in events if each["kind"] == "playbook-started"]
    ends = [each for each in events if each["kind"] == "playbook-finished"]
    at = datetime.fromisoformat
    return [
        ((at(end["at"]) - at(start["at"])).total_seconds(), end["data"]["changed"])
        for start, end in zip(starts, ends, strict=True)
    ]


def _play_again(clone: Clone) -> float:
    """The median of some runs, as flows."""
    settings = load_settings(home=clone.folder / "muster/var", prefect_port=clone.prefect_port)
    with clone.running("up", "--lab", "1"), closing(Prefect(settings)) as prefect:
        wait_for("lab-1", lambda: b"answers over SSH" in clone.output.read_bytes(), 300)
        for _ in range(REPEATS):
            _play(prefect)
    plays = sorted(_plays(clone)[1:])
    assert [changed for _, changed in plays] == [0] * REPEATS, plays
    return plays[REPEATS // 2][0]


def _play(prefect: Prefect) -> None:
    run = prefect.create_run(
        "run-playbook/run-playbook", {}, idempotency_key=uuid4().hex, name="bench"
    )

    def has_ended() -> bool:
        time.sleep(2)  # each question is work for Prefect
        return prefect.history(run.id)[-1].type in FINAL_STATES

    wait_for("the playbook's end", has_ended, TIMEOUT_SECONDS)
    assert prefect.history(run.id)[-1].type == "COMPLETED"


def _form_cluster(clone: Clone) -> float:
    """In a new home. Nomad and Consul are not downloaded again if this host has them."""
    for program in ("nomad", "consul"):
        if (cached := load_settings().cache_dir / program).is_dir():
            shutil.copytree(cached, clone.folder / "cache" / program, dirs_exist_ok=True)
    return clone.run("up", "--lab", "3", "--cluster", "--check", f"--home={clone.folder}/cluster")


def _test(clone: Clone) -> float:
    clone.run("test", "--help")  # installs the packages for development
    return clone.run("test")
