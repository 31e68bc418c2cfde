"""The agent's API keys and their roles.

Named keys are kept as SHA-256 digests in `agent/keys.json`, which the command line and the running
agent share. Keys from the settings have the operator role; the home's own among them is named
`owner`.
"""

import hashlib
import hmac
import os
import re
import secrets
import shlex
import unicodedata
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime
from enum import StrEnum
from pathlib import Path
from typing import Literal

from pydantic import Field, ValidationError

from fleet.base.frozen import Frozen
from fleet.base.given_names import given_name
from fleet.base.messages import localized
from fleet.home import room_rights
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import InvalidRequest, MusterError, SetupFailed

MAX_KEYS = 1_000
OWNER = "owner"
_LONGEST_NAME = 40
# A named key, a key from the settings, the home's own, or the user of an agent open on loopback.
_OPERATOR = re.compile(rf"operator:[^:]+|[0-9a-f]{{8}}|{OWNER}|local")
_LOCK_SECONDS = 10
_ROOM = "room-"
# Known only to this process, and to the room service that the agent starts.
ROOM_TOKEN = secrets.token_urlsafe(32)


class UnknownKey(MusterError):
    slug = "unknown-key"
    title = "There is no such key"


class Forbidden(MusterError):
    slug = "forbidden"
    title = "This key's role does not allow it"


class KeyRole(StrEnum):
    """What a key may do. An operator includes every role, and a viewer includes `models`.

    `household` stands apart: it has the chat, the lists and its reminders, and none of the fleet.
    """

    MODELS = "models"
    VIEWER = "viewer"
    HOUSEHOLD = "household"
    OPERATOR = "operator"

    def includes(self, other: KeyRole) -> bool:
        is_lesser = (self, other) == (KeyRole.VIEWER, KeyRole.MODELS)
        return is_lesser or self in {other, KeyRole.OPERATOR}


class Key(Frozen):
    """A key without its secret. Keys from the settings are not `revocable`.

    `outside` means that its requests may go to servers outside the house. Without `logs`, a
    viewer reads no logs, nor the lines that errors quote from them.
    """

    id: str
    name: str
    role: KeyRole = KeyRole.OPERATOR
    created_at: datetime | None = None
    created_by: str | None = None
    revocable: bool = False
    outside: bool = False
    logs: bool = True

    @property
    def requester(self) -> str:
        """The key's name in turns, approvals and the audit log, such as `viewer:anna`."""
        return f"{self.role}:{self.name}" if self.revocable else self.name


class NewKey(Key):
    """A key with its secret, which is shown once."""

    key: str


class _KeyFile(Frozen):
    """`home_only` has the ids of the keys that may not use servers outside the house.

    New viewers are in `viewers`, which versions up to 0.7.0 ignore. Those would show them the text
    of commands, so after a rollback such a key opens nothing. The same holds for `household`.
    """

    version: Literal[1] = 1
    keys: dict[str, Key]
    viewers: dict[str, Key] = Field(default_factory=dict)
    household: dict[str, Key] = Field(default_factory=dict)
    home_only: set[str] = Field(default_factory=set)

    @property
    def named(self) -> dict[str, Key]:
        """All keys by digest, oldest first."""
        oldest = datetime.min.replace(tzinfo=UTC)
        found = (self.keys | self.viewers | self.household).items()
        return dict(sorted(found, key=lambda each: each[1].created_at or oldest))

    def add(self, digest: str, key: Key) -> None:
        apart = {KeyRole.VIEWER: self.viewers, KeyRole.HOUSEHOLD: self.household}
        apart.get(key.role, self.keys)[digest] = key
        self.home_only.add(key.id)

    def remove(self, digest: str) -> Key:
        sections = (self.viewers, self.household)
        return next((each for each in sections if digest in each), self.keys).pop(digest)

    def write(self, path: Path) -> None:
        derived = {name: {"__all__": {"outside"}} for name in ("keys", "viewers", "household")}
        atomic_write(path, self.model_dump_json(indent=2, exclude=derived), 0o600)

    def with_permission(self, key: Key) -> Key:
        return key.model_copy(update={"outside": key.id not in self.home_only})


def is_operator(requester: str) -> bool:
    """Whether this is the `Key.requester` of an operator's key; False for any unknown form.

    For programs that have only the name. Muster itself passes `Key.role`.
    """
    return _OPERATOR.fullmatch(requester) is not None


