"""The page's HTTPS addresses and certificates. A server picks one by the name that is asked for.

- `agent.crt`: the `.local` names and private addresses, which the browser CA permits
- `host.crt`: every name, the bare host name too; only the machines' CA vouches for it
- `domain.pem`: key and public certificate for the setting `domain`
"""

from datetime import datetime
from urllib.parse import urlsplit

from fleet.base.host.listening import http_url
from fleet.home.own_names import mdns_choices, own_names
from fleet.home.pki import public
from fleet.home.pki.authority import Pair, authority_of, ensure, locked, phone_host, server_names
from fleet.home.pki.browser_ca import ensure_chain, permits
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write


def local_pair(settings: Settings) -> Pair:
    folder = authority_of(settings).folder
    return Pair(folder / "agent.crt", folder / "agent.key", "Muster agent")


def host_pair(settings: Settings) -> Pair:
    folder = authority_of(settings).folder
    return Pair(folder / "host.crt", folder / "host.key", "Muster host")


def domain_pair(settings: Settings) -> Pair:
    file = authority_of(settings).folder / "domain.pem"
    return Pair(file, file)


def pair_for(settings: Settings, name: str) -> Pair:
    """The certificate to serve under this host name or address."""
    if name.lower() == settings.domain:
        return domain_pair(settings)
    return local_pair(settings) if permits(name) else host_pair(settings)


def ensure_page(settings: Settings, now: datetime) -> bool:
    """Bring the page's certificates up to date, without using the network.

    Returns whether one changed, in which case nginx must reload. Raises SetupFailed.
    """
    authority, local = authority_of(settings), local_pair(settings)
    # Every possible mDNS name, so that the next one is valid as soon as it is announced.
    known = (*mdns_choices(settings), *own_names(settings).all, *server_names(settings))
    names = list(dict.fromkeys(filter(None, (*known, settings.domain))))
    with locked(authority):
        changed = ensure(authority, list(filter(permits, names)), now, local)
        changed |= ensure_chain(authority, local)
        changed |= ensure(authority, names, now, host_pair(settings))
        if authority.server_certificate.exists():  # nginx serves it under a bare address
            changed |= ensure_chain(authority, authority.server)
        if settings.domain:
            changed |= _ensure_domain(settings, now)
    return changed


def _ensure_domain(settings: Settings, now: datetime) -> bool:
    """nginx does not start without the file, so Muster's own certificate stands in for lego's."""
    found, own = public.current(settings, now), host_pair(settings)
    sources = [found.file] if found else [own.certificate, own.key]
    content, file = b"".join(each.read_bytes() for each in sources), domain_pair(settings).key
    if is_changed := not file.exists() or file.read_bytes() != content:
        atomic_write(file, content, 0o600)
    return is_changed


def https_urls(settings: Settings, now: datetime) -> list[str]:
    """Where Muster serves the page with these certificates, the best first.

    Empty if the page is only on loopback, or behind a name or a proxy of the owner's.
    """
    page, own = urlsplit(settings.agent_page_url), own_names(settings)
    domain, host = settings.domain if public.current(settings, now) else None, page.hostname or ""
    hosts = dict.fromkeys(filter(None, (domain, own.mdns, host)))
    if phone_host(settings):
        return [http_url(each, settings.agent_tls_port).replace(":", "s:", 1) for each in hosts]
    is_own = bool(settings.lan_addresses) and (permits(host) or host in own.addresses)
    if is_own and (page.scheme, page.port) == ("https", None):
        return [f"https://{each}{page.path}" for each in hosts]
    return []


def trust_url(settings: Settings) -> str:
    """The unencrypted page that offers the browser CA."""
    return f"{urlsplit(settings.agent_page_url)._replace(scheme='http').geturl()}/trust"
