"""Real laboratory machines: what they are, and what they may not do."""

import os
import subprocess
import sys
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import psutil
import pytest

from fleet.base.host.namespaces import connect, open_listening_socket
from fleet.home.settings import Settings
from lab import machine, teardown
from lab.addresses import lab_names, lab_subnet
from lab.image import ensure_base
from lab.machine import LabMachine
from lab.provision import InjectedFile
from lab.proxy_process import ensure_proxy
from lab.store import find_record, load_record, machine_folder
from standalone.base.errors import SetupFailed, UnknownMachine
from standalone.base.product import PRODUCT
from tests.support.laboratory import host_network, inside, laboratory, traces

pytestmark = pytest.mark.root

BOOT_LIMIT = 60.0


@pytest.fixture
def lab(tmp_path: Path) -> Iterator[Settings]:
    """A laboratory of the test's own."""
    with laboratory(tmp_path / "home") as settings:
        yield settings


def timed_boot(lab: Settings) -> tuple[LabMachine, float]:
    began = time.monotonic()
    return machine.boot(lab, "node-1"), time.monotonic() - began


def test_a_machine_is_up_in_time_and_greets_through_the_namespace(
    lab: Settings, capsys: pytest.CaptureFixture[str]
) -> None:
    """From nothing but the base to sshd's greeting takes less than a minute; a host that was busy
    meanwhile is asked again.
    """
    booted, took = timed_boot(lab)
    for _ in range(2):
        if took >= BOOT_LIMIT:
            machine.destroy(lab, "node-1")
            teardown.release_idle(lab)
            booted, took = timed_boot(lab)
    assert took < BOOT_LIMIT
    with connect(lab_names(lab.home).netns, booted.address, 22, timeout=30) as connection:
        assert connection.recv(8).startswith(b"SSH-2.0-")
    with capsys.disabled():
        print(f"\nbooted to sshd in {took:.2f} s")  # noqa: T201 - a figure for people


def test_a_machine_is_a_whole_debian_13(lab: Settings) -> None:
    """systemd finds nothing failed, the network is online, and the release is trixie."""
    ensure_proxy(lab)
    machine.boot(lab, "node-1")
    assert "running" == inside(lab, "node-1", "systemctl", "is-system-running", "--wait")
    inside(lab, "node-1", "systemctl", "start", "network-online.target")
    assert "node-1" == inside(lab, "node-1", "hostname")
    assert "trixie" in inside(lab, "node-1", "cat", "/etc/os-release")


IMPORT_FROM_ZIP = """
import sys, zipfile
with zipfile.ZipFile(sys.argv[1], "w") as archive:
    archive.writestr("sent.py", sys.argv[2])
sys.addaudithook(lambda event, _: event == "compile" and print("compiled"))
sys.path.insert(0, sys.argv[1])
import sent
print(sent.value(), sent.value.__code__.co_filename)
"""


def test_a_source_from_zip_files_is_compiled_once(lab: Settings) -> None:
    """As Ansible sends its modules: the same source in another file each time."""
    machine.boot(lab, "node-1")

    def imported(file: str, value: int) -> list[str]:
        source = f"value = lambda: {value}"
        return inside(lab, "node-1", "python3", "-c", IMPORT_FROM_ZIP, file, source).splitlines()

    assert ["compiled", "1 /root/a.zip/sent.py"] == imported("/root/a.zip", 1)
    assert ["1 /root/b.zip/sent.py"] == imported("/root/b.zip", 1)
    assert ["compiled", "2 /root/a.zip/sent.py"] == imported("/root/a.zip", 2)


def test_packages_come_through_the_proxy(lab: Settings) -> None:
    """`apt-get` updates and installs in a machine that has no other way out."""
    ensure_proxy(lab)
    machine.boot(lab, "node-1")
    inside(lab, "node-1", "apt-get", "update", "--error-on=any")
    inside(lab, "node-1", "apt-get", "install", "--yes", "hello")
    assert "Hello, world!" == inside(lab, "node-1", "hello")
    assert list((lab.cache_dir / "archives/debian/pool").rglob("hello_*.deb"))


