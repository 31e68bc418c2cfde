"""The rule for a machine's systemd units. It runs last: other faults make units fail. Pure."""

import re
from collections.abc import Iterator
from datetime import datetime, timedelta

from fleet.base.finding import Finding, id_of
from fleet.health.rule import Before, known, rule
from fleet.health.rules.machine import SHORT_HOLD, Seen
from fleet.machines.operations.units import SERVICE

# Many package changes in a row exceed its start limit. `readings_stale` watches its result.
_IGNORED = {"prometheus-node-exporter-apt.service"}
_AGENTS = {"nomad.service": "nomad", "consul.service": "consul"}
_SSH = {"ssh.service", "ssh.socket"}
# Another rule reports these, and Muster's own units, so their failure is no consequence.
_RESTATING = {*_AGENTS, *_SSH}
_SYSTEM_MOUNTS = {"/", "/var", "/tmp", "/run"}  # noqa: S108
_NO_WRITES = {"filesystem_read_only", "filesystem_unusable", "filesystem_missing"}
_NO_SPACE = {"disk_full", "inodes_full", "tmpfs_full"}
# Readings come twice a minute, so a unit can be seen to fail shortly before its cause.
_SHORTLY_BEFORE = timedelta(seconds=30)
# A unit that fails so soon after Muster's restart needs more than another one.
_RELAPSE_WITHIN = timedelta(hours=1)


@rule("warning", hold=SHORT_HOLD)
def unit_failed(seen: Seen, before: Before) -> Iterator[Finding]:
    """A systemd unit has failed or keeps restarting; until it runs, or is stopped or reset."""
    readings = seen.health.readings
    states, now = dict.fromkeys(known(readings.failed_units), "failed"), known(readings.at)
    for unit, restarts in seen.health.trends.restarts.items():
        if restarts.is_loop(now.timestamp()):
            states.setdefault(unit, "looping")
    since = {each.subject: each.since for each in before}
    for unit in sorted(states.keys() - _IGNORED):
        can_restart = unit.endswith((".service", ".socket", ".timer")) and re.match(SERVICE, unit)
        is_ours, began = unit.startswith("muster-"), since.get(unit) or now
        restarted = seen.health.restarted_units.get(unit)
        is_relapse = restarted and began - _RELAPSE_WITHIN <= restarted <= now
        state = f"{states[unit]}-again" if is_relapse else states[unit]
        yield Finding(
            subject=unit,
            values={"state": state, "restates": int(unit in _RESTATING or is_ours)},
            causes=tuple(_causes(seen, unit, began)),
            fix=seen.fix("restart_service", service=unit)
            if can_restart and not is_relapse
            else None,
        )


def is_failed_agent(finding: Finding) -> bool:
    """On a member, `agent_down` reports this, and can see the recovery before the next reading."""
    is_agent = finding.kind == unit_failed.kind and finding.subject in _AGENTS
    return is_agent and finding.values.get("state") in {"failed", "failed-again"}


def _causes(seen: Seen, unit: str, since: datetime) -> Iterator[str]:
    if unit in _AGENTS:
        yield id_of("agent_down", seen.name, _AGENTS[unit])
    yield from (each.id for each in seen.found if _explains(each, unit, since))


def _explains(fault: Finding, unit: str, since: datetime) -> bool:
    if fault.kind == "ssh_login_failing":
        return unit in _SSH
    if fault.kind == "filesystem_missing" and unit.endswith(".mount"):
        return unit.replace(r"\x2d", "-") == f"{fault.subject[1:].replace('/', '-')}.mount"
    if fault.kind == "memory_full":
        return unit.startswith(f"{fault.values.get('process')}.")
    # Nothing says which units use another filesystem, and a guess would name a false cause.
    is_blocking = fault.subject in _SYSTEM_MOUNTS and (
        fault.kind in _NO_WRITES or (fault.kind in _NO_SPACE and fault.values.get("percent") == 100)  # noqa: PLR2004
    )
    return is_blocking and fault.since is not None and fault.since - _SHORTLY_BEFORE <= since


RULES = (unit_failed,)
