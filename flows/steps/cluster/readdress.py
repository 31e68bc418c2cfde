"""The steps of `follow-addresses`."""

import asyncio
import time
from collections.abc import Callable, Collection, Sequence
from contextlib import suppress
from functools import partial

from clients.cluster import connection
from clients.cluster.job_addresses import move_jobs
from clients.errors import Refused, ServiceUnreachable
from fleet.base.messages import localized
from fleet.cluster import credentials, readdressing, servers, stale_addresses
from fleet.cluster.readdressing import Plan, Seen
from fleet.cluster.status import ClusterStatus
from fleet.home import lan
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from flows.playbooks import unit_logs
from flows.run_playbook import play_on_all_held, resolve_playbook
from flows.runtime.runs import Run, machines_held
from flows.runtime.step import run_step
from flows.steps.cluster.join import RECOVERY, join_cluster
from standalone.base import progress
from standalone.base.errors import DeadlineExceeded, MusterError
from tasks.base.retry import Log
from tasks.machines import addresses as remote
from tasks.machines.ssh import pin_fleet

# After a power cut, PCs take different times to boot.
_SERVER_SECONDS = 120.0
# Nomad's servers accept a known name at a new address only after they have forgotten the old one.
_JOINING_SECONDS = 420.0
_GRACE_SECONDS = 180.0
_POLL_SECONDS = 3.0


class AddressesChanged(Exception):
    """The registry has other addresses than those that the run began with."""


class ServersMissing(MusterError):
    slug = "servers-missing"
    title = "The cluster waits for a server"


