"""For every operation, each entrance submits what its own preview has pinned.

The commands, the web server, MCP, the gate, the API, the previews and the flows' signatures are
real. The fleet is simulated, and each request stops at the point where it would begin to act.
"""

import inspect
import pkgutil
import re
import shlex
from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock, patch

import httpx
import pytest
import typer
from anyio.from_thread import start_blocking_portal
from jsonschema import validate
from typer.testing import CliRunner

from agent_app.records import Preview
from catalogue.deployments import deployment_of, flow_signature
from catalogue.entries import all_operations
from catalogue.operation import Operation
from catalogue.parameters import values_in
from cli.main import app
from cli.operation_run import submit
from fleet.applications import job_files, records
from fleet.cluster import volumes
from fleet.cluster.jobs.plan_digest import DIGEST_ARTIFACT
from fleet.health.conditions import Mute
from fleet.health.stored import mutes
from fleet.home import todo
from fleet.machines.limits import new_limit
from fleet.machines.registry import limits
from fleet.rooms import records as rooms
from standalone.base.errors import InvalidRequest, MusterError
from standalone.base.product import PRODUCT
from tests.support import interfaces
from tests.support.application_site import ApplicationSite, application_site
from tests.support.contract_cases import CASES, NEW_PC, RUN, Case
from tests.support.sample_fleet import add_new_pc
from tests.support.waiting import wait_for

pytestmark = pytest.mark.timeout(600)
OPERATIONS = {each.tool: each for each in all_operations().values()}
FLOWS = {each["name"]: each["entrypoint"] for each in interfaces.listed(PRODUCT / "prefect.yaml")}
MUSTER = typer.main.get_command(app)  # building it takes longer than a request
DIGEST = "0" * 64
ACCEPTED = "The submission was accepted."


@dataclass
class Entrances:
    """Each method makes one request, approves it, and returns the answer's text."""

    site: ApplicationSite
    http: httpx.Client
    runs: list[tuple[str, Mapping[str, Any]]] = field(default_factory=list)

    def page(self, tool: str, arguments: Mapping[str, Any], origin: str = "page") -> str:
        answer = self.http.post(
            f"/api/tools/{tool}", json={"arguments": arguments, "origin": origin}
        )
        return self._approved(answer.json().get("data", {}).get("approval")) or answer.text

    def chat(self, tool: str, arguments: Mapping[str, Any]) -> str:
        return self.page(tool, arguments, "chat")

    def mcp(self, tool: str, arguments: Mapping[str, Any]) -> str:
        call = {"method": "tools/call", "params": {"name": tool, "arguments": arguments}}
        answer = self.http.post("/mcp/v2", json={"jsonrpc": "2.0", "id": 1, **call})
        asked = re.search(r"Approval (\S+):", answer.text)
        return self._approved(asked and asked[1]) or answer.text

    def command(self, operation: Operation, case: Case, arguments: Mapping[str, Any]) -> str:
        if case.given is not None:
            given = {name: self.filled(value) for name, value in case.given.items()}
            with patch.dict("os.environ", self.site.settings.to_environment()):
                try:
                    return str(submit(operation, given, yes=True, force=True))
                except MusterError as error:
                    return str(error)
        command: Any = MUSTER
        for word in operation.command.split():
            command = command.commands[word]
        flags = ["--yes", *(x.opts[0] for x in command.params if x.opts == ["--force"])]
        words = shlex.split(self.filled(case.line))
        words = words if operation.has_adapter else words_of(operation, arguments)
        line = [*operation.command.split(), *flags, *words]
        with patch("typer.testing._get_command", return_value=MUSTER):
            done = CliRunner().invoke(app, line, env=self.site.settings.to_environment())
        return f"{done.output}{done.exception!r}"

    def filled(self, value: Any) -> Any:
        """A case's value with this site's paths and draft."""
        if not isinstance(value, str | Path) or "{" not in str(value):
            return value
        home = self.site.settings.home
        file = records.deployed(home, "wiki")
        draft = job_files.keep_draft(home, file) if file and "{draft}" in str(value) else ""
        return type(value)(str(value).format(home=home, folder=self.site.data.parent, draft=draft))

    def _approved(self, approval: str | None) -> str:
        def once(is_reached: str) -> dict[str, Any]:
            def look() -> dict[str, Any] | None:
                found = self.http.get(f"/api/approvals/{approval}").json()
                return found if found[is_reached] or found["result"] else None

            return wait_for(f"the approval's `{is_reached}`", look, 60)

        if not approval:
            return ""
        typed = {"typed": once("prepared")["challenge"] or ""}
        answer = self.http.post(f"/api/approvals/{approval}/approve", json=typed)
        return once("result")["result"] if answer.is_success else answer.text


