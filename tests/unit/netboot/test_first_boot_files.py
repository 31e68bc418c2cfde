"""The files that make a machine call home, rendered and compared whole."""

import json
import subprocess
from pathlib import Path

import pytest

from fleet.home.pki.authority import authority_of
from fleet.home.settings import Settings
from netboot.first_boot import installer
from netboot.first_boot.installer import RenderedFile
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT

URL = "http://10.213.0.1:8100"
KEY = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0FQvY6dCkVrGhPn3lVKf3dP1Vv0Yk5nJ2Q5rQ4yq1s me@here"
TEMPLATES = Path(installer.__file__).parent / "templates"
SCRIPT = PRODUCT / "standalone/member/muster_first_boot.py"
GOLDEN = Path(__file__).parent / "golden" / "install.sh"


def test_first_boot_files_are_complete() -> None:
    """Configuration, script, unit, token and root's keys, each with its content and mode."""
    assert [
        RenderedFile(
            "/etc/muster/first-boot.json", b'{"api_url": "http://10.213.0.1:8100"}\n', 0o644
        ),
        RenderedFile(
            "/usr/local/lib/muster/muster_first_boot.py",
            SCRIPT.read_bytes(),
            0o755,
        ),
        RenderedFile(
            "/etc/systemd/system/muster-first-boot.service",
            (TEMPLATES / "muster-first-boot.service").read_bytes(),
            0o644,
        ),
        RenderedFile("/etc/muster/token", b"secret-token\n", 0o600),
        RenderedFile("/root/.ssh/authorized_keys", f"{KEY}\n".encode(), 0o600),
    ] == installer.first_boot_files(URL, "secret-token", [KEY])


def test_unit_and_script_agree_on_their_paths() -> None:
    """The unit starts the script where it is put, and waits for the token that is put there."""
    unit = (TEMPLATES / installer.UNIT_NAME).read_text(encoding="utf-8")
    script = SCRIPT.read_text(encoding="utf-8")
    assert f"ExecStart=/usr/bin/python3 {installer.SCRIPT_PATH}\n" in unit
    assert f"ConditionPathExists={installer.TOKEN_PATH}\n" in unit
    assert "Wants=network-online.target\nAfter=network-online.target" in unit
    assert f'UNIT = "{installer.UNIT_NAME}"' in script
    for path in (installer.TOKEN_PATH, installer.CONFIG_PATH):
        assert f'Path("{path}")' in script


def test_the_installer_is_the_golden_one() -> None:
    """The installer is, letter for letter, the kept one with script and unit put in."""
    golden = GOLDEN.read_text(encoding="utf-8")
    for file in (SCRIPT, TEMPLATES / installer.UNIT_NAME):
        golden = golden.replace(f"<{file.name}>\n", file.read_text(encoding="utf-8"))
    assert golden == installer.install_script(URL, [KEY])


def test_the_installer_is_shell_and_holds_no_token() -> None:
    """A POSIX shell parses it, and no embedded file can end its own here-document."""
    script = installer.install_script(URL, [KEY])
    checked = subprocess.run(
        ["sh", "-n"], input=script, text=True, capture_output=True, check=False
    )
    assert (0, "") == (checked.returncode, checked.stderr)
    assert 2 * 3 == script.count("END_OF_MUSTER_FILE")


def test_hostile_comments_of_a_key_stay_quoted() -> None:
    """A key's comment is data in the shell, whatever it holds."""
    evil = f"{KEY} '$(touch /tmp/muster-owned)`id`"
    script = installer.install_script(URL, [evil])
    line = next(line for line in script.splitlines() if "grep -qxF" in line)
    quoted = line.strip().removeprefix("grep -qxF ").partition(" /root/.ssh")[0]
    echoed = subprocess.run(
        ["sh", "-c", f"printf %s {quoted}"], text=True, capture_output=True, check=True
    )
    assert evil == echoed.stdout


@pytest.mark.parametrize("key", ["", "ssh-ed25519", "x y", f"{KEY}\n{KEY}", f"command=x {KEY}"])
def test_what_is_no_public_key_is_refused(key: str) -> None:
    """Only one line of type and key goes into authorized_keys."""
    with pytest.raises(SetupFailed):
        installer.first_boot_files(URL, "t", [key])


