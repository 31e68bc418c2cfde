"""Add health, health history, alerts and remembered packages"""

import sqlalchemy as sa
from alembic import op

revision = "0004"
down_revision = "0003"
branch_labels = None
depends_on = None

_SAMPLED = (
    "online",
    "load",
    "memory_percent",
    "disk_percent",
    "temperature_celsius",
    "battery_percent",
)


def upgrade() -> None:
    op.add_column("machines", sa.Column("health", sa.Text()))
    op.add_column("machines", sa.Column("packages", sa.JSON(), server_default="[]", nullable=False))
    op.create_table(
        "health_samples",
        sa.Column("step", sa.Integer(), primary_key=True),
        sa.Column("start", sa.BigInteger(), primary_key=True),
        sa.Column("machine_id", sa.String(36), primary_key=True),
        sa.Column("seconds_on", sa.Double(), nullable=False),
        *(sa.Column(f"{name}_sum", sa.Double(), nullable=False) for name in _SAMPLED),
        *(sa.Column(f"{name}_count", sa.Integer(), nullable=False) for name in _SAMPLED),
        sqlite_with_rowid=False,
    )
    op.create_table(
        "alerts",
        sa.Column("topic", sa.Text(), primary_key=True),
        sa.Column("machine", sa.Text(), primary_key=True),
        sa.Column("text", sa.Text(), nullable=False),
        sa.Column("opened_at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("closed_at", sa.DateTime(timezone=True)),
        sa.Column("expires_at", sa.DateTime(timezone=True)),
        sa.Column("episodes", sa.Integer(), nullable=False),
        sa.Column("notified", sa.Boolean(), nullable=False),
    )


def downgrade() -> None:
    op.drop_table("alerts")
    op.drop_table("health_samples")
    op.drop_column("machines", "packages")
    op.drop_column("machines", "health")
