"""What may stand in a seed, and the archive that it becomes."""

from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from netboot.seed.cpio import CpioFile, write_cpio
from netboot.seed.overlay import install_files, render_inspection_seed, render_seed
from netboot.seed.preseed import kernel_arguments, render_preseed
from netboot.seed.values import DiskSelector, InspectionValues, ReportValues
from standalone.base.errors import InvalidName, InvalidRequest
from tests.support.seed import CERTIFICATE, INSPECTION, REPORT, seed_values


@pytest.mark.parametrize(
    "changes",
    [
        {"pxe_host": "192.0.2.1\nd-i preseed/run string http://x"},
        {"pxe_host": ""},
        {"pxe_port": 0},
        {"mirror_path": "assets/x/debian"},
        {"mirror_path": "/assets/../../etc"},
        {"mirror_path": "/assets/x/debian/"},
        {"suite": "trixie main"},
        {"kernel": "linux-image-amd64 evil"},
        {"locale": "C"},
        {"locale": "en_US.UTF-8\n"},
        {"keymap": "us;reboot"},
        {"timezone": "../../etc/shadow"},
        {"timezone": "Etc/UTC $(id)"},
        {"packages": ("curl", "--allow-unauthenticated")},
        {"packages": ("curl wget",)},
        {"firmware": "coreboot"},
        {"layout": "btrfs"},
        {"label": "bsd"},
        {"api_url": "ftp://192.0.2.1"},
        {"api_url": "http://192.0.2.1/$(id)"},
        {"api_url": "http://[::1"},
        {"call_home_token": "short"},
        {"call_home_token": "token with spaces and length"},
        {"authorized_keys": ()},
        {"authorized_keys": ("ssh-ed25519 AAAA\nssh-ed25519 BBBB",)},
        {"authorized_keys": ("not a key",)},
        {"archive_key": b""},
        {"archive_key": b"-----BEGIN PGP PUBLIC KEY BLOCK-----"},
        {"archive_key_armoured": b"\x99binary"},
        {"base_system": "0 */etc/passwd"},
    ],
)
def test_a_value_that_is_none_of_its_kind_is_refused(changes: dict[str, Any]) -> None:
    """No line break, option, path or substitution comes through."""
    with pytest.raises(InvalidRequest):
        seed_values(**changes)


@pytest.mark.parametrize("name", ["PC-1", "a b", "all", "x\ny", "-x", "1234", ""])
def test_a_hostname_is_a_machines_name(name: str) -> None:
    """The same rule as for the registry."""
    with pytest.raises(InvalidName):
        seed_values(hostname=name)


@pytest.mark.parametrize(
    "selector",
    [
        {"by": "serial", "value": ""},
        {"by": "serial", "value": " X"},
        {"by": "serial", "value": "X\nY"},
        {"by": "serial", "value": "X" * 256},
        {"by": "serial", "value": "É"},
        {"by": "id", "value": "../sda"},
        {"by": "id", "value": "ata X"},
        {"by": "smallest", "value": "X"},
        {"by": "any", "value": ""},
        {"by": "serial", "value": 7},
        {},
    ],
)
def test_a_selector_that_could_mean_another_disk_is_refused(selector: dict[str, object]) -> None:
    """What cannot be compared letter by letter is none."""
    with pytest.raises(InvalidRequest):
        DiskSelector.parse(selector)


@pytest.mark.parametrize("ca", ["", "-----BEGIN PRIVATE KEY-----\nAA\n-----END PRIVATE KEY-----\n"])
def test_only_a_certificate_travels_as_one(ca: str) -> None:
    """A private key by mistake is refused."""
    with pytest.raises(InvalidRequest):
        ReportValues(REPORT.report_url, REPORT.report_token, ca)


def test_an_inspection_needs_a_url() -> None:
    """The facts go to a whole URL."""
    with pytest.raises(InvalidRequest):
        InspectionValues(REPORT, "/api/v1/installs/inspection")


def test_secrets_are_not_shown() -> None:
    """A repr may end in a log."""
    shown = repr(seed_values())
    assert REPORT.report_token not in shown
    assert "call-home-token" not in shown


