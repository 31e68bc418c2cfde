"""What the registry's functions return: frozen values, independent of the database."""

import re
from collections.abc import Mapping
from datetime import datetime
from enum import StrEnum
from typing import Any, Literal, Self

from pydantic import Field, computed_field, model_validator

from fleet.base.frozen import Frozen
from fleet.machines.groups import groups_of
from fleet.machines.hardware import Disk, Hardware
from fleet.machines.readings.records import Health
from fleet.machines.states import UNMONITORED_STATES, MachineState, ProvisioningState

FORMER_ADDRESSES = "muster_former_addresses"
"""Among a machine's variables: the addresses that it has left."""


class Machine(Frozen):
    """One machine. Times are in UTC; `hardware` is what the machine reported.

    The fields from `smbios_uuid` to `booted_at` hold what a PC reported when it booted from the
    network; they are None for a machine that never did. `mac` and `smbios_uuid` together identify a
    PC. `firmware` is "bios" or "uefi".
    """

    id: str
    name: str
    state: MachineState
    reason: str | None
    address: str | None
    mac: str | None
    boot_id: str | None
    ssh_host_keys: tuple[str, ...] | None
    hardware: Hardware | None
    created_at: datetime
    updated_at: datetime
    ready_at: datetime | None
    smbios_uuid: str | None = None
    vendor: str | None = None
    product: str | None = None
    serial: str | None = None
    firmware: str | None = None
    architecture: str | None = None
    booted_at: datetime | None = None
    inspected_at: datetime | None = None
    waiting_at: datetime | None = None
    """When the PC last asked from the waiting system whether it is approved."""
    secure_boot: bool | None = None
    """Whether Secure Boot was on when it last started GRUB from the network; None if unknown."""
    labels: Mapping[str, str] = {}
    inventory_groups: tuple[str, ...] = Field(default=(), exclude_if=lambda groups: not groups)
    """Its further groups in the owner's inventory, if `with_inventory_groups` has looked."""
    packages: tuple[str, ...] = ()
    data_disk: str | None = None
    """The serial number of its disk for volumes and backups."""
    variables: dict[str, Any] = Field(default={}, exclude=True, repr=False)
    """What operations have set, for the inventory. It names accounts, so it is never served."""
    careful: bool = Field(default=False, exclude_if=lambda careful: not careful)
    """Whether the roles keep the owner's settings on it."""
    ssh_user: str | None = Field(default=None, exclude_if=lambda user: user is None)
    ssh_port: int | None = Field(default=None, exclude_if=lambda port: port is None)
    """The login that `machine add user@host` has set up."""
    health: Health = Health()

    @computed_field
    @property
    def groups(self) -> tuple[str, ...]:
        """Its Ansible inventory groups: from its labels and hardware, then the owner's."""
        return groups_of(self.labels, self.hardware) + self.inventory_groups

    @property
    def has_failing_disk(self) -> bool:
        """Whether a disk fails SMART or has pending sectors: live, else by the inspection."""
        live = self.health.readings.smart or ()
        judged = [disk for disk in live if disk.health != "unknown"]
        disks = judged or (self.hardware.disks if self.hardware else ())
        return any(d.health == "failing" for d in disks) or any(d.pending for d in live)

    @property
    def can_be_managed(self) -> bool:
        """Whether Ansible can manage the machine: not retired, with an address and host keys.

        While a machine is being installed, its address and keys are those of its old system.
        """
        return bool(self.state not in UNMONITORED_STATES and self.address and self.ssh_host_keys)


_DISK_VALUE = re.compile(r"[A-Za-z0-9](?:[A-Za-z0-9 ._:+=@#-]{0,126}[A-Za-z0-9._+=@#-])?")


SMALLEST_DISK = 10_100_000_000
"""The minimum disk size in bytes for Debian, with boot, EFI and swap partitions."""
TOO_SMALL = "it is too small: the installer takes 10.1 GB"


