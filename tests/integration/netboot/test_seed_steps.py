"""The seed's other scripts under the installer's own shell: report, abort, watch, late_command."""

import json
import subprocess
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pytest

from fleet.machines.firmware_setup import BOOT_MENU_FAILED
from netboot.seed.overlay import install_files
from netboot.seed.values import ReportValues
from tests.support.seed import ARMOUR, CERTIFICATE, OPERATOR_KEY, REPORT, FakeMachine, seed_values


@pytest.fixture
def machine(tmp_path: Path) -> FakeMachine:
    """A machine with the files of an install, whose reports are kept in `told`."""
    machine = FakeMachine(tmp_path.resolve() / "machine")
    machine.keep_reports()
    machine.install(install_files(seed_values(), str(machine.root)))
    return machine


def told(machine: FakeMachine) -> list[dict[str, str]]:
    """The reports, in order."""
    return [json.loads(line) for line in machine.read("told").splitlines()]


class _Taker(BaseHTTPRequestHandler):
    """Keeps what is posted, and answers 202, or 403 below /refuse, or a redirect below /away."""

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        kept = (self.path, self.headers["Authorization"], self.headers["Content-Type"], body)
        self.server.kept.append(kept)
        code = {"/refuse": 403, "/away": 302}.get(self.path, 202)
        self.send_response(code)
        if code == 302:
            self.send_header("Location", "/elsewhere")
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, format: str, *args: object) -> None:  # noqa: A002 - its name there
        """Say nothing."""


@pytest.fixture
def taker():
    """A server on loopback."""
    server = ThreadingHTTPServer(("127.0.0.1", 0), _Taker)
    server.kept = []
    thread = threading.Thread(target=server.serve_forever, daemon=True)
    thread.start()
    yield server
    server.shutdown()
    server.server_close()
    thread.join(10)


def report(machine: FakeMachine, taker: ThreadingHTTPServer, path: str, *words: str) -> int:
    """Send a report with Debian's own wget, which is the installer's too."""
    values = ReportValues(f"http://127.0.0.1:{taker.server_port}{path}", REPORT.report_token)
    machine.install(install_files(seed_values(report=values), str(machine.root)))
    (machine.root / "usr/bin/wget").unlink()
    (machine.root / "usr/bin/wget").symlink_to("/usr/bin/wget")
    command = ["busybox", "sh", str(machine.root / "muster/report.sh"), *words]
    return subprocess.run(command, timeout=60, check=False, capture_output=True).returncode


def test_a_report_arrives_under_its_token(machine: FakeMachine, taker: ThreadingHTTPServer) -> None:
    """One POST, JSON, the token as bearer; and no body is left behind."""
    text = 'no disk "X"\n\\ $(id) ü\x1b[2J'
    assert 0 == report(machine, taker, "/report", "aborted", text)
    [(path, authorization, kind, body)] = taker.kept
    assert ("/report", f"Bearer {REPORT.report_token}", "application/json") == (
        path,
        authorization,
        kind,
    )
    assert {"phase": "aborted", "message": 'no disk "X" \\ $(id) [2J'} == json.loads(body)
    assert [] == list((machine.root / "muster").glob("report.[0-9]*"))


def test_a_refused_report_says_so(machine: FakeMachine, taker: ThreadingHTTPServer) -> None:
    """Status 8 is a refusal: the choice of a disk stops at it."""
    assert 8 == report(machine, taker, "/refuse", "disk-chosen")


def test_the_token_follows_no_redirect(machine: FakeMachine, taker: ThreadingHTTPServer) -> None:
    """A redirect would carry it to wherever the answer says."""
    assert 0 != report(machine, taker, "/away", "started")
    kept = taker.kept
    assert ["/away"] == [path for path, *_ in kept]


def test_the_token_stands_on_no_command_line(machine: FakeMachine) -> None:
    """A process list shows where the token lies, not what it is."""
    machine.run("muster/abort.sh")
    assert any(call.startswith("wget --config=") for call in machine.calls)
    assert REPORT.report_token not in machine.read("calls")


