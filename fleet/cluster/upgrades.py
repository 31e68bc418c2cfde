"""Plan an upgrade of Consul and Nomad, with the steps that HashiCorp's upgrade guides require.

Neither program can be downgraded, and a step may advance at most two minor versions. Consul stops
at 1.10, and Nomad reaches 2.0 one minor version at a time. Pure.
"""

from collections.abc import Collection, Mapping, Sequence
from typing import Annotated, NamedTuple

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.cluster.servers import failure_tolerance
from standalone.base.errors import InvalidRequest

VERSION = r"^[0-9]{1,3}\.[0-9]{1,3}\.[0-9]{1,3}$"
PLAN_ARTIFACT = "upgrade"
VersionText = Annotated[str, Field(pattern=VERSION)]

# Consul comes first, because Nomad depends on it.
_LAST_MINOR_OF_1 = {"consul": 22, "nomad": 11}
_CONSUL_STOP = (1, 10)
_NEWEST_MAJOR = 2
# HashiCorp warns against these: they break the keyring, miscount CPUs, or lose the cluster's state.
_BROKEN = {"nomad": {"1.7.0", "1.7.1", "1.9.2"}, "consul": set[str]()}
_LISTED = 5


class Version(NamedTuple):
    major: int
    minor: int
    patch: int

    @classmethod
    def parse(cls, text: str) -> Version:
        return cls(*map(int, text.split(".")))

    def __str__(self) -> str:
        return f"{self.major}.{self.minor}.{self.patch}"


class Installation(Frozen):
    """One program on one member. `wanted` is the version that the inventory sets, if any."""

    program: str
    machine: str
    is_server: bool
    version: VersionText
    wanted: VersionText | None = None
    is_file: bool = False
    available: tuple[VersionText, ...] = ()


class Step(Frozen):
    """One version of one program, and the members that need it."""

    program: str
    version: str
    servers: tuple[str, ...]
    clients: tuple[str, ...]

    @property
    def title(self) -> str:
        return f"{self.program.capitalize()} {self.version}"


class Plan(Frozen):
    """The steps from the `current` (oldest) versions to the `targets`. `off` members are left."""

    current: Mapping[str, str]
    targets: Mapping[str, str]
    steps: tuple[Step, ...]
    off: tuple[str, ...] = ()
    pauses: bool = False
    """Whether there are too few servers to keep a quorum while one restarts."""
    pinned_by: tuple[str, ...] = ()
    """The inventory's variables that set the targets."""
    is_newest: bool = False
    """Whether the package repository set them all."""

    @property
    def goal(self) -> str:
        """The target versions. Unlike the steps, they are the same when a run is retried."""
        return " and ".join(f"{name.capitalize()} {to}" for name, to in self.targets.items())

    @property
    def sentences(self) -> list[str]:
        if not self.steps:
            return [f"Nothing to upgrade: the cluster runs {self.goal}.", *self._why, *self.skipped]
        said = [
            f"{program.capitalize()}: {self.current[program]} → {' → '.join(path)}."
            for program in self.targets
            if (path := [step.version for step in self.steps if step.program == program])
        ]
        said.append("First a backup. Then one machine at a time, the leader after its followers:")
        for step in self.steps:
            groups = (("servers", step.servers), ("clients", step.clients))
            order = "; then ".join(f"{kind} {', '.join(names)}" for kind, names in groups if names)
            said.append(f"{step.title} on {order}.")
        if self.pauses:
            said.append("While a server restarts, jobs keep running but cannot be changed.")
        return [*said, *self.skipped]

    @property
    def _why(self) -> list[str]:
        manual = "docs/reference/cluster-rules.md"
        if names := " and ".join(self.pinned_by):
            return [f"For a newer version, first change {names} in the inventory: {manual}"]
        newest = "Its package repository has nothing newer. To use a downloaded binary, set"
        return [f"{newest} nomad_file or consul_file: {manual}"] if self.is_newest else []

    @property
    def skipped(self) -> list[str]:
        if not self.off:
            return []
        names, command = ", ".join(self.off), command_for(self.targets)
        return [f"Off, and so not upgraded: {names}. After switching on, run: {command}"]


class ServerHealth(Frozen):
    """A server as the leader's autopilot sees it. A healthy voter has caught up with the log."""

    name: str
    is_healthy: bool
    leads: bool = False


def command_for(versions: Mapping[str, str]) -> str:
    return " ".join(["muster cluster upgrade", *(f"--{p} {v}" for p, v in versions.items())])


def describe_version(program: str, version: str) -> str:
    """The program with its version, and a note if that gets no more fixes."""
    text = f"{program.capitalize()} {version}"
    if program == "nomad" and version.startswith("1."):
        text += ": 1.11 and older get no more security fixes. See: muster cluster upgrade --plan"
    return text


def left_behind(program: str, version: str, running: Mapping[str, str]) -> str:
    """Name the members that run an older version than the cluster's; empty if there are none."""
    old = [
        f"{machine} ({found})"
        for machine, found in sorted(running.items())
        if Version.parse(found) < Version.parse(version)
    ]
    if not old:
        return ""
    return (
        f"{program.capitalize()} is older than the cluster's {version} on {', '.join(old)}. "
        f"Finish the upgrade: {command_for({program: version})}"
    )


