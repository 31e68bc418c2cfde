"""The released name of a flow of the catalogue."""

from flows.operations import restart_job as restart_job  # noqa: PLC0414
