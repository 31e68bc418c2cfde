"""Choose and create a backup repository, and write its recovery kit."""

import logging
import secrets
from collections.abc import Mapping

from clients.restic import Restic
from clients.restic_errors import NoRepository
from fleet.backups import status
from fleet.backups.credentials import credentials_for
from fleet.backups.repository import (
    Repository,
    SftpLogin,
    own_kit,
    read_kit,
    repository_of,
)
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login
from standalone.base.errors import BackupFailed, InvalidRequest
from tasks.backups import work
from tasks.backups.kit import write_pair
from tasks.backups.save import check_source
from tasks.backups.second import hand_over
from tasks.backups.waking import wake_keepers
from tasks.machines.ssh import ensure_key

logger = logging.getLogger(__name__)

PLAYBOOK = "backup_target.yaml"
# As in the role backup_target.
_USER, _FOLDER = "muster-backup", "/repositories"


def at_address(
    settings: Settings, address: str, variables: Mapping[str, str] | None = None
) -> Repository:
    """A repository at a folder or a restic address.

    Its credentials come from `variables`, else from the present kit.
    """
    kit = Repository.from_file(own_kit(settings))
    known = next((each for each in kit.both if each.address == address), None) if kit else None
    given = credentials_for(address, variables or {})
    return Repository(
        address=address,
        password=_password(settings),
        home_id=_home_id(settings),
        environment=known.environment | given if known else given,
        sftp=known.sftp if known else None,
    )


def on_machine(settings: Settings, machine: Machine) -> Repository:
    """A repository on a machine. `PLAYBOOK` then gives the key that is made here access to it."""
    key = settings.home / "keys" / "backup_ed25519"
    ensure_key(key)
    sftp = SftpLogin(
        host=machine.address or "",
        port=login(settings, machine).port or 22,
        user=_USER,
        host_keys=machine.ssh_host_keys or (),
        private_key=key.read_text(),
    )
    address = f"sftp:{machine.name}:{_FOLDER}/{_home_id(settings)}"
    return at_address(settings, address).model_copy(update={"sftp": sftp})


def adopt(settings: Settings, repository: Repository) -> None:
    """Open or create the repository, and only then write the kit. Raises MusterError."""
    check_source(settings, repository)
    with work.locked(settings):
        _adopt(settings, repository)


def _adopt(settings: Settings, repository: Repository) -> None:
    if kit := Repository.from_file(own_kit(settings)):
        # Another first set-up may have written the kit since this one made up its password.
        repository = repository.model_copy(update={"password": _password(settings)})
    second = kit.second if kit and kit.second and kit.second.address != repository.address else None
    restic = Restic(settings, repository)
    if kit and second:
        if kit.address == repository.address and kit.environment == second.environment != {}:
            second = second.model_copy(update={"environment": repository.environment})  # new keys
        _check_pair(repository, second)
    try:
        restic.snapshots()
    except NoRepository:
        restic.create()
    if kit and kit.address != repository.address:
        former = kit.model_copy(update={"second": None})
        _hand_over(settings, former, repository, must=bool(former.is_own and second))
        if former.is_own and not (second or repository.is_own):
            second = former
    write_pair(settings, repository, second)


def adopt_second(settings: Settings, second: Repository | None) -> None:
    """Set the repository that gets a copy, or with None end the copies. Raises MusterError."""
    first = repository_of(settings).model_copy(update={"home_id": _home_id(settings)})
    if second:
        check_source(settings, second)
        _check_pair(first, second)
        wake_keepers(settings)
        restic = Restic(settings, second)
        try:
            restic.snapshots()
        except NoRepository:
            restic.create_like(first)
    with work.locked(settings):
        if first.second and first.second.is_own:
            _hand_over(settings, first.second, first, must=second is not None)
        write_pair(settings, first, second)
        status.update(settings.home, declines_copy=second is None)


def _hand_over(settings: Settings, source: Repository, target: Repository, *, must: bool) -> None:
    """A dead or damaged repository is a reason to choose another, so it does not prevent that."""
    try:
        wake_keepers(settings)
        hand_over(settings, source, target)
    except BackupFailed as error:
        if must:
            raise
        logger.warning("Some earlier backups are only in %s. %s", source.name, error.detail)


def _check_pair(first: Repository, second: Repository) -> None:
    one, other = (f"{each.name.rstrip('/')}/" for each in (first, second))
    if one.startswith(other) or other.startswith(one):
        raise InvalidRequest(
            f"The repositories {first.name} and {second.name} are in the same place.",
            remedy="Choose another disk, machine or service.",
        )
    if first.environment | second.environment != second.environment | first.environment:
        raise InvalidRequest(
            "restic cannot copy between two repositories of one kind with different credentials.",
            remedy="Use one key for both, or keep one of them on a machine or in a folder.",
        )


def _password(settings: Settings) -> str:
    """The setting, else the present kit's password, else a new one."""
    if settings.backup_password is not None:
        return settings.backup_password.get_secret_value()
    kit = own_kit(settings)
    return read_kit(kit).password if kit.exists() else secrets.token_urlsafe(32)


def _home_id(settings: Settings) -> str:
    with work.locked(settings):
        return status.update(settings.home).home_id
