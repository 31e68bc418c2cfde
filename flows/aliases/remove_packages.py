"""The released name of a flow of the catalogue."""

from flows.operations import remove_packages as remove_packages  # noqa: PLC0414
