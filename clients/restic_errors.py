"""Find the cause in what a failed restic printed. Pure."""

import json
import re

from fleet.backups.repository import Repository, host_of, is_off
from fleet.base.error_details import with_details
from standalone.base.errors import BackupFailed
from standalone.base.redaction import Redactor
from standalone.base.remote_text import sanitize

TIMED_OUT, NO_SPACE = "timed out", "no space left"
_MAX_CAUSE = 400
# restic adds this question to every error in reading `config`, whatever the cause.
_QUESTION = re.compile(r"\s*Is there a repository at the following location\?.*(\n.*)?")
_RETRY = re.compile(r"^.* (returned error, retrying after \S+|failed:) ")
_FULL = re.compile(
    r"no space left|quota ?exceeded|insufficient storage|free drive threshold|its disk full"
)
_SFTP_CREATION = re.compile(r"\b(mkdirall|mkdir|openfile)\b.{0,400}\(ssh_fx_failure\)")
_REFUSED = re.compile(
    r"permission denied \(|40[13] (unauthorized|forbidden)|access ?denied|access ?key ?id"
    r"|signature ?(we calculated )?does ?not ?match|host key verification failed|x509:"
)
_UNREACHABLE = re.compile(
    r"connection (refused|closed|reset)|no route to host|network is unreachable|no such host"
    rf"|could not resolve|dial tcp|i/o timeout|{TIMED_OUT}"
)
_MISSING = re.compile(
    r"repository does not exist|unable to open config file:.*(no such file|does not exist|404 )"
)


class NoRepository(BackupFailed):
    """The address can be read, and has no repository."""


class RepositoryUnavailable(BackupFailed):
    """The repository cannot be used now, which says nothing about its data."""


class RepositoryNotReached(RepositoryUnavailable):
    """Nothing answers at the repository's address, or another machine does."""


class RepositoryLocked(RepositoryUnavailable):
    """Another restic works on the repository, or was killed while it did."""


class RepositoryFull(RepositoryUnavailable):
    """The repository's disk or quota has no room."""


def is_permanent(output: str) -> bool:
    """Whether restic is retrying, for up to 15 minutes, an error that waiting does not cure."""
    retried = "\n".join(line for line in output.lower().splitlines() if "retrying after" in line)
    return any(each.search(retried) for each in (_FULL, _SFTP_CREATION, _REFUSED))


def failure(command: str, repository: Repository, output: str) -> BackupFailed:
    """The error for a failed command."""
    name, cause = repository.name, _cause(repository, output)
    lower = cause.lower()
    cause = sanitize(Redactor(repository.secrets)(cause)[-_MAX_CAUSE:])
    if "wrong password" in lower:
        return BackupFailed(
            f"The password does not open the backup repository {name}.",
            remedy="Use the backup_password, or the recovery kit, that it was created with.",
        )
    # SFTP 3 has no code for a full disk, and restic finds out only when it writes to a file.
    if _FULL.search(lower) or _SFTP_CREATION.search(lower):
        return _full(command, name)
    if "already locked" in lower:
        return RepositoryLocked(
            f"Another restic is using the backup repository {name}.",
            remedy="Try again when it has ended.",
        )
    if unopened := _unopened(repository, lower, cause):
        return unopened
    if command in {"check", "restore"}:
        return BackupFailed(
            with_details(f"The backup repository {name} is damaged or cannot be read.", cause),
            remedy="`muster backup list` shows older backups, which may be intact. "
            "See docs/guides/backup.md, 'A damaged repository'.",
        )
    return BackupFailed(
        with_details(f"restic {command} failed for {name}.", cause),
        remedy="Check that the repository is reachable and writable, then try again.",
    )


def retired(repository: Repository) -> BackupFailed:
    """The error in place of `RepositoryNotReached`, whose remedy would bring a retired PC back."""
    return RepositoryNotReached(
        f"{host_of(repository)} is retired, and its backup repository does not answer.",
        remedy="Choose a new place for the backups: muster backup setup",
    )


def full(name: str) -> RepositoryFull:
    return RepositoryFull(
        f"The backup repository {name} is full.",
        remedy="Make room on that disk, or keep fewer backups and run `muster backup prune`. "
        "Earlier backups are intact.",
    )


def _full(command: str, name: str) -> BackupFailed:
    if command == "restore":
        return BackupFailed(
            "The disk has no room to unpack the backup.",
            remedy="Make room on that disk, then try again.",
        )
    return full(name)


def _unopened(repository: Repository, lower: str, cause: str) -> BackupFailed | None:
    name = repository.name
    if "host key verification failed" in lower:
        return RepositoryNotReached(
            f"The machine of the backup repository {name} has unknown SSH host keys.",
            remedy="Another machine may have its address: see `muster status`. "
            "If it was reinstalled, its backups may be gone. Run: muster backup setup",
        )
    if "x509:" in lower:
        return RepositoryUnavailable(
            with_details(f"The certificate of the backup repository {name} is not trusted.", cause),
            remedy="Check its name and this computer's clock, or add its CA to this computer.",
        )
    if _REFUSED.search(lower):
        return RepositoryUnavailable(
            with_details(f"The backup repository {name} refused the login.", cause),
            remedy=f"Check DenyUsers and DenyGroups of its sshd for {repository.sftp.user}, then "
            "run `muster backup setup` again."
            if repository.sftp
            else "Check the credentials and their rights. `muster backup setup` stores new ones.",
        )
    if _MISSING.search(lower):
        return NoRepository(
            f"There is no backup repository at {name}.",
            remedy="Check the address, and that its disk is mounted. To create a new repository "
            "there: muster backup setup",
        )
    if _UNREACHABLE.search(lower):
        return RepositoryNotReached(
            with_details(is_off(host_of(repository) or name), cause),
            # A server that the cluster has given up must stay off.
            remedy="Switch it on, unless `muster status` says that it must stay off."
            if repository.sftp
            else "Check that it is on, and its address.",
        )
    return None


def _cause(repository: Repository, output: str) -> str:
    """Each distinct message once."""
    text = _QUESTION.sub("", "\n".join(map(_message, output.splitlines())))
    text = text.replace(repository.address, repository.name)
    lines = (_RETRY.sub("", line) if "(<" in line else line for line in text.splitlines())
    return " ".join(dict.fromkeys(filter(None, lines)))


def _message(line: str) -> str:
    """From 0.18 on, restic prints its last error as JSON if it was asked for JSON."""
    try:
        return str(json.loads(line)["message"])
    except ValueError, KeyError, TypeError:
        return line
