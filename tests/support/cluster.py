"""Laboratory machines as members of a cluster, and the role `consul` applied to them."""

import asyncio
import hashlib
import ipaddress
import json
import logging
import pickle
import shutil
import subprocess
import uuid
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path
from subprocess import PIPE
from typing import TYPE_CHECKING

import yaml

from clients.cluster import connection as asked
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.recovery import survivors
from clients.cluster.voters import is_heard
from clients.errors import Refused, ServiceUnreachable
from fleet.cluster import credentials, inventory, servers
from fleet.cluster.jobs import templates
from fleet.cluster.jobs.deployments import Deployment, JobReport, JobState, Plan
from fleet.cluster.status import ClusterStatus
from fleet.home.settings import Settings
from fleet.machines.cluster_label import CLIENT, LABEL, SERVER
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from lab import machine as laboratory
from lab.addresses import lab_subnet, ssh_proxy_entry
from lab.provision import InjectedFile
from runtime.up.laboratory.cluster_programs import ensure_consul, ensure_nomad
from standalone.base.product import PRODUCT
from standalone.base.redaction import Redactor
from tasks.base.retry import retry_transient
from tasks.cluster.deployment import follow
from tasks.machines.ansible import playbook_runs
from tasks.machines.ansible.events import Event
from tasks.machines.ansible.results import PlaybookResult
from tasks.machines.ssh import ensure_operator_key, pin_host_keys
from tests.support.laboratory import inside, require_laboratory
from tests.support.laboratory import laboratory as laboratory_of
from tests.support.originals import copy, original
from tests.support.waiting import wait_for

if TYPE_CHECKING:
    from tests.support.cluster_flows import Flows


_VARIABLE = "muster/test"
# Until its input ends: `read` returns more than 128 after its timeout.
_PROBE = """
while read -t 0.2; (($? > 128)); do
    curl --silent --max-time 2 --header 'X-Consul-Token: {token}' \\
        --write-out '%{{http_code}} %{{url}}\\n' \\
        --output /dev/null http://127.0.0.1:8500/v1/kv/muster/proof \\
        --output /dev/null http://127.0.0.1:4646/v1/status/leader
done
"""
_LOG = logging.getLogger(__name__)


