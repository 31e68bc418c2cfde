"""Alembic entry point: migrates using the connection from `fleet.machines.registry.database`."""

from alembic import context

from fleet.machines.registry.tables import Base

connection = context.config.attributes["connection"]
context.configure(
    connection=connection,
    target_metadata=Base.metadata,
    render_as_batch=connection.dialect.name == "sqlite",
)
with context.begin_transaction():
    context.run_migrations()
