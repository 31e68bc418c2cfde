"""Who may ask the agent what: the decisions, as tables."""

import hashlib
from pathlib import Path

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.web.auth.access import (
    FAILURE_SECONDS,
    FAILURES,
    Failures,
    headers_of,
    is_open,
    judge_host,
    judge_origin,
    sent_key,
    sent_ticket,
    source_of,
)
from agent_app.web.auth.tickets import TICKET_SECONDS, Holder, Tickets
from agent_app.web.problems import WrongPlace
from fleet.base.host.listening import is_loopback
from fleet.home.keys import Keyring
from fleet.home.settings import Settings
from standalone.base.errors import InvalidRequest

KEY = "correct-horse"
DIGEST = hashlib.sha256(KEY.encode()).hexdigest()
OTHER = hashlib.sha256(b"another").hexdigest()
LAN = "10.0.0.7"
LOOP = "127.0.0.1"


@pytest.mark.parametrize(
    ("key", "digests", "expected"),
    [
        (KEY, (DIGEST,), DIGEST[:8]),
        (KEY, (OTHER, DIGEST), DIGEST[:8]),
        (KEY, (OTHER,), None),
        (KEY, (), None),
        (DIGEST, (DIGEST,), None),
        ("", (DIGEST,), None),
        ("\udcff", (DIGEST,), None),
    ],
)
def test_a_key_counts_by_its_digest(
    key: str, digests: tuple[str, ...], expected: str | None, tmp_path: Path
) -> None:
    """Only the key itself opens the door; its digest does not."""
    found = Keyring(Settings(home=tmp_path, agent_keys=digests)).authenticate(key)
    assert expected == (found and found.requester)


@pytest.mark.parametrize(
    ("hosts", "listens_on", "origins", "expected"),
    [
        (["127.0.0.1:8000"], LOOP, (), None),
        (["127.8.9.1:8000"], LOOP, (), None),
        (["localhost"], LOOP, (), None),
        (["LocalHost:1"], LOOP, (), None),
        (["muster.localhost:8000"], LOOP, (), None),
        (["[::1]:8000"], "::1", (), None),
        (["evil.example:8000"], LOOP, (), WrongPlace),
        (["127.0.0.1.evil.example"], LOOP, (), WrongPlace),
        (["localhost.evil.example"], LOOP, (), WrongPlace),
        (["10.0.0.7"], LOOP, (), WrongPlace),
        (["agent.example"], LOOP, ("https://agent.example",), None),
        (["agent.example:81"], LOOP, ("https://agent.example",), WrongPlace),
        (["agent.lan:8000"], "0.0.0.0", (), None),
        ([f"{LAN}:8000"], "0.0.0.0", (), None),
        ([], LOOP, (), InvalidRequest),
        (["localhost", "evil.example"], LOOP, (), InvalidRequest),
        (["localhost:8000/x"], LOOP, (), InvalidRequest),
        (["user@localhost"], LOOP, (), InvalidRequest),
        ([""], "0.0.0.0", (), InvalidRequest),
        (["a b"], "0.0.0.0", (), InvalidRequest),
    ],
)
def test_on_loopback_only_names_of_loopback_reach_the_agent(
    hosts: list[str], listens_on: str, origins: tuple[str, ...], expected: type | None
) -> None:
    """A name that was pointed at this host behind its owner's back is refused."""
    found = judge_host(hosts, listens_on, origins)
    assert (None if expected is None else expected) == (None if found is None else type(found))


@pytest.mark.parametrize(
    ("sent", "host", "origins", "allowed"),
    [
        ([], "localhost:8000", (), True),
        (["http://localhost:8000"], "localhost:8000", (), True),
        (["https://localhost:8000"], "localhost:8000", (), True),
        (["HTTP://LOCALHOST:8000"], "localhost:8000", (), True),
        (["http://localhost:8001"], "localhost:8000", (), False),
        (["http://localhost"], "localhost:8000", (), False),
        (["http://evil.example"], "localhost:8000", (), False),
        (["null"], "localhost:8000", (), False),
        ([""], "localhost:8000", (), False),
        (["http://localhost:8000", "http://evil.example"], "localhost:8000", (), False),
        (["https://ui.example"], "localhost:8000", ("https://ui.example",), True),
        (["https://ui.example"], "localhost:8000", ("https://ui.example/",), True),
        (["http://ui.example"], "localhost:8000", ("https://ui.example",), False),
        (["https://ui.example.evil.example"], "localhost:8000", ("https://ui.example",), False),
    ],
)
def test_a_page_asks_its_own_agent_alone(
    sent: list[str], host: str, origins: tuple[str, ...], allowed: bool
) -> None:
    """Of pages, ours and those named by a setting may ask; programs send no origin."""
    assert allowed == (judge_origin(sent, host, origins) is None)


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        (["Bearer abc"], "abc"),
        (["bearer abc"], "abc"),
        (["BEARER   abc "], "abc"),
        (["Basic abc"], None),
        (["Bearer"], None),
        (["Bearer "], None),
        (["abc"], None),
        (["Bearer a", "Bearer b"], None),
        ([], None),
    ],
)
def test_one_bearer_header_carries_the_key(values: list[str], expected: str | None) -> None:
    """Two Authorization headers are none: which one counted would be anyone's guess."""
    assert expected == sent_key({"authorization": values})


