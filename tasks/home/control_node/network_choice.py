"""Choose the card, the mode and the addresses of a control node. Pure."""

from collections.abc import Mapping, Sequence
from ipaddress import IPv4Interface, IPv4Network
from typing import Any, Literal

from fleet.base.frozen import Frozen
from standalone.base.errors import SetupFailed
from tasks.home.control_node.cards import Card

Mode = Literal["beside-router", "own-network"]
Routes = Sequence[IPv4Network]
_ROLE_MODES: dict[Mode, str] = {"beside-router": "proxy", "own-network": "dhcp"}
_SUBNETS = (*(f"10.{n}.0.0/24" for n in range(20, 30)), "172.29.20.0/24", "192.168.220.0/24")
_PREFIXES = range(16, 29)


class Wish(Frozen):
    """What the options or the inventory ask for; None leaves the choice to Muster."""

    card: str | None = None
    mode: Mode | None = None
    subnet: IPv4Network | None = None


class Network(Frozen):
    """How the control node reaches its PCs. With `sets_address`, Muster configures the card."""

    card: str
    mode: Mode
    address: IPv4Interface
    sets_address: bool = False
    warnings: tuple[str, ...] = ()


def wish_of(options: Wish, inventory: Mapping[str, Any]) -> Wish:
    """Complete the options with the inventory's earlier choice, unless they contradict it."""
    modes: dict[str, Mode] = {value: mode for mode, value in _ROLE_MODES.items()}
    card, mode = inventory.get("pxe_server_interface"), inventory.get("pxe_server_mode")
    earlier = modes.get(str(mode))
    wanted = options.mode or ("own-network" if options.subnet else None)
    if (card and options.card not in {None, card}) or (earlier and wanted not in {None, earlier}):
        return options.model_copy(update={"mode": wanted})
    return Wish(card=options.card or card, mode=wanted or earlier, subnet=options.subnet)


def without_own_address(cards: Sequence[Card], inventory: Mapping[str, Any]) -> list[Card]:
    """The cards as they would be without the address that an earlier run gave to one."""
    own = inventory.get("provisioning_api_card_address")
    return [
        card.model_copy(update={"addresses": tuple(a for a in card.addresses if str(a) != own)})
        for card in cards
    ]


def cards_to_probe(cards: Sequence[Card], wish: Wish) -> list[str]:
    """The cards on which Muster might become the DHCP server."""
    if wish.mode == "beside-router":
        return []
    if wish.card:
        return [card.name for card in cards if card.name == wish.card]
    return [card.name for card in cards if card.is_wired and not card.addresses]


def choose(
    cards: Sequence[Card], routes: Routes, wish: Wish, earlier: IPv4Interface | None = None
) -> Network:
    """Propose the network; `earlier` is the address that Muster set before. Raises SetupFailed."""
    if wish.subnet and wish.mode == "beside-router":
        raise SetupFailed(
            "Beside a router, the router chooses the addresses.", remedy="Leave out --subnet."
        )
    card = _card(cards, wish)
    mode = wish.mode or ("beside-router" if card.addresses else "own-network")
    if mode == "own-network":
        address = _own_address(card, routes, wish.subnet, earlier)
    elif card.addresses:
        address = card.addresses[0]
    else:
        raise SetupFailed(
            f"{card.name} has no IPv4 address, which it needs beside a router.",
            remedy="Connect it to the router and give it an address, or choose another --card.",
        )
    return Network(
        card=card.name,
        mode=mode,
        address=address,
        sets_address=not card.addresses,
        warnings=_warnings(card, cards),
    )