def words_of(operation: Operation, arguments: Mapping[str, Any]) -> list[str]:
    """The arguments of a generated command."""
    options, words = list[str](), list[str]()
    for each in (x for x in operation.public if x.tool_name in arguments):
        value = arguments[each.tool_name]
        if each.is_required and not each.arg.option:
            words += value if isinstance(value, list) else [str(value)]
        else:
            options.append(each.arg.option or f"--{each.name.replace('_', '-')}")
            options += [] if value is True else [str(value)]
    if operation.selects:
        options += ["--on", arguments["machine"]] if words else [arguments["machine"]]
    return [*options, "--", *words]


def examples_of(operation: Operation) -> dict[str, Any]:
    found: dict[str, Any] = {"machine": "lab-2"} if operation.selects else {}
    for each in (x for x in operation.public if x.is_required):
        if each.name == "machine":
            found["machine"] = "lab-2"
        elif each.arg.example:
            found[each.tool_name] = int(each.arg.example) if each.kind is int else each.arg.example
    return found


def check_flow_accepts(deployment: str, parameters: Mapping[str, Any]) -> None:
    """What Prefect checks when it creates and starts a run, and then a generated flow itself."""
    name = deployment.partition("/")[2]
    if (operation := all_operations().get(name)) and operation.has_generated_flow:
        schema = deployment_of(operation)["parameter_openapi_schema"]
        validate(parameters, schema | {"additionalProperties": False})
        values_in(flow_signature(operation), parameters)
    else:
        flow = pkgutil.resolve_name(FLOWS[name])
        inspect.signature(flow.fn).bind(**parameters)
        flow.validate_parameters(dict(parameters))


def furnish(site: ApplicationSite) -> None:
    """Add what the cases remove, restore or change."""
    settings, now = site.settings, datetime.now(UTC)
    with site._registry.write() as session:
        add_new_pc(session, NEW_PC)
        mutes.put(session, Mute(target="lab-2", until=now + timedelta(days=1), by="test"), now)
        limits.put(session, new_limit("temperature", 70, "all", [], "test"))
    (settings.home / "backups").mkdir(exist_ok=True)
    (settings.home / "backups/old.backup").touch()
    (site.data.parent / "compose.yaml").write_text("services: {wiki: {image: requarks/wiki:3}}")
    volumes.set_added(settings, "lab-2", "photos", {"path": "/srv/photos"})
    volumes.set_given(settings, "lab-2", {"photos": volumes.Folder(path="/srv/photos")})
    with rooms.editing(settings) as stored:
        stored["kitchen"] = rooms.Room(name="kitchen", machine="id-lab-2")
    failure = todo.Entry(now, "install-packages", "lab-1", "apt", "It failed.", RUN, 1, "", "")
    todo.update(settings.todo_file, [failure])


@contextmanager
def stopping_before_the_act(site: ApplicationSite, runs: list[Any]) -> Iterator[None]:
    def stop(*_: Any, **__: Any) -> None:
        raise InvalidRequest(ACCEPTED)

    def create_run(deployment: str, parameters: Mapping[str, Any], **__: Any) -> None:
        runs.append((deployment, parameters))
        stop()

    plan = Preview.of(lambda _: f"A plan.\n\nSHA-256: {DIGEST}")
    fakes = {
        "catalogue.in_process.finish": stop,
        "catalogue.submission.Submission.perform": stop,
        "agent_app.tools.own_host.finish": stop,
        "clients.prefect.client.Prefect.create_run": staticmethod(create_run),
        # A check run is a flow too.
        "agent_app.tools.runs.playbooks.Playbooks.plan": AsyncMock(return_value=plan),
        "agent_app.tools.runs.playbooks.Playbooks.changes": AsyncMock(return_value=plan),
        "cli.flow_commands.run_to_end": lambda *_, **__: {DIGEST_ARTIFACT: DIGEST},
        "clients.cluster.connection.answering": AsyncMock(
            return_value={"lab-1", "lab-2", "node-4", "nas"}
        ),
    }
    with ExitStack() as stack:
        stack.enter_context(patch.object(site.services.prefect, "create_run", create_run))
        for name, fake in fakes.items():
            stack.enter_context(patch(name, fake))
        yield