@pytest.mark.parametrize(
    ("keys", "opened", "host", "expected"),
    [
        ((), True, LOOP, True),
        ((), True, "::1", True),
        ((), True, "localhost", True),
        ((), False, LOOP, False),
        ((), True, "0.0.0.0", False),
        ((), True, LAN, False),
        ((DIGEST,), True, LOOP, False),
    ],
)
def test_without_a_key_the_agent_is_closed_unless_opened_on_loopback(
    tmp_path: Path, keys: tuple[str, ...], opened: bool, host: str, expected: bool
) -> None:
    """It takes an explicit setting, loopback alone, and no key that somebody would rely on."""
    settings = Settings(
        home=tmp_path, agent_keys=keys, agent_open_on_loopback=opened, agent_host=host
    )
    assert expected == is_open(settings)


@pytest.mark.parametrize(
    ("client", "expected"),
    [
        (("10.1.2.3", 5), "10.1.2.3"),
        (("::ffff:10.1.2.3", 5), "10.1.2.3"),
        (("2001:db8::1", 5), "2001:db8::/64"),
        (("fe80::1%eth0", 5), "fe80::/64"),
        (None, "unknown"),
        (("", 0), "unknown"),
    ],
)
def test_a_source_is_an_address_or_a_network(client: object, expected: str) -> None:
    """Somebody with an IPv6 network has not 2**64 sources."""
    assert expected == source_of({"client": client})


class Clock:
    def __init__(self) -> None:
        self.now = 1000.0

    def __call__(self) -> float:
        return self.now


def test_wrong_keys_block_their_source_for_a_minute() -> None:
    """The twentieth wrong key blocks; a minute after the oldest the source may try again."""
    clock = Clock()
    failures = Failures(clock)
    for _ in range(FAILURES):
        assert failures.blocked_for("a", "k") == 0
        failures.failed("a")
    assert FAILURE_SECONDS == failures.blocked_for("a", "k")
    assert failures.blocked_for("b", "k") == 0
    clock.now += FAILURE_SECONDS + 0.1
    assert failures.blocked_for("a", "k") == 0


def test_a_key_that_was_right_is_not_blocked_by_wrong_ones() -> None:
    """A stray script with an old key does not lock out the page beside it."""
    failures = Failures(Clock())
    failures.succeeded("a", "right")
    for _ in range(FAILURES):
        failures.failed("a")
    assert failures.blocked_for("a", "right") == 0
    assert failures.blocked_for("a", "wrong") > 0
    assert failures.blocked_for("a", "other") > 0


def test_failures_of_many_sources_stay_bounded() -> None:
    """A flood from countless addresses does not fill the memory."""
    failures = Failures(Clock())
    for number in range(12_000):
        failures.failed(str(number))
        failures.succeeded(str(number), "k")
    assert len(failures._times) == len(failures._proven) == 10_000


def test_a_ticket_is_good_once() -> None:
    """Redeemed twice, it is nobody's."""
    tickets = Tickets()
    ticket = tickets.issue(Holder("ab"))
    assert ticket not in repr(vars(tickets))
    assert Holder("ab") == tickets.redeem(ticket)
    assert tickets.redeem(ticket) is None
    assert tickets.redeem("made-up") is None


@pytest.mark.parametrize(("later", "expected"), [(0.0, "ab"), (-0.1, "ab"), (0.1, None)])
def test_a_ticket_expires(later: float, expected: str | None) -> None:
    """After its seconds a ticket opens nothing."""
    clock = Clock()
    tickets = Tickets(clock)
    ticket = tickets.issue(Holder("ab"))
    clock.now += TICKET_SECONDS + later
    assert (expected and Holder(expected)) == tickets.redeem(ticket)


def test_tickets_that_nobody_redeems_stay_bounded() -> None:
    """The oldest go first."""
    tickets = Tickets(Clock())
    issued = [tickets.issue(Holder("ab")) for _ in range(1500)]
    assert 1000 == len(tickets._open)
    assert tickets.redeem(issued[0]) is None
    assert Holder("ab") == tickets.redeem(issued[-1])


@pytest.mark.parametrize(
    ("kind", "query", "expected"),
    [
        ("websocket", b"ticket=abc", "abc"),
        ("websocket", b"since=3&ticket=abc&ticket=def", "abc"),
        ("websocket", b"", None),
        ("http", b"ticket=abc", None),
    ],
)
def test_tickets_open_the_socket_alone(kind: str, query: bytes, expected: str | None) -> None:
    """In the address of anything else, where logs keep it, a ticket is nothing."""
    assert expected == sent_ticket({"type": kind, "query_string": query})


@given(st.lists(st.tuples(st.binary(max_size=20), st.binary(max_size=20)), max_size=5))
def test_any_headers_can_be_judged(headers: list[tuple[bytes, bytes]]) -> None:
    """No bytes in headers make the judgement fail."""
    found = headers_of({"headers": headers})
    sent_key(found)
    hosts = found.get("host", [])
    if judge_host(hosts, LOOP, ()) is None:
        judge_origin(found.get("origin", []), hosts[0], ())


@pytest.mark.parametrize(
    ("host", "expected"),
    [("127.0.0.1", True), ("[::1]", True), ("localhost.", True), ("0.0.0.0", False), ("x", False)],
)
def test_loopback_is_known_by_address_and_name(host: str, expected: bool) -> None:
    """0.0.0.0 is every address, so it is not loopback."""
    assert expected == is_loopback(host)