def test_an_abort_tells_why_and_reboots(machine: FakeMachine) -> None:
    """Nobody has to press a key."""
    command = ["busybox", "sh", str(machine.root / "muster/abort.sh"), "the reason"]
    subprocess.run(command, timeout=30, check=True, capture_output=True)
    assert [{"phase": "aborted", "message": "the reason"}] == told(machine)
    assert "reboot -f" == machine.calls[-1]


def watch(machine: FakeMachine, log: str, *, uptimes: str = "100.00", routes: str = "") -> None:
    """Let the watch read `log` until it ends by itself."""
    (machine.root / "var/log/syslog").write_text(log)
    (machine.root / "proc/uptime").write_text(f"{uptimes} 1.00\n")
    machine.program("sbin/ip", f"printf '%s' '{routes}'")
    script = machine.root / "muster/watch.sh"
    text = script.read_text().replace("EVERY=15", "EVERY=0").replace("SILENT=1800", "SILENT=2")
    script.write_text(text)
    machine.run("muster/watch.sh")


LINE = "Nov 24 21:00:00 "


def test_a_failed_step_ends_the_installation(machine: FakeMachine) -> None:
    """The main menu would ask what to do next, and nobody is there."""
    watch(
        machine,
        f"{LINE}base-installer: error: exiting on error base-installer/no_codename\n"
        f"{LINE}main-menu[252]: WARNING **: Configuring 'bootstrap-base' failed with error code 1\n"
        f"{LINE}main-menu[252]: WARNING **: Menu item 'bootstrap-base' failed.\n",
    )
    [aborted] = told(machine)
    assert "aborted" == aborted["phase"]
    assert "Menu item 'bootstrap-base' failed" in aborted["message"]
    assert "no_codename" in aborted["message"]
    assert "reboot -f" == machine.calls[-1]


def test_a_silent_installer_is_ended(machine: FakeMachine) -> None:
    """It waits for a key; renewed leases and a broken link's complaints say nothing of it."""
    root = machine.root
    advance = f'read now rest < "{root}/proc/uptime"; now=$((${{now%%.*}} + 1)); '
    advance += f'echo "$now.00 1.00" > "{root}/proc/uptime"; '
    for noise in ("udhcpc: renewed", "kernel: [ 99.9] ata1: link is slow to respond"):
        advance += f'echo "{LINE}{noise}" >> "{root}/var/log/syslog"; '
    machine.program("sbin/ip", advance)
    (root / "var/log/syslog").write_text(f"{LINE}choose-mirror[1]: DEBUG: asked\n")
    script = root / "muster/watch.sh"
    text = script.read_text().replace("EVERY=15", "EVERY=0").replace("SILENT=1800", "SILENT=2")
    script.write_text(text)
    machine.run("muster/watch.sh")
    [aborted] = told(machine)
    assert "silent for 2 s" in aborted["message"]
    assert aborted["message"].endswith("choose-mirror[1]: DEBUG: asked")
    assert "reboot -f" == machine.calls[-1]


def test_the_start_is_reported_once_there_is_a_route(machine: FakeMachine) -> None:
    """Before DHCP nothing could be."""
    line = f"{LINE}main-menu[1]: WARNING **: Menu item 'x' failed.\n"
    watch(machine, line, routes="default via 192.0.2.1")
    assert ["started", "aborted"] == [report["phase"] for report in told(machine)]


def test_the_watch_ends_with_the_installation(machine: FakeMachine) -> None:
    """Its last hook says that all is done."""
    machine.run("usr/lib/finish-install.d/96muster")
    watch(machine, f"{LINE}main-menu[1]: WARNING **: Menu item 'x' failed.\n")
    assert ["finished"] == [report["phase"] for report in told(machine)]
    assert "reboot -f" not in machine.calls


