"""Find flow runs by what people type."""

from collections.abc import Iterable, Iterator

from clients.prefect.client import Prefect
from clients.prefect.deployments import PAGE
from clients.prefect.failures import NOT_RECORDED, PREVIEW
from clients.prefect.responses import FAILED_STATES, MACHINE_TAG, FlowRun
from runtime.terminal.flow_run import short_id
from standalone.base.errors import InvalidRequest

_SEARCHED = 2000
_SHORTEST_ID = 4


def recent(prefect: Prefect) -> Iterator[FlowRun]:
    """The newest runs, without previews and Muster's own bookkeeping."""
    return filter(_is_work, newest(prefect))


def newest(prefect: Prefect) -> Iterator[FlowRun]:
    for offset in range(0, _SEARCHED, PAGE):
        yield from (page := prefect.recent_runs(limit=PAGE, offset=offset))
        if len(page) < PAGE:
            return


def choose(wanted: str, runs: Iterable[FlowRun]) -> FlowRun:
    """The run for `last`, `failed`, a machine's name, or either end of an id. Pure."""
    key, partly = wanted.strip().lower(), dict[str, FlowRun]()
    for run in runs:
        is_meant = key in {"last", *machines_of(run)} or key == state_of(run) == "failed"
        if key in {run.id, short_id(run)} or (is_meant and _is_work(run)):
            return run
        if len(key) >= _SHORTEST_ID and run.id.startswith(key):
            partly[run.id] = run
    if len(partly) != 1:
        problem = "Several runs match" if partly else "No recent run matches"
        raise InvalidRequest(f"{problem} {wanted[:80]!r}.", remedy="See: muster runs list")
    return partly.popitem()[1]


def state_of(run: FlowRun) -> str:
    if run.state_type in FAILED_STATES:
        return "failed"
    if run.has_ended:
        return run.state_type.lower()
    return "running" if run.state_type in {"RUNNING", "CANCELLING"} else "waiting"


def machines_of(run: FlowRun) -> list[str]:
    tagged = [tag.removeprefix(MACHINE_TAG) for tag in run.tags if tag.startswith(MACHINE_TAG)]
    named = run.parameters.get("machines") or run.parameters.get("machine") or []
    return sorted(tagged or ([named] if isinstance(named, str) else map(str, named)))


def _is_work(run: FlowRun) -> bool:
    return run.deployment not in NOT_RECORDED and PREVIEW not in run.tags
