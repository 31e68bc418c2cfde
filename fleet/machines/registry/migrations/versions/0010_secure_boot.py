"""Add what GRUB reports of a PC: Secure Boot, and a system on its disks"""

import sqlalchemy as sa
from alembic import op

revision = "0010"
down_revision = "0009"
branch_labels = None
depends_on = None


def upgrade() -> None:
    op.add_column("machines", sa.Column("secure_boot", sa.Boolean(), nullable=True))
    op.add_column("machines", sa.Column("has_own_system", sa.Boolean(), nullable=True))
    # Until now, every network boot ran iPXE, which Secure Boot refuses.
    op.execute("UPDATE machines SET secure_boot = FALSE WHERE booted_at IS NOT NULL")


def downgrade() -> None:
    op.drop_column("machines", "has_own_system")
    op.drop_column("machines", "secure_boot")
