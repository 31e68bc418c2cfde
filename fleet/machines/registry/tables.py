"""The registry's tables, the same on SQLite and PostgreSQL.

The conditions of partial indexes are only in the migrations: they are dialect-specific, so
declaring them here would make every command load the drivers of both databases.
"""

import uuid
from datetime import UTC, datetime
from typing import Any

from sqlalchemy import (
    JSON,
    BigInteger,
    Column,
    DateTime,
    Dialect,
    Double,
    Float,
    ForeignKey,
    Index,
    Integer,
    String,
    Table,
    Text,
    TypeDecorator,
)
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, relationship

from fleet.machines.careful import MODE, PORT, USER
from fleet.machines.data_disk import VARIABLE as DATA_DISK
from fleet.machines.hardware import Hardware, read_hardware
from fleet.machines.readings.disk_history import COUNTS
from fleet.machines.readings.records import Health
from fleet.machines.readings.table import WITH_HISTORY

ID_LENGTH = 36
NAME_LENGTH = 63
STATE_LENGTH = 20


def new_id() -> str:
    return str(uuid.uuid4())


class UtcDateTime(TypeDecorator[datetime]):
    """A time in UTC. SQLite stores no time zone, so reading adds it."""

    impl = DateTime(timezone=True)
    cache_ok = True

    def process_bind_param(self, value: datetime | None, dialect: Dialect) -> datetime | None:
        del dialect
        return None if value is None else value.astimezone(UTC)

    def process_result_value(self, value: datetime | None, dialect: Dialect) -> datetime | None:
        del dialect
        if value is None:
            return None
        return value.replace(tzinfo=UTC) if value.tzinfo is None else value.astimezone(UTC)


class HardwareJson(TypeDecorator[Hardware]):
    """Hardware stored as JSON, omitting unreported fields."""

    impl = JSON(none_as_null=True)
    cache_ok = True

    def process_bind_param(self, value: Hardware | None, dialect: Dialect) -> Any:
        del dialect
        return None if value is None else value.model_dump(mode="json", exclude_defaults=True)

    def process_result_value(self, value: Any, dialect: Dialect) -> Hardware | None:
        del dialect
        return None if value is None else read_hardware(value)


class HealthJson(TypeDecorator[Health]):
    """Health as JSON text, without unknown values."""

    impl = Text
    cache_ok = True

    def process_bind_param(self, value: Health | None, dialect: Dialect) -> str | None:
        del dialect
        return None if value is None else value.model_dump_json(exclude_none=True)

    def process_result_value(self, value: str | None, dialect: Dialect) -> Health | None:
        del dialect
        return None if value is None else Health.model_validate_json(value)


class Base(DeclarativeBase):
    pass


class MachineRow(Base):
    __tablename__ = "machines"
    __table_args__ = (
        # The name of a retired machine is free again.
        Index("uq_machines_living_name", "name", unique=True),
        # Both identify a PC: some boards share one UUID, and network cards are swapped.
        Index("uq_machines_living_pc", "mac", "smbios_uuid", unique=True),
    )

    id: Mapped[str] = mapped_column(String(ID_LENGTH), primary_key=True, default=new_id)
    name: Mapped[str] = mapped_column(String(NAME_LENGTH))
    state: Mapped[str] = mapped_column(String(STATE_LENGTH), index=True)
    reason: Mapped[str | None] = mapped_column(Text)
    address: Mapped[str | None] = mapped_column(String(45))
    mac: Mapped[str | None] = mapped_column(String(17))
    boot_id: Mapped[str | None] = mapped_column(String(ID_LENGTH))
    ssh_host_keys: Mapped[list[str] | None] = mapped_column(JSON)
    hardware: Mapped[Hardware | None] = mapped_column(HardwareJson)
    created_at: Mapped[datetime] = mapped_column(UtcDateTime)
    updated_at: Mapped[datetime] = mapped_column(UtcDateTime)
    ready_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    smbios_uuid: Mapped[str | None] = mapped_column(String(ID_LENGTH))
    vendor: Mapped[str | None] = mapped_column(String(80))
    product: Mapped[str | None] = mapped_column(String(80))
    serial: Mapped[str | None] = mapped_column(String(80))
    firmware: Mapped[str | None] = mapped_column(String(8))
    architecture: Mapped[str | None] = mapped_column(String(16))
    booted_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    inspection: Mapped[Hardware | None] = mapped_column(HardwareJson)
    inspected_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    waiting_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    secure_boot: Mapped[bool | None]
    has_own_system: Mapped[bool | None]
    labels: Mapped[dict[str, str]] = mapped_column(JSON, default=dict, server_default="{}")
    packages: Mapped[list[str]] = mapped_column(JSON, default=list, server_default="[]")
    variables: Mapped[dict[str, Any]] = mapped_column(JSON, default=dict, server_default="{}")
    stored_health: Mapped[Health | None] = mapped_column("health", HealthJson)

    @property
    def health(self) -> Health:
        """The stored health, with the status set to unknown if the last check is stale."""
        return (self.stored_health or Health()).as_of(datetime.now(UTC))

    @property
    def careful(self) -> bool:
        return bool((self.variables or {}).get(MODE))

    @property
    def ssh_user(self) -> str | None:
        return (self.variables or {}).get(USER)

    @property
    def ssh_port(self) -> int | None:
        return (self.variables or {}).get(PORT)

    @property
    def data_disk(self) -> str | None:
        return (self.variables or {}).get(DATA_DISK, {}).get("serial")


