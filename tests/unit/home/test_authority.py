"""The certificate authority: what it makes, when it makes it anew, and what it never replaces."""

import stat
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from pathlib import Path

import pytest
from cryptography import x509
from cryptography.hazmat.primitives.asymmetric import ec

from fleet.home.pki.authority import (
    AUTHORITY_ENDS,
    RENEW_BEFORE,
    SERVER_LIFE,
    VALID_FROM,
    Authority,
    CertificateFacts,
    authority_of,
    ensure,
    is_due,
    read_facts,
    server_names,
)
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

NOW = datetime(2026, 11, 24, tzinfo=UTC)
NAMES = ("10.0.0.1", "muster.lan")
GOOD = CertificateFacts(NAMES, NOW + timedelta(days=200), "AA")


@pytest.fixture
def authority(tmp_path: Path) -> Authority:
    made = Authority(tmp_path / "ca")
    assert ensure(made, NAMES, NOW)
    return made


def test_only_the_owner_reads_keys(authority: Authority) -> None:
    """Both keys are 0600 in a folder that is 0700; certificates are public."""
    files = (authority.key, authority.server_key, authority.certificate, authority.folder)
    modes = [stat.S_IMODE(path.stat().st_mode) for path in files]
    assert [0o600, 0o600, 0o644, 0o700] == modes


def test_a_clock_of_2010_accepts_the_certificates(authority: Authority) -> None:
    """Both certificates begin in 2010, and end as they should."""
    for path, ends in (
        (authority.certificate, AUTHORITY_ENDS),
        (authority.server_certificate, NOW + SERVER_LIFE),
    ):
        certificate = x509.load_pem_x509_certificate(path.read_bytes())
        assert certificate.not_valid_before_utc == VALID_FROM
        assert certificate.not_valid_after_utc == ends


def test_the_server_bears_its_names(authority: Authority) -> None:
    """Addresses and names are what the certificate is asked for."""
    facts = read_facts(authority.server_certificate)
    assert facts.names == NAMES
    certificate = x509.load_pem_x509_certificate(authority.server_certificate.read_bytes())
    names = certificate.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    assert [x509.IPAddress, x509.DNSName] == [type(name) for name in names]


def test_a_second_start_changes_nothing(authority: Authority) -> None:
    """All four files stay as they are, byte for byte."""
    before = {path: path.read_bytes() for path in authority.folder.iterdir()}
    assert not ensure(authority, NAMES, NOW + timedelta(days=1))
    assert before == {path: path.read_bytes() for path in authority.folder.iterdir()}


@pytest.mark.parametrize(
    ("facts", "due"),
    [
        (None, True),
        (GOOD, False),
        (replace(GOOD, names=tuple(reversed(NAMES))), False),
        (replace(GOOD, names=("10.0.0.1",)), True),
        (replace(GOOD, names=(*NAMES, "another")), True),
        (replace(GOOD, ends=NOW + RENEW_BEFORE), False),
        (replace(GOOD, ends=NOW + RENEW_BEFORE - timedelta(seconds=1)), True),
        (replace(GOOD, ends=NOW - timedelta(days=1)), True),
    ],
)
def test_when_a_certificate_is_due(facts: CertificateFacts | None, due: bool) -> None:
    """It is due when it is missing, near its end, or for other names."""
    assert due == is_due(facts, NAMES, NOW)


def test_renewal_leaves_the_authority(authority: Authority) -> None:
    """Near its end the server gets a new key and certificate from the same authority."""
    trusted, key = authority.certificate.read_bytes(), authority.server_key.read_bytes()
    later = NOW + SERVER_LIFE - timedelta(days=1)
    assert ensure(authority, NAMES, later)
    assert trusted == authority.certificate.read_bytes()
    assert key != authority.server_key.read_bytes()
    assert read_facts(authority.server_certificate).ends == later + SERVER_LIFE