def test_what_is_injected_is_there_before_the_boot(lab: Settings) -> None:
    """Files come as root's with their mode, units run, and the next boot can bring others."""
    unit = (
        "[Unit]\nWants=network-online.target\nAfter=network-online.target\n[Service]\n"
        "Type=oneshot\nExecStart=/bin/cp /etc/muster/token /root/seen\n"
        "[Install]\nWantedBy=multi-user.target\n"
    )
    files = [
        InjectedFile("/etc/muster/token", b"first", 0o600),
        InjectedFile("/etc/systemd/system/probe.service", unit.encode()),
    ]
    machine.boot(lab, "node-1", files, ["probe.service"])
    inside(lab, "node-1", "systemctl", "is-system-running", "--wait")
    assert "first" == inside(lab, "node-1", "cat", "/root/seen")
    assert "600 root root" == inside(lab, "node-1", "stat", "-c", "%a %U %G", "/etc/muster/token")
    machine.stop(lab, "node-1")
    machine.boot(lab, "node-1", [InjectedFile("/etc/muster/token", b"second", 0o600)])
    inside(lab, "node-1", "systemctl", "is-system-running", "--wait")
    assert "second" == inside(lab, "node-1", "cat", "/root/seen")


def test_two_machines_share_the_base_and_nothing_else(lab: Settings) -> None:
    """Booted at once, they differ in address, host keys, machine id and files."""
    with ThreadPoolExecutor(2) as pool:
        one, two = pool.map(lambda name: machine.boot(lab, name), ["node-1", "node-2"])
    assert load_record(lab, "node-1").base == load_record(lab, "node-2").base
    assert one.address != two.address
    for file in ("/etc/machine-id", "/etc/ssh/ssh_host_ed25519_key.pub", "/etc/hostname"):
        assert inside(lab, "node-1", "cat", file) != inside(lab, "node-2", "cat", file)
    inside(lab, "node-1", "touch", "/root/mine", "/usr/bin/mine")
    assert "" == inside(lab, "node-2", "sh", "-c", "ls /root /usr/bin | grep mine || true")
    assert not (load_record(lab, "node-1").base / "usr/bin/mine").exists()


def test_the_base_holds_no_secret_and_no_trace_of_the_host(lab: Settings) -> None:
    """No host key, machine id or resolver is shared by all machines."""
    base = ensure_base(lab)
    assert [] == list((base / "etc/ssh").glob("ssh_host_*"))
    assert "" == (base / "etc/machine-id").read_text()
    for name in ("etc/resolv.conf", "etc/hostname", "etc/apt/sources.list"):
        assert not (base / name).exists()


def test_the_host_gets_no_interface_and_no_route(lab: Settings) -> None:
    """Links, addresses, routes and forwarding of the host are the same, up and down."""
    before = host_network()
    ensure_proxy(lab)
    machine.boot(lab, "node-1")
    assert before == host_network()
    for each in machine.list_machines(lab):
        machine.stop(lab, each.name)
    teardown.cleanup_leftovers(lab)
    assert before == host_network()


def test_a_socket_opened_in_the_namespace_serves_machines(lab: Settings) -> None:
    """A process of the host answers a machine by way of the gateway's address."""
    names, gateway = lab_names(lab.home), lab_subnet(lab).gateway
    booted = machine.boot(lab, "node-1")
    with open_listening_socket(names.netns, gateway, 8100) as listener:
        with pytest.raises(SetupFailed, match="8100"):
            open_listening_socket(names.netns, gateway, 8100)
        script = f"import socket; socket.create_connection(('{gateway}', 8100)).send(b'hello')"
        inside(lab, "node-1", "python3", "-c", script)
        connection, (source, _) = listener.accept()
        with connection:
            assert (b"hello", booted.address) == (connection.recv(5), source)


def test_a_machine_that_runs_is_returned_but_not_written_to(lab: Settings) -> None:
    """Booting again is harmless; putting files into a running machine is refused."""
    first = machine.boot(lab, "node-1")
    assert first == machine.boot(lab, "node-1")
    with pytest.raises(SetupFailed, match="is running"):
        machine.boot(lab, "node-1", [InjectedFile("/etc/x", b"")])


