"""An application's password reaches no sink, whichever operation on it fails.

Prefect, the flows, Nomad, sshd, restic, the notifier and its target are real. The machines answer
every command by printing the password and failing.
"""

import json
import logging
import os
import subprocess
import sys
import threading
import uuid
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest
from sqlalchemy import update

from catalogue.requests import launch
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.prefect.client import Prefect
from clients.prefect.environment import engine_socket
from clients.volume_backups import VolumeBackups
from fleet.applications import job_files, job_secrets, records
from fleet.applications.compose.application import Application
from fleet.applications.job import job_of
from fleet.applications.job_files import JobFile
from fleet.backups import status
from fleet.cluster import volumes
from fleet.cluster.credentials import folder_of
from fleet.cluster.jobs import names as job_names
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL
from fleet.machines.registry import machines
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.registry.tables import MachineRow
from fleet.machines.ssh_options import write_known_hosts
from monitor.notifier import Notifier
from standalone.base.product import PRODUCT
from standalone.base.redaction import Redactor
from tasks.cluster.deployment import deploy
from tests.conftest import free_port
from tests.support.agent_prefect import PrefectStage
from tests.support.backups import PASSWORD, create_cheap_repository
from tests.support.flows import engine_of
from tests.support.health import Receiver, add_ready, receiving
from tests.support.nomad import dev_nomad
from tests.support.waiting import wait_for

pytestmark = [pytest.mark.root, pytest.mark.timeout(900)]

# Masking by name alone would stop at the comma.
DEPLOYED, NEW = "PLANTED,smtpPLANTED6633", "PLANTEDfirst7744"
SAYS = f"login refused for {DEPLOYED} with password={DEPLOYED}"


def application(name: str, password: str) -> JobFile:
    config = {"services": {"web": {"image": "busybox", "environment": {"SMTP_PASS": password}}}}
    made = Application(name=name, config=config)
    return JobFile(text="services:", application=made, hidden=(password,))


MAILER, FIRST = application("mailer", DEPLOYED), application("first", NEW)


class FakeFailingNomad(BaseHTTPRequestHandler):
    """For the operations that only ask Nomad, which never quotes a password by itself."""

    def do_GET(self) -> None:
        self.send_response(400)
        self.end_headers()
        self.wfile.write(SAYS.encode())

    def log_message(self, *arguments: object) -> None:
        pass


@dataclass
class House:
    prefect: PrefectStage
    registry: Registry
    receiver: Receiver
    notifier: Notifier
    nomads: dict[str, str]
    says: Path

    def run(self, flow: str, given: dict, fault: str = "machine", *, by_hand: bool = False) -> str:
        """Execute a run as a worker does, then notify. Returns its id."""
        settings, name, key = self.prefect.settings, f"{flow}/{flow}", uuid.uuid4().hex
        with closing(Prefect(settings)) as client:
            if by_hand:
                run = launch(client, name, given, {}, key).id
            else:
                run = client.create_run(name, given, idempotency_key=key, name="").id
        self.prefect.set_state(run, "PENDING")
        fork = [sys.executable, "-IS", "flows/runtime/fork_client.py", engine_socket(settings)]
        variables = {"MUSTER_NOMAD_URL": self.nomads[fault], "PREFECT__FLOW_RUN_ID": run}
        subprocess.run(
            [*fork, sys.executable, "-m", "prefect.engine"],
            env=self.prefect.environment | variables,
            cwd=PRODUCT,
            check=False,
        )
        wait_for("the end of the log", lambda: "Finished in state" in self.stored(run, "logs"))
        self.notifier.notify(now := datetime.now(UTC))
        for sender in self.notifier.senders:
            sender.deliver(now)
        return run

    def stored(self, run: str, kind: str) -> str:
        wanted = {kind: {"flow_run_id": {"any_": [run]}}}
        return json.dumps(self.prefect.api("POST", f"/{kind}/filter", wanted))

    def sinks(self, run: str) -> dict[str, str]:
        home = self.prefect.settings.home
        results = [each for each in (home / "prefect").glob("storage/*") if each.is_file()]
        with self.registry.engine.connect() as connection:
            events = connection.exec_driver_sql("SELECT * FROM events").all()
        return {
            **{kind: self.stored(run, kind) for kind in ("logs", "artifacts", "task_runs")},
            "state": json.dumps(self.prefect.run(run)["state"]),
            "results": "".join(each.read_text() for each in results),
            "TODO.md": "".join(each.read_text() for each in home.glob("TODO.md")),
            "notifications": "\n".join(self.receiver.messages),
            "timeline": str(events),
        }


