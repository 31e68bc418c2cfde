"""A provisioning waits for a Prefect that does not take it yet; one that is refused is told of."""

import threading
from collections.abc import Callable, Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pytest

from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.records import Provisioning
from fleet.machines.registry import provisionings
from fleet.machines.registry.database import Registry
from fleet.machines.states import ProvisioningState
from netboot.dispatch.outbox import Outbox


class Refuses(BaseHTTPRequestHandler):
    """Answers every request with the server's `status`."""

    def do_GET(self) -> None:
        self.send_error(self.server.status)

    def do_POST(self) -> None:
        self.do_GET()

    def log_message(self, format: str, *args: object) -> None:  # noqa: A002 - its name there
        """Say nothing."""


class Refusing(HTTPServer):
    """A server that does nothing that is asked of it."""

    def __init__(self, status: int) -> None:
        super().__init__(("127.0.0.1", 0), Refuses)
        self.status = status


@pytest.fixture
def queued(
    request: pytest.FixtureRequest,
    serve_api: Callable[..., Any],
    make_registry: Callable[[str], Registry],
    sqlite_url: str,
    settings: Settings,
) -> Iterator[tuple[Any, Outbox, Provisioning]]:
    """An API beside a Prefect that answers with the parameter, its outbox, and a provisioning."""
    with Refusing(request.param) as server:
        thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.01})
        thread.start()
        api = serve_api(make_registry(sqlite_url), settings, prefect_port=server.server_port)
        token = api.add("node-3")["token"]
        provisioning_id = api.call_home(token, api.report("node-3")).json()["job_id"]
        orchestrator = Prefect(api.settings)
        yield (
            api,
            Outbox(api.settings, api.registry, orchestrator),
            provisioning_of(api, provisioning_id),
        )
        orchestrator.close()
        server.shutdown()
        thread.join()


def provisioning_of(api: Any, provisioning_id: str) -> Provisioning:
    with api.registry.read() as session:
        return provisionings.get(session, provisioning_id)


@pytest.mark.parametrize("queued", [401], indirect=True)
def test_a_wrong_password_for_prefect_fails_no_provisioning(
    queued: tuple[Any, Outbox, Provisioning],
) -> None:
    """The machine's call home is not lost for a setting of the control node."""
    api, outbox, provisioning = queued
    with pytest.raises(ServiceUnreachable, match="MUSTER_PREFECT_AUTH_STRING"):
        outbox.hand_over(provisioning)
    assert provisioning == provisioning_of(api, provisioning.id)


@pytest.mark.parametrize("queued", [409], indirect=True)
def test_a_provisioning_that_prefect_refuses_stands_in_todo_md(
    queued: tuple[Any, Outbox, Provisioning],
) -> None:
    """It has no run whose hooks could tell of it."""
    api, outbox, provisioning = queued
    outbox.hand_over(provisioning)
    assert ProvisioningState.FAILED is provisioning_of(api, provisioning.id).state
    [entry] = todo.read(api.settings.todo_file)
    assert (True, "node-3", provisioning.id) == (entry.open, entry.machine, entry.flow_run_id)
