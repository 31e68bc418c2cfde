"""Open the agent's page to phones on the same network."""

import ssl

from fleet.base.host.addresses import lan_address
from fleet.base.host.listening import http_url, is_loopback
from fleet.base.host.network_cards import read_cards
from fleet.home.pki.authority import authority_of, phone_host
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed


def open_to_phones(settings: Settings) -> Settings:
    """Return settings that expose the agent's page on the LAN.

    Keeps a public address that is already set. Plain HTTP takes keys from other computers only if
    the owner has opened it with `agent_host`. Raises SetupFailed without a network.
    """
    if settings.agent_public_url:
        return settings
    address = lan_address()
    if address is None:
        raise SetupFailed(
            "This computer is not connected to a network, so no phone can reach it.",
            remedy="Connect it to your Wi-Fi or router, or start without --phone.",
        )
    url = http_url(address, settings.agent_port)
    update = {
        "agent_host": "0.0.0.0",  # noqa: S104 - what is asked for
        "agent_public_url": url,
        "agent_https_only": settings.agent_https_only or is_loopback(settings.agent_host),
        "lan_addresses": tuple(f"{c.name}={address}" for c in read_cards() if c.address == address),
    }
    # The copy still has a cached property with the old address.
    opened = settings.model_copy(update=update)
    vars(opened).pop("agent_url", None)
    return opened


def https_lines(settings: Settings) -> list[str]:
    """Return a warning if the page is open to phones, but its HTTPS does not answer."""
    host, ca_file = phone_host(settings), authority_of(settings).certificate
    if host is None or not settings.agent:
        return []
    try:
        address = settings.agent_host, settings.agent_tls_port
        ssl.get_server_certificate(address, ca_certs=str(ca_file), timeout=10)
    except OSError:
        return [
            f"HTTPS did not start on port {settings.agent_tls_port}, so phones cannot sign in.",
            f"  See {settings.logs_dir / 'agent.log'}; MUSTER_AGENT_TLS_PORT sets another port.",
        ]
    return []
