"""GET /api/v1/machines/{machine}/screen: a screenshot of the machine."""

from fastapi import APIRouter
from starlette.responses import Response

from fleet.machines.registry import machines
from fleet.machines.screens import take_screenshot
from netboot.access import ForOperators
from netboot.problems import documented
from netboot.services import MachineReference, Use

router = APIRouter(tags=["machines"], dependencies=[ForOperators])

_PNG = "image/png"


@router.get(
    "/api/v1/machines/{machine}/screen",
    response_class=Response,
    responses=documented(401, 404, 408, 413, 422, 429, 500)
    | {200: {"content": {_PNG: {"schema": {"type": "string", "format": "binary"}}}}},
)
def show_screen(machine: MachineReference, services: Use) -> Response:
    """A screenshot as PNG. Only running laboratory PCs have one."""
    with services.registry.read() as session:
        found = machines.get(session, machine)
    return Response(take_screenshot(services.settings, found), media_type=_PNG)
