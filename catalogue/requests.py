"""A request for an operation, from any entrance: its check, preview, title and flow parameters."""

import os
from collections.abc import Callable, Collection, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import closing
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from typing import TYPE_CHECKING, Any

from catalogue import guard
from catalogue.confirmation import consents
from catalogue.operation import Change, Cluster, Operation, Values, refusal
from catalogue.parameters import as_arguments, values_in
from catalogue.situation import observe, room_notes, standby_notes
from catalogue.state import Host, Record, State
from clients.prefect.client import AsyncPrefect, Prefect
from clients.prefect.failures import PREVIEW, WATCHED
from clients.prefect.responses import machine_tags
from clients.ssh.shell import Shell
from fleet.applications import basis
from fleet.base.messages import LANGUAGES, Detail, Text, has_message, join_and, translate
from fleet.base.schedules import describe_when, dump_when, load_when, next_run, parse_when
from fleet.home import active
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.selection import select
from standalone.base.errors import InvalidRequest, MusterError, Unreachable
from standalone.base.remote_text import sanitize, show_command

if TYPE_CHECKING:
    from fleet.backups.overview import BackupOverview
    from fleet.machines.registry.database import Registry

Arguments = Mapping[str, Any]
"""A tool's arguments. Commands and forms use them too."""

_MOST_DETAILED = 40
_AT_ONCE = 20
_LOOK_SECONDS = 40.0
_LONGEST_NAMES = 80


@dataclass(frozen=True)
class Request:
    """A request that can work. `exact` are the arguments that the policy sees and the owner
    approves: they name the machines with their ids, and the kinds of loss that are accepted.
    """

    exact: dict[str, Any]
    losses: Sequence[guard.Loss]
    lines: Sequence[Text] = ()
    is_needed: bool = True
    values: Values = field(default_factory=dict, repr=False)
    """The values of all parameters. Internal ones may be secret, and never leave this process."""

    @property
    def to_accept(self) -> list[guard.Loss]:
        """The losses that an approval accepts. One of a schedule accepts no passing loss."""
        return [each for each in self.losses if not (each.is_passing and "when" in self.exact)]

    @property
    def kinds(self) -> list[str]:
        """Those losses as `accept` names them."""
        return sorted({consent for each in self.to_accept for consent in each.consents})

    def warnings(self, language: str = "en") -> list[str]:
        return [loss.text.to(language) for loss in self.losses]

    def preview(self, language: str = "en") -> str:
        return "\n".join([*self.warnings(language), *(line.to(language) for line in self.lines)])


def selected(given: Arguments, known: Sequence[Machine]) -> list[Machine]:
    """The selected machines. Raises InvalidRequest if a machine's name was reassigned."""
    chosen = select(given["machine"], known, given.get("exclude", ""))
    if given.get("machine_id") not in {None, "", ",".join(machine.id for machine in chosen)}:
        raise refusal("operation-name-reused", machines=given["machine"][:200])
    return chosen


def examine(
    settings: Settings,
    known: Sequence[Machine],
    operation: Operation,
    given: Arguments,
    changed_before: Collection[str] = (),
    *,
    registry: Registry | None = None,
    backups: Callable[[], BackupOverview] | None = None,
) -> Request:
    """Look at the machines and ask the guard. Raises MusterError for a request that cannot work.

    A caller's own `force` and `accept` are ignored. `changed_before` names the machines where
    earlier steps of a plan may enable it, and the cluster as "". What cannot work there yet is left
    to the flow's own look. An operation on the `State` needs the `registry`. Call it from a thread.
    """
    if not operation.is_local:
        active.require_active(settings)
    values = values_in(operation.parameters, given)
    operation.check(values, known)
    exact, lines = as_arguments(operation.parameters, values), list[Text]()
    if _is_for_later(operation, given):
        when = parse_when(given["when"], datetime.now(settings.zone))
        exact["when"], first = dump_when(when), next_run(when, datetime.now(settings.zone))
        lines.append(Text("schedule-preview", first=f"{first:%F %H:%M}", zone=settings.zone.key))
    lines += [*_of_programs(settings, operation), *operation.heading(values)]
    expected, is_needed = operation.disturbs(values), True
    if operation.on_cluster:
        target: Cluster | Host = Cluster(settings, list(known), backups)
        if operation.in_process:
            target = State(settings, list(known), registry) if registry else Host(settings)
        look = partial(_change, operation, target, values, is_early="" in changed_before)
        change, pinned = _with_job_pinned(settings, operation, values, look)
        disturbances, is_needed = change.disturbances(expected), change.is_needed
        pins = _declared(operation, change.pins)
        exact, values = exact | pins, values | pins
        lines.append(change.preview)
        chosen = _named(values.get("machine"), known)
    else:
        chosen, pinned = selected(given, known), []
        exact["machine"] = ",".join(machine.name for machine in chosen)
        exact["machine_id"] = ",".join(machine.id for machine in chosen)
        changes = _look(settings, chosen[:_MOST_DETAILED], operation, values, changed_before)
        if operation.erases and operation.erases(values):
            exact["seen"] = _seen(changes, is_scheduled="when" in exact)
        disturbances = dict.fromkeys((each.name for each in chosen), expected)
        disturbances |= {name: each.disturbs for name, each in changes.items() if each.disturbs}
        lines += [Text("preview-rolling")] if operation.rolling and chosen[1:] else []
        lines += [Text("preview-line", machine=n, change=c.preview) for n, c in changes.items()]
        if rest := chosen[_MOST_DETAILED:]:
            lines.append(Text("preview-rest", machines=", ".join(each.name for each in rest)))
    pinned += map(basis.of_machine, chosen if operation.pins_machines else ())
    if pinned and "when" not in exact:  # a schedule is meant for whatever state it will find
        exact["basis"] = ",".join(pinned)
    lines += room_notes(settings, known, disturbances)
    lines += standby_notes(settings, known, disturbances)
    request = Request(exact, assess(settings, known, disturbances).losses, lines, is_needed, values)
    if request.kinds:
        exact |= {"force": True, "accept": ",".join(request.kinds)}
    if "when" in exact and any(loss.is_passing for loss in request.losses):
        lines.insert(0, Text("preview-not-forced"))
    return request


