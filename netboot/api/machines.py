"""API routes for machines: add, list, show, approve, retire."""

from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Query, Request, Response
from pydantic import BaseModel, Field, StrictBool
from starlette.responses import PlainTextResponse

from catalogue.cluster import members
from catalogue.machines import installations, records
from fleet.base.frozen import example
from fleet.base.names import RFC1123_LABEL
from fleet.base.web.pages import link_next_page
from fleet.machines.ansible.inventory_groups import with_inventory_groups
from fleet.machines.careful import Setting
from fleet.machines.cluster_label import LABEL
from fleet.machines.hardware import Hardware
from fleet.machines.records import DiskSelector, Event, Grant, InstallStatus, Machine
from fleet.machines.registry import approval, events, grants, installs, machines
from fleet.machines.states import MachineState
from netboot.access import ForOperators
from netboot.api.changes import By, submit
from netboot.api.enrol import Enrolment, enrolments
from netboot.boot import log_files
from netboot.problems import documented
from netboot.services import REFERENCE, MachineReference, Use, utc_now

router = APIRouter(prefix="/api/v1/machines", tags=["machines"], dependencies=[ForOperators])

_ALWAYS = (401, 408, 413, 422, 429, 500)


After = Annotated[
    str | None,
    Query(pattern=REFERENCE, description="A machine's id or name. Only those that follow it."),
]


class NewMachine(BaseModel, extra="forbid"):
    """A machine to add. `name`: 1 to 63 characters (a-z, 0-9, inner hyphens), not reserved."""

    model_config = example(name="node-3")

    # The pattern is only documented here. fleet.base.names checks the name, with a clearer error.
    name: Annotated[
        str, Field(json_schema_extra={"pattern": f"^{RFC1123_LABEL.pattern}$", "maxLength": 63})
    ]


class MachineToAdd(NewMachine):
    """Unless `careful` is false, Muster keeps the machine's settings, except those in `allow`."""

    careful: StrictBool = True
    allow: tuple[Setting, ...] = ()


class Approval(BaseModel, extra="forbid"):
    """`disk` names the only disk that may be wiped, and requires `wipe` to be true. Without `disk`,
    no disk is written. `name` renames the machine. `force` accepts losing quorum, jobs or data.
    With `disks_seen` from the list of new PCs, it is refused if the disks have changed since.
    """

    model_config = example(disk={"by": "serial", "value": "WD-WCAV5000"}, wipe=True, name="node-3")

    disk: DiskSelector | None = None
    wipe: bool = False
    force: bool = False
    disks_seen: Annotated[str | None, Field(max_length=64)] = None
    name: Annotated[
        str | None,
        Field(json_schema_extra={"pattern": f"^{RFC1123_LABEL.pattern}$", "maxLength": 63}),
    ] = None


class Inspected(BaseModel):
    """The result of the last inspection. Both fields are null before the first one."""

    at: datetime | None
    facts: Hardware | None


@router.get("", responses=documented(404, *_ALWAYS))
def list_machines(
    request: Request,
    response: Response,
    services: Use,
    state: MachineState | None = None,
    retired: bool = False,
    label: Annotated[str | None, Query(pattern=r"^[A-Za-z0-9_.-]+(=[^\x00]*)?$")] = None,
    after: After = None,
    limit: Annotated[int | None, Query(ge=1, le=10_000)] = None,
) -> list[Machine]:
    """All machines, sorted by name. Add `retired=true` or `state=retired` to see retired ones.

    `label` selects by KEY or KEY=VALUE. With `limit`, the header `Link` leads to the next page, if
    there is one.
    """
    with services.registry.read() as session:
        found = machines.listing(
            session, retired=retired, state=state, label=label, after=after, limit=limit
        )
    if len(found) == limit:
        link_next_page(request, response, after=found[-1].id)
    return with_inventory_groups(services.settings, found)


@router.post("", status_code=201, responses=documented(400, 409, 503, *_ALWAYS))
def add_machine(body: MachineToAdd, services: Use, by: By) -> Enrolment:
    """Add a machine and create its enrolment token. The token is shown only once."""
    enrolment = enrolments(services.settings)
    return enrolment(*submit(services, by, records.add_machine, body.model_dump(mode="json")).value)


@router.get("/{machine}", responses=documented(404, *_ALWAYS))
def show_machine(machine: MachineReference, services: Use) -> Machine:
    """One machine."""
    with services.registry.read() as session:
        found = machines.get(session, machine)
    return with_inventory_groups(services.settings, [found])[0]


@router.get("/{machine}/timeline", responses=documented(404, *_ALWAYS))
def show_timeline(
    request: Request,
    response: Response,
    machine: MachineReference,
    services: Use,
    before: Annotated[
        int | None,
        Query(ge=1, le=events.LARGEST_ID, description="An event's id. Only older events."),
    ] = None,
    limit: Annotated[int, Query(ge=1, le=events.LONGEST_LIST)] = events.LONGEST_LIST,
) -> list[Event]:
    """The newest events of a machine, oldest first. The header `Link` leads to older ones."""
    with services.registry.read() as session:
        known = machines.get(session, machine)
        found = events.timeline(session, known.id, limit=limit, before=before)
    if len(found) == limit:
        link_next_page(request, response, before=found[0].id)
    return found


