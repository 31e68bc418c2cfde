"""Muster's own certificate authority, which signs the API's HTTPS certificate.

`<home>/ca/` has `ca.crt`, the authority that machines trust, with its key `ca.key`, and the files
that nginx uses, `server.crt` and `server.key`. Keys have mode 0600. Every certificate is valid from
2010 on: the clock of a PC with an empty CMOS battery is years behind, and the PC must still accept
the server at its first call home.
"""

import contextlib
import ipaddress
import socket
import threading
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from urllib.parse import urlsplit

from cryptography import x509
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.x509.oid import ExtendedKeyUsageOID, NameOID

from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed

VALID_FROM = datetime(2010, 1, 1, tzinfo=UTC)
# The last time that UTCTime (RFC 5280) can express.
AUTHORITY_ENDS = datetime(2049, 12, 31, 23, 59, 59, tzinfo=UTC)
SERVER_LIFE = timedelta(days=397)
RENEW_BEFORE = timedelta(days=60)
_ONE_THREAD = threading.RLock()
_LOCK_SECONDS = 30.0


@dataclass(frozen=True)
class Pair:
    """A certificate, its key, and its subject. `as_client` also allows client authentication."""

    certificate: Path
    key: Path
    subject: str = "Muster API"
    as_client: bool = False


@dataclass(frozen=True)
class Authority:
    """The file paths of a CA and of its server certificate."""

    folder: Path

    @property
    def certificate(self) -> Path:
        return self.folder / "ca.crt"

    @property
    def key(self) -> Path:
        return self.folder / "ca.key"

    @property
    def browser_certificate(self) -> Path:
        return self.folder / "browser-ca.crt"

    @property
    def cross_certificate(self) -> Path:
        return self.folder / "browser-cross.crt"

    @property
    def server_certificate(self) -> Path:
        return self.folder / "server.crt"

    @property
    def server_key(self) -> Path:
        return self.folder / "server.key"

    @property
    def server(self) -> Pair:
        return Pair(self.server_certificate, self.server_key)


@dataclass(frozen=True)
class CertificateFacts:
    """A certificate's names, expiry and SHA-256 fingerprint."""

    names: tuple[str, ...]
    ends: datetime
    fingerprint: str


def authority_of(settings: Settings) -> Authority:
    return Authority(settings.home / "ca")


def server_names(settings: Settings) -> tuple[str, ...]:
    """Return the hostnames and addresses at which the API and the agent's page are reached."""
    page = settings.agent_page_url if settings.agent_public_url else ""
    hosts = [urlsplit(url).hostname for url in (settings.api_url, settings.pxe_url, page)]
    # A stick tries the host name after this computer's address has changed.
    if settings.lan and (name := socket.gethostname()).isascii():
        hosts.append(name)
    return tuple(dict.fromkeys(host for host in hosts if host))


def phone_host(settings: Settings) -> str | None:
    """Return the host for the agent's own HTTPS if phones connect without a proxy, or None."""
    url = urlsplit(settings.agent_page_url if settings.agent_public_url else "")
    is_direct = (url.scheme, url.port, url.path) == ("http", settings.agent_port, "")
    return url.hostname if is_direct else None


def ensure(
    authority: Authority, names: Sequence[str], now: datetime, pair: Pair | None = None
) -> bool:
    """Create missing CA files, and renew the certificate of `pair` (default: the server's) for
    `names` if due.

    Returns whether the certificate changed, in which case its server must reload. Raises
    SetupFailed if a file cannot be read or written. An existing CA is never replaced, because
    machines trust it.
    """
    pair = pair or authority.server
    with locked(authority):
        if not authority.certificate.exists():
            _make_authority(authority)
        if not is_due(_facts_or_none(authority, pair), names, now):
            return False
        pair.certificate.parent.mkdir(mode=0o700, exist_ok=True)
        _issue(authority, pair, names, now)
        return True