def _cut(path: Path) -> None:
    path.write_bytes(path.read_bytes()[:50])


@pytest.mark.parametrize("damage", [_cut, Path.unlink])
@pytest.mark.parametrize("name", ["server.crt", "server.key"])
def test_a_damaged_pair_of_the_server_is_made_anew(
    authority: Authority, name: str, damage: Callable[[Path], object]
) -> None:
    """What is cut short or gone on the server's side is made again."""
    damage(authority.folder / name)
    assert ensure(authority, NAMES, NOW)
    assert not ensure(authority, NAMES, NOW)


def test_a_crash_between_key_and_certificate_is_noticed(
    authority: Authority, tmp_path: Path
) -> None:
    """A server's key that is not the certificate's is replaced along with it."""
    other = Authority(tmp_path / "other")
    ensure(other, NAMES, NOW)
    authority.server_key.write_bytes(other.server_key.read_bytes())
    assert ensure(authority, NAMES, NOW)


def test_a_lost_certificate_comes_back_from_its_key(authority: Authority) -> None:
    """Who trusted the lost certificate trusts what is issued under the new one."""
    old = x509.load_pem_x509_certificate(authority.certificate.read_bytes())
    authority.certificate.unlink()
    authority.server_certificate.unlink()
    assert ensure(authority, NAMES, NOW)
    served = x509.load_pem_x509_certificate(authority.server_certificate.read_bytes())
    served.verify_directly_issued_by(old)


@pytest.mark.parametrize("name", ["ca.crt", "ca.key"])
def test_a_damaged_authority_is_told_and_kept(authority: Authority, name: str) -> None:
    """An authority that machines trust is never replaced in silence."""
    _cut(authority.folder / name)
    authority.server_certificate.unlink()
    with pytest.raises(SetupFailed, match=name):
        ensure(authority, NAMES, NOW)


def test_a_foreign_key_is_told(authority: Authority, tmp_path: Path) -> None:
    """A key that is not the authority's signs nothing."""
    other = Authority(tmp_path / "other")
    ensure(other, NAMES, NOW)
    authority.key.write_bytes(other.key.read_bytes())
    authority.server_certificate.unlink()
    with pytest.raises(SetupFailed, match="is not the key of"):
        ensure(authority, NAMES, NOW)


def test_a_file_in_the_way_is_told(tmp_path: Path) -> None:
    """A folder that cannot be made is told with what to do."""
    (tmp_path / "ca").write_text("a file")
    with pytest.raises(SetupFailed, match="cannot be written"):
        ensure(Authority(tmp_path / "ca"), NAMES, NOW)


def test_names_come_from_the_urls(tmp_path: Path) -> None:
    """The hosts of both URLs, each once; the files are below the home."""
    settings = Settings(
        home=tmp_path, public_url="https://muster.lan:8443", boot_url="http://10.0.0.1"
    )
    assert server_names(settings) == ("muster.lan", "10.0.0.1")
    alike = Settings(home=tmp_path, public_url="https://10.0.0.1", boot_url="http://10.0.0.1")
    assert server_names(alike) == ("10.0.0.1",)
    talks = alike.model_copy(update={"agent_public_url": "https://192.168.1.10/agent"})
    assert server_names(talks) == ("10.0.0.1", "192.168.1.10")
    assert authority_of(settings).key == tmp_path / "ca" / "ca.key"


def test_an_authority_signs_servers_alone(authority: Authority) -> None:
    """The authority may sign no other authority, and the server none at all."""
    for path, ca, length in (
        (authority.certificate, True, 0),
        (authority.server_certificate, False, None),
    ):
        certificate = x509.load_pem_x509_certificate(path.read_bytes())
        limits = certificate.extensions.get_extension_for_class(x509.BasicConstraints)
        assert (ca, length) == (limits.value.ca, limits.value.path_length)
        assert limits.critical
        assert isinstance(certificate.public_key(), ec.EllipticCurvePublicKey)
