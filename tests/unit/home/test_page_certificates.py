"""The browser CA, the page's certificates, and the settings for a public one."""

import asyncio
import random
import re
import shutil
import string
import subprocess
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest
from pydantic import ValidationError

from clients import lego
from fleet.home.pki import public
from fleet.home.pki.authority import Authority, authority_of, ensure, load_certificate
from fleet.home.pki.browser_ca import permits
from fleet.home.pki.page import ensure_page, https_urls, local_pair
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

NOW = datetime.now(UTC)
PERMITTED = ("muster.local", "A.LOCAL", "10.1.2.3", "172.31.0.1", "192.168.178.2", "fd00::1")
FOREIGN = ("bank.test", "local.test", "a.xlocal", "pc-1", "172.32.0.1", "192.0.2.1", "2001:db8::1")


def is_trusted(authority: Authority, leaf: Path, chain: Path | None = None) -> bool:
    """Whether OpenSSL accepts a server's certificate with only the browser CA."""
    command = ["openssl", "verify", "-x509_strict", "-purpose", "sslserver", "-trusted"]
    files = [authority.browser_certificate, "-untrusted", chain or leaf, leaf]
    return 0 == subprocess.run([*command, *files], check=False, timeout=60).returncode


@pytest.mark.parametrize("name", [*PERMITTED, *FOREIGN])
def test_the_browser_ca_vouches_only_for_local_names(tmp_path: Path, name: str) -> None:
    settings = Settings(home=tmp_path)
    authority = authority_of(settings)
    ensure_page(settings, NOW)
    ensure(authority, [name], NOW)
    found = is_trusted(authority, authority.server_certificate, authority.cross_certificate)
    assert (name in PERMITTED) == found == permits(name)


def test_an_older_home_keeps_its_certificates_and_browsers_keep_their_ca(tmp_path: Path) -> None:
    settings = Settings(home=tmp_path)
    authority = authority_of(settings)
    ensure(authority, ["10.0.0.1"], NOW)
    files = authority.certificate, authority.server_certificate
    before = [*map(load_certificate, files)]
    assert [True, False] == [ensure_page(settings, NOW) for _ in range(2)]
    assert before == [*map(load_certificate, files)]
    assert is_trusted(authority, authority.server_certificate)
    installed = authority.browser_certificate.read_bytes()
    moved = Settings(home=tmp_path, agent_public_url="https://192.168.7.7/agent")
    assert ensure_page(moved, NOW)
    assert ensure_page(moved, NOW + timedelta(days=390))
    assert installed == authority.browser_certificate.read_bytes()
    assert is_trusted(authority, local_pair(moved).certificate)


def test_the_certificates_follow_a_restored_ca(tmp_path: Path) -> None:
    settings, saved = Settings(home=tmp_path / "home"), Authority(tmp_path / "saved")
    ensure_page(settings, NOW)
    ensure(saved, ["10.0.0.1"], NOW)
    shutil.copytree(saved.folder, authority_of(settings).folder, dirs_exist_ok=True)
    assert ensure_page(settings, NOW)
    assert is_trusted(authority_of(settings), local_pair(settings).certificate)


@pytest.mark.parametrize("url", [None, "https://home.example/m", "http://127.0.0.1:8000/agent"])
def test_no_ca_is_offered_on_loopback_or_behind_a_proxy(tmp_path: Path, url: str | None) -> None:
    assert [] == https_urls(Settings(home=tmp_path, agent_port=8000, agent_public_url=url), NOW)


@pytest.mark.parametrize("name", ["muster", "a.local", "https://a.org", "*.a.org", "10.0.0.1", "."])
def test_a_domain_is_a_public_name(name: str) -> None:
    assert "a.example.org" == Settings(domain=" A.Example.ORG. ").domain
    with pytest.raises(ValidationError, match="public DNS name"):
        Settings(domain=name)


def test_a_token_reaches_lego_unchanged() -> None:
    chance, letters = random.Random(1), string.ascii_letters + string.digits + "_-+/."
    for _ in range(500):
        token = "".join(chance.choices(letters, k=chance.randint(1, 9))) + "=" * chance.randrange(3)
        assert {"DESEC_TOKEN": token} == lego.credentials("desec", f" {token}\r\n")
        assert {"A_B": token, "C_D": "x"} == lego.credentials("ovh", f'A_B="{token}"\r\nC_D=x')


@pytest.mark.parametrize(
    ("provider", "token", "said"),
    [
        ("digitalocean", "s3cr3t", "DO_PROPAGATION_TIMEOUT=780.*did not appear in time"),
        ("desec", "DESEC_TOKEN=s3cr3t DESEC_PROPAGATION_TIMEOUT=5", "TIMEOUT=(?!780)"),
        ("dynu", "s3cr3t", "only for the registered name"),
    ],
)
def test_lego_waits_long_for_a_record(tmp_path, monkeypatch, provider, token, said) -> None:
    fake_lego = tmp_path / "lego"
    fake_lego.write_text('#!/bin/sh\necho "time limit exceeded $(env | grep _TIMEOUT)" >&2; exit 1')
    fake_lego.chmod(0o755)
    monkeypatch.setenv("PATH", str(tmp_path), prepend=":")
    given: dict[str, Any] = {"domain": "a.test", "dns_provider": provider, "dns_token": token}
    with pytest.raises(SetupFailed) as caught:
        asyncio.run(lego.renew(Settings(home=tmp_path / "home", **given), datetime.now(UTC)))
    assert re.search(said, f"{caught.value.detail} {caught.value.remedy}")


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        ({"dns_token": None}, "Set dns_provider and dns_token"),
        ({"dns_provider": "ovh"}, "lego dnshelp -c ovh"),
        ({"public_url": "https://a.test"}, "Machines call home to a.test"),
        ({}, "apt-get install lego"),
    ],
)
def test_what_keeps_lego_from_starting_is_recorded(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, changes: dict[str, Any], expected: str
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    given: dict[str, Any] = {"domain": "a.test", "dns_provider": "deSEC", "dns_token": "s3cr3t"}
    settings = Settings(home=tmp_path, acme_server="https://127.0.0.1:1", **given | changes)
    with pytest.raises(SetupFailed, match=expected):
        asyncio.run(lego.renew(settings, NOW))
    assert expected in public.last_failure(settings)
    assert "s3cr3t" not in public.last_failure(settings)
