"""The declaration of an operation. See docs/design/recipes.md."""

import inspect
from collections.abc import Callable, Generator, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from functools import wraps
from typing import TYPE_CHECKING, Any, Literal

from catalogue.actors import ClusterActor, MachineActor
from catalogue.disturbance import Disturbance
from catalogue.parameters import FILLED_IN, Arg, Parameter, parameters_of
from catalogue.state import Host, HostActor, Record, State, StateActor
from fleet.base.messages import Text, localized
from standalone.base.errors import InvalidRequest, MusterError

if TYPE_CHECKING:
    from clients.cluster.nomad_jobs import Jobs
    from fleet.backups.overview import BackupOverview
    from fleet.cluster.jobs.deployments import JobState
    from fleet.home.settings import Settings
    from fleet.machines.operations.results import MachineResult
    from fleet.machines.records import Machine

_BASIS = Parameter("basis", str, Arg(FILLED_IN, pattern=r"\S+", internal=True, filled=True), "")
_JOB_PARAMETERS = ("name", "job", "application", "volume")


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
    pins: Mapping[str, Any] = field(default_factory=dict)
    """What the look has settled, by parameter: a full name, an id, a digest. It joins the exact
    arguments, so the approval is void if a later look differs. Not for selected machines."""
    others: Mapping[str, Disturbance] = field(default_factory=dict)
    """What it disturbs on further machines, by name. Not for selected machines."""
    job: str | None = None
    """For an existing flow: the job whose state is pinned, if it is not the one that the request
    names. Empty pins none."""
    may_create: bool = False
    """The state is pinned even if the home knows nothing of `job`. Otherwise that may only mean
    that the agent lacks the home."""
    is_needed: bool = True
    """If not, the preview says why, and nothing is asked or started. Not for selected machines."""

    def disturbances(self, expected: Disturbance, machine: str = "") -> dict[str, Disturbance]:
        """All that it disturbs, by machine."""
        own = self.disturbs or expected
        return ({} if own == Disturbance() else {machine or own.machine: own}) | dict(self.others)


@dataclass(frozen=True)
class Cluster:
    """What an operation on the cluster may look at."""

    settings: Settings
    fleet: list[Machine]
    read_backups: Callable[[], BackupOverview] | None = None
    """The agent, which may lack the home, asks the API."""

    def backups(self) -> BackupOverview:
        """The state of the backups. Only the API's has their list."""
        from fleet.backups.overview import Listing, read  # noqa: PLC0415 - slow

        return self.read_backups() if self.read_backups else read(self.settings, Listing())

    def repository(self) -> str:
        """The backup repository, without credentials. Raises InvalidRequest if none is usable."""
        state = self.backups()
        if state.repository is None:
            raise InvalidRequest(state.problem) if state.problem else refusal("backup-unset")
        return state.repository

    def require_members(self) -> list[Machine]:
        if not (members := self._members()):
            raise refusal("flow-needs-cluster")
        return members

    def named(self, name: str) -> Machine:
        """Like `machine`, but in any case of letters. Raises NotFound, with similar names."""
        from clients.muster_api import chosen_machine  # noqa: PLC0415 - slow

        return chosen_machine(name, self.fleet)

    def jobs[T](self, work: Callable[[Jobs], T]) -> T:
        """Call `work` with the client for Nomad's jobs."""
        from clients.cluster.workload import on_jobs  # noqa: PLC0415 - slow

        if not (self.settings.nomad_url or self._members()):
            raise refusal("cluster-none")
        return on_jobs(self.settings, self.fleet, work)

    def job(self, name: str) -> JobState:
        """A job's state, also if it is stopped. Raises NotFound, with similar names."""
        return self.jobs(lambda jobs: jobs.find(name).state())

    def machine(self, name: str, *, member: bool = False) -> Machine:
        """The machine with this name or id. With `member`, it must belong to the cluster."""
        among = self._members() if member else self.fleet
        if member and not among:
            raise refusal("cluster-none")
        if found := next((each for each in among if name in {each.name, each.id}), None):
            return found
        names = ", ".join(each.name for each in among[:20]) or "-"
        raise refusal("member-unknown", machine=name, member=member, names=names)

    def answering(self) -> list[Machine]:
        """The members that accept an SSH login."""
        import asyncio  # noqa: PLC0415 - slow

        from clients.cluster.connection import present  # noqa: PLC0415

        return asyncio.run(present(self.settings, self._members()))

    def _members(self) -> list[Machine]:
        from fleet.cluster.servers import members  # noqa: PLC0415 - slow

        return members(self.fleet)


