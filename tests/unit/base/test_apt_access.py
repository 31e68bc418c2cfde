"""An archive is reached as the host's own apt reaches it."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from fleet.home.apt.access import Access, access_to, choose_proxy, find_login
from fleet.home.pki.authority import authority_of, ensure
from fleet.home.settings import Settings
from tasks.machines.assets.debian_archive import DebianArchive
from tests.support.file_server import FileServer, serving

URI = "http://mirror.example/debian"
LOGINS = """\
machine other.example login no password no
machine mirror.example/private/
  login late password late
machine http://mirror.example:8080 login port password port
machine http://mirror.example/deb login me password p#ss
machine mirror.example login tls password tls
"""


@pytest.fixture
def apt(tmp_path: Path, monkeypatch: pytest.MonkeyPatch):
    """Give the host's apt these options, and the environment no proxy."""
    for name in ("http_proxy", "HTTP_PROXY", "https_proxy", "HTTPS_PROXY", "all_proxy", "no_proxy"):
        monkeypatch.delenv(name, raising=False)

    def configure(*options: str) -> None:
        lines = "\n".join(options)
        program = tmp_path / "apt-config"
        program.write_text(f"#!/bin/sh\ncat <<'END'\n{lines}\nEND\n")
        program.chmod(0o755)
        monkeypatch.setenv("PATH", f"{tmp_path}:/usr/bin:/bin")

    return configure


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({}, None),
        ({"acquire::http::proxy": "http://general"}, None),
        ({"acquire::http::proxy::mirror.example": "http://own"}, "http://own"),
        ({"acquire::http::proxy::mirror.example": "DIRECT"}, "DIRECT"),
        ({"acquire::http::proxy-auto-detect": "find"}, f"find {URI}"),
        ({"acquire::http::proxyautodetect": "find"}, f"find {URI}"),
        (
            {
                "acquire::http::proxy-auto-detect": "find",
                "acquire::http::proxy::mirror.example": "http://own",
            },
            "http://own",
        ),
    ],
)
def test_the_proxy_of_one_host(options: dict[str, str], expected: str | None) -> None:
    """A proxy for the host alone wins over one that is looked for."""
    assert expected == choose_proxy(options, URI, detect=lambda *words: " ".join(words))


@pytest.mark.parametrize(
    ("options", "environment", "expected"),
    [
        ([], {}, (None, True)),
        (["Acquire::http::Proxy http://general:1/"], {}, ("http://general:1/", False)),
        (["Acquire::http::Proxy http://general:1/"], {"http_proxy": "http://env"}, (None, True)),
        (["Acquire::http::Proxy http://general:1/"], {"no_proxy": "mirror.example"}, (None, True)),
        (["Acquire::http::Proxy::mirror.example DIRECT"], {"http_proxy": "x"}, (None, False)),
    ],
)
def test_who_decides_about_the_proxy(
    apt, monkeypatch: pytest.MonkeyPatch, options: list[str], environment: dict, expected: tuple
) -> None:
    """apt's option for the host, then the environment, then apt's general option."""
    apt(*options)
    for name, value in environment.items():
        monkeypatch.setenv(name, value)
    found = access_to(URI)
    assert expected == (found.proxy, found.environment_decides)


@pytest.mark.parametrize(
    ("uri", "expected"),
    [
        (URI, ("me", "p#ss")),
        ("http://mirror.example:8080/x", ("port", "port")),
        ("https://mirror.example/debian", ("tls", "tls")),
        ("https://mirror.example/private/x", ("late", "late")),
        ("http://mirror.example/private", None),
        ("https://mirror.example.org/debian", None),
    ],
)
def test_a_login_is_for_its_machine_alone(uri: str, expected: tuple[str, str] | None) -> None:
    """By scheme, host, port and the beginning of the path."""
    assert expected == find_login(LOGINS, uri)


def test_logins_are_read_where_apt_keeps_them(apt, tmp_path: Path) -> None:
    apt()
    (tmp_path / "auth.conf.d").mkdir()
    (tmp_path / "auth.conf.d/mirror.conf").write_text(LOGINS)
    assert ("me", "p#ss") == access_to(URI, tmp_path).login


def test_the_archive_is_asked_through_the_proxy_of_its_host(apt) -> None:
    """No server has the mirror's name: only the proxy can answer."""
    with serving(FileServer(b"an index")) as server:
        proxy = server.url.rpartition("/")[0]
        apt(f"Acquire::http::Proxy::mirror.invalid {proxy}")
        with DebianArchive("http://mirror.invalid/debian") as archive:
            assert b"an index" == archive.read("dists/trixie/InRelease")


def test_an_authority_that_apt_knows_is_trusted(apt, tmp_path: Path) -> None:
    """Beside those of the host."""
    authority = authority_of(Settings(home=tmp_path))
    ensure(authority, ["localhost"], datetime.now(UTC))
    apt(f"Acquire::https::CAInfo {authority.certificate}")
    found = access_to("https://mirror.example/debian")
    more = found.trusted().cert_store_stats()["x509_ca"]
    assert 1 + Access().trusted().cert_store_stats()["x509_ca"] == more
