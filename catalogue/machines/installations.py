"""What a PC may do at its next boot from the network or the stick."""
# ruff: noqa: PLC0415 - the registry is slow to import

from datetime import UTC, datetime
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any, Literal

from catalogue.operation import Change, Risk, StateSteps, Values, refusal
from catalogue.own_state import LINE, LINES, Reference, adapted, line, machine_of, rehearse, written
from catalogue.parameters import FILLED_IN, Arg, Pinned
from catalogue.state import State, StateActor
from fleet.base.messages import Text, Worded

if TYPE_CHECKING:
    from sqlalchemy.orm import Session

    from fleet.machines.records import DiskSelector, Machine

NewName = Annotated[str | None, line("Its new name.")]
_PCS = {"type": "array", "minItems": 1, "maxItems": 200, "items": {"properties": {"machine": LINE}}}
_NAMES = Arg(FILLED_IN, internal=True, filled=True, schema=LINES)


def disk_arguments(disk: DiskSelector, *, wipe: bool) -> dict[str, str]:
    """The arguments of `approve_install` for this disk. Raises InvalidRequest without `wipe`."""
    if not wipe:
        raise refusal("state-wipe-unconfirmed", disk=disk.words)
    return {"disk": disk.value or disk.by, "disk_by": disk.by}


@adapted("machine approve", risk=Risk.DESTRUCTIVE, needs_fleet=True)
def approve_install(
    state: State,
    machine: Reference,
    *,
    disk: Annotated[str, line("The serial number or id of the disk to erase.")],
    disk_by: Annotated[Literal["serial", "id", "smallest"], Arg("How the disk is named.")],
    name: NewName = None,
    disks_seen: Annotated[str | None, line("The fingerprint of the disks that were shown.")] = None,
    machine_id: Pinned = "",
) -> StateSteps:
    """Let a PC erase one disk and install Debian on it."""
    from catalogue.machines.previews.leaving import reinstallation
    from fleet.machines.install_plans import install_plan
    from fleet.machines.installation.disk_choice import fingerprint
    from fleet.machines.records import DiskSelector
    from fleet.machines.registry import approval, installs
    from fleet.machines.registry.waiting import is_waiting

    found, settings = machine_of(state, machine, machine_id), state.settings
    selector = _valid(DiskSelector, {"by": disk_by, "value": "" if disk_by == "smallest" else disk})
    with state.registry.read() as session:
        facts = installs.inspection_of(session, found.id)
    minutes = None if is_waiting(found, datetime.now(UTC)) else settings.grant_life // 60
    change = Change(
        Worded(partial(install_plan, found, selector, facts, minutes, name)),
        reinstallation(settings, found),
        pins={"disks_seen": fingerprint(facts)} if facts else {},
    )
    approve = partial(approval.approve_install, name=name, disks_seen=disks_seen)
    return written(
        state,
        change,
        lambda session, actor: approve(
            session, settings, found.id, selector, by=actor.requested_by
        ),
        found,
    )


def _names(given: Values) -> list[str]:
    return given.get("machines") or [each["machine"] for each in given["pcs"]]


@adapted(
    "machine approve --waiting",
    risk=Risk.DESTRUCTIVE,
    asks=True,
    needs_fleet=True,
    challenge=lambda given: f"{len(given['pcs'])} PCs" if given["pcs"][1:] else _names(given)[0],
    title_words=lambda given: {"count": len(given["pcs"]), "machines": _names(given)[0]},
)
def approve_installs(
    state: State,
    pcs: Annotated[list[Any], Arg("As for POST /api/v1/new-pcs/approve.", schema=_PCS)],
    machines: Annotated[list[str] | None, _NAMES] = None,  # noqa: ARG001 - for the title
) -> StateSteps:
    """Let several new PCs erase one disk each and install Debian: all of them, or none."""
    from catalogue.machines.previews.leaving import reinstallation
    from fleet.machines.install_plans import installs_plan
    from fleet.machines.installation.disk_choice import InstallRequest
    from fleet.machines.registry import approval

    requests, settings = [_valid(InstallRequest, each) for each in pcs], state.settings
    chosen = rehearse(state, lambda session, _: approval.chosen_disks(session, settings, requests))
    found = [pc.machine for pc, _, _ in chosen]

    def write(session: Session, actor: StateActor) -> list[Machine]:
        return approval.approve_installs(session, settings, requests, by=actor.requested_by)

    change = Change(
        Worded(partial(installs_plan, chosen, settings.grant_life // 60)),
        pins={"machines": [each.name for each in found]},
        others={each.name: reinstallation(settings, each) for each in found},
    )
    return written(state, change, write)


@adapted("machine approve (only in the API)", needs_fleet=True)
def approve_enrolment(
    state: State, machine: Reference, name: NewName = None, machine_id: Pinned = ""
) -> StateSteps:
    """Approve a machine for enrolment, without permission to write to any disk."""
    from fleet.machines.registry import approval

    found = machine_of(state, machine, machine_id)
    return written(
        state,
        Change(Text("state-plan-enrol")),
        lambda session, _: approval.approve(session, found.id, name=name),
        found,
    )


@adapted("machine inspect")
def inspect_machine(state: State, machine: Reference, machine_id: Pinned = "") -> StateSteps:
    """Let a PC's next network boot report its hardware. Nothing is written to its disks."""
    from fleet.machines.install_plans import inspection_plan
    from fleet.machines.registry.approval import approve_inspection

    found, settings = machine_of(state, machine, machine_id), state.settings
    return written(
        state,
        Change(Worded(partial(inspection_plan, found, settings.grant_life // 60))),
        lambda session, actor: approve_inspection(
            session, settings, found.id, by=actor.requested_by
        ),
        found,
    )


@adapted("machine revoke")
def revoke_grants(state: State, machine: Reference, machine_id: Pinned = "") -> StateSteps:
    """Revoke a PC's approval to install or inspect."""
    from fleet.machines.registry import grants

    found = machine_of(state, machine, machine_id)
    return written(
        state,
        Change(Text("state-plan-revoke")),
        lambda session, actor: grants.revoke(
            session, found.id, now=actor.now, by=actor.requested_by
        ),
        found,
    )


# Local, because an option such as init= runs any program as root.
@adapted("machine kernel-options", is_local=True, needs_fleet=True)
def set_kernel_options(
    state: State,
    machine: Reference,
    options: Annotated[list[str], Arg("All its options, or none.", schema=LINES)],
    machine_id: Pinned = "",
) -> StateSteps:
    """Replace a PC's kernel options, for the installer and the installed system."""
    from fleet.machines.installation import kernel_options
    from fleet.machines.registry import variables

    new, found = list(kernel_options.checked(options)), machine_of(state, machine, machine_id)
    if found.booted_at is None or found.careful:
        raise refusal("kernel-options-not-ours", machine=found.name)
    old = kernel_options.of(found)
    return written(
        state,
        Change(Text("kernel-options-plan", old=" ".join(old) or "-", new=" ".join(new) or "-")),
        lambda session, _: variables.remember(session, found.id, kernel_options.VARIABLE, new),
        found,
    )


def _valid(model: Any, given: object) -> Any:
    try:
        return model.model_validate(given)
    except ValueError:
        raise refusal("state-disk-invalid") from None
