"""The OpenAI-compatible gateway to model servers (experts): `/v1/models`, `/v1/chat/completions`.

The model `muster` is the agent itself, with its commands, tools and approvals. `auto` picks the
best expert for the request. An expert's name, domain or model selects that expert, with failover to
others in the house. The `X-Muster-Expert` header and each chunk's `model` name the expert that
answered.
"""

import asyncio
import hashlib
import json
from collections.abc import AsyncIterator, Awaitable, Callable, Mapping, Sequence
from contextlib import asynccontextmanager
from typing import Any

from fastapi import APIRouter, FastAPI, Request, Response
from fastapi.responses import JSONResponse, StreamingResponse
from openai.types.chat import ChatCompletionChunk
from starlette.requests import ClientDisconnect
from starlette.types import Receive, Scope, Send

from agent_app.errors import NoExpert
from agent_app.llm.experts import AUTO, Expert, answers_to
from agent_app.llm.tool_choice import demands_tool_call, unknown_choices
from agent_app.records import Reach
from agent_app.routing.answer import Answer
from agent_app.routing.records import AllFailed, BrokenOff, NobodySees
from agent_app.routing.router import Router
from agent_app.web.auth.access import key_of
from agent_app.web.auth.roles import require
from agent_app.web.protocols.background_requests import is_background_request
from fleet.base.frozen import Frozen
from fleet.base.processes.async_tasks import cancel_all
from fleet.home.keys import Forbidden, KeyRole
from standalone.base.errors import MusterError

AGENT = "muster"
"""The model name that selects the agent itself."""

_ROLES = frozenset({"system", "developer", "user", "assistant", "tool", "function"})
_OWNED_BY = "muster"
_DISCONNECTED = 499
# Of tools in JSON. Rather too many, so that nothing is refused that would fit.
_CHARACTERS_PER_TOKEN = 4


class Problem(Frozen):
    """An error in OpenAI's format."""

    status: int
    message: str
    type: str = "invalid_request_error"
    code: str | None = None
    param: str | None = None

    def body(self) -> dict[str, Any]:
        error = self.model_dump(include={"message", "type", "param", "code"})
        return {"error": error}

    def response(self) -> JSONResponse:
        return JSONResponse(self.body(), status_code=self.status)


class Unfit(Exception):
    """The request is invalid; `problem` has the details."""

    def __init__(self, problem: Problem) -> None:
        super().__init__(problem.message)
        self.problem = problem


Talk = Callable[[Request, Mapping[str, Any]], Awaitable[Response]]
"""Answers a request for the model `muster`."""


def routes(router: Router, talk: Talk | None = None) -> APIRouter:
    """Build the gateway's routes for a model router; mount them behind the API key middleware.

    The routes may run on a different event loop than the one that started `router`.
    """

    @asynccontextmanager
    async def lifespan(_: FastAPI) -> AsyncIterator[None]:
        yield
        await router.release()

    api = APIRouter(prefix="/v1", tags=["for OpenAI's clients"], lifespan=lifespan)

    @api.get("/models/", include_in_schema=False)
    @api.get("/models", summary="The experts, as models")
    async def models(request: Request) -> dict[str, Any]:
        return {"object": "list", "data": _models_for(request, router, talk)}

    @api.get("/models/{name:path}", summary="One expert, as a model")
    async def model(name: str, request: Request) -> Response:
        known = _models_for(request, router, talk)
        found = [one for one in known if one["id"] == name]
        return JSONResponse(found[0]) if found else _no_such_model(name).response()

    # Some clients join an address that ends in a slash, or in /v1, with all of their path.
    @api.post("//chat/completions", include_in_schema=False)
    @api.post("/chat/completions/", include_in_schema=False)
    @api.post("/v1/chat/completions", include_in_schema=False)
    @api.post("/chat/completions", summary="A chat answer, streamed or whole")
    async def chat_completions(request: Request) -> Response:
        try:
            experts = router.roster.experts()
            known = router.roster.known()
            body = read_body(await request.body(), known, with_agent=bool(talk))
        except Unfit as unfit:
            return unfit.problem.response()
        except ClientDisconnect:
            return Response(status_code=_DISCONNECTED)
        if talk is not None and is_agent(body["model"], experts):
            require(key_of(request.scope), KeyRole.VIEWER)
            if not is_background_request(body["messages"]):
                return await talk(request, body)
            body["model"] = AUTO
        return await _from_experts(request, router, body)

    @api.post("/{other:path}", include_in_schema=False)
    async def unknown(other: str) -> Response:
        return Problem(
            status=404,
            message=f"There is no /v1/{other[:80]} here. For chat, choose /v1/chat/completions in "
            "your client; in the AI SDK it is `openai.chat(…)`.",
            code="not-found",
        ).response()

    return api