def assess(
    settings: Settings, known: Sequence[Machine], changes: guard.Disturbances, own_run: str = ""
) -> Request:
    """Ask the guard for a preview. Raises InvalidRequest for a loss that nobody may accept."""
    losses = guard.losses(changes, observe(settings, known, changes, own_run))
    guard.enforce(losses)
    return Request({}, losses)


def _of_programs(settings: Settings, operation: Operation) -> list[Text]:
    # An agent without the registry is on another computer, whose programs do not matter.
    is_host = settings.database_url or os.path.exists(settings.home / "registry.db")
    if not (operation.needs and is_host):
        return []
    from clients import host_programs  # noqa: PLC0415 - slow

    return host_programs.notes(settings, operation.needs)


def _declared(operation: Operation, pins: Values) -> dict[str, Any]:
    """Return the pins, or raise TypeError if one is not a declared parameter.

    The command line would ignore such a pin, and every other entrance would refuse it.
    """
    known = {each.name for each in (*operation.public, *operation.filled)}
    if unknown := sorted(pins.keys() - known):
        raise TypeError(f"The preview of {operation.name} pins undeclared parameters: {unknown}")
    return dict(pins)


def _is_for_later(operation: Operation, given: Arguments) -> bool:
    is_later = given.get("when", "now").strip().lower() not in {"", "now"}
    if is_later and not operation.can_wait:
        raise refusal("change-only-now")
    return is_later


def _seen(changes: Mapping[str, Change], *, is_scheduled: bool) -> str:
    if is_scheduled or len(changes) != 1:
        raise refusal("erasing-one-now")
    [(machine, change)] = changes.items()
    if not change.seen:
        raise refusal("erasing-unseen", machine=machine, reason=change.preview)
    return change.seen


def _change(operation: Operation, on: object, values: Values, *, is_early: bool) -> Change:
    try:
        with closing(operation.steps(on, **values)) as steps:
            return next(steps)
    except InvalidRequest as error:
        if not is_early:
            raise
        return Change(Text("plan-preview-not-yet", reason=Detail(error)))


def _with_job_pinned(
    settings: Settings, operation: Operation, values: Values, look: Callable[[], Change]
) -> tuple[Change, list[str]]:
    """Run the preview, and return its change with the job's basis.

    The basis is read first, so that a change during the preview also outdates it.
    """
    if not operation.job_parameter:
        return look(), []
    before, change = basis.Bases(settings), look()
    job = values[operation.job_parameter] if change.job is None else change.job
    is_pinned = job and (before.of(job) != basis.UNKNOWN or change.may_create)
    return change, [before.of(job)] if is_pinned else []


def _named(reference: object, known: Sequence[Machine]) -> list[Machine]:
    return [each for each in known if str(reference).lower() in {each.name.lower(), each.id}]


def _look(
    settings: Settings,
    machines: Sequence[Machine],
    operation: Operation,
    values: Values,
    changed_before: Collection[str],
) -> dict[str, Change]:
    """The change on each machine. One that cannot be asked is left to the flow's own look."""
    if operation.in_process:
        return {m.name: _change(operation, Record(m), values, is_early=False) for m in machines}

    def look(machine: Machine) -> Change:
        shell = Shell(settings, machine, is_preview=True)
        try:
            return _change(operation, shell, values, is_early=machine.name in changed_before)
        except InvalidRequest:
            raise
        except MusterError as error:
            if shell.is_skipped:
                status = Text(f"health-status-{machine.health.status}")
                return Change(Text("preview-down", status=status))
            if isinstance(error, Unreachable):
                return Change(Text("preview-unchecked", reason=Text("preview-no-answer")))
            return Change(Text("preview-unchecked", reason=Detail(error)))

    pool = ThreadPoolExecutor(_AT_ONCE)
    looks = {machine.name: pool.submit(look, machine) for machine in machines}
    done, _ = wait(looks.values(), _LOOK_SECONDS)
    pool.shutdown(wait=False, cancel_futures=True)
    slow = Change(Text("preview-unchecked", reason=Text("preview-too-slow")))
    return {name: each.result() if each in done else slow for name, each in looks.items()}


