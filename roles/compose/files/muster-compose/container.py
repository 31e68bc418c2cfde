"""One container of an application: its health, its restarts and its log."""

import re
import time
from contextlib import suppress
from pathlib import Path
from threading import Thread
from typing import Any

import engine

_SETTLE_SECONDS = 2
_LONGEST_DELAY = 60
_FORGIVEN_SECONDS = 600
_LOG_BYTES = 5 << 20
_CAUSES = {132: " (illegal instruction: its image needs a newer CPU)", 137: " (killed)"}
# A listening socket, other than that of Docker's resolver at 127.0.0.11.
_LISTENS = re.compile(r": (?!0B00007F)\w+:\w+ \w+:0000 0A ")


class Container:
    """It is done once it exits with 0, unless it is a server or has listened on a port."""

    def __init__(self, name: str, logs: Path, *, is_server: bool) -> None:
        self.name, self._logs, self._is_server = name, logs, is_server
        self.health, self.problem, self.crashes, self.last_output = "starting", "", 0, b""
        self._phase, self._since, self._has_listened = ("", ""), 0.0, False
        self._copier, self._copied_until, self._log_number = Thread(), 0.0, 0

    def observe(self, details: Any) -> None:
        """Judge the container by what Docker reports, and restart it if that is due."""
        self.details, state = details, details["State"]
        has_ended = state["Status"] in {"exited", "dead"}
        if is_new := self._phase != (phase := (state["StartedAt"], state["Status"])):
            self._phase, self._since = phase, time.monotonic()
        age = time.monotonic() - self._since
        if (state["Running"] or (has_ended and is_new)) and not self._copier.is_alive():
            self._copier = Thread(target=self._copy_log, daemon=True)
            self._copier.start()
        if not has_ended:
            self._has_listened = self._has_listened or _listens(details)
            self.crashes *= age < _FORGIVEN_SECONDS
            self.health, self.problem = _health(state, age, self.crashes, self._has_listened)
        elif (code := state["ExitCode"]) or self._is_server or self._has_listened:
            self.crashes += is_new
            cause = " (out of memory)" if state["OOMKilled"] else _CAUSES.get(code, "")
            self.health, self.problem = (
                "dead",
                f"exited with {code}{cause} {state['Error']}".strip(),
            )
            if age >= min(2**self.crashes - 2, _LONGEST_DELAY):
                self._start()
        else:
            self.health, self.problem = "done", ""

    def _start(self) -> None:
        try:
            engine.call(f"POST /containers/{self.details['Id']}/start")
        except engine.Failed:
            self._phase = ("", "")  # counts as another crash

    def _copy_log(self) -> None:
        """Write files like those of a Nomad task, so that Muster shows each container as one."""
        with suppress(engine.Failed, OSError):
            for data in engine.output(self.details, self._copied_until):
                self._copied_until, self.last_output = time.time(), data
                with self._log(self._log_number).open("ab") as file:
                    file.write(data)
                    if file.tell() > _LOG_BYTES:
                        self._log(self._log_number - 1).unlink(missing_ok=True)
                        self._log_number += 1

    def _log(self, number: int) -> Path:
        return self._logs / f"{self.name}.stdout.{number}"


def _health(state: Any, age: float, crashes: int, has_listened: bool) -> tuple[str, str]:
    check = (state.get("Health") or {}).get("Status")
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