type Steps = Generator[Change, MachineActor, "MachineResult"]
type ClusterSteps = Generator[Change, ClusterActor, "MachineResult"]
type StateSteps = Generator[Change, StateActor, "MachineResult"]
type HostSteps = Generator[Change, HostActor, "MachineResult"]
AnySteps = Steps | ClusterSteps | StateSteps | HostSteps
Values = Mapping[str, Any]


@dataclass(frozen=True)
class Operation:
    """A change to machines, to the cluster or to Muster's own state.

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
    steps: Callable[..., AnySteps]
    risk: Risk = Risk.WRITE
    """A destructive change is confirmed by typing a name. So is any loss of data."""
    risk_for: Callable[[Values], Risk] | None = None
    """The risk of one request, from its exact arguments, which include `Change.pins`."""
    challenge: Callable[[Values], str | None] = lambda exact: exact.get("machine")
    """The name to type. Without one, it is the command's first word."""
    is_harmless: bool = False
    """It is also reversible, so an operator's own click or command needs no confirmation."""
    asks: bool | Callable[[Values], bool] | None = None
    """Whether its command asks even without a loss. By default, one that `selects` does."""
    by_hand: bool = False
    """No model, MCP client or plan may ask for it."""
    flow: Mapping[str, str] | None = None
    """Its action is the flow of its name in prefect.yaml. This maps that flow's parameters to its
    own, or to `accept` and `requested_by`. Its function only looks, and returns the `Change`."""
    only_reads_job: bool = False
    """It leaves the job or volume that it names as it is, so no other change outdates it."""
    has_adapter: bool = False
    """Its command, form and sentences are written by hand, so none are generated."""
    can_wait: bool = True
    """It can be scheduled, or be a plan's step. Off by default with `flow` or `in_process`."""
    disturbs: Callable[[Values], Disturbance] = lambda _: Disturbance()
    """What it is expected to disturb, without a look at a machine."""
    heading: Callable[[Values], Sequence[Text]] = lambda _: ()
    """Lines of the preview that come before those of the machines."""
    check: Callable[[Values, Sequence[Machine]], None] = lambda *_: None
    """Raises `refusal` if the request conflicts with any machine, selected or not."""
    erases: Callable[[Values], bool] | None = None
    """Whether it erases a disk. Such a request is for one machine that answers, and for now. Its
    approval passes `Change.seen` on to the internal parameter `seen`."""
    sets: str = ""
    """What it sets, such as "service {service}". A run that was due later supersedes it there."""
    stage: Callable[[Settings, Values], None] = lambda *_: None
    """Puts what its flow needs into the home, after the confirmation."""
    inverse: str = ""
    """The tool that undoes it. A result that changed something has the arguments in `undo`."""
    enables: tuple[str, ...] = ()
    """Patterns of the commands that it can make possible, as an earlier step of a plan."""
    needs: tuple[Literal["restic", "gpg", "compiler"], ...] = ()
    """The programs that it runs on Muster's own host (clients/host_programs.py). Its preview says
    how a missing one gets there, and its flow installs it."""
    rolling: bool = False
    """It takes one machine at a time, and stops at the first failure."""
    button: Literal["on", "off"] | None = None
    """The page has a button for it while a machine or job is on, or off; else a menu item."""
    selects: bool = True
    """It takes a selection of machines, and `steps` runs for each."""
    in_process: bool = False
    """It changes Muster's own state, at once. Only schedules and plans take it through Prefect."""
    is_local: bool = False
    """The API's route for any change of Muster's own state refuses it."""
    needs_own_key: bool = False
    """That route accepts it only with the key in the home, which is the agent's."""
    needs_fleet: bool = True
    """If not, `State.fleet` is empty and the inventory is left alone, which is quicker."""
    needs_registry: bool = True
    """If not, its command also works while the registry is missing or cannot be opened."""
    has_tool: bool = True
    """Its tool is generated. If not, it has none, or one that first resolves a person's words."""
    title_words: Callable[[Values], Values] = lambda _: {}
    """Further variables of its title, from its arguments."""
    is_own: bool = False
    """The owner has added it to the site folder."""
    is_broken: bool = False
    """It stands for an owner's file that cannot be read, and its help says why."""

    @property
    def deployment(self) -> str:
        return f"{self.name}/{self.name}"

    @property
    def on_cluster(self) -> bool:
        """Whether `steps` runs once, on the cluster or on Muster's state."""
        return not self.selects

    @property
    def has_generated_flow(self) -> bool:
        return self.flow is None and (self.can_wait or not self.in_process)

    @property
    def has_plan_run(self) -> bool:
        """Whether the flow can run in check mode, which yields a plan and its digest.

        The real run is then bound to that digest.
        """
        return {"check", "digest"} <= set(self.flow or ())

    @property
    def basis(self) -> tuple[Parameter, ...]:
        """The parameter for the state that its preview saw, if it changes a job or a machine.

        The catalogue fills and checks it (fleet/applications/basis.py); `steps` never gets it.
        """
        return (_BASIS,) if self.job_parameter or self.pins_machines else ()

    @property
    def job_parameter(self) -> str | None:
        """The parameter that names the job or volume that it changes."""
        if self.selects or self.in_process or self.only_reads_job:
            return None
        return next((each.name for each in self.public if each.name in _JOB_PARAMETERS), None)

    @property
    def pins_machines(self) -> bool:
        """Whether it runs only on machines that have the ids and host keys that its preview saw."""
        names_one = any(each.name == "machine" for each in self.public)
        return (self.selects or names_one) and self.flow is None and not self.in_process

    @property
    def filled(self) -> tuple[Parameter, ...]:
        """The parameters that only a preview fills."""
        return (*(each for each in self.parameters if each.arg.filled), *self.basis)

    @property
    def summary(self) -> str:
        return self.help.partition("\n")[0]

    @property
    def public(self) -> tuple[Parameter, ...]:
        """The parameters that commands, tools and forms have."""
        return tuple(each for each in self.parameters if not each.arg.internal)


