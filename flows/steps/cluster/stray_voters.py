"""Keep retired and replaced machines from voting, and remove the voters that are no members."""

import asyncio
from collections.abc import Collection, Sequence
from contextlib import suppress
from functools import partial

from clients.cluster import voters
from fleet.backups import replacement
from fleet.base.messages import translate
from fleet.cluster import credentials, servers
from fleet.cluster.status import ClusterStatus, Finding
from fleet.machines.records import Machine
from flows.runtime.runs import Run
from flows.steps.cluster.join import polled_step
from standalone.base.errors import SetupFailed
from tasks.base.retry import Log


def expel_strays(
    run: Run, status: ClusterStatus, here: Sequence[Machine], log: Log
) -> list[Finding]:
    """Return the voters that must stay. The caller holds the locks of `here`, which answer."""
    settings, fleet = run.settings, run.records.fleet()
    members, held = servers.members(fleet), list(filter(servers.is_server, here))
    if status.strays and not status.has_own_quorum:
        return [_stays("cluster-stray-needed", name) for name in status.strays]
    taken = {each.name for each in fleet}
    retired = [each for each in run.records.retired() if each.name not in taken]
    returned = {each.name for each in retired}.intersection(status.strays)
    for machine in retired:
        # The secrets are left of a member that was retired only in the registry.
        if machine.name in returned or credentials.has_certificate(settings, machine):
            credentials.revoke(settings, machine)
            credentials.forget(settings, machine)
    # After a restore of the home, a living stranger may be a member that has joined since.
    strangers = [
        name
        for name in sorted({*status.strays} - returned)
        if asyncio.run(voters.is_heard(settings, held, name))
    ]
    if names := sorted({*status.strays} - {*strangers}):
        log.warning("removing the votes of machines that are no members: %s", ", ".join(names))
        has_nomad = any(each.runs_jobs is not None for each in status.members)
        for program in credentials.PROGRAMS if has_nomad else ("consul",):
            _remove(run, members, program, names, held if returned else ())
    return [_stays("cluster-stray-unknown", name) for name in strangers]


def revoke_lost(run: Run, absent: Sequence[Machine]) -> None:
    """An earlier release gave up or replaced servers, but left their certificates valid."""
    for machine in absent:
        is_lost = credentials.is_given_up(run.settings, machine)
        with suppress(SetupFailed):  # a damaged record is a condition of its own
            is_lost |= servers.is_server(machine) and replacement.is_replaced(run.settings, machine)
        if is_lost:
            credentials.revoke(run.settings, machine)


def _remove(
    run: Run,
    members: Sequence[Machine],
    program: str,
    names: Collection[str],
    restarting: Sequence[Machine],
) -> None:
    """The votes go before each restart: a server that refuses voters could lose its quorum."""
    remove = partial(voters.remove, run.settings, program=program, names=names)
    polled_step(f"remove votes in {program}", partial(remove, members))
    for server in restarting:
        asyncio.run(voters.refuse_revoked(run.settings, server, program))
        polled_step(f"wait for {program} on {server.name}", partial(remove, [server]))


def _stays(key: str, name: str) -> Finding:
    return Finding(topic="vote", where=name, text=translate(key, "en", name=name))
