"""The doctor's routes: why a PC did not boot, and the support bundle."""

from typing import Annotated

from fastapi import APIRouter, Path, Query
from fastapi.responses import PlainTextResponse
from pydantic import BaseModel

from netboot.access import ForOperators
from netboot.bundle.collect import collect
from netboot.doctor.observations import Finding
from netboot.doctor.observe import observe, observe_host
from netboot.doctor.rules import diagnose
from netboot.problems import documented
from netboot.services import Use

router = APIRouter(tags=["machines"], dependencies=[ForOperators])

# A name, an id, or a MAC with colons.
_REFERENCE = r"^[a-zA-Z0-9][a-zA-Z0-9:-]{0,62}$"


class Diagnosis(BaseModel):
    """`findings` lists this host's problems first, and the PC's boot failure cause last."""

    machine: str
    findings: list[Finding]


@router.get(
    "/api/v1/machines/{machine}/diagnosis", responses=documented(401, 404, 408, 413, 422, 429, 500)
)
def diagnose_machine(
    machine: Annotated[
        str,
        Path(
            pattern=_REFERENCE,
            description="A machine's id, its name, or the MAC of a PC that is not registered.",
            examples=["52:54:00:12:34:56"],
        ),
    ],
    services: Use,
) -> Diagnosis:
    """Why this PC did not boot or is not ready yet, and what to do about it."""
    host = observe_host(services.settings, services.registry)
    case = observe(services.settings, services.registry, machine, host=host)
    return Diagnosis(machine=case.who, findings=diagnose(case))


@router.get(
    "/api/v1/support-bundle",
    response_class=PlainTextResponse,
    responses=documented(401, 404, 408, 413, 422, 429, 500),
)
def show_support_bundle(
    services: Use,
    machine: Annotated[
        str | None,
        Query(pattern=_REFERENCE, description="The id, name or MAC of a PC to include."),
    ] = None,
) -> str:
    """A pseudonymised text to attach to a bug or hardware report."""
    return collect(lambda: services.settings, machine, lambda _: services.started_at)