@pytest.mark.parametrize(
    ("hook", "phase"),
    [
        ("usr/lib/partman/finish.d/99muster", "partitioned"),
        ("usr/lib/pre-pkgsel.d/01muster", "base-installed"),
        ("usr/lib/finish-install.d/96muster", "finished"),
    ],
)
def test_each_step_is_reported_and_never_stops_the_installer(
    machine: FakeMachine, hook: str, phase: str
) -> None:
    """A server that is away for a while costs a line of the timeline, not the install."""
    assert 0 == machine.run(hook).returncode
    assert [{"phase": phase, "message": ""}] == told(machine)
    machine.program("usr/bin/wget", "exit 4")
    assert 0 == machine.run(hook).returncode


def test_the_installed_system_trusts_the_frozen_mirror(machine: FakeMachine) -> None:
    """Its first update needs the key; hooks that only take time are gone."""
    slow = machine.root / "usr/lib/pre-pkgsel.d/90popcon"
    slow.write_text("#!/bin/sh\n")
    assert 0 == machine.run("usr/lib/base-installer.d/05muster").returncode
    key = machine.root / "target/etc/apt/trusted.gpg.d/muster.asc"
    assert (ARMOUR, 0o644) == (key.read_bytes(), key.stat().st_mode & 0o777)
    assert not slow.exists()


def test_a_key_that_cannot_be_put_stops_the_installer(machine: FakeMachine) -> None:
    """Without it apt would refuse the mirror, later and less clearly."""
    (machine.root / "target").rmdir()
    (machine.root / "target").write_text("no folder")
    assert 0 != machine.run("usr/lib/base-installer.d/05muster").returncode


@pytest.mark.parametrize(
    ("drivers", "wanted"),
    [
        (["r8169", "r8169"], ["firmware-realtek"]),
        (["bnx2", "e1000e"], ["firmware-bnx2"]),
        (["e1000e"], []),
        ([], []),
    ],
)
def test_the_new_system_gets_its_cards_firmware(
    machine: FakeMachine, drivers: list[str], wanted: list[str]
) -> None:
    """Without building the initramfs once more; a package that is missing stops nothing."""
    file = machine.root / "target/etc/initramfs-tools/update-initramfs.conf"
    file.parent.mkdir(parents=True)
    file.write_text("# yes, no, all\nupdate_initramfs=yes\n")
    for number, driver in enumerate(drivers):
        card = machine.root / f"sys/class/net/eth{number}/device"
        card.mkdir(parents=True)
        (card / "driver").symlink_to(f"/sys/bus/pci/drivers/{driver}")
    machine.program("usr/bin/apt-install", f"cp {file} {machine.root}/seen; exit 7")
    assert 0 == machine.run("usr/lib/pre-pkgsel.d/01muster").returncode
    asked = [call.split()[1:] for call in machine.calls if call.startswith("apt-install")]
    assert ([wanted] if wanted else []) == asked
    assert file.read_text().endswith("update_initramfs=yes\n")
    if wanted:
        assert (machine.root / "seen").read_text().endswith("update_initramfs=no\n")


def test_the_installed_system_keeps_its_address(machine: FakeMachine) -> None:
    """A router knows it by the client id that firmware and installer have: the MAC address."""
    file = machine.root / "target/etc/dhcpcd.conf"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text("hostname\n#clientid\n# or comment out duid\nduid\npersistent\n")
    machine.run("usr/lib/finish-install.d/96muster")
    assert "hostname\nclientid\n# or comment out duid\n#duid\npersistent\n" == file.read_text()