class DiskSelector(Frozen):
    """Selects the disk to wipe: by serial number, by name in /dev/disk/by-id, or as the smallest
    non-removable disk (`value` is then empty).
    """

    by: Literal["serial", "id", "smallest"] = Field(description="How the disk is named.")
    value: str = Field(default="", max_length=128, description="Its serial, or by-id name.")

    @model_validator(mode="after")
    def _fits(self) -> Self:
        if self.by == "smallest":
            if self.value:
                raise ValueError("selecting the smallest disk takes no value")
        elif not _DISK_VALUE.fullmatch(self.value):
            raise ValueError(
                "a disk's name may contain only letters, digits, inner spaces and . _ : + = @ # -"
            )
        return self

    @property
    def words(self) -> str:
        """A description of the disk for messages, such as "its smallest disk"."""
        if self.by == "smallest":
            return "its smallest disk"
        return f"the disk {self.value}"

    def names(self, disk: Disk) -> bool:
        """Whether this selects the disk by its serial number or id."""
        if self.by == "serial":
            return (disk.serial or "").strip() == self.value
        return self.by == "id" and self.value in disk.by_id


class GrantKind(StrEnum):
    INSTALL = "install"
    INSPECT = "inspect"


class Grant(Frozen):
    """Permission for one boot of one machine: to install on `disk`, or to inspect (no disk).

    A grant is pending until claimed, revoked or expired. A claimed grant ends with `finished_at`
    and `outcome` ("installed", "inspected" or "aborted"), or is revoked.
    """

    id: str
    machine_id: str
    machine_name: str
    kind: GrantKind
    disk: DiskSelector | None
    created_at: datetime
    created_by: str
    expires_at: datetime
    claimed_at: datetime | None
    claimed_from: str | None
    assets_version: str | None
    fetched_at: datetime | None
    fetched_from: str | None
    phase: str | None
    last_report_at: datetime | None
    last_line: str | None
    finished_at: datetime | None
    outcome: str | None
    revoked_at: datetime | None


class InstallStage(StrEnum):
    """Where a PC is on its way to `ready`. The messages `stage-…` describe each."""

    NONE = "none"
    UNSEEN = "unseen"
    INSPECT_RESTART = "inspect-restart"
    INSPECTING = "inspecting"
    WAITING = "waiting"
    AWAY = "away"
    STARTING = "starting"
    RESTART = "restart"
    EXPIRED = "expired"
    WITHDRAWN = "withdrawn"
    INSTALLING = "installing"
    SILENT = "silent"
    INSTALL_FAILED = "install-failed"
    FIRST_START = "first-start"
    NOT_BACK = "not-back"
    CONFIGURING = "configuring"
    SETUP_FAILED = "setup-failed"
    READY = "ready"


InstallWord = Literal["none", "waiting", "expired", "running", "stale", "ended", "revoked"]


class Wording(Frozen):
    """What happens, and what the owner must do."""

    title: str
    detail: str


class InstallStatus(Frozen):
    """A machine's installation. `word` is the state of its newest boot grant.

    `words` describes `stage` in each language; `text` and `remedy` are the English words, with a
    command. `step` is 0 for the approval, 1 to 3 in the installer, 4 for the first start, 5 for
    the configuration and 6 when it is ready. `is_waiting`: an approval needs no restart.
    """

    word: InstallWord
    text: str
    remedy: str = ""
    stage: InstallStage = InstallStage.NONE
    step: int = 0
    is_waiting: bool = False
    needs_owner: bool = False
    can_approve: bool = False
    words: Mapping[str, Wording] = {}
    warnings: Mapping[str, tuple[str, ...]] = {}
    """Signs of trouble in the PC's firmware, in each language."""

    def said(self, language: str = "en") -> str:
        """The title, the detail and any warnings as sentences."""
        words = self.words.get(language) or Wording(title=self.text, detail=self.remedy)
        return " ".join((f"{words.title}. {words.detail}", *self.warnings.get(language, ())))


class Provisioning(Frozen):
    """A machine's configuration after a call home. The database and the API call it a job.

    Its id is the idempotency key of its flow run.
    """

    id: str
    machine_id: str
    machine_name: str
    kind: str
    state: ProvisioningState
    boot_id: str | None
    flow_run_id: str | None
    attempts: int
    error: str | None
    created_at: datetime
    submitted_at: datetime | None
    started_at: datetime | None
    finished_at: datetime | None


class Event(Frozen):
    """One line of a machine's timeline."""

    id: int
    at: datetime
    machine_id: str | None
    job_id: str | None
    kind: str
    message: str
    data: dict[str, Any] | None
