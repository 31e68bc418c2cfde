"""Add a Debian machine with the page's line, and dismiss a failure, against real machines."""

import subprocess
import uuid
from collections.abc import Iterator

import pytest
from playwright.sync_api import Page, expect
from sqlalchemy import update

from fleet.home import todo
from fleet.machines.registry.tables import MachineRow
from fleet.machines.states import MachineState
from lab import machine as laboratory
from tests.support.mission_control import needs_you, press, row, visit
from tests.support.muster_up import Stand, wait_until

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3600)]
PC, NAME = "lab-9", "desk"


@pytest.fixture
def new_pc(stand: Stand) -> Iterator[None]:
    """A Debian machine that Muster does not know. The shared machines pass for not yet ready."""

    def set_ready(times: dict[str, object]) -> None:
        with stand.registry.write() as session:
            for name, at in times.items():
                session.execute(update(MachineRow).filter_by(name=name).values(ready_at=at))

    laboratory.boot(stand.settings, PC)
    before: dict[str, object] = {each.name: each.ready_at for each in stand.machines()}
    set_ready(dict.fromkeys(before))
    yield
    set_ready(before)
    if any(each.name == NAME for each in stand.machines()):
        stand.muster("machine", "retire", NAME, "--yes", seconds=600)
    laboratory.destroy(stand.settings, PC)


@pytest.mark.usefixtures("new_pc")
def test_the_pages_line_adds_a_machine_and_ticks_the_checklist(stand: Stand, page: Page) -> None:
    step = page.locator("#first-steps li").filter(has_text="Add a PC")
    press(step, "Set up")
    page.get_by_label("Its name").fill(NAME)
    press(page, "Get the line")
    press(page, "Approve")
    page.context.grant_permissions(["clipboard-read", "clipboard-write"])
    press(page.locator(".copyable", has_text="MUSTER_TOKEN"), "Copy")
    expect(page.locator("#toast")).to_contain_text("Copied")
    line = page.evaluate("navigator.clipboard.readText()")
    visit(page, "")
    expect(step.get_by_role("link", name="Set up")).to_be_visible()  # a name alone is no PC
    command = laboratory.console_command(stand.settings, PC, ["sh", "-c", line])
    subprocess.run(command, stdin=subprocess.DEVNULL, check=True, timeout=900)
    ended = {MachineState.READY, MachineState.FAILED}
    wait_until(lambda: stand.machine(NAME).state in ended, "the machine", 1500, stand.explain)
    assert MachineState.READY is stand.machine(NAME).state, stand.explain()
    expect(step).to_contain_text("Done")
    expect(row(page, NAME)).to_contain_text("Online")


def test_a_failure_is_dismissed(stand: Stand, page: Page) -> None:
    wanted = {"machine": stand.names[0], "model": "no-such-model"}
    run = stand.prefect.create_run(
        "serve-model/serve-model", wanted, idempotency_key=uuid.uuid4().hex, name=""
    )
    failure = needs_you(page, "").filter(has=page.locator(f'a[href*="{run.id}"]'))
    press(failure, "Dismiss")
    expect(failure).to_have_count(0)
    entries = todo.read(stand.settings.todo_file)
    assert [False] == [each.open for each in entries if each.flow_run_id == run.id]