def test_a_link_inside_a_machine_leads_nowhere_outside(lab: Settings, tmp_path: Path) -> None:
    """Files are written with the machine's root as root, whatever its user made of the paths."""
    outside = tmp_path / "outside"
    outside.mkdir()
    machine.boot(lab, "node-1")
    inside(lab, "node-1", "ln", "-s", str(outside), "/etc/trap")
    machine.stop(lab, "node-1")
    with pytest.raises(SetupFailed):
        machine.boot(lab, "node-1", [InjectedFile("/etc/trap/x", b"x")])
    assert [] == list(outside.iterdir())


def test_a_limited_machine_reports_its_memory_and_cannot_exceed_it(lab: Settings) -> None:
    """The limit holds at later boots until it is lifted, and leaves nothing behind."""

    def memory(field: str) -> int:
        return int(inside(lab, "node-1", "grep", field, "/proc/meminfo").split()[1]) << 10

    def take(size: int) -> str:
        unit = f"systemd-run --wait python3 -c 'b\"x\" * {size}' 2>&1 || true"
        return inside(lab, "node-1", "sh", "-c", unit)

    limit = 300 << 20
    machine.boot(lab, "node-1", memory=limit)
    with pytest.raises(SetupFailed, match="keeps its memory"):
        machine.boot(lab, "node-1", memory=2 * limit)
    machine.crash(lab, "node-1")
    assert limit == machine.boot(lab, "node-1").memory == memory("MemTotal")
    assert "running" == inside(lab, "node-1", "systemctl", "is-system-running", "--wait")
    assert limit // 2 < memory("MemAvailable") < limit
    assert "result: success" in take(limit // 3)
    assert "KILL" in take(limit)
    machine.stop(lab, "node-1")
    machine.boot(lab, "node-1", memory=0)
    assert psutil.virtual_memory().total == memory("MemTotal")
    teardown.cleanup_leftovers(lab)
    assert [] == traces(lab)


def test_a_lost_base_is_named(lab: Settings) -> None:
    """A clone without its base is not booted on another."""
    machine.boot(lab, "node-1")
    machine.stop(lab, "node-1")
    file = machine_folder(lab, "node-1") / "machine.json"
    record = load_record(lab, "node-1").model_copy(update={"base": Path("/no/base")})
    file.write_text(record.model_dump_json())
    with pytest.raises(SetupFailed, match="node-1 has lost its base"):
        machine.boot(lab, "node-1")


def test_a_host_with_version_2_groups_alone_carries_machines(lab: Settings) -> None:
    """Where only version 2 is mounted, and no systemd runs, a machine boots whole all the same."""
    script = (
        "import subprocess, sys\nfrom fleet.home.settings import load_settings\n"
        "from lab import cgroups, machine, teardown\nsettings = load_settings()\n"
        "assert cgroups.detect_kind() is cgroups.CgroupKind.UNIFIED\n"
        "machine.boot(settings, 'node-1')\n"
        "wait = ['systemctl', 'is-system-running', '--wait']\n"
        "done = subprocess.run(machine.console_command(settings, 'node-1', wait))\n"
        "machine.stop(settings, 'node-1')\nteardown.cleanup_leftovers(settings)\n"
        "sys.exit(done.returncode)\n"
    )
    # By its folder a systemd that runs this host would be seen.
    version_2 = (
        "umount -R /sys/fs/cgroup; mount -t cgroup2 none /sys/fs/cgroup; "
        'mkdir -p /run/systemd; mount -t tmpfs none /run/systemd; exec "$@"'
    )
    result = subprocess.run(
        ["unshare", "--mount", "sh", "-ec", version_2, "sh", sys.executable, "-c", script],
        cwd=PRODUCT,
        env=os.environ | lab.to_environment(),
        capture_output=True,
        text=True,
        check=False,
    )
    assert (0, "running") == (result.returncode, result.stdout.strip()), result.stderr
    assert [] == traces(lab)


def test_unknown_machines_are_named(lab: Settings) -> None:
    """Stopping, destroying or entering a machine that is not there says so."""
    for action in (machine.stop, machine.destroy, machine.crash, machine.console_command):
        with pytest.raises(UnknownMachine, match="ghost"):
            action(lab, "ghost")
    assert find_record(lab, "ghost") is None
