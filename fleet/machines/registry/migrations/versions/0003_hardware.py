"""Normalise hardware reports, and add labels"""

from typing import Any

import sqlalchemy as sa
from alembic import op

from fleet.machines.hardware import read_hardware

revision = "0003"
down_revision = "0002"
branch_labels = None
depends_on = None

_AT_ONCE = 500
_MACHINES = sa.table(
    "machines",
    sa.column("id", sa.String),
    sa.column("hardware", sa.JSON(none_as_null=True)),
    sa.column("inspection", sa.JSON(none_as_null=True)),
)


def upgrade() -> None:
    op.add_column("machines", sa.Column("labels", sa.JSON(), server_default="{}", nullable=False))
    connection, last = op.get_bind(), ""
    while rows := _after(connection, last):
        last = rows[-1].id
        connection.execute(
            sa.update(_MACHINES)
            .where(_MACHINES.c.id == sa.bindparam("of"))
            .values(hardware=sa.bindparam("hardware"), inspection=sa.bindparam("inspection")),
            [
                {
                    "of": row.id,
                    "hardware": _one_form(row.hardware),
                    "inspection": _one_form(row.inspection),
                }
                for row in rows
            ],
        )


def downgrade() -> None:
    # The form of the hardware is one that 0002 reads as well.
    op.drop_column("machines", "labels")


def _after(connection: sa.Connection, last: str) -> list[Any]:
    """The next batch of machines with a hardware report, ordered by id."""
    told = _MACHINES.c.hardware.is_not(None) | _MACHINES.c.inspection.is_not(None)
    query = sa.select(_MACHINES).where(_MACHINES.c.id > last, told)
    return list(connection.execute(query.order_by(_MACHINES.c.id).limit(_AT_ONCE)))


def _one_form(raw: Any) -> dict[str, Any] | None:
    if not isinstance(raw, dict):
        return None
    return read_hardware(raw).model_dump(mode="json", exclude_defaults=True)
