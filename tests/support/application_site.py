"""The whole agent on the simulated fleet, with a broken wiki, its backups and a week of history.

The API, the registry, restic and Compose's parser are real. Nomad, Prefect and SSH are fakes, on
which approved deployments, restores and clean-ups take effect at once.
"""

import asyncio
import os
import shutil
import subprocess
from collections import Counter
from collections.abc import AsyncIterator, Mapping
from contextlib import ExitStack, asynccontextmanager, closing
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from unittest.mock import patch

from agent_app.sandbox.compose import read_compose
from agent_app.web_server import WebServer
from bench.conversation.player import Player, player
from clients.cluster.job_details import JobDetails
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_logs import LogReader
from clients.ssh.compose import Runner
from clients.volume_backups import VolumeBackups
from fleet.applications import changes, fit, job_files, job_secrets, records
from fleet.applications.compose.portable import ComposeChoices
from fleet.applications.compose.source import Source, uploaded
from fleet.applications.description import Description
from fleet.backups import status
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.cluster.jobs import details
from fleet.cluster.jobs.deployments import JobReport, JobState, TaskLog
from fleet.health.stored.checks import record_checks
from fleet.home.audit import Requester
from fleet.home.keys import Keyring, KeyRole
from fleet.home.settings import Settings
from fleet.machines.registry import audit, events
from fleet.machines.registry.database import open_registry
from tests.support.agent import agent_settings
from tests.support.backups import PASSWORD, create_cheap_repository

SECRETS = ("entered-once-7f3a", "typed-into-the-file")
LOST = "volumes/pages/recipes/Apple pie & cream.md"
WIKI = f"""\
services:
  wiki:
    image: requarks/wiki:${{TAG:-1}}
    environment:
      DB_HOST: databse
      DB_PASSWORD: ${{DB_PASSWORD:?}}
      MAIL_TOKEN: {SECRETS[1]}
    ports: ["3000:3000"]
    volumes: ["pages:/wiki/data"]
  database:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: ${{DB_PASSWORD:?}}
volumes:
  pages:
"""


