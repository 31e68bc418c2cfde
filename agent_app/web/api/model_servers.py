"""Routes to test, connect, choose and disconnect an own or hosted model server."""

import asyncio
from http import HTTPStatus

from fastapi import APIRouter, Request
from pydantic import Field

from agent_app.llm.connected import CONNECTED, Server
from agent_app.llm.errors import Fault
from agent_app.llm.experts import bare_key, is_name, tidy_url
from agent_app.llm.location import is_outside
from agent_app.llm.tool_list import FULL_LIST_CONTEXT
from agent_app.routing.probe import ServerTest
from agent_app.web.api.audit import audited
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, UseKey, UseWeb
from fleet.base.frozen import Frozen
from fleet.base.messages import translations
from fleet.home.keys import Key, outside_denied
from standalone.base.errors import InvalidRequest

router = APIRouter(tags=["models"])


class ServerForm(StrictBody):
    """A server with OpenAI's API. Without `model`, Muster takes one that the server lists.

    It counts as outside the house unless `outside` is false. It then answers only when it is
    named, and gets only the turns that it has answered, unless it is `chosen`.
    """

    name: str = Field(max_length=63)
    url: str = Field(max_length=2_000, repr=False)
    key: str = Field(default="", max_length=8_192, repr=False)
    model: str = Field(default="", max_length=200)
    context: int | None = Field(default=None, gt=0, le=10**8)
    vision: bool = False
    outside: bool = True
    chosen: bool = False


class ServerChoice(StrictBody):
    chosen: bool


class ServerReport(Frozen):
    """Whether the server answered, the findings by language, and the models that it lists."""

    ok: bool
    findings: list[dict[str, str]]
    models: list[str] = Field(default_factory=list)


@router.post("/api/model-servers/test")
async def test_server(form: ServerForm, web: UseWeb, key: UseKey) -> ServerReport:
    """Send the server fixed questions with the agent's tools. Nothing is stored."""
    return (await _tested(form, web, key))[0]


@router.post("/api/model-servers")
async def connect_server(
    form: ServerForm, web: UseWeb, key: UseKey, request: Request
) -> ServerReport:
    """Test the server and, if it answers, use it from now on. Replaces one of the same name."""
    report, server = await _tested(form, web, key)
    if server is not None:
        title = translations("model-server-connect", name=server.name, url=server.base_url)
        with audited(request, key.requester, "connect_model_server", title):
            await _store(server.name, server, web)
    return report


@router.patch("/api/model-servers/{name}", status_code=204)
async def choose_server(
    name: str, body: ServerChoice, web: UseWeb, key: UseKey, request: Request
) -> None:
    """Let a server outside the house answer unnamed and get all turns, or end that."""
    _require_connected(name, web)
    if body.chosen and not key.outside:
        raise outside_denied()
    title = translations(f"model-server-{'choose' if body.chosen else 'unchoose'}", name=name)
    with audited(request, key.requester, "choose_model_server", title):
        await web.services.on_main(web.services.router.set_chosen(name, chosen=body.chosen))
    web.feeds.refresh()


@router.delete("/api/model-servers/{name}", status_code=204)
async def disconnect_server(name: str, web: UseWeb, requester: Requester, request: Request) -> None:
    """Stop using a connected server, and delete its key."""
    _require_connected(name, web)
    title = translations("model-server-disconnect", name=name)
    with audited(request, requester, "disconnect_model_server", title):
        await _store(name, None, web)


def _require_connected(name: str, web: UseWeb) -> None:
    if not any(each.source == CONNECTED for each in web.services.router.roster.named([name])):
        raise InvalidRequest("No server of that name was connected on the page.")


async def _store(name: str, server: Server | None, web: UseWeb) -> None:
    await web.services.on_main(web.services.router.connect(name, server))
    await asyncio.to_thread(web.services.gate.redact.refresh)
    web.feeds.refresh()


async def _tested(form: ServerForm, web: UseWeb, key: Key) -> tuple[ServerReport, Server | None]:
    experts = web.services.router.roster.experts()
    server = server_in(form, {each.name.lower() for each in experts if each.source != CONNECTED})
    if isinstance(server, str):
        return ServerReport(ok=False, findings=[translations(server)]), None
    if not key.outside and (server.outside or server.chosen or is_outside(server.base_url)):
        raise outside_denied()
    tools = web.services.pipelines.tools
    functions = tools.functions()
    offered = [{"type": "function", "function": each.to_default_dict()} for each in functions]
    test = await web.services.router.try_server(server, tools.prompt(), offered)
    model = test.expert.model or server.name
    values = {"model": model, "seconds": test.seconds, "words": test.words.rstrip(".")}
    said = [translations(each, **values) for each in findings(test, has_key=bool(server.key))]
    if test.models[1:]:  # keep the tested one: the order of a provider's list may change
        server = server.model_copy(update={"model": model})
    server = server.model_copy(update={"outside": test.expert.outside})  # its model may be remote
    report = ServerReport(ok=not test.fault, findings=said, models=test.models)
    return report, server if report.ok else None


def server_in(form: ServerForm, taken: set[str]) -> Server | str:
    """The form's server, or the message key of its problem. Pure."""
    name = form.name.lower()
    if not is_name(name):
        return "model-server-bad-name"
    if name in {"local", "vision", "muster", *taken}:
        return "model-server-name-taken"
    try:
        url = tidy_url(form.url)
    except ValueError:
        return "model-server-bad-url"
    try:
        key = bare_key(form.key)
    except ValueError:
        return "model-server-bad-key"
    options = form.model_dump(
        include={"model", "context", "vision", "chosen"}, exclude_defaults=True
    )
    return Server(name=name, base_url=url, key=key, outside=form.outside, **options)


def findings(test: ServerTest, *, has_key: bool) -> list[str]:
    """The message keys of a test's result, and then of its warnings. Pure."""
    if test.status in {HTTPStatus.UNAUTHORIZED, HTTPStatus.FORBIDDEN}:
        return ["model-server-wrong-key" if has_key else "model-server-needs-key"]
    if "v1/responses" in test.words:
        return ["model-server-responses-only"]
    if test.runs_elsewhere:
        return ["model-server-only-remote"]
    if test.status in {HTTPStatus.BAD_REQUEST, HTTPStatus.NOT_FOUND} and not test.expert.model:
        return ["model-server-needs-model"]
    if test.fault:
        known = {Fault.REFUSED: "model-server-unreachable", Fault.SILENT: "model-server-silent"}
        return [known.get(test.fault, "model-server-failed")]
    expert = test.expert
    found = {
        "model-server-answers": True,
        "model-server-only-named": expert.is_guest,
        "model-server-small": expert.plans,
        "model-server-slow": test.is_slow and not expert.plans,
        "model-server-no-tools": not (test.called_tool or test.is_slow or expert.plans),
        "model-server-context": expert.calls_tools
        and 0 < (expert.context or 0) < FULL_LIST_CONTEXT,
        "model-server-plain": expert.base_url.startswith("http:"),
    }
    return [key for key, holds in found.items() if holds]