class Readdressing:
    """One run's work. Every wait raises AddressesChanged if its plan has become outdated."""

    def __init__(self, run: Run, log: Log) -> None:
        self._run, self._settings, self._log = run, run.settings, log
        self._fleet = list[Machine]()
        self._seen = dict[str, Seen]()
        self._restarted, self._changed = set[str](), set[str]()
        self._jobs = set[tuple[str, str]]()

    def look(self) -> None:
        self._fleet, self._seen = self._managed(), {}
        pin_fleet(self._settings, self._fleet)
        stale_addresses.mark(self._settings, self._fleet)
        run_step("read the machines' addresses", lambda: self._read(self._fleet))

    def wait_for_servers(self) -> None:
        def all_found() -> None:
            self._read(self._named(self._plan().missing))
            if missing := self._plan().missing:
                raise ServiceUnreachable(f"Still waiting for: {', '.join(missing)}.")

        if self._plan().missing:
            with suppress(DeadlineExceeded):  # `finish` asks
                self._wait("wait for all servers", all_found, _SERVER_SECONDS)

    def restart_agents(self) -> None:
        """Lock only the machines whose agents restart: a long run on another must not delay it."""
        held = set[str]()
        while not (needed := self._plan().restarting) <= held:
            held |= needed
            with machines_held(self._run, self._named(held), self._log):
                self._refresh(self._seen.keys() & {each.name for each in self._members()})
                if (needed := self._plan().restarting) and needed <= held:
                    self._apply("restart Consul and Nomad", needed)
                    self._restarted |= needed
        plan = self._plan()
        if plan.demoted and not plan.missing:
            with machines_held(self._run, self._named(plan.demoted), self._log):
                join_cluster(self._run, plan.demoted, self._log, restart=True)
            self._changed.update(plan.demoted)

    def move_jobs(self) -> None:
        members = self._members()
        here = [m for m in members if "nomad" in self._seen.get(m.name, Seen()).agents]
        if not here or not self._expects_leader():
            return
        awaited = {
            each.name: readdressing.address_for(each, self._seen[each.name], "nomad")
            for each in here
            if each.name in self._restarted
        }
        addresses = {each.name: each.address or "" for each in here}
        move = partial(move_jobs, addresses=addresses, awaited=awaited, moved=self._jobs)
        # The Nomad of a server that has just restarted may not know the leader yet.
        through = self._led_servers() or members
        with unit_logs.quoting_agents(self._settings, self._named(awaited)):
            self._wait(
                "move the jobs",
                lambda: asyncio.run(connection.on_nomad(self._settings, through, move)),
            )

    def update_files(self) -> None:
        """Write what is read only later: whom to join at the next start, and Muster's URLs."""
        if names := self._plan().edits.keys() - self._plan().restarting:
            with machines_held(self._run, self._named(names), self._log):
                self._refresh(())
                self._apply("update stored addresses", names & self._plan().edits.keys())

    def verify(self) -> None:
        """Wait for the members that answer. Restart those that stay out, and then the leader."""
        for suspects in (self._lagging, _stuck_leader):
            with suppress(DeadlineExceeded):
                self._wait_for_members(_GRACE_SECONDS)
                return
            with suppress(ServiceUnreachable, Refused):  # the last wait reports it
                self._restart(suspects)
        with unit_logs.quoting_agents(self._settings, self._named(self._seen)):
            self._wait_for_members(_JOINING_SECONDS)

    def finish(self) -> str:
        """Return what was done. Raises ServersMissing."""
        stale_addresses.unmark(self._settings, self._named(self._seen))
        stale_addresses.record_awaited(self._settings, self._fleet, self._plan().missing)
        if missing := self._plan().missing:
            names = ", ".join(missing)
            raise localized(
                ServersMissing, "cluster-servers-missing", names=names, first=missing[0]
            )
        parts = {
            "Updated": self._changed,
            "Jobs placed again": {job for _, job in self._jobs},
            "Left until they answer": {each.name for each in self._fleet} - self._seen.keys(),
        }
        told = " ".join(f"{what}: {', '.join(sorted(x))}." for what, x in parts.items() if x)
        self._log.info("%s", told := told or "All machines have the present addresses.")
        return told

    def _wait_for_members(self, seconds: float) -> None:
        def all_joined() -> None:
            away = sorted(self._lagging(status := self._status()))
            if away or (self._restarted and not status.leader):
                what = ", ".join(away if status.leader else ["a leader", *away])
                raise ServiceUnreachable(f"Still waiting for: {what}.")

        if self._reaches_quorum():
            self._wait("wait for members", all_joined, seconds)

    def _restart(self, suspects: Callable[[ClusterStatus], set[str]]) -> None:
        """Look again under the locks: another run may have been rebooting or promoting them."""
        self._refresh(set(self._seen))
        names = suspects(self._status())
        with machines_held(self._run, self._named(names), self._log):
            self._refresh(names)
            names &= suspects(self._status()) & self._seen.keys()
            if names and self._reaches_quorum():
                edits = {name: readdressing.restart(self._seen[name]) for name in names}
                plan = Plan(edits=edits, voters={}, missing=(), demoted=())
                self._apply("restart Consul and Nomad", names, plan)
                self._restarted |= names

    def _status(self) -> ClusterStatus:
        return asyncio.run(connection.read_status(self._settings, self._members()))

    def _lagging(self, status: ClusterStatus) -> set[str]:
        return readdressing.lagging(status, self._seen, self._restarted)

    def _apply(self, step: str, names: Collection[str], plan: Plan | None = None) -> None:
        plan, machines = plan or self._plan(), self._named(names)
        edits = plan.edits

        def rewrite() -> None:
            with remote.rewritten(self._settings, machines, edits):
                if plan.voters and plan.restarting <= set(names):
                    voters = [each for each in machines if servers.is_server(each)]
                    path = resolve_playbook(RECOVERY, self._settings)
                    play_on_all_held(self._run, voters, path, {"hashicorp_voters": plan.voters})

        run_step(step, rewrite)
        for name in sorted(names):
            self._log.info("%s: %s", name, edits[name].sentence())
            self._seen[name] = self._seen[name].after(edits[name])
        data = {"flow_run_id": self._run.id}
        notes = [(each.id, edits[each.name].sentence(), data) for each in machines]
        self._run.records.note("addresses-followed", notes)
        self._changed.update(names)

    def _wait(
        self, step: str, check: Callable[[], None], seconds: float = _JOINING_SECONDS
    ) -> None:
        """Call `check` until it raises nothing. Raises DeadlineExceeded."""
        deadline = time.monotonic() + seconds

        def poll() -> None:
            while _addresses(self._managed()) == _addresses(self._fleet):
                try:
                    return check()
                except (ServiceUnreachable, Refused) as error:
                    progress.report(error.detail)
                    if time.monotonic() > deadline:
                        raise DeadlineExceeded(
                            f"The cluster has not followed after {seconds:.0f} s. {error.detail}",
                            remedy="Retry this run, or find the cause: muster cluster repair",
                        ) from error
                time.sleep(_POLL_SECONDS)
            return None

        run_step(step, poll)
        self._refresh(())

    def _refresh(self, names: Collection[str]) -> None:
        """Read the registry and these machines again."""
        before, self._fleet = self._fleet, self._managed()
        if _addresses(before) != _addresses(self._fleet):
            raise AddressesChanged
        self._read(self._named(names))

    def _read(self, machines: Sequence[Machine]) -> None:
        for machine in machines:
            self._seen.pop(machine.name, None)
        self._seen |= remote.look(self._settings, machines, self._log)

    def _plan(self) -> Plan:
        return readdressing.plan(self._members(), self._seen, _urls(self._settings))

    def _expects_leader(self) -> bool:
        """False if too many servers are off, or the cluster has no leader for another reason."""
        return self._reaches_quorum() and bool(self._restarted or self._led_servers())

    def _reaches_quorum(self) -> bool:
        found = [m.name in self._seen for m in self._members() if servers.is_server(m)]
        return 2 * sum(found) > len(found) and not self._plan().missing

    def _led_servers(self) -> list[Machine]:
        led = [n for n, s in self._seen.items() if all(a.has_leader for a in s.agents.values())]
        return [each for each in self._named(led) if servers.is_server(each)]

    def _members(self) -> list[Machine]:
        """None while a cluster is being created or recovered: that run sets the addresses."""
        known = servers.members(self._fleet) if credentials.is_formed(self._settings) else []
        return [each for each in known if not credentials.is_given_up(self._settings, each)]

    def _managed(self) -> list[Machine]:
        """A server that is being reinstalled still counts among the servers."""
        return [m for m in self._run.records.fleet() if m.can_be_managed or servers.is_server(m)]

    def _named(self, names: Collection[str]) -> list[Machine]:
        return [each for each in self._fleet if each.name in names]


def _stuck_leader(status: ClusterStatus) -> set[str]:
    return {status.stuck_leader.name} if status.stuck_leader else set()


def _addresses(fleet: Sequence[Machine]) -> dict[str, str | None]:
    return {each.name: each.address for each in fleet}


def _urls(settings: Settings) -> dict[str, str]:
    """Muster's URLs as machines store them; none if it serves only its own computer."""
    served = lan.as_served(settings) if settings.lan else settings
    urls = {"api": served.api_url, "archive": f"{served.pxe_url}/debian"}
    return urls if served.public_url else {}