SAMPLED = ("online", *WITH_HISTORY)
# One row per machine and interval of `step` seconds from `start`, a Unix time.
HEALTH_SAMPLES = Table(
    "health_samples",
    Base.metadata,
    Column("step", Integer, primary_key=True),
    Column("start", BigInteger, primary_key=True),
    Column("machine_id", String(ID_LENGTH), primary_key=True),
    Column("seconds_on", Double, nullable=False),
    *(Column(f"{name}_sum", Double, nullable=False) for name in SAMPLED),
    *(Column(f"{name}_count", Integer, nullable=False) for name in SAMPLED),
)
# The fields of `DiskSample`. `day` counts from 1970, and `disk` is a `SmartDisk.key`.
DISK_SAMPLES = Table(
    "disk_samples",
    Base.metadata,
    Column("day", Integer, primary_key=True),
    Column("machine_id", String(ID_LENGTH), primary_key=True),
    Column("disk", Text, primary_key=True),
    Column("at", UtcDateTime, nullable=False),
    Column("health", Text, nullable=False),
    *(Column(name, BigInteger) for name in (*COUNTS, "celsius")),
)


class AlertRow(Base):
    """The fields of `fleet.health.alerts.Alert`."""

    __tablename__ = "alerts"

    topic: Mapped[str] = mapped_column(Text, primary_key=True)
    machine: Mapped[str] = mapped_column(Text, primary_key=True)
    text: Mapped[str] = mapped_column(Text)
    opened_at: Mapped[datetime] = mapped_column(UtcDateTime)
    closed_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    expires_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    episodes: Mapped[int]
    notified: Mapped[bool]


class OutboxRow(Base):
    """A `fleet.health.outbox.Outbox`. `target` is a digest, because the URL is a secret."""

    __tablename__ = "outboxes"

    target: Mapped[str] = mapped_column(Text, primary_key=True)
    content: Mapped[dict[str, Any]] = mapped_column(JSON)


class WatchRow(Base):
    """The fields of `fleet.health.stored.watches.Watch`."""

    __tablename__ = "watches"

    name: Mapped[str] = mapped_column(Text, primary_key=True)
    valid_until: Mapped[datetime] = mapped_column(UtcDateTime)
    findings: Mapped[list[dict[str, Any]]] = mapped_column(JSON)


class MuteRow(Base):
    """The fields of `fleet.health.conditions.Mute`."""

    __tablename__ = "mutes"

    target: Mapped[str] = mapped_column(Text, primary_key=True)
    until: Mapped[datetime] = mapped_column(UtcDateTime)
    by: Mapped[str] = mapped_column(Text)


class LimitRow(Base):
    """The fields of `fleet.machines.limits.Limit`. A machine's `target` is its id."""

    __tablename__ = "limits"

    reading: Mapped[str] = mapped_column(Text, primary_key=True)
    scope: Mapped[str] = mapped_column(Text, primary_key=True)
    target: Mapped[str] = mapped_column(Text, primary_key=True)
    value: Mapped[float] = mapped_column(Float)
    by: Mapped[str] = mapped_column(Text)


class GrantRow(Base):
    """Permission for one boot, to install or to inspect. Only digests of its tokens are stored."""

    __tablename__ = "grants"
    __table_args__ = (
        # Only one grant of a machine can wait, even if several operators approve it at once.
        Index("uq_grants_waiting", "machine_id", unique=True),
    )

    id: Mapped[str] = mapped_column(String(ID_LENGTH), primary_key=True, default=new_id)
    machine_id: Mapped[str] = mapped_column(ForeignKey("machines.id"), index=True)
    kind: Mapped[str] = mapped_column(String(10))
    disk: Mapped[dict[str, Any] | None] = mapped_column(JSON)
    created_at: Mapped[datetime] = mapped_column(UtcDateTime)
    created_by: Mapped[str] = mapped_column(String(80))
    expires_at: Mapped[datetime] = mapped_column(UtcDateTime)
    claimed_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    claimed_from: Mapped[str | None] = mapped_column(String(45))
    assets_version: Mapped[str | None] = mapped_column(String(80))
    fetch_digest: Mapped[str | None] = mapped_column(String(64), unique=True)
    fetched_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    fetched_from: Mapped[str | None] = mapped_column(String(45))
    report_digest: Mapped[str | None] = mapped_column(String(64), unique=True)
    phase: Mapped[str | None] = mapped_column(String(20))
    last_report_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    last_line: Mapped[str | None] = mapped_column(Text)
    finished_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    outcome: Mapped[str | None] = mapped_column(String(20))
    revoked_at: Mapped[datetime | None] = mapped_column(UtcDateTime)

    machine: Mapped[MachineRow] = relationship(lazy="joined", innerjoin=True)

    @property
    def machine_name(self) -> str:
        return self.machine.name


