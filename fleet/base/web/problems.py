"""Errors as RFC 9457 problem documents: what happened, and what to do next.

Each application has a table from errors to HTTP statuses. An unlisted error is unexpected: it is
logged with the request's id, and the response contains only that id.
"""

import json
import logging
import traceback
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from http import HTTPStatus
from typing import Any, cast

from fastapi import FastAPI, Request
from fastapi.exceptions import RequestValidationError
from pydantic import BaseModel
from starlette.exceptions import HTTPException
from starlette.responses import Response
from starlette.types import Scope

from fleet.base.database_errors import failure_of
from fleet.base.frozen import example
from standalone.base.errors import InvalidRequest, MusterError, TokenSpent
from standalone.base.redaction import Redactor

logger = logging.getLogger(__name__)

MEDIA_TYPE = "application/problem+json"
REQUEST_ID = "muster.request_id"
_MAX_FIELDS = 20
_MAX_TEXT = 400
_redact = Redactor()


class BodyTooLarge(MusterError):
    slug = "body-too-large"
    title = "The body is too large"


class BodyTooSlow(MusterError):
    slug = "body-too-slow"
    title = "The body did not arrive in time"


class AskedTooOften(MusterError):
    """A rate limit was exceeded; the client may retry after `retry_after` seconds."""

    def __init__(self, detail: str, *, remedy: str, retry_after: int) -> None:
        super().__init__(detail, remedy=remedy)
        self.retry_after = retry_after


class FieldProblem(BaseModel):
    """One invalid value, and where it is: `body.hostname`, `query.state`."""

    where: str
    message: str


class Problem(BaseModel):
    """A problem document (RFC 9457) with Muster's extensions."""

    model_config = example(
        type="/problems/token-expired",
        title="This token has expired",
        status=403,
        detail="The token of node-3 expired at 2026-11-24 10:00:00Z.",
        instance="urn:uuid:0b0f6a0e-6f0e-4a39-9a1b-6a4b8d1f2c3d",
        request_id="0b0f6a0e-6f0e-4a39-9a1b-6a4b8d1f2c3d",
        remedy="Make a new token on the control node: muster machine token node-3",
    )

    type: str
    title: str
    status: int
    detail: str
    instance: str
    request_id: str
    remedy: str | None = None
    texts: dict[str, str] | None = None
    machine_state: str | None = None
    errors: list[FieldProblem] | None = None


@dataclass(frozen=True)
class Answer:
    """The request-independent content of a problem response.

    `texts` has the detail and the remedy in each language, if the error was written for people.
    """

    status: int
    slug: str
    title: str
    detail: str
    remedy: str = ""
    texts: Mapping[str, str] | None = None
    machine_state: str | None = None
    fields: Sequence[FieldProblem] = ()
    headers: Mapping[str, str] | None = None


@dataclass(frozen=True)
class Problems:
    """How one application turns its errors into responses.

    `status` maps error classes, including their subclasses, to HTTP statuses. `unexpected` is the
    response to all other exceptions. `guide` is the start of a sentence that ends in "what each
    endpoint takes", such as "/docs shows". `published` replaces the slug and title of some error
    classes by those of another class.
    """

    status: Mapping[type[MusterError], int]
    unexpected: Answer
    guide: str
    published: Mapping[type[MusterError], type[MusterError]] = field(default_factory=dict)

    def answer_to(self, error: BaseException) -> Answer | None:
        """The problem for `error`, or None if it is unexpected. Pure."""
        if isinstance(error, MusterError):
            return self._answer_to_ours(error)
        if isinstance(error, RequestValidationError):
            return self._answer_to_validation(error)
        if isinstance(error, HTTPException):
            return self._answer_to_http(error)
        failure = failure_of(error)
        return self._answer_to_ours(failure) if failure else None

    def answer_to_any(self, error: BaseException, scope: Scope) -> Answer:
        """The problem for `error`. Unexpected errors and faults of disk or database are logged."""
        answer = self.answer_to(error)
        if failure := failure_of(error):
            logger.error("request %s: %s", scope.get(REQUEST_ID), failure.title)
        if answer is None:
            _log_unexpected(error, scope)
            return self.unexpected
        return answer

    async def handle(self, request: Request, error: Exception) -> Response:
        """FastAPI's exception handler for all errors with a problem document."""
        answer = self.answer_to_any(error, request.scope)
        if answer.status == HTTPStatus.METHOD_NOT_ALLOWED:
            answer = replace(answer, headers=_allowed(request) or answer.headers)
        return respond(answer, request.scope)

    def install(self, app: FastAPI) -> None:
        """Make `app` answer errors with problem documents."""
        for kind in (MusterError, RequestValidationError, HTTPException):
            app.add_exception_handler(kind, self.handle)

    def _answer_to_ours(self, error: MusterError) -> Answer | None:
        kinds = (kind for kind in type(error).__mro__ if kind in self.status)
        kind = next(kinds, None)
        if kind is None:
            return None
        status, named = self.status[kind], self.published.get(kind, error)
        headers: dict[str, str] = {}
        if status == HTTPStatus.UNAUTHORIZED:
            headers["WWW-Authenticate"] = "Bearer"
        if isinstance(error, BodyTooLarge | BodyTooSlow):
            headers["Connection"] = "close"  # the rest of the body is still on its way
        if isinstance(error, AskedTooOften):
            headers["Retry-After"] = str(error.retry_after)
        return Answer(
            status=status,
            slug=named.slug,
            title=named.title,
            detail=error.detail,
            remedy=error.remedy,
            texts=_texts_of(error),
            machine_state="ready" if isinstance(error, TokenSpent) else None,
            headers=headers,
        )

    def _answer_to_validation(self, error: RequestValidationError) -> Answer:
        # Leave out what was sent: it may have a secret in the wrong place.
        fields = [_field_problem(cast(Mapping[str, Any], each)) for each in error.errors()]
        detail = "; ".join(f"{field.where}: {field.message}" for field in fields[:3])
        return Answer(
            status=422,
            slug=InvalidRequest.slug,
            title=InvalidRequest.title,
            detail=f"{detail}."[:_MAX_TEXT],
            remedy=f"Correct the request; {self.guide} what each endpoint takes.",
            fields=fields[:_MAX_FIELDS],
        )

    def _answer_to_http(self, error: HTTPException) -> Answer:
        status = HTTPStatus(error.status_code)
        return Answer(
            status=status,
            slug=status.phrase.lower().replace(" ", "-"),
            title=status.phrase,
            detail=_HTTP_DETAILS.get(status, str(error.detail)),
            remedy=f"{self.guide} every endpoint and what it takes.",
            headers=error.headers,
        )


