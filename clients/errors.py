"""Errors that all clients raise, whichever service they call.

MusterError
├── ServiceUnreachable  no usable response now; a later retry may succeed
└── Refused             the service rejected the request; a retry will not help
    ├── NotAllowed
    ├── NotFound
    └── Conflict        another client was faster, or the current state does not allow it
"""

from standalone.base.errors import MusterError


class ServiceUnreachable(MusterError):
    slug = "neighbour-unreachable"
    title = "A service is unreachable"


class Refused(MusterError):
    slug = "neighbour-refused"
    title = "A service refused the request"


class NotAllowed(Refused):
    """The key or token lacks the permission."""


class NotFound(Refused):
    slug = "neighbour-has-none"
    title = "A service could not find it"


class Conflict(Refused):
    slug = "neighbour-conflict"
    title = "The service's state does not allow it"


def refusal(status: int) -> type[Refused]:
    """The error class for an HTTP status of 4xx."""
    return {403: NotAllowed, 404: NotFound, 409: Conflict}.get(status, Refused)