@router.post("/{machine}/approve", responses=documented(400, 404, 409, *_ALWAYS))
def approve_machine(
    machine: MachineReference, services: Use, by: By, body: Approval | None = None
) -> Machine:
    """Approve a machine for installation if the body names a disk, else for enrolment.

    An approval to install is valid for one network boot, within MUSTER_GRANT_LIFE.
    """
    asked = body or Approval()
    given = {"machine": machine, "name": asked.name, "disks_seen": asked.disks_seen}
    if asked.disk is None:
        return submit(services, by, installations.approve_enrolment, given).value
    given |= installations.disk_arguments(asked.disk, wipe=asked.wipe)
    return submit(services, by, installations.approve_install, given, force=asked.force).value


@router.post("/{machine}/inspect", status_code=201, responses=documented(404, 409, *_ALWAYS))
def inspect_machine(machine: MachineReference, services: Use, by: By) -> Grant:
    """Let the machine's next network boot report its hardware without writing to any disk."""
    return submit(services, by, installations.inspect_machine, {"machine": machine}).value


@router.post("/{machine}/revoke", responses=documented(404, 409, *_ALWAYS))
def revoke_grants(machine: MachineReference, services: Use, by: By) -> list[Grant]:
    """Revoke the machine's open boot grants and return them."""
    return submit(services, by, installations.revoke_grants, {"machine": machine}).value


@router.get("/{machine}/grants", responses=documented(404, *_ALWAYS))
def list_grants(
    request: Request,
    response: Response,
    machine: MachineReference,
    services: Use,
    offset: Annotated[int, Query(ge=0, le=10**9, description="Leave out so many.")] = 0,
    limit: Annotated[int, Query(ge=1, le=500)] = grants.LONGEST_LIST,
) -> list[Grant]:
    """List the machine's boot grants, newest first. The `Link` header has the next page."""
    found = approval.history(services.registry, machine, limit=limit, offset=offset)
    if len(found) == limit:
        link_next_page(request, response, offset=offset + limit)
    return found


@router.get("/{machine}/install", responses=documented(404, *_ALWAYS))
def show_install(machine: MachineReference, services: Use) -> InstallStatus:
    """Where the machine is on its way to `ready`, and what to do next."""
    return approval.status(services.registry, services.settings, machine, now=utc_now())


@router.get(
    "/{machine}/install/log",
    response_class=PlainTextResponse,
    responses=documented(404, *_ALWAYS)
    | {200: {"content": {"text/plain": {"schema": {"type": "string"}}}}},
)
def show_install_log(
    request: Request,
    machine: MachineReference,
    services: Use,
    before: Annotated[
        int | None, Query(ge=0, le=2**40, description="Only what is before this byte.")
    ] = None,
) -> PlainTextResponse:
    """The last lines of the newest installation's log, as the machine sent them.

    The `Link` header points to earlier lines.
    """
    newest = next(iter(approval.history(services.registry, machine, limit=1)), None)
    if newest is None:
        return PlainTextResponse("")
    text, start = log_files.part(services.settings, newest, before=before)
    response = PlainTextResponse(text)
    if start:
        link_next_page(request, response, before=start)
    return response


@router.get("/{machine}/inspection", responses=documented(404, *_ALWAYS))
def show_inspection(machine: MachineReference, services: Use) -> Inspected:
    """The hardware that the last inspection found, as the machine reported it."""
    with services.registry.read() as session:
        found = machines.get(session, machine)
        facts = installs.inspection_of(session, found.id)
    return Inspected(at=found.inspected_at, facts=facts)


@router.post("/{machine}/rename", responses=documented(400, 404, 409, *_ALWAYS))
def rename_machine(machine: MachineReference, body: NewMachine, services: Use, by: By) -> Machine:
    """Rename a machine that is not in the cluster. The next playbook run sets its hostname."""
    given = {"machine": machine, "name": body.name}
    return submit(services, by, records.rename_machine, given).value[1]


@router.post(
    "/{machine}/retire",
    responses=documented(404, 409, 502, 503, *_ALWAYS)
    | {202: {"model": Machine, "description": "The member is being drained."}},
)
def retire_machine(
    machine: MachineReference,
    response: Response,
    services: Use,
    by: By,
    force: bool = False,
    drain: bool = False,
) -> Machine:
    """Revoke a machine's tokens and free its name. Losing quorum, jobs or data takes `force`.

    With `drain`, a cluster member's jobs move first, as with `muster machine retire`. The answer
    is then 202, and its header `Location` leads to the audit entry, which gets the outcome.
    """
    found = show_machine(machine, services) if drain else None
    if found and LABEL in found.labels and found.state is not MachineState.RETIRED:
        submit(services, by, members.retire_machine, {"machine": found.name}, force=force)
        response.status_code = 202
        response.headers["Location"] = f"/api/v1/audit?change={by.change}"
        return found
    return submit(services, by, records.remove_machine, {"machine": machine}, force=force).value


@router.post("/{machine}/token", status_code=201, responses=documented(404, 409, 503, *_ALWAYS))
def renew_token(machine: MachineReference, services: Use, by: By) -> Enrolment:
    """Create a new enrolment token for a machine and revoke its earlier ones."""
    enrolment = enrolments(services.settings)
    return enrolment(*submit(services, by, records.renew_token, {"machine": machine}).value)
