"""What the cluster's watch has seen in one round, for the rules of its conditions. Pure."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from functools import cached_property
from typing import Literal

from fleet.health.failed_repairs import FailedRepair
from fleet.machines.readings.records import Health, Watched
from fleet.machines.states import MachineState

CONSUL, NOMAD = "consul", "nomad"
Answer = Literal["stopped", "hangs", "runs", "has_leader"]
"""What an agent's own port says. Only servers are asked for their leader."""
Agent = Literal["up", "runs", "stopped", "hangs", "cut_off", "missing"]
"""`runs` cannot be judged without a leader; `missing` has not been asked itself."""
DOWN = ("stopped", "hangs", "cut_off", "missing")
Presence = Literal["here", "offline", "failed", "off", "asleep", "busy", "undecided"]
"""A run works on a `busy` machine. An `undecided` one may be about to count as offline."""
Why = Literal["", "starting", "unplaced", "failing", "unhealthy", "stuck", "slow", "missing"]
_MISSED_CHECKS = 2.5


@dataclass(frozen=True)
class Member:
    """A member with the agents that it should run. None means unknown.

    `back_at` is when it last booted or came online, and `seen_at` its last successful health check.
    One that `is_fenced` starts no Nomad until it is reconfigured, because its volume has moved.
    """

    name: str
    is_server: bool = False
    presence: Presence = "here"
    agents: Mapping[str, Agent | None] = field(default_factory=dict)
    is_drained: bool | None = False
    is_drain_requested: bool = False
    votes: Mapping[str, bool] = field(default_factory=dict)
    back_at: datetime | None = None
    seen_at: datetime | None = None
    is_fenced: bool = False

    @property
    def takes_jobs(self) -> bool:
        return self.agents.get(NOMAD) == "up" and not (self.is_drained or self.is_dead)

    @property
    def is_dead(self) -> bool:
        """Whether both Muster and Consul miss the machine. Nomad takes longer to notice."""
        return self.presence in {"offline", "undecided"} and self.agents.get(CONSUL) in DOWN


@dataclass(frozen=True)
class Job:
    """A Nomad job or, with `machine`, a model that runs outside of Nomad. `why` is empty if well.

    `machines` are those with its troubled instances or, if it is unplaced, those that it waits for.
    `is_bound` means that no other machine can help, and `has_data` that a volume is the reason.
    Nomad deletes a job that `has_ended` by itself, after some hours.
    """

    name: str
    kind: Literal["service", "batch", "model"] = "service"
    why: Why = ""
    up: int = 0
    wanted: int = 0
    machine: str = ""
    machines: tuple[str, ...] = ()
    is_bound: bool = False
    has_data: bool = False
    has_ended: bool = False
    is_overlooked: bool = False
    """It is unplaced, although all the machines that it is bound to take jobs."""
    reason: str = ""
    evidence: str = ""


@dataclass(frozen=True)
class View:
    """`leaders` says whether each program has one; `errors` why it cannot be asked.

    `jobs` is None if Nomad's are unknown, and `models` if Consul's checks are. `purged` has the
    jobs that somebody has just deleted, and `expired` the members with an expired certificate.
    A backup or a restore has stopped the `paused` jobs. `voters` lacks the programs that could not
    be read. An automatic placement has found no room for the `resting` model jobs. While the
    cluster is not formed, `unfinished` has its agents' own answers, by machine and program.
    """

    now: datetime
    members: Sequence[Member] = ()
    leaders: Mapping[str, bool | None] = field(default_factory=dict)
    errors: Mapping[str, str] = field(default_factory=dict)
    jobs: Sequence[Job] | None = ()
    models: Sequence[Job] | None = ()
    purged: Collection[str] = ()
    expired: Sequence[str] = ()
    repairs: Sequence[FailedRepair] = ()
    paused: Collection[str] = ()
    voters: Mapping[str, Collection[str]] = field(default_factory=dict)
    resting: Collection[str] = ()
    unfinished: Mapping[tuple[str, str], Answer | None] = field(default_factory=dict)

    @cached_property
    def by_name(self) -> dict[str, Member]:
        return {each.name: each for each in self.members}

    @cached_property
    def servers(self) -> list[Member]:
        return [each for each in self.members if each.is_server]


def agent_of(answer: Answer | None, *, is_heard: bool | None) -> Agent | None:
    """Combine an agent's own answer with whether the leader hears from it."""
    if answer in ("stopped", "hangs"):
        return answer
    if is_heard is None:
        return answer and "runs"
    return "up" if is_heard else "cut_off" if answer else "missing"


def presence_of(machine: Watched, now: datetime, *, is_locked: bool, every: float) -> Presence:
    """Whether a machine is expected to work. It has a health check `every` so many seconds."""
    health = machine.health.as_of(now)
    if health.status == "offline":
        return "offline"
    if health.status == "off" and health.downtime and health.downtime.kind != "reboot":
        return health.downtime.kind
    is_set_up = machine.state in {MachineState.READY, MachineState.FAILED}
    if is_locked or not is_set_up or (health.downtime and now <= health.downtime.until):
        return "busy"
    if machine.state is MachineState.FAILED:
        return "failed"
    is_late = health.last_seen and (now - health.last_seen).total_seconds() > _MISSED_CHECKS * every
    is_checked = health.status != "unknown"
    return "undecided" if is_checked and (health.failing_since or is_late) else "here"


def back_at(health: Health) -> datetime | None:
    """When a machine last came online, or booted: a quick reboot misses no health check."""
    at, uptime = health.readings.at, health.readings.uptime_seconds
    booted = at - timedelta(seconds=uptime) if at and uptime is not None else None
    return max(filter(None, (health.since, booted)), default=None)
