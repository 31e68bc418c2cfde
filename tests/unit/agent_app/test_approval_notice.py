"""What a notification says about a request that waits."""

import asyncio
from datetime import UTC, datetime
from types import SimpleNamespace
from unittest.mock import AsyncMock

from agent_app.background import report_approvals
from agent_app.records import Approval


def test_it_names_only_the_tool_and_the_machine() -> None:
    command = ["nmcli", "device", "wifi", "connect", "home", "password", "hunter22"]
    waiting = Approval.model_construct(
        id="1",
        tool="ssh",
        title=f"Run {' '.join(command)} on attic",
        arguments={"machine": "attic", "command": command},
        expires_at=datetime.now(UTC),
    )
    fake_services = SimpleNamespace(
        approval_queue=SimpleNamespace(open=AsyncMock(return_value=[waiting])),
        gate=SimpleNamespace(redact=str),
        api=AsyncMock(),
    )
    asyncio.run(report_approvals(fake_services, set()))
    assert "ssh on attic" == fake_services.api.approval_waiting.call_args.args[1]