class Cluster:
    """Some machines, as the registry would know them once they are ready."""

    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        self.machines: dict[str, Machine] = {}

    def boot(self, *names: str) -> None:
        """Boot machines that trust the operator's key."""
        public = ensure_operator_key(self.settings).with_suffix(".pub").read_bytes()
        keys = InjectedFile("/root/.ssh/authorized_keys", public, 0o600)
        for name in names:
            booted = laboratory.boot(self.settings, name, inject=[keys])
            shown = inside(self.settings, name, "sh", "-c", "cat /etc/ssh/ssh_host_*_key.pub")
            self.machines[name] = ready_machine(name, booted.address, shown.splitlines())
            pin_host_keys(self.settings, self.machines[name])

    def _flows(self) -> Flows:
        # Prefect is slow to import, and most users of this module run no flow.
        from tests.support.cluster_flows import Flows  # noqa: PLC0415

        return Flows(self.settings, self.machines, self._play)

    def form(self) -> None:
        """Choose the servers, also anew, and make one cluster of all machines."""
        self._flows().form()

    def join(self, *names: str) -> None:
        self._flows().join(names)

    def retire(self, name: str) -> Machine:
        self._flows().leave(name)
        return self.machines.pop(name)

    def choose(self) -> None:
        """Choose the servers among all machines."""
        for choice in servers.choose(list(self.machines.values())):
            labels = {LABEL: SERVER if choice.is_server else CLIENT}
            name = choice.machine.name
            self.machines[name] = choice.machine.model_copy(update={"labels": labels})

    def play(
        self, playbook: str = "cluster.yaml", only: Sequence[str] = (), tags: Sequence[str] = ()
    ) -> PlaybookResult:
        """Prepare the secrets, and run one of the product's playbooks on all members, or on those
        named alone.
        """
        credentials.prepare(self.settings, list(self.machines.values()), datetime.now(UTC))
        return self._play(playbook, only or list(self.machines), tags)

    def _play(self, playbook: str, names: Sequence[str], tags: Sequence[str]) -> PlaybookResult:
        inventory.refresh(self.settings, lambda: list(self.machines.values()))
        request = playbook_runs.PlaybookRun(
            playbook=PRODUCT / "playbooks" / playbook,
            limit=tuple(names),
            tags=tuple(tags),
            flow_run_id=f"test-{uuid.uuid4().hex}",
        )
        return playbook_runs.run(self.settings, request, on_event=_show)

    def move(self, name: str) -> None:
        """Give a machine another address, as a new router does."""
        old = self.machines[name].address
        new = str(ipaddress.IPv4Address(int(ipaddress.IPv4Address(old or "")) ^ 1))
        script = (
            f"ip addr del {old}/24 dev eth0 && ip addr add {new}/24 dev eth0 && "
            f"ip route replace default via {lab_subnet(self.settings).gateway}"
        )
        inside(self.settings, name, "sh", "-c", script)
        self.machines[name] = self.machines[name].model_copy(update={"address": new})
        pin_host_keys(self.settings, self.machines[name])

    def recover(self) -> None:
        """Run `recover-cluster` once it is needed: a leader outlives an accident briefly."""
        fleet = list(self.machines.values())
        wait_for("the outage", lambda: asyncio.run(survivors(self.settings, fleet)).is_needed)
        self._flows().recover()

    def replace(self, name: str) -> None:
        """Run `replace-machine` once the others miss this machine."""
        others = [each for each in self.machines.values() if each.name != name]
        wait_for("the silence", lambda: not asyncio.run(is_heard(self.settings, others, name)), 180)
        fleet = list(self.machines.values())
        wait_for("the leaders", lambda: not asyncio.run(survivors(self.settings, fleet)).is_needed)
        self._flows().replace(name)

    def ensure_agent_tokens(self) -> int:
        """Give the members their tokens; returns how many are new."""
        fleet = list(self.machines.values())
        return retry_transient(self.settings, _LOG)(
            lambda: asyncio.run(asked.ensure_agent_tokens(self.settings, fleet))
        )

    def deploy(self, name: str = "web", **variables: object) -> Deployment | None:
        """Render and deploy a job of the site, with those steps of `deploy-expert`."""
        return self._flows().deploy(name, variables)

    def follow(self, change: Callable[[Jobs], str | None]) -> Deployment | None:
        """Follow the deployment that a change begins."""
        return self.on_nomad(lambda jobs: follow(jobs, change(jobs), Redactor(), _LOG))

    def report(self, job: str) -> JobReport:
        return self.on_nomad(lambda jobs: jobs.report(job))

    @contextmanager
    def probed(self, name: str) -> Iterator[list[str]]:
        """Ask both APIs on a machine again and again; gives the questions without an answer."""
        script = _PROBE.format(token=credentials.token_of(self.settings, "consul"))
        command = laboratory.console_command(self.settings, name, ("bash", "-c", script))
        missed: list[str] = []
        with subprocess.Popen(command, stdin=PIPE, stdout=PIPE, text=True) as probe:
            yield missed
            answers = probe.communicate()[0].splitlines()
        assert answers, "no question was asked"
        missed += [answer for answer in answers if not answer.startswith("200 ")]

    def plan(self, **variables: object) -> Plan:
        """What deploying that job would change."""
        return self.on_nomad(lambda jobs: jobs.planned(self._web(variables)))

    def register(self, plan: Plan, **variables: object) -> None:
        """Register that job as it was planned."""
        self.on_nomad(lambda jobs: jobs.register(jobs.parse(self._web(variables)), plan))

    def jobs(self) -> list[JobState]:
        return self.on_nomad(Jobs.listing)

    def hosts(self, job: str) -> set[str]:
        """The machines that a job runs on."""
        return self.on_nomad(lambda jobs: jobs.hosts(job))

    def serving(self, service: str) -> int:
        """How many instances of a service answer an HTTP request now."""
        name, token = next(iter(self.machines)), credentials.token_of(self.settings, "consul")
        found = self.ask(name, f"catalog/service/{service}", token)
        if not isinstance(found, list):
            return 0
        urls = " ".join({f"{each['ServiceAddress']}:{each['ServicePort']}" for each in found})
        script = f"for url in {urls}; do curl -sfm 5 -o /dev/null $url && echo ok; done; true"
        return inside(self.settings, name, "sh", "-c", script).count("ok")

    def _web(self, variables: Mapping[str, object]) -> str:
        return templates.render(self.settings.site, "web", variables)

    def on_nomad[T](self, work: Callable[[Jobs], T]) -> T:
        return self.ask_nomad(lambda nomad: work(Jobs(nomad)))

    def keep(self, word: str) -> None:
        """Write a word into one of Nomad's variables, which are encrypted."""
        items = {"Items": {"word": word}}
        self.ask_nomad(lambda nomad: nomad.api.variable.create_variable(_VARIABLE, items))

    def kept(self) -> str:
        found = self.ask_nomad(lambda nomad: nomad.api.variable.get_variable(_VARIABLE))
        return str(found["Items"]["word"])

    def nomads_leader(self) -> str:
        """The machine whose Nomad leads; Consul may be led by another."""
        told = str(self.ask_nomad(lambda nomad: nomad.api.status.leader.get_leader()))
        return next(n for n, m in self.machines.items() if m.address == told.partition(":")[0])

    def ask_nomad[T](self, work: Callable[[Nomad], T]) -> T:
        """Ask as retry_transient as the flows: on a busy host servers elect a new leader now and
        then."""
        machines = list(self.machines.values())
        return retry_transient(self.settings, _LOG)(
            lambda: asyncio.run(asked.on_nomad(self.settings, machines, work))
        )

    def look(self) -> ClusterStatus:
        return asyncio.run(asked.read_status(self.settings, list(self.machines.values())))

    def is_reachable(self) -> bool:
        """Whether a leader answers."""
        try:
            return self.look().leader is not None
        except ServiceUnreachable, Refused:
            return False

    def is_whole(self) -> bool:
        """Whether somebody leads and every member does its part."""
        try:
            status = self.look()
        except ServiceUnreachable, Refused:
            return False
        return status.leader is not None and all(member.is_in for member in status.members)

    def ask(self, name: str, path: str, token: str = "") -> object:
        """Consul's answer on a machine; what it says instead of JSON as text."""
        header = f"X-Consul-Token: {token}"
        url = f"http://127.0.0.1:8500/v1/{path}"
        said = inside(self.settings, name, "curl", "--silent", "--header", header, url)
        try:
            return json.loads(said)
        except ValueError:
            return said