@contextmanager
def failing_machines(prefect: PrefectStage, registry: Registry, says: Path) -> Iterator[None]:
    """Two members behind one sshd, which runs no command of ours and forwards nothing."""
    settings, port, top = prefect.settings, free_port(), says.parent
    for folder in settings.ssh_key_file.parent, Path("/run/sshd"):
        folder.mkdir(parents=True, exist_ok=True)
    for key in top / "host", settings.ssh_key_file:
        subprocess.run(["ssh-keygen", "-qted25519", "-N", "", "-C", "", "-f", key], check=True)
    (top / "sshd.conf").write_text(
        f"ListenAddress 127.0.0.1:{port}\nHostKey {top}/host\nPidFile none\nStrictModes no\n"
        f"AuthorizedKeysFile {settings.ssh_key_file}.pub\nDisableForwarding yes\nLogLevel ERROR\n"
        f"ForceCommand cat {says} >&2; exit 1\n"
    )
    for name in "lab-1", "lab-2":
        add_ready(registry, name)
    values = {"address": "127.0.0.1", "variables": {"ansible_port": port}}
    values |= {"ssh_host_keys": [(top / "host.pub").read_text().strip()]}
    with registry.write() as session:
        session.execute(update(MachineRow).values(**values, labels={LABEL: "server"}))
        for machine in machines.listing(session):
            write_known_hosts(settings, machine)
    with subprocess.Popen(["/usr/sbin/sshd", "-De", "-f", top / "sshd.conf"]) as sshd:
        try:
            yield
        finally:
            sshd.terminate()


def deploy_mailer(prefect: PrefectStage, jobs: Jobs) -> None:
    """Leave what two deployments do. Its task only sleeps."""
    settings, version = prefect.settings, records.Version(file=MAILER, revision=1)
    way_back = records.WayBack(version=version, backup="0" * 8, time="yesterday")
    records.write(settings.home, records.Record(present=version, way_back=way_back))
    job_names.remember(settings.home, "mailer")
    job_secrets.keep(settings.home, "mailer", MAILER.secrets())
    folder_of(settings).mkdir(exist_ok=True)
    volumes.set_given(settings, "lab-1", {"mailer": volumes.Folder(path="/srv/mailer")})
    job = json.loads(job_of(version.application, 1).text)["Job"]
    task = {"Name": "muster", "Driver": "raw_exec", "Resources": {"CPU": 10, "MemoryMB": 32}}
    task["Config"] = {"command": "/bin/sleep", "args": ["3600"]}
    job["TaskGroups"] = [{"Name": "mailer", "Tasks": [task]}]
    text = json.dumps({"Job": job})
    deploy(jobs, JobFile(text=text), Redactor(), logging.getLogger(__name__), detach=True)


def back_up_mailer(settings: Settings, top: Path) -> None:
    create_cheap_repository(top / "repository")
    status.update(settings.home)
    values = {"backup_repository": str(top / "repository"), "backup_password": PASSWORD}
    stored = VolumeBackups(Settings(home=settings.home, **values))
    own = stored.own("lab-1/mailer").repository
    (top / "volume").mkdir()
    (top / "volume" / "mail").write_text("Hello")
    tags = f"--tag={stored.tags('lab-1/mailer')}"
    for words in ["init"], ["backup", "--host=lab-1", tags, top / "volume"]:
        restic = ["restic", "--no-cache", "--quiet", f"--repo={own.address}", *words]
        subprocess.run(restic, env=os.environ | {"RESTIC_PASSWORD": own.password}, check=True)


