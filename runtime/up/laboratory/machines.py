"""The laboratory's part of `up`: boot lab-1 … lab-N, and wait until they are ready."""

import asyncio
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing, suppress
from datetime import UTC, datetime

from clients.cluster import runner_updates
from clients.cluster.connection import read_status
from clients.prefect.client import Prefect
from clients.ssh.verification import verify
from fleet.cluster import credentials, volumes
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.registry import events, machines, provisionings, tokens
from fleet.machines.registry.database import Registry
from fleet.machines.states import MachineState
from lab import machine as lab_machine
from lab.addresses import lab_names, lab_subnet, ssh_proxy_entry
from lab.image import base_folder
from lab.packages import MEMORY_PACKAGES
from lab.provision import InjectedFile
from lab.proxy_process import answers
from lab.store import fallback_folder, find_record, machine_folder
from netboot.api.enrol import enrol, renew_token
from netboot.first_boot.installer import (
    CONFIG_PATH,
    TOKEN_PATH,
    UNIT_NAME,
    calls_home_at,
    first_boot_files,
    operator_keys,
)
from runtime.lab_access import NOTICE
from runtime.opening import known_machines
from runtime.packages import ensure_packages
from runtime.terminal.flow_run import BUILD_CLUSTER, follow, start
from runtime.terminal.progress import Reporter, Step
from runtime.terminal.timeline import print_timeline
from runtime.up.background import BackgroundCommand
from runtime.up.control_plane import PROXY, wait_for
from runtime.up.laboratory.preparation import BaseLaboratory
from runtime.up.laboratory.progress import Enrolment, decide_enrolment, describe, problem
from runtime.up.laboratory.watch import Boot, Watch, find_machine
from runtime.up.supervisor import Supervisor
from runtime.update_plans import stops_for_update
from standalone.base.errors import MusterError
from standalone.base.polling import attempts

_POLL_SECONDS = 0.5
_BOOTS_AT_ONCE = 4
_STOP_SECONDS = 15.0
_BASE_SECONDS = 1800.0
_ENTRY_SECONDS = 20.0
_ELECTION_SECONDS = 180.0