def _folded(name: str) -> str:
    """A key's name as it is stored: in lower case, which is how earlier versions look it up."""
    return unicodedata.normalize("NFC", name.strip().lower())


def room_secret(token: str, room: str) -> str:
    """The secret of a room's key, for the agent with this ROOM_TOKEN."""
    return f"{token}.{room}"


def room_of(key: Key) -> str | None:
    """The name of the room whose key this is, if any."""
    return key.id.removeprefix(_ROOM) if key.id.startswith(_ROOM) else None


def room_in(requester: str) -> str | None:
    """The name of the room whose `Key.requester` this is, if any."""
    return found[1] if (found := re.fullmatch(r"\w+:([\w-]+)@room", requester)) else None


def outside_denied() -> MusterError:
    """The error for a key that may not use servers outside the house."""
    return localized(Forbidden, "model-server-outside-denied")


def logs_denied() -> MusterError:
    """The error for a key that may not read logs."""
    return localized(Forbidden, "key-logs-denied")


def wants_logs(role: str, logs: bool | None) -> bool:
    """Whether a new key reads logs. Raises InvalidRequest if an operator's is asked not to."""
    if role == KeyRole.OPERATOR and logs is False:
        raise localized(InvalidRequest, "key-operator-reads-logs")
    return bool(logs)


def digest_of(secret: str) -> str:
    """The SHA-256 of a key, ticket or cookie, in hex."""
    return hashlib.sha256(secret.encode("utf-8", "surrogateescape")).hexdigest()


def revoke_all(path: Path) -> None:
    """Remove the named keys from a copy of the file. The other keys keep their restrictions."""
    if stored := _KeyFile.from_file(path):
        for digest in [*stored.named]:
            stored.remove(digest)
        stored.write(path)


def _owners_digest(settings: Settings) -> str | None:
    """The digest of the home's own key, which `muster sign-in` and `muster chat` use."""
    try:
        return digest_of(settings.chat_key_file.read_text(encoding="ascii").strip())
    except OSError, ValueError:
        return None


