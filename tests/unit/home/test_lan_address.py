"""Which address `up --lan` serves, and when it moves to another."""

import pytest

from fleet.base.host.network_cards import Card
from fleet.home.lan import at_address, choose_card, next_card
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

LOOPBACK = Card("lo", "127.0.0.1")
WIFI = Card("wlan0", "192.168.1.20", is_hardware=True, is_default=True)
CABLE = Card("eth0", "10.0.0.5", is_hardware=True)
DOCKER = Card("docker0", "172.17.0.1")
BRIDGE = Card("br0", "10.9.0.1")
VPN = Card("tun0", "10.8.0.2", is_default=True, is_tunnel=True)


@pytest.mark.parametrize(
    ("cards", "wanted", "expected"),
    [
        ([LOOPBACK, DOCKER, CABLE, WIFI], None, WIFI),
        ([LOOPBACK, DOCKER, CABLE, VPN], None, CABLE),
        ([LOOPBACK, BRIDGE], None, BRIDGE),
        ([CABLE, WIFI], "eth0", CABLE),
        ([CABLE, WIFI], "10.0.0.5", CABLE),
    ],
)
def test_the_card_that_faces_the_pcs_is_chosen(cards, wanted, expected) -> None:
    assert expected == choose_card(cards, wanted)


@pytest.mark.parametrize(
    ("cards", "wanted", "words"),
    [
        ([LOOPBACK, VPN], None, "not connected to a network"),
        ([DOCKER, BRIDGE], None, r"several networks: docker0 \(172.17.0.1\), br0"),
        ([WIFI], "eth7", "no network card eth7 .* It has wlan0"),
    ],
)
def test_without_one_clear_card_the_error_says_why(cards, wanted, words) -> None:
    with pytest.raises(SetupFailed, match=words):
        choose_card(cards, wanted)


@pytest.mark.parametrize(
    ("served", "cards", "expected"),
    [
        (CABLE, [CABLE, WIFI], None),
        (WIFI, [LOOPBACK], None),
        (WIFI, [LOOPBACK, DOCKER], None),
        (WIFI, [DOCKER, CABLE], CABLE),
        (BRIDGE, [Card("br0", "10.9.0.2")], Card("br0", "10.9.0.2")),
        (None, [WIFI], WIFI),
    ],
)
def test_an_address_is_left_only_when_it_is_gone_and_a_network_is_there(
    served, cards, expected
) -> None:
    assert expected == next_card(cards, None, served)


def test_the_urls_follow_the_address_and_nothing_else_is_opened(settings: Settings) -> None:
    """Also after the old URLs were read, and thereby cached."""
    first = at_address(settings, "10.0.0.5")
    assert ("https://10.0.0.5:8143", "http://10.0.0.5:8180") == (first.api_url, first.pxe_url)
    moved = at_address(first, "10.0.0.6")
    assert ("https://10.0.0.6:8143", "http://10.0.0.6:8180") == (moved.api_url, moved.pxe_url)
    assert {"127.0.0.1"} == {moved.api_host, moved.prefect_host, moved.agent_host}
