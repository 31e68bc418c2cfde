"""The site that the fast browser tests share: the real agent, API, Prefect server and Nomad.

The machines are invented and no worker runs. test_mission_control.py uses it first, and then each
test_page_*.py, in one process. A test that leaves it unusable is marked `last`.
"""

import json
import re
import uuid
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, closing, contextmanager
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from typing import Any

import pytest
from playwright.sync_api import Browser, Locator, Page, WebSocketRoute, expect
from sqlalchemy import update

from agent_app.web.api.cluster import Cluster
from catalogue.home.editable.editing import edit_now
from clients.prefect.client import Prefect
from clients.prefect.responses import MACHINE_TAG
from fleet.cluster.jobs import names as job_names
from fleet.cluster.status import Member
from fleet.home import todo
from fleet.home.editable.views import Edit
from fleet.home.settings import Settings
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.registry.tables import MachineRow
from tests.conftest import forget_settings, free_port, shared_server
from tests.support.agent import agent_settings
from tests.support.agent_prefect import PrefectStage, prefect_stage
from tests.support.browser import chromium
from tests.support.mission_control import (
    api_and_agent,
    deny_open_approvals,
    post,
    press,
    sign_in,
)
from tests.support.nomad import DevNomad, dev_nomad
from tests.support.sample_fleet import add_machine, add_new_pc
from tests.support.scripted_expert import ScriptedExpert

WAIT_MS = 90_000
CAUSE = "Could not get lock /var/lib/dpkg/lock-frontend"
HOSTILE = "<img/src=x/onerror=window.pwned=1>#?%"
NEW_PC = "pc-3f9a1c"
VIEWS = (
    "overview",
    "lists",
    "letters",
    "rooms",
    "machines",
    *(f"machines/attic-2/{tab}" for tab in ("health", "hardware", "timeline", "jobs", "runs")),
    *(f"machines/attic-2/{tab}" for tab in ("journal", "command", "look-up")),
    "machines/attic-2/disks",
    f"machines/{NEW_PC}",
    "new-pcs",
    "add-pc",
    "applications",
    "cluster",
    *(f"cluster/wiki{tab}" for tab in ("", "/definition", "/versions", "/events", "/usage")),
    "deploy?job=wiki",
    "models",
    "connect-app",
    "backups",
    *(f"activity/{tab}" for tab in ("runs", "schedules", "todo", "audit", "log")),
    "approvals",
    "settings/update",
    "manual",
    "manual/mission-control",
    *(
        f"settings/{tab}"
        for tab in ("general", "notifications", "limits", "backup", "memory", "snapshots", "keys")
    ),
    "settings/connections",
)


@dataclass
class Site:
    settings: Settings
    registry: Registry
    prefect: PrefectStage
    nomad: DevNomad
    failed_run: str = ""

    @contextmanager
    def joined(self, machine: str) -> Iterator[None]:
        """Give an invented machine an address and a host key, without which tools refuse it."""
        change = update(MachineRow).filter_by(name=machine)
        with self.registry.write() as session:
            session.execute(change.values(address="127.0.0.1", ssh_host_keys=["ssh-ed25519 AAAA"]))
        try:
            yield
        finally:
            with self.registry.write() as session:
                session.execute(change.values(address=None, ssh_host_keys=[]))

    def add_run(self, flow: str, state: str, cause: str = "", **parameters: Any) -> str:
        """A run in the state that a worker would leave."""
        machine = parameters.get("machine", "")
        with closing(Prefect(self.settings)) as client:
            tags = [f"{MACHINE_TAG}{machine}"] if machine else []
            run = client.create_run(
                f"{flow}/{flow}", parameters, idempotency_key=uuid.uuid4().hex, name="", tags=tags
            ).id
        self.prefect.set_state(run, state, cause)
        if cause:
            self.prefect.log(
                run, "TASK [common : Install packages]", f"fatal: [{machine}]: {cause}"
            )
            link = self.settings.flow_run_url(run)
            entry = todo.Entry(
                datetime.now(UTC), flow, machine, "playbook", cause, run, 1, link, ""
            )
            todo.update(self.settings.todo_file, [entry])
        return run