@contextlib.contextmanager
def locked(authority: Authority) -> Iterator[None]:
    """Exclude other processes and threads from the CA's folder. Any OSError becomes SetupFailed."""
    try:
        authority.folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        lock = authority.folder / ".lock"
        with _ONE_THREAD, locks.hold(lock, what="the certificate authority", timeout=_LOCK_SECONDS):
            yield
    except OSError as error:
        raise SetupFailed(
            f"The certificate authority in {authority.folder} cannot be written: "
            f"{error.strerror or error}.",
            remedy="Make the folder writable, or choose another MUSTER_HOME.",
        ) from error


def is_due(facts: CertificateFacts | None, names: Sequence[str], now: datetime) -> bool:
    """Whether the server certificate is missing, expires soon, or has different hostnames."""
    return facts is None or facts.ends - now < RENEW_BEFORE or set(facts.names) != set(names)


def read_facts(path: Path) -> CertificateFacts:
    """Read a certificate file's metadata. Raises SetupFailed if it is missing or invalid."""
    certificate = load_certificate(path)
    digest = certificate.fingerprint(hashes.SHA256()).hex().upper()
    pairs = [digest[at : at + 2] for at in range(0, len(digest), 2)]
    return CertificateFacts(_names(certificate), certificate.not_valid_after_utc, ":".join(pairs))


def excluded_names(authority: Authority) -> set[str]:
    """The DNS names that the CA's certificate excludes."""
    if not authority.certificate.exists():
        return set()
    extensions = (each.value for each in load_certificate(authority.certificate).extensions)
    constraints = (each for each in extensions if isinstance(each, x509.NameConstraints))
    return {name.value for each in constraints for name in each.excluded_subtrees or ()}


def exclude(authority: Authority, names: Collection[str]) -> bool:
    """Revoke the certificates that have one of these DNS names, or a name below it.

    This is for programs that read no CRL: the CA's certificate gets name constraints (RFC 5280,
    4.2.1.10). It keeps its key, so all other certificates work with the old and the new one.
    Returns whether it changed.
    """
    with locked(authority):
        if {*names} <= (before := excluded_names(authority)):
            return False
        _make_authority(authority, before.union(names))
        return True


def _make_authority(authority: Authority, excluded: Collection[str] = ()) -> None:
    """Create the CA certificate. An existing key is reused, so that machines that trust a lost
    certificate also trust its replacement.
    """
    if not authority.key.exists():
        atomic_write(authority.key, _key_pem(ec.generate_private_key(ec.SECP256R1())), 0o600)
    key = _load_key(authority.key)
    name = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, "Muster authority")])
    usage = key_usage(key_cert_sign=True, crl_sign=True)
    builder = (
        certificate_builder(name, name, key.public_key(), AUTHORITY_ENDS)
        .add_extension(x509.BasicConstraints(ca=True, path_length=0), critical=True)
        .add_extension(usage, critical=True)
    )
    if subtrees := [x509.DNSName(each) for each in sorted(excluded)]:
        builder = builder.add_extension(x509.NameConstraints(None, subtrees), critical=True)
    atomic_write(authority.certificate, as_pem(builder.sign(key, hashes.SHA256())), 0o644)


def _issue(authority: Authority, pair: Pair, names: Sequence[str], now: datetime) -> None:
    """Create a key and its certificate. A crash in between leaves a mismatched pair, which is
    detected later.
    """
    issuer = load_certificate(authority.certificate)
    signer = _load_key(authority.key)
    if issuer.public_key() != signer.public_key():
        raise SetupFailed(
            f"{authority.key} is not the key of {authority.certificate}.",
            remedy="Restore both from the same backup.",
        )
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(NameOID.COMMON_NAME, pair.subject)])
    ends = min(now + SERVER_LIFE, AUTHORITY_ENDS)
    identifier = x509.AuthorityKeyIdentifier.from_issuer_public_key(signer.public_key())
    uses = [ExtendedKeyUsageOID.SERVER_AUTH]
    uses += [ExtendedKeyUsageOID.CLIENT_AUTH] if pair.as_client else []
    certificate = (
        certificate_builder(subject, issuer.subject, key.public_key(), ends)
        .add_extension(x509.BasicConstraints(ca=False, path_length=None), critical=True)
        .add_extension(key_usage(digital_signature=True), critical=True)
        .add_extension(x509.ExtendedKeyUsage(uses), critical=False)
        .add_extension(
            x509.SubjectAlternativeName([_general_name(name) for name in names]), critical=False
        )
        .add_extension(identifier, critical=False)
        .sign(signer, hashes.SHA256())
    )
    atomic_write(pair.key, _key_pem(key), 0o600)
    atomic_write(pair.certificate, as_pem(certificate), 0o644)


