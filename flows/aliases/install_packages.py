"""The released name of a flow of the catalogue."""

from flows.operations import install_packages as install_packages  # noqa: PLC0414
