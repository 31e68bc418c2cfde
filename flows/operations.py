"""The flows of the catalogue. `flows.operations.install_packages` is made when it is imported."""

import inspect
from typing import Any

from prefect.flows import Flow

from catalogue.deployments import flow_signature
from catalogue.entries import deployed
from catalogue.operation import Operation
from fleet.home.settings import load_settings
from flows.runtime.hooks import lifecycle_flow
from flows.steps.operations.perform import perform


def flow_of(operation: Operation) -> Flow[..., str]:
    """The Prefect flow that performs an operation."""
    signature = inspect.Signature(
        [
            inspect.Parameter(
                each.name,
                inspect.Parameter.POSITIONAL_OR_KEYWORD,
                default=each.default,
                annotation=each.annotation,
            )
            for each in sorted(flow_signature(operation), key=lambda each: not each.is_required)
        ]
    )

    def body(*args: Any, **kwargs: Any) -> str:
        given = signature.bind(*args, **kwargs)
        given.apply_defaults()
        return perform(operation, given.arguments)

    body.__name__ = body.__qualname__ = operation.name.replace("-", "_")
    body.__doc__, body.__signature__ = operation.help, signature  # pyrefly: ignore[missing-attribute]
    body.__annotations__ = {name: each.annotation for name, each in signature.parameters.items()}
    first = operation.parameters[0].name if operation.on_cluster and operation.parameters else ""
    return lifecycle_flow(name=operation.name, flow_run_name=f"{{{first}}}" if first else None)(
        body
    )


def __getattr__(name: str) -> Flow[..., str]:
    wanted = name.replace("_", "-")
    found = deployed().get(wanted)
    if found is None and not name.startswith("_"):
        found = deployed(load_settings().site).get(wanted)
    if found is None:
        raise AttributeError(f"There is no operation {wanted}, or its file cannot be read.")
    return flow_of(found)