class ApplicationSite:
    """`data` is the wiki's volume."""

    def __init__(self, owner: Player, folder: Path, stack: ExitStack) -> None:
        self.services, self.data = owner.stage.services, folder / "wiki"
        self.settings, self._fleet, self._prefect = (
            self.services.settings,
            owner._fleet,
            owner._prefect,
        )
        self._registry = stack.enter_context(
            closing(open_registry(f"sqlite:///{self.settings.home}/registry.db"))
        )
        keyring = Keyring(self.settings)
        self.keys = {
            role.value: keyring.create(role.value, role, by="test").key for role in KeyRole
        }
        source, values = Source(WIKI, uploaded({})), {"DB_PASSWORD": SECRETS[0], "TAG": "2"}
        self._deploy(
            read_compose(self.settings, source, values, ComposeChoices(name="wiki", machine="nas"))
        )
        self._back_up(folder)
        self._write_history()
        self._fake(stack)

    def _deploy(self, file: job_files.JobFile) -> None:
        assert file.application
        name, machine = file.application.name, file.application.machine
        records.write(self.settings.home, records.Record(present=records.Version(file=file)))
        job_secrets.keep(self.settings.home, name, file.secrets())
        folder_of(self.settings).mkdir(parents=True, exist_ok=True)
        own = {**volumes.read(self.settings).given.get(machine, {})}
        volumes.set_given(self.settings, machine, own | {name: volumes.Folder(path=f"/srv/{name}")})
        self._fleet.jobs[name] = [machine]

    def _restic(self, *arguments: str) -> None:
        own = VolumeBackups(self.settings).own("nas/wiki").repository
        command = ["restic", "--no-cache", "--quiet", f"--repo={own.address}", *arguments]
        environment = os.environ | {"RESTIC_PASSWORD": own.password, "TZ": "UTC"}
        subprocess.run(command, env=environment, check=True)

    def _back_up(self, folder: Path) -> None:
        """Three daily backups. Today's lacks the lost file."""
        create_cheap_repository(folder / "repository")
        status.update(self.settings.home)
        stored = VolumeBackups(self.settings)
        self._restic("init")
        stored.own("nas/wiki").use_quick_key()
        (lost := self.data / LOST).parent.mkdir(parents=True)
        lost.with_name("Soup.md").write_text("Leeks")
        for days in 2, 1, 0:
            lost.write_text(f"{days} kg of apples")
            if not days:
                lost.unlink()
            time, tags = f"--time={_ago(days):%F %T}", f"--tag={stored.tags('nas/wiki')}"
            self._restic("backup", "--host=nas", time, tags, str(self.data))

    def _write_history(self) -> None:
        with self._registry.write() as session:
            for days, who, action, what in (
                (12, "ben", "add_user", "Add the user ben on lab-2"),
                (5, "anna", "install_package", "Install vlc on lab-3"),
                (0.2, "carla", "flow_deploy_expert", "Deploy the job wiki"),
            ):
                report = Requester(who=who, entrance="cli").asks(action, what)
                audit.record(session, report.ended("ok"), _ago(days))
            events.record(
                session, at=_ago(3), kind="rebooted", message="Rebooted", machine_id="id-lab-1"
            )

    def _is_broken(self, name: str) -> bool:
        file = records.deployed(self.settings.home, name)
        return bool(file and "DB_HOST: databse" in file.text)

    def _fake(self, stack: ExitStack) -> None:
        find: Any = Jobs.find

        def state(name: str) -> JobState:
            down = (
                {"health": "failed", "running": 0, "allocations": ()}
                if self._is_broken(name)
                else {}
            )
            return find(None, name).state().model_copy(update=down)

        def report(_: Jobs, name: str) -> JobReport:
            troubles = ("The container wiki exited with code 1.",) * self._is_broken(name)
            return JobReport(state=state(name), troubles=troubles)

        def log(reader: LogReader, _: object) -> list[TaskLog]:
            lines = ["Listening."]
            if self._is_broken(state(reader.job).name):
                lines = [
                    "getaddrinfo ENOTFOUND databse",
                    *(f"Retry {n} failed." for n in range(30)),
                ]
            text = "\n".join(lines[-reader.lines :])
            return [
                TaskLog(allocation="a1", machine="nas", task="main", stream="stderr", text=text)
            ]

        def source(_: object, name: str, version: int | None = None) -> details.Source:
            return details.Source(job=state(name).name, version=version or 0, text="")

        def survey(runner: Runner, _: str = "") -> fit.Host:
            return fit.Host(runner.shell.machine.name, is_prepared=True)

        for each in (
            patch.multiple(
                Jobs,
                report=report,
                listing=lambda *_, **__: [*map(state, self._fleet.jobs)],
                memory=lambda *_, **__: Counter(),
            ),
            patch.multiple(Runner, survey=survey, compare=lambda *_: changes.Comparison()),
            patch.object(
                Runner, "describe", return_value=Description(exists=True, has_started=True)
            ),
            patch.object(Runner, "unmet", return_value=[]),
            patch.object(JobDetails, "source", source),
            patch.object(LogReader, "read", log),
            patch("clients.cluster.volume_jobs.mounts", return_value=[]),
            patch.object(self.services.prefect, "create_run", self._run),
        ):
            stack.enter_context(each)

    async def _run(self, deployment: str, given: Mapping[str, Any], **more: Any) -> Any:
        approval = await self.services.approval_queue.get(more["idempotency_key"])
        own = {"tool": approval.tool, "arguments": approval.arguments}
        for step in approval.arguments.get("steps", [own]):
            await asyncio.to_thread(self._apply, step["tool"], step["arguments"])
        return await self._prefect.create_run(deployment, given, **more)

    def _apply(self, tool: str, given: Mapping[str, Any]) -> None:
        if tool == "flow_deploy_expert":
            self._deploy(job_files.draft(self.settings.home, given["draft"]))
        elif tool == "restore_volume":
            copy = self.data.with_name("restored")
            only = f"--include={self.data / given.get('only', '')}"
            self._restic("restore", given["backup"], f"--target={copy}", only)
            shutil.copytree(f"{copy}{self.data}", self.data, dirs_exist_ok=True)
        elif tool == "free_disk_space":
            for pc in (self._fleet.pcs[name] for name in given["machine"].split(",")):
                pc.disk_used = min(pc.disk_used, 70)
            self.check_health()

    def check_health(self) -> None:
        with self._registry.write() as session:
            checks = [pc.check(_ago(0)) for pc in self._fleet.pcs.values()]
            record_checks(session, checks, self._fleet._settings)


def _ago(days: float) -> datetime:
    return datetime.now(UTC) - timedelta(days=days)


@asynccontextmanager
async def application_site(folder: Path, **chosen: Any) -> AsyncIterator[ApplicationSite]:
    backups = {"backup_repository": str(folder / "repository"), "backup_password": PASSWORD}

    def settings(home: Path, **values: Any) -> Settings:
        return agent_settings(home, **values | backups | {"embedder": "off"} | chosen)

    with ExitStack() as stack:
        stack.enter_context(patch("bench.conversation.player.agent_settings", settings))
        stack.enter_context(patch("bench.conversation.player.add_fake_flow_tools"))
        stack.enter_context(patch("agent_app.conversation.meaning_model.MeaningModel.prepare"))
        async with player() as owner:
            with ExitStack() as fakes:
                site = await asyncio.to_thread(ApplicationSite, owner, folder, fakes)
                server = WebServer(site.services)
                await asyncio.to_thread(server.start)
                try:
                    yield site
                finally:
                    await asyncio.to_thread(server.stop)