def _models_for(request: Request, router: Router, talk: Talk | None) -> list[dict[str, Any]]:
    with_agent = talk is not None and key_of(request.scope).role.includes(KeyRole.VIEWER)
    return listed(_experts_for(request, router), with_agent=with_agent)


def _reach_of(request: Request) -> Reach:
    return Reach(outside=key_of(request.scope).outside)


def _experts_for(request: Request, router: Router) -> list[Expert]:
    """The experts that the request's key may name."""
    may_leave = key_of(request.scope).outside
    return [each for each in router.roster.experts() if may_leave or not each.outside]


def is_agent(model: str, experts: Sequence[Expert]) -> bool:
    """Whether a request targets the agent. A model server of the same name takes precedence."""
    return model == AGENT and not any(answers_to(expert, model) for expert in experts)


def listed(experts: Sequence[Expert], *, with_agent: bool = False) -> list[dict[str, Any]]:
    """Build OpenAI's model list: `auto`, the agent and the name of every model server."""
    names = [AUTO, *(expert.name for expert in experts)]
    if with_agent and is_agent(AGENT, experts):
        names.insert(1, AGENT)
    return [{"id": n, "object": "model", "created": 0, "owned_by": _OWNED_BY} for n in names]


def read_body(raw: bytes, experts: Sequence[Expert], *, with_agent: bool = False) -> dict[str, Any]:
    """Parse the request body and validate the fields that the gateway uses. Raises Unfit."""
    try:
        body = json.loads(raw)
    except ValueError, RecursionError:
        raise _unfit("The body is not valid JSON.") from None
    if not isinstance(body, dict):
        raise _unfit("The body is not a JSON object.")
    messages = body.get("messages")
    if not isinstance(messages, list) or not messages:
        raise _unfit("`messages` must be a list of at least one message.", param="messages")
    for place, message in enumerate(messages):
        if not isinstance(message, dict) or str(message.get("role")) not in _ROLES:
            raise _unfit(f"messages[{place}] has no known role.", param=f"messages[{place}].role")
        if not _are_objects(message.get("tool_calls")):
            where = f"messages[{place}].tool_calls"
            raise _unfit(f"{where} must be a list of objects.", param=where)
    if body.get("n") is not None and body["n"] != 1:
        raise _unfit(
            "`n` must be 1: each request gets one answer from one model server.", param="n"
        )
    model = body["model"] = _model_of(body)
    is_known = model == AUTO or (with_agent and is_agent(model, experts))
    if not is_known and not any(answers_to(expert, model) for expert in experts):
        raise Unfit(_no_such_model(model))
    return body


def tool_choice_problem(body: Mapping[str, Any], experts: Sequence[Expert]) -> Problem | None:
    """The error for a `tool_choice` that no expert can follow, if any. Pure."""
    if unknown := unknown_choices(body):
        message = f"`tool_choice` names {unknown[0][:80]!r}, which is not in `tools`."
    elif demands_tool_call(body) and experts and not any(expert.tools for expert in experts):
        message = (
            "`tool_choice` requires a tool call, but no expert here can call tools. "
            "`./muster model list` shows the models that can."
        )
    else:
        return None
    return _unfit(message, param="tool_choice").problem


def tool_size_problem(body: Mapping[str, Any], experts: Sequence[Expert]) -> Problem | None:
    """The error for tools that alone exceed every expert's context, if they do. Pure."""
    tokens = len(json.dumps(body.get("tools"), ensure_ascii=False)) // _CHARACTERS_PER_TOKEN
    if not experts or not all(e.tools and e.context and e.context < tokens for e in experts):
        return None
    message = (
        f"The app's tools take about {tokens:,} tokens, and the model's context holds "
        f"{max(e.context or 0 for e in experts):,}. Send fewer tools. In Open WebUI, edit this "
        "model under Admin Settings → Models, and switch off Builtin Tools under Capabilities."
    )
    return Problem(status=400, message=message, code="context_length_exceeded", param="tools")


def _model_of(body: Mapping[str, Any]) -> str:
    """The requested model; `auto` and `muster` are case-insensitive."""
    model = body.get("model")
    if not isinstance(model, str) or not model.strip():
        raise _unfit("`model` must be `auto` or an expert's name.", param="model")
    plain = model.strip().lower()
    return plain if plain in {AUTO, AGENT} else model


def _are_objects(value: Any) -> bool:
    return value is None or (isinstance(value, list) and all(isinstance(v, dict) for v in value))


def problem_of(error: MusterError) -> Problem:
    """Convert a router error to OpenAI's error format. Pure."""
    if isinstance(error, AllFailed) and (refusal := error.refused_request) is not None:
        return Problem(
            status=refusal.status or 400, message=refusal.words, code="refused_by_expert"
        )
    if isinstance(error, NobodySees):
        return Problem(status=400, message=str(error), code=error.slug, param="messages")
    if isinstance(error, Forbidden):
        return Problem(status=403, message=str(error), code=error.slug, param="model")
    status = 502 if isinstance(error, BrokenOff) else 503 if isinstance(error, NoExpert) else 500
    return Problem(status=status, message=str(error), type="server_error", code=error.slug)