def test_the_installed_system_calls_home(machine: FakeMachine) -> None:
    """Unit, token, key and certificate lie where they belong, secrets for root alone."""
    report = ReportValues(REPORT.report_url, REPORT.report_token, CERTIFICATE)
    machine.install(install_files(seed_values(report=report), str(machine.root)))
    target = machine.root / "target"
    (target / "etc/apt/sources.list.d").mkdir(parents=True)
    assert 0 == machine.run("muster/late_command.sh").returncode
    modes = {
        str(path.relative_to(target)): path.stat().st_mode & 0o777
        for path in target.rglob("*")
        if path.is_file() or path.name == ".ssh"
    }
    assert {
        "etc/muster/first-boot.json": 0o644,
        "etc/muster/token": 0o600,
        "etc/muster/ca.pem": 0o644,
        "etc/apt/sources.list": 0o600,
        "etc/apt/sources.list.d/muster.sources": 0o644,
        "etc/systemd/logind.conf.d/50-muster.conf": 0o644,
        "etc/systemd/system/muster-first-boot.service": 0o644,
        "etc/systemd/system/muster-network-card.service": 0o644,
        "usr/local/lib/muster/muster_first_boot.py": 0o755,
        "usr/local/lib/muster/network_card.sh": 0o755,
        "root/.ssh": 0o700,
        "root/.ssh/authorized_keys": 0o600,
        "usr/share/keyrings/muster-archive.asc": 0o644,
    } == modes
    assert "call-home-token-0123456789\n" == (target / "etc/muster/token").read_text()
    assert f"{OPERATOR_KEY}\n" == (target / "root/.ssh/authorized_keys").read_text()
    assert {"api_url": "http://192.0.2.1:8100", "ca_file": "/etc/muster/ca.pem"} == json.loads(
        (target / "etc/muster/first-boot.json").read_text()
    )
    units = "muster-first-boot.service muster-network-card.service"
    assert f"in-target systemctl enable {units}" in machine.calls


INTERFACES = """\
auto lo
iface lo inet loopback

# The primary network interface
allow-hotplug enp3s0
iface enp3s0 inet dhcp
"""


@pytest.mark.parametrize(
    ("cards", "settings", "renamed"),
    [
        ({"enp3s0": "0", "enp4s0": "1"}, INTERFACES, None),
        ({"enp4s0": "1"}, INTERFACES, "enp4s0"),
        ({"enp4s0": "0", "enp5s0": "1"}, INTERFACES, "enp5s0"),
        ({"enp4s0": "1"}, f"{INTERFACES}allow-hotplug enp9s0\n", None),
    ],
    ids=["it is there", "it has another name", "one has a cable", "its owner's settings"],
)
def test_the_network_outlives_its_card(
    machine: FakeMachine, cards: dict[str, str], settings: str, renamed: str | None
) -> None:
    """A graphics card gives the network card another name, and so does another PC."""
    for name, carrier in cards.items():
        (machine.root / f"sys/class/net/{name}/device").mkdir(parents=True)
        (machine.root / f"sys/class/net/{name}/carrier").write_text(f"{carrier}\n")
    file = machine.root / "etc/network/interfaces"
    file.parent.mkdir(parents=True)
    file.write_text(settings)
    machine.program("bin/systemctl")
    assert 0 == machine.run("muster/target/usr/local/lib/muster/network_card.sh").returncode
    done = [
        f"ip link set {renamed} down",
        f"ip link set {renamed} name enp3s0",
        "systemctl --no-block start ifup@enp3s0.service",
    ]
    acted = [call for call in machine.calls if call.startswith(("ip ", "systemctl "))]
    assert (done if renamed else []) == [call for call in acted if not call.endswith(" up")]


MENU = """BootCurrent: 0003
Timeout: 0 seconds
BootOrder: 0007,0001,0003,0000
Boot0000* Windows Boot Manager	HD(1,GPT,x)/\\\\EFI\\\\Microsoft
Boot0001* Muster	HD(1,GPT,x)/\\\\EFI\\\\debian
Boot0003* UEFI PXEv4 (MAC:525400123456)	PciRoot(0x0)
"""


