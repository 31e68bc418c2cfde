"""An operation as a Prefect deployment. Pure."""

from typing import Any

from catalogue.operation import Operation
from catalogue.parameters import Arg, Parameter

PREFECT_USER = "a user of Prefect"
_MACHINES = Arg("Names of machines or groups, or `machines` for all.", pattern=r"[\w.-]{1,253}")
_ACCEPT = Arg("Accept only these losses, such as `quorum` or `job:notes`.", most=10_000)
_FORCE = Arg("Accept any loss that the guard does not refuse, except one of data.")
_IDS = Arg("If given, only machines with these ids are changed.")


def flow_signature(operation: Operation) -> tuple[Parameter, ...]:
    """The operation's own parameters, and those that every flow of the catalogue has."""
    common = (
        Parameter("force", bool, _FORCE, False),
        Parameter("accept", list[str] | None, _ACCEPT, None),
        Parameter("requested_by", str, Arg("Who asked, for the timeline."), PREFECT_USER),
    )
    if operation.on_cluster:
        return (*operation.parameters, *common, *operation.basis)
    ids = Parameter("machine_ids", list[str] | None, _IDS, None)
    machines = Parameter("machines", list[str], _MACHINES)
    return (machines, *operation.parameters, *common, ids, *operation.basis)


def deployment_of(operation: Operation) -> dict[str, Any]:
    """The fields of its deployment, as Prefect's API takes them."""
    parameters = flow_signature(operation)
    return {
        "name": operation.name,
        "entrypoint": f"flows.operations.{operation.name.replace('-', '_')}",
        "description": operation.help,
        "tags": [f"agent:{operation.risk}", "operation"],
        "parameter_openapi_schema": {
            "title": "Parameters",
            "type": "object",
            "properties": {
                each.name: each.schema() | {"title": each.name, "position": position}
                for position, each in enumerate(parameters)
            },
            "required": [each.name for each in parameters if each.is_required],
        },
    }
