"""The declaration of an operation. CONTRIBUTING.md has the recipe."""

import inspect
from collections.abc import Callable, Generator, Mapping, Sequence
from dataclasses import dataclass
from enum import StrEnum
from typing import TYPE_CHECKING, Any, Literal, TypeVar

from catalogue.disturbance import Disturbance as Disturbance  # noqa: PLC0414 - for subjects
from catalogue.parameters import Parameter, parameters_of
from fleet.errors import InvalidRequest, MusterError
from fleet.messages import Text, localized

if TYPE_CHECKING:
    from clients.cluster.nomad_jobs import Jobs
    from fleet.cluster.deployments import JobState
    from fleet.models import Machine
    from fleet.operations.models import MachineResult
    from fleet.settings import Settings
    from flows.steps.actors import MachineActor
    from flows.steps.cluster_actor import ClusterActor

T = TypeVar("T")


class Risk(StrEnum):
    """A call's risk level: read-only, modifying or destructive."""

    READ = "read"
    WRITE = "write"
    DESTRUCTIVE = "destructive"


@dataclass(frozen=True)
class Change:
    """What an operation is about to do. `disturbs` replaces what its declaration expected."""

    preview: Text
    disturbs: Disturbance | None = None
    seen: str = ""
    """Identifies what the preview shows, for an operation that `erases`."""


@dataclass(frozen=True)
class Cluster:
    """What an operation on the cluster may look at."""

    settings: "Settings"
    fleet: "list[Machine]"

    def jobs(self, work: "Callable[[Jobs], T]") -> T:
        """Call `work` with the client for Nomad's jobs."""
        from clients.cluster.workload import on_jobs  # noqa: PLC0415 - slow

        if not (self.settings.nomad_url or self._members()):
            raise refusal("cluster-none")
        return on_jobs(self.settings, self.fleet, work)

    def job(self, name: str) -> "JobState":
        """A job's state, also if it is stopped. Raises NotFound, with similar names."""
        return self.jobs(lambda jobs: jobs.find(name).state())

    def machine(self, name: str, *, member: bool = False) -> "Machine":
        """The machine with this name or id. With `member`, it must belong to the cluster."""
        among = self._members() if member else self.fleet
        if member and not among:
            raise refusal("cluster-none")
        if found := next((each for each in among if name in {each.name, each.id}), None):
            return found
        names = ", ".join(each.name for each in among[:20]) or "-"
        raise refusal("member-unknown", machine=name, member=member, names=names)

    def answering(self) -> "list[Machine]":
        """The members that accept an SSH login."""
        import asyncio  # noqa: PLC0415 - slow

        from clients.cluster.connection import present  # noqa: PLC0415

        return asyncio.run(present(self.settings, self._members()))

    def _members(self) -> "list[Machine]":
        from fleet.cluster.servers import members  # noqa: PLC0415 - slow

        return members(self.fleet)


Steps = Generator[Change, "MachineActor", "MachineResult"]
ClusterSteps = Generator[Change, "ClusterActor", "MachineResult"]
Values = Mapping[str, Any]


@dataclass(frozen=True)
class Operation:
    """A change to machines or to the cluster.

    `steps` is a generator that yields once. Up to there it only looks, and raises `refusal` for a
    request that cannot work; that part is the preview. The flow runs it again under the lock, asks
    the guard, and resumes it with the means to act. It then verifies, and returns the result.
    """

    name: str
    """The name of its flow and its deployment. Its title is the message `operation-NAME`."""
    command: str
    tool: str
    help: str
    parameters: tuple[Parameter, ...]
    steps: Callable[..., Steps | ClusterSteps]
    risk: Risk = Risk.WRITE
    disturbs: Callable[[Values], Disturbance] = lambda _: Disturbance()
    """What it is expected to disturb, without a look at a machine."""
    heading: Callable[[Values], Sequence[Text]] = lambda _: ()
    """Lines of the preview that come before those of the machines."""
    check: "Callable[[Values, Sequence[Machine]], None]" = lambda *_: None
    """Raises `refusal` if the request conflicts with any machine, selected or not."""
    erases: Callable[[Values], bool] | None = None
    """Whether it erases a disk. Such a request is for one machine that answers, and for now. Its
    approval passes `Change.seen` on to the internal parameter `seen`."""
    sets: str = ""
    """What it sets, such as "service {service}". A run that was due later supersedes it there."""
    inverse: str = ""
    """The tool that undoes it. A result that changed something has the arguments in `undo`."""
    enables: tuple[str, ...] = ()
    """Patterns of the commands that it can make possible, as an earlier step of a plan."""
    rolling: bool = False
    """It takes one machine at a time, and stops at the first failure."""
    button: Literal["on", "off"] | None = None
    """The page has a button for it while a machine or job is on, or off; else a menu item."""
    on_cluster: bool = False
    is_own: bool = False
    """The owner has added it to the site folder."""
    is_broken: bool = False
    """It stands for an owner's file that cannot be read, and its help says why."""

    @property
    def deployment(self) -> str:
        return f"{self.name}/{self.name}"

    @property
    def summary(self) -> str:
        return self.help.partition("\n")[0]

    @property
    def public(self) -> tuple[Parameter, ...]:
        """The parameters that commands, tools and forms have."""
        return tuple(each for each in self.parameters if not each.arg.internal)


def operation(
    command: str, *, name: str = "", tool: str = "", **more: Any
) -> Callable[[Callable[..., Steps | ClusterSteps]], Operation]:
    """Declare a function as an operation; `more` are fields of `Operation`.

    Its first parameter is a machine's `Shell`, or the `Cluster`. Its docstring is the help. The
    deployment and the tool are named after it, unless `name` or `tool` say otherwise.
    """

    def declare(steps: Callable[..., Steps | ClusterSteps]) -> Operation:
        first = next(iter(inspect.signature(steps).parameters.values()))
        return Operation(
            name=name or steps.__name__.replace("_", "-"),
            command=command,
            tool=tool or steps.__name__,
            help=inspect.cleandoc(steps.__doc__ or ""),
            parameters=parameters_of(steps),
            steps=steps,
            on_cluster=first.annotation is Cluster,
            **more,
        )

    return declare


def refusal(key: str, /, **values: object) -> MusterError:
    """The error for a request that cannot work, from the messages `key` and `key-remedy`."""
    return localized(InvalidRequest, key, **values)