@pytest.fixture(scope="module")
def house(prefect: PrefectStage, tmp_path_factory: pytest.TempPathFactory) -> Iterator[House]:
    top = tmp_path_factory.mktemp("house")
    with ExitStack() as stack:
        nomad, receiver = stack.enter_context(dev_nomad(top)), stack.enter_context(receiving())
        fake = stack.enter_context(HTTPServer(("127.0.0.1", 0), FakeFailingNomad))
        threading.Thread(target=fake.serve_forever, daemon=True).start()
        stack.callback(fake.shutdown)
        settings = prefect.settings
        registry = stack.enter_context(closing(open_registry(settings.registry_url)))
        stack.enter_context(failing_machines(prefect, registry, top / "says"))
        deploy_mailer(prefect, Jobs(Nomad(nomad.url, machine=nomad.machine)))
        job_files.stage(settings.home, FIRST)
        job_files.stage(settings.home, MAILER)
        back_up_mailer(settings, top)
        prefect.environment |= {
            "MUSTER_BACKUP_REPOSITORY": str(top / "repository"),
            "MUSTER_BACKUP_PASSWORD": PASSWORD,
            "MUSTER_TRANSIENT_RETRIES": "0",
        }
        settings.logs_dir.mkdir(exist_ok=True)
        stack.enter_context(engine_of(settings, prefect.environment))
        notified = {"home": settings.home, "notify_urls": (receiver.url,), "notify_delay": 0}
        notifier = Notifier(Settings(**notified), registry)
        nomads = {"machine": nomad.url, "nomad": f"http://127.0.0.1:{fake.server_port}"}
        yield House(prefect, registry, receiver, notifier, nomads, top / "says")


COMMAND = {"machines": ["lab-1"], "command": ["docker", "compose", "exec", "web", "/mail.sh"]}
NAME = {"name": "mailer"}
FAILURES = {
    "command": ("run-command", COMMAND),
    "first deployment": ("deploy-expert", {"name": "first", "digest": FIRST.digest}),
    "deployment": ("deploy-expert", NAME | {"digest": MAILER.digest}),
    "update": ("update-job", NAME),
    "removal": ("remove-job", NAME, "nomad"),
    "backup": ("backup-volume", NAME),
    "restore": ("restore-volume", NAME),
    "move": ("move-volume", NAME | {"to": "lab-2"}),
    "rollback": ("roll-back-expert", NAME, "nomad"),
    "stop": ("stop-expert", NAME, "nomad"),
    "start": ("start-job", NAME, "nomad"),
    "restart": ("restart-job", NAME, "nomad"),
    "scale": ("scale-expert", NAME | {"count": 0}, "nomad"),
    "plan": ("run-plan", {"steps": [{"tool": "flow_stop_expert", "arguments": NAME}]}, "nomad"),
}


@pytest.mark.parametrize("what", FAILURES)
def test_the_password_is_in_no_sink(house: House, what: str) -> None:
    house.says.write_text(SAYS.replace(DEPLOYED, NEW) if "first" in what else SAYS)
    house.receiver.messages.clear()
    house.prefect.settings.todo_file.unlink(missing_ok=True)
    sinks = house.sinks(house.run(*FAILURES[what]))
    assert [] == [name for name, text in sinks.items() if "PLANTED" in text]
    for name in "state", "logs", "TODO.md", "notifications":
        assert "login refused for [redacted]" in sinks[name], name


def test_a_command_whose_result_is_watched_raises_no_alert(house: House) -> None:
    house.says.write_text("ls: cannot access 'photso'")
    house.receiver.messages.clear()
    house.prefect.settings.todo_file.unlink(missing_ok=True)
    sinks = house.sinks(house.run("run-command", COMMAND, by_hand=True))
    assert "photso" in sinks["artifacts"]
    assert "photso" not in sinks["notifications"]
    entries = todo.read(house.prefect.settings.todo_file)
    assert [] == [each for each in entries if not each.is_finding]
