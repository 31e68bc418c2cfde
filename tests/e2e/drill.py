"""A laboratory cluster with a receiver of notifications, and how a fault is tried on it."""

import json
import re
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path

import httpx
import psutil
from pydantic import SecretStr

from fleet.base.processes import marked
from fleet.home.settings import Settings
from runtime.up.laboratory.machines import laboratory_settings
from tests.support.backups import await_first_backup, keep_kit, stop_hourly_backups
from tests.support.cluster_up import Muster, muster_up, settings_of
from tests.support.health import Receiver, receiving
from tests.support.laboratory import inside

BUDGET_SECONDS = 90
# How long a reported fault stays before its repair, to show that it does not end by itself.
KEPT_SECONDS = 30
RECOVERY_SECONDS = 240


@dataclass(frozen=True)
class Lab:
    """Three servers. `web` runs on each; `notes` and its volume are on lab-3."""

    settings: Settings
    run: Muster
    receiver: Receiver
    second_receiver: Receiver

    def muster(self, *arguments: str) -> str:
        done = self.run(*arguments)
        assert 0 == done.returncode, done.stdout + done.stderr
        return done.stdout

    def shell(self, name: str, script: str) -> str:
        return inside(self.settings, name, "sh", "-ec", script)

    def items(self) -> list[str]:
        """What needs the owner."""
        return _lines(self.status())

    def status(self) -> dict:
        """Polling the command would take the processor from the cluster."""
        key = {"Authorization": f"Bearer {self.settings.operator_key_file.read_text().strip()}"}
        url = f"{self.settings.own_api_url}/api/v1/status?machines=0"
        answer = httpx.get(url, headers=key, timeout=30, trust_env=False)
        return answer.raise_for_status().json()

    def own_processes(self, words: str) -> list[psutil.Process]:
        """The processes of this `up` with these words in their command line."""
        own = marked.marked(marked.HOME_MARK, str(self.settings.home))
        return [each for each in own if words in " ".join(each.cmdline())]


Action = Callable[[Lab], object]


@dataclass(frozen=True)
class Fault:
    """`items` match what the status must say, one each. Consequences follow after " … "."""

    name: str
    items: Sequence[str]
    cause: Action
    repair: Action


@dataclass
class _Seen:
    fault: Fault
    pattern: str
    consequences: str
    began: float
    line: str = ""
    shown: float | None = None
    sent: float | None = None
    mistakes: set[str] = field(default_factory=set)


@contextmanager
def laboratory(folder: Path) -> Iterator[Lab]:
    """Nothing delays a message, so that even a short false alarm shows."""
    with settings_of(folder / "home") as base, receiving() as first, receiving() as second:
        changes = {"notify_delay": 0, "notify_recovery_delay": 0, "grace_period": 0}
        urls = SecretStr(f"{first.url}\n{second.url}")
        settings = base.model_copy(
            update=changes | {"agent": False, "site": base.home / "site", "notify_urls": urls}
        )
        with muster_up(settings, 3) as run:
            lab = Lab(laboratory_settings(settings), run, first, second)
            lab.muster("backup", "setup", str(folder / "repository"))
            keep_kit(lab.muster)
            stop_hourly_backups(lab.muster)
            variables = settings.site / "inventory" / "host_vars"
            variables.mkdir(exist_ok=True)
            (variables / "lab-3.yaml").write_text("nomad_host_volumes: {data: /srv/data}\n")
            lab.muster("cluster", "create", "--yes")
            lab.shell("lab-3", "echo first >/srv/data/note")
            lab.muster("job", "deploy", "notes", "--yes")
            web = settings.site / "nomad" / "probed.nomad.j2"
            web.write_text(web.read_text().replace("8080", "8081").replace("(2)", "(3)"))
            lab.muster("job", "deploy", "probed", "--yes")
            await_first_backup(lab.settings, "lab-3/data", 600)  # it stops `notes`
            yield lab


