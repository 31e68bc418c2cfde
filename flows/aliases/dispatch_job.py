"""The released name of a flow of the catalogue."""

from flows.operations import dispatch_job as dispatch_job  # noqa: PLC0414
