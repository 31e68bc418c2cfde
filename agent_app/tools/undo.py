"""Find the steps that undo a call, from what its flow run has changed."""

from agent_app.tools.model import Arguments
from catalogue.inverses import inverse_steps
from catalogue.plans import Step
from clients.prefect.client import AsyncPrefect
from fleet.operations.models import read_results


async def undo_steps(
    prefect: AsyncPrefect, tool: str, arguments: Arguments, *, run: str = "", approval: str = ""
) -> list[Step]:
    """The steps that undo a call. `run` and `approval` are the ids in its result's `data`.

    If its run has ended, they undo only what it changed. Otherwise they assume that the call
    changes all that it names. Raises ServiceUnreachable.
    """
    found = await (prefect.runs([run]) if run else prefect.runs_of_keys([approval]))
    ended = [each for each in found.values() if each.has_ended]
    results = read_results(await prefect.artifacts(ended[0].id)) if ended else None
    return inverse_steps(tool, arguments, results)
