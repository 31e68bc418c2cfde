"""Add the audit log"""

import sqlalchemy as sa
from alembic import op

revision = "0012"
down_revision = "0011"
branch_labels = None
depends_on = None

_TEXTS = "change who entrance api_key action what outcome detail approved_by run"


def upgrade() -> None:
    op.create_table(
        "audit",
        sa.Column("id", sa.Integer(), primary_key=True, autoincrement=True),
        sa.Column("at", sa.DateTime(timezone=True), nullable=False),
        *(sa.Column(name, sa.Text(), nullable=False) for name in _TEXTS.split()),
        sa.Column("titles", sa.JSON(), nullable=False),
        sa.Column("results", sa.JSON(), nullable=False),
    )
    for name in ("change", "outcome", "run"):
        op.create_index(f"ix_audit_{name}", "audit", [name], unique=name == "change")


def downgrade() -> None:
    op.drop_table("audit")