class Laboratory(BaseLaboratory):
    """The machines lab-1 … lab-N of one Muster home, and their connection settings."""

    programs = (PROXY,)
    remedy = "Retry its run in Prefect's UI, or: ./muster runs retry MACHINE"

    def __init__(
        self,
        settings: Settings,
        count: int,
        reporter: Reporter,
        *,
        cluster: bool = False,
        memory: int | None = None,
    ) -> None:
        names = tuple(f"lab-{number}" for number in range(1, count + 1))
        super().__init__(laboratory_settings(settings), names, reporter)
        self.api_url = f"http://{lab_subnet(settings).gateway}:{settings.api_port}"
        self._building: BackgroundCommand | None = None
        self._boots: tuple[Boot, ...] = ()
        self._has_cluster = cluster
        self._memory = memory
        self._is_kept = False

    def require_host(self) -> None:
        super().require_host()
        if self._memory:
            ensure_packages(MEMORY_PACKAGES, self._reporter)

    def start_building(self) -> None:
        """Build the base system of all machines in the background, unless it is cached."""
        if not base_folder(self.settings).is_dir():
            command = [sys.executable, "-m", "runtime.up.laboratory.base_system"]
            self._building = BackgroundCommand(self.settings, command, name="lab-base")

    @property
    def is_building(self) -> bool:
        return self._building is not None

    def is_configured(self) -> bool:
        with self._registry() as registry:
            found = [find_machine(registry, name) for name in self.names]
        return not self.is_building and all(
            each and each.state is MachineState.READY and find_record(self.settings, each.name)
            for each in found
        )

    def boot(self, running: Supervisor) -> None:
        """Wait for the base system build, then boot every machine. Raises SetupFailed."""
        if self._building:
            with self._reporter.step("laboratory's base, Debian 13") as step:
                self._building.wait(step, timeout=_BASE_SECONDS)
        with self._reporter.step("laboratory's proxy") as step:
            wait_for(lambda: answers(self.settings), running, "proxy", self.settings, step)
        with (
            self._reporter.step(f"booted {', '.join(self.names)}"),
            self._registry() as registry,
            ThreadPoolExecutor(_BOOTS_AT_ONCE) as pool,
        ):
            self._boots = tuple(pool.map(lambda name: self._boot_one(registry, name), self.names))

    def wait_until_ready(self, running: Supervisor) -> list[str]:
        """Wait until every machine is ready or has failed, and print the timelines.

        Returns an error message for each machine not ready in time.
        """
        problems: list[str] = []
        with self._registry() as registry, closing(Prefect(self.settings)) as prefect:
            for boot in self._boots:
                watch = Watch(registry, prefect, running, boot)
                with self._reporter.step(f"{boot.name} becomes ready") as step:
                    problems += self._until_ready(watch, step)
            for name in self.names:
                self._print_timeline(registry, name)
            if self._has_cluster and not problems:
                problems += self._make_cluster(prefect)
        return problems

    def _make_cluster(self, prefect: Prefect) -> list[str]:
        """Join the machines into a cluster if needed; return an error message on failure."""
        with self._reporter.step("one cluster of them") as step:
            try:
                if not self._has_come_back():
                    run = start(prefect, BUILD_CLUSTER, {})
                    follow(self.settings, prefect, run, step.detail)
            except MusterError as error:
                step.failed("the cluster is not complete")
                self.remedy = (
                    f"Failed downloads are logged in {self.settings.logs_dir / 'proxy.log'}. "
                    "Fix the cause, then run: ./muster cluster create"
                )
                return [error.detail]
        if fallback_folder(self.settings).exists():
            self._reporter.say(NOTICE)
        return []

    def _has_come_back(self) -> bool:
        """Wait for the cluster of an earlier start. False if there is none, or it needs work."""
        fleet = known_machines(self.settings)
        if not credentials.has_joined_all(self.settings, fleet):
            return False
        # A machine whose volume has moved starts no Nomad until it is reconfigured.
        placement = volumes.read(self.settings)
        is_fenced = not all(placement.is_applied(each.name) for each in fleet)
        for _ in attempts(_ELECTION_SECONDS, pause=_POLL_SECONDS * 4):
            with suppress(MusterError):
                status = asyncio.run(read_status(self.settings, fleet))
                if not status.findings:
                    return True
                if is_fenced and status.leader:
                    break
        return False

    def run_lines(self) -> list[str]:
        """Return the URL of each machine's flow run in Prefect's UI."""
        with self._registry() as registry, registry.read() as session:
            found = [
                each
                for name in self.names
                for each in provisionings.listing(session, machine=name, limit=1)
            ]
        url = self.settings.flow_run_url
        return [f"{j.machine_name:<9} {url(j.flow_run_id)}" for j in found if j.flow_run_id]

    def stop_machines(self) -> None:
        """Shut the machines down properly, except for an update."""
        if stops_for_update():
            self._is_kept = True
            self._reporter.say("The laboratory keeps running. To stop it: ./muster lab stop --all")
            return
        with (
            self._reporter.step(f"stopped {', '.join(self.names)}"),
            ThreadPoolExecutor(_BOOTS_AT_ONCE) as pool,
        ):
            present = [name for name in self.names if find_record(self.settings, name)]
            stop = lab_machine.stop
            for _ in pool.map(lambda name: stop(self.settings, name, _STOP_SECONDS), present):
                pass

    def clean_up(self) -> None:
        if not self._is_kept:
            super().clean_up()

    def _boot_one(self, registry: Registry, name: str) -> Boot:
        machine = find_machine(registry, name)
        wanted = decide_enrolment(
            machine.state if machine else None,
            has_disk=find_record(self.settings, name) is not None,
            token_usable=self._token_is_usable(registry, name),
        )
        with registry.read() as session:
            before = provisionings.listing(session, machine=machine.id, limit=1) if machine else []
        files = self._enrolment_files(registry, name, wanted)
        units = (UNIT_NAME,) if files else ()
        is_ready = machine is not None and machine.state is MachineState.READY
        if not is_ready and find_record(self.settings, name):
            # It may have run through an update, but calls home only when it boots.
            lab_machine.stop(self.settings, name, _STOP_SECONDS)
        lab_machine.boot(self.settings, name, inject=files, enable=units, memory=self._memory)
        if machine:  # its applications may start before the API's process does
            runner_updates.update(self.settings, [machine])
        return Boot(
            name,
            provisioning_before=before[0].id if before else None,
            calls_home=not is_ready or wanted is not Enrolment.NONE,
        )

    def _enrolment_files(
        self, registry: Registry, name: str, wanted: Enrolment
    ) -> tuple[InjectedFile, ...]:
        """The files that make the machine call home; none if it needs no enrolment."""
        if wanted is Enrolment.NONE:
            return ()
        make = enrol if wanted is Enrolment.NEW_MACHINE else renew_token
        token = make(registry, self.settings, name).token
        files = first_boot_files(self.api_url, token, operator_keys(self.settings))
        return tuple(InjectedFile(file.path, file.content, file.mode) for file in files)

    def _token_is_usable(self, registry: Registry, name: str) -> bool:
        """Whether the enrolment token and API URL on the machine's disk are still valid."""
        disk = machine_folder(self.settings, name) / "upper"
        file, config = disk / TOKEN_PATH.lstrip("/"), disk / CONFIG_PATH.lstrip("/")
        if not (file.is_file() and config.is_file()):
            return False
        if not calls_home_at(config.read_bytes(), self.api_url):
            return False
        token = file.read_text(errors="replace").strip()
        with registry.read() as session:
            return tokens.is_usable(session, token, now=datetime.now(UTC))

    def _until_ready(self, watch: Watch, step: Step) -> list[str]:
        look = watch.look()
        was_ready, told, moved = look.is_ready, "", time.monotonic()
        while not look.is_final and time.monotonic() < moved + self.settings.ready_timeout:
            if told != (told := describe(look)):
                moved = time.monotonic()
            step.detail(told)
            time.sleep(_POLL_SECONDS)
            look = watch.look()
        if not look.is_ready:
            step.failed(f"{look.machine.name} is {look.state}")
            if look.is_final and look.run_id:
                self._wait_for_entry(look.run_id)
            return [problem(look, self.settings.ready_timeout, watch.last_lines())]
        step.what = f"{look.machine.name} is ready"
        if was_ready:
            verify(self.settings, look.machine)
            step.what += f" since {look.machine.ready_at:%F %T}Z and answers over SSH"
        return []

    def _wait_for_entry(self, run_id: str) -> None:
        """Wait until a failed run has written its entry in TODO.md, the last thing it does.

        If the wait times out, the next start of the control plane writes the entry.
        """
        for _ in attempts(_ENTRY_SECONDS, pause=_POLL_SECONDS):
            if any(entry.flow_run_id == run_id for entry in todo.read(self.settings.todo_file)):
                return

    def _print_timeline(self, registry: Registry, name: str) -> None:
        with registry.read() as session:
            machine = machines.get(session, name)
            timeline = events.timeline(session, machine.id)
        print_timeline(machine, timeline)


def laboratory_settings(settings: Settings) -> Settings:
    """Return the settings with the addresses that connect laboratory and control plane."""
    netns = lab_names(settings.home).netns
    bind = f"{netns}={lab_subnet(settings).gateway}:{settings.api_port}"
    values = settings.model_dump() | {
        "api_namespace_binds": (*settings.api_namespace_binds, bind),
        "ssh_proxies": (ssh_proxy_entry(settings), *settings.ssh_proxies),
    }
    return Settings(**values)