@pytest.mark.parametrize(
    ("firmware", "loader", "by_stick"),
    [
        ("good", "grubx64.efi", False),
        ("good", "shimx64.efi", False),
        ("good", "shimx64.efi", True),
        ("no BootCurrent", "shimx64.efi", True),
        ("no BootCurrent", "shimx64.efi", False),
        ("forgets", "shimx64.efi", True),
        ("refuses", "grubx64.efi", False),
    ],
)
def test_the_firmware_boots_the_new_system_after_the_network(
    machine: FakeMachine, firmware: str, loader: str, by_stick: bool
) -> None:
    """An entry of an earlier installation goes; a firmware that refuses stops no installation.

    After a boot from a stick, the new entry stays where efibootmgr puts it: first.
    """
    if by_stick:
        (machine.root / "muster/stick").touch()
    (machine.root / "sys/firmware/efi").mkdir(parents=True)
    (machine.root / "sys/class/block/sda1").mkdir(parents=True)
    (machine.root / "sys/class/block/sda1/partition").write_text("1\n")
    (machine.root / "proc/mounts").write_text("/dev/sda1 /boot/efi vfat rw 0 0\n")
    (machine.root / "muster/chosen").write_text("/dev/sda\n")
    (machine.root / "boot/efi/EFI/debian").mkdir(parents=True)
    (machine.root / "boot/efi/EFI/debian" / loader).touch()
    for program in ("usr/bin/mount", "usr/bin/umount"):
        machine.program(program)
    lacks = {"no BootCurrent": "BootCurrent", "forgets": "Muster"}.get(firmware, "Timeout")
    menu = f"[ $# != 0 ] || printf '{MENU}' | grep -av {lacks}"
    answer = "exit 5" if firmware == "refuses" else menu
    machine.program("usr/bin/efibootmgr", answer)
    run = f'[ "$1" != sh ] || exec busybox sh "{machine.root}/target$2" "$3" $4'
    machine.program("bin/in-target", run)
    (machine.root / "target/etc/apt/sources.list.d").mkdir(parents=True)
    assert 0 == machine.run("muster/late_command.sh").returncode
    changed = [call.partition(" --quiet ")[2] for call in machine.calls if "--quiet" in call]
    new = f"--create --disk /dev/sda --part 1 --label Muster --loader \\EFI\\debian\\{loader}"
    wanted = ["--bootnum 0001 --delete-bootnum", new, "--bootorder 0003,0007,0001,0000"]
    fails, stays_first = firmware in {"forgets", "refuses"}, by_stick or firmware != "good"
    assert ([new] if fails else wanted[: 2 if stays_first else 3]) == changed
    machine.run("usr/lib/finish-install.d/96muster")
    assert [{"phase": "finished", "message": BOOT_MENU_FAILED if fails else ""}] == told(machine)
    assert not (machine.root / "target/root/boot_entry.sh").exists()


@pytest.mark.parametrize(("answer", "kept"), [(0, "debian"), (100, "muster")])
def test_packages_come_from_debian_where_it_is_reached(
    machine: FakeMachine, answer: int, kept: str
) -> None:
    """With Debian come security updates; a machine without a way there keeps the frozen mirror."""
    values = seed_values(debian_sources="Types: deb\n")
    machine.install(install_files(values, str(machine.root)))
    machine.program("bin/in-target", f'[ "$1" != apt-get ] || exit {answer}')
    apt = machine.root / "target/etc/apt"
    (apt / "sources.list.d").mkdir(parents=True)
    (apt / "sources.list").write_text("deb http://192.0.2.1:8100/assets/20261124-1/debian x main")
    lists = machine.root / "target/var/lib/apt/lists"
    lists.mkdir(parents=True)
    (lists / "192.0.2.1_assets_20261124-1_main_Packages").touch()
    assert 0 == machine.run("muster/late_command.sh").returncode
    assert ["apt-get update"] == [
        " ".join(call.split()[1:3]) for call in machine.calls if "apt-get" in call
    ]
    assert [f"{kept}.sources"] == [path.name for path in (apt / "sources.list.d").iterdir()]
    assert "" == (apt / "sources.list").read_text()
    # Where it was not reached, the role common tries again.
    assert (kept == "muster") is (apt / "debian.sources").exists()
    # The first playbook run fetches lists only where it finds none.
    assert (kept == "debian") is any(lists.iterdir())


@pytest.mark.parametrize(("firmware", "written"), [("bios", "000a255c"), ("uefi", "ffffffff")])
def test_a_bios_pc_signs_the_approved_disk(
    machine: FakeMachine, firmware: str, written: str
) -> None:
    """Four bytes of its MBR change, whatever they mean to a shell, and nothing else does."""
    values = seed_values(firmware=firmware, disk_signature="000a255c")
    machine.install(install_files(values, str(machine.root)))
    (machine.root / "target/etc/apt/sources.list.d").mkdir(parents=True)
    disk = machine.root / "dev/sdb"
    disk.write_bytes(b"\xff" * 1024)
    (machine.root / "muster/chosen").write_text(f"{disk}\n")
    assert 0 == machine.run("muster/late_command.sh").returncode
    assert b"\xff" * 440 + bytes.fromhex(written) + b"\xff" * 580 == disk.read_bytes()


