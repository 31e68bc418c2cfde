"""The owner's limits, from the command line and the API to a machine's conditions."""

import asyncio
import json
from datetime import UTC, datetime

import pytest
from typer.testing import CliRunner

from cli.commands.limit import app
from clients.errors import Refused
from clients.muster_api import MusterApi
from fleet.health.stored.checks import record_checks
from fleet.machines.hardware import Hardware
from fleet.machines.readings.check import Check
from fleet.machines.readings.exporter import Filesystem
from fleet.machines.readings.table import Readings
from fleet.machines.registry import events, limits, machines
from tests.integration.conftest import OPERATOR_KEY
from tests.support.health import add_ready

DISK = Readings(filesystems=[Filesystem(mount="/", size_bytes=4, free_bytes=1, used_percent=75)])


def test_a_machines_limit_overrides_its_groups_and_the_fleets(registry, settings, serve_api):
    api = serve_api(registry, settings)
    api.settings.operator_key_file.parent.mkdir(parents=True, exist_ok=True)
    api.settings.operator_key_file.write_text(OPERATOR_KEY)
    labels = {"a": {"nas": ""}, "b": {"nas": "", "old": ""}, "c": {}}
    fleet = [add_ready(registry, name, labels=each) for name, each in labels.items()]
    eager, now = settings.model_copy(update={"grace_period": 0}), datetime.now(UTC)

    def checked() -> list[tuple[float | None, int]]:
        with registry.write() as session:
            record_checks(session, [Check(each.id, now, DISK) for each in fleet], eager)
            found = [machines.get(session, each.id).health for each in fleet]
        return [(each.limits.get("disk_used"), len(each.problems)) for each in found]

    async def use(client: MusterApi) -> None:
        for target, value in (("a", 95), ("nas", 80), ("old", 70), ("all", 60)):
            await client.set_limit("disk", value, target, "op")
        assert [(95, 0), (70, 1), (60, 1)] == checked()
        for wrong in (("disk", 101, "a"), ("cores", 1, "a"), ("disk", 70, "nobody")):
            with pytest.raises(Refused):
                await client.set_limit(*wrong, "op")
        with registry.write() as session:
            machines.rename(session, "a", "z", now=now)
        assert ["all", "nas", "old", "z"] == [each.target for each in await client.limits()]
        assert 60 == (await client.remove_limit("disk_used")).value
        await client.remove_limit("disk", "old")
        assert [(95, 0), (80, 0), (None, 0)] == checked()
        with pytest.raises(Refused, match="no limit"):
            await client.remove_limit("disk", "old")
        await client.close()

    asyncio.run(use(MusterApi(api.settings)))
    with registry.write() as session:
        machines.retire(session, "z", now=now)
        assert ["nas"] == [each.target for each in limits.listing(session)]


def test_added_memory_becomes_the_machines_hardware(registry, settings):
    """Models are placed by that. What another kernel keeps for itself changes nothing."""
    pc, now = add_ready(registry, "pc-1"), datetime.now(UTC)
    with registry.write() as session:
        machines.locked(session, pc.id).hardware = Hardware(cores=2, memory_bytes=4_000_000_000)

    def after(memory: int | None) -> Hardware | None:
        with registry.write() as session:
            check = Check(pc.id, now, Readings(memory_bytes=memory))
            record_checks(session, [check], settings)
        with registry.read() as session:
            return machines.get(session, pc.id).hardware

    for memory in (4_000_000_000, 3_990_000_000, None):  # a booting PC has no exporter yet
        assert Hardware(cores=2, memory_bytes=4_000_000_000) == after(memory)
    assert Hardware(cores=2, memory_bytes=8_000_000_000) == after(8_000_000_000)
    with registry.read() as session:
        assert "pc-1 now has 8 GB of memory" == events.timeline(session, pc.id)[-1].message


def test_the_limit_command(settings, make_registry):
    add_ready(make_registry(settings.registry_url), "pc-1")

    def run(words: str) -> str:
        return CliRunner().invoke(app, words, env=settings.to_environment()).output

    assert "memory_used on pc-1 is 70" in run("set memory 70% --on pc-1")
    assert "not a number" in run("set memory much")
    assert "temperature 85 all default" in " ".join(run("list").split())
    assert [json.loads(run("list --json"))[0]] == [
        json.loads(run("remove memory --on pc-1 --json"))
    ]
    assert [] == json.loads(run("list --json"))
