"""GET /first-boot/install.sh: the script that makes a Debian machine call home."""

from fastapi import APIRouter
from starlette.responses import Response

from netboot.first_boot.installer import INSTALL_PATH, installer
from netboot.problems import documented
from netboot.services import Use

router = APIRouter(tags=["machines"])

MEDIA_TYPE = "text/x-shellscript; charset=utf-8"


@router.get(
    INSTALL_PATH,
    response_class=Response,
    responses=documented(408, 413, 429, 500, 503)
    | {200: {"content": {"text/x-shellscript": {"schema": {"type": "string"}}}}},
)
def show_install_script(services: Use) -> Response:
    """The installer script; pipe it into `MUSTER_TOKEN=... sh` as root. It holds no secret."""
    return Response(installer(services.settings), media_type=MEDIA_TYPE)