def affinity_of(body: Mapping[str, Any]) -> str:
    """Return an affinity key, so chats with one prefix reuse a model server's prompt cache."""
    first = next((m for m in body["messages"] if m.get("role") == "user"), body["messages"][0])
    said = json.dumps([body.get("user"), first.get("content")], sort_keys=True)
    return f"v1-{hashlib.sha256(said.encode()).hexdigest()[:16]}"


async def _from_experts(request: Request, router: Router, body: Mapping[str, Any]) -> Response:
    experts = _experts_for(request, router)
    if problem := tool_choice_problem(body, experts) or tool_size_problem(body, experts):
        return problem.response()
    work = (_streamed if body.get("stream") else _whole)(router, body, _reach_of(request))
    try:
        return await _unless_gone(request, work)
    except MusterError as error:
        return problem_of(error).response()


async def _whole(router: Router, body: Mapping[str, Any], reach: Reach) -> Response:
    whole = await router.complete(
        _request(body), conversation=affinity_of(body), wanted=_as(body), reach=reach, guarded=False
    )
    value = whole.completion.model_dump(mode="json", exclude_unset=True)
    name = whole.record.expert if whole.record else None
    return JSONResponse(value, headers={"X-Muster-Expert": name or ""})


async def _streamed(router: Router, body: Mapping[str, Any], reach: Reach) -> Response:
    """Stream an answer. The response waits for the first chunk, so that an earlier failure can
    still set the HTTP status.
    """
    answer = await router.stream(
        _request(body), conversation=affinity_of(body), wanted=_as(body), reach=reach, guarded=False
    )
    try:
        first = await anext(answer, None)
    except BaseException:
        await answer.aclose()
        raise
    return StreamedAnswer(answer, first, with_usage=wants_usage(body))


class StreamedAnswer(StreamingResponse):
    """An answer as server-sent events. A client's disconnect closes the upstream request."""

    def __init__(
        self, answer: Answer, first: ChatCompletionChunk | None, *, with_usage: bool
    ) -> None:
        self._answer = answer
        self._first = first
        self._with_usage = with_usage
        name = answer.expert.name if answer.expert else ""
        super().__init__(
            self._events(),
            media_type="text/event-stream",
            headers={"X-Muster-Expert": name, "Cache-Control": "no-cache"},
        )

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        try:
            await super().__call__(scope, receive, send)
        finally:
            await self._answer.aclose()

    async def _events(self) -> AsyncIterator[bytes]:
        if self._first is not None:
            yield event_of(self._first)
        try:
            async for chunk in self._answer:
                if chunk.choices or self._with_usage:
                    yield event_of(chunk)
        except MusterError as error:
            yield f"data: {json.dumps(problem_of(error).body())}\n\n".encode()
            return
        yield b"data: [DONE]\n\n"


def event_of(chunk: ChatCompletionChunk) -> bytes:
    """A chunk as a server-sent event."""
    return f"data: {chunk.model_dump_json(exclude_unset=True)}\n\n".encode()


def wants_usage(body: Mapping[str, Any]) -> bool:
    """Whether a client asked for the count of tokens at the end of a stream."""
    options = body.get("stream_options")
    return isinstance(options, Mapping) and bool(options.get("include_usage"))


def _request(body: Mapping[str, Any]) -> dict[str, Any]:
    return {k: v for k, v in body.items() if k not in {"model", "stream", "stream_options"}}


def _as(body: Mapping[str, Any]) -> str | None:
    """The model server, domain or model that the client asked for; None for `auto`."""
    return None if body["model"] == AUTO else body["model"].lower()


async def _unless_gone(request: Request, work: Any) -> Response:
    """Await `work` and return its result; cancel it if the client disconnects."""
    doing = asyncio.ensure_future(work)
    going = asyncio.ensure_future(_gone(request))
    try:
        await asyncio.wait({doing, going}, return_when=asyncio.FIRST_COMPLETED)
        if doing.done():
            return doing.result()
        return Response(status_code=_DISCONNECTED)
    finally:
        await cancel_all(doing, going)


async def _gone(request: Request) -> None:
    while (await request.receive())["type"] != "http.disconnect":
        pass


def _unfit(message: str, *, param: str | None = None) -> Unfit:
    return Unfit(Problem(status=400, message=message, param=param))


def _no_such_model(name: str) -> Problem:
    return Problem(
        status=404,
        message=f"There is no model {name[:80]!r}. /v1/models lists those that there are.",
        code="model_not_found",
        param="model",
    )
