"""Add the history of CPU usage, of network and disk traffic, and of the disks' SMART data"""

import sqlalchemy as sa
from alembic import op

revision = "0011"
down_revision = "0010"
branch_labels = None
depends_on = None

_SAMPLED = (
    "cpu_percent",
    "network_in_rate",
    "network_out_rate",
    "disk_read_rate",
    "disk_write_rate",
)
_SMART = (
    "reallocated",
    "pending",
    "uncorrectable",
    "errors",
    "wear_percent",
    "spare_percent",
    "celsius",
)


def upgrade() -> None:
    for name in _SAMPLED:
        for suffix, kind in (("sum", sa.Double()), ("count", sa.Integer())):
            column = sa.Column(f"{name}_{suffix}", kind, server_default="0", nullable=False)
            op.add_column("health_samples", column)
    op.create_table(
        "disk_samples",
        sa.Column("day", sa.Integer(), primary_key=True),
        sa.Column("machine_id", sa.String(36), primary_key=True),
        sa.Column("disk", sa.Text(), primary_key=True),
        sa.Column("at", sa.DateTime(timezone=True), nullable=False),
        sa.Column("health", sa.Text(), nullable=False),
        *(sa.Column(name, sa.BigInteger()) for name in _SMART),
        sqlite_with_rowid=False,
    )


def downgrade() -> None:
    op.drop_table("disk_samples")
    # The previous release would never expire the one-minute intervals.
    op.execute("DELETE FROM health_samples WHERE step = 60")
    for name in _SAMPLED:
        op.drop_column("health_samples", f"{name}_sum")
        op.drop_column("health_samples", f"{name}_count")
