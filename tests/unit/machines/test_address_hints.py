"""Which hints about addresses are tried, and what counts as proof."""

import pytest
from hypothesis import given
from hypothesis import strategies as st
from zeroconf import DNSOutgoing, DNSPointer

from clients.mdns import answered_names
from fleet.machines.address_hints import LOGINS_PER_ROUND, Hint, missing, objection, to_try
from tests.unit.machines.test_inventory_view import NOW, machine

OLD, NEW = "10.0.0.3", "10.0.0.4"


@pytest.mark.parametrize(
    ("health", "is_missing"),
    [
        ({"status": "online"}, False),
        ({"status": "online", "failing_since": NOW}, True),
        ({"status": "off"}, True),
        ({"refusal": {"reason": "host_key", "detail": "", "since": NOW}}, True),
        ({"refusal": {"reason": "port", "detail": "", "since": NOW}}, True),
        ({"refusal": {"reason": "key", "detail": "", "since": NOW}}, False),
    ],
)
def test_a_machine_is_searched_for_unless_its_host_key_answers(health, is_missing: bool) -> None:
    assert is_missing == bool(missing([machine("a", health=health)]))


def test_clones_with_one_host_key_are_not_followed() -> None:
    assert [] == missing([machine("a"), machine("b")])


def test_the_stored_address_and_link_local_ones_are_no_hints() -> None:
    claimed = {"id-of-a": [OLD, "169.254.7.7", NEW, NEW]}
    assert [Hint("id-of-a", NEW)] == to_try([machine("a")], claimed, {}, 1)


def test_a_flood_is_bounded_and_starves_no_true_hint() -> None:
    fleet, false = [machine("a"), machine("b")], [f"10.0.1.{n}" for n in range(20)]
    claimed = {"id-of-a": [*false, NEW], "id-of-b": ["10.0.0.5"]}
    first = to_try(fleet, claimed, {}, 1)
    assert LOGINS_PER_ROUND == len(first)
    assert Hint("id-of-b", "10.0.0.5") in first
    retry_at = dict.fromkeys(first, 10)
    assert set(first).isdisjoint(to_try(fleet, claimed, retry_at, 9))
    assert Hint("id-of-a", NEW) in to_try(fleet, claimed, retry_at, 11)


@pytest.mark.parametrize(
    ("output", "why"),
    [
        (f"Welcome to {OLD}\nmuster: 900 172.17.0.1 {NEW}", "None"),
        (f"muster: 900 {NEW}4", "forwards"),
        (f"muster: 900 {NEW} {OLD}", "still has"),
        (f"muster: 9 {NEW}", "booting"),
        ("", "forwards"),
    ],
)
def test_only_a_machine_that_has_really_moved_is_accepted(output: str, why: str) -> None:
    assert why in str(objection(output, OLD, NEW))


@given(st.integers(0, 50), st.binary(max_size=12), st.integers(0, 60))
def test_a_damaged_answer_raises_nothing(at: int, damage: bytes, length: int) -> None:
    answer = DNSOutgoing(0x8400, multicast=False, id_=7)
    answer.add_answer_at_time(DNSPointer("_Muster._tcp.local.", 12, 1, 10, "pc.local."), 0)
    [packet] = answer.packets()
    assert [{"_muster._tcp.local."}, set()] == [answered_names(packet, each) for each in (7, 8)]
    answered_names((packet[:at] + damage + packet[at + len(damage) :])[:length], 7)
