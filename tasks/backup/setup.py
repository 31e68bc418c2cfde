"""Choose and create a backup repository, and write its recovery kit."""

import secrets
from collections.abc import Collection, Sequence

from clients.restic import NoRepository, Restic
from fleet import data_disk
from fleet.backup import status
from fleet.backup.repository import Repository, SftpLogin, own_kit, read_kit, write_kit
from fleet.errors import InvalidRequest
from fleet.host.ssh_logins import login
from fleet.models import Machine
from fleet.settings import Settings
from fleet.states import MachineState
from tasks.backup import work
from tasks.backup.save import check_source
from tasks.ssh import ensure_key

PLAYBOOK = "backup_target.yaml"
# As in the role backup_target.
_USER, _FOLDER = "muster-backup", "/repositories"


def propose(fleet: Sequence[Machine], own_addresses: Collection[str]) -> Machine:
    """The healthy machine with the most free space. Pure. Raises InvalidRequest."""

    def free_space(machine: Machine) -> int:
        mounts = {each.mount: each.free_bytes for each in machine.health.readings.filesystems or ()}
        if machine.data_disk:
            return mounts.get(data_disk.MOUNT, 0)
        return mounts.get("/var", mounts.get("/", 0))

    able = [
        each
        for each in fleet
        if each.state is MachineState.READY and each.health.status == "online"
        if each.address not in own_addresses and not each.has_failing_disk
    ]
    if not able:
        raise InvalidRequest(
            "No other machine is ready, online and healthy enough to keep the backups.",
            remedy="Name a second disk or a restic address: muster backup setup FOLDER",
        )
    return max(able, key=free_space)


def at_address(settings: Settings, address: str) -> Repository:
    """A repository at a folder or a restic address."""
    return Repository(address=address, password=_password(settings), home_id=_home_id(settings))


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
    restic = Restic(settings, repository)
    try:
        restic.snapshots()
    except NoRepository:
        restic.create()
    write_kit(own_kit(settings), repository)


def _password(settings: Settings) -> str:
    """The setting, else the present kit's password, else a new one."""
    if settings.backup_password is not None:
        return settings.backup_password.get_secret_value()
    kit = own_kit(settings)
    return read_kit(kit).password if kit.exists() else secrets.token_urlsafe(32)


def _home_id(settings: Settings) -> str:
    with work.locked(settings):
        return status.update(settings.home).home_id
