"""The cluster's secrets: what is made when it is needed, and what is told when it is lost."""

import asyncio
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from clients.cluster.connection import read_status
from fleet.cluster import credentials
from fleet.home.pki.authority import SERVER_LIFE, Authority, excluded_names, read_facts
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL, SERVER
from standalone.base.errors import SetupFailed
from tests.unit.cluster.test_cluster import pc

NOW = datetime(2026, 11, 24, tzinfo=UTC)


def test_lost_tokens_are_named(tmp_path: Path) -> None:
    """Before any server is asked, which could only refuse."""
    server = pc("a", labels={LABEL: SERVER})
    with pytest.raises(SetupFailed, match=r"cluster/consul\.token cannot be read"):
        asyncio.run(read_status(Settings(home=tmp_path), [server]))


def test_a_member_without_a_token_gets_one(tmp_path: Path) -> None:
    """As one whose joining ended after it was chosen; the others wait for the tokens of all."""
    settings, member = Settings(home=tmp_path), pc("a")
    token = credentials.node_token(settings, member)
    credentials.prepare(settings, [member], NOW)
    assert token == credentials.node_token(settings, member)


def test_ended_certificates_are_found_beside_damaged_ones(tmp_path: Path) -> None:
    """`prepare` makes the damaged one anew as well, but nobody can say when it ended."""
    settings, members = Settings(home=tmp_path), [pc("a"), pc("b"), pc("c")]
    credentials.prepare(settings, members[:2], NOW)
    damaged = credentials.folder_of(settings) / "b" / "node.crt"
    damaged.write_bytes(damaged.read_bytes()[:100])
    later = NOW + SERVER_LIFE + timedelta(days=1)
    assert [] == credentials.expired(settings, members, NOW)
    assert ["a"] == credentials.expired(settings, members, later)
    assert credentials.prepare(settings, members, later)
    assert [] == credentials.expired(settings, members, later)


@pytest.mark.parametrize("name", ["a", "nomad", "muster", "localhost"])
def test_a_revocation_spares_the_next_machine_of_that_name(tmp_path: Path, name: str) -> None:
    settings = Settings(home=tmp_path)
    folder, server = credentials.folder_of(settings), {LABEL: SERVER}
    credentials.prepare(settings, [other := pc("b")], NOW)
    for machine in (pc(name, labels=server).model_copy(update={"id": id_}) for id_ in "xyz"):
        credentials.prepare(settings, [machine], NOW)
        credentials.mark_as_up_to_date(settings, other)
        names = read_facts(folder / machine.id / "node.crt").names
        before = excluded_names(Authority(folder))
        assert not any(f".{each}".endswith(f".{x}") for each in names for x in before)
        credentials.revoke(settings, machine)
        (revoked,) = excluded_names(Authority(folder)) - before
        assert revoked in names
        assert not credentials.is_up_to_date(settings, other)
    assert not credentials.prepare(settings, [other], NOW)