class TokenRow(Base):
    """A machine's token for one enrolment. Only its SHA-256 is stored."""

    __tablename__ = "tokens"

    id: Mapped[str] = mapped_column(String(ID_LENGTH), primary_key=True, default=new_id)
    machine_id: Mapped[str] = mapped_column(ForeignKey("machines.id"), index=True)
    digest: Mapped[str] = mapped_column(String(64), unique=True)
    ssh_host_keys: Mapped[list[str] | None] = mapped_column(JSON)
    created_at: Mapped[datetime] = mapped_column(UtcDateTime)
    expires_at: Mapped[datetime] = mapped_column(UtcDateTime)
    spent_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    revoked_at: Mapped[datetime | None] = mapped_column(UtcDateTime)

    machine: Mapped[MachineRow] = relationship(lazy="joined", innerjoin=True)


class ProvisioningRow(Base):
    """A provisioning. Queued rows form the outbox until they are submitted to Prefect."""

    __tablename__ = "jobs"
    __table_args__ = (
        Index("uq_jobs_machine_boot", "machine_id", "kind", "boot_id", unique=True),
        Index("ix_jobs_state_created", "state", "created_at"),
    )

    id: Mapped[str] = mapped_column(String(ID_LENGTH), primary_key=True, default=new_id)
    machine_id: Mapped[str] = mapped_column(ForeignKey("machines.id"), index=True)
    kind: Mapped[str] = mapped_column(String(40))
    state: Mapped[str] = mapped_column(String(STATE_LENGTH))
    boot_id: Mapped[str | None] = mapped_column(String(ID_LENGTH))
    flow_run_id: Mapped[str | None] = mapped_column(String(ID_LENGTH), index=True)
    attempts: Mapped[int] = mapped_column(Integer, default=0)
    error: Mapped[str | None] = mapped_column(Text)
    created_at: Mapped[datetime] = mapped_column(UtcDateTime)
    submitted_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    started_at: Mapped[datetime | None] = mapped_column(UtcDateTime)
    finished_at: Mapped[datetime | None] = mapped_column(UtcDateTime)

    machine: Mapped[MachineRow] = relationship(lazy="joined", innerjoin=True)

    @property
    def machine_name(self) -> str:
        return self.machine.name


class EventRow(Base):
    __tablename__ = "events"

    id: Mapped[int] = mapped_column(Integer, primary_key=True, autoincrement=True)
    at: Mapped[datetime] = mapped_column(UtcDateTime)
    machine_id: Mapped[str | None] = mapped_column(ForeignKey("machines.id"), index=True)
    job_id: Mapped[str | None] = mapped_column(ForeignKey("jobs.id"))
    kind: Mapped[str] = mapped_column(String(40))
    message: Mapped[str] = mapped_column(Text)
    data: Mapped[dict[str, Any] | None] = mapped_column(JSON)

    # Never read. They make SQLAlchemy insert machine and provisioning before the event.
    machine: Mapped[MachineRow | None] = relationship()
    provisioning: Mapped[ProvisioningRow | None] = relationship()


class AuditRow(Base):
    __tablename__ = "audit"

    id: Mapped[int] = mapped_column(Integer, primary_key=True, autoincrement=True)
    at: Mapped[datetime] = mapped_column(UtcDateTime)
    change: Mapped[str] = mapped_column(Text, index=True, unique=True)
    who: Mapped[str] = mapped_column(Text)
    entrance: Mapped[str] = mapped_column(Text)
    api_key: Mapped[str] = mapped_column(Text)
    action: Mapped[str] = mapped_column(Text)
    what: Mapped[str] = mapped_column(Text)
    outcome: Mapped[str] = mapped_column(Text, index=True)
    detail: Mapped[str] = mapped_column(Text)
    approved_by: Mapped[str] = mapped_column(Text)
    run: Mapped[str] = mapped_column(Text, index=True)
    titles: Mapped[dict[str, str]] = mapped_column(JSON)
    results: Mapped[list[dict[str, Any]]] = mapped_column(JSON)
