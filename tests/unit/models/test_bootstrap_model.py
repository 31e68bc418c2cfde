"""When bootstrap-agent places a control node's model."""

from typing import Any

import pytest

from fleet.home.settings import Settings
from flows.steps.models.bootstrap_model import why_not

JOB = {"expert-smollm2-135m"}


@pytest.mark.parametrize(
    ("settings", "state", "is_placed", "jobs", "reason"),
    [
        pytest.param({}, "", False, (), "", id="new cluster"),
        pytest.param({}, "started", False, (), "", id="after a failed download"),
        pytest.param({}, "started", False, JOB, "", id="after an unfinished deployment"),
        pytest.param({}, "started", True, JOB, "stay as they are", id="owner repaired it"),
        pytest.param({}, "done", False, JOB, "stay as they are", id="again"),
        pytest.param({}, "done", False, (), "muster model place", id="owner stopped it"),
        pytest.param({}, "", True, JOB, "stay as they are", id="owner placed"),
        pytest.param({}, "", True, (), "muster model place", id="owner placed and stopped"),
        pytest.param({}, "", False, JOB, "stay as they are", id="restored cluster"),
        pytest.param({"bootstrap_model": False}, "", False, (), "is off", id="switched off"),
        pytest.param({"local_expert": False}, "", False, (), "settings", id="no model here"),
        pytest.param({"experts": "a=http://a"}, "", False, (), "settings", id="other servers"),
    ],
)
def test_the_model_is_placed_once_unless_the_owner_decided(
    settings: dict[str, Any], state: str, is_placed: bool, jobs: set[str], reason: str
) -> None:
    found = why_not(
        Settings(**{"local_expert": True} | settings), state=state, is_placed=is_placed, jobs=jobs
    )
    assert reason in found
    assert bool(reason) == bool(found)
