"""The released name of a flow of the catalogue."""

from flows.operations import update_machines as update_machines  # noqa: PLC0414