def test_uefi_installs_on_gpt() -> None:
    """Whatever the label of BIOS installs is."""
    assert "gpt" == seed_values(firmware="uefi", label="msdos").disk_label
    assert "msdos" == seed_values(firmware="bios", label="msdos").disk_label


@given(st.lists(st.tuples(st.sampled_from("abcdef"), st.binary(max_size=700)), max_size=6))
def test_an_archive_can_always_be_followed_by_another(files: list[tuple[str, bytes]]) -> None:
    """Its length is a multiple of 512, and the same files make the same bytes."""
    entries = [CpioFile(f"/x/{name}{n}", content) for n, (name, content) in enumerate(files)]
    archive = write_cpio(entries)
    assert 0 == len(archive) % 512
    assert archive == write_cpio(entries)


@pytest.mark.parametrize("path", ["relative", "/a/../b", "/a//b", "/a/", "/a\0b"])
def test_only_plain_absolute_paths_are_archived(path: str) -> None:
    """Nothing climbs out."""
    with pytest.raises(ValueError, match="not a plain absolute path"):
        CpioFile(path, b"")


def test_a_path_stands_once_in_an_archive() -> None:
    """The second one would win in silence."""
    with pytest.raises(ValueError, match="in the list twice"):
        write_cpio([CpioFile("/a", b""), CpioFile("/a", b"x")])


def test_the_seed_is_small() -> None:
    """It is fetched by every machine in one go."""
    assert len(render_seed(seed_values())) < 65_536
    assert len(render_inspection_seed(INSPECTION)) < 32_768


def test_secrets_stand_in_two_files_that_root_alone_reads() -> None:
    """The preseed is copied into the installed system's logs; no token stands in it."""
    files = install_files(seed_values(report=ReportValues(REPORT.report_url, REPORT.report_token)))
    secret = [f for f in files if b"token-0123456789" in f.content]
    assert ["/muster/wgetrc", "/muster/target/etc/muster/token"] == [f.path for f in secret]
    assert {0o600} == {file.mode for file in secret}


def test_nothing_in_the_preseed_lets_a_disk_be_written() -> None:
    """A preseed alone, without the choice, leaves every disk as it is."""
    text = render_preseed(seed_values(layout="lvm"))
    for key in ("partman-auto/method", "partman-auto/disk", "confirm", "bootdev", "remove_lvm"):
        assert key not in text


def test_the_certificate_travels_when_there_is_one() -> None:
    """The installer and the first boot both check the API against it."""
    report = ReportValues(REPORT.report_url, REPORT.report_token, CERTIFICATE)
    files = {file.path: file.content for file in install_files(seed_values(report=report))}
    assert CERTIFICATE.encode() == files["/muster/ca.pem"]
    assert CERTIFICATE.encode() == files["/muster/target/etc/muster/ca.pem"]
    assert b"ca_certificate = /muster/ca.pem\n" in files["/muster/wgetrc"]
    assert b"/etc/muster/ca.pem" in files["/muster/target/etc/muster/first-boot.json"]


def test_kernel_arguments_hold_no_secret_and_no_url() -> None:
    """What stands on a command line stands in the installed system's logs."""
    found = kernel_arguments(log_host="192.0.2.1", log_port=5514, mac="52:54:00:AA:BB:CC")
    assert (
        "auto=true",
        "priority=critical",
        "DEBIAN_FRONTEND=text",
        "TERM=linux",
        "fb=false",
        "ipv6.disable=1",
        "modprobe.blacklist=bochs,cirrus",
        "nvme_core.multipath=N",
        "panic=60",
        "BOOTIF=01-52-54-00-aa-bb-cc",
        "log_host=192.0.2.1",
        "log_port=5514",
    ) == found
    serial = kernel_arguments(
        log_host="h", log_port=1, mac="52:54:00:aa:bb:cc", serial_console=True
    )
    assert ("console=tty0", "console=ttyS0,115200n8") == serial[-2:]