def populate(site: Site) -> None:
    settings = site.settings
    with site.registry.write() as session:
        for name in "attic-1", "attic-2", "attic-3", "classroom-1", "office-1":
            add_machine(session, settings, name)
        add_machine(session, settings, "classroom-2", disk_percent=86, temperature_celsius=85)
        add_machine(session, settings, "classroom-3", offline=True)
        add_new_pc(session, NEW_PC)
    site.nomad.run_job("wiki", 'i=0; while sleep 1; do echo "GET /page/$((i+=1)) 200"; done')
    job_names.remember(settings.home, "wiki")
    plan = site.add_run("place-experts", "COMPLETED", check=True)
    site.prefect.show(plan, "plan", "- attic-1: qwen3-4b, the largest that fits in 8 GiB", "Plan")
    site.failed_run = site.add_run("provision-machine", "FAILED", CAUSE, machine="attic-2")
    with closing(Prefect(settings)) as client:
        flow = "power-off-machines/power-off-machines"
        client.create_schedule(flow, {"machines": ["classroom"]}, "0 18 * * 1-5", key="evening")
    post(settings, "memory", text="The attic's fuse trips with more than four PCs.")
    post(settings, "state/save", name="before-the-move")
    post(settings, "keys", name="hallway-display", role="viewer")
    for question in "How is the fleet?", "Why did attic-2 fail?", "Where does wiki run?":
        post(settings, "chat", text=question)


@contextmanager
def running_site(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Site]:
    home = tmp_path_factory.mktemp("site")
    with pytest.MonkeyPatch.context() as patch, ExitStack() as stack:
        forget_settings(patch)
        prefect = stack.enter_context(prefect_stage(free_port()))
        nomad = stack.enter_context(dev_nomad(home / "nomad", "attic-2"))
        expert = stack.enter_context(ScriptedExpert(model="qwen3-4b"))
        settings = agent_settings(
            home,
            f"general={expert.url}",
            prefect_port=prefect.settings.prefect_port,
            nomad_url=nomad.url,
            site=tmp_path_factory.mktemp("owner"),
            notify_recovery_delay=120,
        )
        edit_now(settings, Edit(name="notify_urls", value=f"json://127.0.0.1:{free_port()}"))
        registry = stack.enter_context(closing(open_registry(settings.registry_url)))
        stack.enter_context(api_and_agent(settings))
        made = Site(settings, registry, prefect, nomad)
        populate(made)
        yield made


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Site:
    return shared_server("site", partial(running_site, tmp_path_factory))


@pytest.fixture(scope="module")
def browser() -> Browser:
    expect.set_options(timeout=WAIT_MS)
    return shared_server("browser", chromium)


@pytest.fixture
def open_page(browser: Browser, site: Site) -> Iterator[Callable[..., Page]]:
    """Opens signed-in pages that share no cookies. A script error fails the test."""
    errors: list[str] = []

    def make(width: int = 1440, **options: Any) -> Page:
        page = browser.new_page(viewport={"width": width, "height": 930}, **options)
        page.set_default_timeout(WAIT_MS)
        page.on("pageerror", lambda error: errors.append(str(error.stack)))
        page.on("console", lambda line: errors.extend(re.findall(".*Security Policy", line.text)))
        sign_in(page, site.settings)
        return page

    yield make
    for context in browser.contexts:
        context.close()
    deny_open_approvals(site.settings)
    assert [] == errors


@pytest.fixture
def page(open_page: Callable[..., Page]) -> Page:
    return open_page()


def fake_cluster_members(page: Page) -> None:
    """Replace the member list in the socket's traffic; a real one needs a laboratory cluster."""
    members = tuple(
        Member(name=f"attic-{n}", is_server=True, is_alive=True, votes=True, leads=n == 1)
        for n in (1, 2, 3)
    )
    cluster = Cluster(members=members, leader="attic-1", may_fail=1, is_healthy=True).model_dump()
    edit_documents(page, {"/api/cluster": lambda _: cluster})


def edit_documents(
    page: Page, edits: Mapping[str, Callable[[Any], Any]], *, reload: bool = True
) -> None:
    """Change the live documents with these paths on their way to the page, from its next load."""

    def connect(socket: WebSocketRoute) -> None:
        def forward(text: str | bytes) -> None:
            event = json.loads(text)
            if "data" in event and (edit := edits.get(event.get("path", "").partition("?")[0])):
                event["data"] = edit(event["data"])
            socket.send(json.dumps(event))

        socket.connect_to_server().on_message(forward)

    page.route_web_socket("**/ws*", connect)
    if reload:
        page.reload()
        page.wait_for_selector("#state.good")


def sent_by(page: Page, tool: str, button: str, within: Locator | None = None) -> dict[str, Any]:
    """Press a button of the view, and return its arguments for the tool, which is not called."""
    page.route(f"**/api/tools/{tool}", lambda route: route.abort(), times=1)
    with page.expect_event("requestfailed", lambda each: each.url.endswith(f"/{tool}")) as sent:
        press(within or page.locator("main"), button)
    return json.loads(sent.value.post_data or "")["arguments"]
