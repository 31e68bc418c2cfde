"""What `control-node install` decides, and how it treats the owner's inventory."""

from ipaddress import IPv4Interface, IPv4Network
from pathlib import Path
from typing import Any

import pytest

from standalone.base.errors import SetupFailed
from tasks.home.control_node import install_plan, local_play, network_choice
from tasks.home.control_node.cards import Card, parse_cards
from tasks.home.control_node.install_plan import Computer
from tasks.home.control_node.network_choice import Network, Wish, choose

HOME = Card(
    name="enp1s0",
    mac="52:54:00:00:00:01",
    addresses=(IPv4Interface("192.168.1.10/24"),),
    has_default_route=True,
    has_cable=True,
)
LEASED = HOME.model_copy(update={"is_leased": True})
SPARE = Card(name="enp2s0", has_cable=True)
UNPLUGGED = Card(name="enp2s0")
SERVED = Card(name="enp2s0", has_cable=True, dhcp_servers=("192.168.1.1",))
FIXED = Card(name="enp2s0", has_cable=True, addresses=(IPv4Interface("10.9.0.2/24"),))
WIFI = HOME.model_copy(update={"name": "wlp3s0"})
ROUTES = [IPv4Network("192.168.1.0/24")]
BESIDE = ("enp1s0", "beside-router", "192.168.1.10/24", False)
OWN = ("enp2s0", "own-network", "10.20.0.1/24", True)
OWN_NETWORK = choose([HOME, SPARE], ROUTES, Wish())
DEBIAN = Computer(system={"ID": "debian", "VERSION_ID": "13"}, is_root=True, has_systemd=True)


def wish(**values: str) -> Wish:
    return Wish.model_validate(values)


def summary(network: Network) -> tuple[str, str, str, bool]:
    return network.card, network.mode, str(network.address), network.sets_address


def test_cards_are_read_from_ips_json() -> None:
    def link(name: str, *addresses: dict[str, Any], **more: Any) -> dict[str, Any]:
        info = [{"family": "inet", "prefixlen": 24} | each for each in addresses]
        usual = {"link_type": "ether", "flags": ["UP", "LOWER_UP"], "addr_info": info}
        return {"ifname": name} | usual | more

    links = [
        link("lo", {"local": "127.0.0.1"}, link_type="loopback"),
        link("enp1s0", {"local": "192.168.1.10", "dynamic": True}, address=HOME.mac),
        link("enp2s0", {"local": "169.254.7.7"}, {"family": "inet6", "local": "fe80::1"}),
        link("enp3s0", flags=["BROADCAST"]),
        link("enp4s0", master="br0"),
    ]
    routes = [
        {"dst": "default", "dev": "wlp3s0", "metric": 600},
        {"dst": "default", "dev": "enp1s0"},
    ]
    assert [LEASED, SPARE, Card(name="enp3s0", is_up=False)] == parse_cards(links, routes)


@pytest.mark.parametrize(
    ("cards", "wanted", "expected"),
    [
        ([HOME], wish(), BESIDE),
        ([HOME, SPARE], wish(), OWN),
        ([HOME, UNPLUGGED], wish(), BESIDE),
        ([HOME, SERVED], wish(), BESIDE),
        ([HOME, FIXED], wish(), BESIDE),
        ([HOME, Card(name="docker0", has_cable=True)], wish(), BESIDE),
        ([HOME, SPARE], wish(mode="beside-router"), BESIDE),
        ([HOME, SPARE], wish(card="enp1s0"), BESIDE),
        ([HOME, UNPLUGGED], wish(card="enp2s0"), OWN),
        ([HOME, SPARE], wish(subnet="10.7.0.0/16"), (*OWN[:2], "10.7.0.1/16", True)),
        ([HOME, FIXED], wish(card="enp2s0", mode="own-network"), (*OWN[:2], "10.9.0.2/24", False)),
    ],
)
def test_the_proposal(cards: list[Card], wanted: Wish, expected: tuple[object, ...]) -> None:
    assert expected == summary(choose(cards, ROUTES, wanted))


