"""The same events on two machines: one with plain Docker Compose, one with Muster."""

import json
import shlex
import ssl
import subprocess
from abc import ABC, abstractmethod
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from pathlib import Path
from typing import Any

import httpx

from fleet.base.host.namespaces import run_in_namespace
from fleet.home.pki.authority import authority_of
from lab import machine as laboratory
from lab.addresses import lab_names
from tests.support.compose_cases import EVENTS, Case, Event, Observation
from tests.support.compose_lab import ComposeLab, push
from tests.support.kernel_machine import INSTALL
from tests.support.waiting import wait_for

SETTLE_SECONDS = 600.0
_COMMANDS_AT_ONCE = 4
_OBSERVER = Path(__file__).with_name("compose_observer.py")


class Side(ABC):
    """One way to run the cases. `errors` has the output of the last event's failed commands."""

    project_prefix = ""

    def __init__(self, lab: ComposeLab, machine: str, cases: Sequence[Case]) -> None:
        self.lab, self.machine, self.cases = lab, machine, cases
        self.shell = partial(lab.shell, machine=machine)
        self.errors: dict[str, str] = {}

    @abstractmethod
    def as_owner(self, script: str) -> None:
        """Run a script where the owner keeps the applications' folders."""

    @abstractmethod
    def deploy(self, case: Case) -> None: ...

    @abstractmethod
    def restart(self, case: Case) -> None: ...

    def undergo(self, event: Event) -> None:
        self.errors.clear()
        # A first deployment restarts Nomad for its volume, which can fail one that runs beside it.
        with ThreadPoolExecutor(1 if event == "deploy" else _COMMANDS_AT_ONCE) as pool:
            list(pool.map(partial(self._undergo, event), self.cases))
        if event == "power-cut":
            laboratory.crash(self.lab.stand.settings, self.machine)

    def _undergo(self, event: Event, case: Case) -> None:
        app = f"{self.project_prefix}{case.name}-app-1"
        try:
            if case.use and event != "deploy":
                self.shell(f"docker exec -e EVENT={event} {app} sh -ec {shlex.quote(case.use)}")
            if event == "deploy":
                write = f"printf %s {shlex.quote(case.compose)} >compose.yaml"
                self.as_owner(f"mkdir {case.name}; cd {case.name}; {write}; {case.prepare}")
                self.deploy(case)
            elif event == "restart":
                self.restart(case)
            elif event == "edit":
                self.as_owner(f"cd {case.name}; {case.edit}")
                self.deploy(case)
            elif event == "crash":
                # Docker would take `docker kill` for the owner's wish, and restart nothing.
                pid = self.shell(f"docker inspect --format '{{{{.State.Pid}}}}' {app}")
                assert int(pid), f"{app} is not running"
                self.shell(f"kill -KILL {pid}; tail --pid={pid} -s 0.1 -f /dev/null")
        except AssertionError as error:
            self.errors[case.name] = str(error)

    def observe(self) -> dict[str, Observation]:
        network = lab_names(self.lab.stand.settings.home).netns
        answers = run_in_namespace(network, lambda: [self.answer(each) for each in self.cases])
        projects = json.loads(self.shell(shlex.join(["python3", "-c", _OBSERVER.read_text()])))
        return {
            case.name: projects.get(self.project_prefix + case.name, {})
            | {"answer": answer, "command": "fails" if case.name in self.errors else "succeeds"}
            for case, answer in zip(self.cases, answers, strict=True)
        }

    def answer(self, case: Case) -> str:
        return _get(f"http://{self.lab.address(self.machine)}:{case.page}")


class PlainCompose(Side):
    def as_owner(self, script: str) -> None:
        self.shell(f"umask 022; cd /opt; {script}")

    def deploy(self, case: Case) -> None:
        self.as_owner(f"cd {case.name}; docker compose up --detach --remove-orphans")

    def restart(self, case: Case) -> None:
        self.as_owner(f"cd {case.name}; docker compose restart")


class Muster(Side):
    project_prefix = "muster-"

    def __init__(self, lab: ComposeLab, cases: Sequence[Case], folder: Path) -> None:
        super().__init__(lab, lab.client, cases)
        self.folder = folder

    def as_owner(self, script: str) -> None:
        command = ["sh", "-ec", script]
        subprocess.run(command, cwd=self.folder, umask=0o022, stdout=subprocess.DEVNULL, check=True)

    def deploy(self, case: Case) -> None:
        file = str(self.folder / case.name / "compose.yaml")
        options = (f"--on={self.machine}", "--memory=128", "--yes")
        # An edit that replaces the only image makes a new application too.
        if "muster job publish" in self.lab.muster("job", "deploy", file, *options):
            self.lab.muster("job", "publish", case.name, "--yes")

    def restart(self, case: Case) -> None:
        self.lab.muster("job", "restart", case.name, "--yes")

    def answer(self, case: Case) -> str:
        """The published port and https://NAME.local must agree."""
        if (direct := super().answer(case)) == "none":
            return direct
        host, ca = f"{case.name}.local", authority_of(self.lab.stand.settings).browser_certificate
        named = _get(
            f"https://{self.lab.address(self.machine)}/{case.page.partition('/')[2]}",
            verify=ssl.create_default_context(cafile=ca),
            headers={"Host": host},
            extensions={"sni_hostname": host},
        )
        return direct if direct == named else f"{direct}, but {named} at https://{host}"


def _get(url: str, *, verify: ssl.SSLContext | bool = True, **request: Any) -> str:
    with suppress(httpx.TransportError), httpx.Client(verify=verify, trust_env=False) as client:
        page = client.get(url, **request)
        return " ".join(page.text.split()) if page.is_success else f"HTTP {page.status_code}"
    return "none"


class Comparison:
    """Each event happens once, to all cases on both sides."""

    def __init__(self, lab: ComposeLab, cases: Sequence[Case], folder: Path) -> None:
        packages = "docker.io docker-cli docker-compose sqlite3"
        lab.shell(f"{INSTALL} --no-install-recommends {packages}", lab.server)
        push(lab.stand, lab.server, "sqlite", "library/sqlite:latest")
        self._settings, self._cases = lab.stand.settings, cases
        self._sides = (PlainCompose(lab, lab.server, cases), Muster(lab, cases, folder))
        self._problems: dict[Event, dict[str, list[str]]] = {}

    def problems(self, event: Event, case: Case) -> list[str]:
        """What is wrong after `event`. The events up to that one happen first, unless they have."""
        for each in EVENTS[len(self._problems) : EVENTS.index(event) + 1]:
            self._problems[each] = {}
            self._cause(each)
            self._problems[each] = self._settle(each)
        return self._problems[event].get(case.name, [f"The event {event} failed in another test."])

    def _cause(self, event: Event) -> None:
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda side: side.undergo(event), self._sides))
        if event == "power-cut":
            for side in self._sides:
                laboratory.boot(self._settings, side.machine)

    def _settle(self, event: Event) -> dict[str, list[str]]:
        """Wait until all cases are right at once, except those that have failed before."""
        failed = {name for past in self._problems.values() for name in past if past[name]}
        found: dict[str, list[str]] = {}

        def agree() -> bool:
            found.clear()
            plain, muster = (side.observe() for side in self._sides)
            for case in self._cases:
                problems = case.problems(event, plain[case.name], muster[case.name])
                errors = [x.errors[case.name] for x in self._sides if case.name in x.errors]
                found[case.name] = problems and problems + errors
            return not any(found[name] for name in found.keys() - failed)

        try:
            wait_for("both sides to agree", agree, SETTLE_SECONDS)
        except AssertionError:
            if not found:
                raise
        return found