def flow_parameters(operation: Operation, exact: Arguments, requested_by: str) -> dict[str, Any]:
    """The flow's parameters for a request's exact arguments. Pure."""
    parameters = values_in((*operation.public, *operation.filled), exact) | acceptance(exact)
    if not parameters.get("basis"):  # a stored schedule must also suit the previous release
        parameters.pop("basis", None)
    if operation.erases:
        parameters["seen"] = exact.get("seen", "")
    if not operation.on_cluster:
        parameters["machines"] = exact["machine"].split(",")
        parameters["machine_ids"] = exact["machine_id"].split(",")
    parameters["requested_by"] = requested_by
    if operation.flow is None:
        return parameters
    named = {theirs: parameters.get(ours) for theirs, ours in operation.flow.items()}
    return {name: value for name, value in named.items() if value not in (None, "")}


def launch(
    prefect: Prefect | AsyncPrefect, deployment: str, parameters: Values, exact: Arguments, key: str
) -> Any:
    """Start a run, or with `when` schedule it; once for each key. Await it for an async client."""
    if "when" in exact:
        return prefect.create_schedule(deployment, parameters, load_when(exact["when"]), key=key)
    name = (exact.get("machine") or exact.get("limit", ""))[:200]
    is_check = parameters.get("check") is True and "machines" not in parameters
    tags = (PREVIEW,) if is_check else machine_tags(parameters.get("machines", ()))
    tags = (*tags, WATCHED) if deployment.startswith("run-command/") else tags
    return prefect.create_run(deployment, parameters, idempotency_key=key, name=name, tags=tags)


def acceptance(exact: Arguments) -> dict[str, Any]:
    """The flow's parameters that say which losses were accepted. Pure."""
    return {"force": bool(exact.get("force")), "accept": consents(exact) or None}


def arguments_of(operation: Operation, parameters: Mapping[str, Any]) -> dict[str, Any]:
    """The arguments that would ask for a run or a schedule with these parameters. Pure."""
    if operation.flow is not None:
        given = {ours: parameters.get(theirs) for theirs, ours in operation.flow.items()}
        parameters = {name: value for name, value in given.items() if value is not None}
    machines = {} if operation.on_cluster else {"machine": ",".join(parameters.get("machines", ()))}
    return as_arguments(operation.parameters, parameters) | machines


def titles(operation: Operation, given: Arguments) -> dict[str, str]:
    """The title in each language, also for arguments that were refused. Pure."""
    try:
        return {code: title(operation, given, code) for code in LANGUAGES}
    except MusterError, LookupError, TypeError, ValueError, AttributeError:
        return {"en": operation.summary}


def title(operation: Operation, exact: Arguments, language: str = "en") -> str:
    """A title such as "Install htop on lab-1 and lab-2, every day at 18:00". Pure."""
    words: dict[str, object] = {}
    for each in (x for x in operation.parameters if x.arg.filled or not x.arg.internal):
        value = exact.get(each.tool_name, "" if each.is_required else each.default)
        if each.arg.joined_as and isinstance(value, str):
            value = join_and(value.split(","), language)
        words[each.name] = show_command([*map(str, value)]) if isinstance(value, list) else value
    names = str(exact.get("machine") or exact.get("limit", "")).split(",")
    machines = subject = join_and(names, language)
    if names[1:] and len(machines) > _LONGEST_NAMES:
        # Some languages inflect "40 machines" differently after a preposition.
        machines = translate("titles-machine-count", language, count=len(names))
        subject = translate("operation-machine-count", language, count=len(names))
    key = f"operation-{operation.name}"
    if exact.get("check") is True and has_message(f"{key}-check"):
        key = f"{key}-check"
    if operation.is_own or not has_message(key):
        said = ", ".join(f"{name}: {sanitize(str(value), 60)}" for name, value in words.items())
        key = "operation-own"
        words = {"what": operation.summary.rstrip("."), "values": said or "none"}
    words |= operation.title_words(exact)
    words |= {f"has_{name}": bool(value) for name, value in words.items()}
    action = translate(key, language, **{"machines": machines, "subject": subject} | words)
    when = exact.get("when")
    return f"{action}, {describe_when(load_when(when), language)}" if when else action