def variables(network: Network) -> dict[str, Any]:
    """The roles' variables for this network."""
    address, subnet = network.address, network.address.network
    found: dict[str, Any] = {
        "provisioning_api_address": str(address.ip),
        "pxe_server_mode": _ROLE_MODES[network.mode],
        "pxe_server_interface": network.card,
        "pxe_server_address": str(address.ip),
        "pxe_server_network": str(subnet.network_address),
        "pxe_server_netmask": str(subnet.netmask),
    }
    if network.mode == "own-network":
        found["pxe_server_range_start"] = str(subnet[min(50, subnet.num_addresses // 4)])
        found["pxe_server_range_end"] = str(subnet[-min(6, subnet.num_addresses // 8)])
    if network.sets_address:
        found["provisioning_api_card"] = network.card
        found["provisioning_api_card_address"] = str(address)
    return found


def _card(cards: Sequence[Card], wish: Wish) -> Card:
    names = ", ".join(card.name for card in cards) or "none"
    remedy = f"Choose a card with --card. This computer has: {names}."
    if wish.card:
        named = next((card for card in cards if card.name == wish.card), None)
        if named is None:
            raise SetupFailed(f"There is no network card {wish.card}.", remedy=remedy)
        return named
    spare = [
        card
        for card in cards
        if card.is_wired and card.has_cable and not card.addresses and not card.dhcp_servers
    ]
    if spare and wish.mode != "beside-router":
        return spare[0]
    if wish.mode == "own-network":
        raise SetupFailed(
            "A network of its own needs a second card with a cable, no address and no DHCP server.",
            remedy=f"Connect that card to the PCs' switch. {remedy}",
        )
    default = next((card for card in cards if card.has_default_route), None)
    if default is None:
        raise SetupFailed("No network card has the default route.", remedy=remedy)
    return default


def _own_address(
    card: Card, routes: Routes, subnet: IPv4Network | None, earlier: IPv4Interface | None
) -> IPv4Interface:
    if card.dhcp_servers or card.is_leased:
        server = "".join(f" ({each})" for each in card.dhcp_servers)
        raise SetupFailed(
            f"The network of {card.name} has a DHCP server{server}; a second one would disturb it.",
            remedy="Use --mode beside-router, or connect the card to a switch with only the PCs.",
        )
    if card.addresses:
        if subnet not in {None, card.addresses[0].network}:
            raise SetupFailed(
                f"{card.name} has the address {card.addresses[0]}, which Muster did not set.",
                remedy="Leave out --subnet, or remove that address first.",
            )
        return _usable(card.addresses[0])
    if earlier and subnet in {None, earlier.network}:
        return earlier
    # Some VPNs replace the default route with two halves.
    used = [net for net in routes if net.prefixlen > 1 and (not earlier or net != earlier.network)]
    for wanted in [subnet] if subnet else map(IPv4Network, _SUBNETS):
        if not any(wanted.overlaps(net) for net in used):
            first = next(iter(wanted.hosts()))
            return _usable(IPv4Interface((first, wanted.prefixlen)))
    raise SetupFailed(
        f"{subnet or 'Each usual subnet'} overlaps a network that this computer uses.",
        remedy=f"Choose a --subnet outside of {', '.join(map(str, used))}.",
    )


def _usable(address: IPv4Interface) -> IPv4Interface:
    subnet = address.network
    is_special = subnet.is_loopback or subnet.is_link_local or subnet.is_reserved
    if subnet.prefixlen not in _PREFIXES or not subnet.is_private or is_special:
        raise SetupFailed(
            f"{subnet} cannot be the PCs' network.",
            remedy="Use a private subnet from /16 to /28, such as 10.20.0.0/24.",
        )
    return address


def _warnings(card: Card, cards: Sequence[Card]) -> tuple[str, ...]:
    found = [
        f"{each.name} got its address {each.addresses[0].ip} by DHCP. Muster follows a change, but "
        f"{'installations under way fail' if each is card else 'links to the old address break'}. "
        f"To avoid that, reserve it for {each.mac} in your router."
        for each in cards
        if each.is_leased and each.addresses and (each is card or each.has_default_route)
    ]
    if card.name.startswith("wl"):
        found.append(f"{card.name} is Wi-Fi, which PCs' boot requests may not reach. Use a cable.")
    elif not card.has_cable:
        found.append(f"{card.name} has no cable, so Muster could not look for DHCP servers there.")
    return tuple(found)
