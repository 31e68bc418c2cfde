"""A new preview for a run's retry, and the parameters with which that retry runs."""

from collections.abc import Mapping
from typing import Any

from catalogue.operation import Operation
from catalogue.requests import Arguments, acceptance, arguments_of
from fleet.applications import job_files
from fleet.home.settings import Settings

RENEWED = ("basis", "keeps_nomad")
"""The pins that describe the state, not the wish. A retry's preview pins them anew."""


def arguments_again(
    settings: Settings, operation: Operation, parameters: Mapping[str, Any]
) -> dict[str, Any]:
    """The arguments for requesting a run's change again. An approved job file becomes a draft."""
    given = arguments_of(operation, parameters)
    if operation.flow is None:
        return given
    if file := job_files.staged(settings.home, parameters.get("digest")):
        given["draft"] = job_files.keep_draft(settings.home, file)
    if machine := parameters.get("to"):
        given["machine"] = machine
    return given


def parameters_again(
    operation: Operation | None, parameters: Mapping[str, Any], approved: Arguments
) -> dict[str, Any]:
    """A run's parameters with the state and the losses of its retry's approval. Pure."""
    accepted = acceptance(approved)
    if operation and operation.flow is not None:
        accepted = {name: value for name, value in accepted.items() if name in operation.flow}
    kept = {name: value for name, value in parameters.items() if name not in RENEWED}
    return kept | accepted | {name: approved[name] for name in RENEWED if name in approved}
