"""A machine boots anew, and calls home, while a run configures it: what its new run does."""

from datetime import UTC, datetime
from pathlib import Path

import pytest
from prefect.logging import disable_run_logger

from fleet.home.settings import Settings
from fleet.machines.registry import enrolment, machines, provisionings, tokens
from fleet.machines.registry.database import open_registry
from flows import handle_call_home
from flows.runtime import runs
from flows.runtime.records import Records
from tests.support.enrolled import BOOT, NEXT_BOOT, report


@pytest.mark.parametrize("is_ready", [True, False])
def test_the_new_run_configures_only_what_is_not_ready(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, is_ready: bool
) -> None:
    """It had waited for the machine's lock, and looks what became of its provisioning meanwhile."""
    settings = Settings(home=tmp_path)
    registry = open_registry(settings.registry_url)
    now = datetime.now(UTC)
    with registry.write() as session:
        machine = machines.add(session, "node-1", now=now)
        token = tokens.mint(session, machine, now=now, life=3600)
    called: list[str] = []
    for boot in (BOOT, NEXT_BOOT):
        with registry.write() as session:
            told = enrolment.call_home(session, token, report(boot), peer="10.0.0.7", now=now)
            assert isinstance(told, enrolment.Accepted)
            called.append(told.provisioning.id)
            if boot == BOOT:
                provisionings.started(session, told.provisioning.id, "run-1", now=now)
    if is_ready:
        with registry.write() as session:
            provisionings.succeeded(session, called[0], now=now)

    configured: list[str] = []

    def configure(run: runs.Run, machine_id: str) -> object:
        configured.append(machine_id)
        return run.records.machine(machine_id)

    monkeypatch.setattr(handle_call_home, "configure", configure)
    token_of_run = runs._current.set(runs.Run("run-2", settings, Records(registry)))
    try:
        with disable_run_logger():
            body = handle_call_home.handle_call_home.fn.__wrapped__  # type: ignore[attr-defined]
            assert "node-1" == body(machine.id, called[1])
    finally:
        runs._current.reset(token_of_run)
        registry.close()
    assert ([] if is_ready else [machine.id]) == configured