@pytest.mark.parametrize(
    ("cards", "wanted", "said"),
    [
        ([], wish(), "default route"),
        ([HOME], wish(card="eth9"), "no network card eth9"),
        ([HOME, SERVED], wish(mode="own-network"), "needs a second card"),
        ([HOME, SERVED], wish(card="enp2s0"), r"has a DHCP server \(192.168.1.1\)"),
        ([LEASED], wish(card="enp1s0", mode="own-network"), "has a DHCP server"),
        ([HOME, SPARE], wish(card="enp2s0", mode="beside-router"), "no IPv4 address"),
        ([HOME], wish(mode="beside-router", subnet="10.7.0.0/24"), "router chooses"),
        ([HOME, SPARE], wish(subnet="192.168.0.0/16"), "overlaps"),
        ([HOME, SPARE], wish(subnet="8.8.8.0/24"), "cannot be"),
        ([HOME, SPARE], wish(subnet="127.0.0.0/24"), "cannot be"),
        ([HOME, SPARE], wish(subnet="10.7.0.1/32"), "cannot be"),
        ([FIXED], wish(card="enp2s0", mode="own-network", subnet="10.7.0.0/24"), "did not set"),
    ],
)
def test_an_impossible_network_is_refused(cards: list[Card], wanted: Wish, said: str) -> None:
    with pytest.raises(SetupFailed, match=said):
        choose(cards, ROUTES, wanted)


@pytest.mark.parametrize(
    ("route", "address"),
    [("10.20.0.0/16", "10.21.0.1"), ("10.0.0.0/8", "172.29.20.1"), ("0.0.0.0/1", "10.20.0.1")],
)
def test_the_subnet_avoids_routed_networks(route: str, address: str) -> None:
    assert address == str(choose([HOME, SPARE], [IPv4Network(route)], Wish()).address.ip)


@pytest.mark.parametrize(
    ("options", "probed", "expected"),
    [
        (wish(), ["enp2s0"], OWN),
        (wish(mode="beside-router"), [], BESIDE),
        (wish(card="enp1s0"), ["enp1s0"], BESIDE),
        (wish(subnet="10.20.0.0/23"), ["enp2s0"], (*OWN[:2], "10.20.0.1/23", True)),
    ],
)
def test_a_second_run_keeps_the_network_unless_told_otherwise(
    options: Wish, probed: list[str], expected: tuple[object, ...]
) -> None:
    written, address = install_plan.entry(OWN_NETWORK, {}, {}), OWN_NETWORK.address
    now = [HOME, SPARE.model_copy(update={"addresses": (address,)})]
    cards = network_choice.without_own_address(now, written)
    wanted = network_choice.wish_of(options, written)
    assert probed == network_choice.cards_to_probe(cards, wanted)
    assert expected == summary(choose(cards, [*ROUTES, address.network], wanted, address))


def test_a_new_cable_does_not_move_an_installed_control_node() -> None:
    written = install_plan.entry(choose([HOME], ROUTES, Wish()), {}, {})
    assert BESIDE == summary(choose([HOME, SPARE], ROUTES, network_choice.wish_of(Wish(), written)))


@pytest.mark.parametrize(
    ("cards", "wanted", "said"),
    [
        ([HOME], wish(), ""),
        ([LEASED], wish(), f"under way fail. To avoid that, reserve it for {HOME.mac}"),
        ([LEASED, SPARE], wish(), "links to the old address break"),
        ([WIFI], wish(), "is Wi-Fi"),
        ([HOME, UNPLUGGED], wish(card="enp2s0"), "has no cable"),
    ],
)
def test_warnings(cards: list[Card], wanted: Wish, said: str) -> None:
    warned = " ".join(choose(cards, ROUTES, wanted).warnings)
    assert said in warned
    assert bool(said) == bool(warned)


@pytest.mark.parametrize(
    ("subnet", "expected"),
    [("10.20.0.0/24", ["10.20.0.50", "10.20.0.250"]), ("10.1.0.0/28", ["10.1.0.4", "10.1.0.14"])],
)
def test_the_range_of_leases(subnet: str, expected: list[str]) -> None:
    found = network_choice.variables(choose([SPARE], ROUTES, wish(subnet=subnet)))
    assert expected == [found["pxe_server_range_start"], found["pxe_server_range_end"]]