def plan(
    found: Sequence[Installation], requested: Mapping[str, str], off: Sequence[str] = ()
) -> Plan:
    """Plan the upgrade of the programs in `found`. `off` names the clients that do not answer.

    The target is the requested version, else the inventory's, else the repository's newest. Raises
    InvalidRequest.
    """
    current, targets, steps = dict[str, str](), dict[str, str](), list[Step]()
    for program in _LAST_MINOR_OF_1:
        own = [each for each in found if each.program == program]
        if not own:
            if program in requested:
                raise InvalidRequest(f"The cluster has no {program.capitalize()}.")
            continue
        target = _target(own, requested.get(program))
        current[program], targets[program] = str(min(map(_version, own))), str(target)
        path = [_step(own, version) for version in _path(own, target)]
        if off and sum(bool(step.servers) for step in path) > 1:
            raise InvalidRequest(
                f"This takes several steps, which would leave {', '.join(off)} too far behind "
                "the servers.",
                remedy="Switch them on first (muster machine wake), or retire them.",
            )
        steps += path
    servers = {each.machine for each in found if each.is_server}
    pauses = any(step.servers for step in steps) and not failure_tolerance(len(servers))
    pinned = sorted({_variable([each]) for each in found if each.wanted})
    return Plan(
        current=current,
        targets=targets,
        steps=tuple(steps),
        off=tuple(off),
        pauses=pauses,
        pinned_by=tuple(pinned),
        is_newest=not (pinned or any(requested.values())),
    )


def next_server(
    waiting: Collection[str], servers: Collection[str], health: Sequence[ServerHealth]
) -> str:
    """Choose the next server to restart: a broken one, else a follower, else the leader.

    Raises InvalidRequest unless all the other `servers` are healthy.
    """
    healthy = {each.name for each in health if each.is_healthy}
    leaders = {each.name for each in health if each.leads}
    chosen = min(waiting, key=lambda name: (name in healthy, name in leaders, name))
    if broken := sorted({*servers} - healthy - {chosen}):
        raise InvalidRequest(
            f"Restarting {chosen} would put the quorum at risk. Not healthy: {', '.join(broken)}."
        )
    return chosen


def _version(installation: Installation) -> Version:
    return Version.parse(installation.version)


def _variable(own: Sequence[Installation]) -> str:
    return f"{own[0].program}_{'file' if any(each.is_file for each in own) else 'version'}"


def _available(own: Sequence[Installation]) -> list[Version]:
    """The usable package versions that every member's repository has, oldest first."""
    lists = [{*each.available} for each in own if not each.is_file]
    common = lists[0].intersection(*lists) - _BROKEN[own[0].program] if lists else ()
    return sorted(v for v in map(Version.parse, common) if v.major <= _NEWEST_MAJOR)


def _target(own: Sequence[Installation], requested: str | None) -> Version:
    program, newest = own[0].program, max(own, key=_version)
    name = program.capitalize()
    variable = _variable(own)
    wanted = sorted({each.wanted for each in own if each.wanted})
    if len({*wanted, *filter(None, [requested])}) > 1:
        but = f", but you asked for {requested}" if requested else ""
        raise InvalidRequest(
            f"The inventory's {variable} is {name} {' and '.join(wanted)}{but}.",
            remedy=f"Set {variable} to the new version, for all machines.",
        )
    given = requested or next(iter(wanted), None)
    target = Version.parse(given) if given else max([_version(newest), *_available(own)])
    if target < _version(newest):
        raise InvalidRequest(
            f"{newest.machine} already runs {name} {newest.version}, and {name} cannot be "
            f"downgraded to {target}.",
            remedy="To go back, create a new cluster and restore a backup: docs/guides/cluster.md",
        )
    if target.major > _NEWEST_MAJOR or str(target) in _BROKEN[program]:
        raise InvalidRequest(
            f"{name} {target} is not supported.",
            remedy="Choose another version: docs/reference/cluster-rules.md",
        )
    lacking = [
        each.machine
        for each in own
        if _version(each) < target and not each.is_file and str(target) not in each.available
    ]
    if lacking:
        listed = ", ".join(map(str, _available(own)[-_LISTED:])) or "none"
        raise InvalidRequest(
            f"The package repository of {', '.join(lacking)} has no {name} {target}.",
            remedy=f"Its newest versions: {listed}.",
        )
    return target


def _path(own: Sequence[Installation], target: Version) -> list[Version]:
    """The versions to install, from the oldest member's to the target."""
    program, at, path = own[0].program, min(map(_version, own)), list[Version]()
    while at < target:
        limit = _furthest(program, at, target)
        stops = [v for v in _available(own) if at[:2] < v[:2] <= limit]
        has_file = any(each.is_file and _version(each)[:2] < limit for each in own)
        if target[:2] > limit and (has_file or not stops):
            needed = f"{program.capitalize()} {limit[0]}.{limit[1]}"
            raise InvalidRequest(
                f"{program.capitalize()} {at} cannot be upgraded to {target} in one step: it "
                f"needs {needed} first.",
                remedy=f"Set {program}_file to the newest {needed}, upgrade, and then go on."
                if has_file
                else f"The package repository lacks it. Set {program}_file: "
                "docs/reference/cluster-rules.md",
            )
        at = target if target[:2] <= limit else stops[-1]
        path.append(at)
    return path


def _furthest(program: str, at: Version, target: Version) -> tuple[int, int]:
    """The newest major and minor version that one step can reach."""
    if program == "consul" and at[:2] < _CONSUL_STOP:
        return _CONSUL_STOP
    minor = at.minor + (1 if program == "nomad" and at.major < target.major else 2)
    beyond = minor - _LAST_MINOR_OF_1[program]
    return (2, beyond - 1) if at.major == 1 and beyond > 0 else (at.major, minor)


def _step(own: Sequence[Installation], version: Version) -> Step:
    behind = sorted((each for each in own if _version(each) < version), key=lambda e: e.machine)
    return Step(
        program=own[0].program,
        version=str(version),
        servers=tuple(each.machine for each in behind if each.is_server),
        clients=tuple(each.machine for each in behind if not each.is_server),
    )
