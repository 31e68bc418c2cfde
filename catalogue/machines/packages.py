"""Debian packages on machines."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, Annotated

from catalogue.disturbance import Disturbance
from catalogue.operation import Change, Steps, Values, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.machines.operations import apt, units
from standalone.base.errors import ConfigurationFailed, MirrorUnreachable
from standalone.base.remote_text import sanitize

if TYPE_CHECKING:
    from catalogue.actors import MachineActor

_PACKAGES = Arg(
    "Debian packages.",
    example="htop",
    pattern=apt.PACKAGE,
    rule="Write NAME or NAME:ARCHITECTURE, without patterns. An installation also takes "
    "NAME=VERSION and NAME/RELEASE.",
    most=200,
    clean=apt.package_named,
    joined_as="package",
)
Packages = Annotated[list[str], _PACKAGES]
Wanted = Annotated[list[str], replace(_PACKAGES, pattern=apt.WANTED)]
Reboot = Annotated[bool, Arg("Reboot where an update needs it.")]

_SECONDS = 300.0
_SHOWN = 6


@operation(
    "package install",
    tool="install_package",
    sets="package {packages}",
    button="on",
    inverse="remove_package",
    enables=("service *", "machine timezone"),
)
def install_packages(shell: Shell, packages: Wanted) -> Steps:
    """Install Debian packages. They are restored if a machine is reinstalled."""
    names = [apt.without_version(each) for each in packages]
    for name in {each.partition(":")[0] for each in {*names} - {*packages}} & {"consul", "nomad"}:
        raise refusal("package-of-cluster", package=name)
    plan = _plan(shell, apt.planned_install(*packages))
    # A package may be newer than the lists. Removals are checked against the lists that apply.
    if plan.unknown or plan.error or (plan.removes and not shell.is_preview):
        failure = _refresh(shell, may_fail=not plan.unknown or bool(plan.selected))
        plan = _plan(shell, apt.planned_install(*packages))
        if failure and plan.unknown and not plan.virtual:
            where = {"package": plan.unknown[0], "machine": shell.machine.name}
            raise refusal("package-unknown-so-far", reason=failure, **where)
    packages, plan = _resolved(shell, apt.planned_install, packages, plan)
    names = [apt.without_version(each) for each in packages]
    _require_possible(shell, plan)
    actor = yield Change(plan_text(plan), Disturbance(removes=plan.removes))
    command = apt.install(*packages, may_remove=bool(plan.removes))
    done = _apt(actor, "install", command, retry=actor.is_expected_up)
    _verify(shell, [name for name in names if not done.state(name).works])
    _forget(actor, plan.removes)
    actor.run.records.remember_packages(actor.machine.id, names)
    was_there = all(plan.state(name) == done.state(name) for name in names)
    new = [name for name in names if not plan.state(name).is_present]
    notes = {"removed": ", ".join(plan.removes)} if plan.removes else {}
    return actor.result(
        "already-installed" if was_there and not done.changes else "installed",
        detail=", ".join(packages),
        count=len(packages),
        notes=notes | _failing(shell, plan.installs),
        undo={"package": ",".join(new)} if new else None,
    )


@operation(
    "package remove",
    tool="remove_package",
    button="on",
    disturbs=lambda values: Disturbance(removes=tuple(values["packages"])),
    sets="package {packages}",
    inverse="install_package",
)
def remove_packages(shell: Shell, packages: Packages) -> Steps:
    """Remove Debian packages, and those that depend on them."""
    plan = _plan(shell, apt.planned_removal(*packages))
    real, plan = _resolved(shell, apt.planned_removal, packages, plan)
    # A remembered package can be forgotten although no source has it any more.
    unknown = tuple(name for name in plan.unknown if name not in shell.machine.packages)
    _require_possible(shell, replace(plan, unknown=unknown))
    actor = yield Change(plan_text(plan), Disturbance(removes=plan.removes))
    if plan.removes:
        command = apt.remove(*plan.removes)
        done = _apt(actor, "remove", command, retry=actor.is_expected_up)
        _verify(shell, [name for name in plan.removes if done.state(name).is_present])
    _forget(actor, [*packages, *real, *plan.removes])
    if not plan.removes:
        return actor.result("not-installed", detail=", ".join(packages))
    undo = {"package": ",".join(plan.removes)}
    return actor.result(
        "removed", detail=", ".join(plan.removes), count=len(plan.removes), undo=undo
    )


def _of_an_update(values: Values) -> Disturbance:
    outage = "reboot" if values["reboot"] else None
    return Disturbance(outage, restarts=("consul", "nomad"), drains=True)


@operation(
    "machine update",
    tool="update_machine",
    disturbs=_of_an_update,
    rolling=True,
    button="on",
    enables=("service *",),
)
def update_machines(shell: Shell, reboot: Reboot = False) -> Steps:
    """Install all updates, one machine at a time."""

    def needs_reboot() -> bool:
        return shell.run(apt.IS_REBOOT_REQUIRED).exit_code == 0

    failure = "" if shell.is_preview else _refresh(shell, may_fail=False)
    plan = _plan(shell, apt.planned_upgrade())
    _require_possible(shell, plan)
    # The preview's lists may be old, so it cannot rule out an update.
    has_work = shell.is_preview or bool(plan.installs) or (reboot and needs_reboot())
    actor = yield Change(plan_text(plan), None if has_work else Disturbance())
    count = 0
    if has_work or actor.was_interrupted:
        with actor.out_of_service():
            count = _apt(actor, "upgrade", apt.upgrade(), retry=True).changes
            if reboot and not actor.is_control_node and needs_reboot():
                actor.reboot()
    kept = apt.kept_back_in(shell.output(apt.KEPT_BACK, seconds=_SECONDS))
    notes = {f"kept-{reason}": ", ".join(names) for reason, names in kept.items()}
    notes |= {"source-failed": failure} if failure else {}
    state = "reboot-required" if needs_reboot() else "rebooted" if actor.has_rebooted else ""
    if state == "reboot-required" and reboot and actor.is_control_node:
        return actor.reboot_control_node().model_copy(update={"notes": notes})
    failing = _failing(shell, plan.installs)
    if notes:
        notes |= {state: ""} if state else {}
        return actor.result(
            "updated-partly" if kept else "updated-from-some", count=count, notes=notes | failing
        )
    return actor.result(f"updated-{state}" if state else "updated", count=count, notes=failing)


def plan_text(plan: apt.Report) -> Text:
    """A summary of apt's simulation. Removals are listed in full. Pure."""
    shown = ", ".join(plan.installs[:_SHOWN]) + (", …" if plan.installs[_SHOWN:] else "")
    adds = Text("package-plan-install", count=len(plan.installs), names=sanitize(shown, 300))
    gone = sanitize(", ".join(plan.removes), 2_000)
    removes = Text("package-plan-remove", count=len(plan.removes), names=gone)
    text = adds if plan.installs else removes if plan.removes else Text("package-plan-nothing")
    if plan.installs and plan.removes:
        text = Text("package-plan-both", adds=adds, removes=removes)
    if plan.selected:
        virtual, real = (
            sanitize(", ".join(x), 300) for x in (plan.selected, plan.selected.values())
        )
        return Text("package-plan-provider", virtual=virtual, real=real, plan=text)
    return text


