"""Signing in: links, cookies, and what the command line prints."""

import asyncio
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest

from agent_app.storage.store import Store
from agent_app.web.auth.sign_ins import LINK_SECONDS, SignIns, is_own_request, sent_cookie
from fleet.base.host import addresses
from fleet.base.host.network_cards import main_interface
from fleet.home.settings import Settings
from runtime.terminal.sign_in import is_for_phones, link_lines, phone_lines, qr_lines
from runtime.up.phone import open_to_phones
from standalone.base.errors import SetupFailed

LINK = {"url": "http://192.168.1.5:8000/#sign-in=abc", "expires_in": 600}
ROUTES = """Iface\tDestination\tGateway\tFlags\tRefCnt\tUse\tMetric\tMask
tun0\t00000000\t010200C0\t0003\t0\t0\t50\t00000000
wlan0\t00000000\t010200C0\t0003\t0\t0\t600\t00000000
eth0\t00000000\t010200C0\t0003\t0\t0\t100\t00000000
eth1\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF
"""


class Clock:
    def __init__(self) -> None:
        self.now = datetime(2030, 1, 1, tzinfo=UTC)

    def __call__(self) -> datetime:
        return self.now


@pytest.fixture
def store(tmp_path: Path) -> Iterator[Store]:
    opened = Store(tmp_path / "agent.db")
    yield opened
    opened.close()


def test_a_link_signs_in_once_and_a_restart_keeps_it(store: Store) -> None:
    """The second use of a link gives nothing; who is signed in stays so in the next process."""

    async def scene() -> None:
        clock = Clock()
        signs = SignIns(store, 1000, clock)
        token = await signs.make_link("ab")
        made = await signs.exchange(token)
        assert made is not None
        assert await signs.exchange(token) is None
        again = SignIns(store, 1000, clock)
        await again.load()
        assert "ab" == again.holder(made.token)
        await again.sign_out(made.token)
        assert again.holder(made.token) is None
        third = SignIns(store, 1000, clock)
        await third.load()
        assert third.holder(made.token) is None

    asyncio.run(scene())


def test_links_and_sign_ins_end(store: Store) -> None:
    """A link after its ten minutes, a sign-in after its life."""

    async def scene() -> None:
        clock = Clock()
        signs = SignIns(store, 1000, clock)
        late, good = await signs.make_link("ab"), await signs.make_link("ab")
        made = await signs.exchange(good)
        assert made is not None
        clock.now += timedelta(seconds=LINK_SECONDS)
        assert await signs.exchange(late) is None
        assert "ab" == signs.holder(made.token)
        clock.now += timedelta(seconds=1000 - LINK_SECONDS)
        assert signs.holder(made.token) is None

    asyncio.run(scene())


def test_no_secret_is_kept(store: Store) -> None:
    """The database holds digests alone."""

    async def scene() -> None:
        signs = SignIns(store, 1000)
        token = await signs.make_link("ab")
        made = await signs.exchange(await signs.make_link("ab"))
        assert made is not None
        kept = store.path.read_bytes() + Path(f"{store.path}-wal").read_bytes()
        assert token.encode() not in kept
        assert made.token.encode() not in kept

    asyncio.run(scene())


@pytest.mark.parametrize(
    ("method", "headers", "expected"),
    [
        ("GET", {}, True),
        ("GET", {"origin": ["http://pc:8000"]}, True),
        ("GET", {"sec-fetch-site": ["same-site"]}, False),
        ("POST", {}, False),
        ("POST", {"origin": ["http://pc:8000"], "sec-fetch-site": ["same-origin"]}, True),
        ("POST", {"origin": ["http://pc:9000"]}, False),
        ("POST", {"origin": ["null"]}, False),
        ("POST", {"origin": ["https://home.example"]}, True),
        (None, {}, False),
        (None, {"origin": ["http://pc:8000"]}, True),
        (None, {"origin": ["http://pc:9000"]}, False),
    ],
)
def test_a_cookie_speaks_for_our_own_page_alone(
    method: str | None, headers: dict[str, list[str]], expected: bool
) -> None:
    """A page on another port of this host is another page, though its cookies are the same."""
    assert expected == is_own_request(headers, "pc:8000", "https://home.example/muster", method)


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (["a=1; m=x; b=2"], "x"),
        (["m=x", "m=y"], None),
        (["mm=x"], None),
        (["m="], None),
        ([], None),
    ],
)
def test_one_cookie_is_read(lines: list[str], expected: str | None) -> None:
    """Two of one name are none: which one counted would be anyone's guess."""
    assert expected == sent_cookie({"cookie": lines}, "m")


