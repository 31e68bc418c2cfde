"""Which of the cluster's experts the agent may use, and what their trials measured. Pure."""

from collections.abc import Iterable, Mapping, Sequence

from agent_app.llm.experts import Expert
from fleet.models import trials as model_trials
from fleet.models.trials import Trial


def adopted(
    experts: Iterable[Expert], trials: Sequence[Trial], ranks: Mapping[str, int]
) -> tuple[Expert, ...]:
    """Leave out the experts whose trial is pending or has failed, and describe the others."""
    found = list[Expert]()
    for expert in experts:
        known: dict[str, object] = {"quality": ranks.get(expert.model or "")}
        if trial := model_trials.current(trials, expert.job or "", expert.machine or ""):
            if not trial.is_adopted:
                continue
            known["parts"] = tuple(part.machine for part in trial.parts)
            if trial.writing:
                known |= {"tokens_per_second": trial.writing, "read_per_second": trial.reading}
                known["measured_at"] = trial.at
        found.append(expert.model_copy(update=known))
    return tuple(found)