@pytest.mark.parametrize(
    "url",
    [
        "",
        "10.0.0.1:8100",
        "ftp://x",
        "http://",
        "http://x'y",
        "http://x\ny",
        "http://x/$(id)",
        "http://u@x",
        "http://x?y",
        "http://x:port",
        "http://é",
    ],
)
def test_what_is_no_plain_url_is_refused(url: str) -> None:
    """A URL goes into a shell script and a command line only if it is plain."""
    with pytest.raises(SetupFailed):
        installer.install_script(url, [KEY])


def test_the_command_runs_the_installer_with_the_token_in_the_environment() -> None:
    """One line, with curl or wget, and the token in no program's arguments."""
    assert (
        "s=$(curl --noproxy '*' -fsS http://10.213.0.1:8100/first-boot/install.sh"
        " || wget --no-proxy -qO- http://10.213.0.1:8100/first-boot/install.sh)"
        " && printf '%s\\n' \"$s\" | MUSTER_TOKEN=abc-_1 sh"
    ) == installer.install_command(URL, "abc-_1")


@pytest.mark.parametrize("is_ours", [True, False])
def test_a_machine_learns_whom_it_may_trust(tmp_path: Path, is_ours: bool) -> None:
    """Where our own authority vouches for the API, the line vouches for the installer, and that
    brings the authority along; whatever else comes by the wire is not run.
    """
    settings = Settings(home=tmp_path, public_url="https://10.0.0.1")
    certificate = authority_of(settings).certificate
    certificate.parent.mkdir()
    certificate.write_text("-----BEGIN CERTIFICATE-----\n")
    public = settings.ssh_key_file.with_name("operator_ed25519.pub")
    public.parent.mkdir()
    public.write_text(KEY)
    script = installer.installer(settings)
    assert '{"api_url": "https://10.0.0.1", "ca_file": "/etc/muster/ca.pem"}' in script
    assert certificate.read_text() in script
    (tmp_path / "served").write_text(script if is_ours else f"{script}id\n")
    ran = tmp_path / "ran"
    wire = f"curl() {{ cat {tmp_path}/served; }}; sh() {{ cat > {ran}; }}; "
    line = wire + installer.enrolling(settings)("abc")
    done = subprocess.run(["sh", "-c", line], capture_output=True, text=True, check=False)
    assert (is_ours, is_ours) == (done.returncode == 0, ran.exists())
    assert is_ours == (done.stderr == "")
    assert not is_ours or script == ran.read_text()


def test_machines_reach_the_api_by_its_public_url(tmp_path: Path) -> None:
    """The URL is the public one, else host and port."""
    assert "http://127.0.0.1:8100" == installer.machines_url(Settings(home=tmp_path))
    public = Settings(home=tmp_path, api_host="0.0.0.0", public_url="https://muster.example/")
    assert "https://muster.example" == installer.machines_url(public)


@pytest.mark.parametrize("settings", [{"api_host": "0.0.0.0"}, {"public_url": "http://[::]:8100"}])
def test_an_address_for_all_is_no_address_to_call(tmp_path: Path, settings: dict) -> None:
    """Where the API listens everywhere, the error names the setting that is missing."""
    with pytest.raises(SetupFailed, match="MUSTER_PUBLIC_URL"):
        installer.machines_url(Settings(home=tmp_path, **settings))


def test_operator_keys_come_from_beside_the_private_key(tmp_path: Path) -> None:
    """The public key stands beside the private one; without it the error says how to get it."""
    settings = Settings(home=tmp_path)
    with pytest.raises(SetupFailed, match="muster up"):
        installer.operator_keys(settings)
    public = tmp_path / "keys" / "operator_ed25519.pub"
    public.parent.mkdir()
    public.write_text(f"{KEY}\n", encoding="utf-8")
    assert [KEY] == installer.operator_keys(settings)


def test_the_configuration_is_json() -> None:
    """The script reads its configuration as JSON."""
    config = installer.first_boot_files(URL, "t", [KEY])[0]
    assert {"api_url": URL} == json.loads(config.content)


@pytest.mark.parametrize("harmed", [b"", b'{"api_url": "http', b"\xff\xfe\x00", b"[]", b"{}"])
def test_a_machine_may_have_harmed_its_configuration(harmed: bytes) -> None:
    """What lies on a machine's disk is its own; only a whole file with our URL counts."""
    (config,) = (
        f for f in installer.first_boot_files(URL, "t", [KEY]) if f.path == installer.CONFIG_PATH
    )
    assert installer.calls_home_at(config.content, URL)
    assert not installer.calls_home_at(config.content, "http://192.0.2.9:1")
    assert not installer.calls_home_at(harmed, URL)
