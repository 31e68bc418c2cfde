"""Start and stop the smallest language model on a real machine, from the page."""

import pytest
from playwright.sync_api import Page, expect

from tests.support.mission_control import press, row, visit
from tests.support.muster_up import Stand, wait_until

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]
MODEL = "smollm2-135m"


def approve(stand: Stand, page: Page, flow: str, preview: str) -> None:
    """Approve the request whose preview says this, and wait until its run has completed."""
    earlier = {run.id for run in stand.prefect.recent_runs()}
    expect(page.get_by_label("Approvals")).to_contain_text(preview)
    press(page, "Approve")

    def ended() -> list[str]:
        runs = [run for run in stand.prefect.recent_runs() if run.id not in earlier]
        real = [run for run in runs if run.flow == flow and not run.parameters.get("check")]
        return [run.state_type for run in real if run.has_ended]

    wait_until(ended, f"{flow} to end", 1500, stand.explain, every=3)
    assert ["COMPLETED"] == ended(), stand.explain()


def server(stand: Stand, machine: str) -> str:
    """The ids of the model's processes."""
    return stand.on_machine(machine, "pgrep", "--full", f"alias[ ]{MODEL}")


@pytest.mark.usefixtures("cluster")
def test_a_chosen_model_runs_until_it_is_stopped(stand: Stand, page: Page) -> None:
    name, *others = stand.names
    visit(page, "models")
    own = row(page, name).filter(has_text="Choose a model")
    press(own, "Choose a model")
    press(row(page, MODEL), "Start")
    approve(stand, page, "serve-model", "SmolLM2 135M Instruct, as you chose")
    expect(page.get_by_role("heading", level=1)).to_contain_text("Serving")
    assert [name] == [each for each in (name, *others) if server(stand, each)]
    visit(page, "")
    expect(page.locator("#first-steps li").filter(has_text="Serve a model")).to_contain_text("Done")
    plan = stand.muster("model", "place", "--plan", seconds=600)
    assert f"{name}: SmolLM2 135M Instruct, as you chose" in plan

    visit(page, "models")
    press(own, "Stop")
    approve(stand, page, "stop-model", f"{name} stops serving {MODEL}")
    expect(own).to_contain_text("Stopped")
    stand.muster("cluster", "repair", seconds=900)
    assert "" == server(stand, name)
    assert f"{name}: no model, because you stopped" in stand.muster(
        "model", "place", "--plan", seconds=600
    )
    assert "as you chose" in stand.muster("model", "start", name, "--plan", seconds=600)