def _plan(shell: Shell, command: Sequence[str]) -> apt.Report:
    done = shell.run(command, seconds=_SECONDS)
    # apt lists the packages last, so a cut simulation would look like "nothing to do".
    if done.cut:
        raise ConfigurationFailed("apt's simulation is too long to check.")
    return apt.report_in(f"{done.stdout}\n{done.stderr}")


def _resolved(
    shell: Shell, planned: Callable[..., list[str]], packages: list[str], plan: apt.Report
) -> tuple[list[str], apt.Report]:
    """The packages and their plan, with providers for virtual ones, which dpkg does not know."""
    if not plan.selected:
        return packages, plan
    real = list(dict.fromkeys(map(plan.resolved, packages)))
    return real, replace(_plan(shell, planned(*real)), selected=plan.selected)


def _require_possible(shell: Shell, plan: apt.Report) -> None:
    machine = shell.machine.name
    # A mistyped name comes first: with one, apt was not asked to choose providers.
    for name in sorted(plan.unknown, key=lambda name: name in plan.virtual):
        key = "package-virtual" if name in plan.virtual else "package-unknown"
        raise refusal(key, package=name, machine=machine, providers=plan.virtual.get(name, ""))
    if plan.error:
        raise refusal("package-plan-fails", machine=machine, reason=plan.error)


def _refresh(shell: Shell, *, may_fail: bool) -> str:
    """Fetch the lists; return why some sources failed. With `may_fail`, all may be unreachable."""
    done = shell.run(apt.refresh(), seconds=shell.settings.run_timeout)
    if not done.exit_code:
        return ""
    error = apt.error_in(f"{done.stdout}\n{done.stderr}")
    if apt.has_working_source(done.stdout) or (may_fail and isinstance(error, MirrorUnreachable)):
        return error.detail
    raise error


def _forget(actor: MachineActor, removed: Sequence[str]) -> None:
    """apt names a package without the machine's own architecture, also if it was given."""
    given = [name for name in actor.machine.packages if name.partition(":")[0] in removed]
    actor.run.records.forget_packages(actor.machine.id, [*removed, *given])


def _apt(actor: MachineActor, step: str, command: Sequence[str], *, retry: bool) -> apt.Report:
    def run() -> apt.Report:
        done = actor.shell.run(command, seconds=actor.shell.settings.run_timeout)
        if done.exit_code:
            raise apt.error_in(f"{done.stdout}\n{done.stderr}")
        return apt.report_in(done.stdout)

    return actor.step(step, run, retry=retry, finishes=True)


def _failing(shell: Shell, packages: Sequence[str]) -> dict[str, str]:
    """A note about their failing services. It is no failure: many need a configuration first."""
    names = shell.run(units.failing(*packages)).stdout.split() if packages else []
    return {"units-failing": sanitize(", ".join(names), 300)} if names else {}


def _verify(shell: Shell, wrong: Sequence[str]) -> None:
    if wrong:
        raise ConfigurationFailed(
            f"apt reported success, but dpkg does not confirm it for {', '.join(wrong)}.",
            remedy=f"See: muster exec --on {shell.machine.name} -- dpkg --audit",
        )
