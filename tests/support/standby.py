"""Make this computer count as a control node, and give it a standby's records."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import UTC, datetime, timedelta
from typing import Any
from unittest.mock import patch

from fleet.cluster import standby
from fleet.home.settings import Settings
from fleet.machines.records import Machine

OWN_ADDRESS = "198.51.100.200"


@contextmanager
def as_control_node(name: str) -> Iterator[None]:
    with (
        patch("fleet.home.control_node.addresses", return_value=frozenset({OWN_ADDRESS})),
        patch("socket.gethostname", return_value=name),
    ):
        yield


def stand_by(settings: Settings, machine: Machine, **state: Any) -> None:
    """Record the choice, a fresh copy and a working watch, as the flow and the feed do."""
    now = datetime.now(UTC)
    standby.choose(settings, machine)
    usual = {"machine": machine.id, "since": now, "rest_at": now}
    usual["watched_until"] = now + timedelta(hours=1)
    standby.publish(settings, standby.Freshness.model_validate(usual | state))


def take_over_from(settings: Settings, former: str, at: datetime) -> None:
    times = {"recent_at": at - timedelta(minutes=6), "rest_at": at - timedelta(hours=1)}
    record = standby.Takeover(former=former, at=at, is_by_hand=False, **times)
    (settings.home / standby.TAKEOVER).write_text(record.model_dump_json())
