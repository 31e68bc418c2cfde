"""The HTTP status of each error, and the response to unexpected exceptions."""

from collections.abc import Mapping
from http import HTTPStatus
from typing import Any

from clients.errors import Refused, ServiceUnreachable
from fleet.base.web.problems import (
    MEDIA_TYPE,
    Answer,
    AskedTooOften,
    BodyTooLarge,
    BodyTooSlow,
    Problems,
)
from fleet.home.active import NotActive
from fleet.home.keys import Forbidden
from standalone.base import errors


class KeyNeeded(errors.MusterError):
    slug = "key-needed"
    title = "An operator's key is needed"


class HttpsNeeded(errors.MusterError):
    slug = "https-needed"
    title = "This request needs HTTPS"


class TooManyRequests(AskedTooOften):
    slug = "too-many-requests"
    title = "Too many requests from this address"


class PrefectUnavailable(errors.MusterError):
    slug = "prefect-unavailable"
    title = "Prefect is unreachable"


class PrefectRefused(errors.MusterError):
    slug = "prefect-refused"
    title = "Prefect refused the request"


class NotReady(errors.MusterError):
    slug = "not-ready"
    title = "Muster is not ready"


class NoRunYet(errors.MusterError):
    slug = "no-run-yet"
    title = "This job has no run yet"


STATUS: Mapping[type[errors.MusterError], int] = {
    errors.TokenUnknown: 401,
    KeyNeeded: 401,
    errors.TokenRefused: 403,
    HttpsNeeded: 403,
    Forbidden: 403,
    errors.UnknownMachine: 404,
    errors.UnknownProvisioning: 404,
    errors.NoScreen: 404,
    BodyTooSlow: 408,
    errors.NameTaken: 409,
    errors.IllegalTransition: 409,
    errors.HostKeysChanged: 409,
    NoRunYet: 409,
    BodyTooLarge: 413,
    errors.InvalidRequest: 422,
    TooManyRequests: 429,
    Refused: 502,
    NotReady: 503,
    NotActive: 503,
    errors.StorageFailed: 503,
    ServiceUnreachable: 503,
    errors.SetupFailed: 503,
}


UNEXPECTED = Answer(
    status=500,
    slug="unexpected",
    title="Muster failed unexpectedly",
    detail="The request failed and changed nothing.",
    remedy="Try again. If it fails again, search the API's log for the request id.",
)
PROBLEMS = Problems(
    STATUS,
    UNEXPECTED,
    guide="/docs shows",
    published={ServiceUnreachable: PrefectUnavailable, Refused: PrefectRefused},
)
answer_to = PROBLEMS.answer_to


def documented(*statuses: int) -> dict[int | str, dict[str, Any]]:
    """OpenAPI's `responses` for the error statuses that an endpoint may return."""
    schema = {"$ref": "#/components/schemas/Problem"}
    return {
        status: {
            "description": HTTPStatus(status).phrase,
            "content": {MEDIA_TYPE: {"schema": schema}},
        }
        for status in sorted(statuses)
    }
