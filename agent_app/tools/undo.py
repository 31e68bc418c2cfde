"""Find the steps that undo a call, from what it has changed."""

from agent_app.approvals.tool import Arguments
from catalogue.entries import operation_of_tool
from catalogue.inverses import inverse_steps
from catalogue.plans import Step
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from fleet.machines.operations.results import read_results


async def undo_steps(
    prefect: AsyncPrefect,
    tool: str,
    arguments: Arguments,
    *,
    run: str = "",
    approval: str = "",
    change: str = "",
    api: MusterApi | None = None,
) -> list[Step]:
    """The steps that undo a call. `run`, `approval` and `change` are ids in its result's `data`.

    If its run has ended, they undo only what it changed. Otherwise they assume that the call
    changes all that it names. Raises ServiceUnreachable.
    """
    operation = operation_of_tool(tool)
    if api and operation and operation.in_process and (change or approval):
        entries = await api.audit(change=change or approval)
        return inverse_steps(tool, arguments, entries[0].results if entries else None)
    found = await (prefect.runs([run]) if run else prefect.runs_of_keys([approval]))
    ended = [each for each in found.values() if each.has_ended]
    results = read_results(await prefect.artifacts(ended[0].id)) if ended else None
    return inverse_steps(tool, arguments, results)
