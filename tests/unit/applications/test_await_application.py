"""How long a run waits for an application, and what it says meanwhile. The clock is a fake."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from fleet.cluster.jobs.deployments import JobReport, JobState
from fleet.cluster.jobs.details import Usage
from standalone.base.errors import DeploymentFailed, StillStarting
from tasks.cluster import deployment

STATE = JobState(name="shop", status="running", running=1, waiting=0, is_application=True)


@pytest.mark.parametrize(("crashes", "error"), [(False, StillStarting), (True, DeploymentFailed)])
def test_only_a_crash_makes_a_long_start_a_failure(monkeypatch, crashes, error):
    slept, told = list[float](), list[str]()
    clock = SimpleNamespace(monotonic=lambda: sum(slept), sleep=slept.append)
    monkeypatch.setattr(deployment, "time", clock)

    def explain(_):
        minutes = 0 if crashes else int(sum(slept) // 60)
        web = Usage.model_construct(
            task="web", health="starting", memory_bytes=0, starting_minutes=minutes
        )
        return JobReport(state=STATE, containers=(web,))

    jobs = Mock(explain=explain, observe=lambda _: Mock(allocations=()))
    with pytest.raises(error) as raised:
        deployment.await_application(jobs, "shop", tell=told.append)
    assert "rollback" not in str(raised.value)
    expected = [f"Starting for {each} min without a crash" for each in range(1, 21)]
    assert expected * (not crashes) == [each.partition(":")[0] for each in told]