def certificate_builder(
    subject: x509.Name, issuer: x509.Name, key: ec.EllipticCurvePublicKey, ends: datetime
) -> x509.CertificateBuilder:
    return (
        x509.CertificateBuilder()
        .subject_name(subject)
        .issuer_name(issuer)
        .public_key(key)
        .serial_number(x509.random_serial_number())
        .not_valid_before(VALID_FROM)
        .not_valid_after(ends)
        .add_extension(x509.SubjectKeyIdentifier.from_public_key(key), critical=False)
    )


def key_usage(
    *, digital_signature: bool = False, key_cert_sign: bool = False, crl_sign: bool = False
) -> x509.KeyUsage:
    return x509.KeyUsage(
        digital_signature=digital_signature,
        content_commitment=False,
        key_encipherment=False,
        data_encipherment=False,
        key_agreement=False,
        key_cert_sign=key_cert_sign,
        crl_sign=crl_sign,
        encipher_only=False,
        decipher_only=False,
    )


def _general_name(name: str) -> x509.GeneralName:
    with contextlib.suppress(ValueError):
        return x509.IPAddress(ipaddress.ip_address(name))
    return x509.DNSName(name)


def _names(certificate: x509.Certificate) -> tuple[str, ...]:
    try:
        found = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    except x509.ExtensionNotFound:
        return ()
    return tuple(str(name.value) for name in found)


def _facts_or_none(authority: Authority, pair: Pair) -> CertificateFacts | None:
    if not pair.certificate.exists() or not pair.key.exists():
        return None
    try:
        certificate = load_certificate(pair.certificate)
        certificate.verify_directly_issued_by(load_certificate(authority.certificate))
        served = certificate.public_key()
        return read_facts(pair.certificate) if served == _load_key(pair.key).public_key() else None
    except SetupFailed, ValueError, InvalidSignature:
        return None  # damaged, or from the CA that a restore replaced: it is reissued


def load_certificate(path: Path) -> x509.Certificate:
    try:
        return x509.load_pem_x509_certificate(path.read_bytes())
    except (OSError, ValueError) as error:
        raise SetupFailed(
            f"The certificate {path} cannot be read: {error}.",
            remedy="Restore it from a backup, or run this as the user that owns it.",
        ) from error


def _load_key(path: Path) -> ec.EllipticCurvePrivateKey:
    try:
        key = serialization.load_pem_private_key(path.read_bytes(), password=None)
    except (OSError, ValueError, TypeError) as error:
        # Omit the error's message: it may quote the file.
        raise SetupFailed(
            f"The key {path} cannot be read: {type(error).__name__}.",
            remedy="Restore it from a backup, or run this as the user that owns it.",
        ) from error
    if not isinstance(key, ec.EllipticCurvePrivateKey):
        raise SetupFailed(
            f"{path} is not an elliptic-curve key.", remedy="Restore it from a backup."
        )
    return key


def as_pem(certificate: x509.Certificate) -> bytes:
    return certificate.public_bytes(serialization.Encoding.PEM)


def _key_pem(key: ec.EllipticCurvePrivateKey) -> bytes:
    return key.private_bytes(
        serialization.Encoding.PEM,
        serialization.PrivateFormat.PKCS8,
        serialization.NoEncryption(),
    )
