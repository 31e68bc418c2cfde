"""The released name of a flow of the catalogue."""

from flows.operations import restart_service as restart_service  # noqa: PLC0414