class Keyring:
    """All keys. Changes by other processes apply at the next call.

    Methods raise SetupFailed if the file cannot be read or written.
    """

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._path = settings.agent_dir / "keys.json"
        self._owners_digest = _owners_digest(settings)
        names = {self._owners_digest: OWNER}
        self._configured = {
            each: Key(id=each[:8], name=names.get(each, each[:8])) for each in settings.agent_keys
        }
        self._cache: tuple[object, _KeyFile] = (None, _KeyFile(keys={}))

    @property
    def owner_id(self) -> str | None:
        return next((key.id for key in self._configured.values() if key.name == OWNER), None)

    def listing(self) -> list[Key]:
        """The keys from the settings, then the named ones, oldest first."""
        return list(map(self._stored().with_permission, self._by_digest().values()))

    def authenticate(self, secret: str) -> Key | None:
        """The key with this secret. Every digest is compared in constant time."""
        token, _, room = secret.partition(".")
        if hmac.compare_digest(digest_of(token), digest_of(ROOM_TOKEN)):
            return self.get(_ROOM + room)
        sent = digest_of(secret)
        found = [
            key for known, key in self._by_digest().items() if hmac.compare_digest(sent, known)
        ]
        return self.get(found[0].id) if found else None

    def get(self, key_id: str | None) -> Key | None:
        """The key with this id, unless it was revoked."""
        if key_id and key_id.startswith(_ROOM):
            return self._of_room(key_id)
        stored = self._stored()
        keys = (self._configured | stored.keys | stored.viewers | stored.household).values()
        return next((stored.with_permission(key) for key in keys if key.id == key_id), None)

    def named(self, name: str) -> Key:
        """The key with this name. Raises UnknownKey."""
        name = _folded(name)
        for key in self.listing():
            if key.name == name:
                return key
        if name == OWNER and self._owners_digest:  # `up` adds it only to its services' settings
            return self._stored().with_permission(Key(id=self._owners_digest[:8], name=OWNER))
        raise localized(UnknownKey, "change-unknown-key", name=name[:60])

    def reads_logs(self, requester: str) -> bool:
        """Whether the key with this `Key.requester` may read logs."""
        if room_in(requester):  # whoever is there would hear them
            return is_operator(requester)
        return all(key.logs for key in self._stored().named.values() if key.requester == requester)

    def set_outside(self, name: str, *, allowed: bool) -> Key:
        """Allow or deny a key the servers outside the house. Raises UnknownKey."""
        with self._editing() as stored:
            key = self.named(name)
            (stored.home_only.discard if allowed else stored.home_only.add)(key.id)
        return stored.with_permission(key)

    def check_new(self, name: str) -> str:
        """The normalised name for a new key. Raises InvalidRequest if it cannot be created."""
        # `Key.requester` has the role before a colon, and marks a room's key with @room.
        name = given_name(_folded(name), "key", _LONGEST_NAME, reserved=":")
        if name.endswith("@room"):
            raise localized(InvalidRequest, "key-name-of-room")
        if any(other.name == name for other in self._by_digest().values()):
            raise InvalidRequest(
                f"A key named {name} already exists.",
                remedy=f"Choose another name, or revoke it: muster key revoke {shlex.quote(name)}",
            )
        if len(self._stored().named) >= MAX_KEYS:
            raise InvalidRequest(
                f"The limit of {MAX_KEYS} keys is reached.", remedy="Revoke unused keys."
            )
        return name

    def create(self, name: str, role: KeyRole, *, by: str, logs: bool = False) -> NewKey:
        """Add a named key. Raises InvalidRequest if the name is invalid or in use.

        A viewer reads logs only with `logs`.
        """
        name = self.check_new(name)
        secret = secrets.token_urlsafe(32)
        # A random id: a later key of this name must not inherit sessions or conversations.
        key = Key(
            id=secrets.token_hex(6),
            name=name,
            role=role,
            created_at=datetime.now(UTC),
            created_by=by,
            revocable=True,
            logs=role is KeyRole.OPERATOR or (logs and role is not KeyRole.HOUSEHOLD),
        )
        with self._editing() as stored:
            self.check_new(name)  # again, under the lock
            stored.add(digest_of(secret), key)
        return NewKey(**key.model_dump(), key=secret)

    def revoke(self, name: str) -> Key:
        """Delete a named key. Raises UnknownKey, or InvalidRequest for one from the settings."""
        with self._editing() as stored:
            return stored.remove(self.revocable(name))

    def revocable(self, name: str) -> str:
        """The digest of a named key. Raises the same errors as `revoke`."""
        name = _folded(name)
        for digest, key in self._stored().named.items():
            if key.name == name:
                return digest
        if any(key.name == name for key in self._configured.values()):
            raise localized(InvalidRequest, "change-configured-key", name=name)
        raise localized(UnknownKey, "change-unknown-key", name=name[:60])

    def _of_room(self, key_id: str) -> Key | None:
        """A room's key follows its choices, and is revoked while the room is muted."""
        room = room_rights.of_room(self._settings, key_id.removeprefix(_ROOM))
        if room is None or room.muted:
            return None
        return Key(
            id=key_id,
            name=f"{room.name}@room",
            role=KeyRole.OPERATOR if room.may_approve else KeyRole.VIEWER,
            revocable=True,
            outside=room.outside,
            logs=room.may_approve,
        )

    def _by_digest(self) -> dict[str, Key]:
        return self._configured | self._stored().named

    def _stored(self) -> _KeyFile:
        try:
            stat = self._path.stat()
            version, cache = (stat.st_ino, stat.st_mtime_ns, stat.st_size), self._cache
            if version != cache[0]:
                cache = version, _KeyFile.model_validate_json(self._path.read_bytes())
                self._cache = cache
        except FileNotFoundError:
            return _KeyFile(keys={})
        except (OSError, ValidationError) as error:
            reason = error.strerror if isinstance(error, OSError) else "it is damaged"
            raise SetupFailed(
                f"agent/keys.json in Muster's home cannot be read: {reason}.",
                remedy="Check its owner, restore it, or delete it to revoke all named keys.",
            ) from error
        return cache[1]

    @contextmanager
    def _editing(self) -> Iterator[_KeyFile]:
        folder = self._path.parent
        try:
            folder.mkdir(parents=True, exist_ok=True, mode=0o700)
            if folder.stat().st_uid != os.geteuid():
                # The agent could not read a file that root writes here.
                raise PermissionError("its folder belongs to another user")
            with locks.exclusively(
                Path(f"{self._path}.lock"), what="The file of keys", timeout=_LOCK_SECONDS
            ):
                stored = self._stored().model_copy(deep=True)
                yield stored
                stored.write(self._path)
        except OSError as error:
            raise SetupFailed(
                f"{self._path} cannot be written: {error.strerror or error}.",
                remedy="Run this as the user who runs Muster, and check that the disk is not full.",
            ) from error