@pytest.mark.parametrize(
    ("facts", "said"),
    [
        ({"system": {"ID": "debian", "VERSION_ID": "12"}}, "needs Debian 13"),
        ({"system": {"ID": "ubuntu", "PRETTY_NAME": "Ubuntu 24.04"}}, "this is Ubuntu 24.04"),
        ({"is_root": False}, "Only root"),
        ({"has_systemd": False}, "systemd does not run"),
        ({"up_pid": 77}, "process 77"),
        ({"sources": (Path("/opt/muster/site"),)}, "replaces /opt/muster"),
        ({"in_the_way": (Path("/var/lib/muster"),)}, "take over /var/lib/muster"),
    ],
)
def test_an_unfit_computer_is_refused(facts: dict[str, Any], said: str) -> None:
    install_plan.check_computer(DEBIAN)
    with pytest.raises(SetupFailed, match=said):
        install_plan.check_computer(DEBIAN.model_copy(update=facts))


def test_a_taken_port_is_refused_unless_the_inventory_names_another() -> None:
    listeners = {22: "sshd", 8100: "python (process 7)"}
    install_plan.check_ports(listeners, {"provisioning_api_port": 8101})
    with pytest.raises(SetupFailed, match="taken: 8100 by python"):
        install_plan.check_ports(listeners, {})


@pytest.mark.parametrize(
    ("facts", "said"),
    [
        ({"up_home": Path("/h")}, "muster backup restore"),
        ({"is_control_node": True}, "replaces its site"),
    ],
)
def test_an_earlier_muster_is_mentioned(facts: dict[str, Any], said: str) -> None:
    (warning,) = install_plan.warnings(
        DEBIAN.model_copy(update=facts), OWN_NETWORK, has_entry=False
    )
    assert said in warning


def test_the_owners_variables_win_or_stop_the_installation() -> None:
    owners = {
        "pxe_server_range_end": "10.20.0.99",
        "muster_careful": False,
        "provisioning_api_address": "muster.lan",
    }
    assert not owners.keys() & install_plan.entry(OWN_NETWORK, {}, owners).keys()
    with pytest.raises(SetupFailed, match=r"pxe_server_mode: proxy \(not dhcp\)"):
        install_plan.entry(OWN_NETWORK, {}, {"pxe_server_mode": "proxy"})


def test_edits_of_the_file_are_kept_or_shown() -> None:
    edits = {"pxe_server_range_end": "10.20.0.99", "common_timezone": "UTC"}
    written = install_plan.entry(OWN_NETWORK, {}, {}) | edits
    assert written == install_plan.entry(OWN_NETWORK, written, {})
    moved = install_plan.entry(choose([HOME], ROUTES, Wish()), written, {})
    assert "UTC" == moved["common_timezone"]
    assert "provisioning_api_card" not in moved
    assert "pxe_server_range_end: 10.20.0.99 → removed" in install_plan.changes(written, moved)


def test_ansible_tells_the_owners_variables_from_musters(tmp_path: Path) -> None:
    """Neither Muster's file nor the registry's view counts as the owner's."""
    site, home = tmp_path / "site", tmp_path / "home"
    local_play.write_variables(site, "box", {"pxe_server_mode": "dhcp"})
    own = site / "inventory" / "static.yaml"
    own.write_text("control_nodes: {vars: {pxe_server_interface: eth7}}")
    (home / "inventory").mkdir(parents=True)
    (home / "inventory/machines.yaml").write_text("machines: {hosts: {box: {muster_here: 1}}}")
    owners = local_play.owners_variables(site, home, "box")
    assert "eth7" == owners["pxe_server_interface"]
    assert not {"pxe_server_mode", "muster_here"} & owners.keys()
    assert {"pxe_server_mode": "dhcp"} == local_play.written_variables(site, "box")


@pytest.mark.parametrize(
    "text", ["", "a: [", "control_nodes: {hosts: {box: {a: 1}, other: {}}}", "web: {hosts: {}}"]
)
def test_a_file_with_other_entries_is_not_replaced(tmp_path: Path, text: str) -> None:
    local_play.write_variables(tmp_path, "box", {})
    local_play.inventory_file(tmp_path, "box").write_text(text)
    with pytest.raises(SetupFailed, match="would replace it"):
        local_play.written_variables(tmp_path, "box")