FSTAB = """\
# /boot/efi was on /dev/vda1 during installation
UUID=ee5bee0b /               ext4    errors=remount-ro 0       1
UUID=CFED-02BA  /boot/efi       vfat    umask=0077      0       1
"""


def test_the_first_boot_does_not_need_the_efi_partition(machine: FakeMachine) -> None:
    (machine.root / "target/etc/apt/sources.list.d").mkdir(parents=True)
    (fstab := machine.root / "target/etc/fstab").write_text(FSTAB)
    fstab.chmod(0o644)
    assert 0 == machine.run("muster/late_command.sh").returncode
    assert FSTAB.replace("umask=0077", "umask=0077,nofail") == fstab.read_text()
    assert 0o644 == fstab.stat().st_mode & 0o777


def test_an_installed_pc_gets_the_owners_hashicorp_mirror(machine: FakeMachine) -> None:
    """As the fact that the role hashicorp reads."""
    values = seed_values(hashicorp_mirror="http://192.0.2.1/hashicorp")
    machine.install(install_files(values, str(machine.root)))
    (machine.root / "target/etc/apt/sources.list.d").mkdir(parents=True)
    assert 0 == machine.run("muster/late_command.sh").returncode
    fact = json.loads(machine.read("target/etc/ansible/facts.d/packages.fact"))
    assert {"hashicorp": "http://192.0.2.1/hashicorp"} == fact


def test_an_installed_pc_gets_its_kernel_options(machine: FakeMachine) -> None:
    """update-grub reads them after Debian's own."""
    values = seed_values(kernel_options=("nomodeset", "pcie_aspm=off"))
    machine.install(install_files(values, str(machine.root)))
    (machine.root / "target/etc/apt/sources.list.d").mkdir(parents=True)
    read = f"GRUB_CMDLINE_LINUX=own; . {machine.root}/target/etc/default/grub.d/*.cfg"
    machine.program("bin/in-target", f'{read}; [ "$1" != update-grub ] || echo $GRUB_CMDLINE_LINUX')
    assert "own nomodeset pcie_aspm=off\n" == machine.run("muster/late_command.sh").stdout


def test_first_boot_files_that_cannot_be_put_end_the_installation(machine: FakeMachine) -> None:
    """A machine that could never call home is not called installed."""
    (machine.root / "target/etc").write_text("no folder")
    machine.run("muster/late_command.sh")
    assert "aborted" == told(machine)[0]["phase"]
    assert "reboot -f" == machine.calls[-1]


@pytest.mark.parametrize(
    ("now", "is_set"),
    [
        pytest.param(1_420_070_400, True, id="2015"),
        pytest.param(1_795_521_600 + 60, False, id="right"),
        pytest.param(1_795_521_600 + 7200, True, id="local-time"),
        pytest.param(2_400_000_000, True, id="2046"),
    ],
)
def test_a_wrong_clock_is_set(machine: FakeMachine, now: int, is_set: bool) -> None:
    """A dead battery says 2015, and Windows keeps local time; the seed's making has just been."""
    (machine.root / "muster/finished").touch()
    machine.program("usr/bin/date", f"echo {now}")
    machine.run("muster/begin.sh")
    told = ["date -u -s 2026-11-24 12:00:00", "hwclock --systohc --utc"]
    assert (["date -u +%s", *told] if is_set else ["date -u +%s"]) == [
        call for call in machine.calls if "date" in call or "clock" in call
    ]


def test_the_watch_starts_beside_the_installer(machine: FakeMachine) -> None:
    """begin.sh returns at once."""
    (machine.root / "muster/finished").touch()
    assert 0 == machine.run("muster/begin.sh").returncode
