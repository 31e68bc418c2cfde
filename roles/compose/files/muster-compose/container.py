"""One container of an application: its health, its restarts and its log."""

import re
import time
from contextlib import suppress
from datetime import datetime
from pathlib import Path
from threading import Thread
from typing import Any

import engine

WORKING = ("healthy", "done")
_SETTLE_SECONDS = 2
# As in Docker, a container that has run this long restarts without a delay.
_STEADY_SECONDS = 10
_LONGEST_DELAY = 60
_FORGIVEN_SECONDS = 600
_LOG_BYTES = 5 << 20
_CAUSES = {132: " (illegal instruction: its image needs a newer CPU)", 137: " (killed)"}
# A listening socket, other than that of Docker's resolver at 127.0.0.11.
_LISTENS = re.compile(r": (?!0B00007F)\w+:\w+ \w+:0000 0A ")


class Container:
    """It is done once it exits with 0, unless it is a server or has listened on a port.

    Those are restarted. One that ends with 0 and is restarted stays healthy, like a timer's loop.

    `policy` is `no` or `on-failure[:N]` if the file limits its restarts. Its log before the time
    `since` belongs to earlier tasks.
    """

    def __init__(
        self, name: str, logs: Path, policy: str, *, is_server: bool, since: float
    ) -> None:
        self.name, self._logs, self._policy, self._is_server = name, logs, policy, is_server
        self.health, self.problem, self.crashes, self._last_output = "starting", "", 0, b""
        self.is_waiting, self.stays_dead, self._quick_crashes = True, False, 0
        self._phase, self._since, self.has_listened = ("", ""), 0.0, False
        # `_passed` is the start since which its health check has passed.
        self._has_ended_well, self._passed = False, ""
        self._copier, self._copied_until, self._log_number = Thread(), since, 0

    @property
    def output(self) -> str:
        """Its last line, if it is dead."""
        return self._last_output.decode(errors="replace").strip() if self.health == "dead" else ""

    @property
    def is_only_slow(self) -> bool:
        return self.health == "starting" and not self.crashes

    @property
    def is_broken(self) -> bool:
        """A backup's pause does not count."""
        return self.health in {"dead", "unhealthy"} and not self.details["State"]["Paused"]

    def wait(self, details: Any) -> None:
        """Note that an earlier task has stopped it, and that Compose will start it."""
        self.details, self.health, self.problem = details, "starting", "is starting"

    def observe(self, details: Any) -> None:
        """Judge the container by what Docker reports, and restart it if that is due."""
        self.details, state = details, details["State"]
        has_ended = state["Status"] in {"exited", "dead"}
        self.is_waiting, self.stays_dead = state["Status"] == "created", False
        if is_new := self._phase != (phase := (state["StartedAt"], state["Status"])):
            self._phase, self._since = phase, time.monotonic()
        age = time.monotonic() - self._since
        if (state["Running"] or (has_ended and is_new)) and not self._copier.is_alive():
            self._copier = Thread(target=self._copy_log, daemon=True)
            self._copier.start()
        if not has_ended:
            self.has_listened = self.has_listened or _listens(details)
            if (check := (state.get("Health") or {}).get("Status")) == "healthy":
                self._passed = state["StartedAt"]
            elif check and self._passed != state["StartedAt"]:
                check = "starting"  # few images' checks leave time for a migration on an old PC
            self.crashes = self.crashes if age < _FORGIVEN_SECONDS else 0
            self._quick_crashes = self._quick_crashes if age < _STEADY_SECONDS else 0
            self.health, self.problem = _health(state, check, age, self.crashes, self.has_listened)
            if self.health == "starting" and self._has_ended_well:
                self.health, self.problem = "healthy", ""
        elif (
            (code := state["ExitCode"])
            or self._is_server
            or (self.has_listened and not self._policy)
        ):
            self._has_ended_well = self._is_good_end(details)
            self.crashes = 0 if self._has_ended_well else self.crashes + is_new
            self._quick_crashes += is_new
            cause = " (out of memory)" if state["OOMKilled"] else _CAUSES.get(code, "")
            death = "dead", f"exited with {code}{cause} {state['Error']}".strip()
            self.health, self.problem = ("healthy", "") if self._has_ended_well else death
            self.stays_dead = not _may_restart(self._policy, code, self.crashes)
            if not self.stays_dead and age >= backoff(self._quick_crashes):
                self.start()
        else:
            self.health, self.problem = "done", ""

    def _is_good_end(self, details: Any) -> bool:
        """A server that gives up at once has failed, whatever its exit code."""
        state = details["State"]
        if state["ExitCode"] or state["OOMKilled"] or state["Error"] or self._policy:
            return False
        began, ended = (datetime.fromisoformat(state[x][:19]) for x in ("StartedAt", "FinishedAt"))
        serves = self.has_listened or details["HostConfig"].get("PortBindings")
        return not serves or (ended - began).total_seconds() >= _STEADY_SECONDS

    def start(self) -> None:
        try:
            engine.call(f"POST /containers/{self.details['Id']}/start")
        except engine.Failed:
            self._phase = ("", "")  # counts as another crash

    def _copy_log(self) -> None:
        """Write files like those of a Nomad task, so that Muster shows each container as one."""
        with suppress(engine.Failed, OSError):
            self._log(self._log_number).touch()  # a silent container has a log too
            for data in engine.output(self.details, self._copied_until):
                self._copied_until, self._last_output = time.time(), data
                with self._log(self._log_number).open("ab") as file:
                    file.write(data)
                    if file.tell() > _LOG_BYTES:
                        self._log(self._log_number - 1).unlink(missing_ok=True)
                        self._log_number += 1

    def _log(self, number: int) -> Path:
        return self._logs / f"{self.name}.stdout.{number}"


def backoff(failures: int) -> int:
    """The seconds before the next attempt."""
    return min(2**failures - 2, _LONGEST_DELAY)


def _may_restart(policy: str, code: int, crashes: int) -> bool:
    kind, _, limit = policy.partition(":")
    if kind == "on-failure":
        return code != 0 and crashes <= (int(limit or 0) or crashes)
    return kind != "no"


def _health(
    state: Any, check: str | None, age: float, crashes: int, has_listened: bool
) -> tuple[str, str]:
    if state["Paused"] or check == "unhealthy":
        return "unhealthy", "is paused" if state["Paused"] else "fails its health check"
    # Otherwise a container that keeps crashing would be healthy between its crashes.
    if age < min(10 * (crashes - 1), _LONGEST_DELAY):
        return "starting", f"has crashed {crashes} times"
    is_ready = check == "healthy" if check else has_listened or age >= _SETTLE_SECONDS
    return ("healthy", "") if state["Running"] and is_ready else ("starting", "is starting")


def _listens(details: Any) -> bool:
    if details["HostConfig"]["NetworkMode"].partition(":")[0] not in {"host", "container"}:
        with suppress(OSError):
            tables = Path(f"/proc/{details['State']['Pid']}/net").glob("tcp*")
            return any(_LISTENS.search(each.read_text()) for each in tables)
    return False
