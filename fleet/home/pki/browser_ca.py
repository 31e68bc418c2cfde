"""The CA that browsers install. It is valid only for `.local` names and private addresses.

It signs one certificate, and its key is never stored. That cross-certificate holds the public key
of the machines' CA, so a server that sends it is trusted by browsers and machines alike. It repeats
the name constraints, because RFC 5280 lets a client ignore those of a root.
"""

import secrets
from ipaddress import ip_address, ip_network

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from fleet.home.pki.authority import (
    AUTHORITY_ENDS,
    Authority,
    Pair,
    as_pem,
    certificate_builder,
    key_usage,
    load_certificate,
    locked,
    read_facts,
)
from fleet.home.state.reading import warn_once
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed

DOMAIN = "local"
# All private ranges, so that browsers keep their CA when a new router brings another subnet.
NETWORKS = tuple(
    map(ip_network, ("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "127.0.0.0/8", "fc00::/7"))
)


def permits(name: str) -> bool:
    """Whether the CA is valid for this host name or address. Pure."""
    try:
        address = ip_address(name)
    except ValueError:
        return name.lower().endswith(f".{DOMAIN}")
    return any(address in network for network in NETWORKS)


def ensure_chain(authority: Authority, pair: Pair) -> bool:
    """Create the browser CA if needed, and put its cross-certificate after that of `pair`.

    A certificate with any other name gets none, since browsers would refuse it for all its names.
    Returns whether the file changed. Raises SetupFailed.
    """
    with locked(authority):
        machines = load_certificate(authority.certificate)
        if not _has_signed(authority, machines):
            _create(authority, machines)
        chain = as_pem(load_certificate(pair.certificate))
        if all(map(permits, read_facts(pair.certificate).names)):
            chain += authority.cross_certificate.read_bytes()
        if is_changed := chain != pair.certificate.read_bytes():
            atomic_write(pair.certificate, chain)
        return is_changed


def _has_signed(authority: Authority, machines: x509.Certificate) -> bool:
    """False after a crash in `_create`, or if a restore brought another CA for the machines."""
    try:
        cross, root = (
            x509.load_pem_x509_certificate(path.read_bytes())
            for path in (authority.cross_certificate, authority.browser_certificate)
        )
        cross.verify_directly_issued_by(root)
    except FileNotFoundError:
        return False
    except ValueError, InvalidSignature:
        warn_once(
            f"{authority.browser_certificate} cannot be read or does not match its "
            "cross-certificate. Muster makes a new one, which your devices must trust again."
        )
        return False
    return cross.public_key() == machines.public_key()


def _create(authority: Authority, machines: x509.Certificate) -> None:
    key, machines_key = ec.generate_private_key(ec.SECP256R1()), machines.public_key()
    if not isinstance(machines_key, ec.EllipticCurvePublicKey):
        raise SetupFailed(
            f"{authority.certificate} has no elliptic-curve key.",
            remedy="Restore it from a backup.",
        )
    # The suffix distinguishes two installations in a phone's list.
    title = f"Muster browser CA {secrets.token_hex(3)}"
    issuer = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, title)])
    identifier = x509.AuthorityKeyIdentifier.from_issuer_public_key(key.public_key())
    permitted = [x509.DNSName(DOMAIN), *map(x509.IPAddress, NETWORKS)]
    for path, subject, public_key, path_length in (
        (authority.cross_certificate, machines.subject, machines_key, 0),
        (authority.browser_certificate, issuer, key.public_key(), 1),
    ):
        certificate = (
            certificate_builder(subject, issuer, public_key, AUTHORITY_ENDS)
            .add_extension(x509.BasicConstraints(ca=True, path_length=path_length), critical=True)
            .add_extension(key_usage(key_cert_sign=True, crl_sign=True), critical=True)
            .add_extension(x509.NameConstraints(permitted, None), critical=True)
            .add_extension(x509.ExtendedKeyUsage([ExtendedKeyUsageOID.SERVER_AUTH]), critical=False)
            .add_extension(identifier, critical=False)
            .sign(key, hashes.SHA256())
        )
        atomic_write(path, as_pem(certificate))
