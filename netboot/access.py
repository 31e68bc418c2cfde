"""Authentication: operators send a key, machines send their enrolment token.

Only the SHA-256 of an operator's key is stored, in `settings.api_keys`. Without any key, the
operators' endpoints are closed.
"""

import hashlib
import hmac
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from typing import Annotated

from fastapi import Depends, Security
from fastapi.security import HTTPAuthorizationCredentials, HTTPBearer
from sqlalchemy.orm import Session

from fleet.machines.records import Provisioning
from fleet.machines.registry import provisionings, tokens
from fleet.machines.states import MachineState
from netboot.problems import KeyNeeded
from netboot.services import Use
from standalone.base.errors import TokenUnknown

OPERATOR_KEY = HTTPBearer(
    scheme_name="operatorKey",
    description="An operator's key. `./muster key create` creates one.",
    auto_error=False,
)
MACHINE_TOKEN = HTTPBearer(
    scheme_name="machineToken",
    description="A machine's enrolment token. `./muster machine add NAME` creates one.",
    auto_error=False,
)
Credentials = HTTPAuthorizationCredentials | None


def is_operator(key: str, digests: Sequence[str]) -> bool:
    """Whether the SHA-256 of `key` is among `digests`, compared in constant time."""
    digest = hashlib.sha256(key.encode("utf-8", "surrogateescape")).hexdigest()
    return any([hmac.compare_digest(digest, known) for known in digests])  # noqa: C419


async def require_operator(
    services: Use, credentials: Annotated[Credentials, Security(OPERATOR_KEY)]
) -> None:
    """Raise KeyNeeded unless the request carries a valid operator's key."""
    digests = services.settings.api_keys
    if not digests:
        raise KeyNeeded(
            "No operator's key is set, so this endpoint is closed.",
            remedy="Create a key with `./muster key create` and add the SHA-256 digest it prints "
            "to the environment variable MUSTER_API_KEYS.",
        )
    if credentials is None or not is_operator(credentials.credentials, digests):
        raise KeyNeeded(
            "The operator's key is missing or unknown.",
            remedy="Send a key as `Authorization: Bearer <key>`. `./muster key create` makes one.",
        )


def has_own_key(services: Use, credentials: Annotated[Credentials, Security(OPERATOR_KEY)]) -> bool:
    """Whether the request carries the key in the home. Its holder can read all of Muster's keys."""
    own = list[str]()
    with suppress(OSError):
        key = services.settings.operator_key_file.read_bytes().strip()
        own.append(hashlib.sha256(key).hexdigest())
    return credentials is not None and is_operator(credentials.credentials, own)


async def machine_token(credentials: Annotated[Credentials, Security(MACHINE_TOKEN)]) -> str:
    """Return the request's enrolment token, unverified. Raises TokenUnknown if missing."""
    if credentials is None or not credentials.credentials:
        raise TokenUnknown(
            "The machine's token is missing.",
            remedy="Send this machine's token as `Authorization: Bearer <token>`. "
            "`muster machine add NAME` creates one.",
        )
    return credentials.credentials


async def reader(
    services: Use,
    operator: Annotated[Credentials, Security(OPERATOR_KEY)],
    machine: Annotated[Credentials, Security(MACHINE_TOKEN)],
) -> str | None:
    """The caller's machine token, for `provisioning_for_reader` to verify; None for operators."""
    sent = operator or machine
    if sent is not None and is_operator(sent.credentials, services.settings.api_keys):
        return None
    return await machine_token(sent)


def provisioning_for_reader(
    session: Session, token: str | None, provisioning_id: str, *, now: datetime
) -> Provisioning:
    """The provisioning, if the holder of `token` (None: an operator) may read it.

    A machine may read only its own provisionings. Another machine's looks like an unknown one, so
    that a token does not reveal which exist.
    Raises TokenUnknown, TokenRevoked, TokenExpired or UnknownProvisioning.
    """
    if token is None:
        return provisionings.get(session, provisioning_id)
    machine = tokens.machine_of_token(session, token, now=now)
    provisioning = provisionings.get(session, provisioning_id)
    # Only another PC with a copy of the disk still asks for an earlier boot. It must call home
    # again, and not take itself for ready.
    is_copy = machine.state is MachineState.READY and provisioning.boot_id not in {
        None,
        machine.boot_id,
    }
    if provisioning.machine_id != machine.id or is_copy:
        raise provisionings.unknown(provisioning_id)
    return provisioning


ForOperators = Depends(require_operator)
HasOwnKey = Annotated[bool, Depends(has_own_key)]
Token = Annotated[str, Depends(machine_token)]
Reader = Annotated[str | None, Depends(reader)]