@contextmanager
def faked(fakes: Mapping[str, Any]) -> Iterator[None]:
    with ExitStack() as stack:
        for name, value in fakes.items():
            real = pkgutil.resolve_name(name)
            if not callable(real) or callable(value):
                stack.enter_context(patch(name, value))
            else:
                stack.enter_context(patch(name, return_value=value))
        yield


@pytest.fixture(scope="module")
def entrances(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Entrances]:
    # Nothing reaches the simulated addresses, even if a preview needs more than the fakes.
    folder = tmp_path_factory.mktemp("site")
    (socket := folder / "restore.sock").touch()
    serving = application_site(
        folder, ssh_proxies=("0.0.0.0/0=false",), restore_socket=socket, rate_limit="1000/second"
    )
    with ExitStack() as stack:
        portal = stack.enter_context(start_blocking_portal())
        site = stack.enter_context(portal.wrap_async_context_manager(serving))
        furnish(site)
        headers = {
            "Authorization": f"Bearer {site.keys['operator']}",
            "Accept": "application/json, text/event-stream",
        }
        options: dict[str, Any] = {"headers": headers, "trust_env": False, "timeout": 120}
        made = Entrances(
            site, stack.enter_context(httpx.Client(base_url=site.settings.agent_url, **options))
        )
        stack.enter_context(stopping_before_the_act(site, made.runs))
        wait_for(
            "the list of backups",
            lambda: made.http.get("/api/backups").json()["listing"]["backups"],
        )
        yield made


def test_each_case_belongs_to_an_operation() -> None:
    assert set() == CASES.keys() - OPERATIONS.keys()


@pytest.mark.parametrize("tool", OPERATIONS)
def test_a_submission_accepts_what_its_preview_pins(tool: str, entrances: Entrances) -> None:
    operation, case = OPERATIONS[tool], CASES.get(tool, Case())
    arguments = examples_of(operation) if operation.has_tool else {}
    arguments |= {name: entrances.filled(value) for name, value in case.arguments.items()}
    entrances.runs.clear()
    with faked(case.fakes):
        answers = {"command": entrances.command(operation, case, arguments)}
        if found := entrances.site.services.gate.tools.get(tool):
            names = ("page", "chat") if found.by_hand else ("page", "chat", "mcp")
            answers |= {name: getattr(entrances, name)(tool, arguments) for name in names}
    refused = [f"{name}: {text}" for name, text in answers.items() if ACCEPTED not in text]
    assert not refused, "\n".join(refused)
    for deployment, parameters in entrances.runs:
        assert operation.deployment == deployment
        check_flow_accepts(deployment, parameters)


def test_a_move_needs_no_backup_but_both_machines(entrances: Entrances) -> None:
    def move(machine: str, volume: str = "photos") -> str:
        return entrances.page("move_volume", {"volume": volume, "machine": machine})

    entrances.runs.clear()
    assert ACCEPTED in move("node-4")
    [(_, parameters)] = entrances.runs
    assert ("photos", "lab-2", "node-4") == tuple(parameters[x] for x in ("name", "source", "to"))
    assert "node-5 is not online" in move("node-5")
    assert ACCEPTED in move("lab-2")


def test_a_snapshots_name_is_checked_before_the_approval(entrances: Entrances) -> None:
    refused = entrances.http.post("/api/tools/save_snapshot", json={"arguments": {"name": "a/b"}})
    assert (422, True) == (refused.status_code, "not a valid snapshot name" in refused.text)
    assert "Monday" in entrances.page("save_snapshot", {"name": "Monday"})
    assert "Monday" in entrances.page("delete_snapshot", {"name": "monday"})