def try_faults(lab: Lab, faults: Sequence[Fault]) -> list[str]:
    """Cause unrelated faults at once, then repair them. Prints the times; returns the mistakes."""
    lab.receiver.messages.clear()
    seen, others, expected = list[_Seen](), set[str](), set[str]()

    def look(*, is_repaired: bool = False) -> list[str]:
        time.sleep(2)
        items, now = _lines(status := lab.status()), time.monotonic()
        by_id = dict(zip((each["id"] for each in status["attention"]), items, strict=True))
        known = {key for key, i in by_id.items() if any(re.search(s.pattern, i) for s in seen)}
        expected.update(known)
        # An item's words may follow the recovery: an agent that hung must first reconnect.
        others.update(by_id[key] for key in by_id.keys() - (expected if is_repaired else known))
        for each in seen if not is_repaired else ():
            _note(lab, each, items, now)
        return items

    try:
        for fault in faults:
            fault.cause(lab)
            for item in fault.items:
                pattern, _, consequences = item.partition(" … ")
                seen.append(_Seen(fault, pattern, consequences, time.monotonic()))
        _until(lambda: (look(), all(s.shown and s.sent for s in seen))[1], BUDGET_SECONDS + 30)
        _until(lambda: look() is None, KEPT_SECONDS)
        printed = _lines(json.loads(lab.run("status", "--json").stdout))
    finally:
        for fault in reversed(faults):
            fault.repair(lab)
    repaired = time.monotonic()

    def is_over() -> bool:
        told = (_told(lab, each, is_resolved=True) for each in seen if each.sent)
        return not look(is_repaired=True) and all(told)

    _until(is_over, RECOVERY_SECONDS)
    for each in seen:
        checks = {
            "not in the status in time": (each.shown or 999) <= BUDGET_SECONDS,
            "not sent in time": (each.sent or 999) <= BUDGET_SECONDS,
            "not printed": any(re.search(each.pattern, line) for line in printed),
            "without its consequences": all(x in each.line for x in each.consequences.split(" … ")),
            "not sent once": _told(lab, each, is_resolved=False) == 1,
            "not resolved once": _told(lab, each, is_resolved=True) == 1,
        }
        each.mistakes |= {mistake for mistake, holds in checks.items() if not holds}
        times = f"{each.shown or 0:.0f} s | {each.sent or 0:.0f} s"
        print(f"| {each.fault.name} | {times} | {each.line} |")  # noqa: T201
    print(f"resolved {time.monotonic() - repaired:.0f} s after the repairs")  # noqa: T201
    return [
        *(f"{each.fault.name}: {mistake}" for each in seen for mistake in sorted(each.mistakes)),
        *(f"unexpected: {item}" for item in sorted(others)),
        *(f"still open: {item}" for item in lab.items()),
    ]


def _note(lab: Lab, seen: _Seen, items: Sequence[str], now: float) -> None:
    matching = [item for item in items if re.search(seen.pattern, item)]
    if len(matching) > 1:
        seen.mistakes.add(f"shown {len(matching)} times")
    if matching:
        seen.line, seen.shown = matching[0], seen.shown or now - seen.began
    if _told(lab, seen, is_resolved=False):
        seen.sent = seen.sent or now - seen.began
    if (seen.shown and not matching) or _told(lab, seen, is_resolved=True):
        seen.mistakes.add("ended before its repair")


def _until(holds: Callable[[], bool], seconds: float) -> None:
    deadline = time.monotonic() + seconds
    while not holds() and time.monotonic() < deadline:
        pass


def _told(lab: Lab, seen: _Seen, *, is_resolved: bool) -> int:
    lines = [line for message in lab.receiver.messages for line in message.splitlines()]
    wanted = (line for line in lines if line.startswith("Resolved") == is_resolved)
    return sum(bool(re.search(seen.pattern, line.removeprefix("Resolved: "))) for line in wanted)


def _lines(status: dict) -> list[str]:
    return [": ".join(filter(None, (c["machine"], c["text"]))) for c in status["attention"]]
