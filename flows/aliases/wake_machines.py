"""The released name of a flow of the catalogue."""

from flows.operations import wake_machines as wake_machines  # noqa: PLC0414