def operation(
    command: str, *, name: str = "", tool: str = "", **more: Any
) -> Callable[[Callable[..., AnySteps | Change]], Operation]:
    """Declare a function as an operation; `more` are fields of `Operation`.

    Its first parameter is its target: a machine's `Shell`, the `Cluster`, Muster's `Host` or
    `State`, or a machine's `Record` in it. Its docstring is the help. The deployment and the tool
    are named after it, unless `name` or `tool` say otherwise.
    """

    def declare(steps: Callable[..., Any]) -> Operation:
        target = next(iter(inspect.signature(steps).parameters.values())).annotation
        in_process, has_flow = target in {Host, State, Record}, "flow" in more
        more.setdefault("can_wait", not (in_process or has_flow))

        @wraps(steps)
        def only_look(*given: Any, **values: Any) -> Any:
            yield steps(*given, **values)

        return Operation(
            name=name or steps.__name__.replace("_", "-"),
            command=command,
            tool=tool or steps.__name__,
            help=inspect.cleandoc(steps.__doc__ or ""),
            parameters=parameters_of(steps),
            steps=only_look if has_flow else steps,
            selects=target not in {Cluster, Host, State},
            in_process=in_process,
            **more,
        )

    return declare


def finish[T](steps: Generator[Change, T, MachineResult], actor: T) -> MachineResult:
    """Resume an operation that has yielded its change, so that it acts."""
    try:
        steps.send(actor)
    except StopIteration as end:
        return end.value
    raise TypeError("an operation yields once")


def refusal(key: str, /, **values: object) -> MusterError:
    """The error for a request that cannot work, from the messages `key` and `key-remedy`."""
    return localized(InvalidRequest, key, **values)
