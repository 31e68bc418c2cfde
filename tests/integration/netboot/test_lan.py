"""The API's process with `lan`, on loopback: what HTTP and HTTPS serve, and to whom."""

import http.client
import os
import socket
import ssl
import subprocess
import sys
from collections.abc import Iterator

import httpx
import pytest

from fleet.home import lan
from fleet.home.pki.authority import authority_of, read_facts
from fleet.home.settings import Settings
from standalone.base.product import PRODUCT
from tests.conftest import free_port

ADDRESS = "127.0.0.1"
KERNEL = bytes(range(256)) * 1024


@pytest.fixture(scope="module")
def served(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Settings]:
    """The settings that another command learns from an API that serves one version of assets."""
    home, shared = tmp_path_factory.mktemp("home"), tmp_path_factory.mktemp("assets")
    for name, content in {"boot/linux": KERNEL, "debian/pool/a+b~1.deb": b"package"}.items():
        (shared / "versions/v1" / name).parent.mkdir(parents=True)
        (shared / "versions/v1" / name).write_bytes(content)
    (shared / "live").symlink_to("versions/v1")
    (shared / "pins.json").write_text("[]")
    (shared / "versions/v1/boot/key").symlink_to(home / "ca/ca.key")
    (home / "assets").symlink_to(shared)
    ports = ("api", "prefect", "lan_http", "lan_https", "installer_log")
    settings = Settings.model_validate(
        {f"{name}_port": free_port() for name in ports}
        | {"home": home, "lan": True, "lan_interface": ADDRESS, "rate_limit": "20/minute"}
    )
    with subprocess.Popen(
        [sys.executable, "-m", "netboot.serve"],
        cwd=PRODUCT,
        env=os.environ | settings.to_environment(),
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        try:
            assert process.stderr is not None
            assert any("Application startup complete" in line for line in process.stderr)
            yield lan.as_served(settings)
        finally:
            process.terminate()
            _, log = process.communicate(timeout=30)
    assert (0, False) == (process.returncode, "Traceback" in log), log


@pytest.fixture
def client(served: Settings) -> Iterator[httpx.Client]:
    trust = ssl.create_default_context(cafile=authority_of(served).certificate)
    with httpx.Client(verify=trust, trust_env=False, timeout=30) as opened:
        yield opened


def test_other_commands_learn_the_urls_and_the_certificate_names_them(served: Settings) -> None:
    assert f"https://{ADDRESS}:{served.lan_https_port}" == served.public_url == served.api_url
    assert f"http://{ADDRESS}:{served.lan_http_port}" == served.pxe_url
    names = read_facts(authority_of(served).server_certificate).names
    assert (ADDRESS, socket.gethostname()) == names


def test_files_come_over_both_schemes_whole_or_in_ranges(served: Settings, client) -> None:
    for base in (served.pxe_url, served.api_url):
        assert client.get(f"{base}/assets/v1/boot/linux").content == KERNEL
        part = client.get(f"{base}/assets/live/boot/linux", headers={"Range": "bytes=2-4"})
        assert (206, b"\2\3\4") == (part.status_code, part.content)
        assert "7" == client.head(f"{base}/debian/pool/a%2bb%7e1.deb").headers["content-length"]
        assert 405 == client.put(f"{base}/assets/v1/boot/linux").status_code


def test_files_do_not_count_against_the_rate_limit(served: Settings, client) -> None:
    url = f"{served.api_url}/debian/pool/a+b~1.deb"
    assert {200} == {client.get(url).status_code for _ in range(25)}


@pytest.mark.parametrize(
    "path",
    [
        "/assets/",
        "/assets/v1/boot",
        "/assets/v2/boot/linux",
        "/assets/../pins.json",
        "/assets/v1/../../pins.json",
        "/assets/live/%2e%2e/%2e%2e/pins.json",
        "/assets/v1/boot/key",
        "/assets/v1/boot/linux%00",
        "/debian/../../../pins.json",
    ],
)
def test_nothing_outside_a_version_is_served(served: Settings, path: str) -> None:
    """http.client sends the path as it is; httpx would resolve its dots."""
    connection = http.client.HTTPConnection(ADDRESS, served.lan_http_port, timeout=30)
    try:
        connection.request("GET", path)
        assert 404 == connection.getresponse().status
    finally:
        connection.close()


def test_keys_and_tokens_need_https(served: Settings, client) -> None:
    for path in ("/api/v1/call-home", "/api/v1/machines", "/boot/seed/x", "/first-boot/install.sh"):
        refused = client.post(f"{served.pxe_url}{path}", headers={"Authorization": "Bearer x"})
        assert (403, f"Use {served.api_url}.") == (refused.status_code, refused.json()["remedy"])
    assert 401 == client.get(f"{served.api_url}/api/v1/machines").status_code
    assert 200 == client.get(f"{served.api_url}/healthz").status_code


def test_metrics_stay_on_this_computer(served: Settings, client) -> None:
    assert 404 == client.get(f"{served.api_url}/metrics").status_code
    assert 200 == client.get(f"{served.own_api_url}/healthz").status_code