def document(
    answer: Answer, request_id: str, redact: Callable[[str], str] = _redact
) -> dict[str, Any]:
    """The problem document of `answer`, without secrets and control characters. Pure."""
    told: dict[str, Any] = {
        "type": f"/problems/{answer.slug}",
        "title": answer.title,
        "status": answer.status,
        "detail": _printable(redact(answer.detail)),
        "instance": f"urn:uuid:{request_id}",
        "request_id": request_id,
    }
    if answer.remedy:
        told["remedy"] = _printable(redact(answer.remedy))
    if answer.texts:
        told["texts"] = {code: _printable(redact(text)) for code, text in answer.texts.items()}
    if answer.machine_state is not None:
        told["machine_state"] = answer.machine_state
    if answer.fields:
        told["errors"] = [field.model_dump() for field in answer.fields]
    return told


def respond(answer: Answer, scope: Scope) -> Response:
    """Build the HTTP problem response from `answer` for the ASGI request in `scope`.

    An application can set `state.redact` to a redactor for its own secrets.
    """
    state = getattr(scope.get("app"), "state", None)
    redact = getattr(state, "redact", _redact)
    body = json.dumps(document(answer, scope.get(REQUEST_ID, ""), redact))
    return Response(body, answer.status, dict(answer.headers or {}), media_type=MEDIA_TYPE)


def _texts_of(error: MusterError) -> dict[str, str] | None:
    """The error in each language; None if it has no translations, or was reworded since."""
    if (error.detail, error.remedy) not in error.translations.values():
        return None
    return {code: " ".join(parts).rstrip() for code, parts in error.translations.items()}


def _log_unexpected(error: BaseException, scope: Scope) -> None:
    text = "".join(traceback.format_exception(error))
    logger.error(
        "request %s (%s %r) failed unexpectedly:\n%s",
        scope.get(REQUEST_ID),
        scope.get("method"),
        scope.get("path"),
        _redact(text),
    )


def _allowed(request: Request) -> dict[str, str]:
    """The Allow header with all methods of a path; Starlette names only those of one route."""
    path = getattr(request.scope.get("route"), "path", None)
    methods = request.app.openapi()["paths"].get(path, {})
    return {"Allow": ", ".join(sorted(method.upper() for method in methods))} if methods else {}


def _field_problem(found: Mapping[str, Any]) -> FieldProblem:
    parts = [str(part) for part in found["loc"]]
    if found["type"] == "extra_forbidden":
        parts[-1] = "(an unknown field)"
    where = _printable(".".join(parts).encode("ascii", "backslashreplace").decode())
    return FieldProblem(where=where[:80], message=_printable(str(found["msg"]))[:_MAX_TEXT])


def _printable(text: str) -> str:
    clean = text.encode("utf-8", "replace").decode()
    return "".join(c for c in clean if c.isprintable() or c == "\n")


_HTTP_DETAILS = {
    HTTPStatus.NOT_FOUND: "There is nothing at this path.",
    HTTPStatus.METHOD_NOT_ALLOWED: "This path does not support this method.",
    HTTPStatus.BAD_REQUEST: "The body cannot be read as JSON.",
}
