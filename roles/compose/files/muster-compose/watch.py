"""Start an application, keep trying where that fails, and report on its containers."""

import hashlib
import json
import math
import sys
import time
from contextlib import suppress
from functools import cache
from pathlib import Path
from threading import Thread
from typing import Any

import engine
import firewall
import front
import gate
import layers
import outside
import ports
from container import WORKING, Container, backoff
from detour import Detour, Target, candidates
from engine import Failed
from layout import Layout
from project import Project, user_of

# The name of the report's row for problems that belong to no container.
_OWN = "muster"
_STARTING = "it is starting"
_MOST_CRASHES = 5
_MOST_ATTEMPTS = 3
# How long a container may fail because it waits for another, such as a recovering database.
_GRACE_SECONDS = 180
# After this, a container that crashes counts as down, even if another is still starting.
_START_SECONDS = 1200
_HELD_SECONDS = 10
_EAGER_SECONDS = 30
_REPORT_SECONDS = 20
_FIREWALL_SECONDS = 10
# A smaller change of a container's memory is not worth a write, which wears an old SSD.
_MEMORY_TOLERANCE = 0.03


class Watch:
    """Consul's check passes while there are no `problems`.

    A start that `is_only_slow` has had no crash and no error. It may take any time.
    """

    def __init__(self, project: Project, folder: Path, shared: Path, *, has_booted: bool) -> None:
        self._project, self._folder, self._shared = project, folder, shared
        self.release = json.loads(text := (folder / "release.json").read_bytes())
        outside.redirect(folder, self.release)
        self._closed = self.release.get("closed", "")
        if self._closed:
            self.release["web"] = self.release["closed_web"]
        self.problems, self._digest = [_STARTING], hashlib.sha256(text).hexdigest()
        self._has_booted, self._began, self._since = has_booted, time.monotonic(), time.time()
        self._containers: dict[str, Container] = {}
        self._site, self._address = front.Site(project.name), ""
        self._detour, self._led_to = Detour(project.name), dict[str, Any]()
        # When each container of an earlier task was started, by id; None before `_prepare`.
        self._stopped: dict[str, str] | None = None
        self._starter, self._is_up, self._error = Thread(), False, ""
        # Compose `_is_held` if it has only lost patience with a dependency that is still starting.
        self._failures, self._due, self._is_held = 0, 0.0, False
        self._reported, self._memory, self._sampled = "", list[int](), 0.0
        self.has_failed, self._is_starting, self.is_only_slow = False, True, True
        self._firewall_due = 0.0

    @property
    def interval(self) -> float:
        return 0.25 if self.problems and time.monotonic() - self._began < _EAGER_SECONDS else 3

    def look(self, address: str) -> None:
        if self._is_up and address != self._address:
            if self._address and ports.DNS in ports.claimed(self._project.name):
                # Port 53 is published on the old address, so the containers are recreated.
                self._stopped, self._is_up, self._has_booted = None, False, False
            self._address = address
        is_up = self._is_up  # read first: the containers must be observed after Compose has ended
        try:
            front.announce(self._project.name, address)
            if self._stopped is not None:
                self._keep_closed()
                self._observe(self._stopped, is_up=is_up)
                self._serve(address)
            if self._should_start():
                self._starter = Thread(target=self._start, args=[self._finished()], daemon=True)
                self._starter.start()
            error = "" if is_up and self._containers else self._own_error or _STARTING
        except (Failed, OSError) as failure:
            error = str(failure)
        own = sorted(
            f"{c.name} {c.problem}" for c in self._containers.values() if c.health not in WORKING
        )
        error = "" if own and error == _STARTING else error  # the containers say it better
        before, self.problems = self.problems, ([*own, error] if error else own)
        with suppress(OSError):  # a full disk must not end the task
            if self.problems != before:
                sys.stdout.write(f"{'; '.join(self.problems) or 'All containers work'}.\n")
            self._report(error)
            if is_up:
                self._project.remember(release=self._digest, finished=self._finished())

    def _keep_closed(self) -> None:
        """Restore the rules, which a reload of the machine's firewall deletes, or else stop."""
        if time.monotonic() < self._firewall_due:
            return
        try:
            firewall.close(self._project.name, self.release)
        except Failed as error:
            self._error = str(error)
            self._project.stop()
            self._stopped, self._is_up, self._has_booted = None, False, False
            self._containers, self._since = {}, time.time()
            raise
        self._firewall_due = time.monotonic() + _FIREWALL_SECONDS

    @property
    def _has_run(self) -> bool:
        """Whether Compose has started this release in these containers before."""
        return self._project.state.get("release") == self._digest

    @property
    def _own_error(self) -> str:
        return "" if self._is_held else self._error

    def _should_start(self) -> bool:
        if self._starter.is_alive() or self._is_up or time.monotonic() < self._due:
            return False
        return not any(each.stays_dead for each in self._containers.values())

    def _start(self, finished: list[str]) -> None:
        """One attempt. Whatever it has started keeps running if it fails."""
        try:
            if self._stopped is None:
                finished = self._prepare()
            self._project.up(self._folder, self.release["compose"], finished)
            self._is_up, self._error, self._failures = True, "", 0
        except (Failed, OSError) as error:
            is_broken = any(c.is_broken for c in list(self._containers.values()))
            self._is_held = "is unhealthy" in str(error) and not is_broken
            self._error, self._failures = str(error), 0 if self._is_held else self._failures + 1
            delay = _HELD_SECONDS if self._is_held else backoff(self._failures + 1)
            self._due = time.monotonic() + delay

    def _prepare(self) -> list[str]:
        """Return the services that need no start: like Docker, a boot repeats no finished one."""
        project, services = self._project, self.release["compose"]["services"]
        project.stop()
        firewall.reopen(project.name)
        firewall.close(project.name, self.release)
        for service in services.values():
            engine.pull(service["image"], service.get("platform", ""), print)
        Layout(self._folder, self.release).apply(cache(lambda name: user_of(self.release, name)))
        layers.fill_new_mounts(self._folder, self.release["compose"], project.containers())
        project.remove_if_stale(self._folder, self.release["compose"])
        if not self._has_run:
            project.remember(release="")
        found = project.containers()
        finished = project.state["finished"] if self._has_booted and self._has_run else []
        done = [x for x in found if _label(x, "service") in finished and not x["State"]["ExitCode"]]
        self._began = time.monotonic()
        self._stopped = {x["Id"]: x["State"]["StartedAt"] for x in found if x not in done}
        return [_label(each, "service") for each in done]

    def _finished(self) -> list[str]:
        health = {(_label(c.details, "service"), c.health) for c in self._containers.values()}
        return sorted({s for s, _ in health} - {s for s, each in health if each != "done"})

    def _observe(self, stopped: dict[str, str], *, is_up: bool) -> None:
        found = {_name(each): each for each in self._project.containers()}
        for name, details in found.items():
            service = _label(details, "service")
            policy = self.release.get("restart", {}).get(service, "")
            is_server = service in self.release["servers"]
            new = Container(
                name, self._shared / "logs", policy, is_server=is_server, since=self._since
            )
            container = self._containers.setdefault(name, new)
            if stopped.get(details["Id"]) != details["State"]["StartedAt"]:
                container.observe(details)
                continue
            container.wait(details)
            # Compose gives up on all services when one fails. For a release that has run, ignore
            # `depends_on`, like Docker after a boot.
            if self._error and (self._has_run or self._can_resume(details)):
                container.start()
        for name in self._containers.keys() - found.keys():
            if self._containers.pop(name).health != "done" and is_up:
                self._is_up = False  # somebody has removed it

    def _can_resume(self, details: Any) -> bool:
        """Whether a stopped container has run before, and its dependencies are ready."""
        service = self.release["compose"]["services"].get(_label(details, "service"))
        if not service or details["State"]["Status"] == "created" or details["State"]["Error"]:
            return False
        health = {_label(c.details, "service"): c.health for c in self._containers.values()}
        return all(
            health.get(name) == "done"
            if need["condition"] == "service_completed_successfully"
            else health.get(name) in WORKING
            for name, need in service.get("depends_on", {}).items()
            if need.get("required", True)
        )

    def _serve(self, address: str) -> None:
        """Keep nginx pointed at the web container, whose address can change when it restarts."""
        service, port = self.release["web"] or ("", 0)
        running = {
            _label(c.details, "service"): c
            for _, c in sorted(self._containers.items(), reverse=True)
            if c.details["State"]["Running"]
        }
        if not (web := running.get(service)):
            return
        guess = Target(service, port, address_of(web.details) or "127.0.0.1")
        # On the machine's own network, another program could have such a port.
        others = [
            each._replace(host=host)
            for each in candidates(self.release)
            if each.service in running and (host := address_of(running[each.service].details))
        ]
        target = self._detour.choose(guess, others)
        led_to = {"service": target.service, "port": target.port, "guess": port}
        self._led_to = {} if target == guess else {web.name: {"detour": led_to}}
        is_chosen = "muster.web_port" in web.details["Config"]["Labels"]
        certificate = (self._folder / "tls.pem").read_bytes()
        started = running[target.service].details["State"]["StartedAt"]
        key = gate.key_of(certificate) if self._closed else ""
        route = front.Route(address, target.host, target.port, certificate, started, is_chosen, key)
        answer = self._site.check(route)
        if target.service != service and not web.has_listened:
            # A neighbour's page does not prove that this container's migration is over.
            answer = "starting", f"does not listen on port {port}"
        if web.health == "healthy":
            web.health, web.problem = answer

    def _report(self, error: str) -> None:
        """Write what clients/cluster/job_queries.py reads."""
        containers = [each for _, each in sorted(self._containers.items())]
        rows: list[Any] = [
            {"task": each.name, "health": each.health, "problem": each.problem}
            | {"has_failed": self._has_failed(each), "output": each.output}
            | self._led_to.get(each.name, {})
            for each in containers
        ]
        if error:
            is_awaiting = any(c.health not in WORKING and not c.is_waiting for c in containers)
            has_failed = self._failures >= _MOST_ATTEMPTS and not is_awaiting
            problem = self._own_error and f"cannot start it: {error}"
            own = {"health": "unhealthy" if problem else "starting", "has_failed": has_failed}
            rows.append({"task": _OWN, "problem": problem} | own)
        self.has_failed = any(row["has_failed"] for row in rows)
        if self.has_failed or not self.problems:
            self._is_starting = False
        age, slow = time.monotonic() - self._began, {c.name for c in containers if c.is_only_slow}
        self.is_only_slow = self._is_starting and error in {"", _STARTING}
        for row in rows:
            is_slow = self._is_starting and row["task"] in slow
            if is_slow and (minutes := int(age // 60)):
                row["starting_minutes"] = minutes
            is_troubled = row["health"] not in WORKING
            is_excused = is_slow or (row["task"] == _OWN and error == _STARTING)
            self.is_only_slow &= is_excused or not is_troubled
            is_late = age > _START_SECONDS and not is_excused
            row["is_down"] = is_troubled and (is_late or not self._is_starting)
        self._write(rows, containers)

    def _write(self, rows: list[Any], containers: list[Container]) -> None:
        """Add each container's memory, and write the report if it has changed."""
        is_same = self._reported == (state := json.dumps(rows))
        if is_same and time.monotonic() < self._sampled + _REPORT_SECONDS:
            return
        for row, container in zip(rows, containers, strict=False):
            with suppress(Failed):
                row["memory_bytes"] = engine.memory(container.details["Id"])
        memory, self._sampled = [row.get("memory_bytes") or 0 for row in rows], time.monotonic()
        if not (is_same and all(map(_is_close, memory, self._memory))):
            (new := self._shared / "containers.new").write_text(json.dumps(rows))
            new.replace(self._shared / "containers.json")
            self._reported, self._memory = state, memory

    def _has_failed(self, container: Container) -> bool:
        """Whether Muster should stop waiting for it. This task keeps trying all the same."""
        if not container.is_broken:
            return False
        others = [
            c
            for c in self._containers.values()
            if c is not container and c.health != "done" and not c.is_waiting
        ]
        if container.stays_dead or (container.crashes >= _MOST_CRASHES and not others):
            return True
        is_late = time.monotonic() - self._began > _GRACE_SECONDS
        return is_late and not any(c.is_only_slow and not self._needs(c, container) for c in others)

    def _needs(self, container: Container, other: Container) -> bool:
        service = self.release["compose"]["services"].get(_label(container.details, "service"), {})
        return _label(other.details, "service") in service.get("depends_on", ())


def _is_close(memory: int, other: int) -> bool:
    return math.isclose(memory, other, rel_tol=_MEMORY_TOLERANCE, abs_tol=1 << 20)


def address_of(details: Any) -> str:
    networks = details["NetworkSettings"]["Networks"].values()
    return next(filter(None, (each["IPAddress"] for each in networks)), "")


def _label(details: Any, key: str) -> str:
    return details["Config"]["Labels"][f"com.docker.compose.{key}"]


def _name(details: Any) -> str:
    return f"{_label(details, 'service')}-{_label(details, 'container-number')}".removesuffix("-1")
