"""The released name of a flow of the catalogue."""

from flows.operations import run_command as run_command  # noqa: PLC0414
