"""Lead an operator's browser into an application that is closed to the household."""

from fastapi import APIRouter, Request
from fastapi.responses import RedirectResponse

from agent_app.web.api.application_access import Remote
from agent_app.web.api.audit import audited
from agent_app.web.context import Requester
from clients.ssh.application_files import deployed
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from fleet.applications.compose import addresses
from fleet.applications.store.notes import notes_of
from fleet.base.messages import translations

router = APIRouter(tags=["cluster"])


@router.get("/api/application-entrance", response_class=RedirectResponse, status_code=303)
def enter_application(remote: Remote, who: Requester, request: Request) -> RedirectResponse:
    """Redirect to an application's first page, with the key that a closed one asks for. Audited."""
    settings, name = remote.settings, remote.volume.name
    url = addresses.url(name, settings.domain)
    notes = notes_of(deployed(settings, name).file, settings.domain, "en", reveal=True)
    with audited(request, who, "enter_application", translations("gate-audit", job=name)):
        entrance = Runner(Shell(settings, remote.machine)).entrance(remote.volume.path)
    page = notes.url.removeprefix(url).removeprefix("/")
    return RedirectResponse(f"{url}{entrance}/{page}", 303, {"Cache-Control": "no-store"})
