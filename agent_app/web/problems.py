"""The agent's errors as HTTP statuses and problem documents."""

from collections.abc import Mapping
from typing import Any

from fastapi import FastAPI
from fastapi.openapi.utils import get_openapi

from agent_app import errors
from clients import errors as clients
from fleet.base.web.problems import (
    MEDIA_TYPE,
    Answer,
    AskedTooOften,
    BodyTooLarge,
    BodyTooSlow,
    Problems,
)
from fleet.home.active import NotActive
from fleet.home.keys import Forbidden, UnknownKey
from standalone.base.errors import (
    InvalidRequest,
    MusterError,
    SetupFailed,
    StorageFailed,
    UnknownMachine,
    UnknownProvisioning,
)


class KeyNeeded(MusterError):
    slug = "key-needed"
    title = "A key is needed"


class LinkUsed(MusterError):
    slug = "link-used"
    title = "This link signs nobody in any more"


class OtherSession(MusterError):
    slug = "other-session"
    title = "This browser is signed in with another key"


class Closed(MusterError):
    slug = "closed"
    title = "Nobody may ask this agent yet"


class WrongPlace(MusterError):
    slug = "wrong-place"
    title = "This request comes from, or asks for, another site"


class UnknownFile(MusterError):
    slug = "unknown-file"
    title = "There is no such file"


class FileTooLarge(BodyTooLarge):
    slug = "file-too-large"
    title = "The file is too large"

    def __init__(self, limit: int) -> None:
        remedy = f"You can attach files of up to {limit >> 20} MB."
        super().__init__("This file is too large.", remedy=remedy)


class NoAnswerInTime(MusterError):
    slug = "no-answer-in-time"
    title = "The agent did not answer in time"


class TooManyFailures(AskedTooOften):
    slug = "too-many-failures"
    title = "Too many wrong keys from this address"


STATUS: Mapping[type[MusterError], int] = {
    KeyNeeded: 401,
    LinkUsed: 403,
    Closed: 403,
    Forbidden: 403,
    WrongPlace: 403,
    errors.ChallengeFailed: 403,
    errors.UnknownApproval: 404,
    errors.UnknownSnapshot: 404,
    errors.UnknownTool: 404,
    errors.UnknownMemory: 404,
    errors.UnknownReminder: 404,
    errors.UnknownLetter: 404,
    UnknownFile: 404,
    UnknownKey: 404,
    clients.NotFound: 404,
    UnknownMachine: 404,
    UnknownProvisioning: 404,
    BodyTooSlow: 408,
    errors.AlreadyDecided: 409,
    errors.ApprovalsOpen: 409,
    BodyTooLarge: 413,
    InvalidRequest: 422,
    TooManyFailures: 429,
    errors.ToolFailed: 502,
    clients.Refused: 502,
    clients.ServiceUnreachable: 503,
    errors.NoExpert: 503,
    errors.NoEmbedder: 503,
    NotActive: 503,
    SetupFailed: 503,
    StorageFailed: 503,
    NoAnswerInTime: 504,
    MusterError: 409,
}


UNEXPECTED = Answer(
    status=500,
    slug="unexpected",
    title="The agent failed unexpectedly",
    detail="The request could not be handled.",
    remedy="Try again. If it fails again, search the agent's log for the request id.",
)
PROBLEMS = Problems(
    STATUS,
    UNEXPECTED,
    guide="/openapi.json says",
    published={clients.Refused: errors.ToolFailed},
)
answer_to = PROBLEMS.answer_to


def document_problems(app: FastAPI) -> None:
    """Declare in the OpenAPI document that error responses are problem documents."""

    def document() -> dict[str, Any]:
        if app.openapi_schema is None:
            schema = get_openapi(
                title=app.title, version=app.version, description=app.description, routes=app.routes
            )
            # Errors below /v1 have OpenAI's format.
            ours = (item for path, item in schema["paths"].items() if not path.startswith("/v1/"))
            for operations in ours:
                for operation in operations.values():
                    operation["responses"].pop("422", None)
                    operation["responses"]["default"] = _DOCUMENTED
            schema.setdefault("components", {}).setdefault("schemas", {})["Problem"] = _SCHEMA
            app.openapi_schema = schema
        return app.openapi_schema

    app.openapi = document  # type: ignore[method-assign]


_SCHEMA: dict[str, Any] = {
    "type": "object",
    "description": "What happened, and what to do next (RFC 9457).",
    "required": ["type", "title", "status", "detail", "instance", "request_id"],
    "properties": {
        **{name: {"type": "string"} for name in ("type", "title", "detail", "remedy", "instance")},
        "request_id": {"type": "string"},
        "texts": {"type": "object", "additionalProperties": {"type": "string"}},
        "status": {"type": "integer"},
        "errors": {"type": "array", "items": {"type": "object"}},
    },
}
_DOCUMENTED: dict[str, Any] = {
    "description": "A problem",
    "content": {MEDIA_TYPE: {"schema": {"$ref": "#/components/schemas/Problem"}}},
}