@pytest.mark.parametrize(
    ("url", "expected"),
    [
        ("http://127.0.0.1:8000/#x", False),
        ("http://[::1]:8000/#x", False),
        ("http://0.0.0.0:8000/#x", False),
        ("http://localhost:8000/#x", False),
        ("http://control-1/agent/#x", False),
        ("http://192.168.1.5:8000/#x", True),
        ("https://muster.example.org/#x", True),
    ],
)
def test_a_code_is_shown_where_a_phone_can_follow_it(url: str, expected: bool) -> None:
    """Not for loopback, nor for a name that only this network's computers may know."""
    assert expected == is_for_phones(url)


def test_what_is_printed_says_how_long_a_link_is_good() -> None:
    """A link for this computer keeps its token; a code only where somebody could scan it."""
    first, second = link_lines(LINK, at="http://127.0.0.1:8000")
    assert first.endswith(" http://127.0.0.1:8000/#sign-in=abc")
    assert "once, for 10 minutes" in second
    assert "not encrypted" in phone_lines(LINK, code=False)[2]
    assert 2 == len(phone_lines(LINK | {"url": "https://a.example/#sign-in=abc"}, code=False))
    assert [*phone_lines(LINK, code=False), *qr_lines(LINK["url"])] == phone_lines(LINK, code=True)


def test_the_code_for_trust_comes_before_the_code_that_signs_in() -> None:
    trust = {"url": "http://192.168.1.5:8000/trust", "sha256": "AB:CD"}
    link = LINK | {"url": "https://muster.local:8443/#sign-in=abc", "trust": trust}
    drawn = [line for line in phone_lines(link, code=True) if line.startswith("\x1b")]
    assert [*qr_lines(trust["url"]), *qr_lines(link["url"])] == drawn


def test_a_code_fits_a_terminal() -> None:
    """80 columns and 24 lines hold it, and its lines are of one width."""
    lines = qr_lines("http://192.168.178.120:8000/#sign-in=" + "x" * 43)
    assert len(lines) <= 25
    assert 1 == len({len(line) for line in lines})
    assert len(lines[0]) < 80


def test_phones_come_by_the_network_card(tmp_path: Path) -> None:
    """The card that leads to the router, the cheapest way first, and no tunnel."""
    assert "eth0" == main_interface(ROUTES, lambda name: name != "tun0")
    assert "tun0" == main_interface(ROUTES, lambda name: False)
    assert main_interface("Iface\n", lambda name: True) is None
    named = Settings(home=tmp_path, agent_public_url="https://muster.example.org")
    assert named is open_to_phones(named)


def test_an_opened_page_answers_at_its_new_address(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Also when the old one was asked for before; a host in no network is told."""
    monkeypatch.setattr(addresses, "main_interface", lambda *_: "eth0")
    monkeypatch.setattr(addresses, "_addresses", lambda: {"eth0": "192.168.1.5"})
    settings = Settings(home=tmp_path)
    assert "http://127.0.0.1:8000" == settings.agent_page_url
    assert "http://192.168.1.5:8000" == open_to_phones(settings).agent_page_url
    assert "http://0.0.0.0:8000" == open_to_phones(settings).agent_url
    monkeypatch.setattr(addresses, "_addresses", dict)
    with pytest.raises(SetupFailed, match="not connected to a network"):
        open_to_phones(settings)
