"""Add network boot facts, and boot grants to install or inspect"""

import sqlalchemy as sa
from alembic import op

from fleet.machines.registry.tables import UtcDateTime

revision = "0002"
down_revision = "0001"
branch_labels = None
depends_on = None

_LIVING_PC = "state != 'retired' AND smbios_uuid IS NOT NULL"
_WAITING = "claimed_at IS NULL AND revoked_at IS NULL"


def _moment() -> UtcDateTime:
    return UtcDateTime(timezone=True)


def upgrade() -> None:
    for column in (
        sa.Column("smbios_uuid", sa.String(length=36), nullable=True),
        sa.Column("vendor", sa.String(length=80), nullable=True),
        sa.Column("product", sa.String(length=80), nullable=True),
        sa.Column("serial", sa.String(length=80), nullable=True),
        sa.Column("firmware", sa.String(length=8), nullable=True),
        sa.Column("architecture", sa.String(length=16), nullable=True),
        sa.Column("booted_at", _moment(), nullable=True),
        sa.Column("inspection", sa.JSON(), nullable=True),
        sa.Column("inspected_at", _moment(), nullable=True),
    ):
        op.add_column("machines", column)
    op.create_index(
        "uq_machines_living_pc",
        "machines",
        ["mac", "smbios_uuid"],
        unique=True,
        sqlite_where=sa.text(_LIVING_PC),
        postgresql_where=sa.text(_LIVING_PC),
    )
    op.create_table(
        "grants",
        sa.Column("id", sa.String(length=36), nullable=False),
        sa.Column("machine_id", sa.String(length=36), nullable=False),
        sa.Column("kind", sa.String(length=10), nullable=False),
        sa.Column("disk", sa.JSON(), nullable=True),
        sa.Column("created_at", _moment(), nullable=False),
        sa.Column("created_by", sa.String(length=80), nullable=False),
        sa.Column("expires_at", _moment(), nullable=False),
        sa.Column("claimed_at", _moment(), nullable=True),
        sa.Column("claimed_from", sa.String(length=45), nullable=True),
        sa.Column("assets_version", sa.String(length=80), nullable=True),
        sa.Column("fetch_digest", sa.String(length=64), nullable=True),
        sa.Column("fetched_at", _moment(), nullable=True),
        sa.Column("fetched_from", sa.String(length=45), nullable=True),
        sa.Column("report_digest", sa.String(length=64), nullable=True),
        sa.Column("phase", sa.String(length=20), nullable=True),
        sa.Column("last_report_at", _moment(), nullable=True),
        sa.Column("last_line", sa.Text(), nullable=True),
        sa.Column("finished_at", _moment(), nullable=True),
        sa.Column("outcome", sa.String(length=20), nullable=True),
        sa.Column("revoked_at", _moment(), nullable=True),
        sa.ForeignKeyConstraint(["machine_id"], ["machines.id"]),
        sa.PrimaryKeyConstraint("id"),
        sa.UniqueConstraint("fetch_digest"),
        sa.UniqueConstraint("report_digest"),
    )
    op.create_index("ix_grants_machine_id", "grants", ["machine_id"])
    op.create_index(
        "uq_grants_waiting",
        "grants",
        ["machine_id"],
        unique=True,
        sqlite_where=sa.text(_WAITING),
        postgresql_where=sa.text(_WAITING),
    )


def downgrade() -> None:
    op.drop_table("grants")
    op.drop_index("uq_machines_living_pc", table_name="machines")
    for name in (
        "smbios_uuid",
        "vendor",
        "product",
        "serial",
        "firmware",
        "architecture",
        "booted_at",
        "inspection",
        "inspected_at",
    ):
        op.drop_column("machines", name)