def _show(event: Event) -> None:
    if event.changed or event.text:
        print(event.host, event.task, event.text)  # noqa: T201 - for pytest


def ready_machine(name: str, address: str, keys: Sequence[str]) -> Machine:
    now = datetime.now(UTC)
    return Machine(
        id=f"id-{name}",
        name=name,
        state=MachineState.READY,
        reason=None,
        address=address,
        mac=None,
        boot_id="b",
        ssh_host_keys=tuple(" ".join(key.split()[:2]) for key in keys),
        hardware=None,
        created_at=now,
        updated_at=now,
        ready_at=now,
    )


@contextmanager
def cluster_of(home: Path) -> Iterator[Cluster]:
    """A laboratory whose machines get Consul and Nomad from given files."""
    with laboratory_of(home) as base:
        site = home / "site"
        settings = base.model_copy(update={"ssh_proxies": (ssh_proxy_entry(base),), "site": site})
        variables: dict[str, str] = {}
        for program, path in (("consul", ensure_consul(base)), ("nomad", ensure_nomad(base))):
            variables |= {f"{program}_file": str(path), f"{program}_file_sha256": digest(path)}
        make_site(site, variables)
        yield Cluster(settings)


@contextmanager
def three_machines(home: Path) -> Iterator[Cluster]:
    """Three machines that are one cluster."""
    with cluster_of(home) as made:
        made.boot("a", "b", "c")
        made.form()
        yield made


@contextmanager
def clone_of_three(home: Path) -> Iterator[Cluster]:
    """A copy of `three_machines`. It starts as if after a power cut."""

    def build(folder: Path) -> None:
        with three_machines(home.with_name("original")) as made:
            for name in made.machines:
                laboratory.crash(made.settings, name)
                laboratory.stop(made.settings, name)
            shutil.rmtree(made.settings.site)
            copy(made.settings.home, folder / "home")
            (folder / "machines").write_bytes(pickle.dumps(made.machines))

    require_laboratory()
    with original("three-machines", build) as folder:
        copy(folder / "home", home)
        machines = pickle.loads((folder / "machines").read_bytes())
    with cluster_of(home) as clone:
        clone.machines = machines
        for name in machines:
            laboratory.boot(clone.settings, name)
        wait_for("the clone to be whole", clone.is_whole)
        yield clone


def make_site(folder: Path, variables: Mapping[str, str | bool]) -> None:
    """A site folder whose machines have these variables."""
    shutil.copytree(PRODUCT / "cli" / "site", folder)
    file = folder / "inventory" / "group_vars" / "machines.yaml"
    file.parent.mkdir(exist_ok=True)
    (folder / "nomad").mkdir()
    for template in Path(__file__).parent.glob("*.nomad.j2"):
        shutil.copy(template, folder / "nomad")
    file.write_text(yaml.safe_dump(dict(variables)))


def digest(path: Path) -> str:
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()
