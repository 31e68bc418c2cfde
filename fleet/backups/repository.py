"""Where backups go. The same values, written to a file, are the recovery kit."""

import json
import re
from collections.abc import Sequence
from operator import not_
from pathlib import Path
from typing import Literal

from pydantic import Field, ValidationInfo, field_validator

from fleet.backups.credentials import credentials_for
from fleet.base.frozen import Frozen
from fleet.base.host.addresses import own_addresses
from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.home.state.reading import read_or_warn
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed

KIT = "recovery_kit.json"
_CREDENTIALS = re.compile(r"(?<=://).*@")
_SERVER = re.compile(r"(?:sftp|rest|s3):(?:(?:https?:)?//)?(?:[^/]*@)?(\[[^]]+]|[^:/]+)")
_LOOPBACK = ("localhost", "127.0.0.1", "::1")


class SftpLogin(Frozen):
    """The login to the account that stores backups on a machine of the fleet.

    `host` was its address when the kit was written. The registry's wins, unless it `is_located`.
    """

    host: str
    port: int = 22
    user: str
    host_keys: tuple[str, ...]
    private_key: str = Field(repr=False)
    is_located: bool = Field(default=False, exclude=True)


class Repository(Frozen):
    """A restic repository, with all that is needed to reach and open it.

    `home_id` selects one home's backups, as several homes can share a repository.
    `environment` has a storage service's credentials, and `second` gets a copy of every backup.
    """

    format: Literal[1] = 1
    address: str = Field(repr=False)
    password: str = Field(repr=False)
    sftp: SftpLogin | None = None
    home_id: str | None = None
    environment: dict[str, str] = Field(default_factory=dict, repr=False, exclude_if=not_)
    second: Repository | None = Field(default=None, exclude_if=not_)
    is_swapped: bool = Field(default=False, exclude_if=not_)

    @field_validator("environment")
    @classmethod
    def _only_credentials(cls, variables: dict[str, str], info: ValidationInfo) -> dict[str, str]:
        """Root reads kits, so one must not set PATH or the like."""
        return credentials_for(info.data.get("address", ""), variables)

    @property
    def both(self) -> tuple[Repository, ...]:
        """This repository, and the second if there is one."""
        return (self, self.second) if self.second else (self,)

    @property
    def secrets(self) -> list[str]:
        """What no message may quote."""
        keys = (v for each in self.both for k, v in each.environment.items() if "REGION" not in k)
        return [*(each.password for each in self.both), *keys]

    def swapped(self) -> Repository:
        """The second repository, with this one as its second. Raises BackupFailed."""
        if self.second is None:
            raise BackupFailed(
                "The recovery kit has no second repository.",
                remedy="Use the kit that `muster backup setup --second` wrote.",
            )
        former = self.model_copy(update={"second": None, "is_swapped": False})
        return self.second.model_copy(update={"second": former, "is_swapped": not self.is_swapped})

    @property
    def name(self) -> str:
        """The address without credentials, for messages."""
        return _CREDENTIALS.sub("", self.address)

    @property
    def folder(self) -> Path | None:
        """The repository's folder, if it is on this computer."""
        return Path(self.address) if self.address.startswith("/") else None

    @property
    def is_own(self) -> bool:
        """Whether it is the local repository, which Muster keeps on its own computer unasked."""
        return bool(self.folder and self.folder.name == f"local-{self.home_id}")


def own_kit(settings: Settings) -> Path:
    """The home's copy of the recovery kit, which `muster backup setup` writes."""
    return settings.home / KIT


def is_configured(settings: Settings) -> bool:
    """Whether this home has a repository for its backups."""
    return settings.backup_repository is not None or own_kit(settings).exists()


def repository_of(settings: Settings) -> Repository:
    """The repository in the settings, else the one in the home's kit. Raises BackupFailed."""
    if not is_configured(settings):
        raise BackupFailed(
            "No backup repository is set.",
            remedy="To start making backups: muster backup setup. To restore one, give "
            "`muster backup restore` your recovery kit, or set backup_repository and "
            "backup_password.",
        )
    if settings.backup_repository is None:
        return read_kit(own_kit(settings))
    if settings.backup_password is None:
        raise BackupFailed(
            "The setting backup_repository is set, but backup_password is not.",
            remedy="Set it too, and keep a copy elsewhere: nothing else opens the backups.",
        )
    address = settings.backup_repository.get_secret_value()
    password = settings.backup_password.get_secret_value()
    kit = read_or_warn(settings.home, own_kit(settings), Repository)
    if kit and kit.address == address:  # it has the credentials, and the second repository
        return kit.model_copy(update={"password": password})
    if kit and kit.second and kit.second.address == address:
        # After `restore --second`, the setting still names the repository that was lost.
        return kit if kit.is_swapped else kit.swapped()
    return Repository(address=address, password=password)


def keepers(settings: Settings, fleet: Sequence[Machine]) -> list[Machine]:
    """The machines that keep this home's backups, also after a renaming or a reinstallation."""
    try:
        both = repository_of(settings).both
    except BackupFailed:
        return []
    return [machine for machine in fleet if any(is_on(each, machine) for each in both)]


def is_on(repository: Repository, machine: Machine) -> bool:
    """Whether the machine holds the repository: by host key, address, or name in any domain."""
    if repository.sftp and {*repository.sftp.host_keys} & {*(machine.ssh_host_keys or ())}:
        return True
    host = host_of(repository)
    if is_local(repository):
        return host == machine.address or is_this_computer(machine)
    return bool({host, host.partition(".")[0]} & {machine.name, machine.address})


def is_local(repository: Repository) -> bool:
    """Whether it is a folder of this computer, or has a loopback address."""
    return bool(repository.folder) or host_of(repository) in _LOOPBACK


def host_of(repository: Repository) -> str:
    return found[1].strip("[]").lower() if (found := _SERVER.match(repository.name)) else ""


def is_off(host: str) -> str:
    """The cause that all failures of an unreachable repository share, also those of its volumes."""
    return f"{host} is off or not on the network, so its backup repository does not answer."


def is_this_computer(machine: Machine) -> bool:
    """Under `up`, a loopback address may be a port that is forwarded to a virtual machine."""
    is_forwarded = machine.address in _LOOPBACK and not control_node.addresses()
    return machine.address in own_addresses() and not is_forwarded


def is_read_only(settings: Settings, repository: Repository) -> bool:
    """Whether the repository is a folder that a control node's services may not write to."""
    folder = None if repository.is_own else repository.folder
    return bool(
        folder and control_node.addresses() and not folder.is_relative_to(settings.cache_dir)
    )


def read_kit(path: Path) -> Repository:
    """Read a recovery kit. Raises BackupFailed."""
    try:
        return Repository.model_validate(json.loads(path.read_bytes()))  # any Unicode encoding
    except OSError as error:
        cause = error.strerror
    except ValueError:  # its text would quote the password
        cause = "it is damaged, another kind of file, or from a newer Muster"
    raise BackupFailed(
        f"The recovery kit {path} cannot be read: {cause}.",
        remedy="Use the file that `muster backup setup` wrote.",
    )


def write_kit(path: Path, repository: Repository) -> None:
    """Write a recovery kit that only its owner can read."""
    atomic_write(path, kit_text(repository), 0o600)


def kit_text(repository: Repository) -> str:
    """The content of a recovery kit's file."""
    return repository.model_dump_json(indent=2, exclude_none=True) + "\n"
