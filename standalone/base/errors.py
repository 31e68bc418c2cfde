"""Errors for the operator: what happened, which machine, what to do next.

MusterError
├── InvalidRequest
│   └── InvalidName, PreviewOutdated
├── NameTaken
├── UnknownMachine, UnknownProvisioning, NoScreen
├── IllegalTransition
├── TokenUnknown
├── TokenRefused
│   ├── TokenExpired, TokenRevoked, TokenSpent, TokenCopied, AlreadyEnrolled
│   └── GrantRefused
├── HostKeysChanged
├── ConfigurationFailed
│   ├── PlaybookFailed
│   ├── Unreachable, PackagesLocked, MirrorUnreachable   (waiting can cure these)
│   └── VerificationFailed
├── DeadlineExceeded
├── BackupFailed
├── StorageFailed
│   ├── DiskFull
│   └── DatabaseBusy                     (waiting can cure this)
└── SetupFailed
"""

from typing import ClassVar


class MusterError(Exception):
    """A failure that the operator can act on.

    `slug` names the kind of failure in problem documents; `detail` says what happened and to
    which machine; `remedy` says what to do next.
    """

    slug: ClassVar[str] = "error"
    title: ClassVar[str] = "Muster could not do this"

    def __init__(self, detail: str, *, remedy: str = "") -> None:
        super().__init__(detail)
        self.detail = detail
        self.remedy = remedy
        self.translations: dict[str, tuple[str, str]] = {}  # detail and remedy by language

    def __str__(self) -> str:
        return f"{self.detail} {self.remedy}".rstrip()


class InvalidRequest(MusterError):
    slug = "invalid-request"
    title = "The request is invalid"


class InvalidName(InvalidRequest):
    slug = "invalid-name"
    title = "This name is not valid for a machine"


class PreviewOutdated(InvalidRequest):
    slug = "preview-outdated"
    title = "The change needs a new preview"


class NameTaken(MusterError):
    slug = "name-taken"
    title = "A machine of this name exists"


class UnknownMachine(MusterError):
    slug = "unknown-machine"
    title = "No such machine"


class UnknownProvisioning(MusterError):
    slug = "unknown-job"
    title = "No such job"


class NoScreen(MusterError):
    slug = "no-screen"
    title = "The machine's screen cannot be seen"


class IllegalTransition(MusterError):
    slug = "illegal-transition"
    title = "The state does not allow this"


class TokenUnknown(MusterError):
    slug = "token-unknown"
    title = "A valid token is needed"


class TokenRefused(MusterError):
    slug = "token-refused"
    title = "This token is no longer accepted"


class TokenExpired(TokenRefused):
    slug = "token-expired"
    title = "This token has expired"


class TokenRevoked(TokenRefused):
    slug = "token-revoked"
    title = "This token was revoked"


class TokenSpent(TokenRefused):
    slug = "token-spent"
    title = "This token was already used"


class TokenCopied(TokenRefused):
    slug = "token-copied"
    title = "Another PC has this token"


class AlreadyEnrolled(TokenRefused):
    slug = "already-enrolled"
    title = "This PC has another name"


class GrantRefused(TokenRefused):
    slug = "grant-refused"
    title = "This grant is used or has expired"


class HostKeysChanged(MusterError):
    slug = "host-keys-changed"
    title = "The SSH host keys differ from those of the first call"


class ConfigurationFailed(MusterError):
    slug = "configuration-failed"
    title = "The machine could not be configured"


class PlaybookFailed(ConfigurationFailed):
    slug = "playbook-failed"
    title = "The playbook failed"


class Unreachable(ConfigurationFailed):
    slug = "unreachable"
    title = "The machine did not answer over SSH"


class PackagesLocked(ConfigurationFailed):
    slug = "packages-locked"
    title = "Another program has locked the package database"


class MirrorUnreachable(ConfigurationFailed):
    slug = "mirror-unreachable"
    title = "The machine could not download what it needs"


class VerificationFailed(ConfigurationFailed):
    slug = "verification-failed"
    title = "The machine differs from what the playbook should set up"


class DeploymentFailed(MusterError):
    slug = "deployment-failed"
    title = "The job does not work"


class StillStarting(MusterError):
    """Muster has stopped waiting for an application that has not failed."""

    slug = "still-starting"
    title = "The application is still starting"


class DeadlineExceeded(MusterError):
    slug = "deadline-exceeded"
    title = "Timed out"


class BackupFailed(MusterError):
    slug = "backup-failed"
    title = "The backup could not be made, read or restored"


class SetupFailed(MusterError):
    slug = "setup-failed"
    title = "Muster could not be set up here"


class StorageFailed(MusterError):
    slug = "storage-failed"
    title = "The database cannot store anything now"


class DiskFull(StorageFailed):
    slug = "disk-full"
    title = "The disk is full"


class DatabaseBusy(StorageFailed):
    slug = "database-busy"
    title = "Another program has locked the database"
